//! A cluster that kubeadm set up, and what stands in front of its API servers, as written.
//!
//! Does not know who plays which role, nor what a field of the `ClusterConfiguration` means.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{FlagValue, word};

/// A cluster that kubeadm set up, with stacked or external etcd. Without `cluster.virtualIp` and `kubeVip`, `controlPlaneEndpoint` is taken for
/// an address that others manage.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Kubeadm {
    /// The Kubernetes release that runs, such as `v1.27.16`. `kubectl version` shows it. The migration does not change it.
    pub version: word::Release,
    /// The `ClusterConfiguration` of the cluster, copied as it is: `kubectl -n kube-system get configmap kubeadm-config -o
    /// jsonpath='{.data.ClusterConfiguration}'` prints it. The first step of the plan compares it with the cluster. Where only workers change,
    /// it is needed only for a `certificatesDir` other than /etc/kubernetes/pki.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(schema_with = "object")]
    pub cluster_configuration: Option<IndexMap<String, serde_json::Value>>,
    /// The host and port at which nodes reach the API, such as `api.example.org:6443`. Default: the one in `clusterConfiguration`, or else
    /// the only control plane.
    pub control_plane_endpoint: Option<String>,
    /// What is different after the migration: the endpoint, or the names in the certificates of the API servers.
    pub target: Option<KubeadmTarget>,
    /// kube-vip, where it holds the address of the API as a static pod on every control plane.
    pub kube_vip: Option<KubeVip>,
    /// The socket of the container runtime on machines that join, such as `/var/run/cri-dockerd.sock`. Default: `runtime-endpoint` of
    /// /etc/crictl.yaml, or else the only runtime on the machine.
    pub cri_socket: Option<word::AbsolutePath>,
    /// Flags for the kubelets of machines that join, which `kubeadm-config` does not contain. /var/lib/kubelet/kubeadm-flags.env on a node
    /// shows them. The plan sets `node-ip` itself.
    #[serde(default)]
    pub kubelet_extra_args: KubeletArgs,
    /// The directory with the patches that kubeadm was given on today's nodes, such as `/etc/kubernetes/patches`. A machine that joins gets
    /// the files of a running node, with its own address in place of the address of that node. Needs v1.22 or later.
    pub patches: Option<word::AbsolutePath>,
    /// Preflight checks of `kubeadm join` whose errors are ignored, such as `SystemVerification`.
    #[serde(default)]
    pub ignore_preflight_errors: Vec<word::PreflightCheck>,
    /// The port on which every API server listens: `bindPort`. `kubectl get endpoints kubernetes` shows it.
    #[serde(default = "api_server_port")]
    #[schemars(range(min = 1, max = 65535))]
    pub api_server_port: u16,
    /// Which control planes run ordinary pods, since they have no taint. `kubectl describe nodes | grep -E '^(Name|Taints)'` shows the
    /// taints.
    #[serde(default)]
    pub control_plane_takes_pods: TakesPods,
    /// Control planes of today that run no ordinary pods although `controlPlaneTakesPods` is `source`: those that an earlier plan has added.
    /// `replank continue` writes this key.
    #[serde(default)]
    pub tainted: Vec<word::MachineName>,
    /// Calico, where it keeps its data in the same etcd. Leave it out where Calico uses the Kubernetes API, and with any other pod
    /// network.
    pub calico: Option<Calico>,
    /// `Endpoints` objects that list the API servers for a monitoring system. The plan keeps their addresses up to date.
    #[serde(default)]
    pub monitoring: Vec<Monitoring>,
}

/// Flags of the kubelet, without their dashes.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
pub struct KubeletArgs {
    /// For control planes.
    #[schemars(schema_with = "super::by_key::<word::FlagName, super::flag::AnyValue>")]
    pub control_plane: IndexMap<word::FlagName, FlagValue>,
    /// For workers.
    #[schemars(schema_with = "super::by_key::<word::FlagName, super::flag::AnyValue>")]
    pub workers: IndexMap<word::FlagName, FlagValue>,
}

