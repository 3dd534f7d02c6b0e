//! `planFormat: compact`: the same plan as in the full form, in a directory that a code host can show.

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use replank::diff::{Files, Side, compare, read_differing};
use replank::format::{PlanDocument, compact};
use replank::pipeline::compile;
use replank::render::{Language, Tree};
use replank::source::SourceFile;
use serde_json::Value;

use crate::house::root;

const KEY: &str = "planFormat: compact";

fn tree(spec: &str) -> Tree {
    compile(&SourceFile::new("migration.yaml", spec), &[Language::English, Language::Chinese]).unwrap().tree
}

fn readme_spec() -> String {
    let readme = fs::read_to_string(root().join("README.md")).unwrap();
    readme.split_once("```yaml\n").unwrap().1.split_once("```").unwrap().0.to_owned()
}

/// The cluster of the README, in which so many workers are replaced.
fn with_workers(count: usize) -> String {
    let names = |prefix: &str| (0..count).map(|number| format!("{prefix}-{number}")).collect::<Vec<_>>().join(", ");
    let machines = (0..count).map(|n| format!("    old-{n}: {{address: 10.40.1.{0}}}\n    new-{n}: {{address: 10.40.2.{0}}}\n", n + 1));
    let spec = readme_spec().replace("    worker-1: {address: 10.40.0.21}\n", &machines.collect::<String>());
    spec.replacen("[worker-1]", &format!("[{}]", names("old")), 1).replacen("[worker-1]", &format!("[{}]", names("new")), 1)
}

fn replank(arguments: &[&str], directory: &std::path::Path) -> crate::cli::Ran {
    crate::cli::run(Command::new(env!("CARGO_BIN_EXE_replank")).args(arguments).current_dir(directory), b"")
}

#[test]
fn both_forms_have_the_same_steps_pages_and_commands() {
    let example = |name: &str| fs::read_to_string(root().join("examples").join(name).join("migration.yaml")).unwrap();
    for spec in [with_workers(12), example("kubeadm-relocate-masters"), example("kubean-os-in-place")] {
        let (small, full) = (tree(&spec), tree(&spec.replace(KEY, "planFormat: full")));
        let document = |tree: &Tree| PlanDocument { spec_digest: String::new(), ..tree.document().unwrap() };
        assert!(spec.contains(KEY) && document(&small) == document(&full));
        let may_differ = |path: &str| path.starts_with("lib/") || ["plan.json", "settings.sh", "SHA256SUMS"].contains(&path);
        let differing: Vec<_> =
            full.files.iter().filter(|(path, text)| !may_differ(path) && small.files.get(*path) != Some(text)).collect();
        assert_eq!(differing.into_iter().map(|(path, _)| path.as_str()).collect::<Vec<_>>(), [""; 0]);
    }
}

#[test]
fn a_hundred_replaced_workers_take_less_than_two_megabytes_of_plan_json() {
    let size = tree(&with_workers(100)).files["plan.json"].len();
    assert!(size <= 2_000_000, "{size}");
}

/// GitHub shows a diff of at most 1 MB, 20,000 lines and 300 files (docs.github.com, "Repository limits").
#[test]
fn a_code_host_shows_the_plan_of_the_readme_and_collapses_all_but_a_thousand_lines() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("migration.yaml"), readme_spec()).unwrap();
    assert_eq!(replank(&["compile", "migration.yaml", "-o", "plan"], folder.path()).exit, 0);
    let total = |pathspec: &str, option: &str| -> usize {
        let script = format!("git init -q && git add plan && git ls-files -z -- '{pathspec}' | xargs -0 cat | wc {option}");
        crate::cli::run(Command::new("sh").args(["-c", &script]).current_dir(folder.path()), b"").out.trim().parse().unwrap()
    };
    assert!(total("plan", "-c") <= 560_000, "{}", total("plan", "-c"));
    for host in ["linguist", "gitlab"] {
        let shown = total(&format!(":(attr:-{host}-generated)"), "-l");
        assert!((500..=1_000).contains(&shown), "{host}: {shown}");
        assert_eq!(shown + total(&format!(":(attr:{host}-generated)"), "-l"), total("plan", "-l"));
    }
}

#[test]
fn every_command_reads_it_and_a_change_of_form_changes_no_step() {
    let folder = tempfile::tempdir().unwrap();
    let (spec, at) = (with_workers(12), folder.path());
    fs::write(at.join("small.yaml"), &spec).unwrap();
    fs::write(at.join("full.yaml"), spec.replace(KEY, "planFormat: full")).unwrap();
    let commands: [&[&str]; 7] = [
        &["compile", "small.yaml", "-o", "small"],
        &["compile", "full.yaml", "-o", "full"],
        &["verify", "small", "--spec", "small.yaml"],
        &["page", "small", "-o", "page.html"],
        &["continue", "small.yaml", "--plan", "small", "--after", "20-back-up/etcd"],
        &["diff", "small", "small.yaml", "--exit-code"],
        &["diff", "full", "small", "--exit-code"],
    ];
    for arguments in commands {
        let ran = replank(arguments, at);
        assert_eq!(ran.exit, 0, "{arguments:?}: {ran:?}");
    }
    assert!(replank(&["expand", "full"], at).out == fs::read_to_string(at.join("full/plan.json")).unwrap());
    assert!(serde_json::from_str::<PlanDocument>(&replank(&["expand", "small"], at).out).unwrap().steps.len() > 48);
}

