//! The endpoint of a kubeadm cluster before and after the migration, and the names in its certificates.
//!
//! Does not know who answers there.

use std::net::IpAddr;

use serde_json::Value;

use super::{CONFIGURATION, KUBEADM};
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubeadm::model::Kubeadm;
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::rules::WrittenEndpoint;
use crate::model::resolve::topology::Roles;
use crate::model::{Endpoint, EndpointChange, Host, HostName, Machine, MachineName, NameError, Port, Release};
use crate::source::Place;

const TARGET: &str = "/spec/cluster/distribution/kubeadm/target";
const SHOWS_ENDPOINT: &str = "kubectl -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | grep server:";

/// Today's, in either place.
fn of_today<'a>(context: &Context<'a>) -> Option<(&'a str, Place)> {
    let kubeadm = context.document.migration.spec.cluster.distribution.kubeadm.as_ref()?;
    let (text, holder) = match &kubeadm.control_plane_endpoint {
        Some(text) => (text.as_str(), KUBEADM),
        None => (kubeadm.cluster_configuration.as_ref()?.get("controlPlaneEndpoint")?.as_str()?, CONFIGURATION),
    };
    (!text.is_empty()).then(|| (text, context.place(&format!("{holder}/controlPlaneEndpoint"))))
}

fn new<'a>(context: &Context<'a>) -> Option<(&'a str, Place)> {
    let target = context.document.migration.spec.cluster.distribution.kubeadm.as_ref()?.target.as_ref()?;
    Some((target.control_plane_endpoint.as_deref()?, context.place(&format!("{TARGET}/controlPlaneEndpoint"))))
}

/// That of the target, as it is written.
pub(super) fn written<'a>(context: &Context<'a>) -> Option<(&'a str, Place)> {
    new(context).or_else(|| of_today(context))
}

pub(super) fn profile(context: &Context<'_>) -> Option<WrittenEndpoint> {
    let (_, place) = written(context).filter(|_| moving(context).is_none())?;
    Some(WrittenEndpoint { place, is_new: new(context).is_some(), may_be_virtual_ip: true })
}

/// The control plane whose own address is the endpoint, if it leaves or has failed, and the plan moves the endpoint to another one. Several control
/// planes need an endpoint of their own where the cluster has none yet. API servers reload their certificates from v1.17 on.
pub(super) fn moving<'a>(context: &Context<'a>) -> Option<&'a str> {
    let spec = &context.document.migration.spec;
    let kubeadm = spec.cluster.distribution.kubeadm.as_ref()?;
    let has_front =
        kubeadm.target.is_some() || kubeadm.kube_vip.is_some() || spec.cluster.virtual_ip.is_some() || spec.cluster.load_balancer.is_some();
    if has_front || Release::parse(&kubeadm.version.0).ok()?.minor < 17 {
        return None;
    }
    let port = Port::new(kubeadm.api_server_port.into()).ok()?;
    let mut servers = spec.source.control_plane.iter().filter_map(|name| Some((name, spec.machines.get(name)?)));
    let (name, _) = match of_today(context) {
        Some((text, _)) => {
            let endpoint = Endpoint::parse(text, port).filter(|endpoint| endpoint.port == port)?;
            servers.find(|(name, machine)| [&name.0, machine.address.today()].map(Host::of).contains(&Host::of(&endpoint.host)))?
        }
        None => servers.next().filter(|_| spec.source.control_plane.len() == 1 && spec.target.control_plane.len() == 1)?,
    };
    spec.control_plane_leaves(name).then_some(&name.0)
}

/// The endpoint of the target, and what changes.
pub(super) fn resolve(context: &mut Context<'_>, machines: &Machines, port: Port) -> Option<(Option<Endpoint>, Option<EndpointChange>)> {
    if moving(context).is_some() {
        return Some((None, None));
    }
    let spec = &context.document.migration.spec;
    let [today, new] =
        [of_today(context), new(context)].map(|given| given.map_or(Some(None), |given| parse(context, given, port).map(Some)));
    let (today, new) = (today?, new?);
    if today.is_none() && spec.source.control_plane.len() > 1 && (spec.source.virtual_ip.is_empty() || new.is_some()) {
        unusable(context, &context.key(KUBEADM), "expected `controlPlaneEndpoint` with several control planes, found none".to_owned());
        return None;
    }
    let first = spec.source.control_plane.first().and_then(|name| machines.get(&MachineName::parse(&name.0).ok()?));
    let former = new.as_ref().and(today.clone().or(first.map(|machine| Endpoint { host: machine.address.to_string(), port })));
    let change = change(context, machines, former);
    Some((new.or(today), change))
}