/// Settings that the plan changes before any machine joins or leaves.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct KubeadmTarget {
    /// The new host and port of the API. `cluster.virtualIp`, `cluster.loadBalancer` and `kubeVip` describe what answers there. Today's
    /// endpoint must keep working until the plan has reconfigured every client.
    pub control_plane_endpoint: Option<String>,
    /// The whole new list of `apiServer.certSANs`. The names of the machine and of both endpoints are always in the certificate.
    #[serde(rename = "certSANs")]
    pub cert_sans: Option<Vec<String>>,
}

/// kube-vip in ARP mode. A control plane that joins gets the manifest of one that runs.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct KubeVip {
    /// The address that it holds: `address` or `vip_address` in its manifest.
    pub address: word::Address,
    /// The manifest on every control plane.
    #[serde(default = "kube_vip_manifest")]
    pub manifest: word::AbsolutePath,
}

fn kube_vip_manifest() -> word::AbsolutePath {
    word::AbsolutePath("/etc/kubernetes/manifests/kube-vip.yaml".into())
}

/// Which control planes run ordinary pods.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum TakesPods {
    /// None, since all have kubeadm's taint.
    #[default]
    Never,
    /// Those of today, but not those that join.
    Source,
    /// All of them.
    Always,
}

/// Calico with its data in etcd.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Calico {
    /// The release of Calico, such as `v3.26.4`: the tag of the image of `calico-node`.
    pub version: word::Release,
    /// The namespace of Calico's objects.
    #[serde(default = "kube_system")]
    pub namespace: word::Label,
    /// The ConfigMap with `etcd_endpoints`.
    #[serde(default = "calico_config")]
    pub config_map: word::Label,
    /// The DaemonSet that runs on every node.
    #[serde(default = "calico_node")]
    pub node_daemon_set: word::Label,
    /// The Deployment of Calico's controllers.
    #[serde(default = "calico_controllers")]
    pub controllers_deployment: word::Label,
}

/// An `Endpoints` object with the addresses of all API servers.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Monitoring {
    /// The namespace of the object.
    pub namespace: word::Label,
    /// The name of the object, and of its Service.
    pub name: word::Label,
    /// The name of its port.
    #[serde(default = "port_name")]
    pub port_name: word::Label,
    /// The port at which the monitoring system reaches each control plane. Default: `apiServerPort`.
    #[schemars(range(min = 1, max = 65535))]
    pub port: Option<u16>,
}

/// A service behind the virtual IP that passes connections on to all API servers. It runs on every control plane or, where the candidates for
/// the virtual IP have no other role, on those.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Balancer {
    /// The program.
    #[serde(default)]
    pub program: BalancerProgram,
    /// The port on which it listens for clients of the API. It is the port in `controlPlaneEndpoint`.
    #[schemars(range(min = 1, max = 65535))]
    pub port: u16,
    /// How much of its configuration the plan may replace.
    #[serde(default)]
    pub configuration: BalancerConfiguration,
    /// The file that the plan writes or edits. Default for `whole` and `edited`: `/etc/nginx/nginx.conf` or `/etc/haproxy/haproxy.cfg`;
    /// for `included`: `/etc/nginx/stream.d/kube-apiserver.conf` or `/etc/haproxy/conf.d/kube-apiserver.cfg`.
    pub file: Option<word::AbsolutePath>,
    /// What runs it. A static pod must be HAProxy, and not `included`. Default: `nginx.service` or `haproxy.service` of systemd.
    pub runs: Option<super::Runs>,
}

/// How much of its configuration the plan may replace.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum BalancerConfiguration {
    /// The whole configuration, since the program does nothing else on these machines.
    #[default]
    Whole,
    /// One file, which the `stream` block of nginx includes, or in a directory that HAProxy is given with `-f`.
    Included,
}

/// The program of a load balancer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum BalancerProgram {
    /// nginx with its stream module.
    #[default]
    Nginx,
    /// HAProxy 1.8 or later.
    Haproxy,
}

fn api_server_port() -> u16 {
    6443
}

fn kube_system() -> word::Label {
    word::Label("kube-system".into())
}

fn calico_config() -> word::Label {
    word::Label("calico-config".into())
}

fn calico_node() -> word::Label {
    word::Label("calico-node".into())
}

fn calico_controllers() -> word::Label {
    word::Label("calico-kube-controllers".into())
}

fn port_name() -> word::Label {
    word::Label("https".into())
}

fn object(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
    schemars::json_schema!({"type": "object"})
}
