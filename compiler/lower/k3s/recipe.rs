//! The files that the settings of k3s name, and the labels and taints of a node that joins.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::lower::shared::recipe::{Entry, Recipe};
use crate::model::{ConfigKeys, K3s, MachineName, NodeMetadata};

/// k3s applies the files in the first, and configures containerd from the others (docs.k3s.io/installation/packaged-components, /advanced).
const OF_SERVERS: &str = "/var/lib/rancher/k3s/server/manifests";
const OF_NODES: [&str; 2] =
    ["/var/lib/rancher/k3s/agent/etc/containerd/config.toml.tmpl", "/var/lib/rancher/k3s/agent/etc/containerd/config-v3.toml.tmpl"];

pub fn of(k3s: &K3s) -> Recipe {
    let optional = |path: &str| Entry::Optional(path.to_owned());
    let of_role = |config| entries(config).into_iter().chain(OF_NODES.map(optional));
    Recipe {
        control_plane: of_role(&k3s.server_config).chain([optional(OF_SERVERS)]).collect(),
        worker: of_role(&k3s.agent_config).collect(),
        generated: Vec::new(),
    }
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
