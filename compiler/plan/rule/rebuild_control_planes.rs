//! Rebuilds etcd members and control planes, one at a time: workers that return as members, dedicated members, control planes. In each
//! group the first host of the inventory is last, when the installer can delegate to another one.

use crate::ir::Phase;
use crate::model::MachineName;
use crate::plan::change::{Change, Entry};
use crate::plan::draft::Draft;
use crate::plan::{lifecycle, nodes};

const PHASE: Phase = Phase::RebuildControlPlane;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    for entry in order(change).into_iter().filter(|entry| change.is_rebuilt_in_its_phase(&entry.value)) {
        lifecycle::rebuild(change, draft, PHASE, entry);
    }
    if change.workers_wait_for_successor() {
        nodes::add_workers(change, draft, PHASE);
        nodes::rebuild_workers(change, draft, PHASE);
    }
}

fn order<'m>(change: &Change<'m>) -> Vec<Entry<'m>> {
    let (migration, source) = (change.migration, &change.migration.source);
    let becomes_member = |name: &MachineName| !source.is_etcd_member(name) && migration.becomes_etcd_member(change.returning(name));
    let workers = change.workers.rebuilt.iter().copied().filter(|entry| becomes_member(&entry.value));
    let members = change.etcd.rebuilt.iter().copied().filter(|entry| !source.is_control_plane(&entry.value));
    let mut servers: Vec<_> = members.chain(change.control_plane.rebuilt.iter().copied()).collect();
    servers.sort_by_key(|entry| {
        let is_control_plane = source.is_control_plane(&entry.value);
        let hosts = if is_control_plane { &source.control_plane } else { &source.etcd };
        (is_demoted(change, &entry.value), is_control_plane, hosts.first().is_some_and(|first| first.value == entry.value))
    });
    workers.chain(servers).collect()
}

/// A control plane that becomes a worker serves while those that remain are away. One that is only reinstalled keeps its turn.
fn is_demoted(change: &Change<'_>, machine: &MachineName) -> bool {
    let migration = change.migration;
    let loses_its_role = migration.source.is_control_plane(machine) && !migration.target.is_control_plane(change.returning(machine));
    migration.architecture().has_inventory() && loses_its_role && !migration.is_reinstalled_in_place(machine)
}
