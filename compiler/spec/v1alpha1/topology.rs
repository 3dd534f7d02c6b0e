//! Machines, and who plays which role at one end, as written.
//!
//! Does not know whether a named machine exists.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{FlagValue, word};

/// A machine, whatever its roles are. Its name in the spec must be the name of its node in the cluster, as `kubectl get nodes` shows it.
/// Names with dots, such as `master1.example.com`, are supported with `kubeadm`, `kubespray`, and `k3s` without ocboot. A machine that runs etcd alone can have any name.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Machine {
    /// The address at which the other machines reach it, or a mapping with `source` and `target`. A machine that joins may have the address
    /// of one that leaves: it joins after that one has left.
    pub address: MachineAddress,
    /// How the workstation logs in, where it differs from `spec.ssh`.
    #[serde(default)]
    pub ssh: Ssh,
    /// What the plan does with an older installation of Kubernetes or etcd that it finds on a machine that joins. `remove` is not
    /// available with `kubean` and `kubespray`. With `state: failed` and no `os`, it lets a node that has dropped out join again.
    #[serde(default)]
    pub leftovers: Leftovers,
    /// The number of pods on the machine, so that replank can check that there is room for the pods of drained nodes. It checks this only
    /// where every node has `pods`.
    pub pods: Option<Pods>,
    /// Whether the machine responds. No step runs a command on a machine that has failed: it is removed from the cluster first. With
    /// `systemd` only an etcd member may have failed.
    #[serde(default)]
    pub state: State,
    /// The operating system, where it differs from `os` of `source` and `target`: one name, or a mapping with `source` and `target`.
    pub os: Option<MachineOs>,
    /// Whether the machine is reinstalled although its operating system stays the same, such as for a new disk. It is drained, leaves, and
    /// joins again. It needs `os`.
    #[serde(default)]
    pub reinstall: bool,
    /// The socket of its container runtime, where it differs from `criSocket` of `kubeadm`: one path, or a mapping with `source` and
    /// `target`. Only with `kubeadm` and stacked etcd.
    pub cri_socket: Option<MachineSocket>,
    /// The zone or rack of a worker. The workers of a wave are all in one zone. It does not set a label.
    pub zone: Option<word::PlainWord>,
    /// What its Node object gets when the machine joins. A node that stays is not changed.
    #[serde(default)]
    pub node: Node,
}

/// Labels, annotations and taints for a node. `run.sh check` lists those that only the leaving nodes have.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
pub struct Node {
    /// Labels by their keys.
    #[schemars(schema_with = "super::by_key::<word::NodeKey, super::flag::AnyValue>")]
    pub labels: IndexMap<word::NodeKey, FlagValue>,
    /// Annotations by their keys.
    #[schemars(schema_with = "super::by_key::<word::NodeKey, super::flag::AnyValue>")]
    pub annotations: IndexMap<word::NodeKey, FlagValue>,
    /// Taints, such as `dedicated=gpu:NoSchedule`. They are set when the node is Ready: pods may have started on it before.
    pub taints: Vec<word::Taint>,
}

/// One address for the whole migration, or one before and one after.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum MachineAddress {
    Same(word::Address),
    Changed(ChangedAddress),
}

/// The address before and after the migration. Where they differ, the machine leaves, gets the new address, and joins again with its name.
/// The only control plane of a cluster changes its address in place.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct ChangedAddress {
    /// The address today.
    pub source: word::Address,
    /// The address with which it joins again.
    pub target: word::Address,
}

impl MachineAddress {
    pub fn today(&self) -> &str {
        match self {
            Self::Same(address) | Self::Changed(ChangedAddress { source: address, .. }) => &address.0,
        }
    }

    /// Whether two different texts are written.
    pub fn changes(&self) -> bool {
        matches!(self, Self::Changed(both) if both.source.0 != both.target.0)
    }
}

/// One container runtime for the whole migration, or one before and one after.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum MachineSocket {
    Same(word::AbsolutePath),
    Changed(ChangedSocket),
}

