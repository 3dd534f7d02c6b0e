//! keepalived on the candidates for the virtual IP.
//!
//! The configuration is the one whose hand-over was measured: every candidate `BACKUP` and `nopreempt`, `weight 0` on the check, a
//! distinct priority, the password in a file of its own, without which the check fails. Does not decide priorities.

use serde_json::{Map, Value, json};

use super::daemon::{Daemon, Pod};
use super::etcd::object;
use crate::ir::{Action, EndpointAction, Step};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::{Moment, bracketed};
use crate::lower::sheet::Sheet;
use crate::model::{Cluster, MachineName, SecretReference, VirtualIp};

/// The first release whose `--config-test` looks at everything, beside one that runs (keepalived's ChangeLog, July and August 2018).
pub const OLDEST: &str = "2.0.10";

pub fn daemon(cluster: &Cluster) -> Daemon<'_> {
    let manifest = cluster.virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.manifest.as_ref());
    let pod = manifest.map(|manifest| Pod { manifest, file: "/etc/keepalived/keepalived.conf" });
    Daemon { name: "keepalived", pod }
}

pub fn prove(moment: &Moment<'_>, candidates: &[MachineName], below: u8) -> Sheet {
    let mut context = context(moment);
    let declared = |name: &MachineName| virtual_ip(moment).and_then(|vip| vip.source_priorities.get(name)).copied();
    let reconfigured: Vec<(&MachineName, u8)> = moment.later.iter().filter_map(reconfigured).collect();
    let candidate = |name: &MachineName| {
        let is_reconfigured = reconfigured.iter().any(|(machine, _)| *machine == name);
        json!({ "machine": moment.machine(name), "priority": declared(name), "is_reconfigured": is_reconfigured })
    };
    let candidates = group(moment, candidates);
    context.insert("candidates".into(), candidates.iter().copied().map(candidate).collect());
    context.insert("machines".into(), moment.machines(candidates));
    // Then another one could take the address from who holds it.
    context.insert("lowers".into(), json!(reconfigured.iter().any(|(_, priority)| *priority < below)));
    context.insert("lowest".into(), json!(below));
    let words = if moment.migration.edits_keepalived() { "virtual-ip/edited/prove" } else { "virtual-ip/prove" };
    Sheet::new(words, context).join(super::load_balancer::prove(moment))
}

fn reconfigured(step: &Step) -> Option<(&MachineName, u8)> {
    let Action::Endpoint(EndpointAction::ReconfigureVirtualIp { machine, priority }) = &step.action else { return None };
    Some((machine, *priority))
}

pub fn start(moment: &Moment<'_>, machine: &MachineName, priority: u8) -> Sheet {
    let migration = moment.migration;
    if !migration.edits_keepalived() {
        return configured("virtual-ip/start", moment, machine, priority);
    }
    let mut context = of_candidate(moment, machine, priority);
    context.insert("copied".into(), super::edited::copied(moment, machine, |name| migration.source.is_virtual_ip_candidate(name)));
    Sheet::new("virtual-ip/edited/start", context)
}

pub fn reconfigure(moment: &Moment<'_>, machine: &MachineName, priority: u8) -> Sheet {
    with_password(moment, configured("virtual-ip/reconfigure", moment, machine, priority))
}

/// Connections end before the address goes: those of the load balancer, or else of `api_server`, where that is a service.
pub fn hand_over(moment: &Moment<'_>, leaving: &[MachineName], api_server: Option<&'static str>) -> Sheet {
    let service = moment.migration.cluster.balancer.as_ref().map(super::load_balancer::daemon);
    let service = service.or(api_server.filter(|_| !keeps_api_server(moment)).map(|name| Daemon { name, pod: None }));
    let mut context = context(moment);
    let everyone = group(moment, &moment.step.standing.virtual_ip);
    let staying: Vec<_> = everyone.iter().copied().filter(|name| !leaving.contains(name)).collect();
    let is_given_up = staying.is_empty() && moment.migration.moves_virtual_ip();
    context.insert("everyone".into(), moment.machines(everyone));
    // Whose load balancer nobody comes to afterwards.
    let retires = |name: &MachineName| !moment.migration.is_balancer(&moment.migration.target, name);
    let leaver = |name: &MachineName| {
        let mut machine = object(moment.machine(name));
        machine.insert("retires".into(), json!(retires(name)));
        Value::Object(machine)
    };
    context.insert("leaving".into(), leaving.iter().map(leaver).collect());
    context.insert("retiring".into(), moment.machines(leaving.iter().filter(|name| retires(name))));
    context.insert("has_peers".into(), json!(moment.migration.edits_keepalived() && !staying.is_empty()));
    context.insert("edited".into(), super::edited::saved_programs(moment.migration));
    context.insert("staying".into(), moment.machines(staying));
    context.insert("service".into(), json!(service.map(|service| service.value(moment))));
    context.insert("balancer".into(), super::load_balancer::value(moment));
    let gap = moment.row.after.virtual_ip.as_ref().and_then(|frame| frame.predicted_gap_milliseconds);
    context.insert("gap".into(), json!(gap));
    Sheet::new(if is_given_up { "virtual-ip/give-up" } else { "virtual-ip/hand-over" }, context)
}