fn parse(context: &mut Context<'_>, (text, place): (&str, Place), port: Port) -> Option<Endpoint> {
    let endpoint = Endpoint::parse(text, port);
    if endpoint.is_none() {
        unusable(context, &place, format!("expected a host and a port, such as api.example.org:6443, found `{}`", text.escape_debug()));
    }
    endpoint
}

fn unusable(context: &mut Context<'_>, place: &Place, label: String) {
    context
        .find(Diagnostic::at(Code::M714, place, label).help_copy("write the server that this prints, without `https://`", SHOWS_ENDPOINT));
}

fn change(context: &mut Context<'_>, machines: &Machines, former: Option<Endpoint>) -> Option<EndpointChange> {
    let kubeadm = context.document.migration.spec.cluster.distribution.kubeadm.as_ref()?;
    let wanted = kubeadm.target.as_ref()?.cert_sans.as_ref();
    if former.is_none() && wanted.is_none() {
        return None;
    }
    let listed = kubeadm.cluster_configuration.as_ref()?.get("apiServer").and_then(|server| server.get("certSANs")?.as_array());
    let today = names(context, &format!("{CONFIGURATION}/apiServer/certSANs"), listed.into_iter().flatten().filter_map(Value::as_str));
    let mut names = wanted.map_or(today.clone(), |wanted| names(context, &format!("{TARGET}/certSANs"), wanted.iter().map(String::as_str)));
    // Clients use it until they are reconfigured. An API server's certificate covers its own machine by itself.
    let is_alone = context.document.migration.spec.source.control_plane.len() == 1;
    let is_own = |former: &Endpoint| is_alone && of_today(context).is_none() && machines.values().any(|machine| former.is_at(machine));
    let kept = former.as_ref().filter(|former| !names.contains(&former.host) && !is_own(former));
    names.extend(kept.map(|former| former.host.clone()));
    let dropped = today.into_iter().filter(|name| !names.contains(name)).collect();
    Some(EndpointChange { former, names, dropped, place: context.key(TARGET) })
}

/// What kubeadm accepts (`ValidateCertSANs` in cmd/kubeadm/app/apis/kubeadm/validation).
fn names<'t>(context: &mut Context<'_>, list: &str, texts: impl Iterator<Item = &'t str>) -> Vec<String> {
    let name = |text: &str| {
        let is_right = text.parse::<IpAddr>().is_ok() || HostName::parse(text.strip_prefix("*.").unwrap_or(text)).is_ok();
        is_right.then(|| text.to_owned()).ok_or_else(|| NameError("expected an address or a DNS name, without a port".into()))
    };
    texts.enumerate().filter_map(|(index, text)| context.parse(&format!("{list}/{index}"), text, name)).collect()
}

/// The endpoint must be there before the first step and after the last.
pub(super) fn check(context: &mut Context<'_>, kubeadm: &Kubeadm, machines: &Machines, [source, target]: [&Roles; 2]) {
    let serves = |end: &Roles, machine: &Machine| end.control_plane.iter().any(|role| role.value == machine.name);
    let changes_role = |machine: &Machine| kubeadm.is_stacked && serves(source, machine) != serves(target, machine);
    let joins_or_leaves = |machine: &Machine| source.has(&machine.name) != target.has(&machine.name);
    let goes = machines.values().filter(|machine| joins_or_leaves(machine) || machine.is_rebuilt() || changes_role(machine));
    let machine = kubeadm.endpoint.as_ref().and_then(|endpoint| goes.into_iter().find(|machine| endpoint.is_at(machine)));
    if let (Some(machine), Some((_, place)), false) = (machine, written(context), context.changes_addresses_in_place()) {
        let label = format!("expected an address that stays, found that of `{}`, which joins or leaves", machine.name);
        let diagnostic = Diagnostic::at(Code::M714, &place, label);
        context.find(
            diagnostic.help_copy("keep this machine, or give the cluster another endpoint under `kubeadm`", super::front::NEW_ENDPOINT),
        );
    }
    if let Some(change) = kubeadm.change.as_ref().filter(|_| kubeadm.version.value.minor < 17) {
        let label = format!("expected a release whose API server reloads its certificate, found {}", kubeadm.version.value);
        context.find(Diagnostic::at(Code::M716, &change.place, label).help("upgrade the cluster to v1.17 or later first"));
    }
}
