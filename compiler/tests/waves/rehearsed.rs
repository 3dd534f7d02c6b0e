//! Rehearsals in which the steps of a wave run in parallel.

use replank::rehearse::{Extent, Options};
use serde_json::json;

use crate::moves::Spec;
use crate::proof::rehearsing::{Plan, QUICK, require_rehearsal};

fn rehearse(spec: &Spec, options: &Options) {
    let plan = Plan::of_text(&spec.text());
    require_rehearsal(&plan.document);
    let report = plan.rehearse(options);
    assert!(report.passed, "{:#?}", report.findings);
    assert!(report.steps.iter().skip(1).all(|step| step.played) && report.steps.len() == plan.document.steps.len() + 1);
    assert!(report.writes.acknowledged > 0 && report.writes.lost == 0, "{:?}", report.writes);
}

#[test]
#[ignore = "some minutes: ./test release"]
fn as_root_waves_of_reinstalled_workers_are_played_and_rolled_back() {
    rehearse(&super::rebuilt(), &QUICK);
    rehearse(&super::replaced(Spec::k3s("embedded", "a/fghx", "a/x")), &Options { rollbacks: Extent::Complete, ..QUICK });
}

#[test]
#[ignore = "51 hosts: ./test release"]
fn as_root_waves_of_ten_add_and_remove_fifty_workers() {
    let mut spec = Spec::k3s("embedded", "a/", "a/").with("policy", json!({"maxSurge": 10, "maxUnavailable": 10}));
    for (end, numbers) in [("source", 1..=25), ("target", 26..=50)] {
        for number in numbers.clone() {
            spec = spec.with(&format!("machines/w-{number}"), json!({"address": format!("10.40.0.{}", 100 + number)}));
        }
        spec = spec.with(&format!("{end}/workers"), numbers.map(|number| format!("w-{number}")).collect());
    }
    rehearse(&spec, &QUICK);
}

#[test]
#[ignore = "some minutes: ./test release"]
fn as_root_waves_of_kubean_are_one_operation_each() {
    rehearse(&super::rebuilt_by_kubean(), &QUICK);
}
