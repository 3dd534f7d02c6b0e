//! What the page says of each column, and of the cluster after it.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use serde_json::{Value, json};

use super::duration::Durations;
use crate::format::{AcceptedRiskDocument, Command, FrameDocument, StepDocument};
use crate::render::timetable::{Column, Timetable};

pub fn columns(table: &Timetable<'_>, durations: &Durations) -> Vec<Value> {
    let mut accepted: BTreeMap<&String, Vec<&AcceptedRiskDocument>> = BTreeMap::new();
    table.plan.verdict.accepted_risks.iter().for_each(|risk| accepted.entry(&risk.step).or_default().push(risk));
    let column = |(column, seconds): (&Column<'_>, &Option<u64>)| {
        let (first, steps) = (column.first, || column.steps.iter());
        let mut risks = IndexMap::new();
        for risk in steps().filter_map(|step| accepted.get(&step.id)).flatten() {
            risks.entry((&risk.risk, &risk.reason)).or_insert(risk);
        }
        let notes =
            |commands: &[Command]| commands.iter().map(|command| json!({ "note": command.note, "on": command.on })).collect::<Vec<_>>();
        let commands = [&first.preconditions, &first.run, &first.verify, &first.rollback].map(|commands| notes(commands));
        json!({
            "label": column.label(), "numbers": column.numbers(), "waits": steps().any(|step| step.waits_for_a_person()),
            "id": first.id, "last": column.last.id, "count": column.steps.len(), "is_mixed": column.is_mixed,
            "title": if column.is_mixed { table.title_of(&first.phase) } else { column.title() },
            "marks": column.marks,
            "why": first.words.why,
            "risk": steps().find_map(|step| step.words.risk.as_ref()),
            "no_rollback": steps().find_map(|step| step.words.no_way_back.as_ref()),
            "pause": steps().rev().max_by_key(|step| step.impact().pause).and_then(|step| step.words.pause.as_ref()),
            "disruptions": steps().flat_map(|step| &step.impact().disruptions).collect::<BTreeSet<_>>(),
            "risks": risks.values().collect::<Vec<_>>(),
            "fatal_during": steps().flat_map(|step| &step.during).flat_map(|during| &during.fatal_hosts).collect::<BTreeSet<_>>(),
            "lowest_tolerance": column.lowest_tolerance(),
            "fewest_api_servers": column.fewest_api_servers(),
            "commands": commands,
            "seconds": seconds,
        })
    };
    table.columns.iter().zip(&durations.columns).map(column).collect()
}

pub fn frames(table: &Timetable<'_>) -> Vec<Value> {
    let frame = |frame: &FrameDocument| {
        let storage = frame.storage.iter().map(|storage| json!([storage.application, storage.there.len(), storage.volumes]));
        json!({
            "tolerance": frame.etcd.tolerance, "voters": frame.etcd.voters, "api_servers": frame.api_servers, "holders": frame.holders(),
            "nodes": frame.schedulable_nodes, "fatal": frame.fatal_hosts, "storage": storage.collect::<Vec<_>>(),
        })
    };
    table.frames().map(frame).collect()
}

/// Every step by its column, so that the script can mark a record and find the steps of a machine.
pub fn for_the_script(table: &Timetable<'_>, durations: &Durations) -> Vec<Value> {
    let column = |((column, seconds), moment): ((&Column<'_>, &Option<u64>), usize)| {
        let phase = &column.first.phase;
        let names: Vec<&str> = column.steps.iter().map(|step| step.id.split_once('/').map_or("", |(_, name)| name)).collect();
        // Most steps are called after their machine: to repeat it would double the page of a fleet.
        let others = column.steps.iter().enumerate().filter(|(_, step)| !is_called_after_its_machine(step));
        let machines: BTreeMap<usize, _> = others.map(|(index, step)| (index, &step.impact().machines)).collect();
        let lanes = table.lanes.iter().enumerate().filter(|(_, lane)| lane.cells.get(moment).and_then(|cell| cell.event()).is_some());
        json!({
            "phase": phase, "names": names, "machines": machines, "start": column.start, "period": column.period, "seconds": seconds,
            "lanes": lanes.map(|(index, _)| index).collect::<Vec<_>>(),
        })
    };
    table.columns.iter().zip(&durations.columns).zip(1..).map(column).collect()
}

/// Whether its id is `phase/machine`, with or without more behind it.
pub fn is_called_after_its_machine(step: &StepDocument) -> bool {
    matches!(step.impact().machines.as_slice(), [machine] if step.id.split('/').nth(1) == Some(machine))
}
