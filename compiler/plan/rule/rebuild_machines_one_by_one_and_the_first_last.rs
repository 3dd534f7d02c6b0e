//! Machines that get another operating system, another address or a successor at theirs are rebuilt: workers, in waves where the policy allows that; then one at a time members of etcd that are nothing else, then
//! control planes. Whom the installer asks about all others is rebuilt last, when another can be asked.

use crate::ir::Phase;
use crate::model::{JoinAddress, MachineName};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::together::{come_back, go_away, join_again, join_workers, prepare_return, rejoin};
use crate::plan::waves::{Waves, Work};
use crate::source::Located;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    workers(change, draft);
    control_planes(change, draft);
}

/// Machines that only run workloads.
pub fn workers(change: &Change<'_>, draft: &mut Draft) {
    if !workers_wait(change) {
        rebuild_workers(change, draft, Phase::RebuildWorkers);
    }
}

fn rebuild_workers(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    let waves = Waves::of(change, draft, phase, Work::Leave, &change.only_workers(&change.workers.rebuilt));
    let leave = |draft: &mut Draft, role| go_away(change, draft, phase, role);
    if change.migration.architecture().has_inventory() {
        // One operation adds all workers, so their joins are consecutive.
        let prepare = |draft: &mut Draft, role| prepare_return(change, draft, phase, role);
        waves.add(draft, &[&leave, &prepare, &|draft, role| join_again(change, draft, phase, role)]);
    } else {
        waves.add(draft, &[&leave, &|draft, role| come_back(change, draft, phase, role)]);
    }
    waves.alone.iter().for_each(|role| one(change, draft, phase, role));
}

/// Workers cannot join at a successor before it has taken over.
pub fn workers_wait(change: &Change<'_>) -> bool {
    let migration = change.migration;
    !migration.architecture().endpoint_moves()
        && matches!(&migration.target.join_address.value, JoinAddress::Machine(server) if migration.predecessor(server).is_some())
}

/// Members of etcd and control planes, and workers that come back as one.
pub fn control_planes(change: &Change<'_>, draft: &mut Draft) {
    let source = &change.migration.source;
    let only_workers = change.only_workers(&change.workers.rebuilt);
    let is_seen = |role: &Role<'_>| source.is_etcd_member(&role.value) || only_workers.iter().any(|worker| worker.value == role.value);
    for role in change.workers.rebuilt.iter().copied().filter(|role| !is_seen(role)) {
        one(change, draft, Phase::RebuildControlPlane, role);
    }
    let only_members = change.etcd.rebuilt.iter().copied().filter(|role| !source.is_control_plane(&role.value)).collect();
    let (first_member, members) = apart(only_members, source.etcd.first());
    let (first, control_planes) = apart(change.control_plane.rebuilt.clone(), source.control_plane.first());
    let all = members.into_iter().chain(first_member).chain(control_planes).chain(first);
    let (demoted, others): (Vec<_>, Vec<_>) = all.partition(|role| is_demoted(change, &role.value));
    for role in others.into_iter().chain(demoted) {
        one(change, draft, Phase::RebuildControlPlane, role);
    }
    if workers_wait(change) {
        join_workers(change, draft, Phase::RebuildControlPlane);
        rebuild_workers(change, draft, Phase::RebuildControlPlane);
    }
}

/// A control plane that becomes a worker serves while those that remain are away. One that is only reinstalled keeps its turn.
fn is_demoted(change: &Change<'_>, machine: &MachineName) -> bool {
    let migration = change.migration;
    let loses_its_role = migration.source.is_control_plane(machine) && !migration.target.is_control_plane(change.returning(machine));
    migration.architecture().has_inventory() && loses_its_role && !migration.is_reinstalled_in_place(machine)
}

/// A failed machine was reinstalled earlier. One that rejoins in another role is reinstalled when the control planes change.
fn one(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    if !change.migration.is_failed(&role.value) && !change.migration.rejoins_in_another_role(&role.value) {
        rejoin(change, draft, phase, role);
    }
}

type Role<'m> = &'m Located<MachineName>;

/// The one that the installer asks, and the others.
fn apart<'m>(all: Vec<Role<'m>>, asked: Option<Role<'_>>) -> (Vec<Role<'m>>, Vec<Role<'m>>) {
    all.into_iter().partition(|role| asked.is_some_and(|asked| asked.value == role.value))
}
