//! Gives the inventory the order of the target, and applies it, so that every proxy and API server has the final machines.

use crate::ir::{Action, InventoryAction, Phase};
use crate::model::WorkerAccess;
use crate::plan::change::{Change, names};
use crate::plan::draft::{Draft, StepGroup};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let (migration, target) = (change.migration, &change.migration.target);
    let group = StepGroup { phase: Phase::SettleControlPlane, name: "", because: &target.place };
    let (control_plane, etcd, inventory) = (names(&target.control_plane), names(&target.etcd), &draft.standing().inventory);
    if inventory.control_plane != control_plane || inventory.etcd != etcd {
        group.then(draft, "order", Action::Inventory(InventoryAction::Reorder { control_plane, etcd }));
    }
    // A failed control plane that has returned is the same machine, but the proxies have lost it meanwhile.
    let has_proxies = migration.architecture().worker_access() == WorkerAccess::OwnProxy;
    let proxies_are_stale = has_proxies && draft.clients().missing_upstreams(draft.standing()).next().is_some();
    if change.others_serve() || migration.unsettled || proxies_are_stale {
        group.then(draft, "inventory", Action::Inventory(InventoryAction::Apply));
    }
}
