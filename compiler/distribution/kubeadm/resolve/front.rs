//! Who answers at the endpoint of a kubeadm cluster, and whether that can follow the control planes.
//!
//! Does not know the rest of the cluster's own configuration.

use std::net::{IpAddr, SocketAddr};

use super::{KUBEADM, endpoint};
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubeadm::model::{Front, KubeVip, Kubeadm};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::etcd_pods::WORKERS_ONLY_HELP;
use crate::model::resolve::topology::Roles;
use crate::model::{Cluster, Endpoint, Host, MachineName, MachineState, Port, VirtualIp};
use crate::source::Located;
use crate::spec::v1alpha1 as spec;

pub(super) const NEW_ENDPOINT: &str = "target: {controlPlaneEndpoint: \"api.example.org:6443\"}";

pub(super) fn resolve(
    context: &mut Context<'_>,
    written: &spec::Kubeadm,
    endpoint: Option<&Endpoint>,
    machines: &Machines,
) -> Option<Front> {
    let spec::Spec { cluster, source, .. } = &context.document.migration.spec;
    if let Some(written) = &written.kube_vip {
        return kube_vip(context, written).map(Front::KubeVip);
    }
    if cluster.virtual_ip.is_some() || cluster.load_balancer.is_some() {
        return Some(Front::Keepalived);
    }
    if super::endpoint::moving(context).is_some() {
        return Some(Front::Moving { is_configured: super::endpoint::written(context).is_some() });
    }
    let mut servers = source.control_plane.iter().filter_map(|name| machines.get(&MachineName::parse(&name.0).ok()?));
    let is_direct = endpoint.is_none_or(|at| at.port.get() == written.api_server_port && servers.any(|machine| at.is_at(machine)));
    Some(if is_direct { Front::ApiServer } else { Front::Unmanaged })
}

fn kube_vip(context: &mut Context<'_>, written: &spec::KubeVip) -> Option<KubeVip> {
    let manifest = |text: &str| crate::model::resolve::endpoint_pods::parse_manifest(text, "vip");
    let address =
        context.parse_address(&format!("{KUBEADM}/kubeVip/address"), &written.address.0, crate::model::resolve::addresses::parse_address);
    let manifest = context.parse(&format!("{KUBEADM}/kubeVip/manifest"), &written.manifest.0, manifest);
    Some(KubeVip { address: address?, manifest: manifest? })
}

pub(super) fn check(context: &mut Context<'_>, cluster: &Cluster, kubeadm: &Kubeadm, machines: &Machines, ends: [&Roles; 2]) {
    check_join_addresses(context, kubeadm);
    if lacks_an_endpoint(context, kubeadm, machines, ends) && !context.changes_addresses_in_place() {
        let label = "expected a `controlPlaneEndpoint` in front of the control planes, found none";
        let diagnostic = Diagnostic::at(Code::M703, &context.key(KUBEADM), label)
            .why("kubeadm lets no control plane join without an endpoint, and clients of a single API server lose the API with it.")
            .help_copy(
                "let the plan give the cluster one first, under `kubeadm`: a DNS name, a load balancer or a virtual IP",
                NEW_ENDPOINT,
            );
        return context.find(diagnostic);
    }
    match &kubeadm.front {
        Front::ApiServer | Front::Moving { .. } => {}
        Front::Unmanaged => refuse_local_proxy(context, kubeadm),
        Front::KubeVip(kube_vip) => {
            check_kube_vip(context, cluster, kube_vip, machines);
            check_leads_to(context, kubeadm, kube_vip.address, kubeadm.api_server_port);
        }
        Front::Keepalived => {
            check_candidates(context, cluster, kubeadm, machines, ends);
            if let Some(virtual_ip) = &cluster.virtual_ip {
                check_leads_to(context, kubeadm, virtual_ip.address.value.address, cluster.endpoint_port());
                check_clients_follow(context, kubeadm, virtual_ip, machines, ends);
            }
        }
    }
}

fn lacks_an_endpoint(context: &Context<'_>, kubeadm: &Kubeadm, machines: &Machines, [source, target]: [&Roles; 2]) -> bool {
    let names = |roles: &[Located<MachineName>]| roles.iter().map(|role| role.value.clone()).collect::<std::collections::BTreeSet<_>>();
    let is_rebuilt = |role: &Located<MachineName>| machines.get(&role.value).is_some_and(|machine| machine.is_rebuilt());
    let servers_change = names(&source.control_plane) != names(&target.control_plane)
        || source.control_plane.iter().any(is_rebuilt)
        || context.document.has("/spec/temporary/controlPlane/0");
    match kubeadm.front {
        Front::ApiServer => servers_change && kubeadm.endpoint.is_none(),
        Front::Moving { .. } => false,
        Front::Keepalived => kubeadm.endpoint.is_none() && kubeadm.is_stacked,
        Front::KubeVip(_) | Front::Unmanaged => kubeadm.endpoint.is_none(),
    }
}

fn check_join_addresses(context: &mut Context<'_>, kubeadm: &Kubeadm) {
    let written = ["/spec/source/joinAddress", "/spec/target/joinAddress"].into_iter().find(|pointer| context.document.has(pointer));
    if let Some(pointer) =
        written.filter(|_| kubeadm.is_stacked || kubeadm.change.is_some() || matches!(kubeadm.front, Front::Moving { .. }))
    {
        let diagnostic = Diagnostic::at(Code::M714, &context.key(pointer), "expected `controlPlaneEndpoint` alone, found `joinAddress`");
        let help = "remove the key; to point every client at an endpoint, also at today's, write it under `kubeadm`";
        context.find(diagnostic.help_copy(help, NEW_ENDPOINT));
    }
}

