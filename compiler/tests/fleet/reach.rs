//! The first step of a plan asks every machine: who they are stands in a file of the step, and one that does not answer stops the plan.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Output};

use replank::pipeline::Compiled;
use replank::write::{Force, replace};

use super::{compiled, fleet, with_workers};
use crate::calls::script;
use crate::confined::Confined;

const FIRST: &str = "10-prepare/workstation";
const ASKS: &str = "workstation_assert_programs";

/// Prints the login of every machine but those at these addresses.
fn ssh_that_fails_at(folder: &Path, addresses: &[&str]) {
    let cases: String = addresses.iter().map(|address| format!("  *@{address}\\ *) exit 255 ;;\n")).collect();
    let program = folder.join("ssh");
    fs::write(&program, format!("#!/bin/sh\ncase \"$* \" in\n{cases}  *) shift $(($# - 2)); echo \"$1\" ;;\nesac\n")).unwrap();
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
}

/// Runs a precondition of the first step, while these addresses do not respond.
fn asked(compiled: &Compiled, silent: &[&str], function: &str) -> Output {
    let directory = tempfile::tempdir().unwrap();
    ssh_that_fails_at(directory.path(), silent);
    fs::copy(directory.path().join("ssh"), directory.path().join("kubectl")).unwrap();
    let plan = directory.path().join("plan");
    replace(&plan, &compiled.tree, Force::No).unwrap();
    let path = format!("{}:{}", directory.path().display(), std::env::var("PATH").unwrap());
    let first = compiled.tree.document().unwrap().steps.into_iter().find(|step| step.id == FIRST).unwrap();
    Command::new("bash")
        .args(["-c", script(&first.preconditions, "workstation", function)])
        .env("PATH", path)
        .current_dir(plan)
        .confined_output()
}

fn lines(bytes: &[u8]) -> Vec<String> {
    let mut lines: Vec<String> = String::from_utf8_lossy(bytes).lines().map(str::to_owned).collect();
    lines.sort_unstable();
    lines
}

#[test]
fn every_machine_is_asked() {
    let compiled = compiled(&with_workers(&fleet(30)));
    let output = asked(&compiled, &[], ASKS);
    assert!(output.status.success(), "{output:?}");
    let mut expected: Vec<String> = compiled.migration.machines.values().map(|machine| format!("root@{}", machine.address)).collect();
    expected.sort_unstable();
    assert_eq!(lines(&output.stdout), expected);
}

#[test]
fn machines_that_do_not_answer_stop_the_plan_and_all_of_them_are_named() {
    let output = asked(&compiled(&with_workers(&fleet(30))), &["10.100.0.4", "10.100.0.21"], ASKS);
    assert!(!output.status.success(), "{output:?}");
    let errors = lines(&output.stderr);
    let expected: Vec<&str> = errors.iter().filter_map(|line| line.split(',').next()).collect();
    assert_eq!(
        expected,
        [
            "expected workstation_assert_programs_on to succeed for all machines",
            "on w-20: expected an ssh connection to w-20",
            "on w-3: expected an ssh connection to w-3"
        ]
    );
}

#[test]
fn a_question_without_its_list_fails() {
    let mut compiled = compiled(&with_workers(&fleet(12)));
    compiled.tree.files.remove(&format!("steps/{FIRST}/machines")).unwrap();
    let output = asked(&compiled, &[], ASKS);
    assert!(!output.status.success() && lines(&output.stdout).is_empty(), "{output:?}");
}

#[test]
fn a_list_that_was_cut_does_not_give_what_is_expected() {
    let mut compiled = compiled(&with_workers(&fleet(12)));
    let list = compiled.tree.files.get_mut(&format!("steps/{FIRST}/machines")).unwrap();
    *list = list.lines().take(10).map(|line| format!("{line}\n")).collect();
    let output = asked(&compiled, &[], "workstation_assert_plan_unchanged");
    assert!(!output.status.success(), "{output:?}");
    assert_eq!(lines(&output.stdout), [format!("steps/{FIRST}/machines: FAILED")]);
}

#[test]
fn the_first_section_of_the_runbook_does_not_grow_with_the_fleet() {
    let section = |count| {
        let files = compiled(&with_workers(&fleet(count))).tree.files;
        let heading = format!("\n## {FIRST}\n");
        let (_, after) = files.values().find_map(|page| page.split_once(&heading)).unwrap();
        after.find("\n## ").unwrap()
    };
    assert_eq!(section(60), section(80), "as many digits in its counts");
}
