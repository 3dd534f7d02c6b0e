//! The section for a checkout of kubespray, as written.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::kubean::kubelet_max_pods;
use super::{EtcdDeployment, LoadBalancer, word};

/// A cluster that you deployed with `ansible-playbook` from a checkout of kubespray. The plan runs the same checkout with your inventory.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Kubespray {
    /// The directory on the workstation that contains `cluster.yml`, with which the cluster was deployed or last upgraded.
    pub checkout: word::WorkstationPath,
    /// The release of that checkout, such as `v2.28.1`: `git describe --tags --abbrev=0` prints it. From v2.17.0.
    pub version: word::Release,
    /// The Python virtual environment on the workstation that contains `bin/ansible-playbook`. Default: the program in `PATH`.
    pub virtual_env: Option<word::WorkstationPath>,
    /// The inventory file, in YAML or INI, relative to this spec. Steps add, remove and reorder its hosts.
    pub inventory: word::RelativePath,
    /// What you always pass to `ansible-playbook`, such as `[--become, --vault-password-file, ~/.vault]`. Relative paths begin at the checkout.
    #[serde(default)]
    pub arguments: Vec<word::Argument>,
    /// The Kubernetes release that runs, such as `v1.32.8`. `kubectl get nodes` shows it. The migration does not change it.
    pub kubernetes: word::Release,
    /// How etcd runs: kubespray's `etcd_deployment_type`.
    pub etcd_deployment: EtcdDeployment,
    /// How many pods a kubelet runs at most: kubespray's `kubelet_max_pods`.
    #[serde(default = "kubelet_max_pods")]
    #[schemars(range(min = 1, max = 10000))]
    pub kubelet_max_pods: u32,
    /// kubespray's `loadbalancer_apiserver`. When a control plane has joined, and before one leaves, a step waits until you have changed that
    /// load balancer, unless `kubeVip` is true.
    pub load_balancer: Option<LoadBalancer>,
    /// Whether kube-vip has the address of `loadBalancer`: kubespray's `kube_vip_controlplane_enabled`.
    #[serde(default)]
    pub kube_vip: bool,
    /// Ansible tags that are skipped whenever a machine is added, such as `multus`.
    #[serde(default)]
    pub skip_tags: Vec<word::PlainWord>,
}
