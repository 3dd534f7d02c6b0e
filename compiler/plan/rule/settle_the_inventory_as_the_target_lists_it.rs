//! In the end the installer's list has the target's order, every proxy and API server knows who is there and nobody else, the
//! operator's commands use the target's address, and the members of etcd hold the same data.

use crate::ir::{Action, EtcdAction, HostAction, InventoryAction, NodeAction, Phase};
use crate::model::{MachineName, WorkerAccess};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::source::Located;

const PHASE: Phase = Phase::SettleControlPlane;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let target = &change.migration.target;
    let names = |roles: &[Located<MachineName>]| roles.iter().map(|role| role.value.clone()).collect::<Vec<_>>();
    let (control_plane, etcd) = (names(&target.control_plane), names(&target.etcd));
    let inventory = &draft.standing().inventory;
    let has_inventory = change.migration.architecture().has_inventory();
    if has_inventory && (inventory.control_plane != control_plane || inventory.etcd != etcd) {
        draft.then(PHASE, "order", Action::Inventory(InventoryAction::Reorder { control_plane, etcd }), &target.place);
    }
    let members_change = change.others_serve() || change.migration.unsettled;
    // One that failed and has come back is the same machine, and was unknown to the workers' proxies meanwhile.
    let has_untold = change.migration.architecture().worker_access() == WorkerAccess::OwnProxy && draft.untold().next().is_some();
    if has_inventory && (members_change || has_untold) {
        draft.then(PHASE, "inventory", Action::Inventory(InventoryAction::Apply), &target.place);
    }
    let join = &target.join_address;
    if *draft.workstation() != join.value {
        draft.then(PHASE, "workstation", Action::Host(HostAction::RepointWorkstation { join: join.value.clone() }), &join.place);
    }
    for worker in unsettled_workers(change, draft) {
        let action = Action::Node(NodeAction::RepointWorker { machine: worker.value.clone(), join: join.value.clone() });
        draft.then(PHASE, worker.value.as_str(), action, &join.place);
    }
    let (Some(member), rebuilt) = (target.etcd.first(), !change.etcd.rebuilt.is_empty()) else { return };
    if (members_change || rebuilt) && change.migration.architecture().reaches_etcd() {
        draft.then(Phase::SettleEtcd, "etcd", Action::Etcd(EtcdAction::Verify { member: member.value.clone() }), &member.place);
    }
}

fn unsettled_workers<'m>(change: &Change<'m>, draft: &Draft) -> Vec<&'m Located<MachineName>> {
    let migration = change.migration;
    if migration.architecture().worker_access() != WorkerAccess::JoinAddress {
        return Vec::new();
    }
    let is_listed_apart = |name| migration.predecessor(name).is_some() || migration.rejoins_in_another_role(name);
    let others = migration.target.workers.iter().filter(|worker| is_listed_apart(&worker.value));
    let workers = change.workers.staying.iter().chain(&change.workers.joining).copied().chain(others);
    workers.filter(|worker| migration.target.is_node(&worker.value) && draft.worker_addresses().must_settle(&worker.value)).collect()
}
