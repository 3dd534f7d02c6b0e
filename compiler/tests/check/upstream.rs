//! Behaviour of other programs that has stopped or harmed a plan.

use std::fs;

use replank::pipeline::compile;
use replank::render::library::functions;
use replank::source::SourceFile;

use super::{example, names};
use crate::house::root;
use crate::library::Shell;

fn refusal(name: &str, from: &str, to: &str) -> String {
    let spec = fs::read_to_string(root().join("examples").join(name).join("migration.yaml")).unwrap();
    assert!(spec.contains(from), "{from}");
    format!("{:?}", compile(&SourceFile::new("migration.yaml", spec.replacen(from, to, 1)), &[]).expect_err("a refusal"))
}

#[test]
fn etcd_before_3_4_is_named_by_the_compiler_and_by_the_check() {
    let pod = "\n    etcd:\n      runs: {staticPod: {image: 'registry.example:5000/etcd:3.3.15-0'}}\n";
    assert!(refusal("kubeadm-relocate-masters", "\n    etcd:\n", pod).contains("expected etcd 3.4 or later"));
    let shell = Shell::new("PLAN_ETCD_CLIENT=old PLAN_ETCD_SCHEME=http PLAN_ETCD_PEER_PORT=2380");
    let ran = shell.run("old_members() { echo '8e9e, started, a, http://127.0.0.1:2380, http://127.0.0.1:2379'; }; etcd_assert_voters a");
    assert!(!ran.says(97, &["etcdctl 3.4 or later"]).err.contains("the learner"));
}

#[test]
fn a_snapshot_needs_etcdutl_where_etcdctl_cannot_check_it() {
    let shell = Shell::new("PLAN_ETCD_BIN=bin");
    shell.program("etcdctl", "echo 'snapshot save'");
    shell.run("etcd_assert_snapshot_tool").says(97, &["put etcdutl"]);
    shell.program("etcdutl", "");
    shell.run("etcd_assert_snapshot_tool").says(0, &[]);
}

#[test]
fn the_snapshot_of_a_single_member_is_copied_before_a_second_joins() {
    let tree = example("k3s-embedded-grow", &[]);
    let joins = tree.files.iter().filter(|(path, _)| path.starts_with("steps/40-") && path.ends_with("/step.sh"));
    let copies: Vec<bool> = joins.map(|(_, text)| text.contains("etcd_fetch_snapshot")).collect();
    assert_eq!(copies, [true, false]);
}

#[test]
fn certificates_of_another_control_plane_are_refused_and_authorities_are_not() {
    let shell = Shell::new("PLAN_KUBEADM_PKI=. PLAN_API_PORT=6443\nkubeadm_assert_version() { true; }\nassert_ports_free() { true; }");
    shell.run("touch ca.crt front-proxy-ca.crt; control_plane_assert_possible").says(0, &[]);
    shell.run("touch apiserver.crt; control_plane_assert_possible").says(97, &["found ./apiserver.crt"]);
}

#[test]
fn a_kube_vip_for_services_is_not_that_of_the_control_plane() {
    let shell = Shell::new("");
    let runs = |variable| shell.run(&format!("pgrep() {{ echo self; }}; export {variable}=true; if kube_vip_runs; then echo runs; fi")).out;
    assert_eq!([runs("svc_enable"), runs("cp_enable")], ["", "runs\n"]);
}

#[test]
fn curl_reaches_api_servers_and_members_without_a_proxy() {
    let calls = ["api_status", "k3s_assert_not_member"].iter().flat_map(|name| functions()[name].simple_commands());
    let requests: Vec<_> = calls.filter(|words| words[0] == "curl" && words[1] != "--version").collect();
    assert!(requests.len() >= 2 && requests.iter().all(|words| words.iter().any(|word| word == "--noproxy")), "{requests:?}");
}

#[test]
fn recent_keys_of_k3s_are_known_and_snapshots_get_their_directory() {
    let keys = "datastore: embedded\n        serverConfig: {etcd-snapshot-dir: /srv/snapshots, etcd-snapshot-reconcile-interval: 10m}";
    let spec = fs::read_to_string(root().join("examples/k3s-embedded-grow/migration.yaml")).unwrap();
    let version = spec.split_whitespace().find(|word| word.starts_with("v1.") && word.contains("+k3s")).unwrap();
    let tree = example("k3s-embedded-grow", &[("datastore: embedded", keys), (&format!("version: {version}"), "version: v1.33.4+k3s1")]);
    assert!(tree.document().unwrap().settings["PLAN_RECIPE_CONTROL_PLANE"].contains("directory:/srv/snapshots"));
    // It restores a local file, whatever `etcd-s3` is.
    assert_eq!(tree.document().unwrap().settings["PLAN_RECOVERY"], "recovery_k3s");
}

