//! The machines as an installer lists them: who is in which group, in which order.
//!
//! Order has a meaning: an installer asks the first of a group about the others. Does not know how a list is written down.

use super::{MachineRole, Workers};
use crate::model::{MachineName, Migration};
use crate::source::Located;

/// Empty for distributions without an installer.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Inventory {
    pub control_plane: Vec<MachineName>,
    pub workers: Workers,
    pub etcd: Vec<MachineName>,
}

impl Inventory {
    /// After the first phase.
    pub(crate) fn at_source(migration: &Migration) -> Self {
        if !migration.architecture().has_inventory() {
            return Self::default();
        }
        let listed = |roles: &[Located<MachineName>]| -> Vec<MachineName> {
            roles.iter().map(|role| &role.value).filter(|name| !migration.is_removed_without_installer(name)).cloned().collect()
        };
        let source = &migration.source;
        Self { control_plane: listed(&source.control_plane), workers: listed(&source.workers).into(), etcd: listed(&source.etcd) }
    }

    /// Whether any group lists the machine.
    pub fn lists(&self, machine: &MachineName) -> bool {
        self.groups(machine).into_iter().any(|(_, is_listed)| is_listed)
    }

    /// The listed machine of this name, without a walk through the workers.
    pub(crate) fn get(&self, machine: &MachineName) -> Option<&MachineName> {
        self.workers.get(machine).or_else(|| self.control_plane.iter().chain(&self.etcd).find(|name| *name == machine))
    }

    /// Whether the machine is listed with these roles and no other.
    pub fn lists_as(&self, machine: &MachineName, roles: &[MachineRole]) -> bool {
        self.groups(machine).into_iter().all(|(role, is_listed)| is_listed == roles.contains(&role))
    }

    /// Lists a machine in the groups of its roles, at their end, and in no other; where it stands already it stays.
    pub fn list(&mut self, machine: &MachineName, roles: &[MachineRole]) {
        if roles.contains(&MachineRole::Worker) {
            self.workers.add(machine);
        } else {
            self.workers.remove(machine);
        }
        for (group, role) in [(&mut self.control_plane, MachineRole::ControlPlane), (&mut self.etcd, MachineRole::EtcdMember)] {
            match (roles.contains(&role), group.contains(machine)) {
                (true, false) => group.push(machine.clone()),
                (false, true) => group.retain(|name| name != machine),
                (true, true) | (false, false) => {}
            }
        }
    }

    /// Takes a machine out of every group.
    pub fn unlist(&mut self, machine: &MachineName) {
        self.list(machine, &[]);
    }

    /// Every machine once: control planes, workers, the rest of etcd.
    pub fn machines(&self) -> impl Iterator<Item = &MachineName> {
        let only_etcd = self.etcd.iter().filter(|name| !self.control_plane.contains(name) && !self.workers.contains(name));
        self.control_plane.iter().chain(self.workers.iter()).chain(only_etcd)
    }

    /// For each role, whether its group lists the machine.
    fn groups(&self, machine: &MachineName) -> [(MachineRole, bool); 3] {
        [
            (MachineRole::ControlPlane, self.control_plane.contains(machine)),
            (MachineRole::Worker, self.workers.contains(machine)),
            (MachineRole::EtcdMember, self.etcd.contains(machine)),
        ]
    }
}
