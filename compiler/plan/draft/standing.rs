//! The etcd members, API servers, candidates for the virtual IP and the inventory after the steps so far.

use std::sync::Arc;

use crate::ir::{Action, CutoverAction, EndpointAction, EtcdAction, Inventory, InventoryAction, MachineRole, NodeAction, Standing};
use crate::model::{MachineName, Migration};
use crate::plan::change::names;

/// Steps share one `Standing` until an action changes it. Most steps of a large cluster change none.
#[derive(Debug)]
pub struct Tracker {
    standing: Arc<Standing>,
    has_inventory: bool,
    virtual_ip_comes_with_servers: bool,
}

impl AsRef<Standing> for Tracker {
    fn as_ref(&self) -> &Standing {
        &self.standing
    }
}

impl Tracker {
    pub fn at_source(migration: &Migration) -> Self {
        let (source, architecture) = (&migration.source, migration.architecture());
        let running = |list| names(list).into_iter().filter(|name| !migration.is_failed(name)).collect();
        let (etcd, api, virtual_ip) = (running(&source.etcd), running(&source.control_plane), running(&source.virtual_ip));
        Self {
            standing: Arc::new(Standing { etcd, api, virtual_ip, inventory: Inventory::at_source(migration) }),
            has_inventory: architecture.has_inventory(),
            virtual_ip_comes_with_servers: architecture.virtual_ip_comes_with_servers(),
        }
    }

    pub fn current(&self) -> Arc<Standing> {
        Arc::clone(&self.standing)
    }

    pub fn record(&mut self, action: &Action) {
        match action {
            Action::Etcd(EtcdAction::AddMember { machine, .. }) => self.edit().etcd.push(machine.clone()),
            Action::Etcd(EtcdAction::RemoveMember { machine, .. }) => self.edit().etcd.retain(|name| name != machine),
            Action::Node(action) => self.record_node(action),
            Action::Cutover(CutoverAction::HandOverControlPlane { from, to, .. }) => {
                let api = &mut self.edit().api;
                api.retain(|name| name != from);
                api.push(to.clone());
            }
            Action::Endpoint(EndpointAction::StartVirtualIp { machine, .. }) => self.edit().virtual_ip.push(machine.clone()),
            Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }) => {
                self.edit().virtual_ip.retain(|name| !leaving.contains(name))
            }
            Action::Inventory(InventoryAction::Reorder { control_plane, etcd }) => {
                let inventory = &mut self.edit().inventory;
                inventory.control_plane.clone_from(control_plane);
                inventory.etcd.clone_from(etcd);
            }
            Action::Etcd(_)
            | Action::Cutover(_)
            | Action::Endpoint(_)
            | Action::Inventory(_)
            | Action::Host(_)
            | Action::Config(_)
            | Action::FenceMachine { .. }
            | Action::RecoverVolume { .. }
            | Action::RunHook { .. } => {}
        }
    }

    fn record_node(&mut self, action: &NodeAction) {
        match action {
            NodeAction::Join { machine, roles, .. } => self.join(machine, roles),
            NodeAction::Leave { machine, unlisted, .. } => self.leave(machine, unlisted),
            NodeAction::AddControlPlane { machine, .. } => self.edit().api.push(machine.clone()),
            NodeAction::DemoteControlPlane { machine } | NodeAction::Remove { machine, .. } => {
                if self.standing.api.contains(machine) {
                    self.edit().api.retain(|name| name != machine);
                }
            }
            NodeAction::AddWorker { .. }
            | NodeAction::RepointWorker { .. }
            | NodeAction::RepointControlPlane { .. }
            | NodeAction::RewriteServerConfig { .. } => {}
        }
    }

    fn join(&mut self, machine: &MachineName, roles: &[MachineRole]) {
        if roles == [MachineRole::Worker] && self.standing.inventory.lists_as(machine, roles) {
            return;
        }
        let (has_inventory, is_candidate) = (self.has_inventory, self.virtual_ip_comes_with_servers);
        let standing = self.edit();
        if has_inventory {
            standing.inventory.list(machine, roles);
        }
        if roles.contains(&MachineRole::EtcdMember) {
            standing.etcd.push(machine.clone());
        }
        if roles.contains(&MachineRole::ControlPlane) {
            standing.api.push(machine.clone());
            standing.virtual_ip.extend(is_candidate.then(|| machine.clone()));
        }
    }

    fn leave(&mut self, machine: &MachineName, unlisted: &[MachineName]) {
        if !self.standing.etcd.contains(machine) && !self.standing.api.contains(machine) && unlisted.is_empty() {
            return;
        }
        let was_candidate = self.virtual_ip_comes_with_servers;
        let standing = self.edit();
        standing.etcd.retain(|name| name != machine);
        standing.api.retain(|name| name != machine);
        standing.virtual_ip.retain(|name| name != machine || !was_candidate);
        unlisted.iter().for_each(|name| standing.inventory.unlist(name));
    }

    fn edit(&mut self) -> &mut Standing {
        Arc::make_mut(&mut self.standing)
    }
}
