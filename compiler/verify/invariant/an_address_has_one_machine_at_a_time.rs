//! An address has one machine at a time, and changes its machine only while nothing in the cluster uses it.
//!
//! The state lists machines by name. An entry from before the change would stand for the old address, and a command for a predecessor
//! would run on its successor.

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, EtcdAction, HostAction, NodeAction};
use crate::model::{JoinAddress, MachineName};
use crate::verify::scene::{Report, Scene, Whole};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let (action, migration) = (&scene.step.action, scene.migration);
    let moved = action.readdressed().filter(|name| migration.changes_address(name) && migration.in_place().is_none());
    let replaced = if let Action::Host(HostAction::TakeOverAddress { machine }) = action { migration.predecessor(machine) } else { None };
    if let Some((machine, user)) = moved.or(replaced).and_then(|machine| Some((machine, user_of(scene, machine)?))) {
        let text = format!("expected the address of {machine} to be unused before it changes; found it in {user}");
        report.at(scene, machine.as_str(), scene.finding(Code::V101, text));
    }
    for machine in action.machines() {
        if let Some(text) = is_elsewhere(scene, machine) {
            report.at(scene, format!("address of {machine}"), scene.finding(Code::V405, text));
        }
    }
}

/// What still has the address of the machine.
fn user_of(scene: &Scene<'_>, machine: &MachineName) -> Option<&'static str> {
    let state = scene.state;
    // An installer rewrites the etcd endpoints when the machine joins. Until then no member responds at the old address.
    let are_rewritten = scene.migration.architecture().has_inventory();
    let is_endpoint = !are_rewritten && state.api.iter().any(|(_, server)| server.datastore.contains(machine));
    let users = [
        (state.role_of(machine).is_some(), "the cluster, where the machine has a role"),
        (state.balancers.iter().any(|(name, upstreams)| name == machine || upstreams.contains(machine)), "a load balancer"),
        (state.awaited.iter().flatten().any(|name| name == machine), "the external load balancer"),
        (is_endpoint, "the etcd endpoints of an API server"),
        (state.installer.inventory.machines().any(|name| name == machine), "the inventory"),
        (state.installer.bootstrap.as_ref() == Some(machine), "cluster-info"),
    ];
    // A client of a failed machine has found another server by itself.
    let is_joined = state.is_used(&JoinAddress::Machine(machine.clone())) && !state.records.fenced.contains(machine);
    users.into_iter().find_map(|(holds, user)| holds.then_some(user)).or(is_joined.then_some("the configuration of a client"))
}

/// Why the step would not find the machine at the address that it expects.
fn is_elsewhere(scene: &Scene<'_>, machine: &MachineName) -> Option<String> {
    let (action, migration, arrived) = (&scene.step.action, scene.migration, &scene.state.records.readdressed);
    if let Some(successor) = migration.successor(machine).filter(|name| arrived.contains(*name)) {
        return Some(format!("expected no step for {machine} after {successor} has taken over its address; found one"));
    }
    let waits = match action {
        Action::Host(HostAction::TakeOverAddress { .. }) => false,
        Action::Node(NodeAction::Join { .. } | NodeAction::AddWorker { .. } | NodeAction::AddControlPlane { .. })
        | Action::Etcd(EtcdAction::AddMember { .. })
            if migration.changes_address(machine) =>
        {
            true
        }
        _ => migration.predecessor(machine).is_some(),
    };
    (waits && !arrived.contains(machine)).then(|| format!("expected {machine} to have its new address before this step; it has not"))
}

pub fn check_the_end(whole: &Whole<'_>, report: &mut Report) {
    for machine in whole.migration.machines.values().filter(|machine| !whole.end.records.readdressed.contains(&machine.name)) {
        if let Some(address) = &machine.new_address {
            let text = format!("expected {} to have the address {}; it keeps {}", machine.name, address.value, machine.address);
            report.whole(format!("address of {}", machine.name), Diagnostic::new(Code::V501, address.place.span, text));
        }
    }
}
