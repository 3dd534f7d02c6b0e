//! The settings of kubean in `plan.json`.
//!
//! The model is destructured, so that a new field does not compile until it is written or left out here.

use super::model::{EtcdDeployment, Kubean};
use crate::format::{EtcdDeploymentDocument, KubeanDocument};

pub fn kubean(kubean: &Kubean) -> KubeanDocument {
    let Kubean {
        operator,
        image,
        kubespray,
        counts_members: _,
        kube_version,
        etcd_deployment,
        management_kubeconfig,
        namespace,
        resource,
        hosts_conf,
        vars_conf,
        ssh_auth,
        variables,
        kubelet_max_pods,
        control_plane_takes_pods,
        load_balancer,
        offline,
        operations_limit,
        // What these do stands in each step's operation.
        skip_tags: _,
        hooks: _,
        place: _,
    } = kubean;
    KubeanDocument {
        version: operator.value.to_string(),
        image: image.as_str().to_owned(),
        kubespray: kubespray.value.to_string(),
        kube_version: kube_version.to_string(),
        etcd_deployment: match etcd_deployment {
            EtcdDeployment::Host => EtcdDeploymentDocument::Host,
            EtcdDeployment::Kubeadm => EtcdDeploymentDocument::Kubeadm,
        },
        management_kubeconfig: management_kubeconfig.to_string(),
        namespace: namespace.to_string(),
        resource: resource.to_string(),
        hosts_conf: hosts_conf.to_string(),
        vars_conf: vars_conf.to_string(),
        ssh_auth: ssh_auth.to_string(),
        control_plane_takes_pods: *control_plane_takes_pods,
        kubelet_max_pods: *kubelet_max_pods,
        operations_limit: operations_limit.value,
        load_balancer: load_balancer.as_ref().map(|balancer| format!("{}:{}", balancer.address, balancer.port)),
        repository: offline.as_ref().map(|offline| offline.repository.clone()),
        variables: variables.clone(),
    }
}
