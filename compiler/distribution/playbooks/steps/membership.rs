//! The steps in which a machine joins or leaves with all its roles.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::{Runner, context, counted_context, listed, target_system, unlisted_machines, with_operation};
use crate::distribution::playbooks::installation::EtcdDeployment;
use crate::ir::{Action, InventoryAction, MachineRole, NodeAction, Step, StepId};
use crate::lower::moment::Moment;
use crate::lower::shared;
use crate::lower::sheet::Sheet;
use crate::model::{EtcdJoin, MachineName};

pub fn join(moment: &Moment<'_>, runner: &dyn Runner, machine: &MachineName, roles: &[MachineRole], how: EtcdJoin) -> Sheet {
    let mut context = context(moment);
    roles_of(&mut context, roles);
    machines_of(&mut context, moment, roles);
    let is_voter_at_once = roles.contains(&MachineRole::EtcdMember) && how == EtcdJoin::Voter;
    context.insert("is_voter_at_once".into(), json!(is_voter_at_once));
    context.insert("stops_etcd".into(), json!(is_voter_at_once && moment.step.standing.etcd.len() == 1));
    let is_stacked = roles.contains(&MachineRole::EtcdMember) && runner.installation().etcd_deployment == EtcdDeployment::Kubeadm;
    context.insert("is_stacked".into(), json!(is_stacked));
    context.insert("is_service".into(), json!(roles.contains(&MachineRole::EtcdMember) && !is_stacked));
    let after = joined(moment, machine, roles);
    context.insert("after".into(), moment.members(after.iter()));
    context.insert("own_url".into(), json!(moment.api_url(machine)));
    context.insert("comes_back".into(), json!(moment.migration.is_rebuilt(machine) && is_node(roles)));
    context.insert("repo_lines".into(), json!(runner.repository_lines(moment, machine)));
    // Workers are many, and their words do not ask.
    let before = if roles.contains(&MachineRole::ControlPlane) { moment.before } else { &[] };
    let bootstrap = before.iter().rev().find(|step| matches!(step.action, Action::Inventory(InventoryAction::RepointBootstrap { .. })));
    context.insert("bootstrap_step".into(), json!(bootstrap.map(|step| step.id.as_str())));
    let joining = roles.contains(&MachineRole::ControlPlane).then_some(machine);
    context.insert("self_reliant".into(), self_reliant(moment, joining.into_iter()));
    with_operation(sheet(moment, ["playbooks/join", "playbooks/join-wave"], context), moment, runner)
}

/// The step of a worker that the operation of another step has added or removed.
pub fn verify(moment: &Moment<'_>, operation: &StepId) -> Sheet {
    let mut context = moment.context();
    context.insert("operation_step".into(), json!(operation.as_str()));
    context.insert("comes_back".into(), json!(moment.step.action.machine().is_some_and(|name| moment.migration.is_rebuilt(name))));
    Sheet::new(if moment.step.action.is_destructive() { "playbooks/left" } else { "playbooks/joined" }, context)
}

/// The texts for a wave come first, and so replace those for one machine.
fn sheet(moment: &Moment<'_>, [template, of_wave]: [&'static str; 2], context: Map<String, Value>) -> Sheet {
    let sheet = Sheet::new(template, context);
    if moment.step.operated().len() > 1 { Sheet::new(of_wave, Map::new()).join(sheet) } else { sheet }
}

/// The machines of the operation, those of them that keep their labels, and those whose operating system is checked. In a wave, `prefix` puts
/// the name before a note.
fn machines_of(context: &mut Map<String, Value>, moment: &Moment<'_>, roles: &[MachineRole]) {
    let (migration, machines) = (moment.migration, moment.step.operated_machines());
    let entry = |name: &&MachineName| {
        let prefix = if machines.len() > 1 { format!("{name}: ") } else { String::new() };
        json!({ "name": name, "prefix": prefix, "os": target_system(moment, name) })
    };
    let those = |is_one: &dyn Fn(&MachineName) -> bool| machines.iter().filter(|name| is_one(name)).map(entry).collect::<Value>();
    let gets_another_system = |name: &MachineName| migration.machines.get(name).is_some_and(|machine| !machine.os.look_alike());
    context.insert("machines".into(), those(&|_| true));
    context.insert("with_labels".into(), those(&|name| migration.is_rebuilt(name) && is_node(roles)));
    // The operating system of a failed machine cannot be read.
    let is_checked = |name: &MachineName| migration.is_reinstalled(name) && !migration.is_failed(name) && gets_another_system(name);
    context.insert("with_old_system".into(), those(&is_checked));
}

/// Control planes whose kubeconfigs must not name another machine, each with the URLs that are replaced by its own.
fn self_reliant<'a>(moment: &Moment<'_>, control_planes: impl Iterator<Item = &'a MachineName>) -> Value {
    let migration = moment.migration;
    let all: BTreeSet<_> = migration.source.control_plane.iter().chain(&migration.target.control_plane).map(|role| &role.value).collect();
    let entry = |name: &MachineName| {
        let other_urls: Vec<_> = all.iter().filter(|other| **other != name).map(|other| moment.api_url(other)).collect();
        json!({ "machine": moment.machine(name), "url": moment.api_url(name), "other_urls": other_urls })
    };
    control_planes.map(entry).collect()
}

