//! The report of `run.sh check`, for a plan whose commands run on this machine.

use replank::format::Command;

use crate::run::site::{Site, told};

#[test]
fn every_failure_of_every_step_is_reported_at_once_and_nothing_else_runs() {
    let site = Site::new("all-at-once", |steps| {
        steps[0].preconditions = vec![told("workstation", "echo first >&2; false"), told("workstation", "echo second >&2; false")];
        steps[0].checks = vec![told("workstation", "echo 'on phy-1: note: label/a: to know' >&2; echo chatter")];
        let last = steps.last_mut().unwrap();
        let early = Command { in_advance: true, retry_every_seconds: Some(5), ..told("workstation", "echo third >&2; false") };
        last.preconditions = vec![told("workstation", "echo too early >&2; false"), early];
    });
    let ran = site.run(&["check"]);
    ran.says(
        1,
        &["workstation and cluster\n", "   first\n", "   second\n", "   third\n", "phy-1\n  NOTE    label/a: to know\n", "2 of the steps"],
    );
    assert!(!ran.out.contains("   chatter\n") && !ran.out.contains("too early"), "{}", ran.out);
    site.run(&["log"]).says(0, &["nothing is recorded"]);
}

#[test]
fn a_clean_plan_gets_one_line_and_its_steps_do_not_run_the_checks() {
    let site = Site::new("clean", |steps| steps[0].checks = vec![told("node-4", "[ ! -e \"$SITE/broken\" ]")]);
    assert_eq!(site.run(&["check"]).out, "All checks have passed; nothing was changed\n");
    std::fs::write(site.path("broken"), "").unwrap();
    site.run(&["check"]).says(1, &["1 of the steps"]);
    site.run(&["next"]).says(0, &[]);
}
