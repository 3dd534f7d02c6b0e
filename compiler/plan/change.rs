//! The difference between source and target: the machines that join, stay, leave or are rebuilt, for each role.
//!
//! Decides no order of steps. Each list keeps the order of the spec.

use crate::model::{JoinAddress, MachineName, Membership, Migration};
use crate::source::Located;

/// A machine in a list of the spec.
pub type Entry<'m> = &'m Located<MachineName>;

pub fn names(list: &[Located<MachineName>]) -> Vec<MachineName> {
    list.iter().map(|entry| entry.value.clone()).collect()
}

/// One role at both ends.
#[derive(Debug, Default)]
pub struct RoleChange<'m> {
    /// Temporary machines, then those of the target only, in the target's order. A successor joins when its predecessor has
    /// left, and is not listed.
    pub joining: Vec<Entry<'m>>,
    /// At both ends, in the target's order.
    pub staying: Vec<Entry<'m>>,
    /// In the source only, in the source's order, then temporary machines. Without failed machines and predecessors.
    pub leaving: Vec<Entry<'m>>,
    /// The same with failed machines and predecessors.
    pub gone: Vec<Entry<'m>>,
    /// Those that are reinstalled, get another address, or hand theirs to a successor, in the source's order.
    pub rebuilt: Vec<Entry<'m>>,
}

impl<'m> RoleChange<'m> {
    fn between(migration: &Migration, [source, target, temporary]: [&'m [Located<MachineName>]; 3]) -> Self {
        let names = |roles: &'m [Located<MachineName>]| roles.iter().map(|role| &role.value).collect::<std::collections::BTreeSet<_>>();
        let (before, after) = (names(source), names(target));
        let (staying, newcomers): (Vec<_>, Vec<_>) = target.iter().partition(|role| before.contains(&role.value));
        let gone: Vec<_> = source.iter().filter(|role| !after.contains(&role.value)).chain(temporary).collect();
        let hands_over = |role: Entry<'_>| migration.successor(&role.value).is_some();
        Self {
            joining: temporary.iter().chain(newcomers).filter(|role| migration.predecessor(&role.value).is_none()).collect(),
            staying,
            leaving: gone.iter().copied().filter(|role| !migration.is_failed(&role.value) && !hands_over(role)).collect(),
            gone,
            rebuilt: source.iter().filter(|role| migration.is_rebuilt(&role.value) || hands_over(role)).collect(),
        }
    }

    /// The same machines at both ends and meanwhile; one that is rebuilt is the same machine.
    pub fn is_nothing(&self) -> bool {
        self.joining.is_empty() && self.gone.is_empty()
    }

    /// Keeps only these machines in the lists of those that leave.
    fn retain_gone(&mut self, leaves: impl Fn(&MachineName) -> bool) {
        self.leaving.retain(|role| leaves(&role.value));
        self.gone.retain(|role| leaves(&role.value));
    }
}

/// Everything that differs, with the migration it came from.
#[derive(Debug)]
pub struct Change<'m> {
    pub migration: &'m Migration,
    pub control_plane: RoleChange<'m>,
    pub workers: RoleChange<'m>,
    pub etcd: RoleChange<'m>,
    pub virtual_ip: RoleChange<'m>,
    pub balancers: RoleChange<'m>,
}

impl<'m> Change<'m> {
    /// Of a machine that leaves: whether it is a running node of the source, and neither it nor a successor joins in its place.
    pub fn is_drained_for_good(&self, name: &MachineName) -> bool {
        let migration = self.migration;
        !migration.is_failed(name) && migration.source.is_node(name) && !migration.rejoins(name) && migration.successor(name).is_none()
    }

