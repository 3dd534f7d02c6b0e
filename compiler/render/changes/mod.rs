//! Summarizes a plan: which machines are added, removed or changed, and whether the API endpoint changes.
//!
//! Reads only fields that every released format of plan.json has, so saved plans get the same summary as new ones.

mod actions;
mod endpoint;
mod lines;

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;

use crate::format::{
    AddressChange, ChangeKind, Changes, ClusterDocument, Effect, LeftoversDocument, MachineChange, MachineDocument, MachineGroup,
    PlanDocument, Role, StateDocument, TopologyDocument, TopologyPair,
};
use actions::{Applied, Outcome};
pub use lines::Line;

/// The parts of plan.json that describe the cluster.
#[derive(Clone, Copy)]
pub(super) struct Cluster<'a> {
    pub topology: &'a TopologyPair,
    pub settings: &'a ClusterDocument,
    pub machines: &'a IndexMap<String, MachineDocument>,
    /// The endpoint that a new load balancer replaces. The released types of an installer's settings have no field for it.
    pub replaced_endpoint: Option<&'a str>,
}

impl<'a> Cluster<'a> {
    fn of(plan: &'a PlanDocument) -> Self {
        let replaced_endpoint = plan.setting("PLAN_REPLACED_ENDPOINT");
        Self { topology: &plan.topology, settings: &plan.cluster, machines: &plan.machines, replaced_endpoint }
    }
}

/// The roles of each machine, control planes first.
type Roles<'a> = IndexMap<&'a str, BTreeSet<Role>>;

impl Changes {
    /// Derives the summary from the topology and the steps. Does not read the field `changes`.
    pub fn of(plan: &PlanDocument) -> Self {
        let cluster = Cluster::of(plan);
        Self::of_actions(cluster, plan.steps.iter().map(|step| step.action.as_str()))
    }

    /// `actions` are written as in plan.json: `etcd.add(phy-1)`.
    pub(super) fn of_actions<'a>(cluster: Cluster<'a>, actions: impl Iterator<Item = &'a str>) -> Self {
        let mut outcome = Outcome::of(cluster, actions);
        let (before, after) = (cluster.roles(&cluster.topology.source), cluster.roles(&cluster.topology.target));
        let temporary = cluster.temporary_roles();
        let new = after.keys().chain(temporary.keys()).filter(|name| !before.contains_key(*name));
        let machines = before.keys().chain(new).filter_map(|name| {
            let kind = match (before.contains_key(name), after.contains_key(name)) {
                (false, true) => ChangeKind::Added,
                (true, false) => ChangeKind::Removed,
                (false, false) => ChangeKind::Temporary,
                (true, true) => ChangeKind::Changed,
            };
            let roles = [before.get(name), after.get(name).or(temporary.get(name))].map(|roles| roles.cloned().unwrap_or_default());
            let change = cluster.change(cluster.machines.get(*name)?, kind, roles, outcome.machines.remove(name).unwrap_or_default())?;
            Some((*name, change))
        });
        Self {
            machines: grouped(machines),
            endpoint: endpoint::change(cluster).filter(|_| outcome.repoints_clients),
            converts_datastore: outcome.converts_datastore,
            restarted_addons: outcome.restarted_addons,
            recreated_volumes: outcome.recreated_volumes,
        }
    }

    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The changes that `other` does not have, compared machine by machine.
    #[must_use]
    pub fn without(&self, other: &Self) -> Self {
        let others: BTreeMap<&str, &MachineChange> = other.each_machine().collect();
        let machines = self.each_machine().filter(|(name, change)| others.get(name) != Some(change));
        let mut recreated_volumes = self.recreated_volumes.clone();
        recreated_volumes.retain(|application, count| other.recreated_volumes.get(application) != Some(count));
        Self {
            machines: grouped(machines.map(|(name, change)| (name, change.clone()))),
            endpoint: self.endpoint.clone().filter(|_| self.endpoint != other.endpoint),
            converts_datastore: self.converts_datastore && !other.converts_datastore,
            restarted_addons: &self.restarted_addons - &other.restarted_addons,
            recreated_volumes,
        }
    }

    fn each_machine(&self) -> impl Iterator<Item = (&str, &MachineChange)> {
        self.machines.iter().flat_map(|group| group.names.iter().map(|name| (name.as_str(), &group.change)))
    }
}

