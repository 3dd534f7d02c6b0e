//! `k3s` of the spec, and the address at which nodes join.

use std::collections::BTreeSet;

use indexmap::IndexMap;
use serde_json::Value;

use super::edits::Edit;
use super::k3s_settings::{self, Role};
use super::machines::{Id, Machines};
use super::outline::{Item, Outline, as_text, is_template, settle, typed};
use super::roles::{Topology, ids};
use super::views::{self, View};
use super::{Cluster, node_versions, ocboot};
use crate::distribution::k3s::resolve::keys;
use crate::external::origin::Found;
use crate::external::words::{host_and_port, is_local};
use crate::import::evidence::{Layer, Subject};

pub fn outline(cluster: &mut Cluster<'_>, [source, target]: [&mut Topology; 2], edits: &[Edit]) -> Outline {
    let of_inventories = k3s_settings::of_inventories(cluster);
    let [servers, agents] = [Role::Server, Role::Agent].map(|role| k3s_settings::views(cluster, source, &of_inventories, role));
    let setting = |key: &str| -> Vec<Found<String>> { servers.iter().filter_map(|view| view.last(key)).cloned().collect() };
    let variable = |name: &str| -> Vec<Found<String>> {
        cluster.variables.iter().filter_map(|variables| variables.of_groups(&["k3s_cluster", "server"]).get(name).map(as_text)).collect()
    };
    let mut k3s = Outline::default();
    k3s.required(
        "version",
        &[node_versions(cluster.evidence), variable("k3s_version")].concat(),
        "The release of k3s: VERSION of `kubectl get nodes`.",
    );
    k3s.required("datastore", &datastores(cluster, &servers), "`embedded` if the servers run etcd themselves, `external`, or `sqlite`.");
    k3s.optional("runtime", &runtimes(cluster, &servers), "containerd");
    let ports: Vec<_> = [setting("https-listen-port"), variable("api_port")].concat().iter().map(typed).collect();
    k3s.optional("httpsListenPort", &ports, 6443);
    let mut token = Outline::default();
    token.constant("file", "/etc/rancher/k3s/join-token", "the plan writes the token of each machine there");
    k3s.compact("token", token);
    let urls = |views: &[View<'_>]| -> Vec<Found<String>> { views.iter().filter_map(|view| view.last("server")).cloned().collect() };
    let of_agents =
        [urls(&agents), [variable("api_endpoint"), variable("apiserver_endpoint")].concat()].into_iter().find(|urls| !urls.is_empty());
    let front = join_address(cluster, [source, &mut *target], &of_agents.unwrap_or_default(), &urls(&servers));
    let mut own = IndexMap::new();
    for (key, views, role) in [("serverConfig", &servers, &target.control_plane), ("agentConfig", &agents, &target.workers)] {
        let added = edits.iter().filter_map(|edit| if let Edit::Add { new, .. } = edit { cluster.machines.id(&new.name) } else { None });
        let added: Vec<Id> = added.filter(|id| ids(role.as_ref()).is_some_and(|ids| ids.contains(id))).collect();
        k3s.nested(key, configuration(views, &added, &cluster.machines, &mut own));
    }
    k3s.nested("machineConfig", of_machines(own, edits, &cluster.machines));
    k3s.compact("loadBalancer", front);
    cluster
        .evidence
        .ocboot
        .first()
        .into_iter()
        .for_each(|configuration| k3s.nested("ocboot", ocboot::outline(configuration, &cluster.machines)));
    if servers.is_empty() && cluster.evidence.ocboot.is_empty() {
        cluster
            .remarks
            .push("no file has the settings of a k3s server; write them as `serverConfig`, or `run.sh check` will report them".to_owned());
    }
    k3s
}

/// The spec refuses `mysql` and the like with advice.
fn datastores(cluster: &Cluster<'_>, servers: &[View<'_>]) -> Vec<Found<String>> {
    let word = |origin: &crate::external::origin::Origin, word: &str| origin.with(word.to_owned());
    let mut claims: Vec<_> =
        cluster.evidence.nodes().filter(|node| node.has_role("etcd")).map(|node| word(&node.name.origin, "embedded")).collect();
    claims.extend(cluster.evidence.ocboot.iter().map(|configuration| word(&configuration.origin, "embedded")));
    let has_etcd_nodes = !claims.is_empty();
    for view in servers {
        let initializes = view.last("cluster-init").filter(|value| value.value != "false");
        claims.extend(match (view.last("datastore-endpoint"), initializes.or(view.last("server"))) {
            (Some(endpoint), _) => match endpoint.value.split_once("://") {
                Some(("http" | "https", _)) => Some(word(&endpoint.origin, "external")),
                Some((scheme, _)) => Some(word(&endpoint.origin, scheme)),
                None => None,
            },
            (None, Some(joins)) => Some(word(&joins.origin, "embedded")),
            (None, None) => view
                .layers
                .iter()
                .find(|layer| layer.layer == Layer::Effective && !has_etcd_nodes)
                .map(|layer| word(&layer.origin, "sqlite")),
        });
    }
    claims
}

