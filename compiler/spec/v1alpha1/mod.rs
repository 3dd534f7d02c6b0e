//! Version 1alpha1 of the spec, field for field. The comments become the descriptions that editors show.
//!
//! Knows forms (a port is a number, a path is absolute) and no meaning: which machine exists is `model`'s business.

mod access;
mod cluster;
mod flag;
mod k3s;
mod kubeadm;
mod kubean;
mod kubespray;
mod ocboot;
mod policy;
mod schedule;
mod storage;
mod systemd;
mod topology;
pub mod word;

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use access::{Kubeconfig, SshDefaults};
pub use cluster::{Cluster, CopiedPod, Distribution, Etcd, EtcdApi, EtcdRuns, NewVirtualIp, NoTls, Runs, Secret, Tls, TlsFiles, VirtualIp};
pub use flag::FlagValue;
pub use k3s::{ConfigKeys, Datastore, K3s, K3sLoadBalancer, Media, Runtime};
pub use kubeadm::{
    Balancer, BalancerConfiguration, BalancerProgram, Calico, KubeVip, Kubeadm, KubeadmTarget, KubeletArgs, Monitoring, TakesPods,
};
pub use kubean::{Around, EtcdDeployment, HookMoment, HookScope, Import, ImportTool, Kubean, LoadBalancer, Offline, PlaybookHook};
pub use kubespray::Kubespray;
pub use ocboot::{Database, Network, Ocboot, Stack};
pub use policy::{Accept, AcceptFinding, Command, EtcdJoin, EtcdPolicy, Hook, HookAt, HookTitle, Order, Policy, Translations, WaveSize};
pub use schedule::{ChangeWindow, Schedule};
pub use storage::{Application, Data, Operated, Operator, Owner, Volume};
pub use systemd::{Component, Dns, Flannel, Setting, Systemd};
pub use topology::{
    ChangedSocket, End, Leftovers, Machine, MachineAddress, MachineOs, MachineSocket, Node, Pods, Rebuilt, Ssh, State, Temporary,
};

/// The version of this format. Both have the same keys. With `replank/v1` the steps of the plan call a shared library; with `replank/v1alpha1` each
/// `step.sh` contains the functions that it calls, and runs when it is copied to a machine alone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum ApiVersion {
    #[serde(rename = "replank/v1")]
    V1,
    #[serde(rename = "replank/v1alpha1")]
    V1alpha1,
}

/// The kind of this document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum Kind {
    Migration,
}

/// A spec: a move of a running Kubernetes cluster to other machines. It has the cluster today, the cluster afterwards, and what must hold
/// in between.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Migration {
    /// The version of the format.
    pub api_version: ApiVersion,
    /// The kind of document.
    pub kind: Kind,
    /// The name and the title of the migration.
    pub metadata: Metadata,
    /// The cluster, its machines, and their roles before and after the migration.
    pub spec: Spec,
}

/// The name and the title of the migration.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Metadata {
    /// The name of the migration. It is part of the names of backup directories on the machines.
    pub name: word::Label,
    /// A title of one line for the review and the runbook. Default: the name.
    pub title: Option<word::Prose>,
}

/// The cluster, its machines, and their roles before and after the migration.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Spec {
    /// Settings of the cluster that are the same before and after the migration.
    pub cluster: Cluster,
    /// How the workstation logs in to all machines.
    #[serde(default)]
    pub ssh: SshDefaults,
    /// The kubeconfig and the context that the plan uses on the workstation.
    #[serde(default)]
    pub kubeconfig: Kubeconfig,
    /// Every machine of the migration with its address: those that stay, those that leave and those that join.
    #[schemars(schema_with = "by_machine::<Machine>")]
    pub machines: IndexMap<word::MachineName, Machine>,
    /// The roles of the machines today.
    pub source: End,
    /// The roles of the machines after the migration.
    pub target: End,
    /// Machines that join for the time of the migration and leave at its end. Not with `systemd` or `ocboot`.
    pub temporary: Option<Temporary>,
    /// Whether an earlier plan has run in part. Control planes, members of etcd and load balancers may then still be configured for
    /// the machines of an earlier moment, so the plan configures them again, also where it would change nothing. `replank continue` writes
    /// this key.
    #[serde(default)]
    pub unsettled: bool,
    /// What must hold during the migration, and in which order machines are replaced. Default: the defaults of its keys.
    pub policy: Option<Policy>,
    /// Applications that keep data on the local disks of single machines, and whose volumes are recreated empty where such a machine
    /// leaves or has failed. Volumes whose data is copied are in `localVolumes`.
    #[serde(default)]
    pub storage: Vec<Application>,
    /// Steps of your own between the steps of the plan, such as the backup of a database.
    #[serde(default)]
    pub hooks: Vec<Hook>,
    /// Risks that you accept. `replank check` refuses a plan with a risk, and prints the entry that accepts it.
    #[serde(default)]
    pub accept: Vec<Accept>,
    /// Findings of `run.sh check` that you accept: they are not reported, and stop no step.
    #[serde(default)]
    pub accept_findings: Vec<AcceptFinding>,
    /// The change window, and your estimates of how long steps take. `replank page` shows them; they change no step.
    pub schedule: Option<Schedule>,
}

fn by_machine<T: JsonSchema>(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    by_key::<word::MachineName, T>(generator)
}

/// A map, written out, because the derived form would hide the key's own message.
fn by_key<Key: JsonSchema, T: JsonSchema>(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    let names = generator.subschema_for::<Key>();
    let values = generator.subschema_for::<T>();
    schemars::json_schema!({"type": "object", "propertyNames": names, "additionalProperties": values})
}
