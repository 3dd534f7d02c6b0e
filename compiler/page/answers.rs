//! The answers at the top of the page. Steps are counted, and listed by their numbers.

use std::collections::BTreeSet;

use indexmap::{IndexMap, IndexSet};
use serde::Serialize;
use serde_json::{Value, json};

use crate::format::{AcceptedRiskDocument, DatastoreKind, Disruption, StepDocument};
use crate::render::timetable::{Timetable, runs, stretches};

/// Steps of which something is true.
#[derive(Serialize)]
struct Steps {
    count: usize,
    /// For each range of steps: the numbers of the first and the last, and the column of the first.
    ranges: Vec<[usize; 3]>,
}

/// The page shows eight ranges, and an ellipsis if there is a ninth.
const MOST_RANGES: usize = 9;

fn steps(table: &Timetable<'_>, holds: impl Fn(&StepDocument) -> bool) -> Steps {
    let all = || table.plan.steps.iter().map(&holds);
    let ranges = stretches(all()).into_iter().take(MOST_RANGES).map(|range| [range.start + 1, range.end, table.column_of(range.start)]);
    Steps { count: all().filter(|holds| *holds).count(), ranges: ranges.collect() }
}

pub fn of(table: &Timetable<'_>) -> Value {
    let (plan, verdict) = (table.plan, &table.plan.verdict);
    let lowest_at: BTreeSet<&String> = verdict.lowest_at.iter().collect();
    let lowest = steps(table, |step| lowest_at.contains(&step.id));
    let disruptions: BTreeSet<&Disruption> = plan.steps.iter().flat_map(|step| &step.impact().disruptions).collect();
    let disruptions: Vec<_> =
        disruptions.iter().map(|kind| (kind, steps(table, |step| step.impact().disruptions.contains(kind)))).collect();
    let waves = plan.waves_of_steps();
    let without_rollback = steps(table, |step| step.no_way_back.is_some());
    let notable = [&lowest].into_iter().chain(disruptions.iter().map(|(_, steps)| steps)).chain([&without_rollback]);
    json!({
        "opens_at": notable.flat_map(|steps| &steps.ranges).next().map_or(1, |[.., column]| *column),
        "safety": safety(table),
        "tolerance": verdict.lowest_etcd_tolerance,
        "lowest": lowest,
        "has_sqlite": plan.cluster.architecture.is_some_and(|architecture| architecture.datastore == DatastoreKind::Sqlite)
            || plan.changes.as_ref().is_some_and(|changes| changes.converts_datastore),
        "without_rollback": without_rollback,
        "disruptions": disruptions,
        "with_risk_text": steps(table, |step| step.words.risk.is_some()),
        "gap": plan.steps.iter().filter_map(|step| step.after.virtual_ip.as_ref()?.predicted_gap_milliseconds).max(),
        "hooks": steps(table, |step| step.verb() == "hook.run"),
        "waves": plan.waves.len(),
        "largest_wave": plan.waves.iter().map(|wave| wave.workers.len()).max(),
        "in_waves": steps(table, |step| waves.contains_key(step.id.as_str())),
        "risk_count": verdict.accepted_entries.unwrap_or(verdict.accepted_risks.len()),
        "risks": risks(table),
    })
}

fn safety(table: &Timetable<'_>) -> Value {
    let plan = table.plan;
    let frames = || [&plan.before].into_iter().chain(plan.steps.iter().map(|step| &step.after));
    let (course, from) = match runs(frames().map(|frame| frame.survives_any_one_host)).as_slice() {
        [(true, _)] => ("always", None),
        [(false, _)] => ("never", None),
        [(false, _), (true, moments)] => ("from", plan.steps.get(moments.start - 1)),
        _ => ("partly", None),
    };
    let at_risk = frames().flat_map(|frame| &frame.storage).filter(|storage| storage.is_at_risk());
    let is_fatal_inside = |step: &StepDocument| step.during.as_ref().is_some_and(|during| !during.fatal_hosts.is_empty());
    json!({
        "course": course,
        "from": steps(table, |step| from.is_some_and(|from| from.id == step.id)),
        "after": steps(table, |step| !step.after.survives_any_one_host),
        "during": steps(table, |step| step.after.survives_any_one_host && is_fatal_inside(step)),
        "machines": frames().flat_map(|frame| &frame.fatal_hosts).collect::<IndexSet<_>>(),
        "storage": steps(table, |step| step.after.storage.iter().any(|storage| storage.is_at_risk())),
        "applications": at_risk.map(|storage| &storage.application).collect::<IndexSet<_>>(),
    })
}

/// Each kind of accepted risk, with its steps and the reasons that the spec gives.
fn risks(table: &Timetable<'_>) -> Vec<Value> {
    let mut kinds: IndexMap<&str, Vec<&AcceptedRiskDocument>> = IndexMap::new();
    table.plan.verdict.accepted_risks.iter().for_each(|risk| kinds.entry(&risk.risk).or_default().push(risk));
    let kind = |(name, risks): (&str, Vec<&AcceptedRiskDocument>)| {
        let (ids, reasons): (BTreeSet<_>, IndexSet<_>) = risks.iter().map(|risk| (&risk.step, &risk.reason)).unzip();
        json!({ "name": name, "steps": steps(table, |step| ids.contains(&step.id)), "reasons": reasons })
    };
    kinds.into_iter().map(kind).collect()
}
