//! `virtualIp` and `loadBalancer` of the spec, from the files of keepalived, nginx and HAProxy.

use std::collections::BTreeSet;
use std::net::IpAddr;

use indexmap::{IndexMap, IndexSet};
use serde_json::json;

use super::machines::Id;
use super::outline::{Outline, typed};
use super::roles::{Holders, Topology, ids};
use super::{Cluster, Distribution, kubeadm, ocboot};
use crate::external::origin::Found;
use crate::external::words::{host_and_port, is_address, is_local};
use crate::import::evidence::{Evidence, Extent, Frontend, Subject, VrrpInstance};

/// The VRRP instances that hold the address of the API.
pub struct Keepalived<'e> {
    /// As each file has it.
    addresses: Vec<Found<String>>,
    instances: Vec<&'e Found<VrrpInstance>>,
    priorities: IndexMap<Id, Vec<Found<String>>>,
    pub candidates: Holders,
}

fn without_prefix(address: &str) -> &str {
    address.split('/').next().unwrap_or_default()
}

/// The URLs at which nodes reach the API, also as each machine resolves them.
fn api_urls(evidence: &Evidence) -> Vec<Found<String>> {
    let of_k3s = [Subject::K3sServer, Subject::K3sAgent, Subject::K3s].into_iter().flat_map(|subject| evidence.values(subject, "server"));
    kubeadm::configured(evidence, "controlPlaneEndpoint")
        .into_iter()
        .chain(evidence.values(Subject::Machine, "api-address"))
        .chain(of_k3s)
        .collect()
}

pub fn keepalived<'e>(cluster: &mut Cluster<'e>, source: &Topology) -> Option<Keepalived<'e>> {
    let evidence = cluster.evidence;
    if cluster.has_playbooks() {
        return None;
    }
    if let Some(address) = evidence.ocboot.iter().find_map(ocboot::virtual_ip).filter(|_| evidence.vrrp_instances.is_empty()) {
        return Some(Keepalived {
            addresses: vec![address],
            instances: Vec::new(),
            priorities: IndexMap::new(),
            candidates: source.control_plane.clone()?,
        });
    }
    let held = api_instances(cluster);
    let mut priorities: IndexMap<Id, Vec<Found<String>>> = IndexMap::new();
    for (instance, _) in &held {
        let priority = instance.value.priority.clone().unwrap_or_else(|| instance.origin.with("100".to_owned()));
        cluster.machines.owner(&instance.origin).into_iter().for_each(|id| priorities.entry(id).or_default().push(priority.clone()));
        let remark =
            |found: &Found<&str>| format!("{}: keepalived has {}. The first phase stops there: change it first", found.origin, found.value);
        cluster.remarks.extend(instance.value.unsupported.iter().map(remark));
    }
    priorities.sort_by_cached_key(|id, claims| (std::cmp::Reverse(claims.first().and_then(|claim| claim.value.parse::<u8>().ok())), *id));
    cluster.remarks.dedup();
    let (instances, addresses): (Vec<_>, Vec<_>) = held.into_iter().unzip();
    let candidates = candidates(cluster, source, &instances, priorities.keys().copied().collect())?;
    Some(Keepalived { addresses, instances, priorities, candidates })
}

/// keepalived may hold other addresses too, such as that of an ingress.
fn api_instances<'e>(cluster: &Cluster<'e>) -> Vec<(&'e Found<VrrpInstance>, Found<String>)> {
    let urls = api_urls(cluster.evidence);
    let used: BTreeSet<&str> =
        urls.iter().map(|url| host_and_port(&url.value).0).filter(|host| is_address(host) && !is_local(host)).collect();
    let all = cluster
        .evidence
        .vrrp_instances
        .iter()
        .flat_map(|instance| instance.value.addresses.iter().map(move |address| (instance, address.clone())));
    let (of_api, others): (Vec<_>, Vec<_>) = all.partition(|(_, address)| used.contains(without_prefix(&address.value)));
    if !of_api.is_empty() {
        return of_api;
    }
    // Only clients outside of a k3s cluster may use the virtual IP. A name in kubeadm's endpoint may stand for it.
    let is_k3s = cluster.distribution == Some(Distribution::K3s);
    let names = [Subject::K3sServer, Subject::K3s].map(|subject| cluster.evidence.values(subject, "tls-san")).concat();
    let is_certified =
        |address: &str| names.iter().flat_map(|names| names.value.split(',')).any(|name| name.trim() == without_prefix(address));
    let is_plausible = if is_k3s { !frontends(cluster).is_empty() } else { used.is_empty() };
    others.into_iter().filter(|(_, address)| is_plausible || is_certified(&address.value)).collect()
}

