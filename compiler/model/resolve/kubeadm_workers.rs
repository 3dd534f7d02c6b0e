//! A kubeadm cluster of which only workers change: its etcd and its load balancer may be of any kind, and need no description.
//!
//! Decides from what is written, because the lists of roles are resolved before the cluster. Does not know the steps.

use std::collections::BTreeSet;
use std::net::{IpAddr, SocketAddr};

use super::context::{Context, Machines};
use super::kubeadm::{CONFIGURATION, KUBEADM};
use super::topology::Roles;
use crate::diag::{Code, Diagnostic};
use crate::model::{HostName, Kubeadm, Port, WorkersOnly};
use crate::source::Place;
use crate::spec::v1alpha1 as spec;

/// Keys that only a plan for control planes uses.
const OF_OTHER_PLANS: &[&str] =
    &["cluster/loadBalancer", "cluster/virtualIp", "source/virtualIp", "target/virtualIp", "source/joinAddress", "target/joinAddress"];

/// For every refusal of a cluster whose control planes cannot be planned.
pub(super) const HELP: &str = "workers alone can change with any etcd and any load balancer: keep `controlPlane` and `etcd` the same, and \
    leave out `virtualIp`, `loadBalancer` and `joinAddress`";

const SHOWS_ENDPOINT: &str = "kubectl -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | grep server:";

/// The kubeadm block, if the spec is of this kind.
pub(super) fn written<'a>(context: &Context<'a>) -> Option<&'a spec::Kubeadm> {
    context.document.migration.spec.cluster.distribution.kubeadm.as_ref().filter(|_| more_than_workers(context).is_none())
}

/// The first key below `spec` that asks for more, and what it asks for.
fn more_than_workers(context: &Context<'_>) -> Option<(&'static str, &'static str)> {
    let spec::Spec { machines, source, target, unsettled, .. } = &context.document.migration.spec;
    // A misspelt name is no change: M101 says what was meant.
    let differ = |one: &[spec::word::MachineName], other: &[spec::word::MachineName]| {
        BTreeSet::from_iter(one) != BTreeSet::from_iter(other) && one.iter().chain(other).all(|name| machines.contains_key(name))
    };
    let [before, after] = [source, target].map(|end| BTreeSet::from_iter(&end.workers));
    let changes = [
        (differ(&source.control_plane, &target.control_plane), "target/controlPlane", "other control planes"),
        (differ(&source.etcd, &target.etcd), "target/etcd", "other etcd members"),
        (source.etcd.iter().any(|name| before.contains(name) != after.contains(name)), "target/workers", "a worker that is an etcd member"),
        (*unsettled, "unsettled", "control planes that must be configured again"),
    ];
    let keys =
        OF_OTHER_PLANS.iter().map(|key| (context.document.has(&format!("/spec/{key}")), *key, "a key that such a plan does not use"));
    changes.into_iter().chain(keys).find_map(|(holds, key, what)| holds.then_some((key, what)))
}

/// Whether the control planes are the members of etcd: by the cluster's configuration, or because the spec lists no others.
pub(super) fn is_stacked(context: &Context<'_>) -> bool {
    written(context).is_some_and(|kubeadm| match &kubeadm.cluster_configuration {
        Some(configuration) => configuration.get("etcd").and_then(|etcd| etcd.get("external")).is_none(),
        None => context.document.migration.spec.source.etcd.is_empty(),
    })
}

/// The endpoint as it is written, in either place.
pub(super) fn endpoint<'a>(context: &Context<'a>) -> Option<(&'a str, Place)> {
    let kubeadm = written(context)?;
    let (text, holder) = match &kubeadm.control_plane_endpoint {
        Some(text) => (text.as_str(), KUBEADM),
        None => (kubeadm.cluster_configuration.as_ref()?.get("controlPlaneEndpoint")?.as_str()?, CONFIGURATION),
    };
    (!text.is_empty()).then(|| (text, context.place(&format!("{holder}/controlPlaneEndpoint"))))
}

pub(super) fn resolve(context: &mut Context<'_>, written: &spec::Kubeadm, api_port: Port) -> Option<WorkersOnly> {
    if let Some((key, what)) = more_than_workers(context) {
        if written.cluster_configuration.is_none() {
            let diagnostic = Diagnostic::at(
                Code::M713,
                &context.key(&format!("/spec/{key}")),
                format!("expected changes to workers only, found {what}"),
            );
            context.find(
                diagnostic
                    .help(HELP)
                    .help("for other changes add `clusterConfiguration`; they need an external etcd, nginx and keepalived"),
            );
        }
        return None;
    }
    let given = endpoint(context);
    let endpoint = given.as_ref().and_then(|(text, _)| host_and_port(text, api_port));
    let wrong = match given {
        Some((text, place)) if endpoint.is_none() => {
            Some((place, format!("expected a host and a port, such as api.example.org:6443, found `{}`", text.escape_debug())))
        }
        None if context.document.migration.spec.source.control_plane.len() > 1 => {
            Some((context.key(KUBEADM), "expected `controlPlaneEndpoint` with several control planes, found none".to_owned()))
        }
        Some(_) | None => None,
    };
    if let Some((place, label)) = wrong {
        context.find(
            Diagnostic::at(Code::M714, &place, label).help_copy("write the server that this prints, without `https://`", SHOWS_ENDPOINT),
        );
    }
    Some(WorkersOnly { endpoint, is_stacked: is_stacked(context) })
}

/// Without a port kubeadm takes that of the API server (`GetControlPlaneEndpoint` in cmd/kubeadm/app/util/endpoint.go).
fn host_and_port(text: &str, api_port: Port) -> Option<(String, Port)> {
    // 0.0.0.0 is where a load balancer listens, not where it is reached.
    let reachable = |address: IpAddr| (!address.is_unspecified()).then(|| address.to_string());
    if let Ok(address) = text.parse::<SocketAddr>() {
        return Some((reachable(address.ip())?, Port::new(address.port().into()).ok()?));
    }
    if let Ok(address) = text.parse::<IpAddr>() {
        return Some((reachable(address)?, api_port));
    }
    let (host, port) = match text.split_once(':') {
        Some((host, port)) => (host, Port::new(port.parse().ok()?).ok()?),
        None => (text, api_port),
    };
    let is_a_mistyped_address = host.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    HostName::parse(host).ok().filter(|_| !is_a_mistyped_address).map(|host| (host.as_str().to_owned(), port))
}

/// The endpoint must be there before the first step and after the last.
pub(super) fn check(context: &mut Context<'_>, kubeadm: &Kubeadm, machines: &Machines, [source, target]: [&Roles; 2]) {
    let (facts, Some((_, place))) = (kubeadm.facts(), endpoint(context)) else { return };
    if let Some(machine) =
        machines.values().find(|machine| facts.is_endpoint(machine) && source.has(&machine.name) != target.has(&machine.name))
    {
        let label = format!("expected an address that stays, found that of `{}`, which joins or leaves", machine.name);
        context.find(Diagnostic::at(Code::M714, &place, label).help("keep this machine, or move the load balancer and its address first"));
    }
}
