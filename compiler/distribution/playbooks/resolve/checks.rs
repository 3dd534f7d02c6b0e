//! Checks of both topologies: groups that kubespray accepts, and members that it can distinguish.
//!
//! Does not know the steps of a plan, nor operating systems; `systems` does.

use std::collections::BTreeSet;

use indexmap::IndexSet;

use super::{Section, systems};
use crate::diag::{Code, Diagnostic};
use crate::distribution::playbooks::installation::{EtcdDeployment, Installation};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::rules::Resolved;
use crate::model::resolve::topology::Roles;
use crate::model::{Machine, MachineName, MachineState, Release, Temporary};
use crate::source::{Located, Place};

/// More members than any etcd has; a longer list is a slip that is reported elsewhere.
const MOST_MEMBERS: usize = 100;

/// Everything that the checks look at.
pub struct Subject<'a> {
    pub installation: &'a Installation,
    section: Section,
    pub machines: &'a Machines,
    source: &'a Roles,
    target: &'a Roles,
    temporary: &'a Temporary,
    helpers: BTreeSet<&'a MachineName>,
}

impl<'a> Subject<'a> {
    pub fn new(installation: &'a Installation, section: Section, resolved: &Resolved<'a>) -> Self {
        let Resolved { machines, source, target, temporary, .. } = *resolved;
        let helpers = temporary.roles().map(|role| &role.value).collect();
        Self { installation, section, machines, source, target, temporary, helpers }
    }

    /// Whether the machine is installed by the plan: new, temporary, or rebuilt.
    pub fn is_installed(&self, machine: &Machine) -> bool {
        let joins = self.target.has(&machine.name) && (!self.source.has(&machine.name) || self.leaves(machine));
        joins || self.helpers.contains(&machine.name)
    }

    /// A machine that runs only etcd and is removed, with the place of its role.
    pub fn removed_etcd_host(&self) -> Option<(&'a Machine, &'a Place)> {
        self.machines.values().find_map(|machine| Some((machine, self.removed_etcd_role(machine)?)))
    }

    /// The place of a machine's role as a member of etcd, if it has no other role and is removed: for good, or to be rebuilt.
    fn removed_etcd_role(&self, machine: &Machine) -> Option<&'a Place> {
        let of_temporary = [&self.temporary.control_plane, &self.temporary.workers, &self.temporary.etcd];
        let of_source = [&self.source.control_plane, &self.source.workers, &self.source.etcd];
        let is_removed = self.source.has(&machine.name) && self.leaves(machine);
        let of_both = [of_temporary].into_iter().chain(is_removed.then_some(of_source));
        of_both.into_iter().find_map(|[control_plane, workers, etcd]| {
            let is_node = control_plane.iter().chain(workers).any(|role| role.value == machine.name);
            let member = etcd.iter().find(|role| role.value == machine.name).filter(|_| !is_node);
            member.map(|role| &role.place)
        })
    }

    /// Whether the machine leaves the cluster at some moment, for good or not.
    fn leaves(&self, machine: &Machine) -> bool {
        let stays = self.source.has(&machine.name) && self.target.has(&machine.name);
        let has = |roles: &[Located<MachineName>]| roles.iter().any(|role| role.value == machine.name);
        let [before, after] = [self.source, self.target].map(|end| has(&end.control_plane));
        let changes_node_role = before != after && has(if before { &self.target.workers } else { &self.source.workers });
        !stays || machine.is_rebuilt() || changes_node_role
    }
}

pub fn check(context: &mut Context<'_>, subject: &Subject<'_>) {
    for roles in [subject.source, subject.target] {
        check_groups(context, subject, roles);
    }
    if subject.installation.etcd_deployment == EtcdDeployment::Kubeadm {
        let temporary = context.key("/spec/temporary/etcd");
        check_stacked(context, subject.section, "temporary", &temporary, &subject.temporary.control_plane, &subject.temporary.etcd);
    }
    check_roles_stay(context, subject);
    check_addresses(context, subject);
    systems::check_names(context, subject);
}

