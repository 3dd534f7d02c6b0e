//! Under `removeThenAdd`, removes the old workers before new ones join: for racks, addresses or licenses without room for both.

use crate::ir::Phase;
use crate::model::Order;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::nodes;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if change.migration.policy.order.value != Order::RemoveThenAdd {
        return;
    }
    let mut leaving = change.changed_as_workers(&change.workers.leaving);
    leaving.retain(|entry| change.migration.source.is_node(&entry.value));
    // If no node of the source stays, the old control planes remain schedulable: no other node is certain to have room.
    let no_node_stays = change.workers.staying.is_empty() && change.control_plane.staying.is_empty();
    let later = if no_node_stays { &[] } else { change.control_plane.leaving.as_slice() };
    nodes::remove(change, draft, Phase::RemoveWorkersFirst, &leaving, later);
}
