//! Adds the new control planes to the local proxies of the workers, before the first old control plane leaves.

use crate::ir::{Action, InventoryAction, Phase};
use crate::model::WorkerAccess;
use crate::plan::change::Change;
use crate::plan::draft::Draft;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let has_proxies = change.migration.architecture().worker_access() == WorkerAccess::OwnProxy;
    let old_one_leaves = change.control_plane.gone.iter().any(|entry| change.migration.source.is_control_plane(&entry.value));
    let joined = change.control_plane.joining.iter().find(|entry| draft.machines().has_joined(&entry.value));
    if let Some(first) = joined.filter(|_| has_proxies && old_one_leaves) {
        draft.then(Phase::RepointControlPlane, "inventory", Action::Inventory(InventoryAction::Apply), &first.place);
    }
}
