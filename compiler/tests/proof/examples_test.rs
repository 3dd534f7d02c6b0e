//! The examples: rehearsed from the first step to the last, read by every program that will read them.

use std::path::{Path, PathBuf};

use replank::rehearse::Report;

use super::readers::{read_plans, read_shell};
use super::rehearsing::{Plan, QUICK, SAMPLED, plays_as_promised};

fn specs() -> Vec<PathBuf> {
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples");
    let mut found: Vec<_> = std::fs::read_dir(examples).unwrap().map(|entry| entry.unwrap().path().join("migration.yaml")).collect();
    found.retain(|spec| spec.exists());
    found.sort();
    assert!(!found.is_empty(), "no examples");
    found
}

fn clients_are_answered(report: &Report) {
    for endpoint in &report.endpoints {
        let longest = endpoint.longest.longest_gap.as_ref().unwrap();
        assert!(endpoint.answers > 100 && longest.seconds < 5.0, "{endpoint:?}");
    }
}

#[test]
#[ignore = "four minutes: ./test release"]
fn as_root_three_machines_become_six_others_and_every_row_of_the_ledger_is_true() {
    // Its actions are those of the other example, and workers': to undo and to cut off here as well would take as long again.
    let report = plays_as_promised("k3s-external-etcd", &QUICK);
    clients_are_answered(&report);
}

#[test]
#[ignore = "two minutes: ./test release"]
fn as_root_one_machine_is_replaced_and_every_row_of_the_ledger_is_true() {
    let report = plays_as_promised("k3s-replace-one", &QUICK); // etcd with certificates
    clients_are_answered(&report);
}

#[test]
#[ignore = "eight minutes: ./test release"]
fn as_root_each_kind_of_step_is_rolled_back_and_interrupted_and_hosts_are_cut_off() {
    let report = plays_as_promised("k3s-replace-one", &SAMPLED);
    assert!(report.ledger.pairs > 5, "{:?}", report.ledger);
    assert!(report.steps.iter().any(|step| step.rolled_back) && report.steps.iter().any(|step| step.interrupted));
}

#[test]
fn as_root_every_program_accepts_what_the_examples_hand_to_it() {
    let plans: Vec<_> = specs().iter().map(|spec| Plan::of(spec)).collect();
    let directories: Vec<_> = plans.iter().map(Plan::directory).collect();
    let complaints = read_plans(&directories);
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

#[test]
fn shellcheck_accepts_every_command_of_the_examples() {
    let plans: Vec<_> = crate::examples::names().map(|name| crate::examples::plan(name).to_owned()).collect();
    assert_eq!(read_shell(&plans), [""; 0]);
}
