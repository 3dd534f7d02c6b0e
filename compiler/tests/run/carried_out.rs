//! `run.sh` carries steps out in their order, keeps the record, and stops where it must.

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::process::CommandExt;
use std::process::Command;
use std::time::{Duration, Instant};

use replank::format::Command as Told;

use super::site::{FIRST, LAST, SECOND, Site, ended, told};

const UNTIL_THE_TEST_ENDS: &str = "while [ -d \"$SITE\" ]; do sleep 0.2; done";

/// The limit only ends a test that hangs.
#[track_caller]
pub fn eventually(what: &str, holds: impl Fn() -> bool) {
    let deadline = Instant::now() + Duration::from_secs(300);
    while !holds() {
        assert!(Instant::now() < deadline, "expected that {what}");
        std::thread::sleep(Duration::from_millis(50));
    }
}

#[test]
fn a_plan_is_carried_out_step_by_step_and_remembered() {
    let site = Site::new("in-order", |_| {});
    site.run(&[]).says(0, &["0 of 3 steps are done", &format!("Next is {FIRST}"), "bash run.sh next carries it out"]);
    site.run(&[SECOND]).says(1, &[&format!("{FIRST} comes before {SECOND}, and is not done")]);
    site.run(&["next"]).says(0, &[&format!("Next is {SECOND}")]);
    site.run(&["next"]).says(0, &["3/3", "node-4", "It's `echo done", "done in "]);
    assert_eq!(site.read("work"), "done\n");
    assert!(site.read("ssh").contains("-p 22 root@"), "{}", site.read("ssh"));
    site.run(&[SECOND]).says(1, &["is done ("]);
    site.run(&["next"]).says(1, &["This step removes a member, a node or data", "add --yes"]);
    site.run(&["until", LAST, "--yes"]).says(0, &["The plan is carried out."]);
    site.run(&["next"]).says(0, &["The plan is carried out."]);
    let log = site.run(&["log"]);
    log.says(0, &[&format!("{SECOND} run.1 on node-4"), "    1 lines", &format!("{LAST}: done, by ")]);
    assert!(!site.path("home/replank-backups/in-order.lock").exists());
}

#[test]
fn a_step_that_fails_stops_the_run_and_begins_again() {
    let site = Site::new("broken", |steps| {
        steps[1].run.push(told("node-4", "echo \"no sign of $SITE/mended\" >&2; test -e \"$SITE/mended\""));
    });
    site.run(&["next"]).says(0, &[]);
    let failed = site.run(&["until", LAST, "--yes"]);
    failed.says(
        1,
        &[
            "FAILED",
            "no sign of ",
            "expected exit status 0, found 1",
            "Do not continue with another step",
            &format!("bash run.sh back {SECOND}"),
        ],
    );
    site.run(&[]).says(0, &[&format!("{SECOND} was begun and is not done")]);
    fs::write(site.path("mended"), "").unwrap();
    site.run(&["until", LAST, "--yes"]).says(0, &["The plan is carried out."]);
}

#[test]
fn steps_are_rolled_back_from_the_last_one_on() {
    let site = Site::new("back", |_| {});
    site.run(&["until", SECOND]).says(0, &[]);
    site.run(&["back", FIRST]).says(1, &[&format!("{SECOND} was begun since")]);
    site.run(&["back", LAST]).says(1, &["was not begun"]);
    site.run(&["back", SECOND]).says(0, &["It can be run again"]);
    assert_eq!(site.read("work"), "");
    site.run(&["next"]).says(0, &[&format!("Next is {LAST}")]);
    site.run(&["back", SECOND]).says(0, &[]);
    site.run(&["back", FIRST]).says(0, &[]);
    site.run(&[]).says(0, &["0 of 3 steps are done"]);
}

#[test]
fn a_command_is_judged_by_its_output_its_time_and_its_tries() {
    let site = Site::new("judged", |steps| {
        let slow = Told { timeout_seconds: 1, ..told("node-4", "sleep 20") };
        let third = "echo x >> \"$SITE/tries\"; echo \"try $(wc -l < \"$SITE/tries\")\"";
        let third = &format!("{third}; {UNTIL_THE_TEST_ENDS} &");
        let third = Told { expect: Some("^try 3$".into()), retry_every_seconds: Some(1), ..told("node-4", third) };
        let wrong = Told { expect: Some("^ok$".into()), ..told("node-4", "echo not ok") };
        steps[1].run = vec![third, wrong];
        steps[1].rollback = vec![slow];
    });
    site.run(&["next"]).says(0, &[]);
    // A service that a command leaves behind is not waited for.
    site.run(&["next"]).says(1, &["no line of its output matches: ^ok$"]);
    assert_eq!(site.read("tries").lines().count(), 3);
    site.run(&["back", SECOND]).says(1, &["it did not end within 1 s"]);
}

#[test]
fn a_run_that_is_interrupted_ends_its_command_and_leaves_no_lock() {
    let site = Site::new("interrupted", |steps| {
        let waits = told("node-4", &format!("echo $$ > \"$SITE/pid\"; mv \"$SITE/pid\" \"$SITE/begun\"; {UNTIL_THE_TEST_ENDS}"));
        steps[1].run = vec![Told { timeout_seconds: 3600, ..waits }];
    });
    site.run(&["next"]).says(0, &[]);
    let child = site.begin(&["next"]);
    eventually("the command begins", || site.path("begun").exists());
    site.run(&["next"]).says(1, &["another run.sh holds the lock"]);
    Command::new("kill").args(["-INT", &child.id().to_string()]).status().unwrap();
    ended(child).says(130, &["the command was ended with it"]);
    let status = format!("/proc/{}/stat", site.read("begun").trim());
    eventually("the command ends", || !fs::read_to_string(&status).is_ok_and(|status| !status.contains(") Z ")));
    site.run(&[]).says(0, &["was begun and is not done"]);
}

