//! The cluster after some steps of a plan, as the source of a new spec says it: who has which role, and how clients reach the API.
//!
//! Takes from the simulation what a spec has words for; `compare` says what it has none for. Does not know how a spec is written.

mod compare;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use crate::ir::{Action, ConfigAction, CutoverAction, EtcdAction, Frame, NodeAction};
use crate::model::{JoinAddress, Label, MachineName, Migration, ObjectName, OperatingSystem, VirtualIp};
use crate::source::Located;
use crate::verify::effects;
use crate::verify::moments::{Exposed, frame};
use crate::verify::state::{NodeRole, Published, Serving, State};

pub use compare::{Comparison, Obstacle};

/// The cluster when these steps have been carried out.
#[derive(Debug, Clone)]
pub struct Reached<'m> {
    migration: &'m Migration,
    state: State,
    dns_is_rolled: bool,
    is_published: bool,
    joined: BTreeSet<MachineName>,
}

/// Carries out the actions from the source on. Does not judge them: they belong to a plan that was judged.
pub fn reached<'m, 'a>(migration: &'m Migration, actions: impl IntoIterator<Item = &'a Action>) -> Reached<'m> {
    let mut reached =
        Reached { migration, state: State::source(migration), dns_is_rolled: false, is_published: false, joined: BTreeSet::new() };
    for action in actions {
        reached.dns_is_rolled |= matches!(action, Action::Cutover(CutoverAction::RollDns { .. }));
        reached.is_published |= matches!(action, Action::Config(ConfigAction::PublishControlPlane { .. }));
        if let Action::Node(
            NodeAction::Join { machine, .. } | NodeAction::AddWorker { machine, .. } | NodeAction::AddControlPlane { machine, .. },
        )
        | Action::Etcd(EtcdAction::AddMember { machine, .. }) = action
        {
            reached.joined.insert(machine.clone());
        }
        effects::apply(action, &mut reached.state, migration, &mut |_, _| {});
    }
    reached
}

/// Who has which role.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Roles {
    pub control_plane: Vec<MachineName>,
    pub workers: Vec<MachineName>,
    pub etcd: Vec<MachineName>,
    /// The one with the highest priority first, as far as priorities are known.
    pub virtual_ip: Vec<MachineName>,
}

