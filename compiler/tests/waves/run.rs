//! `run.sh` and the playbook run the workers of a wave in parallel, with one record.

use std::fs;
use std::os::unix::process::CommandExt;
use std::process::Command;

use replank::format::{StepDocument, WaveDocument};

use crate::run::carried_out::eventually;
use crate::run::site::{LAST, Site, ended, told};

const WAVES: [&[&str]; 2] = [&["node-1/leave"], &["node-2/leave", "node-3/leave", "node-2/join", "node-3/join"]];
/// Passes only if both workers of the second wave have begun.
const MEET: &str = "touch \"$SITE/NAME.begun\"; until [ -e \"$SITE/node-2.begun\" ] && [ -e \"$SITE/node-3.begun\" ]; do sleep 0.2; done";
const BREAKS: &str = "if [ -e \"$SITE/NAME.broken\" ]; then echo 'NAME is broken' >&2; exit 1; fi";

fn id(step: &str) -> String {
    format!("62-rebuild-workers/{step}")
}

/// The two waves come before the last step. Each step `leave` of the second wave runs these commands.
fn site(name: &str, commands: &[&str]) -> Site {
    with_operations(name, commands, &[])
}

fn with_operations(name: &str, commands: &[&str], operations: &[&str]) -> Site {
    Site::of_plan(name, |plan| {
        let model = plan.steps[1].clone();
        let step = |step: &&str| {
            let worker = &step[..6];
            let own = commands.iter().filter(|_| step.ends_with("leave") && worker != "node-1");
            let own = own.map(|command| told("workstation", &command.replace("NAME", worker)));
            let run = own.chain([told(worker, &format!("echo {step} >> \"$SITE/work\""))]).collect();
            let rollback = vec![told(worker, &format!("echo undone {step} >> \"$SITE/work\""))];
            StepDocument { id: id(step), run, verify: Vec::new(), rollback, ..model.clone() }
        };
        plan.steps.splice(1..2, WAVES.concat().iter().map(step));
        for (steps, number) in WAVES.iter().zip(1..) {
            let mut wave = WaveDocument {
                number,
                phase: id(""),
                zone: None,
                pauses_before: number == 2,
                workers: Default::default(),
                operations: Vec::new(),
            };
            steps.iter().for_each(|step| wave.workers.entry(step[..6].to_owned()).or_default().push(id(step)));
            wave.operations = steps.iter().filter(|step| operations.contains(step)).map(|step| id(step)).collect();
            plan.waves.push(wave);
        }
    })
}

fn work(site: &Site, worker: &str) -> String {
    site.read("work").lines().filter(|line| line.contains(worker)).collect::<Vec<_>>().join(", ").replace(&format!("{worker}/"), "")
}

#[test]
fn the_workers_of_a_wave_run_in_parallel_after_a_prompt() {
    let site = site("parallel", &[MEET]);
    site.run(&["until", LAST, "--dry-run"]).says(0, &["wave 2 (steps 3 to 6 of 7), 2 workers in parallel", "nothing was run"]);
    site.run(&["until", LAST]).says(1, &["Wave 1 was a trial with one worker", "add --yes to run wave 2"]);
    site.run(&[]).says(0, &["2 of 7 steps are done", "Next is wave 2"]);
    site.run(&[&id("node-3/join")]).says(1, &["node-3/leave comes before"]);
    site.run(&["until", &id("node-2/join"), "--yes"]).says(0, &["min are left in 62-rebuild-workers", "node-3  done in "]);
    assert_eq!([work(&site, "node-2"), work(&site, "node-3")], ["leave, join", "leave"]);
    site.run(&["next"]).says(0, &[&format!("Next is {LAST}")]);
    assert!(!site.path("home/replank-backups/parallel.lock").exists());
}

#[test]
fn a_terminal_gets_a_status_line_that_is_cleared_after_the_wave() {
    let site = site("status-line", &[MEET]);
    let script = site.path("plan/run.sh").display().to_string();
    let on_a_terminal = ["-c", "import pty, sys; pty.spawn(sys.argv[1:])", "bash", &script, "until", LAST, "--yes"];
    let shown = ended(site.command("/usr/bin/python3", &on_a_terminal).spawn().unwrap()).out;
    assert!(shown.contains("2 of 2 running, 0:") && shown.contains("The plan is carried out."), "{shown}");
    let (_, after) = shown.rsplit_once("\x1b[?7l").unwrap();
    assert!(after.contains("\x1b[?7h\r\x1b[K"), "line wrap is on again: {after:?}");
}

