//! The settings with which a k3s process runs, in the form of the spec. `k3s_canonical` in `templates/lib/k3s-settings.sh` has the same rules.

use std::collections::BTreeSet;

use indexmap::{IndexMap, IndexSet};
use serde_json::Value;

use super::Cluster;
use super::machines::{Id, Machine};
use super::outline::{as_text, is_template};
use super::roles::Topology;
use super::views::View;
use crate::distribution::k3s::resolve::keys;
use crate::external::inventory::Installer;
use crate::external::origin::{Found, Origin};
use crate::external::words::{self, Hash, is_local};
use crate::external::yaml;
use crate::import::evidence::{Configuration, Layer, Setting, Subject};
use crate::import::flags::flags;
use crate::import::read;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Server,
    Agent,
}

/// Keys that other keys of the spec replace, and secrets that the plan copies from a running server.
const OF_THE_PLAN: &[&str] = &[
    "agent-token",
    "cluster-init",
    "cluster-secret",
    "config",
    "docker",
    "etcd-s3-access-key",
    "etcd-s3-secret-key",
    "etcd-s3-session-token",
    "https-listen-port",
    "node-name",
    "server",
    "token",
    "token-file",
];

const SHORT_FLAGS: &[(&str, &str)] =
    &[("c", "config"), ("d", "data-dir"), ("i", "node-ip"), ("l", "log"), ("o", "write-kubeconfig"), ("s", "server"), ("t", "token")];

/// A configuration with its machine, or with none if all hosts of the role have it.
type Owned = (Option<Id>, Configuration);

/// The arguments and files that k3s-ansible installs. Any group of a host may have them, or the host itself.
pub fn of_inventories(cluster: &mut Cluster<'_>) -> Vec<Owned> {
    let (mut found, mut remarks) = (Vec::new(), IndexSet::new());
    let groups = [Installer::K3sAnsible.control_plane_groups(), Installer::K3sAnsible.node_groups()];
    for ((role, subject), groups) in [("server", Subject::K3sServer), ("agent", Subject::K3sAgent)].into_iter().zip(groups) {
        for (inventory, variables) in cluster.evidence.inventories.iter().zip(&cluster.variables) {
            let hosts = inventory.value.members(groups).map(|members| members.value).unwrap_or_default();
            for (name, layer) in [(format!("{role}_config_yaml"), Layer::File), (format!("extra_{role}_args"), Layer::Arguments)] {
                let mut values: Vec<_> =
                    hosts.iter().map(|host| (cluster.machines.id(host), variables.of_host(host, &[&name]).map(as_text))).collect();
                let texts: BTreeSet<Option<&String>> = values.iter().map(|(_, found)| found.as_ref().map(|found| &found.value)).collect();
                if texts.len() <= 1 {
                    let of_group = || variables.of_groups(&["k3s_cluster", role]).get(&name).map(as_text);
                    values = values.pop().map_or_else(of_group, |(_, found)| found).map(|found| (None, Some(found))).into_iter().collect();
                }
                for (machine, value) in values {
                    let Found { value: text, origin } = value.unwrap_or_else(|| inventory.origin.with(String::new()));
                    match settings(&text, &origin, layer) {
                        Some(settings) => found.push((machine, Configuration { subject, layer, origin, settings })),
                        None => {
                            remarks.extend([format!("{origin}: `{name}` is a template or malformed; write its settings as `{role}Config`")])
                        }
                    }
                }
            }
        }
    }
    cluster.remarks.extend(remarks);
    found
}

fn settings(text: &str, origin: &Origin, layer: Layer) -> Option<Vec<Setting>> {
    match layer {
        _ if is_template(text) => None,
        Layer::File => {
            yaml::documents(text, origin.line).ok().map(|all| all.iter().flat_map(|tree| read::k3s_settings(tree, origin)).collect())
        }
        Layer::Environment | Layer::DropIn | Layer::Arguments | Layer::Effective => {
            words::split(text, Hash::Text).map(|words| flags(words.into_iter().map(|word| origin.with(word))))
        }
    }
}

pub fn views<'c>(cluster: &Cluster<'c>, source: &Topology, of_inventories: &'c [Owned], role: Role) -> Vec<View<'c>> {
    let owner = |configuration: &Configuration| {
        let named =
            ["node-name", "node-ip"].into_iter().find_map(|key| cluster.machines.id(configuration.last(key)?.value.split(',').next()?));
        named.or_else(|| cluster.machines.owner(&configuration.origin))
    };
    let all = cluster
        .evidence
        .configurations
        .iter()
        .map(|one| (owner(one), one))
        .chain(of_inventories.iter().map(|(machine, one)| (*machine, one)));
    super::views::views(all.filter(|(machine, configuration)| role_of(configuration, *machine, source) == Some(role)))
}

