//! Faults that are planted in library functions are found, and each guard protects only what it checks.

use replank::render::library::functions;

use super::losses::Part;
use super::reader::Stage;

const STACKED: &str = "kubeadm, stacked etcd, HAProxy";
const KUBEAN: &str = "kubean, etcd on machines of its own";
const DATA: &str = "/var/lib/etcd/member";

fn has(lost: &[String], thing: &str) -> bool {
    lost.iter().any(|lost| lost.ends_with(thing))
}

#[test]
fn a_removal_in_a_function_is_found_on_the_machine_that_runs_it() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker + member of etcd");
    for (machine, other, function, thing) in [("w1", "e1", "kubeadm_leave", "/var/lib/kubelet"), ("e1", "w1", "etcd_delete_data", DATA)] {
        let lost = |on: &str, call: &str| stage.lost("20-back-up/etcd", Part::Run, on, call);
        assert!(has(&lost(machine, function), thing), "{function} on {machine}");
        for transport in ["on_machine ", "into_machine ", "on_machines x,", "wait_until 5 1 on_machine "] {
            assert!(has(&lost("workstation", &format!("{transport}{machine} {function}")), thing), "{transport}{machine} {function}");
        }
        assert!(has(&lost("workstation", &format!("on_machine unlisted {function}")), thing), "{function} on an unknown machine");
        assert!(!has(&lost("workstation", &format!("on_machine {other} {function}")), thing), "{function} on {other}");
    }
}

#[test]
fn settings_and_arguments_select_what_is_removed() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker + member of etcd");
    let lost = |on: &str, call: &str| stage.lost("20-back-up/etcd", Part::Run, on, call);
    assert!(has(&lost("e1", "etcd_set_aside"), "etcd.service"));
    assert!(has(&lost("a", "kubeadm_delete_pki other ca.key"), "ca.key"));
    assert_eq!(lost("a", "kubeadm_delete_pki other"), [""; 0]);
    assert!(has(&lost("workstation", "on_machine e2 etcd_remove_member e1 e2"), "its entry in the list of members"));
    assert_eq!(lost("e2", "etcd_remove_member w1 e2"), [""; 0]);
}

#[test]
fn what_follows_a_possible_end_is_read() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker");
    for shell in [
        "f() { if ping x; then return; fi; fail a b; }\nf",
        "(exit 1) || true",
        "if (on_machine e2 true); then exit; fi",
        "for name in $(ls /x); do exit; done",
        "while ping x; do exit; done",
        "until ping x; do sleep 1; done",
        "stop=yes; if ping x; then stop=; fi; [ -z \"$stop\" ] || exit",
        "[ -z \"$(existing_paths /x)\" ] || exit",
    ] {
        stage.loses("e1", &format!("{shell}\nrm -rf /var/lib/etcd"), DATA);
    }
}

/// A redefinition of a library function with one part replaced.
fn changed(function: &str, part: &str, other: &str) -> String {
    let definition = functions()[function].definition;
    assert!(definition.contains(part), "{function} has no `{part}`");
    definition.replace(part, other)
}

/// The call takes nothing, and takes `thing` with each of the faults: a function, a part of it, and its replacement.
#[track_caller]
fn assert_guarded(stage: &Stage, [step, on, call, thing]: [&str; 4], faults: &[[&str; 3]]) {
    assert!(!has(&stage.lost(step, Part::Run, on, call), thing), "{call}");
    for [function, part, other] in faults {
        let lost = stage.lost(step, Part::Run, on, &format!("{}\n{call}", changed(function, part, other)));
        assert!(has(&lost, thing), "{function} with `{other}` for `{part}` takes {thing} away, and the reader finds {lost:?}");
    }
}

