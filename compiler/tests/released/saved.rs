//! Today's commands on the specs, plan directories, records and collected folders of each release.

use std::fs;
use std::path::{Path, PathBuf};

use replank::page::Record;
use replank::pipeline;
use replank::source::SourceFile;
use serde_json::Value;

use super::{examples, releases, spec, step_ids};
use crate::cli::replank_in;
use crate::house::{assert_none, root};

/// The example of each release that has its plan directory.
fn with_plans() -> Vec<PathBuf> {
    let with_plan = |release: &PathBuf| examples(release).into_iter().find(|example| example.join("plan").is_dir());
    releases().iter().map(|release| with_plan(release).unwrap_or_else(|| panic!("{} has no plan", release.display()))).collect()
}

#[track_caller]
fn output(folder: &Path, words: &[&str]) -> String {
    let ran = replank_in(folder, words);
    assert_eq!(ran.exit, 0, "{}: {words:?}\n{}{}", folder.display(), ran.out, ran.err);
    ran.out
}

fn ids_of(source: &SourceFile) -> Vec<String> {
    let judged = pipeline::judge(source).unwrap_or_else(|refusal| panic!("{refusal:?}"));
    judged.plan.steps.iter().map(|step| step.id.to_string()).collect()
}

/// The paths of the values of `saved` that `read` lacks or has changed.
fn lost(path: &str, saved: &Value, read: &Value) -> Vec<String> {
    match saved {
        Value::Object(fields) => fields.iter().flat_map(|(key, value)| lost(&format!("{path}/{key}"), value, &read[key])).collect(),
        Value::Array(items) => items.iter().enumerate().flat_map(|(at, item)| lost(&format!("{path}/{at}"), item, &read[at])).collect(),
        _ if saved == read => Vec::new(),
        _ => vec![format!("{path}: expected {saved}, found {read}")],
    }
}

#[test]
fn every_released_example_compiles_and_keeps_its_step_ids_in_their_order() {
    let (mut findings, mut compiled) = (Vec::new(), Vec::new());
    for example in releases().iter().flat_map(|release| examples(release)) {
        // Most specs differ between releases only in comments and `apiVersion`: rendering each example once is enough.
        let name = example.file_name().unwrap().to_owned();
        if !compiled.contains(&name) {
            pipeline::compile(&spec(&example), &[]).unwrap_or_else(|refusal| panic!("{}: {refusal:?}", example.display()));
            compiled.push(name);
        }
        let (released, today) = (step_ids(&example), ids_of(&spec(&example)));
        assert!(!released.is_empty());
        let mut rest = today.iter();
        let first_lost = released.iter().find(|id| !rest.any(|other| other == *id));
        findings.extend(first_lost.map(|id| format!("{}: `{id}` is missing or out of order", example.display())));
    }
    assert_none(&findings, "specs name step ids in `accept` and in hooks", "keep the id and its position; new steps may be added");
}

#[test]
fn verify_checks_every_file_of_a_released_plan() {
    for example in with_plans() {
        let count = fs::read_to_string(example.join("plan/SHA256SUMS")).unwrap().lines().count() + 1;
        let shown = output(&example, &["verify", "plan"]);
        assert!(shown.contains(&format!(" {count} files")), "expected {count} files: {shown}");
    }
}

#[test]
fn every_value_of_a_released_plan_json_is_read() {
    for example in with_plans() {
        let text = fs::read_to_string(example.join("plan/plan.json")).unwrap();
        let read = serde_json::to_value(serde_json::from_str::<replank::format::PlanDocument>(&text).unwrap()).unwrap();
        let findings = lost(&example.display().to_string(), &serde_json::from_str(&text).unwrap(), &read);
        assert_none(&findings, "saved plans open whole in every later release", "keep the field in `format`");
    }
}

#[test]
fn diff_compares_a_released_plan_with_itself_and_with_its_spec() {
    for example in with_plans() {
        let steps = format!("steps: {}", step_ids(&example).len());
        let same = output(&example, &["diff", "plan", "plan", "--exit-code"]);
        assert!(same.contains("nothing changed") && same.contains(&steps), "{same}");
        let today = output(&example, &["diff", "plan", "migration.yaml"]);
        assert!(today.contains(&steps), "{today}");
    }
}

#[test]
fn the_page_of_a_released_plan_has_every_step() {
    for example in with_plans() {
        let page = output(&example, &["page", "plan", "-o", "-"]);
        // The page has the phase and the name of a step as two JSON strings.
        let has = |id: &String| id.split('/').all(|part| page.contains(&format!("\"{part}\"")));
        let missing: Vec<_> = step_ids(&example).into_iter().filter(|id| !has(id)).collect();
        assert!(missing.is_empty(), "{}: {missing:?}", example.display());
    }
}

/// In each record the first step is done, and the second has failed.
#[test]
fn page_takes_durations_from_a_released_record() {
    let recorded: Vec<_> = with_plans().into_iter().filter(|example| example.join("plan/run.sh").exists()).collect();
    assert!(recorded.len() >= 2);
    for example in recorded {
        let id = replank::render::digest::plan_id(&fs::read(example.join("plan/SHA256SUMS")).unwrap());
        let read = |name: &str| Record::read(&fs::read(example.join("record").join(name)).unwrap()).unwrap().steps;
        let done: Vec<_> = read(&format!("steps-{id}")).into_iter().map(|(id, _)| id).collect();
        assert_eq!(done, step_ids(&example)[..1]);
        assert_eq!(read("log").into_iter().map(|(id, _)| id).collect::<Vec<_>>(), done);
        let without = output(&example, &["page", "plan", "-o", "-"]);
        for record in ["record", "record/log"] {
            assert!(output(&example, &["page", "plan", "-o", "-", "--earlier-run", record]) != without, "{record} changed nothing");
        }
    }
}

#[test]
fn a_released_plan_is_continued_after_a_worker_has_joined() {
    for example in with_plans() {
        let ids = step_ids(&example);
        let joined = ids.iter().position(|id| id.starts_with("60-add-workers/")).unwrap();
        let rest = output(&example, &["continue", "migration.yaml", "--plan", "plan", "--after", &ids[joined]]);
        let rest = ids_of(&SourceFile::new("rest.yaml", &rest));
        assert!(!rest.contains(&ids[joined]) && rest.contains(&ids[joined + 1]), "{}: {rest:?}", example.display());
    }
}

#[test]
fn import_drafts_a_complete_spec_from_a_released_collected_folder() {
    let collected: Vec<_> = releases().into_iter().filter(|release| release.join("collected").is_dir()).collect();
    assert!(collected.contains(&root().join("released/c2015e8c")));
    for release in collected {
        let draft = output(&release, &["import", "collected", "--replace", "control-1=control-4:10.40.0.14"]);
        for file in ["collected/nodes.yaml", "collected/kubeadm-config.yaml", "collected/machines/control-"] {
            assert!(draft.contains(file), "no value is from {file}:\n{draft}");
        }
        let draft = output(&release, &["import", "collected", "--add", "worker-3:10.40.0.23"]);
        assert!(ids_of(&SourceFile::new("draft.yaml", &draft)).contains(&"60-add-workers/worker-3".to_owned()));
    }
}
