//! Further keys of k3s's `config.yaml`, of a role and of single machines: k3s must know them, and replank leave them free.
//!
//! Does not know what the plan writes besides.

use std::collections::BTreeSet;

use indexmap::IndexMap;

use super::keys::{
    ADDRESSES, BOTH, OF_ALL_SERVERS, OF_ONE_MACHINE, SERVER, disabled_component, instead, needs_embedded_etcd, renamed, since, sql_database,
};
use super::{K3S, addresses, embedded, node_ports};
use crate::diag::render::is_hidden;
use crate::diag::{Code, Diagnostic, Severity, suggest};
use crate::distribution::k3s::model::{ConfigKeys, K3sVersion};
use crate::distribution::k3s::releases::{HAS_UNKNOWN_KEYS, SERVERS_PASS_OVER_KEYS};
use crate::model::resolve::context::{Context, Machines, escape};
use crate::model::{Machine, MachineName};
use crate::spec::v1alpha1 as spec;

/// Whose keys are looked at.
struct Keys<'k> {
    /// Where they stand, below k3s's own fields.
    field: String,
    keys: &'k spec::ConfigKeys,
    is_agent: bool,
    /// The one machine that gets them; none for all of a role.
    machine: Option<&'k Machine>,
}

impl Keys<'_> {
    fn pointer(&self, key: &str) -> String {
        format!("{K3S}/{}/{}", self.field, escape(key))
    }
}

/// Looks at all of them, and gives those of single machines.
pub(super) fn resolve(
    context: &mut Context<'_>,
    written: &spec::K3s,
    version: Option<&K3sVersion>,
    machines: &Machines,
) -> IndexMap<MachineName, ConfigKeys> {
    let nodes = Nodes::of(&context.document.migration.spec);
    for (field, keys, is_agent) in [("serverConfig", &written.server_config, false), ("agentConfig", &written.agent_config, true)] {
        let keys = Keys { field: field.into(), keys, is_agent, machine: None };
        check(context, &keys, version);
        check_own(context, &keys, machines, &nodes);
    }
    let mut config = IndexMap::new();
    for (name, keys) in &written.machine_config {
        let field = format!("machineConfig/{}", name.0);
        let Some(found) = context.machine_at(context.key(&format!("{K3S}/{field}")), &name.0, machines) else { continue };
        let Some(machine) = machines.get(&found.value) else { continue };
        let (is_server, is_agent) = (nodes.servers.contains(name.0.as_str()), nodes.agents.contains(name.0.as_str()));
        if !is_server && !is_agent {
            let label = format!("expected a control plane or a worker, found `{}`, which is not a node in `source` or `target`", name.0);
            context.find(Diagnostic::at(Code::M218, &found.place, label).help("remove the entry"));
        }
        let keys = Keys { field, keys, is_agent: is_agent && !is_server, machine: Some(machine) };
        check(context, &keys, version);
        check_alone(context, &keys);
        config.insert(found.value, sorted(keys.keys));
    }
    addresses::check_networks(context, written, machines, &nodes.all());
    config.sort_unstable_keys();
    config
}

/// By name: the order of keys has no meaning, and must change no byte.
pub(super) fn sorted(keys: &spec::ConfigKeys) -> ConfigKeys {
    let mut keys = keys.clone();
    keys.sort_unstable_keys();
    keys
}

fn check(context: &mut Context<'_>, keys: &Keys<'_>, version: Option<&K3sVersion>) {
    for (key, value) in keys.keys {
        let pointer = keys.pointer(key);
        let of_release = || version.and_then(|version| too_new(context, keys, key, version));
        let of_key = unsupported(context, keys, key, value).or_else(|| wrong_key(context, keys, key, version)).or_else(of_release);
        let is_refused = of_key.as_ref().is_some_and(|diagnostic| diagnostic.severity() == Severity::Error);
        of_key.into_iter().for_each(|diagnostic| context.find(diagnostic));
        if is_refused {
            continue;
        }
        if let Some(bad) = control_character(value) {
            let label = format!("expected text without control characters, found U+{:04X}", u32::from(bad));
            context.find(Diagnostic::at(Code::M503, &context.place(&pointer), label));
        } else if let Some(flag) = embedded::managed_flag(key, value) {
            let label = format!("expected an etcd flag that k3s does not set itself, found `{flag}`");
            let diagnostic = Diagnostic::at(Code::M207, &context.place(&pointer), label)
                .why("k3s sets this flag of its etcd itself, and the plan relies on that value.");
            context.find(diagnostic.help("leave it out"));
        } else {
            node_ports::check(context, key, value, &pointer);
        }
    }
}

