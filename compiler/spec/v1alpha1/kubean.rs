//! What only kubean has, as written.
//!
//! Does not know which playbook an operator knows, nor how its versions differ; `model` does.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::word;

/// A cluster that kubean's operator deployed with kubespray, from another cluster. For a checkout that you run yourself, write `kubespray`.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Kubean {
    /// The release of kubean's operator, such as `v0.12.2`.
    pub version: word::Release,
    /// The spray-job image with which the cluster was deployed or last upgraded, with a tag or a digest, such as
    /// `ghcr.io/kubean-io/spray-job:v0.12.2`.
    pub image: word::ImageReference,
    /// The kubespray release in the image, such as `v2.23.0`. Needed only where the tag of the image does not tell it.
    pub kubespray: Option<word::Release>,
    /// The Kubernetes release that runs, such as `v1.27.5`. `kubectl get nodes` shows it. The migration does not change it.
    pub kubernetes: word::Release,
    /// How etcd runs: kubespray's `etcd_deployment_type`.
    pub etcd_deployment: EtcdDeployment,
    /// A file on the workstation: the kubeconfig of the management cluster, in which kubean's operator runs.
    pub management_kubeconfig: word::AbsolutePath,
    /// The namespace of the operator, and of the ConfigMaps of this cluster.
    #[serde(default = "namespace")]
    pub namespace: word::Label,
    /// The name of the Cluster object of kubean. `kubectl get clusters.kubean.io` in the management cluster shows it. Default:
    /// `cluster.name`.
    pub resource: Option<word::Label>,
    /// The ConfigMap with `hosts.yml`. Default: `<resource>-hosts-conf`.
    pub hosts_conf: Option<word::Label>,
    /// The ConfigMap with `group_vars.yml`. Default: `<resource>-vars-conf`.
    pub vars_conf: Option<word::Label>,
    /// The Secret with the SSH key of the operator. Default: `<resource>-ssh-auth`.
    pub ssh_auth: Option<word::Label>,
    /// The variables in `group_vars.yml` of the cluster, without those that the plan sets. `replank check` names those.
    #[serde(default)]
    #[schemars(schema_with = "variables")]
    pub variables: IndexMap<String, serde_json::Value>,
    /// How many pods a kubelet runs at most: kubespray's `kubelet_max_pods`.
    #[serde(default = "kubelet_max_pods")]
    #[schemars(range(min = 1, max = 10000))]
    pub kubelet_max_pods: u32,
    /// Whether control planes run ordinary pods: in the inventory they are then in `kube_node` as well.
    #[serde(default)]
    pub control_plane_takes_pods: bool,
    /// An address in front of the API servers that the plan does not manage, such as an external load balancer or kube-vip. When a control plane
    /// has joined, and before one leaves, a step waits until that is changed there, unless `variables` has `kube_vip_enabled: true`.
    pub load_balancer: Option<LoadBalancer>,
    /// Ansible tags that are skipped whenever a machine is added, such as `multus`.
    #[serde(default)]
    pub skip_tags: Vec<word::PlainWord>,
    /// Where machines without internet get their packages. Leave it out where the machines have internet.
    pub offline: Option<Offline>,
    /// Playbooks of kubean that run before or after each operation that adds or removes a machine.
    #[serde(default)]
    pub hooks: Vec<PlaybookHook>,
    /// How many finished operations of a cluster the operator keeps: `kubeanOperator.operationsBackendLimit` in the values of its chart.
    #[serde(default = "operations_limit")]
    #[schemars(range(min = 1, max = 200))]
    pub operations_limit: u32,
}

fn namespace() -> word::Label {
    word::Label("kubean-system".into())
}

pub(super) fn kubelet_max_pods() -> u32 {
    110
}

fn operations_limit() -> u32 {
    5
}

fn variables(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
    schemars::json_schema!({"type": "object", "propertyNames": {"type": "string", "pattern": "^[a-z][a-z0-9_]*$"}})
}

/// How etcd runs: kubespray's `etcd_deployment_type`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum EtcdDeployment {
    /// A systemd service on each machine that `etcd` lists.
    Host,
    /// A static pod on each control plane.
    Kubeadm,
}

/// An address in front of the API servers that the plan does not manage.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct LoadBalancer {
    /// The address that nodes and clients connect to.
    pub address: word::Address,
    /// The port that nodes and clients connect to.
    #[serde(default = "api_port")]
    #[schemars(range(min = 1, max = 65535))]
    pub port: u16,
}

fn api_port() -> u16 {
    6443
}

/// The repository from which machines without internet are installed.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Offline {
    /// The address of the object store that serves the packages, such as `http://10.6.0.5:9000`.
    pub repository: word::PlainUrl,
    /// What brings the packages of an operating system into the object store, by the operating system. Not needed where they are there
    /// already.
    #[serde(default)]
    #[schemars(schema_with = "imports")]
    pub imports: IndexMap<word::OperatingSystem, Import>,
}

fn imports(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    let names = generator.subschema_for::<word::OperatingSystem>();
    let values = generator.subschema_for::<Import>();
    schemars::json_schema!({"type": "object", "propertyNames": names, "additionalProperties": values})
}

/// The packages of one operating system, as files on the workstation.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Import {
    /// The program that uploads them.
    pub tool: ImportTool,
    /// The archive of packages that kubean publishes for the operating system.
    pub os_packages: word::AbsolutePath,
    /// The ISO image from which the operating system is installed.
    pub iso: word::AbsolutePath,
}

/// A program that uploads packages to the object store.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum ImportTool {
    /// `dce5-installer import-artifact`.
    Dce5Installer,
    /// `import_ospkgs.sh` and `import_iso.sh`, in the directory of `osPackages`.
    KubeanScripts,
}

/// A playbook that runs before or after an operation.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct PlaybookHook {
    /// The kind of operation.
    pub around: Around,
    /// When the playbook runs.
    pub moment: HookMoment,
    /// A playbook that the operator knows, such as `disable-firewalld.yml`.
    pub playbook: word::Playbook,
    /// The machines on which the playbook runs.
    pub scope: Option<HookScope>,
}

/// A kind of operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Around {
    /// Operations that add a machine.
    Add,
    /// Operations that remove a machine.
    Remove,
}

/// When a playbook runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum HookMoment {
    /// Before the playbook of the operation.
    Before,
    /// After the playbook of the operation.
    After,
}

/// The machines on which a playbook runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum HookScope {
    /// The machine that is added or removed.
    Machine,
    /// Every machine of the inventory.
    All,
}
