//! The settings of kubeadm in `plan.json`.
//!
//! The model is destructured, so that a new field does not compile until it is written or left out here.

use super::model::{Front, Kubeadm};
use crate::format::{CalicoDocument, JoinDocument, KubeVipDocument, KubeadmDocument, TakesPodsDocument, WorkersOnlyDocument};
use crate::model::PodsOnControlPlanes;

pub fn kubeadm(kubeadm: &Kubeadm) -> KubeadmDocument {
    let Kubeadm {
        version,
        configuration,
        api_server_port,
        takes_pods,
        tainted,
        calico,
        monitoring,
        workers_only,
        is_stacked,
        endpoint,
        front,
        change,
        cri_socket,
        join,
    } = kubeadm;
    let endpoint = endpoint.as_ref().filter(|_| *front != Front::Keepalived).map(ToString::to_string);
    KubeadmDocument {
        join: JoinDocument {
            control_plane_kubelet_args: join.control_plane_flags.clone(),
            worker_kubelet_args: join.worker_flags.clone(),
            patches: join.patches.as_ref().map(ToString::to_string),
            ignore_preflight_errors: join.ignored_preflight_errors.iter().cloned().collect(),
        },
        version: version.value.to_string(),
        configuration: configuration.clone(),
        api_server_port: api_server_port.get(),
        control_plane_takes_pods: match takes_pods {
            PodsOnControlPlanes::Never => TakesPodsDocument::Never,
            PodsOnControlPlanes::Source => TakesPodsDocument::Source,
            PodsOnControlPlanes::Always => TakesPodsDocument::Always,
        },
        tainted: tainted.iter().map(ToString::to_string).collect(),
        calico: calico.as_ref().map(|calico| CalicoDocument {
            version: calico.version.to_string(),
            namespace: calico.namespace.to_string(),
            config_map: calico.config_map.to_string(),
            node_daemon_set: calico.node_daemon_set.to_string(),
            controllers_deployment: calico.controllers_deployment.to_string(),
        }),
        monitoring: monitoring.iter().map(|each| format!("{}/{}", each.namespace, each.name)).collect(),
        workers_only: workers_only.then(|| WorkersOnlyDocument { endpoint: endpoint.clone(), is_stacked: *is_stacked }),
        is_stacked: kubeadm.moves_members(),
        load_balancer: endpoint.filter(|_| !workers_only),
        kube_vip: match front {
            Front::KubeVip(own) => Some(KubeVipDocument { address: own.address.to_string(), manifest: own.manifest.to_string() }),
            Front::ApiServer | Front::Moving { .. } | Front::Keepalived | Front::Unmanaged => None,
        },
        former_endpoint: kubeadm.former_endpoint().map(ToString::to_string),
        certificate_names: change.as_ref().map(|change| change.names.clone()),
        cri_socket: cri_socket.as_ref().map(ToString::to_string),
    }
}