/// keepalived holds addresses, and no file connects one with the API.
pub fn unexplained_address(cluster: &Cluster<'_>) -> Option<String> {
    let address = cluster.evidence.vrrp_instances.iter().find_map(|instance| instance.value.addresses.first())?;
    Some(format!(
        "keepalived holds {} in {}, which is in no `server` and no `tls-san`. If it is not for the API, remove this key: the plan then leaves \
         keepalived alone. Otherwise add it to `tls-san` on the servers, and import again.",
        address.value, address.origin
    ))
}

/// A control plane of which there is no file may be a candidate too. One that has failed counts as one: no step runs on it.
fn candidates(cluster: &Cluster<'_>, source: &Topology, instances: &[&Found<VrrpInstance>], known: IndexSet<Id>) -> Option<Holders> {
    let origin = &instances.first()?.origin;
    let collected: BTreeSet<Id> =
        cluster.evidence.of(Subject::Machine).filter_map(|machine| cluster.machines.id(&machine.last("name")?.value)).collect();
    let on_control_planes = known.iter().any(|id| source.is_control_plane(*id));
    let is_unseen = |id: &Id| on_control_planes && !known.contains(id) && !collected.contains(id);
    let unseen = ids(source.control_plane.as_ref()).into_iter().flatten().copied().filter(is_unseen);
    let (failed, unseen): (Vec<Id>, Vec<Id>) = unseen.partition(|id| cluster.machines.get(*id).has_failed);
    let advice = "List the machines that run keepalived, the one with the highest priority first.";
    Some(match (instances.iter().find(|instance| cluster.machines.owner(&instance.origin).is_none()), unseen.first()) {
        (Some(instance), _) => Holders::Open(format!("The path of {} names no machine. {advice}", instance.origin.at(0))),
        (None, Some(id)) => Holders::Open(format!("No file shows whether {} runs keepalived. {advice}", cluster.machines.get(*id).name)),
        (None, None) => Holders::Known(origin.with(known.into_iter().chain(failed).collect())),
    })
}

pub fn describe(cluster: &Cluster<'_>, keepalived: &Keepalived<'_>, settings: &mut Outline) {
    let Keepalived { addresses, instances, priorities, candidates } = keepalived;
    let claims = |of: fn(&VrrpInstance) -> &Option<Found<String>>| -> Vec<Found<String>> {
        instances.iter().filter_map(|one| of(&one.value).clone()).collect()
    };
    let mut vip = Outline::default();
    let networks = cluster.evidence.values(Subject::Machine, "network");
    let with_prefix: Option<Vec<_>> = addresses.iter().map(|address| with_prefix(address, &networks)).collect();
    let held: Vec<&str> = addresses.iter().map(|address| without_prefix(&address.value)).collect::<IndexSet<_>>().into_iter().collect();
    let question = format!("keepalived holds {}. Write the address of the API with the prefix length of its network.", held.join(" and "));
    vip.required("address", &with_prefix.unwrap_or_default(), &question);
    // Each candidate may have another one, which the plan finds by its network.
    let interfaces = claims(|one| &one.interface);
    vip.required("interface", interfaces.get(..1).unwrap_or_default(), "The network interface that carries the address.");
    vip.optional("instance", &instances.iter().take(1).map(|one| one.map(|one| one.name.clone())).collect::<Vec<_>>(), "VI_1");
    vip.required("routerId", &claims(|one| &one.router_id).iter().map(typed).collect::<Vec<_>>(), "`virtual_router_id` of keepalived.");
    if !instances.is_empty() {
        vip.constant("configuration", "edited", "the files stay yours, and new candidates get a copy");
    }
    let mut by_machine = Outline::default();
    for (id, claims) in priorities {
        by_machine.optional(&cluster.machines.get(*id).name, &claims.iter().map(typed).collect::<Vec<_>>(), 0);
    }
    let is_unknown = |id: &Id| !priorities.contains_key(id) && !cluster.machines.get(*id).has_failed;
    if !instances.is_empty() && ids(Some(candidates)).is_none_or(|ids| ids.iter().any(is_unknown)) {
        vip.question("sourcePriorities", "The `priority` in keepalived.conf of each candidate, as {NAME: NUMBER}.");
    } else {
        vip.compact("sourcePriorities", by_machine);
    }
    describe_pod(cluster.evidence, "keepalived", &mut vip);
    settings.nested("virtualIp", vip);
    settings.compact("loadBalancer", balancer(cluster));
}

