//! A new address, and a successor at the address of its predecessor.

use serde_json::json;

use super::{BALANCER, Spec, ids};

fn subnet() -> Spec {
    Spec::kubeadm(BALANCER, "abc/vw", "abc/vw").moving("abcw").accepting()
}

fn successor() -> Spec {
    Spec::k3s("embedded", "abc/vw", "abc/vx").succeeding('x', 'w')
}

/// The scripts of all commands of a step, and its files.
fn text_of(plan: &crate::kubeadm::compiled::Compiled, id: &str) -> String {
    let files =
        plan.files.iter().filter(|(path, _)| path.rsplit_once('/').is_some_and(|(directory, _)| directory == format!("steps/{id}")));
    ["preconditions", "run", "verify", "rollback"].map(|part| plan.part(id, part)).concat()
        + &files.map(|(_, text)| text.as_str()).collect::<String>()
}

#[test]
fn no_step_after_the_change_has_the_old_address() {
    for spec in [subnet(), Spec::k3s("embedded", "abc/vw", "abc/vw").moving("abcw").accepting()] {
        let plan = spec.plan();
        for (phase, machine, old) in [("62-rebuild-workers", "m-w", "10.40.0.33"), ("68-rebuild-control-plane", "m-b", "10.40.0.12")] {
            let change = plan.place(&format!("{phase}/{machine}/address"));
            let has_old = |id: &&&str| text_of(&plan, id).contains(old);
            assert_eq!(ids(&plan)[change + 1..].iter().filter(has_old).collect::<Vec<_>>(), [&""; 0], "{old}");
            assert!(text_of(&plan, &format!("{phase}/{machine}/add")).contains(&old.replace(".40.", ".41.")));
        }
    }
}

#[test]
fn run_sh_and_the_playbook_reach_a_machine_where_it_is() {
    for version in ["replank/v1", "replank/v1alpha1"] {
        let mut spec = subnet();
        spec.0["apiVersion"] = json!(version);
        let (plan, directory) = (spec.plan(), tempfile::tempdir().unwrap());
        for (path, text) in &plan.files {
            let path = directory.path().join(path);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, text).unwrap();
        }
        for (step, login) in [("clean-up", "root@10.40.0.33 22"), ("address", "root@10.41.0.33 22"), ("add", "root@10.41.0.33 22")] {
            let script = directory.path().join(format!("steps/62-rebuild-workers/m-w/{step}/step.sh"));
            let listed = String::from_utf8(std::process::Command::new("bash").arg(script).arg("list").output().unwrap().stdout).unwrap();
            let logins: std::collections::BTreeSet<_> =
                listed.lines().filter_map(|line| line.split("\tm-w\t").nth(1)?.split('\t').next()).collect();
            assert_eq!(logins, [login].into(), "{version} {step}");
        }
        let hosts = &plan.documents("ansible/inventory.yml")[0]["all"]["hosts"];
        assert_eq!([&hosts["m-w"]["replank_moved"], &hosts["m-w.moved"]["ansible_host"]], ["root@10.41.0.33 22", "10.41.0.33"]);
    }
}

#[test]
fn ssh_keeps_an_address_of_its_own() {
    let plan = subnet().with("machines/m-w/ssh", json!({"address": "w.mgmt.example"})).plan();
    assert_eq!(plan.step("62-rebuild-workers/m-w/add")["settings"]["PLAN_MACHINES[m-w]"], "10.41.0.33 root@w.mgmt.example 22");
    assert!(!plan.file("ansible/inventory.yml").contains("m-w.moved"));
}

#[test]
fn checks_in_advance_use_only_the_addresses_of_today() {
    let plan = subnet().plan();
    for line in plan.file("steps/checks").lines().filter(|line| !line.starts_with('#')) {
        let words: Vec<&str> = line.split(' ').collect();
        let (part, number) = words[2].split_once('.').unwrap();
        let script = plan.step(words[1])[part][number.parse::<usize>().unwrap() - 1]["shell"].as_str().unwrap();
        assert!(!script.contains("root@10.41."), "{line}");
    }
    assert!(plan.file("steps/10-prepare/workstation/node-changes").contains("moves|m-w|10.40.0.33\n"));
}

