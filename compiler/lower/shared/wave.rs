//! The values for the drain of a node whose wave has other workers.

use serde_json::{Value, json};

use crate::ir::{Action, NodeAction};
use crate::lower::moment::Moment;

/// A PodDisruptionBudget may let the pods of the wave move only one after the other.
const SECONDS_FOR_EACH_OTHER_WORKER: usize = 60;

/// Null for every other step.
pub fn values(moment: &Moment<'_>) -> Value {
    let Action::Node(NodeAction::Remove { machine, .. } | NodeAction::Leave { machine, .. }) = &moment.step.action else {
        return Value::Null;
    };
    let Some(wave) = moment.step.parallel_wave() else { return Value::Null };
    json!({
        "number": wave.number,
        "workers": wave.workers,
        "is_one_operation": moment.step.operated().len() > 1,
        "begins_here": wave.workers.first() == Some(machine),
        "more_seconds": (wave.workers.len() - 1) * SECONDS_FOR_EACH_OTHER_WORKER,
        "spare_nodes": usize::from(!moment.row.risks.iter().any(|risk| risk == "no-room-for-pods")),
    })
}