    pub fn between(migration: &'m Migration) -> Self {
        let (source, target, temporary) = (&migration.source, &migration.target, &migration.temporary);
        let between = |ends| RoleChange::between(migration, ends);
        let mut workers = between([&source.workers, &target.workers, &temporary.workers]);
        // A node that changes between worker and control plane neither joins nor leaves.
        workers.joining.retain(|role| !source.is_control_plane(&role.value));
        workers.retain_gone(|name| !target.is_control_plane(name));
        let mut virtual_ip = between([&source.virtual_ip, &target.virtual_ip, &target.temporary_candidates]);
        // A failed machine needs no hand-over.
        virtual_ip.retain_gone(|name| !migration.is_failed(name));
        // A failed machine that is reinstalled becomes a candidate again.
        let (back, staying) = virtual_ip.staying.iter().partition(|role| migration.is_failed(&role.value));
        virtual_ip.staying = staying;
        virtual_ip.joining.extend::<Vec<Entry<'_>>>(back);
        let mut control_plane = between([&source.control_plane, &target.control_plane, &temporary.control_plane]);
        let mut etcd = between([&source.etcd, &target.etcd, &temporary.etcd]);
        if migration.architecture().has_inventory() {
            // A rebuilt machine leaves with all its old roles, and joins with all its new ones.
            for role in [&mut control_plane, &mut workers, &mut etcd] {
                role.joining.retain(|role| !migration.is_rebuilt(&role.value));
                role.retain_gone(|name| !migration.is_rebuilt(name));
            }
        }
        // A failed machine gets its new role in the phase that removes it.
        for role in [&mut control_plane, &mut etcd] {
            role.joining.retain(|role| !(migration.rejoins_in_another_role(&role.value) && migration.is_failed(&role.value)));
        }
        let balancers = between([migration.balancers(source), migration.balancers(target), &[]]);
        Self { migration, control_plane, workers, etcd, virtual_ip, balancers }
    }

