//! The playbook runs of a step: their command lines, and the detached process that runs them.

use std::os::unix::process::CommandExt;
use std::process::{Command, Stdio};
use std::time::Duration;

use super::site::Site;
use super::{INVENTORY, compiled, spec, with_release};

const JOIN: &str = "60-add-workers/w3";
const OPERATE: &str = "kubespray_operate";

/// The commands of a step, from `kube_version` on.
fn lines(spec: &str, step: &str) -> Vec<String> {
    let plan = compiled(spec, INVENTORY.as_bytes()).tree.document().unwrap();
    let step = plan.steps.into_iter().find(|one| one.id == step).unwrap();
    step.operation
        .unwrap()
        .lines
        .iter()
        .map(|line| line.command.replace("ansible-playbook -i \"$INVENTORY\" --become -e kube_version=", ""))
        .collect()
}

#[test]
fn each_release_gets_its_paths_its_form_of_the_version_and_its_workarounds() {
    let worker = spec("m1 m2 m3", "w1 w3");
    assert_eq!(lines(&with_release(&worker, 21, 0), JOIN), ["v1.25.3 facts.yml", "v1.25.3 scale.yml --limit=w3"]);
    assert_eq!(lines(&with_release(&worker, 28, 0), JOIN), ["1.32.3 playbooks/facts.yml", "1.32.3 scale.yml --limit=w3"]);
    let removal = |minor| lines(&with_release(&spec("m1 m2* m3", "w1 w2"), minor, 0), "68-rebuild-control-plane/m2/remove");
    let main = "-e skip_confirmation=true remove-node.yml -e node=m2 -e '{\"reset_restart_network\": false}'";
    assert_eq!(removal(27), [format!("v1.31.3 {main}")]);
    let own = |file| format!("v1.28.3 \"$FILES/{file}.yaml\" -e node=m2");
    assert_eq!(removal(24), [own("gather-services"), format!("v1.28.3 {main}"), own("clean-kube-apiserver")]);
}

