//! What an installer knows and has told others: its list, and who still goes by an older one.
//!
//! Does not know which installer it is.

use crate::ir::Inventory;
use crate::model::{MachineName, Migration, WorkerAccess};

#[derive(Debug, Clone, Default)]
pub struct Installer {
    /// Empty for distributions without an installer.
    pub inventory: Inventory,
    /// The control planes that the workers' own proxies know; `None` where workers have none.
    pub proxies: Option<Vec<MachineName>>,
    /// The control plane to which machines that join are sent; `None` where that is no machine.
    pub bootstrap: Option<MachineName>,
    /// Works with the versions that run, and with the list of the spec.
    pub is_prepared: bool,
    /// Whether everybody was told of the order of the list.
    pub is_applied: bool,
    /// How many members of etcd are being restarted at this moment.
    pub restarting_members: usize,
}

impl Installer {
    pub fn of(migration: &Migration) -> Self {
        let control_plane: Vec<_> = migration.source.control_plane.iter().map(|role| role.value.clone()).collect();
        let (proxies, bootstrap) = match migration.architecture().worker_access() {
            WorkerAccess::OwnProxy => (Some(control_plane.clone()), control_plane.first().cloned()),
            WorkerAccess::JoinAddress | WorkerAccess::LoadBalancer => (None, None),
        };
        Self { inventory: Inventory::at_source(migration), proxies, bootstrap, is_prepared: false, is_applied: true, restarting_members: 0 }
    }
}
