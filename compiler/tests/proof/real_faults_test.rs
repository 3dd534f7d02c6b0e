//! Faults that real clusters showed fail a rehearsal too. Each test takes one correction out of a plan.

use std::path::Path;

use replank::rehearse::{Finding, Kind};

use super::rehearsing::{Plan, QUICK, require_rehearsal};

/// Rehearses the plan up to a step, which must be the first to fail.
fn failure_at(mut plan: Plan, step: &str) -> Finding {
    require_rehearsal(&plan.document);
    plan.until(step);
    plan.seal();
    let finding = plan.rehearse(&QUICK).findings.into_iter().next().unwrap();
    assert_eq!((finding.step.as_str(), finding.kind), (step, Kind::Command), "{finding}");
    finding
}

#[test]
#[ignore = "a minute: ./test release"]
fn as_root_a_token_that_is_created_with_the_kubeconfig_of_root_fails_the_join() {
    let (mut plan, join) = (Plan::of_example("kubeadm-workers"), "60-add-workers/worker-3");
    let command = plan.step(join).run.iter_mut().find(|command| command.shell.contains("kubeadm token create")).unwrap();
    command.shell = command.shell.replace("token create --kubeconfig /etc/kubernetes/admin.conf", "token create");
    let finding = failure_at(plan, join);
    assert!(finding.details.contains("127.0.0.1:1"), "{}", finding.details);
}

#[test]
#[ignore = "two minutes: ./test release"]
fn as_root_kubeconfigs_that_name_the_first_control_plane_fail_its_removal() {
    let mut plan = Plan::of(&Path::new(env!("CARGO_MANIFEST_DIR")).join("compiler/tests/proof/kubean_first_in_place.yaml"));
    let removal = "68-rebuild-control-plane/master-1/remove";
    plan.step(removal).run.retain(|command| !crate::calls::is_call_of(command, "kubespray_use_own_api_server"));
    let finding = failure_at(plan, removal);
    assert!(finding.details.contains("TASK [Remove-node | Delete node]"), "{}", finding.details);
}