/// A site whose inventory lists w3, and whose `ansible-playbook` records its call and then runs this.
fn ready(spec: &str, playbook: &str) -> Site {
    let site = Site::new(spec, INVENTORY.as_bytes());
    site.program("ansible-playbook", &format!("echo \"$*\" >> ~/calls\n{playbook}"));
    // The real program takes a second, and `checkout` has tests with it.
    let groups = r#""kube_control_plane": {"hosts": ["m1", "m2", "m3"]}, "etcd": {"children": ["kube_control_plane"]}"#;
    site.program(
        "ansible-inventory",
        &format!(r#"echo '{{"_meta": {{"hostvars": {{}}}}, {groups}, "kube_node": {{"hosts": ["w1", "w2", "w3"]}}}}'"#),
    );
    site.call(JOIN, "kubespray_apply_inventory").unwrap();
    site
}

fn adding() -> String {
    spec("m1 m2 m3", "w1 w2 w3")
}

fn wait_for(site: &Site, file: &str) -> String {
    let read = |_| {
        std::thread::sleep(Duration::from_millis(50));
        Some(site.read(file)).filter(|text| text.ends_with('\n'))
    };
    (0..2400).find_map(read).unwrap_or_else(|| panic!("no {file}")).trim().to_owned()
}

fn kill_group(signal: &str, group: &str) {
    assert!(Command::new("bash").args(["-c", &format!("kill -{signal} -- -{group}")]).status().unwrap().success());
}

const WAITS: &str = "read -r _ _ _ _ group _ < /proc/$$/stat; echo $group > ~/started\nuntil [ -e ~/go ] || [ ! -d ~ ]; do sleep 0.1; done";

#[test]
fn the_playbooks_outlive_the_step_and_the_next_run_of_the_step_waits_for_them() {
    let site = ready(&adding(), &format!("{WAITS}\nprintf 'PLAY RECAP ***\\nw3 : ok=9 failed=0\\n\\nslow task 3s\\n'"));
    let mut step = site.command(JOIN, OPERATE).process_group(0).stdout(Stdio::null()).spawn().unwrap();
    wait_for(&site, "started");
    kill_group("KILL", &step.id().to_string());
    step.wait().unwrap();
    assert!(site.call(JOIN, "kubespray_assert_idle").unwrap().contains("attempt 1 of this step exists, with the status Running"));
    assert!(site.call("10-prepare/inventory", "kubespray_find_attempt").unwrap_err().contains("expected no unfinished operation"));
    site.write("go", "");
    for _ in 0..2 {
        let shown = site.call(JOIN, OPERATE).unwrap();
        assert!(shown.ends_with("scale.yml --limit=w3\nw3 : ok=9 failed=0\nthe operation has succeeded\n"), "{shown}");
    }
    assert_eq!(site.read("calls").lines().count(), 2);
}

#[test]
fn a_failure_shows_its_task_and_the_next_run_is_a_new_attempt() {
    let failure = "printf 'TASK [ignored]\\nfatal: [w3]: no\\n...ignoring\\nTASK [join]\\nfatal: [w3]: FAILED!\\n'; exit 2";
    let site = ready(&adding(), &format!("[ -e ~/go ] || {{ {failure}; }}"));
    let error = site.call(JOIN, OPERATE).unwrap_err();
    assert!(error.contains("TASK [join]\nfatal: [w3]: FAILED!\nexpected the operation to succeed, found exit status 2"), "{error}");
    assert!(!error.contains("ignored") && site.read("calls").lines().count() == 1, "{error}");
    site.write("go", "");
    assert!(site.call(JOIN, OPERATE).unwrap().contains("/2/log"));
}

#[test]
fn an_attempt_that_was_killed_counts_as_failed() {
    let site = ready(&adding(), WAITS);
    let step = site.command(JOIN, OPERATE).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    kill_group("KILL", &wait_for(&site, "started"));
    assert!(String::from_utf8_lossy(&step.wait_with_output().unwrap().stderr).contains("found that it was killed"));
    assert!(site.call(JOIN, "kubespray_assert_idle").unwrap().contains("with the status Failed"));
}

#[test]
fn no_playbook_runs_when_ansible_reports_other_groups() {
    let site = ready(&adding(), "");
    site.program("ansible-inventory", r#"echo '{"_meta": {"hostvars": {}}, "kube_control_plane": {"hosts": ["m1", "m2"]}}'"#);
    assert!(site.call(JOIN, OPERATE).unwrap_err().contains("Missing: m3."));
    site.program("ansible-inventory", "echo 'ERROR! no vault secrets found' >&2; exit 1");
    assert!(site.call(JOIN, OPERATE).unwrap_err().contains("no vault secrets found"));
    assert_eq!(site.read("calls"), "");
}

#[test]
fn arguments_arrive_as_they_are_written_and_each_attempt_has_a_fact_cache_of_its_own() {
    let value = r#"a=$(touch ~/ran) `touch ~/ran`; "b" 'c' \ * {{ d }}"#;
    let spec = adding().replace("[--become]", &format!("[-e, {}]", serde_json::json!(value)));
    let site = ready(&spec, "printf '%s\\n' \"$4\" \"$PWD\" \"$ANSIBLE_CACHE_PLUGIN_CONNECTION\" > ~/seen");
    site.call(JOIN, OPERATE).unwrap();
    let seen = site.read("seen");
    let seen: Vec<&str> = seen.lines().collect();
    assert_eq!(seen[..2], [value, site.path("kubespray").to_str().unwrap()]);
    assert!(
        seen[2].starts_with("/tmp/replank.") && !std::path::Path::new(seen[2]).parent().unwrap().exists() && !site.path("ran").exists()
    );
}

/// On a real cluster, the API servers still listed the dead member after `cluster.yml`.
#[test]
fn api_servers_are_checked_for_a_removed_member_only_after_the_playbook_that_takes_it_out() {
    let accepted = "  accept: [{risk: etcd-restart, at: 25-recover-failed, reason: two members are left}]\n";
    let spec = spec("m2 m3 m4", "w1 w2")
        .replace("etcdDeployment: kubeadm", "etcdDeployment: host")
        .replace("10.0.1.1}", "10.0.1.1, state: failed}");
    let plan = compiled(&(spec + accepted), INVENTORY.as_bytes()).tree.document().unwrap();
    let checks = |step: &&replank::format::StepDocument| crate::calls::lines(&step.verify).contains("kubespray_assert_only_members_used");
    let checking: Vec<_> = plan.steps.iter().filter(checks).collect();
    assert_eq!(checking.iter().map(|step| step.id.as_str()).collect::<Vec<_>>(), ["85-settle-control-plane/inventory"]);
    assert!(checking[0].operation.as_ref().unwrap().lines.iter().any(|line| line.command.contains("upgrade-cluster.yml")));
}