    /// Whether other machines serve the API or are members of etcd afterwards, or meanwhile.
    pub fn others_serve(&self) -> bool {
        let Migration { source, target, .. } = self.migration;
        let comes_back_otherwise = |role: &Entry<'_>| {
            let (name, next) = (&role.value, self.returning(&role.value));
            source.is_control_plane(name) != target.is_control_plane(next) || source.is_etcd_member(name) != target.is_etcd_member(next)
        };
        let rebuilt = self.control_plane.rebuilt.iter().chain(&self.etcd.rebuilt).chain(&self.workers.rebuilt);
        let changes = !self.etcd.is_nothing() || !self.control_plane.is_nothing() || self.migration.loses_an_api_address();
        changes || rebuilt.copied().any(|role| comes_back_otherwise(&role))
    }

    /// The machine that joins after this one has left to be rebuilt: its successor, or itself.
    pub fn returning<'n>(&'n self, machine: &'n MachineName) -> &'n MachineName {
        self.migration.successor(machine).unwrap_or(machine)
    }

    /// Whether the machine or its successor joins after it has left.
    pub fn returns(&self, machine: &MachineName) -> bool {
        self.migration.is_rebuilt(machine) || self.migration.successor(machine).is_some()
    }

    /// False for a failed machine, which returns right after its removal, and for one that is rebuilt when it gets another role.
    pub fn is_rebuilt_in_its_phase(&self, machine: &MachineName) -> bool {
        !self.migration.is_failed(machine) && !self.migration.rejoins_in_another_role(machine)
    }

    pub fn is_temporary(&self, machine: &MachineName) -> bool {
        self.migration.temporary.roles().any(|entry| entry.value == *machine)
    }

    /// Whether etcd members are added and removed in steps of their own.
    pub fn has_separate_members(&self) -> bool {
        self.migration.architecture().membership() == Membership::Separate
    }

    /// Whether the clients of an external etcd get another list of members.
    pub fn etcd_endpoints_change(&self) -> bool {
        self.etcd.joining.iter().chain(&self.etcd.gone).any(|entry| !self.is_temporary(&entry.value)) || self.migration.unsettled
    }

    /// Whether a member joins or leaves an external etcd, also temporarily or to be rebuilt, or an earlier plan has changed one.
    pub fn etcd_members_change(&self) -> bool {
        !self.etcd.is_nothing() || !self.etcd.rebuilt.is_empty() || self.migration.unsettled
    }

    pub fn rebuilds_external_members(&self) -> bool {
        self.has_separate_members() && !self.etcd.rebuilt.is_empty()
    }

    /// Whether each join and removal of a control plane updates the endpoint and the clients. Otherwise rules do that once for all.
    pub fn updates_endpoint_per_machine(&self) -> bool {
        !self.has_separate_members() || self.migration.endpoint_follows_each_server()
    }

    /// Whether the API servers that stay are restarted, with an external etcd: for other members, or for a new virtual IP.
    pub fn api_servers_restart(&self) -> bool {
        self.etcd_endpoints_change() || self.virtual_ip_is_new()
    }

    /// Whether workers join at the address of a successor, and so only after the control planes are rebuilt.
    pub fn workers_wait_for_successor(&self) -> bool {
        let migration = self.migration;
        !migration.architecture().endpoint_moves()
            && matches!(&migration.target.join_address.value, JoinAddress::Machine(server) if migration.predecessor(server).is_some())
    }

    /// Of these workers, those that the phases for workers add or remove.
    pub fn changed_as_workers(&self, workers: &[Entry<'m>]) -> Vec<Entry<'m>> {
        if self.has_separate_members() { workers.to_vec() } else { self.only_workers(workers) }
    }

    /// Whether an API server that ran at any time is not at its address in the end.
    pub fn an_api_address_ends(&self) -> bool {
        !self.control_plane.gone.is_empty() || self.migration.loses_an_api_address()
    }

    /// Machines that only run workloads, of those that join, leave or are rebuilt: a worker with an etcd member changes with the members.
    pub fn only_workers(&self, roles: &[Entry<'m>]) -> Vec<Entry<'m>> {
        let migration = self.migration;
        let is_member =
            |role: Entry<'_>| migration.source.is_etcd_member(&role.value) || migration.becomes_etcd_member(self.returning(&role.value));
        roles.iter().copied().filter(|role| !is_member(role)).collect()
    }

    /// The members of etcd that have failed, and do not return under their name.
    pub fn failed_members(&self) -> impl Iterator<Item = Entry<'m>> {
        self.etcd.gone.iter().copied().filter(|role| self.migration.is_failed(&role.value))
    }

    /// The same for machines that only run a load balancer.
    pub fn failed_balancers(&self) -> impl Iterator<Item = Entry<'m>> {
        self.balancers
            .gone
            .iter()
            .copied()
            .filter(|role| self.migration.is_failed(&role.value) && !self.migration.source.is_node(&role.value))
    }

    /// Control planes to be that are workers before.
    pub fn promoted(&self) -> impl Iterator<Item = Entry<'m>> {
        self.control_plane.joining.iter().copied().filter(|role| self.migration.source.is_node(&role.value))
    }

    /// Running control planes that are no nodes afterwards.
    pub fn removed_control_planes(&self) -> impl Iterator<Item = Entry<'m>> {
        self.control_plane.leaving.iter().copied().filter(|role| !self.migration.target.is_node(&role.value))
    }

    /// Control planes that are workers afterwards.
    pub fn demoted(&self) -> impl Iterator<Item = Entry<'m>> {
        self.control_plane.leaving.iter().copied().filter(|role| self.migration.target.is_node(&role.value))
    }

    pub fn is_nothing(&self) -> bool {
        let roles = [&self.control_plane, &self.workers, &self.etcd, &self.virtual_ip, &self.balancers];
        let same = roles.iter().all(|role| role.is_nothing() && role.rebuilt.is_empty());
        same && !self.migration.unsettled
            && self.migration.in_place().is_none()
            && self.migration.architecture().endpoint_change.is_none()
            && !self.migration.moves_virtual_ip()
            && !self.migration.relocates_a_volume()
            && !self.virtual_ip_is_reordered()
            && !self.inventory_is_reordered()
            && !self.migration.names_another_join_address()
    }

    /// Whether a rule moves the virtual IP once for all candidates, and not each join and removal of a control plane.
    pub fn virtual_ip_moves_at_once(&self) -> bool {
        !self.migration.architecture().virtual_ip_comes_with_servers() && !self.migration.endpoint_follows_each_server()
    }

    /// The same candidates in another order: their priorities change.
    pub fn virtual_ip_is_reordered(&self) -> bool {
        self.virtual_ip.is_nothing()
            && !self.migration.edits_keepalived()
            && names(&self.migration.source.virtual_ip) != names(&self.migration.target.virtual_ip)
    }

    /// The same machines in another order, where an installer's list gives order a meaning.
    pub fn inventory_is_reordered(&self) -> bool {
        let (source, target) = (&self.migration.source, &self.migration.target);
        let differs = names(&source.control_plane) != names(&target.control_plane) || names(&source.etcd) != names(&target.etcd);
        self.migration.architecture().has_inventory() && differs
    }

    /// The virtual IP exists at the target and not at the source. One that comes as a new endpoint is there before all else.
    pub fn virtual_ip_is_new(&self) -> bool {
        self.migration.source.virtual_ip.is_empty()
            && !self.migration.target.virtual_ip.is_empty()
            && self.migration.architecture().former_endpoint().is_none()
    }
}
