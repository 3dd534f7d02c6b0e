//! How the cluster is built, in the same terms for all distributions.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// How the cluster is built, in the same terms for all distributions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ArchitectureDocument {
    /// The TCP port of every API server.
    pub api_port: u16,
    pub datastore: DatastoreKind,
    pub endpoint: EndpointKind,
    pub installer: InstallerKind,
}

/// Where the API servers store their data.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum DatastoreKind {
    /// Every API server connects to a list of etcd members.
    ExternalEtcd,
    /// Every API server connects to the etcd member on its own machine.
    StackedEtcd,
    /// Only workers change. `cluster.etcd` may contain defaults that no step uses.
    NotDescribed,
    /// The only control plane has a database file, and appears as the one member in `etcd` of the topology and the rows. Since 1.17.
    Sqlite,
}

/// What nodes and clients connect to after the migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum EndpointKind {
    /// The control plane that `topology.target.api` names.
    ControlPlane,
    /// The address of `cluster.virtualIp`.
    Keepalived,
    KubeVip,
    /// An address in the distribution's settings that no step moves.
    Unmanaged,
    /// A proxy on every worker.
    LocalProxy,
}

/// How machines join and leave.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum InstallerKind {
    /// With a shared token and the URL of a server in a configuration file.
    Token,
    /// With the configuration that they read from the cluster.
    Discovery,
    /// By playbooks that run against an inventory.
    Inventory,
    /// With systemd units that the plan writes. The control plane is not a node.
    Units,
}

impl ArchitectureDocument {
    pub fn control_planes_are_nodes(self) -> bool {
        self.installer != InstallerKind::Units
    }
}

impl DatastoreKind {
    pub(super) fn etcd(is_stacked: bool) -> Self {
        if is_stacked { Self::StackedEtcd } else { Self::ExternalEtcd }
    }
}
