//! Changes of certificates, of the kind of datastore, and of the cluster objects that contain addresses.

use crate::model::{JoinAddress, MachineName};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConfigAction {
    /// Gives an API server a certificate with the target's names, without a restart.
    IssueCertificate { machine: MachineName },
    /// Restarts the only control plane, which copies its data from SQLite into an etcd of one member. The step makes its own backup.
    ConvertDatastore { machine: MachineName },
    /// Writes the target's endpoint and certificate names into the cluster's ConfigMaps.
    PublishEndpoint,
    /// Writes the address of this control plane into them as the endpoint. Machines join there from now on.
    MoveEndpoint { to: MachineName },
    /// Changes the API address of kube-proxy on all nodes.
    RepointKubeProxy { join: JoinAddress },
    /// Changes the etcd endpoints of the pod network on all nodes.
    RepointNetwork { datastore: Vec<MachineName> },
    /// Writes these API servers and etcd members into the objects that later joins and monitoring read.
    PublishControlPlane { servers: Vec<MachineName>, datastore: Vec<MachineName> },
}

impl ConfigAction {
    pub(super) fn machine(&self) -> Option<&MachineName> {
        match self {
            Self::IssueCertificate { machine } | Self::ConvertDatastore { machine } => Some(machine),
            Self::PublishEndpoint
            | Self::MoveEndpoint { .. }
            | Self::RepointKubeProxy { .. }
            | Self::RepointNetwork { .. }
            | Self::PublishControlPlane { .. } => None,
        }
    }

    pub(super) fn verb(&self) -> &'static str {
        match self {
            Self::IssueCertificate { .. } => "certificate.issue",
            Self::ConvertDatastore { .. } => "datastore.convert",
            Self::PublishEndpoint => "endpoint.publish",
            Self::MoveEndpoint { .. } => "endpoint.move",
            Self::RepointKubeProxy { .. } => "service-proxies.repoint",
            Self::RepointNetwork { .. } => "network.repoint",
            Self::PublishControlPlane { .. } => "control-plane.publish",
        }
    }
}
