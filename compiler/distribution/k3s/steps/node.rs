//! `/etc/rancher/k3s/config.yaml` for servers and agents.
//!
//! Keys are k3s's long flags (k3s docs, server and agent reference). Precedence there: arguments, then this file, then the
//! environment; no key is given in two places.

use indexmap::IndexMap;
use serde_json::{Map, Value, json};

use crate::distribution::k3s::model::{EtcdMode, K3s, Runtime};
use crate::lower::moment::Moment;
use crate::model::{AbsolutePath, Machine, MachineName, SecretReference};

/// Where the token lies on every node of the target.
pub fn token_file(k3s: &K3s) -> &str {
    match &k3s.token {
        SecretReference::File(path) => path.as_str(),
        SecretReference::Environment(_) => "/etc/rancher/k3s/join-token",
    }
}

pub fn server_config(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, endpoints: &[String]) -> Value {
    let mut config = common(moment, k3s, machine);
    config.insert("datastore-endpoint".into(), json!(endpoints.join(",")));
    if let Some(files) = moment.migration.cluster.etcd.tls.files_of(machine.as_str()) {
        config.insert("datastore-cafile".into(), json!(files.ca));
        config.insert("datastore-certfile".into(), json!(files.client_certificate));
        config.insert("datastore-keyfile".into(), json!(files.client_key));
    }
    serving(moment, k3s, machine, &mut config);
    Value::Object(config)
}

/// Of a server that is a member of etcd: `url` is where it finds the others when it is begun anew. It never says that it founds the
/// cluster: the day its data is gone, it would found another one.
pub fn embedded_server_config(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, url: &str) -> Value {
    let mut config = common(moment, k3s, machine);
    config.insert("server".into(), json!(url));
    serving(moment, k3s, machine, &mut config);
    Value::Object(config)
}

/// What an API server is reached by, and the further settings of the spec.
fn serving(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, config: &mut Map<String, Value>) {
    config.insert("https-listen-port".into(), json!(k3s.https_listen_port));
    let mut names: Vec<Value> = Vec::new();
    if let Some(virtual_ip) = &moment.migration.cluster.virtual_ip {
        names.push(json!(virtual_ip.address.value.address.to_string()));
    }
    names.extend(k3s.load_balancer.as_ref().map(|balancer| json!(balancer.address.as_str())));
    for (key, value) in k3s.config_of_server(machine) {
        match (key.as_str(), value) {
            ("tls-san", Value::Array(more)) => names.extend(more),
            ("tls-san", one) => names.push(one),
            (_, value) => drop(config.insert(key, value)),
        }
    }
    if !names.is_empty() {
        config.insert("tls-san".into(), names.into());
    }
}

pub fn agent_config(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, url: &str) -> Value {
    let mut config = common(moment, k3s, machine);
    config.insert("server".into(), json!(url));
    config.extend(k3s.config_of_agent(machine));
    Value::Object(config)
}

/// What a running node is compared with: settings as `key=value`, a list as several of them.
pub struct Compared {
    pub servers: Vec<String>,
    pub agents: Vec<String>,
    /// Of single machines, after their names: they stand in place of what is said of their role.
    pub machines: Vec<String>,
}

/// Those that a plan gives each machine by itself are left out.
pub fn compared(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Compared {
    const GIVEN: [&str; 5] = ["node-name", "node-ip", "token-file", "server", "datastore-endpoint"];
    let migration = moment.migration;
    let of_server = |k3s: &K3s, machine: &MachineName| match k3s.datastore {
        EtcdMode::External => server_config(moment, k3s, machine, &[]),
        EtcdMode::Embedded | EtcdMode::Sqlite => embedded_server_config(moment, k3s, machine, ""),
    };
    let of_role = K3s { machine_config: IndexMap::new(), ..k3s.clone() };
    let is_said = |key: &str| !GIVEN.contains(&key);
    let own = k3s.machine_config.iter().flat_map(|(name, keys)| {
        let is_server = migration.source.is_control_plane(name) || migration.becomes_control_plane(name);
        let config = if is_server { of_server(k3s, name) } else { agent_config(moment, k3s, name, "") };
        lines(&config, |key| keys.contains_key(key)).into_iter().map(move |line| format!("{name} {line}"))
    });
    Compared {
        servers: lines(&of_server(&of_role, machine), is_said),
        agents: lines(&agent_config(moment, &of_role, machine, ""), is_said),
        machines: own.collect(),
    }
}

fn lines(settings: &Value, is_said: impl Fn(&str) -> bool) -> Vec<String> {
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let of_key = |(key, value): (&String, &Value)| {
        let values = value.as_array().map_or_else(|| std::slice::from_ref(value), Vec::as_slice);
        values.iter().map(|value| format!("{key}={}", text(value))).collect::<Vec<_>>()
    };
    settings.as_object().into_iter().flatten().filter(|(key, _)| is_said(key)).flat_map(of_key).collect()
}

/// Where the cluster publishes a server's API: the address that it is told to advertise, else that which it has outside, else its own
/// (k3s, `pkg/cli/server/server.go`).
pub fn published_at(k3s: &K3s, machine: &Machine) -> std::net::IpAddr {
    let config = k3s.config_of_server(&machine.name);
    let told = ["advertise-address", "node-external-ip"].into_iter().find_map(|key| config.get(key));
    let first = told.and_then(|value| value.as_array().map_or(Some(value), |values| values.first())).and_then(Value::as_str);
    let address = first.and_then(|text| text.split(',').next()).and_then(|text| text.trim().parse().ok());
    address.unwrap_or(machine.address)
}

/// Where nodes of a role read where images come from; docker has its own place for that.
pub fn registries(k3s: &K3s, is_server: bool) -> Option<AbsolutePath> {
    let settings = if is_server { &k3s.server_config } else { &k3s.agent_config };
    let path = settings.get("private-registry").and_then(Value::as_str).unwrap_or("/etc/rancher/k3s/registries.yaml");
    match k3s.runtime {
        Runtime::Containerd => AbsolutePath::parse(path).ok(),
        Runtime::Docker => None,
    }
}

fn common(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Map<String, Value> {
    let mut config = Map::new();
    config.insert("node-name".into(), json!(machine));
    config.insert("node-ip".into(), json!(moment.address(machine).map(|address| address.to_string())));
    config.insert("token-file".into(), json!(token_file(k3s)));
    match k3s.runtime {
        Runtime::Containerd => {}
        Runtime::Docker => drop(config.insert("docker".into(), json!(true))),
    }
    config
}
