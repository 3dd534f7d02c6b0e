//! What carries a plan out holds the commands of plan.json, byte for byte, whatever they are.

use std::process::Command;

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

#[test]
fn a_batch_has_one_script_that_takes_the_machine() {
    let compiled = fleet::compiled(&fleet::with_workers(&fleet::fleet(12)));
    let plan = document(&compiled);
    let folder = tempfile::tempdir().unwrap();
    let step = plan.steps.iter().rfind(|step| plan.scripts[&step.id] != format!("steps/{}/step.sh", step.id)).unwrap();
    for (path, text) in compiled.tree.files.iter().filter(|(path, _)| path.ends_with(".sh")) {
        std::fs::create_dir_all(folder.path().join(path).parent().unwrap()).unwrap();
        std::fs::write(folder.path().join(path), text).unwrap();
    }
    let script = folder.path().join(&plan.scripts[&step.id]);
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
    let calls = ran.out.split("\n)\n").filter_map(|block| replank::render::library::call_words(block.lines().last()?));
    let commands = step.commands();
    assert_eq!(calls.collect::<Vec<_>>(), commands.map(|command| command.call.clone().unwrap()).collect::<Vec<_>>());
    show(&["show"]).says(64, &["one of several machines"]);
}

/// On a busy machine, `read -t` of bash 5.2.15 was seen to leave arbitrary signals blocked. With SIGCHLD blocked, a command that has
/// ended seems to run for ever.
#[test]
fn no_script_reads_with_a_timeout() {
    for (_, script) in ["templates/run", "templates/lib"].into_iter().flat_map(crate::house::files) {
        let mut calls = script.split("read ").skip(1).filter_map(|rest| rest.split([';', '\n', '&']).next());
        assert_eq!(calls.find(|call| call.split(' ').any(|word| word == "-t")), None);
    }
}