fn runtimes(cluster: &Cluster<'_>, servers: &[View<'_>]) -> Vec<Found<String>> {
    let of_nodes =
        cluster.evidence.nodes().filter_map(|node| node.runtime.as_ref()?.filter_map(|text| Some(text.split_once(':')?.0.to_owned())));
    let of_servers =
        servers.iter().filter_map(|view| view.last("docker")?.filter_map(|value| (value == "true").then(|| "docker".to_owned())));
    of_nodes.chain(of_servers).collect()
}

/// Sets `joinAddress` of both ends, and returns the `loadBalancer`: a host that is neither a machine nor the virtual IP.
fn join_address(
    cluster: &Cluster<'_>,
    [source, target]: [&mut Topology; 2],
    of_agents: &[Found<String>],
    of_servers: &[Found<String>],
) -> Outline {
    let holds = |host: &str| {
        let addresses = cluster.evidence.vrrp_instances.iter().flat_map(|instance| &instance.value.addresses);
        source.virtual_ip.is_some() && addresses.into_iter().any(|address| address.value.split('/').next() == Some(host))
    };
    let name = |url: &String| {
        let host = Some(host_and_port(url).0).filter(|host| !is_local(host) && !is_template(url))?;
        let machine = cluster.machines.id_of_host(host).map(|id| cluster.machines.get(id).name.clone());
        Some(machine.unwrap_or_else(|| if holds(host) { "virtualIp" } else { "loadBalancer" }.to_owned()))
    };
    let others: Vec<_> = of_agents.iter().chain(of_servers).filter(|url| name(&url.value).as_deref() == Some("loadBalancer")).collect();
    let mut balancer = Outline::default();
    balancer.optional("address", &others.iter().map(|url| url.map(|url| host_and_port(url).0.to_owned())).collect::<Vec<_>>(), "");
    let port = |url: &String| host_and_port(url).1.or(url.contains("://").then_some(443));
    balancer.optional("port", &others.iter().filter_map(|url| url.filter_map(port)).collect::<Vec<_>>(), 0);
    if balancer.is_empty() && source.virtual_ip.is_none() {
        balancer = unjoined_balancer(cluster, source);
    }
    let joined = settle("joinAddress", &of_agents.iter().filter_map(|url| url.filter_map(name)).collect::<Vec<_>>());
    let stays = |id: &Id| joined.as_ref().is_some_and(|item| item.is(cluster.machines.get(*id).name.as_str()));
    let is_default = !balancer.is_empty() || target.virtual_ip.is_some();
    target.join_address =
        joined.clone().filter(|_| !is_default && ids(target.control_plane.as_ref()).is_some_and(|ids| ids.iter().skip(1).any(stays)));
    source.join_address = joined;
    if cluster.evidence.of(Subject::K3sAgent).next().is_none() && source.join_address.is_none() && balancer.is_empty() {
        source.join_address = cluster
            .evidence
            .ocboot
            .first()
            .filter(|_| source.virtual_ip.is_some())
            .and_then(|one| settle("", &[one.origin.with("virtualIp")]));
    }
    balancer
}