#[test]
#[ignore = "half a minute: ./test release"]
fn control_c_is_heard_at_any_moment() {
    let site = Site::new("any-moment", |steps| steps[1].run = vec![told("workstation", "true"); 200]);
    site.run(&["next"]).says(0, &[]);
    let script = site.path("plan/run.sh").display().to_string();
    for moment in 0..60 {
        // `timeout` ends a run that hangs.
        let mut child = site.command("timeout", &["--signal=KILL", "60", "bash", &script, "next"]).process_group(0).spawn().unwrap();
        let mut lines = BufReader::new(child.stdout.as_mut().unwrap()).lines();
        assert!(lines.any(|line| line.unwrap().contains("done in")));
        std::thread::sleep(Duration::from_micros(100 * moment));
        Command::new("kill").args(["-INT", &child.id().to_string()]).status().unwrap();
        ended(child).says(130, &["the command was ended with it"]);
    }
}

#[test]
fn files_that_somebody_changed_are_not_run() {
    let site = Site::new("changed", |_| {});
    let script = format!("plan/steps/{FIRST}/step.sh");
    fs::write(site.path(&script), site.read(&script).replace("echo ready", "echo Ready")).unwrap();
    site.run(&["next"]).says(1, &["step.sh or a file beside it is not as replank wrote it"]);
    fs::write(site.path("plan/steps/index"), "").unwrap();
    site.run(&[]).says(1, &["steps/index: FAILED", "is not as replank wrote it"]);
}

#[test]
fn a_folder_of_the_team_holds_the_record() {
    let site = Site::new("shared", |_| {});
    let run = |home: &str, words: &[&str]| {
        let script = site.path("plan/run.sh").display().to_string();
        let words: Vec<&str> = [script.as_str()].into_iter().chain(words.iter().copied()).collect();
        ended(site.command_of(home, "bash", &words).env("REPLANK_RECORD", site.path("team")).spawn().unwrap())
    };
    run("home", &["next"]).says(0, &[]);
    run("colleague", &[]).says(0, &["1 of 3 steps are done"]);
    assert!(!site.path("home/replank-backups").exists());
}

#[test]
fn the_checks_of_the_first_phase_change_nothing() {
    let site = Site::new("checked", |steps| steps[0].preconditions.push(told("workstation", "test -e \"$SITE/there\"")));
    site.run(&["check"]).says(1, &["1 of the steps that were checked would stop", "nothing was changed"]);
    fs::write(site.path("there"), "").unwrap();
    site.run(&["check"]).says(0, &["All checks have passed"]);
    assert!(!site.path("home/replank-backups").exists() && !site.path("work").exists());
}

#[test]
fn a_step_can_be_done_by_hand() {
    let site = Site::new("by-hand", |_| {});
    site.run(&["next"]).says(0, &[]);
    site.run(&["show", SECOND]).says(0, &["# run.1 on node-4", "echo done >> \"$SITE/work\""]);
    site.run(&["done", SECOND]).says(1, &["is not done"]);
    let script = site.path(&format!("plan/steps/{SECOND}/step.sh")).display().to_string();
    ended(site.command("bash", &[&script, "run.1"]).spawn().unwrap()).says(0, &[]);
    site.run(&["done", SECOND]).says(0, &[]);
    site.run(&[]).says(0, &["2 of 3 steps are done"]);
    site.run(&["node-3"]).says(64, &["no step is called node-3", LAST]);
}

#[test]
fn a_plan_that_takes_the_place_of_another_one_asks_first_and_keeps_the_log() {
    let site = Site::new("corrected", |_| {});
    site.run(&["until", SECOND]).says(0, &[]);
    let sums = site.read("plan/SHA256SUMS");
    fs::write(site.path("plan/SHA256SUMS"), format!("{sums}{}  another\n", "0".repeat(64))).unwrap();
    let asks = "Another plan of this migration was begun by ";
    site.run(&[]).says(0, &["0 of 3 steps are done", asks]);
    site.run(&["next"]).says(1, &[asks, "add --yes"]);
    site.run(&["next", "--yes"]).says(0, &[]);
    site.run(&["next"]).says(0, &[]);
    site.run(&["log"]).says(0, &[&format!("{SECOND}: done")]);
    assert_eq!(site.run(&["log"]).out.matches(&format!("{SECOND}: done")).count(), 2);
}

#[test]
fn a_process_that_outlives_its_command_takes_nothing_from_the_input_of_the_next() {
    let site = Site::new("outlived", |steps| steps[1].run = vec![steps[1].run[0].clone(); 2]);
    let reader = "for _ in {1..20}; do cat <&3; sleep 0.1; done > /dev/null 2>&1 &";
    fs::write(site.path("bin/ssh"), format!("#!/bin/bash\nsleep 1\ntimeout 30 bash -c \"${{!#}}\" || exit\nexec 3<&0\n{reader}\n"))
        .unwrap();
    site.run(&["until", SECOND]).says(0, &[]);
    assert_eq!(site.read("work"), "done\ndone\n");
}

#[test]
fn a_step_is_found_by_its_number() {
    let site = Site::new("numbers", |_| {});
    site.run(&["until", "2"]).says(0, &["(step 1 of 3)", "(step 2 of 3)", &format!("Next is {LAST}")]);
    site.run(&["back", "2"]).says(0, &["It can be run again"]);
    for number in ["0", "02", "4"] {
        site.run(&[number]).says(64, &["expected a step number from 1 to 3"]);
    }
}
