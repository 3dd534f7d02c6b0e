//! Review, runbook and page: the same step numbers, the disruptions, and the steps that wait for a person.

use replank::format::PlanDocument;
use replank::page::{Input, page};
use replank::render::Language;

use super::{example, k3s, new_endpoint};
use crate::fleet::{compiled, fleet, with_workers};

fn html(plan: &PlanDocument) -> String {
    page(&Input { plan, plan_id: "0123456789ab", language: Language::English, earlier_runs: &[] }).unwrap().html
}

#[track_caller]
fn assert_contains(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(text.contains(part), "expected `{part}` in\n{text}"));
}

#[test]
fn the_review_names_the_new_endpoint_the_disruptions_and_the_waiting_steps() {
    let tree = compiled(&new_endpoint()).tree;
    let plan = tree.document().unwrap();
    let number = |id: &str| plan.steps.iter().position(|step| step.id == id).unwrap() + 1;
    let (review, waiting) = (&tree.files["REVIEW.md"], "40-add-control-plane/b.enter/load-balancer");
    assert_contains(
        review,
        &[
            "# Review: lab\n\n## What changes\n\n```diff\n+ b (control plane, etcd)\n- a (control plane, etcd; wiped)\n",
            "**The API endpoint changes**: `192.0.2.11:6443` → `api.example.org:6443`",
            &format!("- Pods are evicted (step {})\n", number("75-swap-control-plane/a")),
            &format!("- step {}, `{waiting}`: {}\n", number(waiting), plan.steps[number(waiting) - 1].title.en),
        ],
    );
    assert!(!review.contains("| virtual IP |"), "a plan without a virtual IP has no such column");
    assert_contains(&tree.files["REVIEW.zh.md"], &["- a（控制平面、etcd；清除数据）\n", "## 需要人工操作的步骤"]);
    assert_contains(&html(&plan), &["API endpoint 192.0.2.11:6443 → api.example.org:6443", "The API endpoint changes", "id=\"waits\""]);
    assert!(!compiled(&example("kubeadm-workers")).tree.files["REVIEW.md"].contains("wait for a person"));
}

#[test]
fn the_review_names_the_single_point_of_failure() {
    let tree = compiled(&k3s("source: {controlPlane: [a]}\n  target: {controlPlane: [a], workers: [w]}")).tree;
    assert_contains(&tree.files["REVIEW.md"], &["**⚠ Single point of failure: a, as today.**"]);
    assert_contains(&compiled(&new_endpoint()).tree.files["REVIEW.md"], &["**⚠ Single point of failure: a, b.**", "Today: a."]);
}

#[test]
fn the_number_of_a_step_is_its_position_in_plan_json() {
    let tree = compiled(&with_workers(&fleet(30))).tree;
    let plan = tree.document().unwrap();
    let (review, runbook, html) = (&tree.files["REVIEW.md"], &tree.files["RUNBOOK.md"], html(&plan));
    let number = |id: &str| plan.steps.iter().position(|step| step.id == id).unwrap() + 1;
    for step in plan.steps.iter().filter(|step| step.phase.as_str() > "60-add-workers") {
        // Markdown would make a link of a URL.
        let (id, number, title) = (&step.id, number(&step.id), step.title.en.replace("://", "\\://"));
        assert_contains(review, &[&format!("| {number} | [`{id}`](steps/{id}/step.sh) | {title} |")]);
        assert_contains(runbook, &[&format!("| ☐ | {number} | [`{id}`]"), &format!("## {id}\n\n**Step {number}: {title}**")]);
        let row =
            html.split("<details class=\"step\">").find(|row| row.contains(&format!("{}</code></summary>", id.replace('/', "&#x2f;"))));
        assert_contains(row.unwrap(), &[&format!("<span class=\"number\">{number}</span>")]);
    }
    let [first, last] = ["60-add-workers/w-0", "60-add-workers/w-29"].map(number);
    assert_contains(
        runbook,
        &[&format!("| ☐ | {first}–{last} | [`60-add-workers/w-0`]"), &format!("| ☐ | {last} | `60-add-workers/w-29` |")],
    );
    let phase = format!("{}–{last}", number("60-add-workers/phy-4"));
    assert_contains(review, &[&format!("| {phase} | [`60-add-workers/phy-4`]")]);
    assert_contains(&html, &[&format!("<span class=\"number\">{}</span>", page_range(&plan, last))]);
    assert_contains(&html, &[&format!("\">{}</a>", number("80-swap-etcd/vm-1"))]);
}

/// The range of the column that ends with this step.
fn page_range(plan: &PlanDocument, last: usize) -> String {
    let table = replank::render::timetable::Timetable::of(plan, &plan.steps);
    let column = table.columns.iter().find(|column| column.last.id == plan.steps[last - 1].id).unwrap();
    format!("{}–{last}", last + 1 - column.steps.len())
}

#[test]
fn the_page_of_an_older_plan_shows_the_same_changes() {
    let plan = compiled(&new_endpoint()).tree.document().unwrap();
    assert_eq!(html(&PlanDocument { changes: None, format_version: "1.11".into(), ..plan.clone() }), html(&plan));
}