/// The socket before and after the migration. Where they differ, the machine leaves, gets the new runtime, and joins again.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct ChangedSocket {
    /// The socket today. That of Docker up to Kubernetes v1.23 is `/var/run/dockershim.sock`.
    pub source: word::AbsolutePath,
    /// The socket with which it joins again, such as `/run/containerd/containerd.sock`.
    pub target: word::AbsolutePath,
}

/// One operating system for the whole migration, or one before and one after.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum MachineOs {
    Same(word::OperatingSystem),
    Rebuilt(Rebuilt),
}

/// The operating system before and after the migration. Where they differ, the machine leaves, is reinstalled, and joins again with its
/// name.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Rebuilt {
    /// The operating system today.
    pub source: word::OperatingSystem,
    /// The operating system that is installed.
    pub target: word::OperatingSystem,
}

/// Whether a machine responds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum State {
    /// The machine responds.
    #[default]
    Running,
    /// The machine is down for good, and must stay switched off.
    Failed,
}

/// How the workstation logs in to a machine.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
#[schemars(extend("x-instead" = super::access::other_names()))]
pub struct Ssh {
    /// The user to log in as. Default: that of `spec.ssh`, or `root`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub user: Option<word::UserName>,
    /// The port on which sshd listens. Default: that of `spec.ssh`, or 22.
    #[schemars(range(min = 1, max = 65535))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub port: Option<u16>,
    /// The address or DNS name for ssh alone, where the workstation does not reach `address`: a management network or a forwarded port.
    /// Default: `address` of the machine.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<word::SshAddress>,
}

/// What the plan does with an older installation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Leftovers {
    /// The step stops and shows what it found.
    #[default]
    Refuse,
    /// The step deletes the older installation with its data.
    Remove,
}

/// The number of pods on a machine.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Pods {
    /// How many pods run on it, without those of DaemonSets. `kubectl get pods -A --field-selector spec.nodeName=NODE` lists them. Write
    /// 0 for a machine that joins.
    #[schemars(range(min = 0, max = 10000))]
    pub movable: u32,
    /// How many pods it can run, without those of DaemonSets. With `kubean` the default is `kubeletMaxPods`.
    #[serde(default = "capacity")]
    #[schemars(range(min = 0, max = 10000))]
    pub capacity: u32,
}

fn capacity() -> u32 {
    110
}

const CONTROL_PLANE: &str = "write `controlPlane`: the machines that run an API server";
const WORKERS: &str = "write `workers`: the nodes that run no API server";

/// The roles of the machines, before or after the migration. A machine can have several roles.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(extend("x-instead" = {"servers": CONTROL_PLANE, "masters": CONTROL_PLANE, "agents": WORKERS, "nodes": WORKERS}))]
pub struct End {
    /// The machines that run an API server; with k3s, its servers.
    #[schemars(length(min = 1))]
    pub control_plane: Vec<word::MachineName>,
    /// The machines that run pods and no API server; with k3s, its agents.
    #[serde(default)]
    pub workers: Vec<word::MachineName>,
    /// The machines that run a member of etcd. Leave it out with k3s and `datastore: embedded`, and with kubeadm's stacked etcd: every
    /// control plane is a member. After a recovery of the quorum, list those that are left under `source`.
    #[serde(default)]
    pub etcd: Vec<word::MachineName>,
    /// The control planes on which keepalived may hold the virtual IP, the one with the highest priority first. Needed where
    /// `cluster.virtualIp` is written. With `cluster.loadBalancer` they can instead be machines without another role.
    #[serde(default)]
    pub virtual_ip: Vec<word::MachineName>,
    /// Where nodes reach the API: `virtualIp`, `loadBalancer`, or the name of a control plane. Default: `loadBalancer` where k3s or
    /// kubean has one; else the virtual IP, under `source` only with `kubeadm`; else the first control plane.
    pub join_address: Option<String>,
    /// The operating system of all machines, such as `ubuntu-22.04`. Where it differs between `source` and `target`, machines that stay
    /// are reinstalled one by one; not with `systemd` or `ocboot`.
    pub os: Option<word::OperatingSystem>,
}

