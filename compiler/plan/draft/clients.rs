//! The API address that each kind of client uses after the steps so far.

use super::worker_addresses::WorkerAddresses;
use crate::ir::{Action, HostAction, InventoryAction, NodeAction, Standing};
use crate::model::{JoinAddress, MachineName, Migration, WorkerAccess};
use crate::plan::change::names;

#[derive(Debug)]
pub struct Clients {
    /// The server in the operator's kubeconfig.
    pub workstation: JoinAddress,
    pub workers: WorkerAddresses,
    /// The control plane through which machines join, where the cluster's configuration names one.
    pub bootstrap: Option<MachineName>,
    /// Whether all machines are configured for the current order of the inventory.
    pub inventory_is_applied: bool,
    /// The control planes in the local proxies of the workers.
    proxy_upstreams: Vec<MachineName>,
    /// The control planes of the source that get another address.
    readdressed: Vec<MachineName>,
}

impl Clients {
    pub fn at_source(migration: &Migration) -> Self {
        let (servers, architecture) = (names(&migration.source.control_plane), migration.architecture());
        Self {
            workstation: migration.source.join_address.value.clone(),
            workers: WorkerAddresses::at_source(migration),
            bootstrap: servers.first().filter(|_| architecture.worker_access() == WorkerAccess::OwnProxy).cloned(),
            inventory_is_applied: !migration.unsettled || !architecture.has_inventory(),
            readdressed: servers.iter().filter(|name| migration.changes_address(name)).cloned().collect(),
            proxy_upstreams: servers,
        }
    }

    pub fn record(&mut self, action: &Action, before: &Standing) {
        if let Some(machine) = action.readdressed().filter(|machine| self.readdressed.contains(machine)) {
            self.proxy_upstreams.retain(|name| name != machine);
        }
        match action {
            Action::Host(HostAction::RepointWorkstation { join }) => self.workstation = join.clone(),
            Action::Node(NodeAction::RepointWorker { machine, join }) => self.workers.repoint(machine, join),
            Action::Node(NodeAction::Join { machine, .. } | NodeAction::AddWorker { machine, .. }) => self.workers.join(machine),
            Action::Inventory(InventoryAction::RepointBootstrap { to }) => self.bootstrap = Some(to.clone()),
            Action::Inventory(InventoryAction::Reorder { .. }) => self.inventory_is_applied = false,
            Action::Inventory(InventoryAction::Apply) => {
                self.inventory_is_applied = true;
                self.proxy_upstreams.clone_from(&before.inventory.control_plane);
            }
            _ => {}
        }
    }

    /// The control planes of the inventory that the proxies of the workers do not contain.
    pub fn missing_upstreams<'s>(&'s self, standing: &'s Standing) -> impl Iterator<Item = &'s MachineName> {
        standing.inventory.control_plane.iter().filter(|name| !self.proxy_upstreams.contains(name))
    }
}
