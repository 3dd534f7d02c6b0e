//! A load balancer behind the virtual IP, which passes connections on to API servers.
//!
//! Connections are passed on as they are: a balancer that ended TLS would lose the client certificates of kubelets. Does not
//! decide whom it leads to.

use serde_json::{Map, Value, json};

use super::daemon::{Daemon, Pod};
use super::etcd::object;
use crate::ir::{Action, EndpointAction, Step};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::{Moment, bracketed};
use crate::lower::sheet::Sheet;
use crate::model::{Balancer, BalancerConfiguration, MachineName};

pub fn start(moment: &Moment<'_>, machine: &MachineName, upstreams: &[MachineName]) -> Sheet {
    let migration = moment.migration;
    if !migration.edits_load_balancer() {
        return configured("load-balancer/start", moment, machine, upstreams);
    }
    let mut context = context(moment, upstreams);
    context.insert("copied".into(), super::edited::copied(moment, machine, |name| migration.has_balancer(name)));
    Sheet::new("load-balancer/edited/start", context)
}

pub fn reconfigure(moment: &Moment<'_>, machine: &MachineName, upstreams: &[MachineName]) -> Sheet {
    if moment.migration.edits_load_balancer() {
        return Sheet::new("load-balancer/edited/reconfigure", context(moment, upstreams));
    }
    configured("load-balancer/reconfigure", moment, machine, upstreams)
}

/// Those of today have nothing that would be lost with them: those that go on are configured anew, the others end. Told once, and before anything
/// changes: in the step that looks at the virtual IP, or in the first one where the address does not move.
pub fn prove(moment: &Moment<'_>) -> Sheet {
    let changes = |step: &Step| {
        matches!(step.action, Action::Endpoint(EndpointAction::StartLoadBalancer { .. } | EndpointAction::ReconfigureLoadBalancer { .. }))
    };
    let is_told_later = moment.later.iter().any(|step| matches!(step.action, Action::Endpoint(EndpointAction::VerifyVirtualIp { .. })));
    let balancers = moment.migration.balancers(&moment.migration.source);
    if balancers.is_empty() || is_told_later || !moment.later.iter().any(changes) {
        return Sheet::default();
    }
    let balancers = balancers.iter().map(|role| &role.value).filter(|name| !moment.migration.is_failed(name));
    let mut context = moment.context();
    context.insert("balancer".into(), value(moment));
    context.insert("balancers".into(), moment.machines(balancers));
    if !moment.migration.edits_load_balancer() {
        return Sheet::new("load-balancer/prove", context);
    }
    let (source, target) = (&moment.migration.source, &moment.migration.target);
    let loses_machines = source.nodes().any(|role| !target.has_role(&role.value) || moment.migration.changes_address(&role.value));
    context.insert("loses_machines".into(), json!(loses_machines));
    Sheet::new("load-balancer/edited/prove", context)
}

/// What a machine needs before it can have one.
pub fn prepare(moment: &Moment<'_>) -> Sheet {
    let mut context = Map::new();
    context.insert("balancer".into(), value(moment));
    Sheet::new("load-balancer/prepare", context)
}

/// How it is set up, for words.
pub fn value(moment: &Moment<'_>) -> Value {
    let Some(balancer) = &moment.migration.cluster.balancer else { return Value::Null };
    let file = balancer.file.as_str();
    let looks = |step: &Step| matches!(step.action, Action::Endpoint(EndpointAction::VerifyVirtualIp { .. }));
    json!({
        "port": balancer.port,
        "own_url": own_url(moment),
        "file": file,
        "directory": file.rsplit_once('/').map_or("/", |(directory, _)| directory),
        // Where the machine keeps the API's part while it leads nobody. Of this run alone, as everything there.
        "kept": format!("/var/backups/replank/{}{file}.removed-by-replank", moment.migration.name),
        "is_whole": is_whole(balancer),
        "can_be_checked": is_whole(balancer) && balancer.manifest.is_none(),
        // Whether an earlier step has looked at what else it serves.
        "is_proved": moment.before.iter().any(looks),
        "name": balancer.program.name,
        "service": balancer.program.service,
        "daemon": daemon(balancer).value(moment),
        "artifact": balancer.program.artifact,
        "macros": format!("steps/load-balancer/_{}.j2", balancer.program.service),
    })
}

