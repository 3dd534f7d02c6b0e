//! Nodes are drained before they stop: workers first, then control planes one at a time in the source's order.

use indexmap::IndexSet;

use crate::ir::{Action, NodeAction, Phase};
use crate::model::{MachineName, Order, Policy};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::volumes::clear;
use crate::plan::waves::{Waves, Work};
use crate::source::Located;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let workers = match change.migration.policy.order.value {
        Order::AddThenRemove => change.workers.leaving.as_slice(),
        Order::RemoveThenAdd => &[],
    };
    let stays = |role: &Located<MachineName>| change.migration.target.is_node(&role.value);
    let control_planes: Vec<_> = change.control_plane.leaving.iter().copied().filter(|role| !stays(role)).collect();
    remove(change, draft, Phase::RemoveNodes, &[workers, &control_planes].concat(), &[]);
}

/// So many of the nodes that leave take no pods while one of them is drained; not all, so that the plan of a fleet does not name
/// every node in every step.
pub const CORDONED: usize = Policy::LARGEST_WAVE;

/// Those that leave in a later phase take no pods of theirs either.
pub fn remove(change: &Change<'_>, draft: &mut Draft, phase: Phase, leaving: &[&Located<MachineName>], later: &[&Located<MachineName>]) {
    let waves = Waves::of(change, draft, phase, Work::Leave, leaving);
    let order: IndexSet<&MachineName> = waves.workers().chain(waves.alone.iter().chain(later).copied()).map(|role| &role.value).collect();
    waves.add_all(draft, &|draft, role| {
        clear(change, draft, phase, &role.value, &format!("{}.volumes", role.value));
        let first = draft.wave().and_then(<[_]>::first).unwrap_or(&role.value);
        let cordoned = order.iter().skip(order.get_index_of(first).unwrap_or(0)).take(CORDONED).copied().cloned().collect();
        let action = Action::Node(NodeAction::Remove { machine: role.value.clone(), cordoned });
        draft.then(phase, role.value.as_str(), action, &role.place);
    });
}
