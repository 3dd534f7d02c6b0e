//! A machine gets, changes or loses its roles.

use super::MachineRole;
use crate::model::{EtcdJoin, JoinAddress, MachineName};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeAction {
    /// Adds a control plane whose API server uses the etcd members `datastore`. A worker is drained first, with the nodes `cordoned`
    /// unschedulable, so that no pod moves to a node that is drained next.
    AddControlPlane { machine: MachineName, datastore: Vec<MachineName>, cordoned: Vec<MachineName> },
    /// Restarts a control plane that stays, with the etcd members `datastore` and the target's certificate names.
    RepointControlPlane { machine: MachineName, datastore: Vec<MachineName> },
    /// Makes a control plane a worker. Its API server and its load balancer stop.
    DemoteControlPlane { machine: MachineName },
    /// Adds a worker that connects to the API at `join`.
    AddWorker { machine: MachineName, join: JoinAddress },
    /// Changes the API address of a worker that stays.
    RepointWorker { machine: MachineName, join: JoinAddress },
    /// Drains, stops and deletes a node; a failed node is only deleted. `cordoned` has this node and those that leave soon, so that no
    /// pod moves to a node that is drained next.
    Remove { machine: MachineName, cordoned: Vec<MachineName> },
    /// Adds a machine with all its roles at once. An etcd member joins as `join`.
    Join { machine: MachineName, roles: Vec<MachineRole>, join: EtcdJoin },
    /// Removes all roles of a machine: its node, its etcd member and, unless it has failed, its data. The etcd leadership moves to
    /// `leader_to` first. `unlisted` are removed from the inventory afterwards. `cordoned` is as in `Remove`.
    Leave { machine: MachineName, leader_to: Option<MachineName>, unlisted: Vec<MachineName>, cordoned: Vec<MachineName> },
    /// Writes the join address `join` into the configuration of a server, without a restart.
    RewriteServerConfig { machine: MachineName, join: JoinAddress },
}

impl NodeAction {
    pub(super) fn machine(&self) -> Option<&MachineName> {
        match self {
            Self::AddControlPlane { machine, .. }
            | Self::RepointControlPlane { machine, .. }
            | Self::DemoteControlPlane { machine }
            | Self::AddWorker { machine, .. }
            | Self::RepointWorker { machine, .. }
            | Self::Remove { machine, .. }
            | Self::Join { machine, .. }
            | Self::Leave { machine, .. }
            | Self::RewriteServerConfig { machine, .. } => Some(machine),
        }
    }

    pub(super) fn is_destructive(&self) -> bool {
        match self {
            Self::DemoteControlPlane { .. } | Self::Remove { .. } | Self::Leave { .. } => true,
            Self::AddControlPlane { .. }
            | Self::RepointControlPlane { .. }
            | Self::AddWorker { .. }
            | Self::RepointWorker { .. }
            | Self::Join { .. }
            | Self::RewriteServerConfig { .. } => false,
        }
    }

    pub(super) fn verb(&self) -> &'static str {
        match self {
            Self::AddControlPlane { .. } => "control-plane.add",
            Self::RepointControlPlane { .. } => "control-plane.repoint",
            Self::DemoteControlPlane { .. } => "control-plane.demote",
            Self::AddWorker { .. } => "worker.add",
            Self::RepointWorker { .. } => "worker.repoint",
            Self::Remove { .. } => "node.remove",
            Self::Join { .. } => "cluster.join",
            Self::Leave { .. } => "cluster.leave",
            Self::RewriteServerConfig { .. } => "control-plane.describe",
        }
    }
}