/// A setting that makes a kind of cluster for which there is no plan.
fn unsupported(context: &Context<'_>, keys: &Keys<'_>, key: &str, value: &serde_json::Value) -> Option<Diagnostic> {
    let place = context.key(&keys.pointer(key));
    if key == "datastore-endpoint" {
        let database = sql_database(value.as_str()?)?;
        let diagnostic = Diagnostic::at(Code::M221, &place, format!("expected etcd as the datastore, found {database}"));
        return Some(diagnostic.help(match database {
            "SQLite" => "only the default database file is supported: remove the key, and write `datastore: sqlite`".to_owned(),
            _ => format!("k3s with {database} is not supported: add and remove its nodes as the k3s documentation describes"),
        }));
    }
    let component = disabled_component(key, keys.machine.is_some()).filter(|_| !keys.is_agent && *value != false && *value != "false")?;
    let diagnostic = Diagnostic::at(Code::M207, &place, format!("expected servers that run all components, found `{key}`"))
        .why(format!("the plan counts on {component} on every server: its verdict would be false, and it would stop half-way."));
    Some(diagnostic.help("servers with split roles are not supported: run all components on every server first, then remove the key"))
}

fn wrong_key(context: &Context<'_>, keys: &Keys<'_>, key: &str, version: Option<&K3sVersion>) -> Option<Diagnostic> {
    let place = context.key(&keys.pointer(key));
    let is_external = !embedded::is_written(context);
    let is_free = keys.machine.is_some() && key == "node-ip";
    if let Some(advice) = instead(key).filter(|_| !(is_free || is_external && needs_embedded_etcd(key))) {
        return Some(
            Diagnostic::at(Code::M207, &place, format!("expected a key that the plan does not set itself, found `{key}`")).help(advice),
        );
    }
    if needs_embedded_etcd(key) && SERVER.contains(&key) && is_external {
        let diagnostic = Diagnostic::at(Code::M208, &place, format!("expected a key for an external datastore, found `{key}`"))
            .why("the key configures the embedded etcd; with an external etcd k3s refuses or ignores it.");
        return Some(diagnostic.help("remove the key"));
    }
    if keys.is_agent && SERVER.contains(&key) {
        let diagnostic = Diagnostic::at(Code::M206, &place, format!("expected a key that agents accept, found `{key}`"))
            .why("k3s does not start an agent with a key that only servers accept.");
        return Some(match keys.machine {
            None => diagnostic.help_copy("move it to", "serverConfig:"),
            Some(_) => diagnostic.help("remove the key"),
        });
    }
    (!BOTH.contains(&key) && !SERVER.contains(&key)).then(|| unknown_key(context, keys, key, version))
}

fn unknown_key(context: &Context<'_>, keys: &Keys<'_>, key: &str, version: Option<&K3sVersion>) -> Diagnostic {
    let is_flag = key.starts_with(|first: char| first.is_ascii_lowercase())
        && key.chars().all(|letter| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '-');
    let may_be_new = is_flag && renamed(key).is_none() && version.is_some_and(|version| version.has(HAS_UNKNOWN_KEYS));
    let (code, expected, advice) = if may_be_new {
        (Code::M223, "a flag that k3s had up to v1.36", "compare it with `k3s server --help` or `k3s agent --help` of the cluster")
    } else {
        (Code::M205, "a long flag of k3s without its dashes", "remove the key")
    };
    let diagnostic = Diagnostic::at(code, &context.key(&keys.pointer(key)), format!("expected {expected}, found `{}`", key.escape_debug()))
        .why("k3s does not start with an unknown key, or ignores it.");
    let known = BOTH.iter().chain(SERVER.iter().filter(|_| !keys.is_agent)).copied();
    match (renamed(key), suggest::nearest(key, known)) {
        (Some(name), _) => diagnostic.help_copy("use its current name", format!("{name}:")),
        (None, Some(near)) => diagnostic.help_copy("did you mean", format!("{near}:")),
        (None, None) => diagnostic.help(advice),
    }
}

/// A key of a later release: an agent does not start with it, and most servers do as if it were not there.
fn too_new(context: &Context<'_>, keys: &Keys<'_>, key: &str, version: &K3sVersion) -> Option<Diagnostic> {
    let since = since(key, keys.is_agent).filter(|since| !version.has(*since))?;
    let place = context.key(&keys.pointer(key));
    let label = format!("expected {since} or later for `{key}`, found {version}");
    let diagnostic = if keys.is_agent || !version.has(SERVERS_PASS_OVER_KEYS) {
        Diagnostic::at(Code::M216, &place, label).why("k3s does not start with an unknown key (k3s issue 6565).")
    } else {
        Diagnostic::at(Code::M217, &place, label)
            .why("a server ignores an unknown key and writes a line to its log: the setting has no effect.")
    };
    Some(diagnostic.help("remove the key, here and on the nodes that have it; or upgrade k3s first, as a separate change"))
}

