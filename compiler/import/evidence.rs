//! What the files contain about a cluster, before any two of them are compared.

use crate::external::inventory::{Inventory, VariableFile};
use crate::external::origin::{Found, Origin};
use crate::external::tree::Tree;

#[derive(Default)]
pub struct Evidence {
    /// For each file that was read, its path from the directory of the spec. The caller fills it.
    pub paths_from_spec: std::collections::BTreeMap<String, String>,
    pub(super) node_lists: Vec<Found<Vec<Node>>>,
    pub(super) member_lists: Vec<Found<Vec<Member>>>,
    /// Each `ClusterConfiguration` of kubeadm.
    pub(super) kubeadm: Vec<Found<Tree>>,
    pub(super) configurations: Vec<Configuration>,
    pub(super) vrrp_instances: Vec<Found<VrrpInstance>>,
    pub(super) frontends: Vec<Found<Frontend>>,
    pub(super) inventories: Vec<Found<Inventory>>,
    pub(super) variable_files: Vec<VariableFile>,
    pub(super) ocboot: Vec<Found<Tree>>,
}

impl Evidence {
    pub(super) fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.node_lists.iter().flat_map(|list| &list.value)
    }

    pub(super) fn add(&mut self, subject: Subject, layer: Layer, origin: &Origin, settings: Vec<Setting>) {
        self.configurations.push(Configuration { subject, layer, origin: origin.clone(), settings });
    }

    pub(super) fn of(&self, subject: Subject) -> impl Iterator<Item = &Configuration> {
        self.configurations.iter().filter(move |configuration| configuration.subject == subject)
    }

    /// The values of a key in all files.
    pub(super) fn values(&self, subject: Subject, key: &str) -> Vec<Found<String>> {
        self.of(subject).flat_map(|configuration| configuration.values(key)).cloned().collect()
    }
}

pub(super) struct Node {
    /// Those that users have set.
    pub labels: Vec<(String, String)>,
    /// The same, as `kubectl taint` takes them.
    pub taints: Vec<String>,
    pub name: Found<String>,
    /// The first `InternalIP`.
    pub address: Option<Found<String>>,
    /// From the labels `node-role.kubernetes.io/…`.
    pub roles: Vec<String>,
    /// Whether a taint keeps ordinary pods away. A table does not show it.
    pub is_tainted: Option<Found<bool>>,
    pub is_ready: Option<Found<bool>>,
    pub version: Option<Found<String>>,
    /// Such as `containerd://1.7.2`.
    pub runtime: Option<Found<String>>,
    pub cri_socket: Option<Found<String>>,
}

impl Node {
    pub fn has_role(&self, role: &str) -> bool {
        self.roles.iter().any(|own| own == role)
    }

    /// A k3s server without an API server has only the role `etcd`.
    pub fn is_control_plane(&self) -> bool {
        let is_k3s = self.version.as_ref().is_some_and(|version| version.value.contains("k3s"));
        self.has_role("control-plane") || self.has_role("master") || is_k3s && self.has_role("etcd")
    }
}

pub(super) struct Member {
    pub origin: Origin,
    /// Empty until the member has started.
    pub name: String,
    pub peer_url: String,
    pub client_urls: Vec<String>,
    pub is_learner: bool,
}

/// What a list of settings describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    K3sServer,
    K3sAgent,
    /// A file that both roles may have.
    K3s,
    /// Flags of etcd, and `@program`, `@user`, `@image` and `@manifest` for what runs it.
    Etcd,
    Kubelet,
    /// What `collect_machine` prints, and the static pods of a machine.
    Machine,
    /// How `collect.sh` reached the cluster.
    Workstation,
    /// Keys of `kubean` in the spec.
    Kubean,
    /// A PersistentVolume of one node.
    Volume,
}

/// Where a program reads settings. A later layer overrides an earlier one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Layer {
    Environment,
    File,
    DropIn,
    Arguments,
    /// All layers of a running program, in their order.
    Effective,
}

pub(super) struct Configuration {
    pub subject: Subject,
    pub layer: Layer,
    pub origin: Origin,
    pub settings: Vec<Setting>,
}

impl Configuration {
    pub fn values(&self, key: &str) -> impl Iterator<Item = &Found<String>> {
        self.settings.iter().filter(move |setting| setting.key == key).map(|setting| &setting.value)
    }

    pub fn last(&self, key: &str) -> Option<&Found<String>> {
        self.values(key).last()
    }
}

#[derive(Clone)]
pub(super) struct Setting {
    pub key: String,
    pub value: Found<String>,
}

impl Setting {
    pub fn new(key: &str, value: &str, origin: &Origin) -> Self {
        Self { key: key.to_owned(), value: origin.with(value.to_owned()) }
    }
}

/// A `vrrp_instance` of keepalived.
#[derive(Default)]
pub(super) struct VrrpInstance {
    pub name: String,
    pub addresses: Vec<Found<String>>,
    pub interface: Option<Found<String>>,
    pub router_id: Option<Found<String>>,
    pub priority: Option<Found<String>>,
    /// Statements with which the file does not fit another machine.
    pub unsupported: Vec<Found<&'static str>>,
}

/// A listener of nginx or HAProxy, with the servers to which it forwards.
pub(super) struct Frontend {
    pub program: &'static str,
    pub ports: Vec<Found<u16>>,
    /// Each as `host:port`.
    pub servers: Vec<Found<String>>,
    pub extent: Extent,
    /// The path on the machine, where `collect.sh` has noted it.
    pub path: Option<String>,
}

/// What part of the configuration of a load balancer a file is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    Whole,
    Included,
    /// A `stream` block that nginx.conf includes.
    StreamBlock,
}