pub fn daemon(balancer: &Balancer) -> Daemon<'_> {
    let pod = balancer.manifest.as_ref().map(|manifest| Pod { manifest, file: balancer.file.as_str() });
    Daemon { name: balancer.program.service, pod }
}

/// Where a candidate asks what would answer at the virtual IP on its own machine. `listen [::]:PORT` takes no IPv4 (nginx, `ipv6only`); an API
/// server takes both.
pub fn own_url(moment: &Moment<'_>) -> String {
    let migration = moment.migration;
    let is_ipv6 = migration.source.control_plane.iter().filter_map(|role| moment.address(&role.value)).any(|address| address.is_ipv6());
    let loopback = if is_ipv6 && migration.cluster.balancer.is_some() { "[::1]" } else { "127.0.0.1" };
    format!("https://{loopback}:{}", migration.cluster.endpoint_port())
}

pub fn is_whole(balancer: &Balancer) -> bool {
    match balancer.configuration {
        BalancerConfiguration::Whole => true,
        BalancerConfiguration::Included => false,
    }
}

fn context(moment: &Moment<'_>, upstreams: &[MachineName]) -> Map<String, Value> {
    let mut context = moment.context();
    context.insert("balancer".into(), value(moment));
    context.insert("upstreams".into(), moment.machines(upstreams));
    context
}

fn configured(words: &'static str, moment: &Moment<'_>, machine: &MachineName, upstreams: &[MachineName]) -> Sheet {
    let sheet = Sheet::new(words, context(moment, upstreams));
    match &moment.migration.cluster.balancer {
        Some(balancer) => sheet.with(configuration(moment, balancer, machine, upstreams)),
        None => sheet,
    }
}

fn configuration(moment: &Moment<'_>, balancer: &Balancer, machine: &MachineName, upstreams: &[MachineName]) -> Artifact {
    let port = moment.migration.architecture().api_port;
    let place = |name: &MachineName| moment.address(name).map(|address| format!("{}:{port}", bracketed(address)));
    let places: Vec<String> = upstreams.iter().filter_map(place).collect();
    let is_ipv6 = moment.address(machine).is_some_and(|address| address.is_ipv6());
    // Four for each node, in steps, so that one more worker does not change the file.
    let connections = (4 * moment.migration.machines.len()).next_multiple_of(8192);
    let context = json!({
        "port": balancer.port, "upstreams": places, "names": upstreams,
        "connections": connections, "is_whole": is_whole(balancer), "is_ipv6": is_ipv6,
        "is_pod": balancer.manifest.is_some(),
        "refuses_anonymous": moment.migration.architecture().health_check_certificate().is_some(),
    });
    let path = daemon(balancer).destination(balancer.file.as_str());
    Artifact {
        name: balancer.program.artifact,
        kind: ArtifactKind::BalancerConf(balancer.program.artifact_kind),
        destination: Destination::OnMachine { host: machine.clone(), path, owner: "root:root", mode: "0644" },
        body: Body::Template { template: balancer.program.artifact, context: object(context) },
    }
}

/// Values for a step that restarts an API server: the machines whose load balancer would send requests to it before it is ready.
pub fn around_a_restart(moment: &Moment<'_>) -> Sheet {
    let migration = moment.migration;
    let lacks_check = migration.cluster.balancer.as_ref().is_some_and(|balancer| !balancer.program.checks_health);
    let is_needed = lacks_check && moment.step.standing.api.len() > 1;
    let machines = moment.step.standing.virtual_ip.iter().filter(|_| is_needed);
    let context = [("balancer", value(moment)), ("without_health_check", moment.machines(machines))];
    Sheet { context: context.into_iter().map(|(name, value)| (name.to_owned(), value)).collect(), ..Sheet::default() }
}
