//! What a browser shows equals plan.json: counts, and the roles that are drawn for each machine at each moment.

use std::collections::BTreeSet;

use replank::format::{FrameDocument, PlanDocument};
use replank::render::timetable::{Flag, Mark, Timetable};
use serde_json::{Value, json};

use super::browser::Browser;
use super::{PLANS, html, irregular_fleet, rebuilt_fleet};

/// For each column: its last step, its row of the list, and who has which role by the bands right after it and by the tiles of its picture.
const SHOWN: &str = "{
  const { lanes } = JSON.parse($('#data').textContent);
  const roles = has => ['.api', '.etcd', '.holder, .possible-holder', '.fatal', '.node'].map(role => lanes.filter((_, lane) => has(lane, role)).flat().sort());
  $$('.step').map((step, index) => {
    const column = $$('.column rect')[index].getBBox(), x = column.x + column.width - .25;
    const covers = band => {
      const box = band.getBBox();
      return band.matches('.node') ? band.isPointInFill(new DOMPoint(x, box.y + 9)) : box.x < x && x < box.x + box.width;
    };
    return {
      last: $('.id', step).textContent.split(' ').pop(),
      row: [0, 1, 3].map(cell => parseInt($$('.cell', step)[cell].textContent)),
      bands: roles((lane, role) => $$(`[data-lane='${lane}'] .band:is(${role})`).some(covers)),
      tiles: roles((lane, role) => $$('.picture li', step)[lane].matches(role)),
    };
  });
}";

fn roles(frame: &FrameDocument, nodes: &[String]) -> [Value; 5] {
    [&frame.api_servers, &frame.etcd.voters, frame.holders(), &frame.fatal_hosts, nodes].map(|names| json!(BTreeSet::from_iter(names)))
}

fn counts_agree(browser: &mut Browser, plan: &PlanDocument) {
    let without_rollback = plan.steps.iter().filter(|step| step.no_way_back.is_some()).count();
    browser.says("#rollback", &[&format!("? {without_rollback} of {} steps", plan.steps.len())]);
    assert_eq!(browser.text("#safety").contains('✓'), plan.verdict.survives_any_one_host);
    assert_eq!(browser.text("#tolerance b").parse().unwrap_or(-1), plan.verdict.lowest_etcd_tolerance);
    assert_eq!(
        browser.text("#accepted b").parse().unwrap_or(0),
        plan.verdict.accepted_entries.unwrap_or(plan.verdict.accepted_risks.len())
    );
    assert_eq!(browser.value("$$('a').map(a => a.getAttribute('href')).filter(target => $$(target).length != 1)"), json!([]));
}

#[test]
#[ignore = "a minute: ./test release"]
fn counts_and_roles_equal_plan_json_for_examples_fleets_and_random_plans() {
    let mut browser = Browser::start();
    for (number, plan) in PLANS.iter().enumerate() {
        browser.open("plan.html", &html(plan, &[]));
        counts_agree(&mut browser, plan);
        let (shown, table) = (browser.value(SHOWN), Timetable::of(plan, &plan.steps));
        let (mut nodes, mut columns) = (plan.nodes.clone(), shown.as_array().unwrap().iter().zip(&table.columns).peekable());
        for step in &plan.steps {
            nodes.retain(|node| !step.impact().leaves.contains(node));
            nodes.extend(step.impact().joins.clone());
            let Some((shown, column)) = columns.next_if(|(shown, _)| shown["last"] == step.id) else { continue };
            let (after, place) = (&step.after, format!("plan {number}, {}", step.id));
            assert_eq!(shown["row"], json!([after.etcd.tolerance, after.api_servers.len(), after.schedulable_nodes]), "{place}");
            assert_eq!(shown["bands"], shown["tiles"], "{place}");
            // Inside a repeated group each node is shown after its own step, and not after that of the last.
            let compared = if column.turn + 1 < column.period { 4 } else { 5 };
            assert_eq!(shown["tiles"].as_array().unwrap()[..compared], roles(after, &nodes)[..compared], "{place}");
        }
        assert!(columns.next().is_none() && shown.as_array().unwrap().len() == table.columns.len());
        assert_eq!(table.columns.iter().map(|column| column.steps.len()).sum::<usize>(), plan.steps.len());
    }
}

#[test]
fn a_fleet_that_is_rebuilt_is_shown_as_away_one_at_a_time() {
    let plan = rebuilt_fleet();
    let table = Timetable::of(&plan, &plan.steps);
    let fleet = table.lanes.iter().find(|lane| lane.names.len() == 12).unwrap();
    assert!(fleet.cells.iter().all(|cell| cell.has(Flag::Node) != cell.has(Flag::InTurn)));
    assert_eq!(fleet.cells.iter().filter(|cell| cell.has(Flag::InTurn)).count(), 2);
}

#[test]
fn steps_without_a_pattern_are_folded_all_the_same_and_keep_their_worst() {
    let mut plan = irregular_fleet();
    let table = Timetable::of(&plan, &plan.steps);
    assert!(table.columns.len() < 50 && table.lanes.len() < 20);
    assert!(table.columns[0].is_mixed && table.columns[0].marks.contains(&Mark::Final) && !table.columns[0].first.destructive);

    plan.steps.iter_mut().zip(0..).for_each(|(step, number)| step.after.etcd.started = number);
    plan.steps[50].after.etcd.tolerance = 0;
    let table = Timetable::of(&plan, &plan.steps);
    assert_eq!((table.columns.len(), table.columns[0].lowest_tolerance()), (plan.phases.len(), 0));
}
