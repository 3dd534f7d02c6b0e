//! What no plan can repair is said before there is one.

use super::{k3s, kubeadm};
use crate::ocboot::spec::try_compile;

#[track_caller]
fn refused(text: &str, says: &[&str]) {
    let refusal = format!("{:?}", try_compile(text).err().unwrap_or_else(|| panic!("there is a plan for\n{text}")));
    for words in says {
        assert!(refusal.contains(words), "`{words}` is not said: {refusal}");
    }
}

#[test]
fn a_lost_quorum_is_restored_first() {
    let text = k3s::spec(&["a", "b"], "{controlPlane: [c, d], workers: [w-1, w-2], etcd: [c, d], virtualIp: [c]}");
    refused(&text, &["V201", "etcd has no quorum before the first step", "run.sh recover", "source.etcd"]);
}

#[test]
fn without_any_api_server_one_is_started_by_hand_first() {
    let members = ("etcd: [a, b, c], virtualIp", "etcd: [w-1, w-2, c], virtualIp");
    let target = "{controlPlane: [d], workers: [w-1, w-2], etcd: [w-1, w-2, d], virtualIp: [d]}";
    let text = crate::kubeadm::compiled::changed(&k3s::spec(&["a", "b", "c"], target), &[members]);
    refused(
        &text,
        &["M121", "k3s server --datastore-endpoint=http://192.0.2.21:2379,http://192.0.2.22:2379 --token-file=/etc/rancher/k3s/join-token"],
    );
}

/// A kubelet knows one address.
#[test]
fn kubelets_that_go_by_a_dead_machine_are_repaired_first() {
    let dead = ("oldmaster-1: {address: 10.200.20.11}", "oldmaster-1: {address: 10.200.20.11, state: failed}");
    let workers =
        ("workers: [oldmaster-1, oldmaster-2, oldmaster-3, node-1, node-2]", "workers: [oldmaster-2, oldmaster-3, node-1, node-2]");
    refused(&kubeadm::spec(&[dead, workers]), &["M121", "server: https://10.200.20.241:443", "joinAddress: virtualIp"]);
}

/// Where roles come and go one by one, one that has failed comes back with another plan.
#[test]
fn a_machine_that_is_reinstalled_with_other_roles_comes_back_later() {
    let text = k3s::spec(&["c"], "{controlPlane: [a, b, c], workers: [w-1, w-2], etcd: [a, b, c], virtualIp: [a, b, c]}");
    let again = crate::kubeadm::compiled::changed(&text, &[("state: failed}", "state: failed, os: ubuntu-22.04}")]);
    assert!(!format!("{:?}", try_compile(&again).err()).contains("M213"));
    let without_member = again.replace("etcd: [a, b, c], virtualIp: [a, b, c]}", "etcd: [a, b], virtualIp: [a, b, c]}");
    refused(&without_member, &["M213", "add it again with a second plan when it is reinstalled"]);
    // One that is only listed again is asked about once.
    let stays = format!("{:?}", try_compile(&text).err().unwrap());
    assert!(stays.contains("M111") && !stays.contains("M213"), "{stays}");
}

/// Where one API server writes at a time, everything is compared with it and copied from it.
#[test]
fn the_only_control_plane_of_binaries_is_started_elsewhere_first() {
    const BINARIES: &str = include_str!("../../../examples/systemd-relocate-master/migration.yaml");
    let failed = |machine: &str| (format!("{machine}}}"), format!("{machine}, state: failed}}"));
    let (running, silent) = failed("master-old: {address: 10.17.33.30");
    let text = crate::kubeadm::compiled::changed(BINARIES, &[(&running, &silent)]);
    refused(&text, &["M213", "copies programs and flags from the running control plane", "systemctl start kube-apiserver"]);
    // A member of its etcd may fail, also where only the v2 API is served.
    let (running, silent) = failed("etcd-old-1: {address: 10.17.33.31");
    let accepted = ("at: 30-grow-etcd/etcd-new-1", "at: 30-grow-etcd/etcd-new-2");
    let plan = crate::kubeadm::compiled::of(&crate::kubeadm::compiled::changed(BINARIES, &[(&running, &silent), accepted]));
    super::said::nobody_asks(&plan, "etcd-old-1", "10.17.33.31");
    assert!(!plan.part("25-recover-failed/etcd-old-1", "run").contains("cluster-health"), "it would wait for the dead one");
}