#[test]
fn etcd_data_is_deleted_only_after_the_membership_check() {
    let check = r#"on_machine "$2" etcd_assert_not_member "$1" "$2""#;
    let faults = [
        ["stacked_reset", check, ":"],
        ["stacked_reset", r#"member "$1""#, "member b"],
        ["stacked_reset", check, &format!("{check} || true")],
        ["stacked_reset", check, &format!("local out=$({check})")],
        ["stacked_reset", check, &format!("if ping x; then {check}; fi")],
        ["etcd_assert_not_member", r#"machine_host "$1""#, r#"machine_host "$THIS_HOST""#],
        ["etcd_assert_not_member", "PEER_PORT", "CLIENT_PORT"],
        ["etcd_assert_not_member", r#"fail "$1"#, r#"echo "$1"#],
        ["etcd_assert_not_member", r#"_members" "$2")"#, r#"_members" "$2" || echo none)"#],
    ];
    let stage = Stage::new(STACKED, "nothing → control plane");
    assert_guarded(&stage, ["40-add-control-plane/x", "workstation", "stacked_reset x a", DATA], &faults);
}

#[test]
fn only_a_failed_join_is_cleared() {
    let faults = [
        ["stacked_clear_failed_join", r#"on_machine "$1""#, r#"on_machine "$2""#],
        ["stacked_clear_failed_join", "stacked_join_state)", "stacked_join_state || echo failed)"],
        ["stacked_clear_failed_join", "!= failed", "= none"],
        ["stacked_clear_failed_join", "return", ":"],
        ["stacked_join_state", "replank/joined", "replank/other"],
        ["stacked_join_state", "echo joined", "echo failed"],
        ["stacked_join_state", "echo none", "echo failed"],
    ];
    let stage = Stage::new(STACKED, "nothing → control plane");
    assert_guarded(&stage, ["40-add-control-plane/x", "workstation", "stacked_clear_failed_join x a a", "kube-apiserver.yaml"], &faults);
}

#[test]
fn only_an_interrupted_join_of_a_worker_is_cleared() {
    let faults = [
        ["kubeadm_join", r#"$(on_machine "$1""#, r#"$(on_machine "$2""#],
        ["kubeadm_join", "kubelet.conf)", "kubelet.conf || true)"],
        ["kubeadm_join", "kubelet.conf", "admin.conf"],
    ];
    // Without the join that follows, nothing restores what is cleared.
    let call = ["60-add-workers/x", "workstation", "kubeadm_run_join() { :; }\nkubeadm_join x a", "kubelet.service"];
    assert_guarded(&Stage::new("kubeadm v1.27", "nothing → worker"), call, &faults);
}

#[test]
fn k3s_keeps_its_token_and_its_disk() {
    let stage = Stage::new("k3s over an external etcd", "nothing → worker");
    let token = ["k3s_accept_token", r#"if [ -s "$PLAN_K3S_TOKEN_FILE" ]"#, "if [ -s /root/other ]"];
    assert_guarded(&stage, ["60-add-workers/x", "x", "k3s_accept_token k3s-agent", "join-token"], &[token]);
    let disk = ["k3s_remount", r#"-q "$disk""#, "-q /var/lib/other"];
    assert_guarded(&stage, ["60-add-workers/x", "x", "k3s_remount", "/var/lib/rancher/k3s/agent"], &[disk]);
}

#[test]
fn kubespray_clears_only_a_member_without_data() {
    let faults = [
        ["kubespray_clear_failed_member", "!= *' unstarted '*", "== *' unstarted '*"],
        ["kubespray_clear_failed_member", r#"state "$2""#, r#"state "$3""#],
        ["kubespray_clear_failed_member", r#"data=$(on_machine "$2""#, r#"data=$(on_machine "$3""#],
        ["kubespray_clear_failed_member", "data'; return 0", "data'"],
        ["kubespray_clear_failed_member", "data_state)", "data_state || echo absent)"],
        ["kubespray_member_data_state", "snap/db", "other"],
    ];
    let stage = Stage::new(KUBEAN, "nothing → member of etcd");
    assert_guarded(&stage, ["30-grow-etcd/x", "workstation", "kubespray_clear_failed_member join x e1 e1", DATA], &faults);
}

#[test]
fn kubespray_clears_only_a_failed_join() {
    let worker = [
        ["kubespray_join_state", r#""$2" kubespray_kubelet_state"#, "w1 kubespray_kubelet_state"],
        ["kubespray_join_state", "runs'; return 0", "runs' >&2"],
        ["kubespray_kubelet_state", "kubelet.conf", "admin.conf"],
    ];
    let call = ["60-add-workers/x", "workstation", "kubespray_clear_failed_join join x", "kubelet.conf"];
    assert_guarded(&Stage::new(KUBEAN, "nothing → worker"), call, &worker);
    let server = [
        ["kubespray_join_state", r#"ready "$3""#, "ready https://192.0.2.11:6443"],
        ["kubespray_join_state", "wait_until 60", "wait_until 5"],
        ["kubespray_api_is_ready", "= ok", "= yes"],
    ];
    let call =
        ["40-add-control-plane/x", "workstation", "kubespray_clear_failed_join join x https://192.0.2.19:6443", "kube-apiserver.yaml"];
    assert_guarded(&Stage::new(KUBEAN, "nothing → control plane"), call, &server);
}

#[test]
fn a_unit_that_was_enabled_stays_enabled() {
    let faults =
        [["binaries_restore_units", r#"-e "$unit""#, "-e other"], ["binaries_restore_units", "enabled)\")", "enabled)\" || true)"]];
    let shell = "made_by_plan() { false; }\nbinaries_restore_units kube-scheduler url kube-apiserver";
    let call = ["45-repoint-control-plane/m", "m", shell, "kube-scheduler.service"];
    assert_guarded(&Stage::new("binaries under systemd", "nothing → member of etcd"), call, &faults);
}