/// Whether the step is a hand-over that does not restart the API server of the holder, although it could.
pub(crate) fn keeps_api_server(moment: &Moment<'_>) -> bool {
    let architecture = moment.migration.architecture();
    matches!(moment.step.action, Action::Endpoint(EndpointAction::HandOverVirtualIp { .. }))
        && moment.migration.cluster.balancer.is_none()
        && architecture.api_server_restarts_for_a_hand_over()
        && architecture.restart_would_lose_quorum(moment.step.standing.etcd.len())
}

/// What a machine needs before it can become a candidate.
pub fn prepare(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let mut context = Map::new();
    let advertiser =
        group(moment, &moment.step.standing.virtual_ip).into_iter().find(|name| *name != machine && !moment.migration.is_failed(name));
    context.insert("advertiser".into(), advertiser.map_or(Value::Null, |name| moment.machine(name)));
    context.insert("virtual_ip".into(), value(moment));
    let holders = group(moment, &moment.step.standing.virtual_ip).into_iter().filter(|name| !moment.migration.is_failed(name));
    context.insert("holders".into(), moment.machines(holders));
    // An edited load balancer brings all its ports.
    let balancer = moment.migration.cluster.balancer.as_ref();
    let program = balancer.filter(|_| moment.migration.edits_load_balancer()).map(|balancer| balancer.program.service.to_owned());
    context.insert("brought_ports".into(), json!(program.or(balancer.map(|balancer| balancer.port.to_string())).unwrap_or_default()));
    let sheet = Sheet::new("virtual-ip/prepare", context);
    // A password that cannot be used is found here, while nothing has been changed.
    with_password(moment, sheet)
}

/// Brings the password first, where there is one.
fn with_password(moment: &Moment<'_>, sheet: Sheet) -> Sheet {
    let has_password = virtual_ip(moment).is_some_and(|vip| vip.password.is_some()) && !moment.migration.edits_keepalived();
    if has_password { sheet.and_words_first("virtual-ip/password") } else { sheet }
}

fn configured(words: &'static str, moment: &Moment<'_>, machine: &MachineName, priority: u8) -> Sheet {
    Sheet::new(words, of_candidate(moment, machine, priority)).with(configuration(moment, machine, priority)).with(check(moment, machine))
}

fn of_candidate(moment: &Moment<'_>, machine: &MachineName, priority: u8) -> Map<String, Value> {
    let mut context = context(moment);
    let others: Vec<&MachineName> = group(moment, &moment.step.standing.virtual_ip).into_iter().filter(|name| *name != machine).collect();
    context.insert("everyone".into(), moment.machines(others.iter().copied().chain([machine])));
    context.insert("others".into(), moment.machines(others));
    context.insert("priority".into(), json!(priority));
    context
}

fn context(moment: &Moment<'_>) -> Map<String, Value> {
    let mut context = moment.context();
    context.insert("virtual_ip".into(), value(moment));
    context
}

/// Where the virtual IP moves: the one in the network of the step's machine. Without a machine, the old one while it has candidates.
pub fn virtual_ip<'m>(moment: &Moment<'m>) -> Option<&'m VirtualIp> {
    let target = moment.migration.cluster.virtual_ip.as_ref()?;
    let Some(former) = target.former.as_deref() else { return Some(target) };
    let action = &moment.step.action;
    let machine =
        if let Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }) = action { leaving.first() } else { action.machine() };
    let is_former = machine.map_or_else(|| given_up(moment).is_none(), |name| is_in(moment, former, name));
    Some(if is_former { former } else { target })
}

/// The old virtual IP, if it has no candidate any more.
pub fn given_up<'m>(moment: &Moment<'m>) -> Option<&'m VirtualIp> {
    let former = moment.migration.cluster.virtual_ip.as_ref()?.former.as_deref()?;
    (!moment.step.standing.virtual_ip.iter().any(|name| is_in(moment, former, name))).then_some(former)
}