#[test]
fn compile_prints_the_same_changes_for_both_forms() {
    let [small, full] = [KEY, "planFormat: full"].map(|key| {
        let (folder, spec) = (tempfile::tempdir().unwrap(), with_workers(12).replace(KEY, key));
        let compile = |spec: &str| {
            fs::write(folder.path().join("spec.yaml"), spec).unwrap();
            replank(&["compile", "spec.yaml", "-o", "plan"], folder.path()).out
        };
        compile(&spec);
        let out = compile(&spec.replace("10.40.2.7}", "10.40.3.7}"));
        out.split_once("against the plan before:").unwrap().1.split_once("files: ").unwrap().0.to_owned()
    });
    assert!(small.contains("new-6") && small == full, "{small}\n{full}");
}

#[test]
fn the_difference_without_the_unchanged_steps_is_that_of_the_whole_plans() {
    let spec = with_workers(40);
    let files = |tree: &Tree| Files::of(tree.files.iter().map(|(path, text)| (path.clone(), text.clone().into_bytes())).collect());
    let before = tree(&spec);
    let edits = [("10.40.2.7}", "10.40.3.7}"), ("10.40.2.9}", "10.40.2.9, ssh: {port: 2222}}"), ("new-20", "other"), ("new-30, ", "")];
    for (old, new) in edits {
        let text = spec.replace(old, new);
        let after = tree(&if new.is_empty() { text.replace("    new-30: {address: 10.40.2.31}\n", "") } else { text });
        let difference = |[old, new]: [Option<PlanDocument>; 2]| {
            let side = |tree, document| Side::with_document("plan", files(tree), BTreeMap::new(), document).unwrap();
            compare(&side(&before, old), &side(&after, new), &|_| None)
        };
        let parts = read_differing(&files(&before), &files(&after));
        assert!(parts[1].as_ref().unwrap().steps.iter().filter(|step| step.commands().next().is_none()).count() > 40, "{old}");
        let found = difference(parts);
        assert!(!found.steps.is_empty(), "{old}");
        assert_eq!(serde_json::to_string(&found).unwrap(), serde_json::to_string(&difference([None, None])).unwrap(), "{old}");
    }
}

#[test]
fn the_functions_of_the_plan_count_and_not_those_of_this_release() {
    let mut plan = tree(&readme_spec());
    let functions = plan.files.get_mut("lib/functions.sh").unwrap();
    *functions = functions.replace("nothing_to_undo() { echo", "nothing_to_undo() { other_release; echo") + "\nother_release() { true; }\n";
    assert!(plan.document().unwrap().steps[0].rollback[0].shell.contains("\nother_release() { true; }\n"));
    plan.files.insert("lib/functions.sh".into(), String::new());
    assert!(plan.document().unwrap_err().0.contains("has no function for a call of the step"));
}

#[test]
fn a_damaged_file_is_refused() {
    let plan: Value = serde_json::from_str(&tree(&with_workers(12)).files["plan.json"]).unwrap();
    let templated = plan["steps"].as_array().unwrap().iter().position(|step| step.get("template").is_some()).unwrap();
    let edits = [
        ("/formatVersion".to_owned(), "1.19"),
        (format!("/steps/{templated}/template"), "none"),
        (format!("/steps/{templated}/id"), "10-prepare/unknown"),
        ("/machines/new-3/address".to_owned(), "\", \"shell\": \""),
    ];
    assert!(compact::read(plan.to_string().as_bytes()).is_ok());
    for (pointer, value) in edits {
        let mut edited = plan.clone();
        *edited.pointer_mut(&pointer).unwrap() = value.into();
        assert!(compact::read(edited.to_string().as_bytes()).is_err(), "{pointer}");
    }
}

#[test]
fn a_missing_template_is_reported_with_its_step() {
    let mut plan: Value = serde_json::from_str(&tree(&with_workers(12)).files["plan.json"]).unwrap();
    let step = plan["steps"].as_array_mut().unwrap().iter_mut().find(|step| step.get("template").is_some()).unwrap();
    step["template"] = "gone".into();
    let expected = format!("step {}: `templates` has no entry \"gone\"", step["id"]);
    assert_eq!(compact::read(plan.to_string().as_bytes()).unwrap_err().to_string(), expected);
}