/// An address in front of the servers at which no node has joined: people and pipelines may use it.
fn unjoined_balancer(cluster: &Cluster<'_>, source: &Topology) -> Outline {
    let mut balancer = Outline::default();
    balancer.optional("address", &cluster.evidence.values(Subject::Machine, "kube-vip-address"), "");
    if let Some(first) = super::remarks::balancers(cluster, source).first().filter(|_| balancer.is_empty()) {
        let text =
            "forwards to the servers. Write the address that its clients use; or remove `loadBalancer`, and no step waits for its change.";
        balancer.question("address", &format!("The load balancer in {} {text}", first.origin));
        balancer.optional("port", &first.value.ports, 0);
    }
    balancer
}

/// Returns what all machines of a role have, and adds the rest to `own`.
fn configuration(views: &[View<'_>], added: &[Id], machines: &Machines, own: &mut IndexMap<Id, Outline>) -> Outline {
    let mut common = Outline::default();
    let settings = views.iter().map(|view| (view.machine, k3s_settings::effective(view, view.machine.map(|id| machines.get(id)))));
    for (key, claims) in views::by_key(settings) {
        let is_of_one_machine = keys::is_of_one_machine(&key);
        if let Some(first) = claims.all.first().filter(|_| key == "tls-san") {
            // A further name in a certificate does no harm, and a new server needs all of them.
            let names: BTreeSet<&str> =
                claims.all.iter().filter_map(|names| names.value.as_array()).flatten().filter_map(Value::as_str).collect();
            common.optional(&key, &[first.origin.with(Vec::from_iter(names))], Value::Null);
        } else if claims.is_attributed() && (is_of_one_machine || !claims.is_common() && !keys::is_of_whole_role(&key)) {
            for (id, values) in &claims.by_machine {
                own.entry(*id).or_default().optional(&key, values, Value::Null);
            }
            for id in added.iter().filter(|_| claims.lacking.is_none()) {
                own.entry(*id)
                    .or_default()
                    .question(&key, "Each node of this role has its own value. Write that of this one, or remove the key.");
            }
        } else if let Some(first) = claims.all.first().filter(|_| is_of_one_machine) {
            common.question(&key, &format!("{} has this setting of one machine. Move it to `machineConfig`, or remove it.", first.origin));
        } else {
            claims.for_all(&key, machines).into_iter().for_each(|item| common.insert(&key, item));
        }
    }
    common
}

/// A successor gets the settings of the machine that it replaces, with its own address.
fn of_machines(mut own: IndexMap<Id, Outline>, edits: &[Edit], machines: &Machines) -> Outline {
    for edit in edits {
        let Edit::Replace { old, new } = edit else { continue };
        let Some((old, id)) = machines.id(old).zip(machines.id(&new.name)) else { continue };
        let Some(mut settings) = own.get(&old).cloned() else { continue };
        for (key, item) in &mut settings.0 {
            if item.is(machines.get(old).address()) {
                *item = Item::Value { value: new.address.to_string().into(), comment: "--replace".to_owned() };
            } else if keys::is_of_one_machine(key) {
                *item = Item::question(&format!(
                    "{} has its own value. Write that of {}, or remove the key.",
                    machines.get(old).name,
                    new.name
                ));
            }
        }
        own.insert(id, settings);
    }
    own.sort_unstable_keys();
    let mut all = Outline::default();
    own.into_iter().for_each(|(id, settings)| all.compact(&machines.get(id).name, settings));
    all
}
