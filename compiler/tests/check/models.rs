//! Which machine is the model of one that joins, and what is copied or archived from it.

use std::fs;

use super::{example, names};
use crate::library::Shell;

fn models(edits: &[(&str, &str)]) -> Vec<String> {
    let tree = example("kubeadm-stacked-replace", edits);
    tree.files["steps/10-prepare/workstation/models"].lines().filter_map(|line| line.strip_prefix("model ")).map(str::to_owned).collect()
}

#[test]
fn the_model_is_the_machine_itself_or_the_replaced_one_and_has_the_same_role() {
    assert_eq!(models(&[]), ["control-4 control-1"]);
    let worker = "worker-1: {address: 10.40.0.21}";
    let more = format!("{worker}\n    gpu: {{address: 10.40.0.22}}\n    new: {{address: 10.40.0.23, replaces: gpu}}");
    let lists = [("workers: [worker-1]", "workers: [worker-1, gpu]"), ("workers: [worker-1]", "workers: [new]")];
    assert_eq!(models(&[(worker, &more), lists[0], lists[1]]), ["control-4 control-1", "new gpu"]);
    let again = "worker-1: {address: 10.40.0.21, os: debian-13, reinstall: true}\n    other: {address: 10.40.0.22}";
    let both = ("workers: [worker-1]", "workers: [other, worker-1]");
    assert_eq!(models(&[(worker, again), both, both]), ["control-4 control-1", "worker-1 worker-1"]);
}

#[test]
fn no_two_new_candidates_inherit_the_same_priority() {
    let edited = "configuration: edited\n      sourcePriorities: {control-1: 120, control-2: 110, control-3: 100}\n      routerId:";
    let machines = "control-4: {address: 10.40.0.14, replaces: control-1}
    control-5: {address: 10.40.0.15, replaces: control-1}
    control-6: {address: 10.40.0.16}";
    let more = ("control-3, control-4]", "control-3, control-4, control-5, control-6]");
    let tree = example("kubeadm-stacked-replace", &[("routerId:", edited), ("control-4: {address: 10.40.0.14}", machines), more, more]);
    for (number, priority) in [(4, 120), (5, 99), (6, 98)] {
        let title = format!("Start keepalived on control-{number} with priority {priority}");
        assert!(tree.files["plan.json"].contains(&title), "{title}");
    }
}

#[test]
fn with_playbooks_only_the_static_pods_of_the_team_are_reported() {
    let tree = example("kubean-replace-nodes", &[]);
    assert!(tree.files["steps/10-prepare/workstation/models"].contains("\nresets "));
    let shell = Shell::new(&tree.files["settings.sh"].replace("/etc/kubernetes/manifests", "manifests"));
    let ran = shell.run(
        "mkdir manifests; touch manifests/{nginx-proxy.yml,etcd.yaml,cache.yaml}; recipe_files worker | awk '/manifests/ { print $1, $4 }'",
    );
    assert_eq!(ran.says(0, &[]).out, "archived manifests/cache.yaml\n");
}

#[test]
fn the_archive_precedes_the_drain_and_the_addresses_are_deleted_after_the_reset() {
    let plan = example("kubeadm-stacked-replace", &[]).document().unwrap();
    let step = plan.steps.iter().find(|step| step.id == "75-swap-control-plane/control-1").unwrap();
    let calls = |part: &str| crate::calls::lines(&crate::calls::commands(&serde_json::to_value(step).unwrap()[part]));
    let run = [
        "configuration_save control-1 control-plane",
        "kube_vip_move control-1",
        "node_drain",
        "services_exclude_node control-1",
        "services_release_addresses control-1",
    ];
    crate::kubeadm::compiled::in_order(&calls("run"), &run);
    assert!(calls("preconditions").contains("services_assert_respond"));
}

#[test]
fn the_comparison_with_a_model_is_reported_under_the_new_machine() {
    let tree = example("kubeadm-stacked-replace", &[]);
    let step = tree.document().unwrap().steps.into_iter().find(|step| step.id == "10-prepare/control-4").unwrap();
    for function in ["recipe_assert_compatible", "kubelet_assert_like"] {
        let index = step.preconditions.iter().position(|command| command.call.as_ref().unwrap()[0] == function).unwrap();
        let line = format!("control-4 10-prepare/control-4 preconditions.{} api", index + 1);
        assert!(tree.files["steps/checks"].lines().any(|found| found == line), "{line}");
    }
}