#[test]
fn a_reinstallation_brings_the_new_address() {
    let plan = subnet().with("machines/m-w/os", json!({"source": "debian-12", "target": "debian-13"})).plan();
    let steps: Vec<_> = ids(&plan).into_iter().filter_map(|id| id.strip_prefix("62-rebuild-workers/m-w/")).collect();
    assert_eq!(steps, ["remove", "reinstall", "prepare", "add"]);
    assert!(plan.part("62-rebuild-workers/m-w/reinstall", "run").contains("10.41.0.33 root@10.41.0.33 22"));
}

#[test]
fn a_successor_is_not_touched_before_it_has_the_address_and_its_predecessor_not_after() {
    let plan = successor().plan();
    let steps = ["m-w/remove", "m-w/clean-up", "m-x/address", "m-x/prepare", "m-x/add"].map(|step| format!("62-rebuild-workers/{step}"));
    assert_eq!(ids(&plan).into_iter().filter(|id| id.contains("m-w") || id.contains("m-x")).collect::<Vec<_>>(), steps);
    assert!(!plan.file("steps/10-prepare/workstation/machines").contains("m-x") && !plan.file("steps/checks").contains("m-x"));
    assert!(plan.file("steps/10-prepare/workstation/node-changes").contains("leaves|m-w|\n"));
}

#[test]
fn the_verifier_misses_each_step_that_frees_or_changes_an_address() {
    assert!(subnet().codes_without("m-b.withdraw/").contains(&"V101"));
    assert!(subnet().codes_without("m-w/address").contains(&"V405"));
    assert_eq!(Spec::k3s("embedded", "abc/vw", "abc/vw").moving("w").codes_without("62-rebuild-workers/"), ["V501"]);
    assert!(successor().codes_without("m-x/address").contains(&"V405"));
    let servers = Spec::k3s("embedded", "abcde/w", "abcde/w").moving("c");
    assert_eq!(servers.codes_without("85-settle-control-plane/m-b"), ["V501"]);
    let late = successor().codes_after(|steps| {
        let clean_up = steps.remove(steps.iter().position(|step| step.id.as_str().ends_with("/clean-up")).unwrap());
        steps.push(clean_up);
    });
    assert!(late.contains(&"V405"), "{late:?}");
}

#[test]
fn addresses_that_cannot_work_are_refused() {
    let stays = || Spec::k3s("embedded", "abc/vw", "abc/vw");
    let to = |target: &str| stays().with("machines/m-w/address", json!({"source": "10.40.0.33", "target": target}));

    let with_virtual_ip = stays().with("cluster/virtualIp", json!({"address": "10.40.0.100/24", "interface": "eth0", "routerId": 51}));
    let with_virtual_ip = with_virtual_ip.with("source/virtualIp", json!(["m-a", "m-b"])).with("target/virtualIp", json!(["m-a", "m-b"]));
    for (spec, code) in [
        (to("10.40.0.32"), "M106"),
        (to("127.0.0.1"), "M108"),
        (to("fd00::1"), "M109"),
        (to("10.41.0"), "M107"),
        (stays().succeeding('v', 'w'), "M106"),
        (Spec::k3s("embedded", "abc/v", "abc/vw").moving("w"), "M124"),
        (Spec::k3s("embedded", "a/w", "a/x").moving("a"), "M126"),
        (Spec::k3s("embedded", "a/w", "b/w").succeeding('b', 'a'), "M126"),
        (stays().moving("w").with("cluster/distribution/k3s/machineConfig/m-w/node-external-ip", json!("10.40.0.33")), "M219"),
        (with_virtual_ip.moving("a"), "M405"),
    ] {
        assert!(spec.codes().contains(code), "{code}: {}\n{}", spec.codes(), spec.text());
    }
    assert_eq!(to("10.40.0.33").plan().steps().count(), 0);
}

#[test]
fn a_spec_with_one_key_on_each_line_can_be_continued() {
    let spec = Spec::k3s("embedded", "abc/vw", "abc/vx").succeeding('x', 'w').moving("v").accepting();
    super::assert_can_be_continued(&serde_yaml::to_string(&spec.0).unwrap());
}