/// Machines that join for the time of the migration and leave at its end. They must not be listed under `source` or `target`.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
pub struct Temporary {
    /// Temporary control planes.
    pub control_plane: Vec<word::MachineName>,
    /// Temporary workers.
    pub workers: Vec<word::MachineName>,
    /// Temporary members of etcd.
    pub etcd: Vec<word::MachineName>,
}

impl Machine {
    /// Whether it is reinstalled if it stays, given the `os` of both ends.
    pub fn is_reinstalled(&self, [source, target]: [&End; 2]) -> bool {
        let (was, becomes) = match &self.os {
            Some(MachineOs::Same(os)) => (Some(os), Some(os)),
            Some(MachineOs::Rebuilt(both)) => (Some(&both.source), Some(&both.target)),
            None => (source.os.as_ref(), target.os.as_ref()),
        };
        becomes.is_some() && (was != becomes || self.reinstall || self.state == State::Failed)
    }
}

impl super::Spec {
    /// Whether a control plane of the source leaves, for good or to join again.
    pub fn control_plane_leaves(&self, name: &word::MachineName) -> bool {
        let is_rebuilt =
            |machine: &Machine| machine.address.changes() && !self.changes_addresses_in_place() || self.changes_installation(machine);
        !self.target.control_plane.contains(name) || self.machines.get(name).is_some_and(is_rebuilt)
    }

    fn changes_installation(&self, machine: &Machine) -> bool {
        matches!(&machine.cri_socket, Some(MachineSocket::Changed(both)) if both.source.0 != both.target.0)
            || machine.is_reinstalled([&self.source, &self.target])
            || machine.state == State::Failed
    }

    /// Whether the only control plane gets another IPv4 address, and nothing else changes but the addresses of workers.
    pub(crate) fn changes_addresses_in_place(&self) -> bool {
        let (source, target) = (&self.source, &self.target);
        let ([server], [same]) = (source.control_plane.as_slice(), target.control_plane.as_slice()) else { return false };
        let keeps_its_role = |machine: &Machine| {
            let can_move = !machine.address.changes() || machine.address.today().parse::<std::net::Ipv4Addr>().is_ok();
            can_move && !self.changes_installation(machine)
        };
        let has_load_balancer = self.cluster.distribution.k3s.as_ref().is_some_and(|k3s| k3s.load_balancer.is_some());
        let [before, after] = [source, target].map(|end| std::collections::BTreeSet::from_iter(&end.workers));
        server == same
            && self.machines.get(server).is_some_and(|machine| machine.address.changes())
            && before == after
            && (self.temporary.is_none() && !self.unsettled)
            && (source.join_address == target.join_address || !has_load_balancer)
            && self.has_only_its_server()
            && self.machines.values().all(keeps_its_role)
    }

    /// Whether the control planes have the datastore, and run nothing in front of their API servers.
    fn has_only_its_server(&self) -> bool {
        let super::Cluster { distribution, virtual_ip, load_balancer, .. } = &self.cluster;
        let is_plain = |kubeadm: &super::Kubeadm| {
            let is_stacked = match &kubeadm.cluster_configuration {
                Some(configuration) => configuration.get("etcd").is_none_or(|etcd| etcd.get("external").is_none()),
                None => self.source.etcd.is_empty(),
            };
            is_stacked && kubeadm.target.is_none() && kubeadm.kube_vip.is_none()
        };
        let has_datastore =
            distribution.k3s.as_ref().is_some_and(|k3s| k3s.datastore != super::Datastore::External && k3s.ocboot.is_none());
        virtual_ip.is_none() && load_balancer.is_none() && (has_datastore || distribution.kubeadm.as_ref().is_some_and(is_plain))
    }
}
