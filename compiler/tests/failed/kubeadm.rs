//! kubeadm over an external etcd, behind nginx and a virtual IP.

use super::said::{nobody_asks, order, tolerance};
use crate::kubeadm::compiled::{Compiled, EXAMPLE, changed, of};

/// The example, whose old masters stay as workers, with one that has failed and leaves.
pub fn spec(edits: &[(&str, &str)]) -> String {
    changed(EXAMPLE, edits)
}

/// Kubelets that went by the first old master have been told of the virtual IP.
pub const BY_VIRTUAL_IP: (&str, &str) = ("    joinAddress: oldmaster-1\n", "    joinAddress: virtualIp\n");

fn dead(machine: &str, address: &str, others: &str) -> Compiled {
    let (here, silent) = (format!("{machine}: {{address: {address}}}"), format!("{machine}: {{address: {address}, state: failed}}"));
    let workers = "workers: [oldmaster-1, oldmaster-2, oldmaster-3, node-1, node-2]";
    let plan = of(&spec(&[BY_VIRTUAL_IP, (&here, &silent), (workers, &format!("workers: [{others}]"))]));
    nobody_asks(&plan, machine, address);
    plan
}

/// The first of the list was control plane, member, load balancer and holder of the virtual IP.
#[test]
fn the_first_master_died_before_the_others_move() {
    let plan = dead("oldmaster-1", "10.200.20.11", "oldmaster-2, oldmaster-3, node-1, node-2");
    order(
        &plan,
        &[
            "20-back-up/control-plane",
            "25-recover-failed/oldmaster-1.fence",
            "25-recover-failed/oldmaster-1",
            "25-recover-failed/oldmaster-1.node",
            "30-grow-etcd/master-1",
            "40-add-control-plane/master-1",
            "50-move-virtual-ip/hand-over",
            "72-demote-control-planes/oldmaster-2",
            "85-settle-control-plane/cluster",
            "90-clean-up/oldmaster-1",
        ],
    );
    assert_eq!(["20-back-up/etcd", "25-recover-failed/oldmaster-1", "30-grow-etcd/master-1"].map(|step| tolerance(&plan, step)), [0, 0, 1]);
    let removal = plan.calls("25-recover-failed/oldmaster-1.node", "run");
    assert_eq!(
        removal,
        "workstation: node_start_deletion oldmaster-1\nworkstation: node_wait_deleted oldmaster-1\nworkstation: bootstrap_revoke_token oldmaster-1\n"
    );
}

#[test]
fn a_dead_worker_leaves_first() {
    let plan = dead("node-1", "10.200.20.21", "oldmaster-1, oldmaster-2, oldmaster-3, node-2");
    order(&plan, &["25-recover-failed/node-1.fence", "25-recover-failed/node-1.node", "30-grow-etcd/master-1"]);
}

/// Nobody comes and nobody else leaves: nginx and etcd's clients are still told that one is gone.
#[test]
fn one_of_three_is_given_up() {
    let targets = [
        ("    controlPlane: [master-1, master-2, master-3]\n", "    controlPlane: [oldmaster-1, oldmaster-2]\n"),
        (
            "    workers: [oldmaster-1, oldmaster-2, oldmaster-3, node-1, node-2]\n",
            "    workers: [master-1, master-2, master-3, node-1, node-2]\n",
        ),
        ("    etcd: [master-1, master-2, master-3]\n", "    etcd: [oldmaster-1, oldmaster-2]\n"),
        ("    virtualIp: [master-1, master-2, master-3]\n", "    virtualIp: [oldmaster-1, oldmaster-2]\n"),
        ("oldmaster-3: {address: 10.200.20.13}", "oldmaster-3: {address: 10.200.20.13, state: failed}"),
    ];
    let plan = of(&spec(&[&targets[..], &[BY_VIRTUAL_IP]].concat()));
    nobody_asks(&plan, "oldmaster-3", "10.200.20.13");
    order(
        &plan,
        &[
            "25-recover-failed/oldmaster-3.node",
            "45-repoint-control-plane/oldmaster-1",
            "47-start-load-balancers/oldmaster-1",
            "85-settle-control-plane/cluster",
        ],
    );
    let nginx = plan.file("steps/47-start-load-balancers/oldmaster-1/nginx.conf");
    assert!(nginx.contains("10.200.20.12:6443") && !nginx.contains("10.200.20.13"), "{nginx}");
}
