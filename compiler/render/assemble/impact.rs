//! What a step means for nodes and users, as far as action and ledger say it; and the schedule.
//!
//! What only a tool's commands cause is declared beside them, in the template of the step.

use super::Input;
use crate::format::{ChangeWindowDocument, Disruption, Impact, Pause, ScheduleDocument, StepDocument};
use crate::ir::{Action, HostAction, NodeChange, Row, Step};
use crate::model::{MachineName, Schedule};

pub fn impact(input: &Input<'_>, step: &Step, [before, row]: [&Row; 2], written: &StepDocument) -> Impact {
    let (migration, rows) = (input.migration, &input.ledger.rows);
    let usual = rows.first().into_iter().chain(rows.last()).map(|end| end.after.etcd_tolerance).min().unwrap_or(0);
    let is_drained = row.nodes.iter().any(|(node, change)| match change {
        NodeChange::Leaves => !migration.is_failed(node),
        NodeChange::Promoted => true,
        NodeChange::Joins | NodeChange::Demoted => false,
    });
    let holders = before.after.virtual_ip.iter().flat_map(|virtual_ip| &virtual_ip.possible_holders).map(MachineName::as_str);
    let mut disruptions = Disruption::in_row(holders, &written.after, written.during.as_ref());
    disruptions.extend(row.risks.iter().filter_map(|risk| Disruption::of_risk(risk)));
    disruptions.extend(is_drained.then_some(Disruption::PodsEvicted));
    disruptions.extend((!row.controllers_run).then_some(Disruption::SchedulingStopped));
    Impact {
        machines: step.action.machines().into_iter().map(ToString::to_string).collect(),
        joins: nodes(row, NodeChange::Joins),
        leaves: nodes(row, NodeChange::Leaves),
        installs: if let Action::Host(HostAction::Reinstall { os, .. }) = &step.action { Some(os.to_string()) } else { None },
        pause: Pause::by_the_ledger(&written.after, usual, row.controllers_run),
        disruptions,
        estimated_seconds: migration.schedule.estimate(step.id.as_str()).map(|seconds| seconds.0),
    }
}

pub fn nodes(row: &Row, wanted: NodeChange) -> Vec<String> {
    row.nodes.iter().filter(|(_, change)| *change == wanted).map(|(node, _)| node.to_string()).collect()
}

pub fn schedule(schedule: &Schedule) -> Option<ScheduleDocument> {
    let window = schedule.change_window.as_ref();
    (*schedule != Schedule::default()).then(|| ScheduleDocument {
        change_window: window.map(|window| ChangeWindowDocument { begins: window.begins.clone(), seconds: window.duration.0 }),
        estimated_seconds: schedule.estimates.iter().map(|(key, estimate)| (key.clone(), estimate.value.0)).collect(),
    })
}