/// Groups are sorted by kind, and within a kind by their first machine.
fn grouped<'a>(machines: impl Iterator<Item = (&'a str, MachineChange)>) -> Vec<MachineGroup> {
    let mut groups = BTreeMap::<MachineChange, (usize, Vec<String>)>::new();
    for (position, (name, change)) in machines.enumerate() {
        groups.entry(change).or_insert((position, Vec::new())).1.push(name.to_owned());
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|(change, (position, _))| (change.kind, *position));
    groups.into_iter().map(|(change, (_, names))| MachineGroup { names, change }).collect()
}

fn by_machine<'a>(lists: &[(Role, &'a [String])]) -> Roles<'a> {
    let mut roles = Roles::new();
    for (role, names) in lists {
        for name in *names {
            roles.entry(name).or_default().insert(*role);
        }
    }
    roles
}

impl<'a> Cluster<'a> {
    fn roles(self, end: &'a TopologyDocument) -> Roles<'a> {
        let has_own_machines = self.settings.load_balancer.as_ref().is_some_and(|balancer| balancer.has_own_machines);
        by_machine(&[
            (Role::ControlPlane, &end.control_plane),
            (Role::Etcd, &end.etcd),
            (Role::VirtualIp, &end.virtual_ip),
            (Role::LoadBalancer, if has_own_machines { &end.virtual_ip } else { &[] }),
            (Role::Worker, &end.workers),
        ])
    }

    fn temporary_roles(self) -> Roles<'a> {
        let Some(roles) = &self.topology.temporary else { return Roles::new() };
        by_machine(&[(Role::ControlPlane, &roles.control_plane), (Role::Etcd, &roles.etcd), (Role::Worker, &roles.workers)])
    }

    fn is_node(self, roles: &BTreeSet<Role>) -> bool {
        let has_kubelet = self.settings.architecture().control_planes_are_nodes();
        roles.contains(&Role::Worker) || (has_kubelet && roles.contains(&Role::ControlPlane))
    }

    /// None for a machine that the plan does not change.
    fn change(self, machine: &MachineDocument, kind: ChangeKind, roles: [BTreeSet<Role>; 2], applied: Applied) -> Option<MachineChange> {
        let [roles_before, roles_after] = roles;
        let Applied { mut effects, mut restarts, is_reinstalled, is_prepared } = applied;
        let has_failed = machine.state == StateDocument::Failed;
        // How a machine is set up or taken down is not listed: only one that keeps its installation is restarted or reconfigured.
        let is_wiped = effects.contains(&Effect::Wiped);
        if kind != ChangeKind::Changed || is_wiped || is_reinstalled {
            let has_data = [&roles_before, &roles_after].into_iter().any(|roles| self.is_node(roles) || roles.contains(&Role::Etcd));
            let removal = if has_data { Effect::Wiped } else { Effect::CleanedUp };
            effects = (is_wiped && !has_failed).then_some(removal).into_iter().collect();
            restarts.clear();
        }
        if !self.is_node(&roles_before) {
            effects.remove(&Effect::Drained);
        }
        if !restarts.is_empty() || effects.contains(&Effect::MayRestart) {
            effects.remove(&Effect::Reconfigured);
        }
        effects.extend(has_failed.then_some(Effect::Failed));
        let removes_leftovers = is_prepared && !is_reinstalled && machine.leftovers == LeftoversDocument::Remove;
        effects.extend(removes_leftovers.then_some(Effect::LeftoversRemoved));
        let reinstalled_with = machine.target_os.clone().filter(|_| is_reinstalled);
        let address = machine.new_address.clone().map(|to| AddressChange { from: machine.address.clone(), to });
        let is_same = roles_before == roles_after && effects.is_empty() && restarts.is_empty() && !is_reinstalled;
        (!is_same).then_some(MachineChange {
            kind,
            roles_before,
            roles_after,
            effects,
            reinstalled_with,
            address,
            predecessor: machine.predecessor.clone(),
            cri_socket: machine.new_cri_socket.clone().filter(|_| kind == ChangeKind::Changed),
            restarts,
        })
    }
}
