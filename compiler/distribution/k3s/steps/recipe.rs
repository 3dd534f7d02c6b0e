//! The files that the settings of k3s name, and the labels and taints of a node that joins.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{AGENT_SERVICE, SERVER_SERVICE, node};
use crate::distribution::k3s::model::{ConfigKeys, DataDirs, K3s};
use crate::distribution::k3s::releases::HAS_NO_MASTER_LABEL;
use crate::lower::moment::Moment;
use crate::lower::shared::recipe::{Configuration, Directories, Entry, Recipe, prepare_with_worker_files};
use crate::lower::sheet::Sheet;
use crate::model::{MachineName, NodeMetadata};

/// What a server writes itself, in `server` (k3s, `manifests/` and pkg/daemons/control/deps).
const OF_SERVERS: &str = "tls cred manifests/ccm.yaml manifests/coredns.yaml manifests/local-storage.yaml manifests/metrics-server \
                          manifests/rolebindings.yaml manifests/runtimes.yaml manifests/traefik.yaml";

/// What every node writes itself, in `agent` (k3s, pkg/agent/config/config.go, pkg/daemons/agent/agent.go and pkg/agent/loadbalancer).
const OF_NODES: &str = "client-ca.crt server-ca.crt client-kubelet.crt client-kubelet.key serving-kubelet.crt serving-kubelet.key \
                        k3scontroller.kubeconfig kubelet.kubeconfig kubeproxy.kubeconfig etc/cni etc/flannel etc/crictl.yaml etc/resolv.conf \
                        etc/containerd/config.toml etc/k3s-agent-load-balancer.json etc/k3s-api-server-agent-load-balancer.json \
                        etc/k3s-etcd-server-load-balancer.json etc/kubelet.conf.d/00-k3s-defaults.conf \
                        etc/kubelet.conf.d/10-cli-config.conf etc/kubelet.conf.d/20-cli-config-dir";

/// In /etc/rancher. The settings in the first two are compared with the spec.
const OF_THE_PLAN: &str = "k3s/config.yaml k3s/config.yaml.d k3s/install.env k3s/k3s.yaml node";

pub(super) fn configuration(k3s: &K3s) -> Configuration {
    let DataDirs { server, agent } = &k3s.data_dirs;
    let below = |directory: String, names: &'static str| names.split(' ').map(move |name| format!("{directory}/{name}"));
    let generated: BTreeSet<String> = below(format!("{server}/server"), OF_SERVERS)
        .chain([server, agent].into_iter().flat_map(|directory| below(format!("{directory}/agent"), OF_NODES)))
        .chain(below("/etc/rancher".to_owned(), OF_THE_PLAN))
        .chain([node::token_file(k3s).to_owned()])
        .collect();
    let mut control_plane = entries(&k3s.server_config);
    // All servers apply these, so their content must be the same (docs.k3s.io/installation/packaged-components).
    control_plane.insert(Entry::Optional(format!("{server}/server/manifests")));
    Configuration {
        named: Recipe { control_plane, worker: entries(&k3s.agent_config), generated: generated.into_iter().collect() },
        control_plane: directories(k3s, true),
        worker: directories(k3s, false),
        facts: "k3s",
    }
}

pub(super) fn prepare(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Sheet {
    prepare_with_worker_files(moment, machine, &entries(&k3s.agent_config), &directories(k3s, false))
}

/// docs.k3s.io/advanced has the templates of containerd and the credential providers. The unit of the install script reads a proxy from /etc/default.
fn directories(k3s: &K3s, is_server: bool) -> Directories {
    let (data, unit) = (k3s.data_dirs.of(is_server), if is_server { SERVER_SERVICE } else { AGENT_SERVICE });
    let registries = node::registries(k3s, is_server).map(|path| ("shared", path.to_string()));
    let others = [
        ("pod", format!("{data}/agent/pod-manifests")),
        ("adapted", format!("{data}/agent/etc")),
        ("adapted", format!("/etc/systemd/system/{unit}.service.d")),
        ("adapted", format!("/etc/default/{unit}")),
        ("adapted", format!("/etc/sysconfig/{unit}")),
        ("optional", "/var/lib/rancher/credentialprovider".to_owned()),
        ("tree", "/etc/rancher".to_owned()),
    ];
    registries.into_iter().chain(others).collect()
}

/// The files that only the settings of this machine name. No other node has them.
pub fn own_files(k3s: &K3s, machine: &MachineName) -> Vec<String> {
    let own = k3s.machine_config.get(machine).map(entries).unwrap_or_default();
    own.into_iter().filter_map(|entry| if let Entry::File(path) | Entry::Own(path) = entry { Some(path) } else { None }).collect()
}

fn entries(config: &ConfigKeys) -> BTreeSet<Entry> {
    let entry = |key: &str, value: &str| match value.trim_start_matches('-').split_once('=') {
        Some((name, value)) if key == "kubelet-arg" => Entry::of_kubelet(name, value),
        Some((name, value)) if key.ends_with("-arg") => Entry::of(name, value),
        Some(_) | None => Entry::of(key, value),
    };
    config.keys().flat_map(|key| texts(config, key).filter_map(|value| entry(key, value))).collect()
}

fn texts<'a>(config: &'a ConfigKeys, key: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    let values = config.get(key).map(|value| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice));
    values.unwrap_or_default().iter().filter_map(Value::as_str)
}

pub fn is_on(config: &ConfigKeys, key: &str) -> bool {
    config.get(key).is_some_and(|value| value == true || value == "true")
}

pub fn node_metadata(k3s: &K3s, config: &ConfigKeys, is_server: bool) -> NodeMetadata {
    let list = |key| texts(config, key).flat_map(|list| list.split(',')).map(str::to_owned);
    let is_given = |role: &&str| is_server && (*role != "master" || !k3s.version.value.has(HAS_NO_MASTER_LABEL));
    let roles = ["control-plane", "master", "etcd"].into_iter().filter(is_given).map(|role| format!("node-role.kubernetes.io/{role}=true"));
    NodeMetadata { labels: roles.chain(list("node-label")).collect(), taints: list("node-taint").collect(), ..NodeMetadata::default() }
}
