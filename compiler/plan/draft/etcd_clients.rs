//! The members of an external etcd to which each of its clients connects after the steps so far.

use indexmap::IndexMap;

use crate::ir::{Action, ConfigAction, EtcdAction, NodeAction};
use crate::model::{MachineName, Migration};
use crate::plan::change::names;

#[derive(Debug)]
pub struct EtcdClients {
    /// The running API servers.
    pub api_servers: IndexMap<MachineName, Vec<MachineName>>,
    /// Empty unless the pod network stores its data in etcd.
    pub pod_network: Vec<MachineName>,
    /// The members that steps have added.
    pub added_members: Vec<MachineName>,
}

impl EtcdClients {
    pub fn at_source(migration: &Migration) -> Self {
        let members = names(&migration.source.etcd);
        let servers = names(&migration.source.control_plane).into_iter().filter(|name| !migration.is_failed(name));
        Self {
            api_servers: servers.map(|name| (name, members.clone())).collect(),
            pod_network: if migration.architecture().etcd_clients.pod_network { members } else { Vec::new() },
            added_members: Vec::new(),
        }
    }

    pub fn record(&mut self, action: &Action) {
        match action {
            Action::Node(
                NodeAction::AddControlPlane { machine, datastore, .. } | NodeAction::RepointControlPlane { machine, datastore },
            ) => {
                self.api_servers.insert(machine.clone(), datastore.clone());
            }
            Action::Node(NodeAction::Remove { machine, .. } | NodeAction::DemoteControlPlane { machine }) => {
                self.api_servers.shift_remove(machine);
            }
            Action::Config(ConfigAction::RepointNetwork { datastore }) => self.pod_network.clone_from(datastore),
            Action::Etcd(EtcdAction::AddMember { machine, .. }) => self.added_members.push(machine.clone()),
            _ => {}
        }
    }
}
