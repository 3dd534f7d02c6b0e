//! The settings of kubean in `plan.json`.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ArchitectureDocument, DatastoreKind, EndpointKind, InstallerKind};

/// A cluster that kubean's operator manages with kubespray, from another cluster. Since 1.2.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct KubeanDocument {
    /// The operator's release, such as `v0.12.2`.
    pub version: String,
    /// The spray-job image of every operation.
    pub image: String,
    /// The kubespray release in the image.
    pub kubespray: String,
    /// `kube_version` in the form that the image expects.
    pub kube_version: String,
    pub etcd_deployment: EtcdDeploymentDocument,
    /// The kubeconfig of the cluster in which the operator runs: a file on the workstation.
    pub management_kubeconfig: String,
    /// The operator's namespace.
    pub namespace: String,
    /// The `clusters.kubean.io` resource.
    pub resource: String,
    /// The ConfigMap with `hosts.yml`.
    pub hosts_conf: String,
    /// The ConfigMap with `group_vars.yml`.
    pub vars_conf: String,
    /// The Secret with the operator's SSH key.
    pub ssh_auth: String,
    /// Whether control planes are in `kube_node` too.
    pub control_plane_takes_pods: bool,
    /// Pods that a kubelet runs at most.
    pub kubelet_max_pods: u32,
    /// Finished operations that the operator must keep at least.
    pub operations_limit: u32,
    /// `host:port` of an address in front of the API that the plan does not manage.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub load_balancer: Option<String>,
    /// The object store that serves packages, where machines have no internet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub repository: Option<String>,
    /// Further variables of `group_vars.yml`, by name.
    pub variables: IndexMap<String, serde_json::Value>,
}

/// kubespray's `etcd_deployment_type`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum EtcdDeploymentDocument {
    /// A systemd service on each member.
    Host,
    /// A static pod on each control plane.
    Kubeadm,
}

impl KubeanDocument {
    pub(super) fn architecture(&self) -> ArchitectureDocument {
        let has_kube_vip = self.variables.get("kube_vip_enabled").is_some_and(|is_on| is_on == true);
        of_playbooks(self.etcd_deployment, self.load_balancer.is_some(), has_kube_vip)
    }
}

pub(super) fn of_playbooks(deployment: EtcdDeploymentDocument, has_balancer: bool, has_kube_vip: bool) -> ArchitectureDocument {
    ArchitectureDocument {
        // A spec with another `kube_apiserver_port` is refused.
        api_port: 6443,
        datastore: DatastoreKind::etcd(deployment == EtcdDeploymentDocument::Kubeadm),
        endpoint: match (has_balancer, has_kube_vip) {
            (false, _) => EndpointKind::LocalProxy,
            (true, true) => EndpointKind::KubeVip,
            (true, false) => EndpointKind::Unmanaged,
        },
        installer: InstallerKind::Inventory,
    }
}
