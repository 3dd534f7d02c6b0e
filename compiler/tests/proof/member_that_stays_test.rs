//! A node that leaves a cluster of kubeadm while its machine stays a member of etcd: the member keeps its data, and a plan that takes them fails.

use std::path::Path;

use replank::rehearse::Kind;

use super::rehearsing::{Plan, QUICK, require_rehearsal};

const SPEC: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/compiler/tests/proof/member_that_stays.yaml");
const REMOVAL: &str = "70-remove-nodes/node-2";

#[test]
#[ignore = "two minutes: ./test release"]
fn as_root_a_node_leaves_and_its_member_of_etcd_keeps_its_data() {
    let plan = Plan::of(Path::new(SPEC));
    require_rehearsal(&plan.document);
    let report = plan.rehearse(&QUICK);
    assert!(report.passed, "{:#?}", report.findings);
    assert!(report.steps.iter().any(|step| step.id == REMOVAL && step.played), "{:?}", report.steps);
}

/// From v1.26 on `kubeadm reset` empties /var/lib/etcd wherever it finds no manifest of etcd, unless it is told to leave that phase out. Whatever the
/// plan does instead, and proves afterwards, is taken away here: the rehearsal itself must notice.
#[test]
fn as_root_a_reset_that_takes_the_data_of_a_member_is_found_at_its_step() {
    let mut plan = Plan::of(Path::new(SPEC));
    require_rehearsal(&plan.document);
    let step = plan.step(REMOVAL);
    step.run.retain(|command| command.shell.contains("kubeadm reset"));
    let [reset] = &mut step.run[..] else { panic!("one command resets the node: {:?}", step.run) };
    (reset.shell, reset.expect) = ("kubeadm reset --force".to_owned(), None);
    step.verify.clear();
    plan.seal();
    let report = plan.rehearse(&QUICK);
    let finding = report.findings.first().unwrap_or_else(|| panic!("the data are gone, and nobody noticed"));
    assert_eq!((finding.step.as_str(), finding.kind), (REMOVAL, Kind::Ledger), "{finding}");
    assert!(finding.what.contains("node-2 is a member, but its data is gone"), "{finding}");
}
