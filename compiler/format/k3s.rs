//! The settings of k3s in `plan.json`.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ArchitectureDocument, DatastoreKind, EndpointKind, InstallerKind, OcbootDocument, SecretDocument};

/// k3s.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct K3sDocument {
    /// The release at both ends, such as `v1.24.17+k3s1`.
    pub version: String,
    /// After the plan.
    pub datastore: DatastoreDocument,
    /// Whether the source has SQLite, and a step converts it. Since 1.17.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub converts_sqlite: bool,
    pub runtime: RuntimeDocument,
    /// The TCP port on which every server listens.
    pub https_listen_port: u16,
    /// The token with which nodes join.
    pub token: SecretDocument,
    /// The k3s binary on every machine that joins: an absolute path.
    pub binary: String,
    /// The install script of the same release: an absolute path.
    pub install_script: String,
    /// Archives of container images: absolute paths, in the spec's order.
    pub images: Vec<String>,
    /// Further keys of a server's `/etc/rancher/k3s/config.yaml`, by name. A value is a string, a number, a boolean or a list of strings.
    pub server_config: IndexMap<String, serde_json::Value>,
    /// The same for an agent's.
    pub agent_config: IndexMap<String, serde_json::Value>,
    /// The same for single machines, by their names: they stand in place of those of their role. Absent: none.
    #[serde(default, skip_serializing_if = "IndexMap::is_empty")]
    pub machine_config: IndexMap<String, IndexMap<String, serde_json::Value>>,
    /// `host:port` of an address in front of the API that the plan does not manage.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub load_balancer: Option<String>,
    /// Absent: the plan installs servers itself. Since 1.4.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ocboot: Option<Box<OcbootDocument>>,
}

/// Where the cluster's state lives.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum DatastoreDocument {
    /// In the etcd that `etcd` describes.
    External,
    /// In the servers themselves, each of which is a member of etcd. Since 1.4.
    Embedded,
    /// In a file of the only server. Since 1.17.
    Sqlite,
}

/// The container runtime of every node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum RuntimeDocument {
    /// The one inside the distribution.
    Containerd,
    /// A docker on the machine.
    Docker,
}

impl K3sDocument {
    pub(super) fn architecture(&self, endpoint: EndpointKind) -> ArchitectureDocument {
        let datastore = match self.datastore {
            DatastoreDocument::External => DatastoreKind::ExternalEtcd,
            DatastoreDocument::Embedded => DatastoreKind::StackedEtcd,
            DatastoreDocument::Sqlite => DatastoreKind::Sqlite,
        };
        ArchitectureDocument { api_port: self.https_listen_port, datastore, endpoint, installer: InstallerKind::Token }
    }
}
