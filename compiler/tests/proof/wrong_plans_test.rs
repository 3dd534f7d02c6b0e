//! Plans that were broken on purpose fail their rehearsal, at the step and with the reason.
//!
//! Each starts from a compiled plan that passes, with one thing changed.

use replank::rehearse::{Extent, Finding, Kind, Options};

use super::rehearsing::{Plan, QUICK, require_rehearsal};

/// The only finding besides what follows from having stopped early.
fn found(plan: &Plan, options: &Options) -> Finding {
    plan.seal();
    let report = plan.rehearse(options);
    assert!(!report.passed);
    assert_eq!(report.writes.lost, 0, "{:?}", report.writes);
    report.findings.into_iter().next().unwrap()
}

#[test]
#[ignore = "two minutes: ./test release"]
fn as_root_a_joiner_that_is_not_in_its_own_list_fails_at_its_step() {
    let mut plan = Plan::of_example("k3s-replace-one");
    require_rehearsal(&plan.document);
    let step = "30-grow-etcd/node-4";
    plan.until(step);
    plan.edit(&format!("steps/{step}/etcd.service"), |unit| {
        let line = unit.lines().find(|line| line.contains("--initial-cluster ")).unwrap();
        let (list, _) = line.rsplit_once(',').unwrap();
        unit.replace(line, &format!("{list} \\"))
    });
    let finding = found(&plan, &QUICK);
    assert_eq!((finding.step.as_str(), finding.kind), (step, Kind::Command), "{finding}");
    assert!(finding.details.contains("couldn't find local name"), "{}", finding.details);
}

#[test]
#[ignore = "a minute: ./test release"]
fn as_root_a_member_that_is_removed_too_early_is_found_at_that_step() {
    let mut plan = Plan::of_example("k3s-replace-one");
    require_rehearsal(&plan.document);
    let (removal, addition) = ("80-swap-etcd/node-3", "30-grow-etcd/node-4");
    let at = |plan: &Plan, id: &str| plan.document.steps.iter().position(|step| step.id == id).unwrap();
    let early = plan.document.steps.remove(at(&plan, removal));
    let place = at(&plan, addition);
    plan.document.steps.insert(place, early);
    plan.until(removal);
    let finding = found(&plan, &QUICK);
    assert_eq!((finding.step.as_str(), finding.kind), (removal, Kind::Command), "{finding}");
}

/// Neither ends the rehearsal, so that one is enough: a row that promises other members, and a configuration with another's priority.
#[test]
#[ignore = "two minutes: ./test release"]
fn as_root_a_row_that_promises_other_members_and_two_candidates_with_one_priority_are_found_at_their_steps() {
    let mut plan = Plan::of_example("k3s-replace-one");
    require_rehearsal(&plan.document);
    let priority = |plan: &Plan, machine: &str| {
        let row = &plan.document.steps.last().unwrap().after;
        let candidates = &row.virtual_ip.as_ref().unwrap().candidates;
        candidates.iter().find(|candidate| candidate.machine == machine).unwrap().priority.unwrap()
    };
    let (first, second) = (priority(&plan, "node-1"), priority(&plan, "node-2"));
    let (member, candidate) = ("30-grow-etcd/node-4", "50-move-virtual-ip/node-2");
    plan.until(candidate);
    let before = plan.document.before.etcd.clone();
    plan.step(member).after.etcd = before;
    plan.edit(&format!("steps/{candidate}/keepalived.conf"), |text| {
        text.replace(&format!("priority {second}"), &format!("priority {first}"))
    });
    plan.seal();
    let report = plan.rehearse(&QUICK);
    let at = |step: &str| report.findings.iter().find(|finding| finding.step == step && finding.kind == Kind::Ledger);
    let promised = at(member).unwrap_or_else(|| panic!("{:?}", report.findings));
    assert!(promised.what.contains("node-1 node-2 node-3 node-4 are voters"), "{promised}");
    let equal = at(candidate).unwrap_or_else(|| panic!("{:?}", report.findings));
    assert!(equal.details.contains("node-1 and node-2 have the same priority"), "{}", equal.details);
    assert_eq!(report.findings.iter().filter(|finding| finding.step != "(end)").count(), 2, "{:?}", report.findings);
}

const CUTS: Options = Options { cuts: Extent::Sampled, ..QUICK };

#[test]
fn as_root_a_ledger_that_calls_a_harmless_host_fatal_is_found_by_cutting_it_off() {
    let mut plan = Plan::of_example("k3s-replace-one");
    require_rehearsal(&plan.document);
    plan.document.steps.truncate(1);
    plan.document.before.fatal_hosts = vec!["node-2".into()];
    plan.document.before.survives_any_one_host = false;
    let finding = found(&plan, &CUTS);
    assert_eq!((finding.step.as_str(), finding.kind), ("(before)", Kind::Ledger), "{finding}");
    assert!(finding.what.contains("node-2 must not fail; without it everything kept working"), "{finding}");
}

#[test]
fn as_root_a_ledger_that_calls_a_fatal_host_harmless_is_found_by_cutting_it_off() {
    let mut plan = Plan::of(std::path::Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/compiler/tests/proof/one_becomes_three.yaml")));
    require_rehearsal(&plan.document);
    assert_eq!(plan.document.before.fatal_hosts, ["cp-1"], "a single control plane must not fail");
    plan.document.steps.truncate(1);
    plan.document.before.fatal_hosts.clear();
    plan.document.before.survives_any_one_host = true;
    let finding = found(&plan, &CUTS);
    assert_eq!((finding.step.as_str(), finding.kind), ("(before)", Kind::Ledger), "{finding}");
    assert!(finding.what.contains("cp-1 may fail; without it there was no response from: API servers, etcd"), "{finding}");
}
