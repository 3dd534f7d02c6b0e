//! What only kubean has: its operator, the image with kubespray, the names of the cluster's objects, how packages are found.
//!
//! What an operation may contain depends on their releases. Each difference is one method here, with its source.

use std::collections::BTreeSet;
use std::fmt;
use std::net::IpAddr;

use indexmap::IndexMap;

use crate::model::{
    AbsolutePath, ApiAccess, Architecture, Datastore, Endpoint, EndpointProvider, EtcdClients, EtcdRestarts, Image, Installer, Label,
    OperatingSystem, PodsOnControlPlanes, Port, Release,
};
use crate::source::{Located, Place};

/// A cluster that kubean's operator manages with kubespray, from another cluster.
#[derive(Debug, Clone)]
pub struct Kubean {
    pub operator: Located<Release>,
    pub image: Image,
    /// The release of kubespray in the image. Images are often built from commits after a release: then the release before.
    pub kubespray: Located<Release>,
    pub counts_members: CountsMembers,
    /// `kube_version` in the form that the image expects.
    pub kube_version: KubeVersion,
    pub etcd_deployment: EtcdDeployment,
    pub management_kubeconfig: AbsolutePath,
    pub namespace: Label,
    /// The `clusters.kubean.io` resource.
    pub resource: Label,
    pub hosts_conf: Label,
    pub vars_conf: Label,
    pub ssh_auth: Label,
    /// Further variables of `group_vars.yml`, by name.
    pub variables: IndexMap<String, serde_json::Value>,
    pub kubelet_max_pods: u32,
    pub control_plane_takes_pods: bool,
    pub load_balancer: Option<LoadBalancer>,
    pub skip_tags: Vec<String>,
    pub offline: Option<Offline>,
    pub hooks: Vec<PlaybookHook>,
    pub operations_limit: Located<u32>,
    pub place: Place,
}

/// Which playbooks of an image stop at an even number of etcd members in the inventory, unless they are told to ignore their checks. Each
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

/// Where machines without internet find their packages.
#[derive(Debug, Clone)]
pub struct Offline {
    /// `http://host:port`, without a path.
    pub repository: String,
    pub imports: Vec<(OperatingSystem, Import)>,
}

/// Packages of one operating system, as files on the workstation.
#[derive(Debug, Clone)]
pub struct Import {
    pub tool: ImportTool,
    pub os_packages: AbsolutePath,
    pub iso: AbsolutePath,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ImportTool {
    Dce5Installer,
    KubeanScripts,
}

/// A playbook of the team's own around each operation of a kind.
#[derive(Debug, Clone)]
pub struct PlaybookHook {
    pub around: Around,
    pub moment: PlaybookMoment,
    /// `disable-firewalld.yml`.
    pub playbook: Located<String>,
    /// `None`: not said, which is found.
    pub scope: Option<HookScope>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Around {
    Add,
    Remove,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlaybookMoment {
    Before,
    After,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HookScope {
    /// The machine of the operation.
    Machine,
    /// Every machine of the inventory.
    All,
}

impl Kubean {
    /// The directory in which kubespray saves snapshots of etcd (`roles/etcd_defaults`). Only Ansible can evaluate a template: that gives the default.
    pub fn etcd_backup_prefix(&self) -> &str {
        let given = self.variables.get("etcd_backup_prefix").and_then(serde_json::Value::as_str);
        given.filter(|path| path.starts_with('/') && !path.contains('{')).unwrap_or("/var/backups")
    }

    pub fn architecture(&self) -> Architecture {
        let balancer = self.load_balancer.as_ref().map(|balancer| Endpoint { host: balancer.address.to_string(), port: balancer.port });
        let imports = self.offline.iter().flat_map(|offline| &offline.imports);
        Architecture {
            api_port: Port::KUBERNETES,
            api_access: ApiAccess::Anonymous,
            datastore: match self.etcd_deployment {
                EtcdDeployment::Host => Datastore::ExternalEtcd,
                EtcdDeployment::Kubeadm => Datastore::StackedEtcd { revives_members: false },
            },
            etcd_clients: EtcdClients::default(),
            endpoint: match balancer {
                None => EndpointProvider::LocalProxy,
                Some(at) if self.variables.get("kube_vip_enabled").is_some_and(|is_on| is_on == true) => EndpointProvider::KubeVip(at),
                Some(at) => EndpointProvider::External(at),
            },
            endpoint_change: None,
            installer: Installer::Inventory {
                etcd_restarts: self.etcd_restarts(),
                imported_packages: imports.map(|(os, _)| os.clone()).collect(),
            },
            pods_on_control_planes: if self.control_plane_takes_pods { PodsOnControlPlanes::Always } else { PodsOnControlPlanes::Never },
            tainted: BTreeSet::new(),
        }
    }

    /// Whether `remove-node.yml` leaves the removed machine's static pods running, its API server among them (kubespray issue 11627;
    /// mended in v2.25.1, v2.26.1 and v2.27.0). An image built after v2.26.0 may have the fault or not: then it is assumed.
    pub fn leaves_static_pods(&self) -> bool {
        let release = self.kubespray.value;
        release >= Release::new(2, 21, 0)
            && release < Release::new(2, 27, 0)
            && release != Release::new(2, 25, 1)
            && release != Release::new(2, 26, 1)
    }

    /// Whether `remove-node.yml` fails where the member of etcd that leaves is gone already, because it looks for it (kubespray v2.27 to
    /// v2.30, `roles/remove-node/remove-etcd-node`).
    pub fn looks_for_gone_member(&self) -> bool {
        let release = self.kubespray.value;
        release >= Release::new(2, 27, 0) && release < Release::new(2, 31, 0)
    }

    /// How many of `members` the etcd role restarts at once when their configuration changes: all of them, and since v2.27.0 half of
    /// them, rounded down (kubespray #11677). Static pods are no business of that role.
    fn etcd_restarts(&self) -> EtcdRestarts {
        match self.etcd_deployment {
            EtcdDeployment::Kubeadm => EtcdRestarts::Never,
            EtcdDeployment::Host if self.kubespray.value < Release::new(2, 27, 0) => EtcdRestarts::All,
            EtcdDeployment::Host => EtcdRestarts::Half,
        }
    }

    /// Whether a member joins etcd as a learner. kubespray's own role adds voters; kubeadm adds learners from Kubernetes v1.29 on,
    /// where the feature gate `EtcdLearnerMode` became a default.
    pub fn joins_as_learner(&self) -> bool {
        self.etcd_deployment == EtcdDeployment::Kubeadm && self.kube_version.release >= Release::new(1, 29, 0)
    }

    /// The inventory's argument of `ansible-playbook`: a file up to kubean v0.28.1, where no password in it is encrypted, and a descriptor
    /// after (kubean's `pkg/util/entrypoint/entrypoint.go`).
    pub fn inventory_argument(&self) -> &'static str {
        if self.operator.value < Release::new(0, 28, 2) { "/conf/hosts.yml" } else { "/dev/fd/200" }
    }
}
