//! Faults that are planted in library calls are found, and the guards of the library protect only what they check.

use super::losses::Part;
use super::reader::Stage;

const STACKED: &str = "kubeadm, stacked etcd, HAProxy";
const DATA: &str = "/var/lib/etcd/member";

fn has(lost: &[String], thing: &str) -> bool {
    lost.iter().any(|lost| lost.ends_with(thing))
}

#[test]
fn a_removal_in_a_function_is_found_on_the_machine_that_runs_it() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker + member of etcd");
    for (machine, other, function, thing) in [("w1", "e1", "kubeadm_leave", "/var/lib/kubelet"), ("e1", "w1", "etcd_delete_data", DATA)] {
        let lost = |on: &str, call: &str| stage.lost_by_call("20-back-up/etcd", Part::Run, on, call);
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
    let lost = |on: &str, call: &str| stage.lost_by_call("20-back-up/etcd", Part::Run, on, call);
    assert!(has(&lost("e1", "etcd_set_aside"), "etcd.service"));
    assert!(has(&lost("a", "kubeadm_delete_pki other ca.key"), "ca.key"));
    assert_eq!(lost("a", "kubeadm_delete_pki other"), [""; 0]);
    assert!(has(&lost("workstation", "on_machine e2 etcd_remove_member e1 e2"), "its entry in the list of members"));
}

#[test]
fn etcd_data_is_deleted_only_after_the_membership_check() {
    let stage = Stage::new(STACKED, "nothing → control plane");
    let lost = |call: &str| stage.lost_by_call("40-add-control-plane/x", Part::Run, "workstation", call);
    assert!(has(&lost("on_machine x stacked_delete_member"), DATA));
    assert!(!has(&lost("stacked_reset x a"), DATA));
}

#[test]
fn only_a_failed_join_is_cleared() {
    let stage = Stage::new(STACKED, "nothing → control plane");
    let lost = |call: &str| stage.lost_by_call("40-add-control-plane/x", Part::Run, "workstation", call);
    assert_eq!(lost("stacked_clear_failed_join x a a"), [""; 0]);
    assert!(has(&lost("stacked_undo_join x a a"), "kube-apiserver.yaml"));
}

#[test]
fn only_an_interrupted_join_of_a_worker_is_cleared() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker");
    let lost = |call: &str| stage.lost_by_call("60-add-workers/x", Part::Run, "workstation", call);
    assert_eq!(lost("kubeadm_join x a"), [""; 0]);
    assert!(has(&lost("on_machine x kubeadm_clear_interrupted_join"), "kubelet.service"));
}
