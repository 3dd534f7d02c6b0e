//! Which machines can leave and join again: with an external etcd, and where they are the only control plane or member.

use super::context::Context;
use super::rules::Resolved;
use super::topology::Roles;
use crate::diag::{Code, Diagnostic};
use crate::model::{Datastore, EtcdApi, EtcdProcess, Machine, MachineName, MachineState, Membership};
use crate::source::Located;

pub(super) const LIMITS: &str = "with an external etcd, a machine can leave and join again only as a node or a member, with the roles that it \
                                 had, and a member only under systemd with the v3 API. Binaries under systemd support neither.";

fn has_external_etcd(resolved: &Resolved<'_>) -> bool {
    let architecture = &resolved.cluster.architecture;
    architecture.datastore == Datastore::ExternalEtcd
        && architecture.membership() == Membership::Separate
        && !architecture.has_single_api_server()
}

fn members_can_return(resolved: &Resolved<'_>) -> bool {
    let etcd = &resolved.cluster.etcd;
    matches!(etcd.process, EtcdProcess::Service) && etcd.api == EtcdApi::V3
}

/// Whether etcd is external, and this machine can join after it, or its predecessor, has left.
pub(super) fn is_supported(resolved: &Resolved<'_>, machine: &Machine) -> bool {
    let roles = |end: &Roles, name: &MachineName| {
        [&end.control_plane, &end.workers, &end.etcd].map(|list| list.iter().any(|entry| entry.value == *name))
    };
    let before @ [_, _, is_member] = roles(resolved.source, machine.predecessor.as_ref().unwrap_or(&machine.name));
    let keeps_its_roles = before.contains(&true) && before == roles(resolved.target, &machine.name);
    has_external_etcd(resolved) && keeps_its_roles && (!is_member || members_can_return(resolved))
}

/// The same for all temporary machines.
pub(super) fn supports_temporary(resolved: &Resolved<'_>) -> bool {
    has_external_etcd(resolved) && (resolved.temporary.etcd.is_empty() || members_can_return(resolved))
}

/// The steps that clean a node up before it joins again do not keep or reset an external etcd member, nor an installer's keepalived.
pub(super) fn check_without_reinstallation(context: &mut Context<'_>, resolved: &Resolved<'_>) {
    let Resolved { cluster, machines, source, target, .. } = *resolved;
    let has = |list: &[Located<MachineName>], machine: &Machine| list.iter().any(|entry| entry.value == machine.name);
    let is_external = cluster.architecture.membership() != Membership::Stacked;
    let is_member = |machine: &Machine| is_external && (has(&source.etcd, machine) || has(&target.etcd, machine));
    for machine in machines.values().filter(|machine| source.has(&machine.name) && target.has(&machine.name)) {
        let is_node = |end: &Roles| has(&end.control_plane, machine) || has(&end.workers, machine);
        let is_plain = || is_node(source) && !is_member(machine) && !cluster.architecture.virtual_ip_comes_with_servers();
        if machine.is_reset_after_failure() && (cluster.architecture.has_single_api_server() || !is_plain()) {
            let label = format!("expected a node that the plan can reset with all its roles, found `{}`", machine.name);
            let diagnostic = Diagnostic::at(Code::M213, &context.place(&format!("/spec/machines/{}/leftovers", machine.name)), label);
            let why =
                "the plan resets no member of an external etcd or of an installer, no server of ocboot, and no node with plain binaries.";
            context.find(diagnostic.why(why).help("set `os` to the operating system with which it is reinstalled, or replace it"));
        }
        let changes_role = has(&source.control_plane, machine) != has(&target.control_plane, machine) && is_node(source) && is_node(target);
        if changes_role && is_member(machine) && cluster.architecture.nodes_have_passwords() && context.profile.allows_role_changes {
            let label = format!("expected `{}` to keep its role while it is an etcd member, found another", machine.name);
            let diagnostic = Diagnostic::at(Code::M104, &target.place_of(&machine.name), label)
                .why("the node is uninstalled before it joins in the other role, and the clean-up would remove the member too.");
            context.find(diagnostic.help("write one migration that removes it, and a second one that adds it in its new role"));
        }
    }
}

/// The API needs another control plane while the only one is away, and the cluster's data another etcd member.
pub(super) fn check_has_spare(context: &mut Context<'_>, resolved: &Resolved<'_>) {
    let Resolved { cluster, source, target, temporary, .. } = *resolved;
    let server = only_and_away(resolved, [&source.control_plane, &target.control_plane, &temporary.control_plane]);
    let lists_members = cluster.architecture.membership() != Membership::Stacked;
    let member = only_and_away(resolved, [&source.etcd, &target.etcd, &temporary.etcd]).filter(|_| lists_members);
    let (entry, role, held, lists) = match (server, member) {
        (Some(server), Some(_)) => (server, "control plane", "etcd and the API", "controlPlane: [spare], etcd: [spare]"),
        (Some(server), None) => {
            (server, "control plane", if lists_members { "the API" } else { "etcd and the API" }, "controlPlane: [spare]")
        }
        (None, Some(member)) => (member, "etcd member", "etcd", "etcd: [spare]"),
        (None, None) => return,
    };
    let label = format!("expected a second {role} while `{}` is out of the cluster, found none", entry.value);
    let help = format!("declare a spare machine, such as a small VM, and let it hold {held} meanwhile");
    let diagnostic = Diagnostic::at(Code::M126, &entry.place, label).help_copy(help, format!("temporary: {{{lists}}}"));
    let moves = !lists_members && resolved.machines.get(&entry.value).is_some_and(|machine| machine.new_address.is_some());
    let in_place = moves.then(|| format!("no spare is needed if {}", super::in_place::CONDITION));
    context.find(in_place.into_iter().fold(diagnostic, Diagnostic::help));
}

/// The machine, if it alone has a role at both ends and meanwhile, and leaves to be rebuilt.
fn only_and_away<'r>(resolved: &Resolved<'_>, lists: [&'r [Located<MachineName>]; 3]) -> Option<&'r Located<MachineName>> {
    let [[before], [after], []] = lists else { return None };
    let machine = resolved.machines.get(&before.value).filter(|machine| machine.state == MachineState::Running)?;
    let is_away = machine.is_rebuilt() && after.value == machine.name || machine.successor.as_ref() == Some(&after.value);
    is_away.then_some(before)
}
