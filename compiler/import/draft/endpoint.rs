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
        let remark = |found: &Found<&str>| {
            format!("{}: keepalived has {}, which a plan does not write; `run.sh check` will report it", found.origin, found.value)
        };
        cluster.remarks.extend(instance.value.unsupported.iter().map(remark));
    }
    priorities.sort_by_cached_key(|id, claims| (std::cmp::Reverse(claims.first().and_then(|claim| claim.value.parse::<u8>().ok())), *id));
    let (instances, addresses): (Vec<_>, Vec<_>) = held.into_iter().unzip();
    let candidates = candidates(cluster, source, &instances, priorities.keys().copied().collect())?;
    Some(Keepalived { addresses, instances, priorities, candidates })
}

/// keepalived may hold other addresses too, such as that of an ingress.
fn api_instances<'e>(cluster: &mut Cluster<'e>) -> Vec<(&'e Found<VrrpInstance>, Found<String>)> {
    let urls = api_urls(cluster.evidence);
    let used: BTreeSet<&str> =
        urls.iter().map(|url| host_and_port(&url.value).0).filter(|host| is_address(host) && !is_local(host)).collect();
    let all = cluster
        .evidence
        .vrrp_instances
        .iter()
        .flat_map(|instance| instance.value.addresses.iter().map(move |address| (instance, address.clone())));
    let (of_api, others): (Vec<_>, Vec<_>) = all.partition(|(_, address)| used.contains(without_prefix(&address.value)));
    // Only clients outside of a k3s cluster may use the virtual IP.
    if of_api.is_empty() && (used.is_empty() || cluster.distribution != Some(Distribution::Kubeadm)) {
        return others;
    }
    let remark = |(_, address): &(_, Found<String>)| {
        format!("{}: keepalived also holds {}, which is not the address of the API", address.origin, address.value)
    };
    cluster.remarks.extend(others.first().map(remark));
    of_api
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
    let Keepalived { addresses, instances, priorities, candidates: _ } = keepalived;
    let claims = |of: fn(&VrrpInstance) -> &Option<Found<String>>| -> Vec<Found<String>> {
        instances.iter().filter_map(|one| of(&one.value).clone()).collect()
    };
    let mut vip = Outline::default();
    let networks = cluster.evidence.values(Subject::Machine, "network");
    let with_prefix: Option<Vec<_>> = addresses.iter().map(|address| with_prefix(address, &networks)).collect();
    let held: Vec<&str> = addresses.iter().map(|address| without_prefix(&address.value)).collect::<IndexSet<_>>().into_iter().collect();
    let question = format!("keepalived holds {}. Write the address of the API with the prefix length of its network.", held.join(" and "));
    vip.required("address", &with_prefix.unwrap_or_default(), &question);
    vip.required("interface", &claims(|one| &one.interface), "The network interface that carries the address.");
    vip.optional("instance", &instances.iter().map(|one| one.map(|one| one.name.clone())).collect::<Vec<_>>(), "VI_1");
    vip.required("routerId", &claims(|one| &one.router_id).iter().map(typed).collect::<Vec<_>>(), "`virtual_router_id` of keepalived.");
    if let Some(origin) = instances.iter().find_map(|one| one.value.password.as_ref()) {
        vip.constant("password", json!({"file": "/etc/keepalived/vrrp-password"}), format!("{origin}; the plan copies the password there"));
    }
    let mut by_machine = Outline::default();
    for (id, claims) in priorities {
        by_machine.optional(&cluster.machines.get(*id).name, &claims.iter().map(typed).collect::<Vec<_>>(), 0);
    }
    vip.compact("sourcePriorities", by_machine);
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

/// The listeners in front of the API servers. A proxy on a worker does not count.
fn frontends<'e>(cluster: &Cluster<'e>) -> Vec<&'e Found<Frontend>> {
    let evidence = cluster.evidence;
    let api_ports = [evidence.values(Subject::Machine, "api-port"), evidence.values(Subject::K3sServer, "https-listen-port")].concat();
    let api_port = api_ports.first().and_then(|port| port.value.parse().ok()).unwrap_or(6443);
    let runs_keepalived: BTreeSet<_> =
        evidence.vrrp_instances.iter().filter_map(|instance| cluster.machines.owner(&instance.origin)).collect();
    let is_for_api = |frontend: &&Found<Frontend>| {
        let is_on_candidate =
            cluster.machines.owner(&frontend.origin).is_none_or(|id| runs_keepalived.is_empty() || runs_keepalived.contains(&id));
        is_on_candidate && frontend.value.servers.iter().any(|server| host_and_port(&server.value).1 == Some(api_port))
    };
    evidence.frontends.iter().filter(is_for_api).collect()
}

/// The list of a load balancer may be older than the cluster.
pub fn remark_on_balancers(cluster: &mut Cluster<'_>, source: &Topology, has_keepalived: bool) {
    let frontends = frontends(cluster);
    if let Some(first) = frontends.first().filter(|_| !has_keepalived) {
        let text = "no file of keepalived goes with this load balancer, so the plan does not change it, and waits until you have";
        cluster.remarks.push(format!("{}: {text}", first.origin));
    }
    for frontend in frontends {
        let listed: Option<BTreeSet<Id>> =
            frontend.value.servers.iter().map(|server| cluster.machines.id_of_host(host_and_port(&server.value).0)).collect();
        let lacks = |id: &&Id| listed.as_ref().is_some_and(|listed| !listed.contains(id));
        let remark =
            |id: &Id| format!("{}: the load balancer does not list the control plane {}", frontend.origin, cluster.machines.get(*id).name);
        cluster.remarks.extend(ids(source.control_plane.as_ref()).into_iter().flatten().find(lacks).map(remark));
    }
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
    let usual = match (first.value.extent, first.value.program) {
        (Extent::Whole, "nginx") => "/etc/nginx/nginx.conf",
        (Extent::Whole, _) => "/etc/haproxy/haproxy.cfg",
        (Extent::Included, _) => {
            outline.constant("configuration", "included", &first.origin);
            ""
        }
        (Extent::StreamBlock, _) => {
            let text = "has the `stream` block itself. Write `whole` if the plan may replace nginx.conf; for `included`, nginx.conf must have that block.";
            outline.question("configuration", &format!("{} {text}", first.origin.at(0)));
            ""
        }
    };
    let paths: Vec<_> = frontends.iter().filter_map(|frontend| frontend.filter_map(|frontend| frontend.path.clone())).collect();
    if first.value.extent == Extent::Included {
        outline.required("file", &paths, "The path of this file on the machines.")
    } else {
        outline.optional("file", &paths, usual)
    }
    describe_pod(evidence, first.value.program, &mut outline);
    outline
}
