//! Machines that have failed, where roles come and go one by one: which the plan can remove, and whether anybody is left who serves.
//!
//! Does not know the steps, nor whether etcd has quorum; `verify` does.

use std::net::SocketAddr;

use super::context::{Context, Machines};
use super::topology::Roles;
use crate::diag::{Code, Diagnostic};
use crate::model::{Cluster, Distribution, JoinAddress, K3s, Machine, MachineName, MachineState, SecretReference, Systemd};
use crate::source::{Located, Place};

pub(super) fn check(context: &mut Context<'_>, cluster: &Cluster, machines: &Machines, [source, target]: [&Roles; 2]) {
    for machine in machines.values().filter(|machine| machine.state == MachineState::Failed) {
        if target.has(&machine.name) {
            // One that is not reinstalled has been asked about already.
            if machine.is_installed_anew() && source.has(&machine.name) {
                refuse_rebuilt(context, machine);
            }
        } else if let (Distribution::Systemd(systemd), true) = (&cluster.distribution, is_among(&source.control_plane, machine)) {
            refuse_only_writer(context, systemd, machine);
        }
    }
    // The only control plane that writes has been asked about.
    if !cluster.distribution.facts().one_api_server_writes {
        check_somebody_serves(context, cluster, machines, source);
    }
}

fn is_among(roles: &[Located<MachineName>], machine: &Machine) -> bool {
    roles.iter().any(|role| role.value == machine.name)
}

fn unsupported(context: &Context<'_>, machine: &Machine, label: String) -> Diagnostic {
    Diagnostic::at(Code::M213, &context.place(&format!("/spec/machines/{}/state", machine.name)), label)
}

fn refuse_rebuilt(context: &mut Context<'_>, machine: &Machine) {
    let label = format!("expected `{}` to leave, because it has failed; found that it is reinstalled and stays", machine.name);
    let help = "remove it from `target`, and add it again with a second plan when it is reinstalled";
    context.find(unsupported(context, machine, label).help(help));
}

/// The hand-over could start with a machine that is off as well as with one that is stopped. But programs, flags and the list of nodes come from
/// the control plane that runs, and no controller has looked after the nodes since it failed.
fn refuse_only_writer(context: &mut Context<'_>, systemd: &Systemd, machine: &Machine) {
    let label = format!("expected the only control plane to be running, found that `{}` has failed", machine.name);
    let why = "the plan copies programs and flags from the running control plane, and checks every node with its API server. Without it nothing \
               can be compared before it is changed.";
    let port = systemd.api_server_port;
    let units = [&systemd.controller_manager, &systemd.scheduler].map(|component| component.unit.as_str()).join(" ");
    let commands = format!(
        "systemctl start {}\ncurl --fail http://127.0.0.1:{port}/healthz\nsystemctl start {units}    # when every node uses the new address",
        systemd.api_server.unit
    );
    let diagnostic = unsupported(context, machine, label).why(why).help_copy(
        "power it off permanently; install its programs and units on another machine, with `--etcd-servers` for the members that run; start them \
         there in this order, and list that machine in `source`",
        commands,
    );
    context.find(diagnostic);
}

/// Every step asks an API server, and whoever joins is sent to one.
pub(super) fn check_somebody_serves(context: &mut Context<'_>, cluster: &Cluster, machines: &Machines, source: &Roles) {
    let has_failed = |name: &MachineName| machines.get(name).is_some_and(|machine| machine.state == MachineState::Failed);
    let all_failed = |roles: &[Located<MachineName>]| !roles.is_empty() && roles.iter().all(|role| has_failed(&role.value));
    if all_failed(&source.control_plane) {
        return refuse_without_server(context, cluster, machines, source);
    }
    let Some(join) = source.join_address() else { return };
    match (&join.value, &cluster.distribution) {
        (JoinAddress::VirtualIp, _) if all_failed(&source.virtual_ip) => refuse_without_holder(context, &join.place),
        // k3s's agents know every server, and go on with the others.
        (JoinAddress::Machine(server), Distribution::Kubeadm(_)) if has_failed(server) => {
            refuse_silent_address(context, cluster, join, server)
        }
        (
            JoinAddress::Machine(_)
            | JoinAddress::VirtualIp
            | JoinAddress::OwnProxy
            | JoinAddress::LoadBalancer
            | JoinAddress::FormerEndpoint,
            _,
        ) => {}
    }
}

