//! The settings of the checkout in `plan.json`.

use super::model::Kubespray;
use crate::format::KubesprayDocument;

pub fn kubespray(kubespray: &Kubespray) -> KubesprayDocument {
    let Kubespray { installation, checkout, virtual_env, inventory_path, inventory, arguments } = kubespray;
    KubesprayDocument {
        checkout: checkout.clone(),
        version: installation.release.value.to_string(),
        virtual_env: virtual_env.clone(),
        inventory: inventory_path.value.clone(),
        inventory_digest: format!("sha256:{}", inventory.digest),
        arguments: arguments.of_playbooks.clone(),
        kube_version: installation.kube_version.to_string(),
        etcd_deployment: installation.etcd_deployment.into(),
        control_plane_takes_pods: installation.control_plane_takes_pods,
        kubelet_max_pods: installation.kubelet_max_pods,
        load_balancer: installation.load_balancer.as_ref().map(ToString::to_string),
    }
}
