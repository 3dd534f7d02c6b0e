//! `run.sh` and `step.sh` run nothing that they were not clearly asked to run, in whatever shell environment.

use super::site::{FIRST, LAST, SECOND, Site, ended, told};

#[test]
fn an_unknown_or_surplus_word_runs_nothing() {
    let site = Site::new("words", |_| {});
    site.run(&["next"]).says(0, &[]);
    let record = site.read("home/replank-backups/words/log");
    let wrong: [&[&str]; 10] = [
        &["next", "--check"],
        &["next", "-n"],
        &["next", SECOND],
        &[SECOND, "show"],
        &["until", SECOND, "--check"],
        &["until", SECOND, LAST],
        &["until", "--yes"],
        &["back", FIRST, "dry-run"],
        &["done", SECOND, "--force"],
        &["for-a-playbook", "next"],
    ];
    for words in wrong {
        site.run(words).says(64, &["nothing was run", "--help"]);
    }
    let script = site.path(&format!("plan/steps/{SECOND}/step.sh")).display().to_string();
    for words in [&[&script, "run.1", "--dry-run"][..], &[&script, "run.1", "node-4", "show"]] {
        ended(site.command("bash", words).spawn().unwrap()).says(64, &["expected a command"]);
    }
    assert_eq!((site.read("work"), site.read("home/replank-backups/words/log")), (String::new(), record));
}

#[test]
fn status_shows_the_overview_and_another_shell_is_refused() {
    let site = Site::new("status", |_| {});
    site.run(&["status"]).says(0, &["0 of 3 steps are done"]);
    let script = site.path("plan/run.sh").display().to_string();
    ended(site.command("dash", &[&script]).spawn().unwrap()).says(64, &["start it with bash run.sh"]);
}

#[test]
fn a_dry_run_lists_the_commands_and_changes_nothing() {
    let site = Site::new("dry", |_| {});
    site.run(&["until", LAST, "--dry-run"])
        .says(0, &[FIRST, SECOND, LAST, "This step removes a member, a node or data", "This was a dry run"]);
    site.run(&["check", "--dry-run"]).says(0, &["echo ready", "This was a dry run"]);
    assert!(!site.path("home/replank-backups").exists());
    site.run(&["until", SECOND]).says(0, &[]);
    let state = || ["work", "ssh", "home/replank-backups/dry/log"].map(|name| site.read(name));
    let before = state();
    site.run(&["--dry-run", "next", "--yes"]).says(0, &[LAST, "echo done"]);
    site.run(&[LAST, "--dry-run"]).says(0, &["echo done"]);
    site.run(&["back", SECOND, "--dry-run"]).says(0, &["sed -i"]);
    site.run(&["done", LAST, "--dry-run"]).says(0, &["wc -l"]);
    site.run(&["back", FIRST, "--dry-run"]).says(1, &["was begun since"]);
    assert_eq!(state(), before);
    site.run(&[]).says(0, &["2 of 3 steps are done"]);
}

#[test]
fn tmout_ends_no_command() {
    let site = Site::new("tmout", |steps| steps[1].run.push(told("node-4", "sleep 3")));
    let script = site.path("plan/run.sh").display().to_string();
    ended(site.command("bash", &[&script, "next"]).env("TMOUT", "1").spawn().unwrap()).says(0, &[]);
    // A variable that is read-only cannot be unset.
    std::fs::write(site.path("profile"), "readonly TMOUT=2\nexport TMOUT\n").unwrap();
    ended(site.command("bash", &[&script, "next"]).env("BASH_ENV", site.path("profile")).spawn().unwrap()).says(0, &[]);
}

/// What later releases of bash added or mended (bash's NEWS), as far as a text shows it.
#[test]
fn no_template_needs_a_later_bash_than_4_2() {
    let later = ["local -n ", "declare -n ", "wait -n", "mapfile -d", "readarray -d", "@Q}", "EPOCHSECONDS", "inherit_errexit", "[-1]}"];
    for (path, text) in crate::house::files("templates") {
        for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
            let assigns_a_global = line.contains("declare -g") && line.contains("=(");
            assert!(!assigns_a_global && !later.iter().any(|word| line.contains(word)), "{path}: {line}");
        }
    }
}
