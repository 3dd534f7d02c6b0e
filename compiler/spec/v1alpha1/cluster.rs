//! What both ends of a migration share, as written: distribution, etcd, virtual address, secrets.
//!
//! Does not know who plays which role.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::flag::FlagValue;
use super::k3s::K3s;
use super::kubeadm::{Balancer, Kubeadm};
use super::kubean::Kubean;
use super::systemd::Systemd;
use super::{Kubespray, word};

/// Settings of the cluster that are the same before and after the migration.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Cluster {
    /// The name of the cluster in the plan. Any DNS label will do.
    pub name: word::Label,
    /// How Kubernetes was installed: exactly one of the distributions.
    pub distribution: Distribution,
    /// The etcd that runs outside of Kubernetes. Leave it out with `kubean`, with k3s where `datastore` is `embedded`, and with
    /// kubeadm where etcd is stacked or only workers change. Everywhere else write at least `tls`.
    pub etcd: Option<Etcd>,
    /// The virtual IP that keepalived holds in front of the API servers. Leave it out where there is none.
    pub virtual_ip: Option<VirtualIp>,
    /// nginx or HAProxy behind the virtual IP. With `kubeadm`, and on machines of its own also with `k3s`.
    pub load_balancer: Option<Balancer>,
}

const NOT_YET: &str = "this distribution is not supported yet: no plan can be made for it";

/// How Kubernetes was installed. Write exactly one of these keys.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(extend("minProperties" = 1, "maxProperties" = 1, "x-instead" = {"rke2": NOT_YET, "k0s": NOT_YET, "microk8s": NOT_YET, "talos": NOT_YET}))]
pub struct Distribution {
    /// k3s with an external etcd, with etcd embedded in its servers, or with SQLite. MySQL and PostgreSQL are not supported.
    pub k3s: Option<K3s>,
    /// A cluster that kubean's operator deployed with kubespray, from another cluster.
    pub kubean: Option<Kubean>,
    /// A cluster that you deployed with `ansible-playbook` from a checkout of kubespray.
    pub kubespray: Option<Kubespray>,
    /// A cluster that kubeadm set up, with stacked or external etcd.
    pub kubeadm: Option<Kubeadm>,
    /// Kubernetes v1.2 to v1.19 as binaries under systemd, with an API server that listens on a port without TLS.
    pub systemd: Option<Systemd>,
}

/// An etcd that runs outside of Kubernetes. Its members run as `etcd.service`, unless `runs` says otherwise.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Etcd {
    /// The etcd API through which the API servers keep their data. `v2` only with `systemd` and Kubernetes up to v1.12; up to v1.5 it
    /// must be `v2`.
    #[serde(default)]
    pub api: EtcdApi,
    /// What runs the members where it is not `etcd.service`. Only with `kubeadm`.
    pub runs: Option<EtcdRuns>,
    /// The port on which every member listens for clients: the port in `--listen-client-urls`.
    #[serde(default = "client_port")]
    #[schemars(range(min = 1, max = 65535))]
    pub client_port: u16,
    /// The port on which every member listens for other members: the port in `--listen-peer-urls`.
    #[serde(default = "peer_port")]
    #[schemars(range(min = 1, max = 65535))]
    pub peer_port: u16,
    /// The data directory of every member: `--data-dir`. `systemctl cat etcd` on a member shows this and the other flags.
    #[serde(default = "data_dir")]
    pub data_dir: word::AbsolutePath,
    /// The directory of `etcd` and `etcdctl` on every member. Where members are static pods, or etcd is embedded in k3s, only `etcdctl`
    /// is needed there. With stacked etcd the plan copies it out of the pod, by default to `/opt/replank/bin`.
    #[serde(default = "binary_directory")]
    pub binary_directory: word::AbsolutePath,
    /// The value of `--initial-cluster-token`. It is not a secret.
    #[serde(default = "cluster_token")]
    pub cluster_token: word::PlainWord,
    /// The user that runs etcd. Must be `root` where members are static pods.
    #[serde(default = "user")]
    pub user: word::UserName,
    /// The certificates of etcd, or `none` where etcd speaks plain HTTP. Without this key the plan uses plain HTTP, with a warning.
    pub tls: Option<Tls>,
    /// The names of members whose `--name` is not the name of their machine. `etcdctl member list` shows them.
    #[serde(default)]
    #[schemars(schema_with = "super::by_machine::<word::PlainWord>")]
    pub member_names: IndexMap<word::MachineName, word::PlainWord>,
    /// Further flags of every member, without their dashes, such as `quota-backend-bytes`. Members that join get them too.
    #[serde(default)]
    #[schemars(schema_with = "flags")]
    pub flags: IndexMap<word::FlagName, FlagValue>,
}

