//! The shells read every command of steps that make volumes anew, for each distribution that moves nodes; and one is played.

use replank::pipeline::compile;
use replank::render::Language;
use replank::source::SourceFile;
use replank::write::{Force, replace};

use super::readers::read_plans;
use super::rehearsing::{Plan, QUICK, spec_plays_as_promised};
use super::requirements::{READERS, require_root};

#[test]
fn as_root_every_program_accepts_plans_that_make_volumes_anew() {
    require_root("the reading of plans with volumes", READERS);
    let folder = tempfile::tempdir().unwrap();
    let mut directories = Vec::new();
    for (index, spec) in crate::storage::specs().iter().enumerate() {
        let directory = folder.path().join(index.to_string());
        let compiled = compile(&SourceFile::new("migration.yaml", spec), &[Language::English, Language::Chinese]);
        replace(&directory, &compiled.unwrap_or_else(|refusal| panic!("{index}: {refusal:?}")).tree, Force::No).unwrap();
        directories.push(directory);
    }
    let complaints = read_plans(&directories);
    assert!(complaints.is_empty(), "{} complaints\n{}", complaints.len(), complaints.join("\n"));
}

#[test]
fn as_root_a_volume_is_made_anew_on_the_new_worker_and_the_report_says_what_was_not_checked() {
    let report = spec_plays_as_promised("volume_moves.yaml", &QUICK);
    assert!(replank::rehearse::page(&report).unwrap().contains("Not run: the check `healed` of store."));
    crate::page::progress::shows_as_passed(include_str!("volume_moves.yaml"), &serde_json::to_string_pretty(&report).unwrap());
}

#[test]
fn a_plan_that_does_not_name_its_check_of_the_data_is_refused_instead_of_waiting_for_it() {
    let mut plan = Plan::of_example("k3s-replace-dead-server");
    plan.document.storage[0].healed = None;
    assert!(replank::rehearse::unmet(&plan.document).unwrap().contains("the check `healed` of minio"));
}
