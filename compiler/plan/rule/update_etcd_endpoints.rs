//! Restarts the API servers that stay with the members of an external etcd that stay, one at a time, before the first old member leaves.
//! The same restart gives them a certificate for a new virtual IP.

use crate::ir::{Action, NodeAction, Phase};
use crate::model::MachineName;
use crate::plan::change::{Change, Entry, names};
use crate::plan::datastore::is_stale;
use crate::plan::draft::Draft;
use crate::plan::members::{endpoints, has_late_joins};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if change.api_servers_restart() {
        let datastore = endpoints(change, draft, None);
        change.control_plane.staying.iter().for_each(|entry| restart(draft, Phase::RepointControlPlane, entry, &datastore));
    }
}

/// If members have joined since, every API server gets the full list. The holder of the virtual IP is last, so the address moves once.
pub fn finalize(change: &Change<'_>, draft: &mut Draft) {
    let target = &change.migration.target;
    let (datastore, holder) = (names(&target.etcd), target.virtual_ip.first().map(|entry| &entry.value));
    let lacks_members =
        |name| has_late_joins(change) || draft.etcd_clients().api_servers.get(name).is_some_and(|list| is_stale(change, list));
    let servers = target.control_plane.iter().filter(|entry| lacks_members(&entry.value));
    let (last, first): (Vec<_>, Vec<_>) = servers.partition(|entry| Some(&entry.value) == holder);
    first.into_iter().chain(last).for_each(|entry| restart(draft, Phase::SettleControlPlane, entry, &datastore));
}

fn restart(draft: &mut Draft, phase: Phase, entry: Entry<'_>, datastore: &[MachineName]) {
    let action = Action::Node(NodeAction::RepointControlPlane { machine: entry.value.clone(), datastore: datastore.to_vec() });
    draft.then(phase, entry.value.as_str(), action, &entry.place);
}