impl Default for Etcd {
    fn default() -> Self {
        Self {
            api: EtcdApi::V3,
            runs: None,
            client_port: client_port(),
            peer_port: peer_port(),
            data_dir: data_dir(),
            binary_directory: binary_directory(),
            cluster_token: cluster_token(),
            user: user(),
            tls: None,
            member_names: IndexMap::new(),
            flags: IndexMap::new(),
        }
    }
}

/// The etcd API through which the API servers keep their data. Data written through one API is not visible through the other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum EtcdApi {
    /// The API of etcd 2.
    V2,
    /// The API of etcd 3.
    #[default]
    V3,
}

/// What runs the members of etcd.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct EtcdRuns {
    /// A static pod on every member. Either all members are nodes before and after the migration, or none is: then each has a kubelet of
    /// its own, as in kubeadm's guide for an external etcd.
    pub static_pod: StaticPod,
}

/// A member of etcd that runs as a static pod. The machine needs `etcdctl` in `binaryDirectory`, but no
/// `etcd`.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct StaticPod {
    /// The image that the members run, with a tag or a digest, such as `registry.k8s.io/etcd:3.5.9-0`. `crictl ps --name etcd` on a
    /// member shows it.
    pub image: word::ImageReference,
    /// The manifest on every member. It must be in the directory that the kubelet has as `staticPodPath`.
    #[serde(default = "manifest")]
    pub manifest: word::AbsolutePath,
}

fn manifest() -> word::AbsolutePath {
    word::AbsolutePath("/etc/kubernetes/manifests/etcd.yaml".into())
}

fn client_port() -> u16 {
    2379
}

fn peer_port() -> u16 {
    2380
}

fn data_dir() -> word::AbsolutePath {
    word::AbsolutePath("/var/lib/etcd".into())
}

fn binary_directory() -> word::AbsolutePath {
    word::AbsolutePath("/usr/local/bin".into())
}

fn instance() -> word::PlainWord {
    word::PlainWord("VI_1".into())
}

fn cluster_token() -> word::PlainWord {
    word::PlainWord("etcd-cluster".into())
}

fn user() -> word::UserName {
    word::UserName("root".into())
}

/// `none` for plain HTTP, or the paths of the certificates.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum Tls {
    None(NoTls),
    Files(TlsFiles),
}

/// Plain HTTP.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum NoTls {
    None,
}

/// The paths of etcd's certificates. `{machine}` in a path is replaced by the name of the machine, as in
/// `/etc/ssl/etcd/ssl/member-{machine}.pem`.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct TlsFiles {
    /// The CA certificate that signed the certificates of members and clients.
    pub ca: word::MachinePath,
    /// The certificate of a member, for clients and peers: `--cert-file` and `--peer-cert-file`.
    pub certificate: word::MachinePath,
    /// The key of `certificate`.
    pub key: word::MachinePath,
    /// The client certificate with which API servers and `etcdctl` connect to etcd.
    pub client_certificate: word::MachinePath,
    /// The key of `clientCertificate`.
    pub client_key: word::MachinePath,
}

const KUBE_VIP: &str = "`virtualIp` is for keepalived: take it away, and write the address that kube-vip holds as `kubeVip` under `kubeadm`, or as `loadBalancer` under `k3s`";