/// A virtual IP can be new only as the new endpoint, and is needed before any control plane joins.
fn check_candidates(context: &mut Context<'_>, cluster: &Cluster, kubeadm: &Kubeadm, machines: &Machines, [source, target]: [&Roles; 2]) {
    let is_new = source.virtual_ip.is_empty() && kubeadm.former_endpoint().is_some();
    for end in [source, target].into_iter().skip(usize::from(is_new)).filter(|end| end.virtual_ip.is_empty()) {
        let label = format!("expected candidates in `{}.virtualIp`, found none", end.end.word());
        let diagnostic = Diagnostic::at(Code::M703, &context.key(&format!("/spec/{}", end.end.word())), label)
            .help("list the machines on which keepalived runs, and describe it as `cluster.virtualIp`");
        context.find(diagnostic.help_copy("if the virtual IP is new, write it or its name under `kubeadm`", NEW_ENDPOINT));
    }
    let has_own_machines = cluster.balancer.as_ref().is_some_and(|balancer| balancer.has_own_machines);
    let Some(network) = cluster.virtual_ip.as_ref().filter(|_| is_new && !has_own_machines).map(|virtual_ip| &virtual_ip.address) else {
        return;
    };
    let mut servers = source.control_plane.iter().filter_map(|role| machines.get(&role.value));
    if !servers.any(|machine| machine.state == MachineState::Running && network.value.contains(machine.address)) {
        let label = "expected a running control plane in the network of a new virtual IP, found none";
        let diagnostic = Diagnostic::at(Code::M716, &network.place, label).why("new control planes join through the virtual IP.");
        context.find(diagnostic.help("move a control plane into that network with one plan, and start the virtual IP with a second"));
    }
}

/// Clients that have a name of the virtual IP must be reconnected when that moves. They may be already, if it has a candidate in the new network.
fn check_clients_follow(
    context: &mut Context<'_>,
    kubeadm: &Kubeadm,
    virtual_ip: &VirtualIp,
    machines: &Machines,
    [source, _]: [&Roles; 2],
) {
    let mut candidates = source.virtual_ip.iter().filter_map(|role| machines.get(&role.value));
    let has_begun = candidates.any(|machine| virtual_ip.address.value.contains(machine.address));
    let is_forgotten = virtual_ip.former.is_some() && kubeadm.former_endpoint().is_none() && !has_begun;
    if let Some(endpoint) = kubeadm.endpoint.as_ref().filter(|endpoint| is_forgotten && endpoint.name().is_some()) {
        let label = "expected `target.controlPlaneEndpoint` for a virtual IP that moves, found none";
        let help = "write it under `kubeadm`, also if the name stays: the plan then waits for DNS, and reconnects the clients";
        let diagnostic = Diagnostic::at(Code::M413, &virtual_ip.address.place, label);
        context.find(diagnostic.help_copy(help, format!("target: {{controlPlaneEndpoint: \"{endpoint}\"}}")));
    }
}

fn check_kube_vip(context: &mut Context<'_>, cluster: &Cluster, kube_vip: &KubeVip, machines: &Machines) {
    let place = context.place(&format!("{KUBEADM}/kubeVip/address"));
    crate::model::resolve::addresses::check_usable(context, &place, kube_vip.address);
    if let Some(machine) = machines.values().find(|machine| machine.has_address(kube_vip.address)) {
        let label = format!("expected an address that does not belong to a machine, found that of `{}`", machine.name);
        context.find(Diagnostic::at(Code::M404, &place, label));
    }
    if cluster.virtual_ip.is_some() || cluster.balancer.is_some() {
        let label = "expected kube-vip alone, found `cluster.virtualIp` or `cluster.loadBalancer` as well";
        context.find(Diagnostic::at(Code::M710, &place, label).help("describe only what answers at the endpoint of the target"));
    }
}

fn refuse_local_proxy(context: &mut Context<'_>, kubeadm: &Kubeadm) {
    let is_local = kubeadm.endpoint.as_ref().is_some_and(|endpoint| Host::of(&endpoint.host).is_loopback());
    if let Some((text, place)) = endpoint::written(context).filter(|_| is_local) {
        let diagnostic = Diagnostic::at(Code::M710, &place, format!("expected one address for all nodes, found `{text}`"))
            .why("every node has a proxy of its own, whose list of API servers the plan can neither change nor check.")
            .help_copy("give the cluster another endpoint under `kubeadm`", NEW_ENDPOINT);
        context.find(diagnostic.help(WORKERS_ONLY_HELP));
    }
}

/// Whoever joins is sent to the endpoint. A name may lead anywhere: a step checks where.
fn check_leads_to(context: &mut Context<'_>, kubeadm: &Kubeadm, address: IpAddr, port: Port) {
    let (Some(endpoint), Some((text, place))) = (&kubeadm.endpoint, endpoint::written(context)) else { return };
    if endpoint.port == port && (endpoint.name().is_some() || Host::of(&endpoint.host) == Host::Address(address)) {
        return;
    }
    let wanted = SocketAddr::new(address, port.get());
    let diagnostic = Diagnostic::at(Code::M702, &place, format!("expected `{wanted}`, or a name with this port, found `{text}`"));
    context.find(if kubeadm.former_endpoint().is_some() {
        diagnostic.why("the plan does not change the address or port of a keepalived, load balancer or kube-vip that runs: its clients would lose the API at once.")
            .help("bring the new address up beside the old one, and describe the new one in the spec, or neither; take the old one away after the plan")
    } else {
        diagnostic.help("if nginx or HAProxy listens at that port, describe it as `cluster.loadBalancer`")
            .help_copy("or let the plan change the endpoint, under `kubeadm`", format!("target: {{controlPlaneEndpoint: \"{wanted}\"}}"))
    });
}