/// The members of etcd after a machine has joined.
fn joined(moment: &Moment<'_>, machine: &MachineName, roles: &[MachineRole]) -> Vec<MachineName> {
    let mut members = moment.step.standing.etcd.clone();
    if roles.contains(&MachineRole::EtcdMember) {
        members.push(machine.clone());
    }
    members
}

pub fn leave(moment: &Moment<'_>, runner: &dyn Runner, machine: &MachineName, leader_to: Option<&MachineName>) -> Sheet {
    let mut context = counted_context(moment);
    let source = &moment.step.standing;
    let mut roles = Vec::new();
    if source.inventory.control_plane.contains(machine) {
        roles.push(MachineRole::ControlPlane);
    }
    if source.inventory.workers.contains(machine) {
        roles.push(MachineRole::Worker);
    }
    if source.inventory.etcd.contains(machine) {
        roles.push(MachineRole::EtcdMember);
    }
    roles_of(&mut context, &roles);
    machines_of(&mut context, moment, &roles);
    context.insert("leaving".into(), json!(moment.step.operated_machines()));
    let rest: Vec<MachineName> = source.etcd.iter().filter(|name| *name != machine).cloned().collect();
    context.insert("after".into(), moment.members(rest.iter()));
    context.insert("heir".into(), json!(leader_to));
    context.insert("comes_back".into(), json!(moment.migration.is_rebuilt(machine)));
    context.insert("unlisted".into(), json!(unlisted_machines(moment.step).collect::<Vec<_>>()));
    let is_member_joining =
        |step: &Step| matches!(&step.action, Action::Node(NodeAction::Join { roles, .. }) if roles.contains(&MachineRole::EtcdMember));
    let later = if roles.contains(&MachineRole::EtcdMember) { moment.later } else { &[] };
    context.insert("grows_again".into(), json!(later.iter().any(is_member_joining)));
    advice(&mut context, moment, runner, &roles);
    let has_failed = moment.migration.is_failed(machine);
    context.insert("has_failed".into(), json!(has_failed));
    // The declared volumes of a running machine have been moved in an earlier step.
    context.insert("recovered_later".into(), json!(shared::storage::recovered_later(moment, machine)));
    let staying = source.api.iter().filter(|name| *name != machine && (has_failed || roles.contains(&MachineRole::ControlPlane)));
    context.insert("self_reliant".into(), self_reliant(moment, staying));
    let drains = is_node(&roles) && !has_failed;
    context.insert("drains".into(), json!(drains));
    // A playbook that the spec runs before a removal is part of the operation, and expects the pods still on the node.
    let has_playbook_before = runner.has_playbook_before_removal();
    context.insert("drains_before_operation".into(), json!(drains && !has_playbook_before));
    context.insert("drains_in_operation".into(), json!(drains && has_playbook_before));
    context.insert("at_once".into(), json!(shared::workstation::ASKED_AT_ONCE));
    let sheet = sheet(moment, ["playbooks/leave", "playbooks/leave-wave"], context).with(shared::workstation::machines(listed(moment)));
    with_operation(sheet, moment, runner)
}

/// Removes a failed node that the inventory does not list.
pub fn forget(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let mut sheet = Sheet::new("playbooks/before-forget", Map::new()).join(shared::failed::forget(moment, machine));
    sheet.context.insert("self_reliant".into(), self_reliant(moment, moment.step.standing.api.iter()));
    sheet
}

/// The failures to explain for a machine that leaves, by its roles and the known faults of the kubespray release. None for a failed machine.
fn advice(context: &mut Map<String, Value>, moment: &Moment<'_>, runner: &dyn Runner, roles: &[MachineRole]) {
    let answers = moment.step.action.machine().is_some_and(|machine| !moment.migration.is_failed(machine));
    let leaves_static_pods = runner.installation().leaves_static_pods() && roles.contains(&MachineRole::ControlPlane);
    context.insert("leaves_static_pods".into(), json!(leaves_static_pods && answers));
    context.insert("is_only_member".into(), json!(roles == [MachineRole::EtcdMember] && answers));
    context.insert("looks_for_gone_member".into(), json!(runner.installation().looks_for_gone_member()));
}

fn roles_of(context: &mut Map<String, Value>, roles: &[MachineRole]) {
    context.insert("is_control_plane".into(), json!(roles.contains(&MachineRole::ControlPlane)));
    context.insert("is_worker".into(), json!(roles.contains(&MachineRole::Worker)));
    context.insert("is_member".into(), json!(roles.contains(&MachineRole::EtcdMember)));
    context.insert("is_node".into(), json!(is_node(roles)));
}

/// Whether the cluster lists the machine as a node, unlike one that is a member of etcd alone.
fn is_node(roles: &[MachineRole]) -> bool {
    roles.contains(&MachineRole::ControlPlane) || roles.contains(&MachineRole::Worker)
}
