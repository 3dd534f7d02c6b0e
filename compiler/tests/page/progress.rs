//! Records and rehearsals that are dropped on the page.

use replank::page::{Input, Record, page};
use replank::render::{Language, digest};
use serde_json::{Value, json};

use super::browser::Browser;
use super::durations::as_windows_saves;
use super::{html, plan, rebuilt_fleet, spec};
use crate::run::site::{FIRST, LAST, SECOND, Site, told};

fn states(browser: &mut Browser) -> Value {
    browser.value("$$('.column[data-state]').map(column => column.dataset.state)")
}

#[test]
fn the_record_that_run_sh_writes_marks_what_is_done_and_what_comes_next() {
    let site = Site::new("dropped", |steps| steps[2].verify = vec![told("workstation", "false")]);
    let (mut plan, id) = (plan(&spec("k3s-replace-one")), digest::plan_id(site.read("plan/SHA256SUMS").as_bytes()));
    plan.steps.retain(|step| [FIRST, SECOND, LAST].contains(&step.id.as_str()));
    let mut browser =
        Browser::showing(&page(&Input { plan: &plan, plan_id: &id, language: Language::English, earlier_runs: &[] }).unwrap().html);
    site.run(&["until", SECOND]).says(0, &[]);
    for name in ["log".to_owned(), format!("steps-{id}")] {
        let text = site.read(&format!("home/replank-backups/dropped/{name}"));
        assert_eq!(Record::read(text.as_bytes()).unwrap().steps.len(), 2);
        browser.drop_file(&name, text);
        browser.says("#progress", &[&format!("{name}: 2 of 3 steps are done. They took"), &format!("Next: {LAST}")]);
        assert_eq!((states(&mut browser), browser.text("#panel .id")), (json!(["done", "done", "next"]), LAST.to_owned()));
    }
    for (words, expected) in [
        (["next", "--yes"], json!(["done", "done", "failed"])),
        (["back", LAST], json!(["done", "done", "next"])),
        (["back", SECOND], json!(["done", "next"])),
    ] {
        site.run(&words);
        browser.drop_file("log", site.run(&["log"]).out);
        assert_eq!(states(&mut browser), expected, "{words:?}");
    }
    std::fs::write(site.path("plan/SHA256SUMS"), site.read("plan/SHA256SUMS") + &format!("{}  another\n", "0".repeat(64))).unwrap();
    site.run(&["next", "--yes"]).says(0, &[]);
    browser.drop_file("log", site.run(&["log"]).out);
    browser.says("#progress", &["Not loaded: it belongs to plan"]);
    assert_eq!(states(&mut browser), json!([]));
}

#[test]
fn a_record_that_ends_inside_a_fleet_names_the_very_next_step_and_other_files_are_refused() {
    let mut plan = rebuilt_fleet();
    plan.steps.iter_mut().for_each(|step| step.impact.as_mut().unwrap().estimated_seconds = Some(60));
    let done = plan.steps.iter().position(|step| step.phase == "62-rebuild-workers").unwrap() + 7;
    let lines =
        plan.steps[..done].iter().map(|step| format!("begun {0} 2027-01-09T22:00:00Z by a\ndone {0} 2027-01-09T22:02:00Z by a\n", step.id));
    let mut browser = Browser::showing(&html(&plan, &[]));
    for bytes in as_windows_saves(&lines.collect::<String>()) {
        browser.drop_file("copy.txt", bytes);
        let times = format!("They took {} min. The rest is expected to take {} min", 2 * done, plan.steps.len() - done);
        browser.says("#progress", &["does not say which plan", &times, &format!("Next: {}", plan.steps[done].id)]);
        browser.says("#panel h3", &["2/12 (4 min)"]);
    }
    for (text, said) in [
        (json!(plan).to_string().as_str(), "Not loaded: expected"),
        ("", "Not loaded: expected"),
        ("done <img/src=x> 2027-01-09T22:00:00Z by a", "has no step <img/src=x>"),
        (r#"{"passed": true, "specDigest": "sha256:0", "findings": [], "steps": []}"#, "another spec"),
    ] {
        browser.drop_file("file", text);
        browser.says("#progress", &[said]);
    }
    let rows = [("(before)", false), (&plan.steps[0].id, true), (&plan.steps[1].id, false)];
    let steps = rows.map(|(id, played)| json!({ "id": id, "played": played, "seconds": 1.5 }));
    let findings = [json!({ "step": plan.steps[1].id, "what": "<b>it broke" })];
    browser.drop_file(
        "rehearsal.json",
        json!({ "passed": false, "specDigest": plan.spec_digest, "findings": findings, "steps": steps }).to_string(),
    );
    browser.says("#progress", &["It did not pass", "<b>it broke"]);
    assert_eq!(states(&mut browser), json!(["done", "failed"]));
}

/// For a test that has played a plan: its real report, chosen in the file dialog.
pub fn shows_as_passed(spec: &str, report: &str) {
    let plan = plan(spec);
    let mut browser = Browser::showing(&html(&plan, &[]));
    let input = browser.call("Runtime.evaluate", json!({ "expression": "document.querySelector('#load')" }))["result"]["objectId"].take();
    browser.call("DOM.setFileInputFiles", json!({ "objectId": input, "files": [browser.file("rehearsal.json", report)] }));
    browser.wait_for("$('#progress').hasChildNodes()");
    browser.says("#progress", &["stand-ins", &format!("It passed. {0} of {0} steps", plan.steps.len())]);
    browser.says("#duration", &["test clusters"]);
    assert_eq!(Record::read(report.as_bytes()), Err(replank::page::RecordError::Rehearsal));
}