/// A file of an unknown machine is an agent's if it names a server, and has no key that only servers have.
fn role_of(configuration: &Configuration, machine: Option<Id>, source: &Topology) -> Option<Role> {
    let is_server = match configuration.subject {
        Subject::K3sServer => true,
        Subject::K3sAgent => false,
        Subject::K3s => {
            let has_server_key = configuration.settings.iter().any(|setting| keys::is_of_servers(setting.key.trim_end_matches('+')));
            let joins = configuration.last("server").is_some() || configuration.origin.file.path.contains("agent");
            has_server_key || machine.map_or(!joins, |id| source.is_control_plane(id))
        }
        Subject::Etcd | Subject::Kubelet | Subject::Machine | Subject::Workstation | Subject::Kubean | Subject::Volume => return None,
    };
    Some(if is_server { Role::Server } else { Role::Agent })
}

fn is_list(key: &str) -> bool {
    key.ends_with("-arg") || ["disable", "tls-san", "node-label", "node-taint"].contains(&key)
}

/// k3s reads these from a list or from one text with commas. The spec has the text.
fn is_joined(key: &str) -> bool {
    ["cluster-cidr", "service-cidr", "cluster-dns", "node-ip", "node-external-ip", "node-internal-dns", "node-external-dns"].contains(&key)
}

/// A drop-in replaces the key of an earlier file, unless its key ends in `+`. Lists of files and arguments are added up.
pub fn effective(view: &View<'_>, machine: Option<&Machine>) -> IndexMap<String, Found<Value>> {
    let mut all: IndexMap<&str, Vec<&Found<String>>> = IndexMap::new();
    for layer in &view.layers {
        for setting in layer.settings.iter().filter(|setting| layer.layer == Layer::DropIn && !setting.key.ends_with('+')) {
            all.swap_remove(long_key(setting));
        }
        layer.settings.iter().for_each(|setting| all.entry(long_key(setting)).or_default().push(&setting.value));
    }
    let is_own = |key: &&str| !OF_THE_PLAN.contains(key) && !key.starts_with("datastore-");
    let has_external_address = all.contains_key("node-external-ip");
    let settings = all.iter().filter(|(key, _)| is_own(key)).filter_map(|(key, values)| {
        let is_default = |value: &str| is_default(key, value, machine) && !(*key == "advertise-address" && has_external_address);
        Some(((*key).to_owned(), value(key, values, &is_default)?))
    });
    let renamed = |(key, value): (String, Found<Value>)| {
        if key == "no-flannel" { ("flannel-backend".to_owned(), value.map(|_| "none".into())) } else { (key, value) }
    };
    settings.map(renamed).collect()
}

fn long_key(setting: &Setting) -> &str {
    let key = setting.key.trim_end_matches('+');
    let long = SHORT_FLAGS.iter().find(|(short, _)| *short == key).map(|(_, long)| *long);
    long.or_else(|| keys::renamed(key).filter(|_| key != "no-flannel")).unwrap_or(key)
}

fn value(key: &str, values: &[&Found<String>], is_default: &dyn Fn(&str) -> bool) -> Option<Found<Value>> {
    let last = values.last()?;
    let items = values.iter().flat_map(|found| found.value.split(|next| next == ',' && !key.ends_with("-arg"))).map(str::trim);
    let value = if is_list(key) {
        let mut items: Vec<&str> = items.filter(|item| !is_default(item)).map(|item| item.trim_start_matches('-')).collect();
        // The order of arguments has a meaning: the last one counts.
        if !key.ends_with("-arg") {
            items.sort_unstable();
            items.dedup();
        }
        Some(Value::from(items)).filter(|items| items.get(0).is_some())
    } else {
        let text = if is_joined(key) { items.collect::<Vec<_>>().join(",") } else { last.value.clone() };
        (!is_default(&text)).then(|| text.parse::<bool>().map_or_else(|_| Value::from(text), Value::from))
    };
    value.map(|value| last.origin.with(value))
}

fn is_default(key: &str, value: &str, machine: Option<&Machine>) -> bool {
    let is_own_address = machine.and_then(Machine::address) == Some(value);
    match key {
        "node-ip" | "advertise-address" => is_own_address,
        "tls-san" => is_own_address || is_local(value) || machine.is_some_and(|machine| machine.name == value),
        "data-dir" => value.trim_end_matches('/') == "/var/lib/rancher/k3s",
        "disable-selinux" | "tls-san-security" => value == "true",
        _ => value.is_empty() || value == "false",
    }
}