fn check_groups(context: &mut Context<'_>, subject: &Subject<'_>, roles: &Roles) {
    let end = roles.end.word();
    let etcd = context.key(&format!("/spec/{end}/etcd"));
    // An earlier plan may have ended between two changes of the members, or in a recovery that has removed the failed ones.
    let is_unsettled = context.document.migration.spec.unsettled;
    if subject.installation.etcd_deployment == EtcdDeployment::Kubeadm {
        let has_failed = |name: &MachineName| subject.machines.get(name).is_some_and(|machine| machine.state == MachineState::Failed);
        let is_lost = |name: &MachineName| is_unsettled && has_failed(name) && roles.etcd.iter().all(|member| member.value != *name);
        let servers: Vec<_> = roles.control_plane.iter().filter(|role| !is_lost(&role.value)).cloned().collect();
        check_stacked(context, subject.section, end, &etcd, &servers, &roles.etcd);
    }
    if roles.etcd.len().is_multiple_of(2) && !roles.etcd.is_empty() && !is_unsettled {
        let label = format!("expected an odd number of machines in `{end}.etcd`, found {}", roles.etcd.len());
        let diagnostic = Diagnostic::at(Code::M611, &etcd, label)
            .why("kubespray stops at an even number, which tolerates no more failures than one member less.");
        context.find(diagnostic.help("list one machine more or one less"));
    }
    if roles.workers.is_empty() && !subject.installation.control_plane_takes_pods && !roles.control_plane.is_empty() {
        let place = context.key(&format!("/spec/{end}/workers"));
        let label = format!("expected machines in `{end}.workers`, because control planes are not schedulable; found none");
        let diagnostic = Diagnostic::at(Code::M613, &place, label).why(
            "the group `kube_node` would be empty: kubespray before v2.26.0 stops at that, and with later releases no pod can be \
             scheduled.",
        );
        context.find(match subject.section.takes_pods {
            Some(key) => diagnostic.help_copy("list workers, or make the control planes schedulable", key),
            None => diagnostic.help("list workers, or add all control planes to `kube_node` with kubespray first"),
        });
    }
}

/// kubeadm runs a member on each control plane, and nowhere else.
fn check_stacked(
    context: &mut Context<'_>,
    section: Section,
    holder: &str,
    place: &Place,
    control_plane: &[Located<MachineName>],
    etcd: &[Located<MachineName>],
) {
    let names = |roles: &[Located<MachineName>]| roles.iter().map(|role| role.value.clone()).collect::<BTreeSet<_>>();
    let (expected, found) = (names(control_plane), names(etcd));
    if expected == found {
        return;
    }
    let listed = |names: &BTreeSet<MachineName>| names.iter().take(9).map(MachineName::as_str).collect::<Vec<_>>().join(", ");
    let label = format!("expected the machines of `{holder}.controlPlane` in `{holder}.etcd`, found [{}]", listed(&found));
    let deployment = context.place(&section.at("etcdDeployment"));
    let diagnostic = Diagnostic::at(Code::M610, place, label)
        .related(deployment.span, "kubeadm manages etcd")
        .why("kubeadm runs an etcd member as a static pod on each control plane, and on no other machine.");
    context.find(diagnostic.help_copy("list the control planes", format!("etcd: [{}]", listed(&expected))));
}