#[test]
fn a_worker_that_fails_stops_what_follows_and_is_rolled_back_and_repeated_alone() {
    let site = site("one-fails", &[MEET, BREAKS]);
    fs::write(site.path("node-2.broken"), "").unwrap();
    let rest = format!("--after {} --except {}\n", id("node-3/join"), id("node-2/leave"));
    site.run(&["until", LAST, "--yes"]).says(1, &["node-2    | node-2 is broken", "Wave 2 has stopped", &rest]);
    assert_eq!([work(&site, "node-2"), work(&site, "node-3")], ["", "leave, join"]);
    site.run(&[LAST, "--yes"]).says(1, &["node-2/leave comes before"]);
    site.run(&["back", &id("node-1/leave")]).says(1, &["was begun since"]);
    site.run(&["back", &id("node-3/leave")]).says(1, &["node-3/join was begun since"]);
    site.run(&["back", &id("node-2/leave")]).says(0, &[]);
    fs::remove_file(site.path("node-2.broken")).unwrap();
    site.run(&[&id("node-2/leave")]).says(0, &[]);
    site.run(&["until", LAST, "--yes"]).says(0, &["The plan is carried out."]);
    assert_eq!([work(&site, "node-2"), work(&site, "node-3")], ["undone leave, leave, join", "leave, join"]);
    let log = site.run(&["log"]).out;
    let entry = log.lines().position(|line| line.contains("node-2/leave run.2") && line.contains("FAILED")).unwrap();
    assert_eq!(log.lines().nth(entry + 1), Some("    node-2 is broken"));
}

#[test]
fn whatever_ends_run_sh_ends_the_commands_of_all_workers() {
    for (signal, group) in [("-INT", "-"), ("-TERM", ""), ("-KILL", "")] {
        let site = site("interrupted-wave", &["echo $$ > \"$SITE/NAME.pid\"; while [ -d \"$SITE\" ]; do sleep 0.2; done"]);
        let script = site.path("plan/run.sh").display().to_string();
        let mut command = site.command("bash", &[&script, "until", LAST, "--yes"]);
        let running = command.env("TMPDIR", site.path("")).process_group(0).spawn().unwrap();
        let processes = || ["node-2.pid", "node-3.pid"].map(|name| site.read(name).trim().to_owned());
        eventually("both commands run", || processes().iter().all(|id| !id.is_empty()));
        site.run(&["next", "--yes"]).says(1, &["another run.sh holds the lock: wave 2"]);
        assert!(Command::new("kill").args([signal, "--", &format!("{group}{}", running.id())]).status().unwrap().success());
        assert_ne!(ended(running).status, 0);
        eventually("both commands end", || processes().iter().all(|id| !fs::exists(format!("/proc/{id}/cwd")).unwrap()));
        site.run(&[]).says(0, &["node-2/leave was begun and is not done", "node-3/leave was begun and is not done"]);
        assert_eq!(site.read("work"), "node-1/leave\n");
    }
}

#[test]
#[ignore = "a minute: ./test release"]
fn the_playbook_runs_a_wave_in_its_forks_and_stops_after_a_failure() {
    let site = site("forks", &[MEET, BREAKS]);
    site.run(&["until", &id("node-1/leave")]).says(0, &[]);
    site.playbook(&["--check"]).says(0, &["node-2/leave preconditions.1"]);
    site.playbook(&[]).says(2, &["Wave 1 was a trial", &format!("-e approve={}", id("node-2/leave"))]);
    fs::write(site.path("node-3.broken"), "").unwrap();
    site.playbook(&["-e", "approve=all"]).says(2, &["node-3 is broken", "Wave 2 has stopped"]);
    assert_eq!([work(&site, "node-2"), work(&site, "node-3")], ["leave, join", ""]);
    assert!(!site.path("home/replank-backups/forks.lock").exists());
    fs::remove_file(site.path("node-3.broken")).unwrap();
    site.playbook(&["-e", "approve=all"]).says(0, &[]);
    assert_eq!([work(&site, "node-2"), work(&site, "node-3")], ["leave, join", "leave, join"]);
    site.run(&[]).says(0, &["7 of 7 steps are done"]);
}

#[test]
#[ignore = "a minute: ./test release"]
fn the_parts_of_a_wave_with_operations_run_one_after_the_other() {
    let site = with_operations("parts", &[BREAKS], &["node-1/leave", "node-2/leave", "node-2/join"]);
    site.run(&["until", LAST]).says(1, &["Wave 1 was a trial", "add --yes to run wave 2.1"]);
    site.run(&[&id("node-3/leave")]).says(1, &["node-2/leave comes before"]);
    fs::write(site.path("node-3.broken"), "").unwrap();
    let rest = format!("--after {} --except {}\n", id("node-3/join"), id("node-3/leave"));
    site.run(&["until", LAST, "--yes"]).says(1, &["min are left", "Wave 2.2 has stopped", &rest]);
    site.run(&[&id("node-2/join")]).says(1, &["node-3/leave comes before"]);
    fs::remove_file(site.path("node-3.broken")).unwrap();
    site.playbook(&["-e", "approve=all", "-e", &format!("last={}", id("node-3/join"))]).says(0, &[]);
    assert_eq!(site.read("work").lines().collect::<Vec<_>>(), WAVES.concat());
}
