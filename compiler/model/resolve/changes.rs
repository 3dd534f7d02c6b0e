//! Machines that help out, are rebuilt, or have failed: what a spec may say of them, and for which distributions.
//!
//! Does not know when they join and leave; `plan` does.

use std::collections::{BTreeMap, BTreeSet};

use super::context::{Context, Machines};
use super::rules::{Resolved, Rules};
use super::topology::{End, Roles, list};
use super::{failed, operating_systems, returning, stacked_etcd};
use crate::diag::{Code, Diagnostic};
use crate::model::{Leftovers, Machine, MachineName, MachineState, Membership, Temporary};
use crate::source::{Place, Span};

const TEMPORARY: &str = "temporary";

pub fn resolve(context: &mut Context<'_>, machines: &Machines) -> Temporary {
    let Some(written) = &context.document.migration.spec.temporary else { return Temporary::default() };
    let control_plane = list(context, TEMPORARY, "controlPlane", &written.control_plane, machines);
    let listed = list(context, TEMPORARY, "etcd", &written.etcd, machines);
    let temporary = Temporary {
        etcd: stacked_etcd::members(context, TEMPORARY, &control_plane, listed),
        workers: list(context, TEMPORARY, "workers", &written.workers, machines),
        control_plane,
    };
    super::topology::check_one_node_role(context, &temporary.control_plane, &temporary.workers);
    temporary
}

/// What needs both ends: a temporary machine has no role at either, and what has failed does not join.
pub fn check(context: &mut Context<'_>, machines: &Machines, ends: [&Roles; 2], temporary: &Temporary) {
    let mut helpers: BTreeMap<&MachineName, &Place> = BTreeMap::new();
    for role in temporary.roles() {
        helpers.entry(&role.value).or_insert(&role.place);
        let Some(end) = ends.into_iter().find(|end| end.has(&role.value)) else { continue };
        let word = end.end.word();
        let label =
            format!("expected a machine without a role in `source` and `target`, found `{}`, which has one at the {word}", role.value);
        let diagnostic = Diagnostic::at(Code::M110, &role.place, label)
            .related(end.place_of(&role.value).span, format!("it has a role at the {word} here"))
            .why("a temporary machine joins first and leaves last, so it is not part of the cluster before and after the migration.");
        context.find(diagnostic.help("remove it from one of the lists"));
    }
    let [source, target] = ends;
    for machine in machines.values().filter(|machine| machine.state == MachineState::Failed) {
        let is_rebuilt = (machine.is_installed_anew() || machine.is_reset_after_failure()) && source.has(&machine.name);
        let helps = helpers.get(&machine.name).map(|place| (*place).clone());
        let joins = target.has(&machine.name).then(|| target.place_of(&machine.name));
        if let Some(role) = helps.or(joins).filter(|_| !is_rebuilt) {
            report_failed(context, machine, &role);
        }
    }
}

fn report_failed(context: &mut Context<'_>, machine: &Machine, role: &Place) {
    let place = context.place(&format!("/spec/machines/{}/state", machine.name));
    let label = format!("expected `{}` to leave or to be rebuilt, because it has failed; found that it stays or joins", machine.name);
    let diagnostic = Diagnostic::at(Code::M111, &place, label)
        .related(role.span, "it has a role here")
        .why("a failed machine does not respond: no step can add it, and if it stays, the cluster remains degraded.");
    let diagnostic = diagnostic.help("remove it from the list, or set `os` to the operating system with which it is reinstalled");
    context
        .find(diagnostic.help_copy("if only its node has failed, and the machine responds to ssh, let it join again", "leftovers: remove"));
}

/// What is left on a machine is removed only where the plan installs it itself.
fn check_leftovers(context: &mut Context<'_>, machines: &Machines) {
    for machine in machines.values().filter(|machine| machine.leftovers == Leftovers::Remove && !machine.is_reset_after_failure()) {
        let place = context.place(&format!("/spec/machines/{}/leftovers", machine.name));
        let label = format!("expected no `leftovers: remove` for `{}`, found it", machine.name);
        let diagnostic = Diagnostic::at(Code::M213, &place, label)
            .why("with this distribution the plan does not clean a machine before it joins, and stops if it finds leftovers.");
        context.find(diagnostic.help("remove the line, and clean or reinstall the machine before it joins"));
    }
}

