//! Source against target: who joins, who stays, who leaves, role by role, and who is rebuilt.
//!
//! Differences only, no order of steps. The spec's order is kept: it is the user's.

use crate::model::{MachineName, Migration};
use crate::source::Located;

type Role = Located<MachineName>;

/// One role at both ends.
#[derive(Debug, Default)]
pub struct RoleChange<'m> {
    /// Those that help out meanwhile, then those of the target only, in the target's order. A successor joins when its predecessor has
    /// left, and is not listed.
    pub joining: Vec<&'m Role>,
    /// At both ends, in the target's order.
    pub staying: Vec<&'m Role>,
    /// In the source only, in the source's order, then those that helped out. One that has failed is not among them: nobody can ask it to
    /// leave. Nor is a predecessor.
    pub leaving: Vec<&'m Role>,
    /// The same with those that have failed, and with predecessors.
    pub gone: Vec<&'m Role>,
    /// Those that are reinstalled, get another address, or hand theirs to a successor, in the source's order.
    pub rebuilt: Vec<&'m Role>,
}

impl<'m> RoleChange<'m> {
    fn between(migration: &Migration, [source, target, temporary]: [&'m [Role]; 3]) -> Self {
        let names = |roles: &'m [Role]| roles.iter().map(|role| &role.value).collect::<std::collections::BTreeSet<_>>();
        let (before, after) = (names(source), names(target));
        let (staying, newcomers): (Vec<_>, Vec<_>) = target.iter().partition(|role| before.contains(&role.value));
        let gone: Vec<_> = source.iter().filter(|role| !after.contains(&role.value)).chain(temporary).collect();
        let hands_over = |role: &Role| migration.successor(&role.value).is_some();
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

    /// Keeps those that leave by this measure.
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
        // Who changes between worker and control plane neither joins nor leaves.
        workers.joining.retain(|role| !source.is_control_plane(&role.value));
        workers.retain_gone(|name| !target.is_control_plane(name));
        let mut virtual_ip = between([&source.virtual_ip, &target.virtual_ip, &[]]);
        // One that does not answer is no candidate any more.
        virtual_ip.retain_gone(|name| !migration.is_failed(name));
        // And one that comes back, installed anew, has to become one again.
        let (back, staying) = virtual_ip.staying.iter().partition(|role| migration.is_failed(&role.value));
        virtual_ip.staying = staying;
        virtual_ip.joining.extend::<Vec<&Role>>(back);
        let mut control_plane = between([&source.control_plane, &target.control_plane, &temporary.control_plane]);
        let mut etcd = between([&source.etcd, &target.etcd, &temporary.etcd]);
        if migration.architecture().has_inventory() {
            // Who is rebuilt leaves and comes back with all its roles, whatever they are then.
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
        let comes_back_otherwise = |role: &&Role| {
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

    /// Whether an API server that ran at any time is not at its address in the end.
    pub fn an_api_address_ends(&self) -> bool {
        !self.control_plane.gone.is_empty() || self.migration.loses_an_api_address()
    }

    /// Machines that only run workloads, of those that join, leave or are rebuilt: who is a member of etcd besides travels with those.
    pub fn only_workers(&self, roles: &[&'m Role]) -> Vec<&'m Role> {
        let migration = self.migration;
        let is_member =
            |role: &Role| migration.source.is_etcd_member(&role.value) || migration.becomes_etcd_member(self.returning(&role.value));
        roles.iter().copied().filter(|role| !is_member(role)).collect()
    }

    /// Nodes that have failed and do not come back.
    pub fn failed_nodes(&self) -> impl Iterator<Item = &'m Role> {
        let gone = self.control_plane.gone.iter().chain(&self.workers.gone).copied();
        gone.filter(|role| self.migration.is_failed(&role.value))
    }

    /// The same for members of etcd.
    pub fn failed_members(&self) -> impl Iterator<Item = &'m Role> {
        self.etcd.gone.iter().copied().filter(|role| self.migration.is_failed(&role.value))
    }

    /// The same for machines that only run a load balancer.
    pub fn failed_balancers(&self) -> impl Iterator<Item = &'m Role> {
        self.balancers
            .gone
            .iter()
            .copied()
            .filter(|role| self.migration.is_failed(&role.value) && !self.migration.source.is_node(&role.value))
    }

    /// Control planes to be that are workers before.
    pub fn promoted(&self) -> impl Iterator<Item = &'m Role> {
        self.control_plane.joining.iter().copied().filter(|role| self.migration.source.is_node(&role.value))
    }

    /// Control planes that are workers afterwards.
    pub fn demoted(&self) -> impl Iterator<Item = &'m Role> {
        self.control_plane.leaving.iter().copied().filter(|role| self.migration.target.is_node(&role.value))
    }

    pub fn is_nothing(&self) -> bool {
        let roles = [&self.control_plane, &self.workers, &self.etcd, &self.virtual_ip, &self.balancers];
        let same = roles.iter().all(|role| role.is_nothing() && role.rebuilt.is_empty());
        same && !self.migration.unsettled
            && self.migration.architecture().endpoint_change.is_none()
            && !self.migration.moves_virtual_ip()
            && !self.virtual_ip_is_reordered()
            && !self.inventory_is_reordered()
            && !self.migration.names_another_join_address()
    }

    /// The same candidates in another order: their priorities change.
    pub fn virtual_ip_is_reordered(&self) -> bool {
        let order = |roles: &'m [Role]| roles.iter().map(|role| &role.value).collect::<Vec<_>>();
        self.virtual_ip.is_nothing()
            && !self.migration.edits_keepalived()
            && order(&self.migration.source.virtual_ip) != order(&self.migration.target.virtual_ip)
    }

    /// The same machines in another order, where an installer's list gives order a meaning.
    pub fn inventory_is_reordered(&self) -> bool {
        let (source, target) = (&self.migration.source, &self.migration.target);
        let order = |roles: &'m [Role]| roles.iter().map(|role| &role.value).collect::<Vec<_>>();
        let differs = order(&source.control_plane) != order(&target.control_plane) || order(&source.etcd) != order(&target.etcd);
        self.migration.architecture().has_inventory() && differs
    }

    /// The virtual IP exists at the target and not at the source. One that comes as a new endpoint is there before all else.
    pub fn virtual_ip_is_new(&self) -> bool {
        self.migration.source.virtual_ip.is_empty()
            && !self.migration.target.virtual_ip.is_empty()
            && self.migration.architecture().former_endpoint().is_none()
    }
}
