//! What only k3s has, as written.
//!
//! Does not know which keys k3s accepts; `model` does.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::cluster::Secret;
use super::ocboot::Ocboot;
use super::word;

/// A cluster of k3s, with an external etcd or with etcd embedded in its servers.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct K3s {
    /// The release that runs, such as `v1.24.17+k3s1`. `kubectl get nodes` shows it. The migration does not change it.
    pub version: word::K3sVersion,
    /// Where k3s keeps the data of the cluster. `ls /var/lib/rancher/k3s/server/db` on a server tells: `etcd` means `embedded`;
    /// `state.db` alone means `sqlite`.
    pub datastore: Datastore,
    /// The container runtime of every node. `kubectl get nodes -o wide` shows it.
    #[serde(default)]
    pub runtime: Runtime,
    /// The port on which every server listens: `https-listen-port`. `kubectl get endpoints kubernetes` shows it.
    #[serde(default = "https_listen_port")]
    #[schemars(range(min = 1, max = 65535))]
    pub https_listen_port: u16,
    /// The token with which nodes join, as a reference. With `{file: /etc/rancher/k3s/join-token}` the plan writes it into this file on each
    /// machine that joins: the token of a running server, or for an agent one of the kind that its model has.
    pub token: Secret,
    /// The files from which k3s is installed. They must be on every machine that joins before the plan starts, whether you write this key
    /// or not. The plan copies the install script to the machines that stay and need it.
    #[serde(default)]
    pub media: Media,
    /// Further keys of `/etc/rancher/k3s/config.yaml` on every server, such as `disable` or `tls-san`. Write all options that the running
    /// servers have, whether in this file or as flags of the unit: the plan replaces the file.
    #[serde(default)]
    #[schemars(schema_with = "config_keys")]
    pub server_config: ConfigKeys,
    /// Further keys of `/etc/rancher/k3s/config.yaml` on every agent.
    #[serde(default)]
    #[schemars(schema_with = "config_keys")]
    pub agent_config: ConfigKeys,
    /// Further keys of `/etc/rancher/k3s/config.yaml` on single machines, by the name of the machine. They replace the same keys of
    /// `serverConfig` or `agentConfig`.
    #[serde(default)]
    #[schemars(schema_with = "config_by_machine")]
    pub machine_config: IndexMap<word::MachineName, ConfigKeys>,
    /// An address in front of all servers that the plan does not manage, such as an external load balancer or kube-vip. Nodes join there,
    /// unless `joinAddress` says otherwise. When servers have joined, and before they leave, a step waits until that is changed there;
    /// with kube-vip it only verifies that kube-vip runs on them.
    pub load_balancer: Option<K3sLoadBalancer>,
    /// ocboot installs the servers of this cluster, for Cloudpods. Only where `datastore` is `embedded`.
    pub ocboot: Option<Ocboot>,
}

/// An address in front of the API servers that the plan does not manage.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct K3sLoadBalancer {
    /// The DNS name or IPv4 address that nodes and clients connect to.
    pub address: word::HostName,
    /// The port that nodes and clients connect to. Default: `httpsListenPort`.
    #[schemars(range(min = 1, max = 65535))]
    pub port: Option<u16>,
}

const SQL: &str = "k3s with an SQL server is not supported: add and remove its nodes as the k3s documentation describes";

/// Keys of k3s's configuration file with their values.
pub type ConfigKeys = IndexMap<String, serde_json::Value>;

fn https_listen_port() -> u16 {
    6443
}

fn config_by_machine(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    let (names, values) = (generator.subschema_for::<word::MachineName>(), config_keys(generator));
    schemars::json_schema!({"type": "object", "propertyNames": names, "additionalProperties": values})
}

fn config_keys(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
    schemars::json_schema!({
        "type": "object",
        "additionalProperties": {"type": ["string", "number", "boolean", "array"], "items": {"type": "string"}},
    })
}

/// Where k3s keeps the data of the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(extend("x-instead" = {"mysql": SQL, "mariadb": SQL, "postgres": SQL, "postgresql": SQL, "nats": SQL}))]
pub enum Datastore {
    /// In an etcd outside k3s, which `cluster.etcd` describes.
    External,
    /// In the etcd that every server runs itself.
    Embedded,
    /// In a file of the only server. If servers change, the plan converts it to `embedded` first.
    Sqlite,
}

/// A container runtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Runtime {
    /// The containerd that k3s brings along.
    #[default]
    Containerd,
    /// The Docker of the machine, with `docker: true`.
    Docker,
}

/// Files from which k3s is installed, on every machine that joins.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
pub struct Media {
    /// The `k3s` binary of this release.
    pub binary: word::AbsolutePath,
    /// The install script of this release: `install.sh` of k3s.
    pub install_script: word::AbsolutePath,
    /// Archives of container images for machines without internet, such as `k3s-airgap-images-amd64.tar`.
    pub images: Vec<word::AbsolutePath>,
}

impl Default for Media {
    fn default() -> Self {
        Self {
            binary: word::AbsolutePath("/opt/k3s/vendor/k3s".into()),
            install_script: word::AbsolutePath("/opt/k3s/vendor/install-k3s.sh".into()),
            images: Vec::new(),
        }
    }
}
