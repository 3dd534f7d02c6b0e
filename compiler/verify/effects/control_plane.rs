//! What it does to a node to become a control plane, and to be none any more, moment by moment.
//!
//! Does not judge, and does not fail.

use super::Observer;
use crate::model::{JoinAddress, MachineName, Migration};
use crate::verify::scene::While;
use crate::verify::state::{NodeRole, State};

/// A node that was none joins; one that was a worker is drained first.
pub fn add(
    state: &mut State,
    machine: &MachineName,
    datastore: &[MachineName],
    cordoned: &[MachineName],
    migration: &Migration,
    observe: &mut Observer<'_>,
) {
    let endpoint = state.moving_endpoint.clone().map(JoinAddress::Machine);
    if state.nodes.get(machine).is_some() {
        cordoned.iter().chain(std::iter::once(machine)).for_each(|node| state.nodes.cordon(node, migration));
        observe(state, While("the node is drained", "排空节点"));
        state.storage.lose(machine);
        state.nodes.change_role(machine, NodeRole::ControlPlane, endpoint.as_ref(), migration);
    } else {
        state.nodes.register(machine, NodeRole::ControlPlane, endpoint.as_ref(), migration);
    }
    state.api.configure(machine, datastore);
}

/// The API server and what belongs to it end; the node goes on, and reaches the API as workers do.
pub fn demote(state: &mut State, machine: &MachineName, migration: &Migration, observe: &mut Observer<'_>) {
    state.api.remove(machine);
    // Without its API server keepalived's own check fails: it is a candidate no more.
    state.virtual_ip.stop(std::slice::from_ref(machine));
    state.balancers.remove(machine);
    observe(state, While("its API server is gone and the node does not use another one yet", "其 API server 已停止、节点尚未切换"));
    state.nodes.change_role(machine, NodeRole::Worker, Some(&migration.target.join_address.value), migration);
}

/// The API server reads it while it serves.
pub fn issue_certificate(state: &mut State, machine: &MachineName) {
    state.api.certify(machine);
    state.records.certified.insert(machine.clone());
}