impl Reached<'_> {
    /// Where an installer keeps a list, its order has a meaning, and is kept. Elsewhere those of the source come first.
    pub fn roles(&self) -> Roles {
        let inventory = &self.state.installer.inventory;
        let listed = |group: &[MachineName], there: Vec<MachineName>| {
            let order: BTreeMap<&MachineName, usize> = group.iter().zip(0..).collect();
            let (mut first, last): (Vec<_>, Vec<_>) = there.into_iter().partition(|name| order.contains_key(name));
            first.sort_by_key(|name| order.get(name).copied());
            first.into_iter().chain(last).collect::<Vec<_>>()
        };
        let members = self.state.etcd.voters().chain(self.state.etcd.learners()).cloned().collect();
        Roles {
            control_plane: listed(&inventory.control_plane, self.servers()),
            workers: listed(&inventory.workers.to_vec(), self.workers()),
            etcd: listed(&inventory.etcd, members),
            virtual_ip: self.candidates(),
        }
    }

    /// One that has stopped for good is still known to clients that look for another, and nothing else.
    fn servers(&self) -> Vec<MachineName> {
        self.state.api.iter().filter(|(_, server)| server.serving != Serving::Stopped).map(|(name, _)| name.clone()).collect()
    }

    fn workers(&self) -> Vec<MachineName> {
        let Migration { source, target, temporary, .. } = self.migration;
        let is_worker = |name: &MachineName| self.state.nodes.get(name).is_some_and(|node| node.role == NodeRole::Worker);
        let known = source.workers.iter().chain(&target.workers).chain(&temporary.workers).chain(&source.control_plane);
        let mut seen = BTreeSet::new();
        known.map(|role| &role.value).filter(|name| is_worker(name) && seen.insert(*name)).cloned().collect()
    }

    /// One that has failed is a candidate still, until it is removed.
    fn candidates(&self) -> Vec<MachineName> {
        let running = &self.state.virtual_ip.candidates;
        let is_silent = |name: &MachineName| self.migration.is_failed(name) && self.state.api.get(name).is_some();
        let source = &self.migration.source.virtual_ip;
        let of_source = source.iter().map(|role| &role.value).filter(|name| running.contains_key(*name) || is_silent(name));
        let newcomers = running.keys().filter(|name| !source.iter().any(|role| role.value == **name));
        let mut candidates: Vec<MachineName> = of_source.chain(newcomers).cloned().collect();
        if self.state.virtual_ip.planned {
            // A stable sort: of equals the order of the spec is kept.
            candidates.sort_by_key(|name| Reverse(self.priority(name)));
        }
        candidates
    }

    /// The machines on which a load balancer runs.
    pub(crate) fn balancers(&self) -> impl Iterator<Item = &MachineName> {
        self.state.balancers.iter().map(|(name, _)| name)
    }

    /// The priority of a candidate, where it is known.
    pub fn priority(&self, candidate: &MachineName) -> Option<u8> {
        let declared = || self.migration.cluster.virtual_ip.as_ref()?.source_priorities.get(candidate).copied();
        match self.state.virtual_ip.candidates.get(candidate) {
            Some(running) => running.priority,
            None => declared(),
        }
    }

    /// Where clients reach the API. While some of them use the address of the target already, it is that of the others: the new plan gives
    /// every client the target's address again.
    pub fn join_address(&self) -> &JoinAddress {
        let target = &self.migration.target.join_address.value;
        self.used_addresses().find(|address| *address != target && **address != JoinAddress::OwnProxy).unwrap_or(target)
    }

    /// The addresses that the workstation, the service proxies and the nodes use.
    fn used_addresses(&self) -> impl Iterator<Item = &JoinAddress> {
        std::iter::once(&self.state.workstation).chain(&self.state.service_proxies).chain(self.state.nodes.addresses())
    }

    /// The address of the control plane at which a moving endpoint is.
    pub fn moving_endpoint(&self) -> Option<IpAddr> {
        let machine = self.migration.machines.get(self.state.moving_endpoint.as_ref()?)?;
        Some(if self.state.records.readdressed.contains(&machine.name) { machine.target_address() } else { machine.address })
    }

    /// The control plane to which the endpoint has moved, while a client still has another address.
    pub(crate) fn unfollowed_endpoint(&self) -> Option<&MachineName> {
        let server = self.state.moving_endpoint.as_ref()?;
        self.used_addresses().any(|address| *address != JoinAddress::Machine(server.clone())).then_some(server)
    }

    /// Whether the cluster's own configuration has the endpoint and the names of the target.
    pub(crate) fn endpoint_is_published(&self) -> bool {
        self.state.records.endpoint_published
    }

    /// What is installed on a machine of the cluster.
    pub fn os(&self, machine: &MachineName) -> Option<&OperatingSystem> {
        let of = &self.migration.machines.get(machine)?.os;
        let was_there = self.migration.source.has_role(machine);
        self.state.records.reinstalled.get(machine).or(if was_there { of.source.as_ref() } else { of.target.as_ref() })
    }

    /// The machines that the steps have reinstalled.
    pub fn reinstalled(&self) -> impl Iterator<Item = &MachineName> {
        self.state.records.reinstalled.keys()
    }

    /// The failed machines that the steps have reinstalled or cleaned up, so that they can join again.
    pub(crate) fn repaired(&self) -> impl Iterator<Item = &MachineName> {
        let cleaned = self.state.records.cleaned.iter().filter(|name| self.migration.has_dropped_out(name));
        self.reinstalled().filter(|name| self.migration.is_failed(name)).chain(cleaned)
    }

    pub fn datastore_is_converted(&self) -> bool {
        self.state.records.datastore_converted
    }

    /// The machines that have their new address, or that of their predecessor.
    pub fn readdressed(&self) -> impl Iterator<Item = &MachineName> {
        self.state.records.readdressed.iter()
    }

    /// Whether the machine has joined with its roles, also when it has left again.
    pub fn has_joined(&self, machine: &MachineName) -> bool {
        self.joined.contains(machine)
    }

    /// Where each volume lies.
    pub fn volumes(&self) -> impl Iterator<Item = (&Label, &ObjectName, &MachineName)> {
        let volumes = self.migration.storage.iter().flat_map(|application| application.volumes.iter().map(move |each| (application, each)));
        volumes.filter_map(|(application, volume)| {
            let on = &self.state.storage.get(&application.name)?.volume(&volume.claim)?.on;
            Some((&application.name, &volume.claim, on))
        })
    }

    /// The machine of the live copy of an entry of `localVolumes`.
    pub(crate) fn local_volume(&self, volume: &Label) -> Option<&MachineName> {
        self.state.storage.copies.machine(volume)
    }

    pub(crate) fn has_old_copy(&self, volume: &Label, machine: &MachineName) -> bool {
        self.state.storage.copies.has(volume, machine) && self.local_volume(volume) != Some(machine)
    }

    /// Whether pods of everybody are scheduled to a control plane.
    pub fn takes_pods(&self, server: &MachineName) -> bool {
        self.state.nodes.is_for_pods(server, self.migration)
    }

    /// Whether the controllers of the cluster's DNS have the names and the version of the end.
    pub fn dns_is_rolled(&self) -> bool {
        self.dns_is_rolled
    }

    /// The members of etcd that the cluster's own configuration lists, where another step than the first has written it.
    pub fn published_members(&self) -> Option<&[MachineName]> {
        let now = &self.state.published;
        (*now != Published::of(self.migration)).then_some(&now.datastore)
    }

    /// The same wherever a step has written it, also with the same members.
    pub(crate) fn published_datastore(&self) -> Option<&[MachineName]> {
        self.is_published.then_some(&self.state.published.datastore)
    }

    /// Whether certificates, the cluster's own objects and all clients have the endpoint and the names of the target.
    pub fn endpoint_is_changed(&self) -> bool {
        self.state.records.endpoint_published && !self.state.is_used(&JoinAddress::FormerEndpoint)
    }

    /// The virtual IP of the target, if it has moved there and nothing has its old address any more.
    pub fn moved_virtual_ip(&self) -> Option<&VirtualIp> {
        let has_moved = self.migration.moves_virtual_ip() && self.state.records.former_virtual_ip_is_forgotten;
        self.migration.cluster.virtual_ip.as_ref().filter(|_| has_moved)
    }

    /// The row of the ledger.
    pub fn frame(&self) -> Frame {
        frame(&self.state, &Exposed::at(&self.state, self.migration), self.migration)
    }

    /// Machines that have left the cluster, have no role in the new spec, and were not cleaned up.
    pub fn left<'s>(&'s self, described: &'s Migration) -> impl Iterator<Item = &'s MachineName> {
        let Migration { source, temporary, machines, .. } = self.migration;
        let had_role = move |name: &MachineName| source.has_role(name) || temporary.roles().any(|role| role.value == *name);
        let has_role = |name: &MachineName| {
            described.source.has_role(name) || described.target.has_role(name) || is_among(described.temporary.roles(), name)
        };
        machines.keys().filter(move |name| had_role(name) && !has_role(name) && !self.state.records.cleaned.contains(*name))
    }
}

fn is_among<'a>(mut roles: impl Iterator<Item = &'a Located<MachineName>>, name: &MachineName) -> bool {
    roles.any(|role| role.value == *name)
}
