//! With an external etcd, gives every load balancer of the target the API servers of the target, before the virtual IP moves.
//!
//! The load balancer of a candidate that leaves stops with the hand-over. That of any other control plane runs until its removal.

use crate::ir::{Action, EndpointAction, Phase};
use crate::plan::change::{Change, Entry, names};
use crate::plan::draft::Draft;

/// If the only API server of the source restarts, its load balancer needs the new API servers before that.
pub fn before_restart(change: &Change<'_>, draft: &mut Draft) {
    if restarts_the_only_server(change) && !change.updates_endpoint_per_machine() {
        let running = change.balancers.staying.iter().chain(&change.balancers.leaving).copied();
        reconfigure(change, draft, Phase::RepointControlPlane, running, ".load-balancer");
    }
}

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if change.updates_endpoint_per_machine() {
        return;
    }
    for entry in &change.balancers.joining {
        if !draft.load_balancers().runs_on(&entry.value) {
            let upstreams = names(&change.migration.target.control_plane);
            let action = Action::Endpoint(EndpointAction::StartLoadBalancer { machine: entry.value.clone(), upstreams });
            draft.then(Phase::StartLoadBalancers, entry.value.as_str(), action, &entry.place);
        }
    }
    if (!change.control_plane.is_nothing() || change.migration.unsettled) && !restarts_the_only_server(change) {
        let running = change.balancers.staying.iter().copied().chain(outliving_an_upstream(change));
        reconfigure(change, draft, Phase::StartLoadBalancers, running, "");
    }
}

fn restarts_the_only_server(change: &Change<'_>) -> bool {
    let servers = &change.control_plane;
    servers.staying.len() == 1 && servers.leaving.is_empty() && !servers.joining.is_empty() && change.api_servers_restart()
}

fn reconfigure<'m>(change: &Change<'m>, draft: &mut Draft, phase: Phase, machines: impl Iterator<Item = Entry<'m>>, suffix: &str) {
    let (target, upstreams) = (&change.migration.target, names(&change.migration.target.control_plane));
    for entry in machines {
        let action = EndpointAction::ReconfigureLoadBalancer { machine: entry.value.clone(), upstreams: upstreams.clone() };
        draft.then(phase, &format!("{}{suffix}", entry.value), Action::Endpoint(action), &entry.place);
    }
    if change.migration.architecture().load_balancer_is_awaited() {
        let action = Action::Endpoint(EndpointAction::AwaitLoadBalancer { upstreams });
        draft.then(phase, "cluster.load-balancer", action, &target.join_address.place);
    }
}

/// The control planes with a load balancer that are no candidates, and leave after another one. Removals come before demotions.
fn outliving_an_upstream<'m>(change: &Change<'m>) -> impl Iterator<Item = Entry<'m>> {
    let migration = change.migration;
    let in_order = change.removed_control_planes().chain(change.demoted());
    in_order.skip(1).filter(|entry| !migration.source.is_virtual_ip_candidate(&entry.value) && migration.has_balancer(&entry.value))
}
