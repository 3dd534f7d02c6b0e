//! At most `maxUnavailable` workers have left and not yet joined again, in a wave or outside of one.
//!
//! A worker that leaves for good does not count after its step, and neither does one that has failed.

use std::collections::BTreeMap;

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, NodeAction, Step};
use crate::model::MachineName;
use crate::verify::scene::{Report, Whole, listed};

pub fn check(whole: &Whole<'_>, report: &mut Report) {
    let (migration, steps) = (whole.migration, &whole.plan.steps);
    let last_join: BTreeMap<_, _> = steps.iter().enumerate().filter_map(|(index, step)| Some((joining(step)?, index))).collect();
    let is_running_worker =
        |name: &&MachineName| migration.source.is_node(name) && !migration.source.is_control_plane(name) && !migration.is_failed(name);
    // By the machine that joins in its place: itself, or its successor.
    let mut away = BTreeMap::new();
    for (index, step) in steps.iter().enumerate() {
        if let Some(machine) = joining(step) {
            away.remove(machine);
        }
        let Some(worker) = leaving(step).filter(is_running_worker) else { continue };
        let returning = migration.successor(worker).unwrap_or(worker);
        away.insert(returning, worker);
        let most = migration.policy.max_unavailable;
        if away.len() > most {
            let text = format!("expected at most {most} unavailable workers (`maxUnavailable`), found {}", listed(away.values().copied()));
            report.at_index(index, "unavailable", Diagnostic::new(Code::V506, step.because.span, text).at_step(step.id.as_str()));
        }
        if last_join.get(returning).is_none_or(|join| *join < index) {
            away.remove(returning);
        }
    }
}

fn joining(step: &Step) -> Option<&MachineName> {
    let Action::Node(NodeAction::Join { machine, .. } | NodeAction::AddWorker { machine, .. }) = &step.action else { return None };
    Some(machine)
}

fn leaving(step: &Step) -> Option<&MachineName> {
    let Action::Node(NodeAction::Leave { machine, .. } | NodeAction::Remove { machine, .. }) = &step.action else { return None };
    Some(machine)
}