/// An installer that adds and removes whole machines cannot change what a machine is while it stays.
fn check_roles_stay(context: &mut Context<'_>, subject: &Subject<'_>) {
    for machine in subject.machines.values().filter(|machine| !subject.leaves(machine)) {
        let name = &machine.name;
        let [was, becomes] = [subject.source, subject.target].map(|roles| what(roles, name));
        if was == becomes {
            continue;
        }
        let label = format!("expected `{name}` to stay {was}, found that it becomes {becomes}");
        let diagnostic = Diagnostic::at(Code::M615, &subject.target.place_of(name), label)
            .related(subject.source.place_of(name).span, "its roles at the source begin here")
            .why(
                "kubespray cannot remove a single role from a machine, and the plan adds a machine with all its roles at once: the \
                  plan removes a machine and adds it again only if it changes between worker and control plane.",
            )
            .help("list it in the same groups in `source` and `target`, or give the role to another machine")
            .help_copy(
                format!("or reinstall `{name}`: it leaves, and comes back with its new roles"),
                format!("os: {}\nreinstall: true", running(machine)),
            );
        context.find(diagnostic);
    }
}

/// What a machine runs today, as far as the spec says it.
fn running(machine: &Machine) -> String {
    machine.os.source.as_ref().map_or_else(|| "...".to_owned(), ToString::to_string)
}

/// The roles of a machine at one end, in words.
fn what(roles: &Roles, name: &MachineName) -> String {
    let groups = [(&roles.control_plane, "a control plane"), (&roles.workers, "a worker"), (&roles.etcd, "a member of etcd")];
    let held = groups.into_iter().filter(|(group, _)| group.iter().any(|role| role.value == *name)).map(|(_, word)| word);
    held.collect::<Vec<_>>().join(" and ")
}

/// Before v2.26.0 the member that leaves is looked up by `grep` with its address, in which each dot stands for any character.
fn check_addresses(context: &mut Context<'_>, subject: &Subject<'_>) {
    if subject.installation.release.value >= Release::new(2, 26, 0) {
        return;
    }
    let roles = subject.source.etcd.iter().chain(&subject.target.etcd).chain(&subject.temporary.etcd);
    let members: IndexSet<&MachineName> = roles.map(|role| &role.value).take(MOST_MEMBERS).collect();
    let members: Vec<&Machine> = members.into_iter().filter_map(|name| subject.machines.get(name)).collect();
    for leaving in members.iter().filter(|machine| subject.leaves(machine) && !machine.address.is_unspecified()) {
        let pattern = leaving.address.to_string();
        let mut addresses = members.iter().flat_map(|other| [(other, other.address), (other, other.target_address())]);
        let hit = addresses.find(|(_, address)| !leaving.has_address(*address) && is_part(&pattern, &address.to_string()));
        let Some((hit, address)) = hit else { continue };
        let place = context.place(&format!("/spec/machines/{}/address", leaving.name));
        let there = context.place(&format!("/spec/machines/{}/address", hit.name));
        let label =
            format!("expected an address that is not part of another member's address, found {pattern}, which is part of {address}");
        let diagnostic =
            Diagnostic::at(Code::M609, &place, label).related(there.span, format!("`{}` has {address}", hit.name)).why(format!(
                "kubespray {} finds the member to remove with `grep {pattern}`, and removes every member that matches (issue 11482).",
                subject.installation.release.value
            ));
        let container = subject.section.container;
        context.find(diagnostic.help(format!(
            "use {container} with kubespray v2.26.0 or later for every operation of this cluster, or give the machine another address"
        )));
    }
}

/// Whether `grep pattern` finds something in the text.
fn is_part(pattern: &str, text: &str) -> bool {
    let matches = |window: &[u8]| window.iter().zip(pattern.bytes()).all(|(found, wanted)| wanted == b'.' || *found == wanted);
    !pattern.is_empty() && text.as_bytes().windows(pattern.len()).any(matches)
}

#[cfg(test)]
mod tests {
    use super::is_part;

    #[test]
    fn an_address_is_found_as_grep_finds_it() {
        assert!(is_part("10.0.0.1", "10.0.0.10") && is_part("0.0.0.1", "10.0.0.1"));
        assert!(is_part("10.1.1.1", "10.121.19.5"), "a dot stands for any character");
        assert!(!is_part("10.0.0.2", "10.0.0.10") && !is_part("10.0.0.10", "10.0.0.1"));
    }
}
