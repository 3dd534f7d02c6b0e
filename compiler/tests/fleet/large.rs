//! A large `plan.json` is packed, and read in parts. The results are those of reading it whole.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use replank::diff::{Files, Side, compare, read_differing};
use replank::format::PlanDocument;
use replank::render::packed::{Packed, SMALL};
use replank::render::{Language, PLAN, Tree, digest};
use replank::{page, pipeline, write};

use super::{compiled, fleet, with_workers};
use crate::house::with_inventories;

const WORKERS: usize = 70;
static BEFORE: LazyLock<Tree> = LazyLock::new(|| compiled(&with_workers(&fleet(WORKERS))).tree);

fn packed(text: &str) -> Packed {
    Packed::read(text.as_bytes(), text.len()).unwrap()
}

fn files(tree: &Tree) -> Files {
    Files::of_packed(tree.files.iter().map(|(path, text)| (path.clone(), packed(text))))
}

#[test]
fn a_packed_plan_is_written_and_read_with_its_bytes() {
    let spec = with_inventories("migration.yaml", with_workers(&fleet(WORKERS)).as_str());
    let (_, rendered, _) = pipeline::compile_and_summarize(&spec, &[]).unwrap();
    let directory = tempfile::tempdir().unwrap();
    let output = directory.path().join("plan");
    write::replace(&output, &rendered, write::Force::No).unwrap();
    let mut bytes = std::fs::read(output.join(PLAN)).unwrap();
    assert!(bytes.len() > SMALL + (1 << 20) && digest::sha256(&bytes) == rendered.plan.digest());
    assert!(write::read_existing(&output).unwrap().ours[PLAN].content.bytes() == bytes);
    assert!(matches!(write::replace(&output, &rendered, write::Force::No), Ok(write::Outcome::Unchanged)));
    bytes[SMALL + (1 << 20)] ^= 1;
    std::fs::write(output.join(PLAN), bytes).unwrap();
    assert!(matches!(write::replace(&output, &rendered, write::Force::No), Err(write::WriteError::Protected { .. })));
}

#[test]
fn the_difference_is_that_of_the_whole_documents() {
    let mut workers = fleet(WORKERS);
    workers[20].1 = "10.101.0.1".into();
    workers[30].0 = "renamed".into();
    workers.remove(10);
    let mut after = compiled(&with_workers(&workers)).tree;
    after.files.get_mut("steps/60-add-workers/w-40/config.yaml").unwrap().push_str("debug: true\n");
    let plan = after.files.get_mut(PLAN).unwrap();
    for (worker, place) in [("w-50", "set -Eeuo pipefail"), ("w-51", "\"symptom\": {\n              \"en\": \""), ("w-52", "\"shell\": \"")]
    {
        let step = plan.find(&format!("\"id\": \"60-add-workers/{worker}\"")).unwrap();
        plan.insert_str(step + plan[step..].find(place).unwrap() + place.len(), "; reboot ");
    }
    let difference = |[old, new]: [Option<PlanDocument>; 2]| {
        let side = |tree, document| Side::with_document("plan", files(tree), BTreeMap::new(), document).unwrap();
        serde_json::to_string(&compare(&side(&BEFORE, old), &side(&after, new), &|_| None)).unwrap()
    };
    let parts = read_differing(&files(&BEFORE), &files(&after));
    assert!(parts[1].as_ref().unwrap().steps.iter().filter(|step| step.verify.is_empty()).count() > WORKERS);
    let found = difference(parts);
    assert_eq!(found.matches("; reboot ").count(), 3);
    assert_eq!(found, difference([None, None]));
}

#[test]
fn the_page_is_that_of_the_whole_document() {
    let (parts, whole) = (page::read(&packed(&BEFORE.files[PLAN])).unwrap(), BEFORE.document().unwrap());
    let html = |plan| page::page(&page::Input { plan, plan_id: "0", language: Language::English, earlier_runs: &[] }).unwrap().html;
    assert!(parts != whole && html(&parts) == html(&whole));
}

#[test]
fn a_field_with_the_usual_indentation_inside_another_one_is_not_taken_for_it() {
    let text = &BEFORE.files[PLAN];
    let steps = text.replacen("\n  \"steps\": [", "\"steps\": [], \"other\": {\n  \"steps\": [", 1) + "}";
    assert!(page::read(&packed(&steps)).unwrap().steps.is_empty());
    let empty = r#""preconditions": [], "run": [], "verify": [], "rollback": [], "other": {"#;
    let commands = text.replacen("\n      \"checks\": ", &format!("{empty}\n      \"checks\": "), 1);
    let commands = packed(&commands.replacen("\n      \"after\": ", "\n      \"after\": 0}, \"after\": ", 1));
    let first = commands.steps().unwrap().get(0).unwrap();
    assert!(first.whole().unwrap().preconditions.is_empty() && first.without_commands().is_none());
}

#[test]
fn a_field_between_the_commands_is_read() {
    let text = BEFORE.files[PLAN].replacen("\n      \"destructive\": false,", "", 1);
    let text = text.replacen("\n      \"verify\": ", "\"destructive\": true,\n      \"verify\": ", 1);
    assert!(page::read(&packed(&text)).unwrap().steps[0].destructive);
}
