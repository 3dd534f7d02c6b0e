//! Keeps the clients of an external etcd away from a member that is rebuilt: a learner refuses their requests, and another machine may
//! get its address.

use super::change::{Change, Entry};
use super::draft::{Draft, StepGroup};
use super::members::endpoints;
use crate::ir::{Action, ConfigAction, NodeAction, Phase};
use crate::model::MachineName;

/// Restarts each API server that connects to the member with the other members, then the pod network. An API server on the same machine
/// is left alone if that machine is about to be rebuilt. In a plan that rebuilds no member, earlier rules have repointed all clients.
pub fn repoint_away_from(change: &Change<'_>, draft: &mut Draft, phase: Phase, member: Entry<'_>) {
    if !change.rebuilds_external_members() {
        return;
    }
    let group = StepGroup { phase, name: &format!("{}.etcd-clients", member.value), because: &member.place };
    let datastore = endpoints(change, draft, Some(&member.value));
    let stops_first = |server: &MachineName| *server == member.value && change.returns(server);
    let servers = draft.etcd_clients().api_servers.iter().filter(|(server, list)| list.contains(&member.value) && !stops_first(server));
    for machine in servers.map(|(server, _)| server.clone()).collect::<Vec<_>>() {
        let step = machine.to_string();
        group.then(draft, &step, Action::Node(NodeAction::RepointControlPlane { machine, datastore: datastore.clone() }));
    }
    if draft.etcd_clients().pod_network.contains(&member.value) {
        group.then(draft, "network", Action::Config(ConfigAction::RepointNetwork { datastore }));
    }
}

/// Whether a client with this list needs the members of the target at the end of the plan.
pub fn is_stale(change: &Change<'_>, list: &[MachineName]) -> bool {
    let target = &change.migration.target;
    change.rebuilds_external_members() && (list.len() != target.etcd.len() || !list.iter().all(|name| target.is_etcd_member(name)))
}