/// Without a prefix length, keepalived adds the address as a single host. The spec has that of the network around it.
fn with_prefix(address: &Found<String>, networks: &[Found<String>]) -> Option<Found<String>> {
    let bits = |text: &str| match without_prefix(text).parse().ok()? {
        IpAddr::V4(four) => Some((u128::from(four.to_bits()), 32)),
        IpAddr::V6(six) => Some((six.to_bits(), 128)),
    };
    let (own, width) = bits(&address.value)?;
    let length = |network: &Found<String>| {
        let length: u32 = network.value.split_once('/')?.1.parse().ok().filter(|length| (1..width).contains(length))?;
        bits(&network.value).filter(|(other, other_width)| *other_width == width && (own ^ other) >> (width - length) == 0).map(|_| length)
    };
    let length = length(address).or_else(|| networks.iter().find_map(length))?;
    Some(address.map(|address| format!("{}/{length}", without_prefix(address))))
}

fn describe_pod(evidence: &Evidence, program: &str, outline: &mut Outline) {
    let Some(manifest) = evidence.values(Subject::Machine, &format!("{program}-pod")).into_iter().next() else { return };
    let is_usual = manifest.value == format!("/etc/kubernetes/manifests/{program}.yaml");
    outline.constant(
        "runs",
        json!({"staticPod": if is_usual { json!({}) } else { json!({"manifest": manifest.value}) }}),
        &manifest.origin,
    );
}

/// The port of the API servers. Where no file has it, that of the machines behind the port of the endpoint counts.
pub fn api_ports(cluster: &Cluster<'_>) -> Vec<Found<String>> {
    let evidence = cluster.evidence;
    let of_k3s = [Subject::K3sServer, Subject::K3s].map(|subject| evidence.values(subject, "https-listen-port")).concat();
    let configured = [evidence.values(Subject::Machine, "api-port"), of_k3s].concat();
    if !configured.is_empty() || cluster.distribution != Some(Distribution::Kubeadm) {
        return configured;
    }
    let used: BTreeSet<u16> = api_urls(evidence).iter().filter_map(|url| host_and_port(&url.value).1).collect();
    let at_endpoint = evidence.frontends.iter().filter(|frontend| frontend.value.ports.iter().any(|port| used.contains(&port.value)));
    let port = |server: &String| {
        let (host, port) = host_and_port(server);
        cluster.machines.id_of_host(host).and(port).map(|port| port.to_string())
    };
    at_endpoint.flat_map(|frontend| &frontend.value.servers).filter_map(|server| server.filter_map(port)).collect()
}

/// The listeners in front of the API servers. A proxy on a worker does not count.
pub fn frontends<'e>(cluster: &Cluster<'e>) -> Vec<&'e Found<Frontend>> {
    let evidence = cluster.evidence;
    let api_port = api_ports(cluster).first().and_then(|port| port.value.parse().ok()).unwrap_or(6443);
    let runs_keepalived: BTreeSet<_> =
        evidence.vrrp_instances.iter().filter_map(|instance| cluster.machines.owner(&instance.origin)).collect();
    let is_for_api = |frontend: &&Found<Frontend>| {
        let is_on_candidate =
            cluster.machines.owner(&frontend.origin).is_none_or(|id| runs_keepalived.is_empty() || runs_keepalived.contains(&id));
        is_on_candidate && frontend.value.servers.iter().any(|server| host_and_port(&server.value).1 == Some(api_port))
    };
    evidence.frontends.iter().filter(is_for_api).collect()
}

fn balancer(cluster: &Cluster<'_>) -> Outline {
    let (evidence, frontends) = (cluster.evidence, frontends(cluster));
    let mut outline = Outline::default();
    let Some(first) = frontends.first() else { return outline };
    outline.required("program", &frontends.iter().map(|frontend| frontend.map(|frontend| frontend.program)).collect::<Vec<_>>(), "");
    let used: BTreeSet<u16> = api_urls(evidence).iter().filter_map(|url| host_and_port(&url.value).1).collect();
    let (in_use, others): (Vec<_>, Vec<_>) =
        frontends.iter().flat_map(|frontend| frontend.value.ports.clone()).partition(|port| used.contains(&port.value));
    outline.required(
        "port",
        if in_use.is_empty() { &others } else { &in_use },
        "The port at which the load balancer accepts clients of the API.",
    );
    outline.constant("configuration", "edited", "only the servers of the API change");
    let paths: Vec<_> = frontends.iter().filter_map(|frontend| frontend.filter_map(|frontend| frontend.path.clone())).collect();
    match (first.value.extent, first.value.program) {
        (Extent::Whole, "nginx") => outline.optional("file", &paths, "/etc/nginx/nginx.conf"),
        (Extent::Whole, _) => outline.optional("file", &paths, "/etc/haproxy/haproxy.cfg"),
        (Extent::Included | Extent::StreamBlock, _) => {
            outline.required("file", &paths, &format!("The path of {} on the machines.", first.origin.at(0)));
        }
    }
    describe_pod(evidence, first.value.program, &mut outline);
    outline
}