fn is_in(moment: &Moment<'_>, virtual_ip: &VirtualIp, machine: &MachineName) -> bool {
    moment.address(machine).is_some_and(|address| virtual_ip.address.value.contains(address))
}

/// Those of the machines that are in the network of the step's virtual IP.
fn group<'n>(moment: &Moment<'_>, machines: &'n [MachineName]) -> Vec<&'n MachineName> {
    let own = virtual_ip(moment);
    machines.iter().filter(|name| own.is_none_or(|virtual_ip| is_in(moment, virtual_ip, name))).collect()
}

fn value(moment: &Moment<'_>) -> Value {
    let Some(vip) = virtual_ip(moment) else { return Value::Null };
    // Until the plan has started a first one, a new address has no candidate that knows the password.
    let source = moment.step.standing.virtual_ip.first().map_or(Value::Null, |name| moment.machine(name));
    let (architecture, moves) = (moment.migration.architecture(), moment.migration.moves_virtual_ip());
    let file = vip.password.as_ref().map_or("", password_file);
    let variable = match &vip.password {
        Some(SecretReference::Environment(name)) => Some(name.as_str()),
        Some(SecretReference::File(_)) | None => None,
    };
    json!({
        "address": vip.address.value.address.to_string(),
        "host": bracketed(vip.address.value.address),
        "cidr": assigned(vip),
        // Every API server has a certificate for `kubernetes`. Which one it has for an address that moves depends on the step.
        "name": if moves { Some("kubernetes") } else { architecture.virtual_ip_name() },
        "is_certified": architecture.former_endpoint().is_none() && !moves,
        "interface": vip.interface, "router_id": vip.router_id,
        "instance": vip.instance,
        "is_ipv6": vip.address.value.address.is_ipv6(),
        "authenticates": vip.password.is_some(),
        "oldest": OLDEST,
        "is_edited": moment.migration.edits_keepalived(),
        "daemon": daemon(&moment.migration.cluster).value(moment),
        "password_file": file,
        "password_variable": variable,
        "copies_password": vip.password.is_some() && variable.is_none() && !source.is_null(),
        "brings_own_password": vip.password.is_some() && variable.is_none() && source.is_null(),
        "learned_from": source,
        "own_url": super::load_balancer::own_url(moment),
        "api_port": moment.migration.cluster.endpoint_port(),
        "has_balancer": moment.migration.cluster.balancer.is_some(),
    })
}

fn configuration(moment: &Moment<'_>, machine: &MachineName, priority: u8) -> Artifact {
    let context = json!({ "machine": machine, "priority": priority, "virtual_ip": value(moment) });
    artifact(moment, "keepalived.conf", ArtifactKind::KeepalivedConf, machine, "0644", context)
}

fn check(moment: &Moment<'_>, machine: &MachineName) -> Artifact {
    let url = format!("{}/readyz", super::load_balancer::own_url(moment));
    let certificate = moment.migration.architecture().health_check_certificate();
    let is_server = moment.migration.cluster.balancer.as_ref().is_none_or(|balancer| !balancer.has_own_machines);
    let context = json!({
        "url": url, "virtual_ip": value(moment),
        "refuses_anonymous": certificate.is_some(), "certificate": certificate.filter(|_| is_server),
    });
    artifact(moment, "check_apiserver.sh", ArtifactKind::ShellScript, machine, "0755", context)
}

fn artifact(
    moment: &Moment<'_>,
    name: &'static str,
    kind: ArtifactKind,
    machine: &MachineName,
    mode: &'static str,
    context: Value,
) -> Artifact {
    let path = daemon(&moment.migration.cluster).destination(&format!("/etc/keepalived/{name}"));
    Artifact {
        name,
        kind,
        destination: Destination::OnMachine { host: machine.clone(), path, owner: "root:root", mode },
        body: Body::Template { template: name, context: object(context) },
    }
}

/// The address as a holder gets it. keepalived marks an IPv6 address as deprecated only with this prefix length (`vrrp_ipaddress.c`); otherwise the
/// holder's own connections begin at it, and members of etcd refuse a peer whose certificate does not include its address.
fn assigned(vip: &VirtualIp) -> String {
    let address = vip.address.value.address;
    if address.is_ipv6() { format!("{address}/128") } else { vip.address.value.to_string() }
}

/// Where each candidate keeps the VRRP password.
pub fn password_file(password: &SecretReference) -> &str {
    match password {
        SecretReference::File(path) => path.as_str(),
        SecretReference::Environment(_) => "/etc/keepalived/vrrp-password",
    }
}
