//! How kubespray has installed a cluster, and what its release does. Each difference between releases is one method, with its source.

use std::collections::BTreeSet;
use std::fmt;
use std::net::IpAddr;

use indexmap::IndexMap;

use crate::format::EtcdDeploymentDocument;
use crate::model::{
    ApiAccess, Architecture, Datastore, Endpoint, EndpointProvider, EtcdClients, EtcdRestarts, Installer, OperatingSystem,
    PodsOnControlPlanes, Port, Release, UnknownRelease,
};
use crate::source::Located;

#[derive(Debug, Clone)]
pub struct Installation {
    /// For a commit between two releases of kubespray, the earlier one.
    pub release: Located<Release>,
    pub unknown_release: Option<UnknownRelease>,
    pub counts_members: CountsMembers,
    pub kube_version: KubeVersion,
    pub etcd_deployment: EtcdDeployment,
    /// Further variables that the spec contains, by name.
    pub variables: IndexMap<String, serde_json::Value>,
    pub kubelet_max_pods: u32,
    pub control_plane_takes_pods: bool,
    pub load_balancer: Option<LoadBalancer>,
    /// Whether kube-vip has the address of the load balancer.
    pub has_kube_vip: bool,
    pub skip_tags: Vec<String>,
}

/// Which playbooks stop at an even number of etcd members in the inventory, unless `ignore_assert_errors` is set. Each
/// includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CountsMembers {
    /// Those that configure members.
    Configuring,
    /// Those that add and remove machines, from kubespray's `roles/validate_inventory` on.
    AddingAndRemoving,
    /// `facts.yml`, since it begins with `boilerplate.yml` as well.
    GatheringFacts,
}

/// The Kubernetes release that runs, as `kube_version` takes it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KubeVersion {
    pub release: Release,
    pub form: KubeVersionForm,
}

/// kubespray wants a leading `v` up to v2.27.0, and none from v2.28.0 (commit f9a263090).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KubeVersionForm {
    WithV,
    Plain,
}

impl fmt::Display for KubeVersion {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Release { major, minor, patch } = self.release;
        match self.form {
            KubeVersionForm::WithV => write!(formatter, "v{major}.{minor}.{patch}"),
            KubeVersionForm::Plain => write!(formatter, "{major}.{minor}.{patch}"),
        }
    }
}

/// kubespray's `etcd_deployment_type`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EtcdDeployment {
    /// A systemd service on each machine of the `etcd` group.
    Host,
    /// A static pod on each control plane.
    Kubeadm,
}

impl EtcdDeployment {
    pub fn name(self) -> &'static str {
        match self {
            EtcdDeployment::Host => "host",
            EtcdDeployment::Kubeadm => "kubeadm",
        }
    }
}

/// An address in front of the API that the plan does not manage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoadBalancer {
    pub address: IpAddr,
    pub port: Port,
}

impl From<EtcdDeployment> for EtcdDeploymentDocument {
    fn from(deployment: EtcdDeployment) -> Self {
        match deployment {
            EtcdDeployment::Host => Self::Host,
            EtcdDeployment::Kubeadm => Self::Kubeadm,
        }
    }
}

impl fmt::Display for LoadBalancer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.address, self.port)
    }
}

impl Installation {
    /// The directory in which kubespray saves snapshots of etcd (`roles/etcd_defaults`). Only Ansible can evaluate a template: that gives the default.
    pub fn etcd_backup_prefix(&self) -> &str {
        let given = self.variables.get("etcd_backup_prefix").and_then(serde_json::Value::as_str);
        given.filter(|path| path.starts_with('/') && !path.contains('{')).unwrap_or("/var/backups")
    }

    pub fn architecture(&self, imported_packages: Vec<OperatingSystem>) -> Architecture {
        let balancer = self.load_balancer.as_ref().map(|balancer| Endpoint { host: balancer.address.to_string(), port: balancer.port });
        Architecture {
            api_port: Port::KUBERNETES,
            api_access: ApiAccess::Anonymous,
            datastore: match self.etcd_deployment {
                EtcdDeployment::Host => Datastore::ExternalEtcd,
                EtcdDeployment::Kubeadm => Datastore::StackedEtcd { revives_members: false, is_converted: false },
            },
            etcd_clients: EtcdClients::default(),
            endpoint: match balancer {
                None => EndpointProvider::LocalProxy,
                Some(at) if self.has_kube_vip => EndpointProvider::KubeVip(at),
                Some(at) => EndpointProvider::External(at),
            },
            endpoint_change: None,
            installer: Installer::Inventory {
                etcd_restarts: self.etcd_restarts(),
                imported_packages,
                unknown_release: self.unknown_release.clone(),
            },
            pods_on_control_planes: if self.control_plane_takes_pods { PodsOnControlPlanes::Always } else { PodsOnControlPlanes::Never },
            tainted: BTreeSet::new(),
        }
    }

    /// Whether `remove-node.yml` leaves the removed machine's static pods running, its API server among them (kubespray issue 11627;
    /// mended in v2.25.1, v2.26.1 and v2.27.0). An image built after v2.26.0 may have the fault or not: then it is assumed.
    pub fn leaves_static_pods(&self) -> bool {
        let release = self.release.value;
        release >= Release::new(2, 21, 0)
            && release < Release::new(2, 27, 0)
            && release != Release::new(2, 25, 1)
            && release != Release::new(2, 26, 1)
    }

    /// Whether `remove-node.yml` fails where the member of etcd that leaves is gone already, because it looks for it (kubespray v2.27 to
    /// v2.30, `roles/remove-node/remove-etcd-node`).
    pub fn looks_for_gone_member(&self) -> bool {
        let release = self.release.value;
        release >= Release::new(2, 27, 0) && release < Release::new(2, 31, 0)
    }

    /// How many of `members` the etcd role restarts at once when their configuration changes: all of them, and since v2.27.0 half of
    /// them, rounded down (kubespray #11677). Static pods are no business of that role.
    fn etcd_restarts(&self) -> EtcdRestarts {
        match self.etcd_deployment {
            EtcdDeployment::Kubeadm => EtcdRestarts::Never,
            EtcdDeployment::Host if self.release.value < Release::new(2, 27, 0) => EtcdRestarts::All,
            EtcdDeployment::Host => EtcdRestarts::Half,
        }
    }

    /// Whether a member joins etcd as a learner. kubespray's own role adds voters; kubeadm adds learners from Kubernetes v1.29 on,
    /// where the feature gate `EtcdLearnerMode` became a default.
    pub fn joins_as_learner(&self) -> bool {
        self.etcd_deployment == EtcdDeployment::Kubeadm && self.kube_version.release >= Release::new(1, 29, 0)
    }
}

/// Variables whose defaults the commands of a plan rely on.
pub fn relied_upon() -> [(&'static str, serde_json::Value); 9] {
    [
        ("kube_apiserver_port", 6443.into()),
        ("etcd_events_cluster_enabled", false.into()),
        ("upgrade_cluster_setup", false.into()),
        ("bin_dir", "/usr/local/bin".into()),
        ("etcd_data_dir", "/var/lib/etcd".into()),
        ("etcd_config_dir", "/etc/ssl/etcd".into()),
        ("etcd_cert_dir", "/etc/ssl/etcd/ssl".into()),
        ("kube_config_dir", "/etc/kubernetes".into()),
        ("kube_cert_dir", "/etc/kubernetes/ssl".into()),
    ]
}
