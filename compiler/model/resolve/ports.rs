//! Which services want the same port of one machine, at either end of the migration.
//!
//! Each distribution adds the ports of its own services.

use std::collections::BTreeMap;

use indexmap::IndexSet;

use super::context::Context;
use super::rules::{Resolved, Rules};
use crate::diag::{Code, Diagnostic};
use crate::model::{EtcdProcess, Machine, MachineName, Port, WorkerAccess};
use crate::source::{Located, Place};

const CLIENT: &str = "etcd's client port";
const PEER: &str = "etcd's peers";
pub const METRICS: &str = "etcd's metrics";
const API: &str = "the API server";
const SSH: &str = "ssh";

/// On every node: the kubelet, its health, kube-proxy.
const NODE: &[(u16, &str)] =
    &[(10248, "the kubelet's health"), (10249, "kube-proxy's metrics"), (10250, "the kubelet"), (10256, "kube-proxy's health")];

/// On servers.
const SERVER: &[(u16, &str)] = &[(10257, "the controller manager"), (10259, "the scheduler")];

/// On a worker that reaches the API through a proxy of its own.
const PROXY: &str = "the API proxy";

/// In front of the API servers, on control planes.
const BALANCER: &str = "the load balancer";

/// Both ends count together: a machine that takes over a role runs both services for a while.
pub fn check(context: &mut Context<'_>, distribution: &impl Rules, resolved: &Resolved<'_>) {
    let Resolved { cluster, machines, source, target, .. } = *resolved;
    let servers = names(&source.control_plane, &target.control_plane);
    let agents = names(&source.workers, &target.workers);
    let members = names(&source.etcd, &target.etcd);
    let mut reported: IndexSet<(&str, &str)> = IndexSet::new();
    for machine in machines.values() {
        let mut claims: Vec<(u16, &'static str)> = vec![(machine.ssh.port.get(), SSH)];
        if members.contains(&machine.name) {
            claims.extend([(cluster.etcd.client_port.get(), CLIENT), (cluster.etcd.peer_port.get(), PEER)]);
            claims.extend(match cluster.etcd.process {
                EtcdProcess::Service => None,
                EtcdProcess::StaticPod(_) => Some((Port::ETCD_METRICS.get(), METRICS)),
            });
        }
        if servers.contains(&machine.name) {
            claims.push((cluster.architecture.api_port.get(), API));
            claims.extend(SERVER);
            claims.extend(
                cluster.balancer.as_ref().filter(|balancer| !balancer.has_own_machines).map(|balancer| (balancer.port.get(), BALANCER)),
            );
        } else if agents.contains(&machine.name) && cluster.architecture.worker_access() == WorkerAccess::OwnProxy {
            claims.push((cluster.architecture.api_port.get(), PROXY));
        }
        if servers.contains(&machine.name) || agents.contains(&machine.name) {
            claims.extend(NODE);
            claims.extend(distribution.ports(servers.contains(&machine.name)));
        }
        let mut owners: BTreeMap<u16, &'static str> = BTreeMap::new();
        for (port, service) in claims {
            let Some(other) = owners.get(&port).copied() else {
                owners.insert(port, service);
                continue;
            };
            if reported.insert((other, service)) {
                report(context, machine, port, [other, service]);
            }
        }
    }
}

fn names<'a>(source: &'a [Located<MachineName>], target: &'a [Located<MachineName>]) -> IndexSet<&'a MachineName> {
    source.iter().chain(target).map(|role| &role.value).collect()
}

fn report(context: &mut Context<'_>, machine: &Machine, port: u16, services: [&'static str; 2]) {
    let [first, second] = services;
    // The later claim that the user can change is the one to show.
    let place = written(context, machine, second).or_else(|| written(context, machine, first)).unwrap_or_else(|| machine.place.clone());
    let label = format!("expected different ports on `{}`, found {port} for {first} and for {second}", machine.name);
    let diagnostic = Diagnostic::at(Code::M210, &place, label);
    let diagnostic = match written(context, machine, first) {
        Some(other) if other != place => diagnostic.related(other.span, format!("the port for {first} is here")),
        Some(_) | None => diagnostic,
    };
    let help = "the plan supports no load balancer on the port of its own machine's API server. Move it to another port; or remove \
                `loadBalancer` and `virtualIp`, and the plan waits while you change both by hand";
    context.find(if services == [API, BALANCER] { diagnostic.help(help) } else { diagnostic });
}

fn written(context: &Context<'_>, machine: &Machine, service: &str) -> Option<Place> {
    let pointer = match service {
        CLIENT => "/spec/cluster/etcd/clientPort".to_owned(),
        PEER => "/spec/cluster/etcd/peerPort".to_owned(),
        API => context.profile.api_port_key?.to_owned(),
        BALANCER => "/spec/cluster/loadBalancer/port".to_owned(),
        SSH => format!("/spec/machines/{}/ssh/port", machine.name),
        _ => return None,
    };
    context.document.has(&pointer).then(|| context.place(&pointer))
}
