//! The files that the settings of k3s name, and the labels and taints of a node that joins.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{AGENT_SERVICE, SERVER_SERVICE};
use crate::distribution::k3s::model::{ConfigKeys, DataDirs, K3s};
use crate::lower::shared::recipe::{Entry, Recipe};
use crate::model::{AbsolutePath, MachineName, NodeMetadata};

/// In the data directory. k3s configures containerd from these, and applies the files in `server/manifests` (docs.k3s.io/advanced,
/// /installation/packaged-components).
const TEMPLATES: [&str; 2] = ["agent/etc/containerd/config.toml.tmpl", "agent/etc/containerd/config-v3.toml.tmpl"];

/// What a server writes itself, in `server` (k3s, `manifests/` and pkg/daemons/control/deps).
const GENERATED: &str = "tls cred manifests/ccm.yaml manifests/coredns.yaml manifests/local-storage.yaml manifests/metrics-server \
                         manifests/rolebindings.yaml manifests/runtimes.yaml manifests/traefik.yaml";

/// What every node writes itself, in `agent` (k3s, pkg/agent/config/config.go).
const OF_THE_KUBELET: &str = "client-ca.crt server-ca.crt client-kubelet.crt client-kubelet.key serving-kubelet.crt serving-kubelet.key";

pub fn of(k3s: &K3s) -> Recipe {
    let DataDirs { server, agent } = &k3s.data_dirs;
    // The unit of the install script reads a proxy from the last two.
    let of_role = |config, directory: &AbsolutePath, unit: &str| {
        let optional = TEMPLATES.map(|path| format!("{directory}/{path}")).into_iter();
        let optional = optional.chain(["default", "sysconfig"].map(|place| format!("/etc/{place}/{unit}")));
        entries(config).into_iter().chain(optional.map(Entry::Optional)).collect::<BTreeSet<_>>()
    };
    let mut control_plane = of_role(&k3s.server_config, server, SERVER_SERVICE);
    control_plane.insert(Entry::Optional(format!("{server}/server/manifests")));
    let of_nodes =
        [server, agent].into_iter().flat_map(|directory| OF_THE_KUBELET.split(' ').map(move |name| format!("{directory}/agent/{name}")));
    let generated: BTreeSet<String> = GENERATED.split(' ').map(|path| format!("{server}/server/{path}")).chain(of_nodes).collect();
    Recipe { control_plane, worker: of_role(&k3s.agent_config, agent, AGENT_SERVICE), generated: generated.into_iter().collect() }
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

pub fn node_metadata(config: &ConfigKeys, is_server: bool) -> NodeMetadata {
    let list = |key| texts(config, key).flat_map(|list| list.split(',')).map(str::to_owned);
    let roles =
        ["control-plane", "master", "etcd"].into_iter().filter(|_| is_server).map(|role| format!("node-role.kubernetes.io/{role}=true"));
    NodeMetadata { labels: roles.chain(list("node-label")).collect(), taints: list("node-taint").collect(), ..NodeMetadata::default() }
}