/// Refuses the changes of machines that the planner does not support for this cluster.
pub fn check_supported(context: &mut Context<'_>, distribution: &impl Rules, resolved: &Resolved<'_>) {
    let Resolved { cluster, machines, source, target, temporary } = *resolved;
    super::addresses::check_supported(context, resolved);
    check_only_for_kubeadm(context, resolved);
    returning::check_without_reinstallation(context, resolved);
    if !cluster.architecture.has_single_api_server() && !context.changes_addresses_in_place() {
        returning::check_has_spare(context, resolved);
    }
    match cluster.architecture.membership() {
        Membership::Inventory => return check_leftovers(context, machines),
        Membership::Stacked => return check_stacked(context, distribution, resolved),
        Membership::Separate => {}
    }
    failed::check(context, distribution, resolved);
    let mut found: Vec<(Place, String)> = Vec::new();
    if temporary.roles().next().is_some() && !returning::supports_temporary(resolved) {
        found.push((context.key("/spec/temporary"), "expected no temporary machines, found some".into()));
    }
    for machine in machines.values().filter(|machine| !returning::is_supported(resolved, machine)) {
        if let (Some(was), Some(becomes)) = (&machine.os.source, &machine.os.target)
            && was != becomes
            && source.has(&machine.name)
            && target.has(&machine.name)
        {
            let place = operating_systems::place(context, &machine.name, End::Target);
            found.push((place, format!("expected `{}` to keep {was}, found {becomes}", machine.name)));
        } else if machine.reinstall && machine.state == MachineState::Running && machine.os.source.is_some() && machine.is_installed_anew()
        {
            let place = context.place(&format!("/spec/machines/{}/reinstall", machine.name));
            found.push((place, format!("expected `{}` to keep its installation, found that it is reinstalled", machine.name)));
        }
    }
    let mut reported: BTreeSet<Span> = BTreeSet::new();
    for (place, label) in found.into_iter().filter(|(place, _)| reported.insert(place.span)) {
        context.find(Diagnostic::at(Code::M213, &place, label).why(returning::LIMITS).help("add another machine, and let this one leave"));
    }
}

/// Another network for the virtual IP, and another container runtime, need a plan that configures each kubelet itself.
fn check_only_for_kubeadm(context: &mut Context<'_>, resolved: &Resolved<'_>) {
    let architecture = &resolved.cluster.architecture;
    if architecture.membership() == Membership::Stacked && architecture.control_planes_use_endpoint() {
        return;
    }
    let why = "this needs `kubeadm` with stacked etcd.";
    if let Some(virtual_ip) = resolved.cluster.virtual_ip.as_ref().filter(|virtual_ip| virtual_ip.former.is_some()) {
        let diagnostic =
            Diagnostic::at(Code::M213, &virtual_ip.address.place, "expected the virtual IP to keep its address, found another");
        context.find(diagnostic.why(why).help("keep its candidates in their network, or put a load balancer of your own in front"));
    }
    if let Some(sockets) = resolved.machines.values().find_map(|machine| machine.cri_socket.as_ref()) {
        let diagnostic = Diagnostic::at(Code::M213, &sockets.place, "expected no `criSocket` for a machine, found one");
        context.find(diagnostic.why(why).help("replace or reinstall the machines, and configure the runtime as for new ones"));
    }
}

fn check_stacked(context: &mut Context<'_>, distribution: &impl Rules, resolved: &Resolved<'_>) {
    let Resolved { cluster, machines, source, target, .. } = *resolved;
    if cluster.architecture.control_planes_use_endpoint() {
        failed::check_api_is_available(context, distribution, resolved);
    }

    let has_own_machines = cluster.balancer.as_ref().is_some_and(|balancer| balancer.has_own_machines);
    let staying = source.virtual_ip.iter().filter(|role| has_own_machines && target.has(&role.value));
    for machine in staying.filter_map(|role| machines.get(&role.value)).filter(|machine| machine.is_installed_anew()) {
        let label = format!("expected the load balancer `{}` to keep its operating system, found that it is reinstalled", machine.name);
        let diagnostic = Diagnostic::at(Code::M213, &operating_systems::place(context, &machine.name, End::Target), label);
        context.find(diagnostic.help("write its own `os` under the machine; or add another machine, and let this one leave"));
    }
}
