//! What only kubeadm has: the cluster's own configuration, what keeps data beside the API servers, and who watches them.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::model::{
    AbsolutePath, ApiAccess, Architecture, Datastore, Endpoint, EndpointChange, EndpointProvider, EtcdClients, Installer, Label,
    MachineName, PodsOnControlPlanes, Port, Release, VirtualIp,
};
use crate::source::Located;

/// A cluster that kubeadm set up.
#[derive(Debug, Clone)]
pub struct Kubeadm {
    pub version: Located<Release>,
    /// The cluster's own `ClusterConfiguration`, its keys by name: their order has no meaning, and must change no byte. Where the spec has
    /// none, what follows from its other keys.
    pub configuration: Value,
    pub api_server_port: Port,
    pub takes_pods: PodsOnControlPlanes,
    /// Control planes of the source that take no pods, whatever `takes_pods` says.
    pub tainted: BTreeSet<MachineName>,
    pub calico: Option<Calico>,
    pub monitoring: Vec<Monitoring>,
    /// Whether only workers change, and the spec describes neither etcd nor a load balancer.
    pub workers_only: bool,
    /// Whether kubeadm runs a member of etcd on every control plane.
    pub is_stacked: bool,
    /// Where clients reach the API after the migration. None: at the only control plane, or at the virtual IP.
    pub endpoint: Option<Endpoint>,
    pub front: Front,
    pub change: Option<EndpointChange>,
    /// Of machines that join.
    pub cri_socket: Option<AbsolutePath>,
    pub join: JoinSettings,
}

/// What today's nodes were given when they joined, and `kubeadm-config` does not contain.
#[derive(Debug, Clone, Default)]
pub struct JoinSettings {
    /// Flags of the kubelet, by their names.
    pub control_plane_flags: BTreeMap<String, String>,
    pub worker_flags: BTreeMap<String, String>,
    pub patches: Option<AbsolutePath>,
    pub ignored_preflight_errors: BTreeSet<String>,
}

impl JoinSettings {
    pub fn kubelet_flags(&self, is_control_plane: bool) -> &BTreeMap<String, String> {
        if is_control_plane { &self.control_plane_flags } else { &self.worker_flags }
    }
}

/// Who answers at the endpoint.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Front {
    /// The API server of one control plane.
    ApiServer,
    /// The same, where that control plane leaves: the endpoint moves to another one. `Kubeadm::endpoint` is empty then.
    Moving {
        is_configured: bool,
    },
    /// The virtual IP, with or without a load balancer behind it.
    Keepalived,
    KubeVip(KubeVip),
    /// A load balancer or a DNS name that others manage.
    Unmanaged,
}

/// A static pod on every control plane. The one that holds a lease has the address.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KubeVip {
    pub address: std::net::IpAddr,
    pub manifest: AbsolutePath,
}

/// The names of Calico's objects, where it keeps its data in etcd.
#[derive(Debug, Clone)]
pub struct Calico {
    pub version: Release,
    pub namespace: Label,
    pub config_map: Label,
    pub node_daemon_set: Label,
    pub controllers_deployment: Label,
}

/// An `Endpoints` object that lists every API server.
#[derive(Debug, Clone)]
pub struct Monitoring {
    pub namespace: Label,
    pub name: Label,
    pub port_name: Label,
    pub port: Port,
}

/// kubeadm marks control planes with it since v1.21 (`cmd/kubeadm/app/phases/markcontrolplane`).
const NO_EXTERNAL_LOAD_BALANCER: &str = "node.kubernetes.io/exclude-from-external-load-balancers";

impl Kubeadm {
    pub fn architecture(&self) -> Architecture {
        Architecture {
            api_port: self.api_server_port,
            api_access: ApiAccess::Anonymous,
            datastore: match (self.workers_only, self.is_stacked) {
                (true, is_stacked) => Datastore::NotDescribed { is_stacked },
                (false, true) => Datastore::StackedEtcd { revives_members: false, is_converted: false },
                (false, false) => Datastore::ExternalEtcd,
            },
            etcd_clients: EtcdClients { pod_network: self.calico.is_some(), dns: false },
            endpoint: match (&self.front, self.endpoint.clone()) {
                (Front::Keepalived, at) => EndpointProvider::Keepalived { name: at.as_ref().and_then(Endpoint::name).map(str::to_owned) },
                (Front::Moving { is_configured }, _) => EndpointProvider::Moving { is_configured: *is_configured },
                (Front::KubeVip(_), Some(at)) => EndpointProvider::KubeVip(at),
                (Front::Unmanaged, Some(at)) => EndpointProvider::External(at),
                (Front::ApiServer, at) | (Front::KubeVip(_) | Front::Unmanaged, at @ None) => EndpointProvider::Direct(at),
            },
            endpoint_change: self.change.clone(),
            installer: Installer::Discovery { publishes_control_plane: !self.moves_members() || !self.monitoring.is_empty() },
            pods_on_control_planes: self.takes_pods,
            tainted: self.tainted.clone(),
        }
    }

