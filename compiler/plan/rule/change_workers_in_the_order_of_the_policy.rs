//! Workers join, and under `removeThenAdd` the old ones leave before: for teams whose racks, addresses or licences have
//! no room for both. Those that help out join first in either case.

use crate::ir::Phase;
use crate::model::Order;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::rule::rebuild_machines_one_by_one_and_the_first_last::workers_wait;
use crate::plan::together::{join_workers, remove_workers};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    match change.migration.policy.order.value {
        Order::AddThenRemove => {}
        Order::RemoveThenAdd => {
            let mut leaving = change.only_workers(&change.workers.leaving);
            leaving.retain(|role| change.migration.source.is_node(&role.value));
            remove_workers(change, draft, Phase::RemoveWorkersFirst, &leaving);
        }
    }
    if !workers_wait(change) {
        join_workers(change, draft, Phase::AddWorkers);
    }
}
