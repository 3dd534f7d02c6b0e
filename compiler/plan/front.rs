//! Load balancers and the virtual IP, where they follow each control plane: it gets clients when it serves, and loses them before it leaves.
//!
//! One that others manage follows each control plane in every distribution. Does not know why a control plane comes or goes.

use crate::ir::{Action, EndpointAction, Phase};
use crate::model::MachineName;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::rule::move_the_virtual_ip_to_another_network as other_network;
use crate::plan::rule::move_the_virtual_ip_to_those_who_serve as virtual_ip;
use crate::source::{Located, Place};

/// Where the steps stand, and the line of the spec that caused them.
pub struct Folder<'a> {
    pub phase: Phase,
    pub name: &'a str,
    pub because: &'a Place,
}

impl Folder<'_> {
    pub fn then(&self, draft: &mut Draft, step: &str, action: Action) {
        draft.then(self.phase, &format!("{}/{step}", self.name), action, self.because);
    }
}

pub fn after_it_has_joined(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    if change.migration.becomes_control_plane(&role.value) {
        follow(change, draft, &Folder { phase, name: &format!("{}.enter", role.value), because: &role.place }, &[]);
    }
}

pub fn before_it_leaves(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    let (migration, machine) = (change.migration, &role.value);
    if !migration.source.is_control_plane(machine) && !migration.becomes_control_plane(machine) {
        return;
    }
    let folder = Folder { phase, name: &format!("{machine}.withdraw"), because: &role.place };
    if migration.is_failed(machine) {
        route(change, draft, &folder, &[]);
    } else {
        follow(change, draft, &folder, std::slice::from_ref(machine));
    }
}

/// What no control plane has brought about: other candidates, other priorities, other machines for the load balancers.
pub fn settle(change: &Change<'_>, draft: &mut Draft) {
    let target = &change.migration.target;
    let folder = Folder { phase: Phase::SettleControlPlane, name: "virtual-ip", because: &target.place };
    follow(change, draft, &folder, &[]);
    if !change.migration.endpoint_follows_each_server() {
        return;
    }
    let order = |roles: &[Located<MachineName>]| roles.iter().map(|role| role.value.clone()).collect::<Vec<_>>();
    if order(&change.migration.source.virtual_ip) != order(&target.virtual_ip) {
        virtual_ip::give_priorities(change, draft, folder.phase);
    }
    let leaving = draft.standing().virtual_ip.iter().filter(|name| !target.is_virtual_ip_candidate(name)).cloned().collect();
    hand_over(change, draft, &folder, leaving);
}

/// Clients are led to all that serve but `leaving`, and whatever of the target can run by now is started.
pub fn follow(change: &Change<'_>, draft: &mut Draft, folder: &Folder<'_>, leaving: &[MachineName]) {
    if change.migration.endpoint_follows_each_server() {
        lead_clients(change, draft, folder, leaving);
    } else {
        route(change, draft, folder, leaving);
    }
}

fn lead_clients(change: &Change<'_>, draft: &mut Draft, folder: &Folder<'_>, leaving: &[MachineName]) {
    let migration = change.migration;
    let upstreams = route(change, draft, folder, leaving);
    let is_ready = |name: &&MachineName| upstreams.contains(name) || !migration.target.is_control_plane(name);
    for machine in migration.balancers(&migration.target).iter().map(|role| &role.value).filter(is_ready) {
        if !draft.balancers().contains_key(machine) {
            let action = Action::Endpoint(EndpointAction::StartLoadBalancer { machine: machine.clone(), upstreams: upstreams.clone() });
            folder.then(draft, &format!("{machine}.load-balancer"), action);
        }
    }
    for machine in migration.target.virtual_ip.iter().map(|role| &role.value).filter(is_ready) {
        if !draft.standing().virtual_ip.contains(machine) && !other_network::is_former(change, draft, machine) {
            virtual_ip::give_priorities(change, draft, folder.phase);
            let action = Action::Endpoint(EndpointAction::StartVirtualIp {
                machine: machine.clone(),
                priority: virtual_ip::final_priority(change, machine),
            });
            folder.then(draft, &format!("{machine}.virtual-ip"), action);
        }
    }
    let candidates = leaving.iter().filter(|name| draft.standing().virtual_ip.contains(name)).cloned().collect();
    hand_over(change, draft, folder, candidates);
}

/// Every load balancer that goes on leads to all that serve but `leaving`; answers these.
fn route(change: &Change<'_>, draft: &mut Draft, folder: &Folder<'_>, leaving: &[MachineName]) -> Vec<MachineName> {
    let upstreams: Vec<MachineName> = draft.standing().api.iter().filter(|name| !leaving.contains(name)).cloned().collect();
    let stale = draft.balancers().iter().filter(|(name, list)| !leaving.contains(name) && **list != upstreams);
    for machine in stale.map(|(name, _)| name.clone()).collect::<Vec<_>>() {
        let step = format!("{machine}.load-balancer");
        folder.then(draft, &step, Action::Endpoint(EndpointAction::ReconfigureLoadBalancer { machine, upstreams: upstreams.clone() }));
    }
    if change.migration.architecture().load_balancer_is_awaited() && draft.awaited() != upstreams {
        folder.then(draft, "load-balancer", Action::Endpoint(EndpointAction::AwaitLoadBalancer { upstreams: upstreams.clone() }));
    }
    upstreams
}

fn hand_over(change: &Change<'_>, draft: &mut Draft, folder: &Folder<'_>, leaving: Vec<MachineName>) {
    let (old, new): (Vec<_>, Vec<_>) = leaving.into_iter().partition(|name| other_network::is_former(change, draft, name));
    if !old.is_empty() {
        other_network::before_they_stop(change, draft, folder, &old);
    }
    for (step, leaving) in [("hand-over", new), ("old-virtual-ip", old)].into_iter().filter(|(_, leaving)| !leaving.is_empty()) {
        virtual_ip::give_priorities(change, draft, folder.phase);
        folder.then(draft, step, Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }));
    }
}