/// The machine `b` has been reset. Its files were below `old`, and are copied to the same paths.
fn saved_model(files: &[(&str, &str)], entries: &str) -> Shell {
    let shell = Shell::new(
        "PLAN_RECIPE_GENERATED='' PLAN_ACCEPTED_FINDINGS='' THIS_ADDRESS=10.0.0.2\nrecord_plan() { echo this; }\nchown() { true; }
        into_machine() { \"${@:2}\"; }\nip() { echo \"2: eth0 inet $THIS_ADDRESS/24 scope global eth0\"; }",
    );
    for (path, text) in files {
        fs::create_dir_all(shell.path("old").join(path).parent().unwrap()).unwrap();
        fs::write(shell.path("old").join(path), text).unwrap();
    }
    let save = r#"PLAN_RECIPE_WORKER=${1//HOME/$HOME}; mkdir -p steps/10-prepare/workstation "$(record_directory)/configuration"
        echo 'model a b' > steps/10-prepare/workstation/models; echo this > "$(record_directory)/run"
        { echo 'role worker'; machine_networks; recipe_files worker; } > "$(configuration_file b facts)"
        tar -C / -czf "$(configuration_file b tar.gz)" "${HOME#/}"/old; rm -r old"#;
    shell.run_with(save, &[entries]).says(0, &[]);
    shell
}

#[test]
fn a_model_that_was_reset_is_read_from_its_archive_and_no_file_is_replaced() {
    let files = [
        ("tree/policy", "for all"),
        ("tree/own.key", "PRIVATE KEY"),
        ("drop-ins/10.conf", "address: 10.0.0.2\n"),
        ("drop-ins/20.conf", "of the model"),
        ("pods/cache.yaml", "ip: 10.0.0.2\n"),
        ("pods/vote.yaml", "image: registry/etcd:3"),
    ];
    let shell = saved_model(&files, "tree:HOME/old/tree adapted:HOME/old/drop-ins pod:HOME/old/pods");
    let read = |path: &str| fs::read_to_string(shell.path("old").join(path)).ok();
    shell.run("mkdir -p old/drop-ins; echo own > old/drop-ins/20.conf; THIS_ADDRESS=10.0.0.1; recipe_copy a worker c").says(0, &[]);
    let expected = [Some("for all"), None, Some("address: 10.0.0.1\n"), Some("own\n"), None, None];
    assert_eq!(files.map(|(path, _)| read(path)), expected.map(|text| text.map(str::to_owned)));
    shell.run("THIS_ADDRESS=10.0.0.1; recipe_copy_pods a worker c").says(0, &[]);
    assert_eq!([read("pods/cache.yaml"), read("pods/vote.yaml")], [Some("ip: 10.0.0.1\n".to_owned()), None]);
}

#[test]
fn a_key_that_only_its_directory_protects_gets_that_directory() {
    let shell = Shell::new("");
    let script = r#"mkdir -p open/closed/below open/other; chmod 710 open/closed; chmod 700 open/other
        facts=$(printf '%s\n' "$HOME"/open/{closed/below,other}/key | private_directories); rm -r open
        create_private_directories "$facts" "$HOME/open/closed/below/key"; stat -c '%a %n' open open/*"#;
    assert_eq!(shell.run(script).says(0, &[]).out, "755 open\n710 open/closed\n");
}

#[test]
fn a_file_that_only_a_leaving_machine_has_is_reported() {
    let shell = Shell::new(
        "PLAN_ACCEPTED_FINDINGS=''\nmodels_entry() { echo 'control-plane common b'; }\ninto_machine() { \"${@:2}\"; }
        recipe_files() { printf '%s\\n' 'archived 1 600 /nowhere/ca.key' \"archived $(checksum bin/ssh) 600 $HOME/bin/ssh\" 'optional 3 600 /copied'; }",
    );
    assert_eq!(names(&shell.run("configuration_check_machine a").says(0, &[]).err), ["note only-copy/a/nowhere/ca.key"]);
}

#[test]
fn an_agent_gets_the_server_token_only_if_its_model_has_a_static_one() {
    let token = |facts: &str| {
        let shell = Shell::new(
            "PLAN_K3S_CREATES_TOKENS=yes PLAN_K3S_TOKEN_FILE=file\nmodel_select() { true; }\ninstall_text() { echo \"$3\"; }
            on_machine() { case $2 in k3s_create_token) echo short ;; k3s_print_token) echo static ;; esac; }",
        );
        shell.run_with("MODEL_FACTS=$1; k3s_give_agent_token b a", &[facts]).says(0, &[]).out.clone()
    };
    assert_eq!(["token bootstrap", "role first-worker", "token static"].map(token), ["short\n", "short\n", "static\n"]);
    let kind = |token: &str| {
        Shell::new("k3s_selinux_state() { true; }")
            .run_with("T=$1; k3s_own_token() { echo \"$T\"; }; k3s_facts worker | tail -n 1", &[token])
            .out
    };
    let tokens = ["K10ab::abcdef.0123456789abcdef", "", "K10ab::server:abcdef"];
    assert_eq!(tokens.map(kind), ["token bootstrap\n", "token bootstrap\n", "token static\n"]);
}

#[test]
fn a_repeated_join_replaces_a_bootstrap_token_and_no_other() {
    let shell = Shell::new(
        "PLAN_K3S_CREATES_TOKENS=yes PLAN_K3S_TOKEN_FILE=file PLAN_K3S_DATA_DIR=none MODEL_FACTS=''\nmodel_select() { true; }
        install_text() { echo \"$3\" > \"$2\"; }\non_machine() { \"${@:2}\"; }\nk3s_create_token() { echo new; }",
    );
    let after = |old: &str| shell.run_with("printf %s \"$1\" > file; k3s_give_agent_token b a; cat file", &[old]).out;
    assert_eq!(["", "K10ab::abcdef.0123456789abcdef", "own"].map(after), ["new\n", "new\n", "own"]);
}

#[test]
fn only_an_agent_whose_node_is_deleted_loses_its_certificate_and_gets_its_token_back() {
    let shell = Shell::new(
        "on_machine() { \"${@:2}\"; }\nk3s_own_token() { echo K10ab::abcdef.0123456789abcdef; }\nk3s_running_setting() { echo \"$HOME\"; }
        kube() { case $* in 'get node'*) echo \"$NODE\" ;; *'create secret'*) cat ;; 'create -f -') grep -o 'token-id=.*' ;; esac; }",
    );
    let script = "NODE=$1; mkdir -p agent; touch agent/client-kubelet.crt; k3s_renew_token b a; ls agent";
    let after = |node: &str| shell.run_with(script, &[node]).says(0, &[]).out.clone();
    assert_eq!(["a", "", "a2026-01-02T03:04:05Z"].map(after), ["client-kubelet.crt\n", "token-id=abcdef\n", "token-id=abcdef\n"]);
}

#[test]
fn a_second_address_family_and_an_edited_kubelet_configuration_are_not_lost() {
    let shell = Shell::new("PLAN_ACCEPTED_FINDINGS='' THIS_ADDRESS=10.0.0.4 PLAN_KUBEADM_VERSION=v1.34.3 PLAN_KUBEADM_PATCHES='' MODEL=b");
    shell.program(
        "ip",
        "printf '%s\\n' '2: eth0 inet 10.0.0.4/24 scope global eth0' '2: eth0 inet6 fd00::4/64 scope global x' | grep -F \"${5:0:4}\"",
    );
    let ran = shell.run("kubelet_carry_flag b 'network eth0 fd00::1/64' workers node-ip=10.0.0.1,fd00::1 node-ip=10.0.0.4");
    assert_eq!(ran.out, "node-ip=10.0.0.4,fd00::4\n");
    let ran = shell.run(
        "kube() { printf 'evictionHard:\\n  memory.available: 1Gi\\nmaxPods: 0\\n'; }
        MODEL_FACTS=$({ kube; echo 'maxPods: 250'; echo 'resolvConf: /x'; } | kubelet_flatten | sed 's/^/kubelet-setting /'); kubelet_check_settings",
    );
    assert_eq!(names(&ran.err), ["problem kubelet-setting/b/maxPods"]);
}

#[test]
fn a_control_plane_is_excluded_from_load_balancers_only_if_its_model_is() {
    let label = "node.kubernetes.io/exclude-from-external-load-balancers";
    let shell = Shell::new("model_select() { MODEL=b; }\nkube() { echo \"$*\"; }");
    let calls = |facts: &str| shell.run_with("MODEL_FACTS=$1; model_apply_metadata a control-plane c", &[facts]).out;
    assert_eq!(calls("label x=y"), format!("label nodes a {label}-\n"));
    assert_eq!(calls(&format!("label {label}=")), "");
}
