//! The summary of a plan in `plan.json`: machines that are added, removed or changed, and changes to the whole cluster.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What the plan changes in the cluster. The effects of hooks are not known. Since 1.12.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Changes {
    /// Machines with the same change share an entry. Machines that the plan does not change are absent.
    pub machines: Vec<MachineGroup>,
    /// Present if clients get another address for the API.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<EndpointChange>,
    /// Whether SQLite is converted to embedded etcd. That restarts the workloads of `kube-system`. Since 1.17.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub converts_datastore: bool,
    /// Cluster add-ons whose pods are restarted.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub restarted_addons: BTreeSet<Component>,
    /// The number of volumes that are deleted and created on another node, by application.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub recreated_volumes: BTreeMap<String, usize>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MachineGroup {
    pub names: Vec<String>,
    #[serde(flatten)]
    pub change: MachineChange,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MachineChange {
    pub kind: ChangeKind,
    /// The roles in the source.
    pub roles_before: BTreeSet<Role>,
    /// The roles in the target; for a temporary machine, its roles during the migration.
    pub roles_after: BTreeSet<Role>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub effects: BTreeSet<Effect>,
    /// The operating system with which the machine is reinstalled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reinstalled_with: Option<String>,
    /// Present if the machine gets another address. Since 1.17.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<AddressChange>,
    /// The machine whose address this one takes over. Since 1.17.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub predecessor: Option<String>,
    /// The socket of its new container runtime. Since 1.17.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cri_socket: Option<String>,
    /// Components that are restarted on a machine that stays in the cluster. The machine is not rebooted.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub restarts: BTreeSet<Component>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum ChangeKind {
    /// The machine has a role only in the target.
    Added,
    /// The machine has a role only in the source.
    Removed,
    /// The machine is added and removed again.
    Temporary,
    /// The machine has a role in both.
    Changed,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Role {
    ControlPlane,
    Worker,
    Etcd,
    /// Only for a load balancer that has machines of its own.
    LoadBalancer,
    /// A candidate for the virtual IP.
    VirtualIp,
    /// Never written. A consumer reads a value of a later format as this one.
    #[serde(other)]
    Other,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Effect {
    /// The machine is down before the first step, so the plan deletes nothing on it.
    Failed,
    /// An older installation of Kubernetes is removed before the machine joins.
    LeftoversRemoved,
    /// The node is drained, and the machine stays in the cluster.
    Drained,
    /// The data of the node or of the etcd member is deleted.
    Wiped,
    /// The services of a machine that was neither a node nor an etcd member are removed.
    CleanedUp,
    /// Configuration or certificates change without a restart.
    Reconfigured,
    /// An installer configures the machine, and restarts the services whose configuration has changed.
    MayRestart,
    /// Never written. A consumer reads a value of a later format as this one.
    #[serde(other)]
    Other,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Component {
    K3s,
    ApiServer,
    Etcd,
    Kubelet,
    KubeProxy,
    LoadBalancer,
    Flannel,
    Calico,
    Dns,
    /// Never written. A consumer reads a value of a later format as this one.
    #[serde(other)]
    Other,
}

/// Both are `host:port`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct EndpointChange {
    pub from: String,
    pub to: String,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct AddressChange {
    pub from: String,
    pub to: String,
}
