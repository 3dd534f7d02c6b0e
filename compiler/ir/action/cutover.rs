//! The move of a control plane of which only one API server may write at a time.

use crate::model::{JoinAddress, MachineName};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CutoverAction {
    /// Installs a control plane that uses the etcd members `datastore`, and starts none of its units.
    InstallControlPlane { machine: MachineName, datastore: Vec<MachineName> },
    /// Stops the control plane `from` permanently, then starts only the API server of `to`.
    HandOverControlPlane { from: MachineName, to: MachineName, datastore: Vec<MachineName> },
    /// Changes the API address of these nodes, and the etcd endpoints of their pod network.
    RepointNodes { nodes: Vec<MachineName>, join: JoinAddress, datastore: Vec<MachineName> },
    /// Starts the controller manager and the scheduler, after all nodes use the new API server.
    StartControllers { machine: MachineName },
    /// Rolls the cluster's DNS to the API server of `server` and to the etcd members `datastore`.
    RollDns { server: MachineName, datastore: Vec<MachineName> },
}

impl CutoverAction {
    pub(super) fn machine(&self) -> Option<&MachineName> {
        match self {
            Self::InstallControlPlane { machine, .. }
            | Self::HandOverControlPlane { to: machine, .. }
            | Self::StartControllers { machine } => Some(machine),
            Self::RepointNodes { .. } | Self::RollDns { .. } => None,
        }
    }

    pub(super) fn is_destructive(&self) -> bool {
        match self {
            Self::HandOverControlPlane { .. } => true,
            Self::InstallControlPlane { .. } | Self::RepointNodes { .. } | Self::StartControllers { .. } | Self::RollDns { .. } => false,
        }
    }

    pub(super) fn verb(&self) -> &'static str {
        match self {
            Self::InstallControlPlane { .. } => "control-plane.install",
            Self::HandOverControlPlane { .. } => "control-plane.hand-over",
            Self::RepointNodes { .. } => "nodes.repoint",
            Self::StartControllers { .. } => "controllers.start",
            Self::RollDns { .. } => "dns.roll",
        }
    }
}