fn refuse_without_server(context: &mut Context<'_>, cluster: &Cluster, machines: &Machines, source: &Roles) {
    let label = "expected at least one control plane that is running, found that all of them have failed";
    let diagnostic = Diagnostic::at(Code::M121, &context.key("/spec/source/controlPlane"), label)
        .why("every step asks an API server, and new control planes get their certificates and their token from one that runs.");
    let members = source.etcd.iter().filter_map(|role| machines.get(&role.value));
    let running: Vec<&Machine> = members.filter(|machine| machine.state != MachineState::Failed).collect();
    let diagnostic = match &cluster.distribution {
        _ if running.is_empty() => diagnostic.help("every etcd member has failed as well: restore etcd from a snapshot first"),
        Distribution::K3s(k3s) => diagnostic.help_copy(
            "etcd still has the cluster: start one server by hand on another machine, with the other settings of the failed servers",
            server_over(cluster, k3s, &running),
        ),
        Distribution::Kubeadm(_) | Distribution::Kubean(_) | Distribution::Systemd(_) => diagnostic.help_copy(
            "etcd still has the cluster: restore /etc/kubernetes/pki from a backup on another machine, give that machine the virtual IP, and start \
             a control plane there with the cluster's own configuration",
            PHASES,
        ),
    };
    context.find(diagnostic.help("then list that machine in `source` instead of the failed ones, and compile again"));
}

const PHASES: &str = "kubeadm init phase certs all --config cluster-configuration.yaml
kubeadm init phase kubeconfig all --config cluster-configuration.yaml
kubeadm init phase control-plane all --config cluster-configuration.yaml
kubeadm init phase kubelet-start --config cluster-configuration.yaml";

/// A server of k3s over the members that run.
fn server_over(cluster: &Cluster, k3s: &K3s, running: &[&Machine]) -> String {
    let etcd = &cluster.etcd;
    let url = |machine: &&Machine| format!("{}://{}", etcd.scheme(), SocketAddr::new(machine.address, etcd.client_port.get()));
    let endpoints = running.iter().map(url).collect::<Vec<_>>().join(",");
    let token = match &k3s.token {
        SecretReference::File(path) => format!("--token-file={path}"),
        SecretReference::Environment(name) => format!("--token=\"${name}\""),
    };
    let files = etcd.tls.files_of("MACHINE").map_or(String::new(), |files| {
        let (ca, certificate, key) = (files.ca, files.client_certificate, files.client_key);
        format!(" --datastore-cafile={ca} --datastore-certfile={certificate} --datastore-keyfile={key}")
    });
    format!("k3s server --datastore-endpoint={endpoints}{files} {token}")
}

fn refuse_without_holder(context: &mut Context<'_>, place: &Place) {
    let label = "expected a candidate for the virtual IP that is running, found that all of them have failed";
    let diagnostic = Diagnostic::at(Code::M121, place, label)
        .why("nobody holds the address at which nodes reach the API, and the plan cannot prove how keepalived was configured.");
    context.find(diagnostic.help("start keepalived on a control plane that is running, and list it in `source.virtualIp`"));
}

/// A kubelet of kubeadm knows one address, and no other.
fn refuse_silent_address(context: &mut Context<'_>, cluster: &Cluster, join: &Located<JoinAddress>, server: &MachineName) {
    let label = format!("expected an address at which an API server responds, found that of `{server}`, which has failed");
    let mut diagnostic = Diagnostic::at(Code::M121, &join.place, label)
        .why("kubelets that use this address cannot report: their nodes become NotReady, and their pods are evicted after minutes.");
    if let Some(virtual_ip) = &cluster.virtual_ip {
        let url = SocketAddr::new(virtual_ip.address.value.address, cluster.endpoint_port().get());
        diagnostic = diagnostic.help_copy(
            "on every node whose kubelet uses it, point the kubelet at the virtual IP",
            format!("sed -i 's#server: .*#server: https://{url}#' /etc/kubernetes/kubelet.conf\nsystemctl restart kubelet"),
        );
    }
    context.find(diagnostic.help_copy("when all nodes are Ready, say so in `source`", "joinAddress: virtualIp"));
}
