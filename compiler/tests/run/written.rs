//! What carries a plan out holds the commands of plan.json, byte for byte, whatever they are.

use std::process::Command;

use replank::render::document::{Command as Told, StepDocument};

use super::site::{SECOND, Site, ended, told};
use crate::compiled::document;
use crate::fleet;

/// Texts that break out of quotes, of here-documents, of templates.
const TEXTS: &[&str] = &[
    "echo 'a' \"b\" `c` $(d) \\ \\\\ $'\\t' {{ x }} {% y %} {# z #} ${#list[@]} ${!#}",
    ")\ntouch \"$SITE/escaped\"\n(",
    "cat <<COMMAND\nCOMMAND\nCOMMAND_\ntouch \"$SITE/escaped\"",
    "echo \u{4e2d}\u{6587}\t\u{ab}name\u{bb} && exit 3",
    "  echo indented  \n\n  \techo more",
];

/// Every command of the step as `show` prints it, in its order.
#[track_caller]
fn holds(mut out: &str, step: &StepDocument) {
    for command in commands(step) {
        let text = format!("\n(\n{}\n)\n", command.shell);
        let at = out.find(&text).unwrap_or_else(|| panic!("{}: this is not there, or not in its place: {text}", step.id));
        out = &out[at + text.len() - 1..];
    }
}

#[test]
fn every_text_stays_a_text() {
    let site = Site::new("texts", |steps| steps[1].rollback = TEXTS.iter().map(|text| told("node-4", text)).collect());
    let ran = site.run(&["show", SECOND]);
    ran.says(0, &[]);
    for text in TEXTS {
        assert!(ran.out.contains(&format!("\n(\n{text}\n)\n")), "{text:?} is not in {}", ran.out);
    }
    assert!(!site.path("escaped").exists());
}

fn commands(step: &StepDocument) -> impl Iterator<Item = &Told> {
    [&step.preconditions, &step.run, &step.verify, &step.rollback].into_iter().flatten()
}

#[test]
fn the_scripts_of_the_examples_hold_the_commands_of_plan_json() {
    for example in ["k3s-external-etcd", "kubean-os-in-place"] {
        let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("examples").join(example).join("plan");
        let plan: replank::render::document::PlanDocument =
            serde_json::from_str(&std::fs::read_to_string(folder.join("plan.json")).unwrap()).unwrap();
        for step in &plan.steps {
            let script = folder.join(plan.scripts.get(&step.id).unwrap_or_else(|| panic!("no script of {}", step.id)));
            let output = Command::new("bash").arg(script).arg("show").output().unwrap();
            let out = String::from_utf8(output.stdout).unwrap();
            holds(&out, step);
            assert!(commands(step).all(|command| command.shell.len() < 100_000), "bash takes no longer word: {}", step.id);
        }
    }
}

#[test]
fn a_batch_has_one_script_that_takes_the_machine() {
    let compiled = fleet::compiled(&fleet::with_workers(&fleet::fleet(12)));
    let plan = document(&compiled);
    let folder = tempfile::tempdir().unwrap();
    let step = plan.steps.iter().rfind(|step| plan.scripts[&step.id] != format!("steps/{}/step.sh", step.id)).unwrap();
    let script = folder.path().join("step.sh");
    std::fs::write(&script, &compiled.tree.files[&plan.scripts[&step.id]]).unwrap();
    let name = step.id.rsplit('/').next().unwrap();
    let show = |words: &[&str]| {
        ended(
            Command::new("bash")
                .arg(&script)
                .args(words)
                .stdout(std::process::Stdio::piped())
                .stderr(std::process::Stdio::piped())
                .spawn()
                .unwrap(),
        )
    };
    let ran = show(&["show", name]);
    ran.says(0, &[&step.title.en]);
    holds(&ran.out, step);
    show(&["show"]).says(64, &["one of several machines"]);
}

#[test]
fn shellcheck_accepts_the_scripts_of_a_plan() {
    let plan = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/k3s-replace-one/plan");
    let document: replank::render::document::PlanDocument =
        serde_json::from_str(&std::fs::read_to_string(plan.join("plan.json")).unwrap()).unwrap();
    let scripts = document.scripts.values().map(|script| plan.join(script));
    let output = Command::new("shellcheck").arg(plan.join("run.sh")).args(scripts).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

/// On a busy machine, `read -t` of bash 5.2.15 was seen to leave arbitrary signals blocked. With SIGCHLD blocked, a command that has
/// ended seems to run for ever.
#[test]
fn no_script_reads_with_a_timeout() {
    for script in [include_str!("../../../templates/run/run.sh.j2"), include_str!("../../../templates/run/step.sh.j2")] {
        let mut calls = script.split("read ").skip(1).filter_map(|rest| rest.split([';', '\n', '&']).next());
        assert_eq!(calls.find(|call| call.split(' ').any(|word| word == "-t")), None);
    }
}
