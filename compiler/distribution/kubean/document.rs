//! The settings of kubean in `plan.json`.
//!
//! The model is destructured, so that a new field does not compile until it is written or left out here.

use super::model::Kubean;
use crate::format::KubeanDocument;

pub fn kubean(kubean: &Kubean) -> KubeanDocument {
    let Kubean {
        operator,
        image,
        installation,
        management_kubeconfig,
        namespace,
        resource,
        hosts_conf,
        vars_conf,
        ssh_auth,
        offline,
        operations_limit,
        // What these do stands in each step's operation.
        hooks: _,
        place: _,
    } = kubean;
    KubeanDocument {
        version: operator.value.to_string(),
        image: image.as_str().to_owned(),
        kubespray: installation.release.value.to_string(),
        kube_version: installation.kube_version.to_string(),
        etcd_deployment: installation.etcd_deployment.into(),
        management_kubeconfig: management_kubeconfig.to_string(),
        namespace: namespace.to_string(),
        resource: resource.to_string(),
        hosts_conf: hosts_conf.to_string(),
        vars_conf: vars_conf.to_string(),
        ssh_auth: ssh_auth.to_string(),
        control_plane_takes_pods: installation.control_plane_takes_pods,
        kubelet_max_pods: installation.kubelet_max_pods,
        operations_limit: operations_limit.value,
        load_balancer: installation.load_balancer.as_ref().map(ToString::to_string),
        repository: offline.as_ref().map(|offline| offline.repository.clone()),
        variables: installation.variables.clone(),
    }
}
