//! Before the virtual IP moves, every load balancer of the target leads to the API servers of the target, which all serve by now. Those of
//! control planes that leave are left as they are, and stop when the address has gone; where the address never was, nothing would stop
//! them before their machine's turn comes, so that they lead elsewhere until then.
//!
//! Where one control plane was all there was, its load balancer is told earlier: while its API server restarts, it must lead to the new ones.

use super::repoint_control_planes_before_members_leave as repoint;
use crate::ir::{Action, EndpointAction, Phase};
use crate::model::MachineName;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::source::Located;

const PHASE: Phase = Phase::StartLoadBalancers;

pub fn before_the_only_server_restarts(change: &Change<'_>, draft: &mut Draft) {
    if !is_early(change) {
        return;
    }
    for role in change.balancers.staying.iter().chain(&change.balancers.leaving) {
        let action =
            Action::Endpoint(EndpointAction::ReconfigureLoadBalancer { machine: role.value.clone(), upstreams: upstreams(change) });
        draft.then(Phase::RepointControlPlane, &format!("{}.load-balancer", role.value), action, &role.place);
    }
    await_others(change, draft, Phase::RepointControlPlane);
}

/// Whether the only control plane of the source stays and restarts, and others have joined.
fn is_early(change: &Change<'_>) -> bool {
    let servers = &change.control_plane;
    servers.staying.len() == 1 && servers.leaving.is_empty() && !servers.joining.is_empty() && repoint::is_needed(change)
}

fn await_others(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    if change.migration.architecture().load_balancer_is_awaited() {
        let action = Action::Endpoint(EndpointAction::AwaitLoadBalancer { upstreams: upstreams(change) });
        draft.then(phase, "cluster.load-balancer", action, &change.migration.target.join_address.place);
    }
}

fn upstreams(change: &Change<'_>) -> Vec<MachineName> {
    change.migration.target.control_plane.iter().map(|role| role.value.clone()).collect()
}

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    for role in &change.balancers.joining {
        if !draft.balancers().contains_key(&role.value) {
            let action = Action::Endpoint(EndpointAction::StartLoadBalancer { machine: role.value.clone(), upstreams: upstreams(change) });
            draft.then(PHASE, role.value.as_str(), action, &role.place);
        }
    }
    if change.control_plane.is_nothing() && !change.migration.unsettled || is_early(change) {
        return;
    }
    for role in change.balancers.staying.iter().copied().chain(those_that_go_on(change)) {
        let action =
            Action::Endpoint(EndpointAction::ReconfigureLoadBalancer { machine: role.value.clone(), upstreams: upstreams(change) });
        draft.then(PHASE, role.value.as_str(), action, &role.place);
    }
    await_others(change, draft, PHASE);
}

/// Control planes that leave later than another one, and were no candidates: no hand-over stops theirs. They leave in this order: nodes
/// that are removed, then nodes that stay as workers.
fn those_that_go_on<'m>(change: &'m Change<'_>) -> impl Iterator<Item = &'m Located<MachineName>> {
    let (source, target) = (&change.migration.source, &change.migration.target);
    let leaving = &change.control_plane.leaving;
    let removed = leaving.iter().copied().filter(|role| !target.is_node(&role.value));
    let in_order = removed.chain(change.demoted());
    let migration = change.migration;
    in_order.skip(1).filter(|role| !source.is_virtual_ip_candidate(&role.value) && migration.has_balancer(&role.value))
}