/// What belongs to one machine must not be written to others: each would have the address of that one.
fn check_own(context: &mut Context<'_>, keys: &Keys<'_>, machines: &Machines, nodes: &Nodes<'_>) {
    let receivers = if keys.is_agent { &nodes.agents } else { &nodes.servers };
    for (key, value) in keys.keys.iter().filter(|_| receivers.len() > 1) {
        let address = value.as_str().filter(|_| ADDRESSES.contains(&key.as_str())).and_then(|text| text.parse::<std::net::IpAddr>().ok());
        let owner = address.and_then(|address| machines.values().find(|machine| machine.address == address));
        if !OF_ONE_MACHINE.contains(&key.as_str()) && owner.is_none() {
            continue;
        }
        let label = format!("expected settings that are valid for every machine of the role, found `{key}` of one machine");
        let diagnostic = Diagnostic::at(Code::M207, &context.place(&keys.pointer(key)), label)
            .why("the plan writes these keys to every machine of the role: all of them would claim the address of this one.");
        let name = owner.map(|machine| machine.name.as_str()).or(receivers.first().copied()).unwrap_or_default();
        let lines = format!("machineConfig:\n  {name}: {{{key}: {}}}", value.as_str().map_or_else(|| value.to_string(), str::to_owned));
        context.find(diagnostic.help_copy("set it under `machineConfig`, with its own value for each machine", lines));
    }
}

/// What one machine may not have for itself.
fn check_alone(context: &mut Context<'_>, keys: &Keys<'_>) {
    for (key, value) in keys.keys {
        let pointer = keys.pointer(key);
        if OF_ALL_SERVERS.contains(&key.as_str()) && !keys.is_agent {
            let label = format!("expected a key that may differ between servers, found `{key}`");
            let diagnostic = Diagnostic::at(Code::M207, &context.key(&pointer), label).why(
                "all servers of a cluster must have the same value: a server with another one cannot join, or changes the setting \
                      for the whole cluster.",
            );
            context.find(diagnostic.help_copy("move it to", "serverConfig:"));
        }
        if key == "data-dir" {
            let diagnostic =
                Diagnostic::at(Code::M207, &context.key(&pointer), "expected one `data-dir` for each role, found one for a machine");
            context.find(diagnostic.help_copy("move it to", if keys.is_agent { "agentConfig:" } else { "serverConfig:" }));
        }
        if context.changes_addresses_in_place() {
            continue;
        }
        if let Some(machine) = keys.machine.filter(|machine| addresses::names_old_address(machine, value)) {
            addresses::refuse_old_address(context, machine, key, &pointer);
        } else if let Some(machine) = keys.machine.filter(|_| key == "node-ip" || (key == "bind-address" && !keys.is_agent)) {
            addresses::check(context, machine, key, value, &pointer);
        }
    }
}

fn control_character(value: &serde_json::Value) -> Option<char> {
    match value {
        serde_json::Value::String(text) => text.chars().find(|character| is_hidden(*character)),
        serde_json::Value::Array(items) => items.iter().find_map(control_character),
        serde_json::Value::Null | serde_json::Value::Bool(_) | serde_json::Value::Number(_) | serde_json::Value::Object(_) => None,
    }
}

/// Machines that are nodes at either end or meanwhile.
struct Nodes<'s> {
    servers: BTreeSet<&'s str>,
    agents: BTreeSet<&'s str>,
}

impl<'s> Nodes<'s> {
    fn of(written: &'s spec::Spec) -> Self {
        let helping = written.temporary.as_ref();
        let names = |lists: [Option<&'s Vec<spec::word::MachineName>>; 3]| {
            lists.into_iter().flatten().flatten().map(|name| name.0.as_str()).collect::<BTreeSet<_>>()
        };
        let (source, target) = (&written.source, &written.target);
        Self {
            servers: names([Some(&source.control_plane), Some(&target.control_plane), helping.map(|helping| &helping.control_plane)]),
            agents: names([Some(&source.workers), Some(&target.workers), helping.map(|helping| &helping.workers)]),
        }
    }

    fn all(&self) -> BTreeSet<&'s str> {
        self.servers.union(&self.agents).copied().collect()
    }
}
