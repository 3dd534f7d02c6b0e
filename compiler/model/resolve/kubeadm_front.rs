//! What stands in front of a kubeadm cluster's API servers: nginx on its control planes, and the virtual IP.
//!
//! Does not know the rest of the cluster's own configuration.

use std::net::{IpAddr, SocketAddr};

use super::context::{Context, Machines};
use super::kubeadm::{CONFIGURATION, KUBEADM, contradiction, text};
use super::topology::Roles;
use crate::diag::{Code, Diagnostic};
use crate::model::{AbsolutePath, Balancer, BalancerConfiguration, BalancerProgram, Cluster, Kubeadm, NameError, Port};
use crate::source::Place;
use crate::spec::v1alpha1 as spec;

const BALANCER: &str = "/spec/cluster/loadBalancer";

/// nginx on every control plane.
pub(super) fn balancer(context: &mut Context<'_>, written: &spec::Balancer) -> Option<Balancer> {
    let program = &BalancerProgram::NGINX;
    let (configuration, default) = match written.configuration {
        spec::BalancerConfiguration::Whole => (BalancerConfiguration::Whole, program.whole_file),
        spec::BalancerConfiguration::Included => (BalancerConfiguration::Included, program.included_file),
    };
    let file = written.file.as_ref().map_or(default, |file| file.0.as_str());
    Some(Balancer {
        program,
        port: Port::new(u64::from(written.port)).ok()?,
        configuration,
        file: context.parse(&format!("{BALANCER}/file"), file, configuration_file)?,
        place: context.key(BALANCER),
    })
}

/// The plan replaces the whole file: a slip must not reach a list of users, nor a manifest that a kubelet would run.
fn configuration_file(text: &str) -> Result<AbsolutePath, NameError> {
    if !text.ends_with(".conf") {
        return Err(NameError("expected an nginx configuration file, which ends in `.conf`".into()));
    }
    AbsolutePath::parse(text)
}

/// A load balancer with a distribution whose API servers clients reach at their own port.
pub(super) fn refuse_balancer(context: &mut Context<'_>) {
    if context.document.has(BALANCER) {
        let place: Place = context.key(BALANCER);
        let diagnostic =
            Diagnostic::at(Code::M706, &place, "expected `loadBalancer` only with `kubeadm`, found it with another distribution");
        context.find(diagnostic.help("remove it here"));
    }
}

/// Clients reach the API through nginx at an address that moves: without both, something would have to be told of each control plane.
pub(super) fn check(context: &mut Context<'_>, cluster: &Cluster, kubeadm: &Kubeadm, machines: &Machines, ends: [&Roles; 2]) {
    let has_candidates = ends.iter().all(|end| !end.virtual_ip.is_empty());
    match text(kubeadm, "/controlPlaneEndpoint") {
        Some(endpoint) if cluster.balancer.is_none() && cluster.virtual_ip.is_none() && !leads_to_a_machine(endpoint, machines) => {
            refuse_another_balancer(context, endpoint, kubeadm.api_server_port);
        }
        _ if cluster.balancer.is_none() => {
            let place = context.key(KUBEADM);
            let diagnostic = Diagnostic::at(Code::M703, &place, "expected `cluster.loadBalancer` with `kubeadm`, found none")
                .help_copy("describe nginx on the control planes under `spec.cluster`", "loadBalancer: {port: 443}");
            let virtual_ip = "describe the virtual IP there as well, as `virtualIp`, and list its candidates in `source` and `target`";
            context.find(if has_candidates { diagnostic } else { diagnostic.help(virtual_ip) }.help(super::kubeadm_workers::HELP));
        }
        endpoint => {
            ends.into_iter().filter(|end| end.virtual_ip.is_empty()).for_each(|end| refuse_end_without_candidates(context, end));
            if let (Some(virtual_ip), Some(endpoint)) = (&cluster.virtual_ip, endpoint) {
                check_endpoint(context, endpoint, SocketAddr::new(virtual_ip.address.value.address, cluster.endpoint_port().get()));
            }
        }
    }
}

fn refuse_end_without_candidates(context: &mut Context<'_>, end: &Roles) {
    let place = context.key(&format!("/spec/{}", end.end.word()));
    let label = format!("expected candidates in `{}.virtualIp`, found none", end.end.word());
    let diagnostic = Diagnostic::at(Code::M703, &place, label).why(
        "the plan moves control planes behind an address that stays the same; without one, every kubelet would need a new server \
              address whenever a control plane moves.",
    );
    context.find(diagnostic.help("list the control planes that are candidates for the virtual IP"));
}

/// Whether the cluster is reached at one of its machines. A name may lead anywhere.
fn leads_to_a_machine(endpoint: &str, machines: &Machines) -> bool {
    let host = endpoint.parse::<SocketAddr>().map_or_else(|_| endpoint.parse::<IpAddr>().ok(), |address| Some(address.ip()));
    machines.values().any(|machine| Some(machine.address) == host)
}

fn refuse_another_balancer(context: &mut Context<'_>, endpoint: &str, api_server_port: Port) {
    let place = context.place(&format!("{CONFIGURATION}/controlPlaneEndpoint"));
    let label = format!(
        "expected `cluster.loadBalancer` and `cluster.virtualIp` to describe what is in front of the API, found only `{}`",
        endpoint.escape_debug()
    );
    let mut diagnostic = Diagnostic::at(Code::M710, &place, label).why(
        "the plan reconfigures nginx on the control planes and keepalived when API servers change; it cannot reconfigure HAProxy, \
              kube-vip or a cloud load balancer.",
    );
    // Beside an API server, nginx has a port of its own.
    if let Some((host, port)) = endpoint.rsplit_once(':').filter(|(_, port)| *port != api_server_port.to_string()) {
        let address = host.trim_matches(['[', ']']).parse::<IpAddr>().map_or("10.200.20.241".to_owned(), |address| address.to_string());
        let prefix = if address.contains(':') { 64 } else { 24 };
        diagnostic = diagnostic.help_copy(
            "if the control planes run nginx and keepalived, describe them under `spec.cluster`, and list the candidates as `virtualIp` \
             of `source` and `target`",
            format!(
                "loadBalancer: {{port: {}}}\nvirtualIp: {{address: \"{address}/{prefix}\", interface: eth0, routerId: 241}}",
                port.escape_debug()
            ),
        );
    }
    context.find(diagnostic.help(
        "other load balancers are not supported yet: use kubeadm to join and reset one machine at a time, and keep each control plane \
         in the load balancer exactly as long as its API server runs",
    ).help(super::kubeadm_workers::HELP));
}

/// Whoever joins is sent to this address.
fn check_endpoint(context: &mut Context<'_>, endpoint: &str, wanted: SocketAddr) {
    let is_name = Kubeadm::name_in(endpoint).is_some() && endpoint.ends_with(&format!(":{}", wanted.port()));
    if endpoint != wanted.to_string() && !is_name {
        let label = format!("expected `{wanted}`, or a name with this port, found `{}`", endpoint.escape_debug());
        contradiction(context, "controlPlaneEndpoint", label, "first make the virtual IP the cluster's endpoint, as a separate change");
    }
}
