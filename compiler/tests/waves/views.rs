//! The review, the page, `diff` and `continue`.

use std::fs;
use std::process::Command;

use serde_json::{Value, json};

use super::rebuilt;
use crate::moves::Spec;
use crate::run::site::{Ran, ended};

struct Directory(tempfile::TempDir);

impl Directory {
    fn with(spec: &Spec) -> Self {
        let directory = Self(tempfile::tempdir().unwrap());
        directory.save("spec.yaml", spec);
        directory.replank("compile spec.yaml -o plan").says(0, &[]);
        directory
    }

    fn save(&self, name: &str, spec: &Spec) {
        fs::write(self.0.path().join(name), spec.text()).unwrap();
    }

    fn replank(&self, words: &str) -> Ran {
        let (mut command, piped) = (Command::new(env!("CARGO_BIN_EXE_replank")), std::process::Stdio::piped);
        ended(command.args(words.split(' ')).current_dir(self.0.path()).stdout(piped()).stderr(piped()).spawn().unwrap())
    }
}

#[test]
fn the_review_and_the_runbook_list_the_waves() {
    let plan = rebuilt().plan();
    for page in ["REVIEW.md", "RUNBOOK.md", "REVIEW.zh.md", "RUNBOOK.zh.md"] {
        let row = plan.file(page).lines().find(|line| line.starts_with("| ⏸ 2 |")).unwrap().to_owned();
        assert!(row.contains("| 8–19 |") && row.ends_with("| m-g m-h m-i |"), "{row}");
    }
}

#[test]
fn a_wave_takes_as_long_as_its_slowest_worker() {
    let estimates = json!({"default": "1m", "62-rebuild-workers/m-h/reinstall": "31m"});
    let directory = Directory::with(&rebuilt().with("schedule", json!({"estimates": estimates})));
    directory.replank("page plan -o plan.html").says(0, &[]);
    let page = fs::read_to_string(directory.0.path().join("plan.html")).unwrap().replace("&nbsp;", " ");
    let answer = page.split("id=\"duration\"").nth(1).unwrap().split("</div>").next().unwrap();
    // Three steps before the waves, four of the first wave, and the 34 minutes of m-h.
    assert!(answer.contains(">41 ") && answer.contains("2 waves of up to 3 workers"), "{answer}");
}

#[test]
fn larger_waves_are_a_regression_in_the_difference() {
    let directory = Directory::with(&rebuilt());
    directory.save("before.yaml", &rebuilt().with("policy/maxUnavailable", json!(2)));
    let difference: Value = serde_json::from_str(&directory.replank("diff before.yaml spec.yaml --format json").out).unwrap();
    assert_eq!(difference["regressions"][0]["text"], "workers that are drained at the same time: 3 (before: 2)");
    let facts: Vec<&str> = difference["facts"].as_array().unwrap().iter().map(|fact| fact["pointer"].as_str().unwrap()).collect();
    assert_eq!(facts, ["/policy/maxUnavailable", "/waves/62-rebuild-workers.2", "/waves/62-rebuild-workers.3"]);
}

#[test]
fn a_wave_is_continued_from_its_end_without_the_steps_that_are_not_done() {
    let spec = rebuilt().moving("g").with("machines/m-g/reinstall", json!(true));
    let directory = Directory::with(&spec);
    let after = |words: &str| {
        directory.replank(&format!("continue spec.yaml --plan plan --after {}", words.replace("m-", "62-rebuild-workers/m-")))
    };
    after("m-g/add").says(4, &["C101", "--after 62-rebuild-workers/m-i/add"]);
    after("m-i/add --except m-f/add").says(64, &["expected `--except` to name a step in the wave"]);
    let two_failed = "m-i/add --except m-g/reinstall --except m-h/remove";
    after(two_failed).says(0, &["First run:\n  bash plan/run.sh 62-rebuild-workers/m-g/reinstall"]);
    directory.save("spec.yaml", &spec.with("target/workers", json!(["m-f", "m-h", "m-i", "m-x", "m-y"])));
    let rest = after(two_failed);
    rest.says(0, &["kubectl uncordon m-h"]);
    let printed: Value = serde_yaml::from_str(&rest.out).unwrap();
    assert_eq!(printed["spec"]["source"]["workers"], json!(["m-f", "m-h", "m-i", "m-x", "m-y"]));
    let plan = crate::kubeadm::compiled::of(&rest.out);
    let changed = |verb: &str| plan.steps().filter_map(|step| step["action"].as_str()?.strip_prefix(verb)).collect::<String>();
    assert_eq!([changed("cluster.leave"), changed("cluster.join")], ["(m-h)", "(m-h)"]);
}
