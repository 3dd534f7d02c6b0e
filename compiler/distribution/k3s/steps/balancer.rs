//! Where nodes join: whom a running node asks, and who knows the addresses at which it may. Does not know what a node is told.

use std::collections::BTreeSet;

use crate::distribution::k3s::model::K3s;
use crate::ir::{Action, NodeAction, Step};
use crate::lower::moment::{Moment, row};
use crate::model::{JoinAddress, Machine, MachineName, Migration};

/// Agents that stay, and are asked before anything changes.
pub struct Agents<'m> {
    pub machines: Vec<&'m Machine>,
    /// Whether they are given another address later, and their configuration with it. The others are only asked where they join.
    pub are_repointed: bool,
}

impl<'m> Agents<'m> {
    pub fn of(moment: &Moment<'m>, k3s: &K3s) -> Self {
        let migration = moment.migration;
        let named =
            |step: &'m Step| if let Action::Node(NodeAction::RepointWorker { machine, .. }) = &step.action { Some(machine) } else { None };
        // One that joins first is no agent yet, and gets its configuration from this plan.
        let is_agent_today = |name: &&MachineName| {
            let source = &migration.source;
            source.is_node(name) && !source.is_control_plane(name) && !migration.is_failed(name) && !migration.is_rebuilt(name)
        };
        let repointed: BTreeSet<&MachineName> = moment.later.iter().filter_map(named).filter(is_agent_today).collect();
        let a_server_leaves = migration.loses_an_api_address();
        let stays = |name: &MachineName| {
            migration.target.is_node(name) && !migration.is_failed(name) && !migration.is_rebuilt(name) && migration.becomes_worker(name)
        };
        let are_repointed = !repointed.is_empty();
        let is_asked = |machine: &&Machine| match are_repointed {
            true => repointed.contains(&machine.name),
            false => a_server_leaves && k3s.ocboot.is_none() && migration.source.is_worker(&machine.name) && stays(&machine.name),
        };
        Self { machines: migration.machines.values().filter(is_asked).collect(), are_repointed }
    }
}

/// The rows of the agents that are models: their settings must be in the spec, from which the new ones get theirs.
pub(super) fn agent_models(migration: &Migration) -> Vec<String> {
    let models: BTreeSet<&MachineName> = migration.models().values().filter(|name| migration.source.is_worker(name)).collect();
    models.into_iter().filter_map(|name| Some(format!("{name} {}", row(migration.machines.get(name)?)))).collect()
}

/// For `k3s_compare_settings`: the nodes that join again, and the servers that are replaced.
pub(super) fn modes(migration: &Migration) -> Vec<String> {
    let mode = |(name, model): (&MachineName, &MachineName)| match name == model {
        true if migration.changes_address(name) => Some(format!("mode {name} moves")),
        true => Some(format!("mode {name} rejoins")),
        false => (migration.source.is_control_plane(model) && !migration.target.is_control_plane(model))
            .then(|| format!("mode {model} replaced")),
    };
    migration.models().iter().filter_map(mode).collect::<BTreeSet<_>>().into_iter().collect()
}

/// Names and addresses at which a node may join, today or when it is asked again later in the plan: those of every server, as long as whoever asks at one
/// that leaves is led to another.
pub fn known(moment: &Moment<'_>, are_repointed: bool) -> Vec<String> {
    let migration = moment.migration;
    let servers = migration.source.control_plane.iter().chain(&migration.target.control_plane).chain(&migration.temporary.control_plane);
    let outlive = servers.map(|role| &role.value).filter(|name| are_repointed || !migration.gives_up_api_address(name));
    let outlive: BTreeSet<&MachineName> = outlive.collect();
    let machines = outlive.into_iter().filter_map(|name| migration.machines.get(name));
    let of_machines = machines.flat_map(|machine| {
        [machine.name.to_string(), machine.address.to_string()]
            .into_iter()
            .chain(machine.new_address.as_ref().map(|new| new.value.to_string()))
    });
    let in_front = [JoinAddress::VirtualIp, JoinAddress::LoadBalancer].into_iter().filter_map(|join| moment.join_host(&join));
    of_machines.chain(in_front).collect()
}