#[test]
fn settings_that_all_servers_share_are_refused_for_one() {
    for key in ["supervisor-metrics: true", "data-dir: /srv/k3s"] {
        let refusal = refusal("k3s-replace-one", "k3s:", &format!("k3s:\n        machineConfig: {{node-1: {{{key}}}}}"));
        assert!(refusal.contains("M207") && refusal.contains("serverConfig:"), "{refusal}");
    }
}

#[test]
fn a_ticked_runbook_and_a_missing_kubeconfig_get_the_right_response() {
    let shell = Shell::new("");
    shell.run("touch RUNBOOK.md run.sh; sha256sum R* r* > SHA256SUMS; echo x > RUNBOOK.md; workstation_assert_plan_unchanged").says(0, &[]);
    shell.run("echo x > run.sh; workstation_assert_plan_unchanged").says(97, &["compile the plan again"]);
    shell.program("kubectl", "exit 1");
    shell.run("workstation_assert_api").says(97, &["export KUBECONFIG"]);
}

#[test]
fn a_kubelet_may_be_two_minor_releases_older_and_no_newer() {
    let shell = Shell::new("PLAN_ACCEPTED_FINDINGS='' PLAN_KUBEADM_VERSION=v1.34.3\nnode_list() { printf '%s\\n' \"${NODES[@]}\"; }");
    let check = |nodes: &[&str]| shell.run_with("NODES=(\"$@\"); kubeadm_assert_node_versions", nodes);
    assert_eq!(names(&check(&["a v1.34.3", "b v1.32.0"]).says(0, &[]).err), ["note kubelet-version/b"]);
    assert_eq!(names(&check(&["a v1.31.9", "b v1.35.0"]).says(97, &[]).err), ["problem kubelet-version/a", "problem kubelet-version/b"]);
}

/// flannel exits without the module. The file is that of the machine that runs the test, so the function gets another path.
#[test]
fn a_new_node_needs_br_netfilter_if_its_model_has_it() {
    let shell = Shell::new(
        "PLAN_ACCEPTED_FINDINGS=''\nkubelet_flags_with() { true; }\nswapon() { true; }
        eval \"$(declare -f kubelet_compare_flags | sed 's|/proc/sys/net/bridge/||')\"",
    );
    let found = |facts: &str| names(&shell.run_with("kubelet_compare_flags b workers <<< \"$1\"", &[facts]).err);
    assert_eq!(found("module br_netfilter"), ["problem module/a/br_netfilter"]);
    assert!(found("").is_empty());
    fs::write(shell.path("bridge-nf-call-iptables"), "1").unwrap();
    assert!(found("module br_netfilter").is_empty());
}

#[test]
fn the_socket_of_the_runtime_is_collected_from_the_instance_configuration() {
    let shell =
        Shell::new("eval \"$(declare -f collect_kubelet cri_kubelet_socket | sed 's|/var/lib/kubelet/||g')\"\nkubelet_flags() { true; }");
    let script = "touch kubeadm-flags.env; echo 'containerRuntimeEndpoint: unix:///run/cri-dockerd.sock' > instance-config.yaml
        touch config.yaml; collect_kubelet";
    assert_eq!(shell.run(script).says(0, &[]).out, "== kubelet\ncontainer-runtime-endpoint=unix:///run/cri-dockerd.sock\n");
}

#[test]
fn a_missing_etcdctl_is_named() {
    let shell = Shell::new("PLAN_ETCD_BIN=bin PLAN_ETCD_SCHEME=http PLAN_ETCD_CLIENT_PORT=2379 PLAN_ETCD_CA=''");
    assert!(shell.run("etcd_ctl a version").err.contains("expected etcdctl in bin, found none"));
}

#[test]
fn the_variable_for_a_dead_node_is_a_boolean_for_ansible() {
    let tree = example("kubean-replace-nodes", &[]);
    let operations: Vec<_> =
        tree.files.iter().filter(|(path, text)| path.ends_with(".yaml") && text.contains("allow_ungraceful")).collect();
    assert!(!operations.is_empty() && operations.iter().all(|(_, text)| !text.contains("allow_ungraceful_removal=")), "{operations:?}");
}

#[test]
fn new_servers_of_k3s_have_the_label_master_only_before_v1_34() {
    let spec = fs::read_to_string(root().join("examples/k3s-replace-one/migration.yaml")).unwrap();
    let old = spec.split_whitespace().find(|word| word.starts_with("v1.") && word.contains("+k3s")).unwrap();
    let has_label = |version: &str| {
        let tree = example("k3s-replace-one", &[(&format!("version: {old}"), &format!("version: {version}"))]);
        tree.files["steps/10-prepare/workstation/node-changes"].contains("node-role.kubernetes.io/master=true")
    };
    assert_eq!(["v1.33.4+k3s1", "v1.36.3+k3s1"].map(has_label), [true, false]);
}

#[test]
fn kubean_has_packages_for_kylin_v11() {
    assert!(replank::model::OperatingSystem::parse("kylin-v11").unwrap().has_kubean_folder());
}
