//! Writes the address of a server that stays into the configuration of each server, before the first old one leaves. A server that
//! starts without its data and with the address of a removed server waits forever, or creates a new cluster.

use crate::ir::{Action, NodeAction, Phase, Step};
use crate::model::{JoinAddress, MachineName, Migration};
use crate::plan::change::{Change, Entry};
use crate::plan::draft::Draft;

/// Where the certificate must cover a new virtual IP, the servers are restarted for that, one at a time.
pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if change.migration.architecture().servers_find_each_other() {
        return;
    }
    for entry in running(draft, change.control_plane.staying.iter().copied()) {
        if change.virtual_ip_is_new() {
            let action = NodeAction::RepointControlPlane { machine: entry.value.clone(), datastore: vec![entry.value.clone()] };
            draft.then(Phase::RepointControlPlane, entry.value.as_str(), Action::Node(action), &entry.place);
        } else if !change.control_plane.gone.is_empty() || change.migration.unsettled {
            rewrite(change, draft, Phase::RepointControlPlane, entry);
        }
    }
}

/// The servers for which no other server of the target was running before.
pub fn finalize(change: &Change<'_>, draft: &mut Draft) {
    if !change.an_api_address_ends() || change.migration.architecture().servers_find_each_other() {
        return;
    }
    for entry in running(draft, change.migration.target.control_plane.iter()) {
        if !has_final_address(change.migration, draft, &entry.value) {
            rewrite(change, draft, Phase::SettleControlPlane, entry);
        }
    }
}

fn running<'m>(draft: &Draft, servers: impl Iterator<Item = Entry<'m>>) -> Vec<Entry<'m>> {
    servers.filter(|entry| draft.standing().api.contains(&entry.value)).collect()
}

fn rewrite(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>) {
    if let Some(join) = join_address(change, draft, &entry.value) {
        let action = Action::Node(NodeAction::RewriteServerConfig { machine: entry.value.clone(), join });
        draft.then(phase, entry.value.as_str(), action, &entry.place);
    }
}

/// The join address of the target, unless that is the server itself or has not joined yet.
fn join_address(change: &Change<'_>, draft: &Draft, server: &MachineName) -> Option<JoinAddress> {
    let target = &change.migration.target;
    let is_usable = |name: &&MachineName| *name != server && draft.standing().api.contains(name);
    match &target.join_address.value {
        JoinAddress::Machine(name) if !is_usable(&name) => {
            target.control_plane.iter().map(|entry| &entry.value).find(is_usable).cloned().map(JoinAddress::Machine)
        }
        join => Some(join.clone()),
    }
}

/// Whether a step has given the server an address of the target. Steps before a server has changed its address do not count.
fn has_final_address(migration: &Migration, draft: &Draft, server: &MachineName) -> bool {
    let readdresses_a_server = |step: &Step| {
        step.action.readdressed().is_some_and(|name| migration.changes_address(name) && migration.source.is_control_plane(name))
    };
    let writes_the_address = |step: &Step| match &step.action {
        Action::Node(NodeAction::RewriteServerConfig { machine, .. } | NodeAction::RepointControlPlane { machine, .. }) => {
            machine == server
        }
        Action::Node(NodeAction::Join { machine, .. }) if machine == server => {
            !step.standing.virtual_ip.is_empty() || step.standing.api.iter().any(|name| migration.target.is_control_plane(name))
        }
        _ => false,
    };
    draft.steps().iter().rev().take_while(|step| !readdresses_a_server(step)).any(writes_the_address)
}
