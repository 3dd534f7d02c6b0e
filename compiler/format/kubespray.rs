//! The settings of a checkout of kubespray in `plan.json`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::kubean::of_playbooks;
use super::{ArchitectureDocument, EtcdDeploymentDocument};

/// A cluster that is managed from a checkout of kubespray on the workstation. Since 1.16.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct KubesprayDocument {
    /// The directory of the checkout on the workstation.
    pub checkout: String,
    /// Its release, such as `v2.28.1`.
    pub version: String,
    /// The Python virtual environment on the workstation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub virtual_env: Option<String>,
    /// The inventory file, relative to the spec.
    pub inventory: String,
    /// `sha256:` and the digest of the inventory before the plan, with a line feed after each line and without a byte order mark.
    pub inventory_digest: String,
    /// What every `ansible-playbook` gets from the spec.
    pub arguments: Vec<String>,
    /// `kube_version` in the form that this release expects.
    pub kube_version: String,
    pub etcd_deployment: EtcdDeploymentDocument,
    /// Whether all control planes are in `kube_node` too.
    pub control_plane_takes_pods: bool,
    /// Pods that a kubelet runs at most.
    pub kubelet_max_pods: u32,
    /// `host:port` of an address in front of the API that the plan does not manage.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub load_balancer: Option<String>,
}

impl KubesprayDocument {
    pub(super) fn architecture(&self) -> ArchitectureDocument {
        of_playbooks(self.etcd_deployment, self.load_balancer.is_some(), false)
    }
}