    /// The endpoint of the source, if the migration changes it.
    pub fn former_endpoint(&self) -> Option<&Endpoint> {
        self.change.as_ref()?.former.as_ref()
    }

    /// The labels of a control plane. Of the two that name the role, kubeadm gives `master` alone before v1.20, both up to v1.23, and
    /// `control-plane` alone from v1.24 on (kubernetes/enhancements, KEP 2067).
    pub fn labels(&self) -> &'static [&'static str] {
        match self.version.value.minor {
            ..=19 => &["node-role.kubernetes.io/master"],
            20 => &["node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane"],
            21..=23 => &["node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane", NO_EXTERNAL_LOAD_BALANCER],
            24.. => &["node-role.kubernetes.io/control-plane", NO_EXTERNAL_LOAD_BALANCER],
        }
    }

    /// The taints of a control plane: `master` alone before v1.24, both in v1.24, `control-plane` alone from v1.25 on (KEP 2067).
    pub fn taints(&self) -> &'static [&'static str] {
        match self.version.value.minor {
            ..=23 => &["node-role.kubernetes.io/master"],
            24 => &["node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane"],
            25.. => &["node-role.kubernetes.io/control-plane"],
        }
    }

    /// From v1.31 on kubeadm calls the container runtime itself (kubernetes/kubernetes#124685).
    pub fn calls_crictl(&self) -> bool {
        self.version.value.minor < 31
    }

    /// Whether kubeadm sets the kubelet up for docker where it finds one: up to v1.23 (kubernetes/enhancements, KEP 2221).
    pub fn knows_docker(&self) -> bool {
        self.version.value.minor < 24
    }

    /// With the endpoint and the names of the target, and without the address of a virtual IP that is given up.
    pub fn configuration_of_the_target(&self, given_up: Option<&VirtualIp>) -> Value {
        let mut configuration = self.changed_configuration();
        if let (Some(former), Some(Value::Array(names))) = (given_up, configuration.pointer_mut("/apiServer/certSANs")) {
            names.retain(|name| name.as_str().and_then(|text| text.parse().ok()) != Some(former.address.value.address));
        }
        configuration
    }

    fn changed_configuration(&self) -> Value {
        let mut configuration = self.configuration.clone();
        let (Some(change), Some(map)) = (&self.change, configuration.as_object_mut()) else { return configuration };
        if let (Some(_), Some(endpoint)) = (&change.former, &self.endpoint) {
            map.insert("controlPlaneEndpoint".into(), endpoint.to_string().into());
        }
        let mut server = map.get("apiServer").and_then(Value::as_object).cloned().unwrap_or_default();
        server.shift_remove("certSANs");
        server.extend((!change.names.is_empty()).then(|| ("certSANs".to_owned(), change.names.clone().into())));
        server.sort_keys();
        map.insert("apiServer".into(), server.into());
        map.sort_keys();
        configuration
    }

    /// Whether control planes come and go with their members of etcd in this plan.
    pub fn moves_members(&self) -> bool {
        self.is_stacked && !self.workers_only
    }

    /// The gate `EtcdLearnerMode` came with v1.27, is on from v1.29, and cannot be switched off from v1.32 (kubernetes/enhancements, KEP 3614).
    pub fn joins_as_learner(&self) -> bool {
        let gate = self.configuration.pointer("/featureGates/EtcdLearnerMode").and_then(Value::as_bool);
        match self.version.value.minor {
            ..=26 => false,
            27..=28 => gate.unwrap_or(false),
            29..=31 => gate.unwrap_or(true),
            32.. => true,
        }
    }

    /// Whether the control planes are listed in an object of their own, `ClusterStatus`, beside the configuration: up to v1.21
    /// (kubernetes/kubernetes#101915).
    pub fn lists_its_control_planes(&self) -> bool {
        self.version.value.minor < 22
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::Place;

    fn of(minor: u32) -> Kubeadm {
        Kubeadm {
            version: Located::new(Release::new(1, minor, 0), Place::new("", crate::source::Span::new(0, 0))),
            configuration: Value::Null,
            api_server_port: Port::KUBERNETES,
            takes_pods: PodsOnControlPlanes::Never,
            tainted: BTreeSet::new(),
            calico: None,
            monitoring: Vec::new(),
            workers_only: false,
            is_stacked: false,
            endpoint: None,
            front: Front::Keepalived,
            change: None,
            cri_socket: None,
            join: JoinSettings::default(),
        }
    }

    #[test]
    fn labels_and_taints_are_those_of_the_release() {
        let both = |minor| (of(minor).labels().len(), of(minor).taints().len());
        assert_eq!([18, 20, 23, 24, 25].map(both), [(1, 1), (2, 1), (3, 1), (2, 2), (2, 1)]);
        assert!(of(19).labels()[0].ends_with("/master") && of(24).labels()[0].ends_with("/control-plane"));
        assert!(of(23).taints()[0].ends_with("/master") && of(25).taints()[0].ends_with("/control-plane"));
    }
}