/// A virtual IP that keepalived moves between control planes with VRRP. An address that kube-vip holds is not described here: with k3s
/// and with kubean it is `loadBalancer`, with kubeadm `kubeVip`.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(extend("x-instead" = {"kubevip": KUBE_VIP}))]
pub struct VirtualIp {
    /// The address with the prefix length of its network, such as `10.20.0.100/24`.
    pub address: word::Network,
    /// The network interface that carries the address. Unless `configuration` is `edited`, it must have the same name on every
    /// candidate. `ip -brief address` on a machine lists them.
    pub interface: word::InterfaceName,
    /// The name of the `vrrp_instance` in `/etc/keepalived/keepalived.conf`. It must be the name that runs today: a reload with another
    /// name drops the address.
    #[serde(default = "instance")]
    pub instance: word::PlainWord,
    /// The `virtual_router_id` of the `vrrp_instance`. No other group of keepalived in the same network may have it.
    #[schemars(range(min = 1, max = 255))]
    pub router_id: u8,
    /// The `auth_pass` of the `vrrp_instance`, as a reference. With a file, the plan copies the password of a running candidate to each
    /// new one; where keepalived runs on none yet, create the file on every candidate first, with up to 8 letters and digits. Leave the
    /// key out where keepalived runs without a password, and with an IPv6 address.
    pub password: Option<Secret>,
    /// The `priority` of each candidate today, by machine: `grep priority /etc/keepalived/keepalived.conf` shows it. Where it is missing,
    /// the plan stops before the address moves if a priority is too high for it.
    #[serde(default)]
    #[schemars(schema_with = "priorities")]
    pub source_priorities: IndexMap<word::MachineName, u8>,
    /// What runs keepalived. Default: `keepalived.service` of systemd.
    pub runs: Option<Runs>,
    /// The virtual IP in the network to which its candidates move. Only with `kubeadm` and stacked etcd; write the new endpoint as
    /// `target.controlPlaneEndpoint` there.
    pub target: Option<NewVirtualIp>,
}

/// A virtual IP in another network. Both addresses respond until the last candidate has left the old network.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct NewVirtualIp {
    /// The new address with the prefix length of its network, such as `10.21.0.100/24`.
    pub address: word::Network,
    /// The network interface that carries it. Default: that of today.
    pub interface: Option<word::InterfaceName>,
    /// Another `virtual_router_id` than that of today: both networks may be on one segment.
    #[schemars(range(min = 1, max = 255))]
    pub router_id: u8,
}

/// What runs keepalived or a load balancer instead of systemd.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Runs {
    /// A static pod on control planes of kubeadm, with its configuration mounted from the machine, as in kubeadm's guide. `{}` takes the
    /// default.
    pub static_pod: CopiedPod,
}

/// A static pod whose manifest new machines get from one that runs it.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct CopiedPod {
    /// The manifest on every machine. Default: `keepalived.yaml` or `haproxy.yaml` in `/etc/kubernetes/manifests`.
    pub manifest: Option<word::AbsolutePath>,
}

fn flags(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    let names = generator.subschema_for::<word::FlagName>();
    let values = generator.subschema_for::<FlagValue>();
    schemars::json_schema!({"type": "object", "propertyNames": names, "additionalProperties": values})
}

fn priorities(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    let names = generator.subschema_for::<word::MachineName>();
    let values = schemars::json_schema!({"type": "integer", "minimum": 1, "maximum": 255});
    schemars::json_schema!({"type": "object", "propertyNames": names, "additionalProperties": values})
}

/// A reference to a secret: exactly one of `file` and `env`. The secret itself is never written into a spec.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(extend("minProperties" = 1, "maxProperties" = 1, "x-secret" = true))]
pub struct Secret {
    /// A file on the machine that needs the secret.
    pub file: Option<word::AbsolutePath>,
    /// An environment variable on the workstation that runs the plan.
    pub env: Option<word::EnvironmentName>,
}
