//! Every combination of roles that one machine, `x`, can have before and after a migration, while the other machines of a small cluster keep theirs.

use serde_json::{Value, json};

use super::clusters::{Cluster, Etcd};

/// What is said about `x` besides its roles.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Condition {
    Runs,
    Failed,
    /// An older installation on it is to be removed.
    Leftovers,
    NewAddress,
    /// It hands its address to a successor with the roles of afterwards.
    HandsOver,
    /// It has its roles for the length of the migration alone.
    Temporary,
    TemporaryWithLeftovers,
}

pub struct Combination {
    /// `worker → member of etcd`.
    pub name: String,
    pub spec: Value,
}

/// Control plane, worker, member of etcd, candidate for the virtual IP.
const ROLES: [&str; 8] = ["", "E", "W", "WE", "C", "CE", "CV", "CEV"];

fn called(roles: &str) -> String {
    let names = roles.chars().map(|role| match role {
        'C' => "control plane",
        'W' => "worker",
        'E' => "member of etcd",
        _ => "candidate",
    });
    let names: Vec<&str> = names.collect();
    if names.is_empty() { "nothing".into() } else { names.join(" + ") }
}

/// All that can be said of `x` in this cluster, also what replank refuses.
pub fn of(cluster: &Cluster) -> Vec<Combination> {
    let can_have = |roles: &&str| (cluster.etcd == Etcd::Apart || !roles.contains('E')) && (cluster.has_address || !roles.contains('V'));
    let all: Vec<&str> = ROLES.into_iter().filter(can_have).collect();
    let mut found = Vec::new();
    for before in &all {
        for after in all.iter().filter(|after| !(before.is_empty() && after.is_empty())) {
            found.push(Condition::Runs.combination(cluster, before, after));
            if cluster.asks_all {
                // They are looked for where a machine gets a role.
                let joins = after.chars().any(|role| !before.contains(role));
                found.extend(joins.then(|| Condition::Leftovers.combination(cluster, before, after)));
                found.extend((!before.is_empty()).then(|| Condition::Failed.combination(cluster, before, after)));
                let stays = cluster.etcd == Etcd::Inside && !before.is_empty() && !after.is_empty();
                found.extend(
                    [Condition::NewAddress, Condition::HandsOver]
                        .into_iter()
                        .filter(|_| stays)
                        .map(|each| each.combination(cluster, before, after)),
                );
            }
        }
    }
    let meanwhile = all.iter().filter(|roles| cluster.asks_all && !roles.is_empty() && !roles.contains('V'));
    for condition in [Condition::Temporary, Condition::TemporaryWithLeftovers] {
        found.extend(meanwhile.clone().map(|roles| condition.combination(cluster, roles, roles)));
    }
    found
}

impl Condition {
    fn combination(self, cluster: &Cluster, before: &str, after: &str) -> Combination {
        let change = format!("{} → {}", called(before), called(after));
        match self {
            Condition::Runs => Combination { name: change, spec: spec(cluster, before, after, &json!({})) },
            Condition::Failed => {
                Combination { name: format!("{change}, failed"), spec: spec(cluster, before, after, &json!({"state": "failed"})) }
            }
            Condition::NewAddress => {
                let mut spec = spec(cluster, before, after, &json!({}));
                let address = &mut spec["spec"]["machines"]["x"]["address"];
                *address = json!({"source": address, "target": "192.0.2.99"});
                Combination { name: format!("{change}, new address"), spec }
            }
            Condition::HandsOver => {
                let mut spec = spec(cluster, before, after, &json!({}));
                spec["spec"]["machines"]["y"] = spec["spec"]["machines"]["x"].clone();
                spec["spec"]["target"] = serde_json::from_str(&spec["spec"]["target"].to_string().replace("\"x\"", "\"y\"")).unwrap();
                Combination { name: format!("{change}, a successor"), spec }
            }
            Condition::Leftovers => Combination {
                name: format!("{change}, leftovers: remove"),
                spec: spec(cluster, before, after, &json!({"leftovers": "remove"})),
            },
            Condition::Temporary | Condition::TemporaryWithLeftovers => {
                let has_leftovers = self == Condition::TemporaryWithLeftovers;
                let (said, note) = if has_leftovers { (json!({"leftovers": "remove"}), ", leftovers: remove") } else { (json!({}), "") };
                let mut spec = spec(cluster, "", "", &said);
                for (role, list) in [('C', "controlPlane"), ('W', "workers"), ('E', "etcd")] {
                    if before.contains(role) {
                        spec["spec"]["temporary"][list] = json!(["x"]);
                    }
                }
                Combination { name: format!("temporary {}{note}", called(before)), spec }
            }
        }
    }
}

fn spec(cluster: &Cluster, before: &str, after: &str, said: &Value) -> Value {
    let source = end(cluster, before);
    let mut machines: Value =
        cluster.machines.iter().enumerate().map(|(at, name)| ((*name).to_owned(), json!({"address": address(at)}))).collect();
    for (key, value) in said.as_object().into_iter().flatten() {
        machines["x"][key] = value.clone();
    }
    let mut described = cluster.described.clone();
    if let Some(etcd) = described.pointer_mut("/distribution/kubeadm/clusterConfiguration/etcd/external") {
        let members =
            source["etcd"].as_array().into_iter().flatten().map(|member| cluster.machines.iter().position(|name| member == name).unwrap());
        etcd["endpoints"] = members.map(|at| format!("https://{}:2379", address(at))).collect();
    }
    json!({
        "apiVersion": "replank/v1alpha1", "kind": "Migration", "metadata": {"name": "combination"},
        "spec": {"cluster": described, "machines": machines, "source": source, "target": end(cluster, after)},
    })
}

fn address(at: usize) -> String {
    format!("192.0.2.{}", at + 11)
}

/// Who plays which role at one end. In etcd, and where the number of control planes counts, `x` takes the place of another.
fn end(cluster: &Cluster, roles: &str) -> Value {
    let with = |fixed: &[&'static str], role: char, replaces: bool| {
        let stay = if replaces && roles.contains(role) { fixed.len() - 1 } else { fixed.len() };
        let mut list = fixed[..stay].to_vec();
        list.extend(roles.contains(role).then_some("x"));
        list
    };
    let servers = with(cluster.servers, 'C', cluster.replaces_server);
    let members = with(&["e1", "e2", "e3"], 'E', true);
    let mut workers = with(&["w1", "w2"], 'W', false);
    if cluster.members_are_nodes {
        workers.extend(["e1", "e2", "e3"]);
    }
    let mut end = json!({"controlPlane": servers, "workers": workers});
    match cluster.etcd {
        Etcd::Apart => end["etcd"] = json!(members),
        Etcd::OnServers => end["etcd"] = json!(servers),
        Etcd::Inside => {}
    }
    if cluster.has_address {
        let stay = if cluster.replaces_server { &cluster.servers[..cluster.servers.len() - 1] } else { cluster.servers };
        end["virtualIp"] = json!(with(stay, 'V', false));
    }
    if described_by_system(cluster) {
        end["os"] = json!("rocky-9");
    }
    end
}

fn described_by_system(cluster: &Cluster) -> bool {
    cluster.described.pointer("/distribution/kubean").is_some()
}
