//! The settings of kubeadm in `plan.json`.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ArchitectureDocument, DatastoreKind, EndpointKind, InstallerKind};

/// Control planes and nodes as kubeadm sets them up. Since 1.3.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct KubeadmDocument {
    /// The Kubernetes release, such as `v1.27.16`.
    pub version: String,
    /// The cluster's own `ClusterConfiguration`, its keys by name.
    pub configuration: serde_json::Value,
    /// The TCP port of every API server.
    pub api_server_port: u16,
    pub control_plane_takes_pods: TakesPodsDocument,
    /// Control planes of the source that take no pods, whatever `controlPlaneTakesPods` says. Since 1.6.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tainted: Vec<String>,
    /// Absent: the pod network keeps nothing in etcd.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub calico: Option<CalicoDocument>,
    /// `Endpoints` objects with the addresses of all API servers: `namespace/name`.
    pub monitoring: Vec<String>,
    /// Present where only workers change. `configuration` then has only what the spec says, and `cluster.etcd` may hold defaults that no
    /// step uses. Since 1.9.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub workers_only: Option<WorkersOnlyDocument>,
    /// Whether control planes join and leave with their members of etcd. Since 1.10.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_stacked: bool,
    /// `host:port` of the target's endpoint, where that is not keepalived's virtual IP and more than workers may change. Since 1.10.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub load_balancer: Option<String>,
    /// Since 1.10.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kube_vip: Option<KubeVipDocument>,
    /// `host:port` that clients use before the plan, where they get another endpoint. Since 1.10.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub former_endpoint: Option<String>,
    /// `apiServer.certSANs` after the plan, where it issues new certificates. Since 1.10.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub certificate_names: Option<Vec<String>>,
    /// The socket of the container runtime on machines that join. Since 1.10.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cri_socket: Option<String>,
    /// Since 1.13.
    #[serde(default, skip_serializing_if = "JoinDocument::is_empty")]
    pub join: JoinDocument,
}

/// kube-vip as a static pod on every control plane.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct KubeVipDocument {
    /// The address that it holds.
    pub address: String,
    /// An absolute path.
    pub manifest: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct WorkersOnlyDocument {
    /// `host:port` at which nodes reach the API. Null: at the only control plane.
    pub endpoint: Option<String>,
    /// Whether each API server uses the etcd member on its own machine.
    pub is_stacked: bool,
}

/// Which control planes accept ordinary pods.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum TakesPodsDocument {
    Never,
    /// Those of the source, and not those that join.
    Source,
    Always,
}

/// The names of Calico's objects.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct CalicoDocument {
    /// Calico's release.
    pub version: String,
    pub namespace: String,
    /// The ConfigMap that holds `etcd_endpoints`.
    pub config_map: String,
    pub node_daemon_set: String,
    pub controllers_deployment: String,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct JoinDocument {
    pub control_plane_kubelet_args: BTreeMap<String, String>,
    pub worker_kubelet_args: BTreeMap<String, String>,
    /// The directory with the patches.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub patches: Option<String>,
    pub ignore_preflight_errors: Vec<String>,
}

impl JoinDocument {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

impl KubeadmDocument {
    pub(super) fn architecture(&self, endpoint: EndpointKind) -> ArchitectureDocument {
        ArchitectureDocument {
            api_port: self.api_server_port,
            datastore: if self.workers_only.is_some() { DatastoreKind::NotDescribed } else { DatastoreKind::etcd(self.is_stacked) },
            endpoint: if self.kube_vip.is_some() { EndpointKind::KubeVip } else { endpoint },
            installer: InstallerKind::Discovery,
        }
    }
}
