//! Machines that have failed, where roles come and go one by one: which the plan can remove, and whether anybody is left who serves.
//!
//! Does not know the steps, nor whether etcd has quorum; `verify` does.

use std::net::SocketAddr;

use super::context::Context;
use super::rules::{Resolved, Rules};
use crate::diag::{Code, Diagnostic};
use crate::model::{Cluster, JoinAddress, Machine, MachineName, MachineState};
use crate::source::{Located, Place};

pub fn check(context: &mut Context<'_>, distribution: &impl Rules, resolved: &Resolved<'_>) {
    let Resolved { cluster, machines, source, target, .. } = *resolved;
    // `changes::check` reports a failed machine that stays without a reinstallation.
    for machine in machines.values().filter(|machine| machine.state == MachineState::Failed && machine.is_installed_anew()) {
        if source.has(&machine.name) && target.has(&machine.name) && !super::returning::is_supported(resolved, machine) {
            refuse_rebuilt(context, machine);
        }
    }
    // A distribution with a single API server reports its failure itself.
    if !cluster.architecture.has_single_api_server() {
        check_api_is_available(context, distribution, resolved);
    }
}

pub fn unsupported(context: &Context<'_>, machine: &Machine, label: String) -> Diagnostic {
    Diagnostic::at(Code::M213, &context.place(&format!("/spec/machines/{}/state", machine.name)), label)
}

fn refuse_rebuilt(context: &mut Context<'_>, machine: &Machine) {
    let label = format!("expected `{}` to leave, because it has failed; found that it is reinstalled and stays", machine.name);
    let help = "remove it from `target`, and add it again with a second plan when it is reinstalled";
    context.find(unsupported(context, machine, label).why(super::returning::LIMITS).help(help));
}

/// Every step asks an API server, and whoever joins is sent to one.
pub fn check_api_is_available(context: &mut Context<'_>, distribution: &impl Rules, resolved: &Resolved<'_>) {
    let Resolved { cluster, machines, source, .. } = *resolved;
    let has_failed = |name: &MachineName| machines.get(name).is_some_and(|machine| machine.state == MachineState::Failed);
    let all_failed = |roles: &[Located<MachineName>]| !roles.is_empty() && roles.iter().all(|role| has_failed(&role.value));
    if all_failed(&source.control_plane) {
        return refuse_without_server(context, distribution, resolved);
    }
    let Some(join) = source.join_address() else { return };
    let is_only_address = cluster.architecture.control_planes_use_endpoint() && !cluster.architecture.endpoint_moves();
    match &join.value {
        JoinAddress::VirtualIp if all_failed(&source.virtual_ip) => refuse_without_holder(context, &join.place),
        // With other installers, each node has the addresses of all servers and uses the remaining ones.
        JoinAddress::Machine(server) if is_only_address && has_failed(server) => refuse_silent_address(context, cluster, join, server),
        JoinAddress::Machine(_)
        | JoinAddress::VirtualIp
        | JoinAddress::OwnProxy
        | JoinAddress::LoadBalancer
        | JoinAddress::FormerEndpoint => {}
    }
}

fn refuse_without_server(context: &mut Context<'_>, distribution: &impl Rules, resolved: &Resolved<'_>) {
    let Resolved { cluster, machines, source, .. } = *resolved;
    let label = "expected at least one control plane that is running, found that all of them have failed";
    let diagnostic = Diagnostic::at(Code::M121, &context.key("/spec/source/controlPlane"), label)
        .why("every step asks an API server, and new control planes get their certificates and their token from one that runs.");
    let members = source.etcd.iter().filter_map(|role| machines.get(&role.value));
    let running: Vec<&Machine> = members.filter(|machine| machine.state != MachineState::Failed).collect();
    let diagnostic = match distribution.first_server_command(cluster, &running) {
        _ if running.is_empty() => diagnostic.help("every etcd member has failed as well: restore etcd from a snapshot first"),
        Some(command) => diagnostic.help_copy(
            "etcd still has the cluster: start one server by hand on another machine, with the other settings of the failed servers",
            command,
        ),
        None => diagnostic.help_copy(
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
