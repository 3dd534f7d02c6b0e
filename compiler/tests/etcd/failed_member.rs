//! A member of an external etcd whose machine does not answer: it goes before anybody else comes, and no command asks its machine.

use super::machine::plan;
use crate::failed::said::nobody_asks;
use crate::kubeadm::compiled::in_order;

/// `c` has failed; it is a server as well where the ends say nothing else.
const FAILED: (&str, &str) = ("c: {address: 192.0.2.13}", "c: {address: 192.0.2.13, state: failed}");
const ENDS: (&str, &str) = (
    "source: {controlPlane: [a, b, c], etcd: [a, b, c]}\n  target: {controlPlane: [a, b, c], etcd: [a, b, d]}",
    "source: {controlPlane: [a, b], etcd: [a, b, c]}\n  target: {controlPlane: [a, b], etcd: [a, b, d]}",
);

#[test]
fn a_dead_member_goes_first_and_its_machine_is_asked_nothing() {
    let plan = plan(&[FAILED, ENDS]);
    assert!(
        plan.place("20-back-up/etcd") < plan.place("25-recover-failed/c.fence")
            && plan.place("25-recover-failed/c.fence") < plan.place("25-recover-failed/c")
            && plan.place("25-recover-failed/c") < plan.place("30-grow-etcd/d")
    );
    nobody_asks(&plan, "c", "192.0.2.13");
    let removal = plan.calls("25-recover-failed/c", "run");
    in_order(&removal, &["a: etcd_snapshot\n", "a: etcd_remove_member c a,b\n", "a: etcd_assert_writable a,b"]);
    assert!(!removal.contains("etcd_move_leader"), "who does not answer does not lead");
    // It is registered until then, and no reason to stop.
    assert!(plan.calls("20-back-up/etcd", "preconditions").contains("etcd_assert_healthy a,b c\n"));
    let tolerance = |id: &str| plan.step(id)["after"]["etcd"]["tolerance"].clone();
    assert_eq!([tolerance("25-recover-failed/c"), tolerance("30-grow-etcd/d")], [0, 1]);
}
