//! Copies local volumes off a machine that leaves, brings them to their destination, and deletes their old copies.
//!
//! A machine that is rebuilt lends its volumes to another node, so that their pods run meanwhile.

use super::change::Change;
use super::draft::Draft;
use super::placement::{Lifetime, is_schedulable, lifetime};
use crate::ir::{Phase, VolumeAction};
use crate::model::{Label, LocalVolume, MachineName, Migration};

/// Moves the volumes off the machine, in steps below `group`. Adds no step for one that no node can hold: the verifier reports that.
pub fn evacuate(change: &Change<'_>, draft: &mut Draft, phase: Phase, machine: &MachineName, group: &str) {
    for name in draft.copies().live_on(machine).cloned().collect::<Vec<_>>() {
        let node = change.migration.local_volumes().get(&name).and_then(|volume| select_node(change.migration, draft, volume, machine));
        node.into_iter().for_each(|to| add_move(change, draft, phase, group, &name, &to));
    }
}

/// Brings the volumes that must end on the node to it, if it has its final role. An interim copy is deleted at once: the next volume may
/// need its room, or its path.
pub fn bring_to(change: &Change<'_>, draft: &mut Draft, phase: Phase, node: &MachineName) {
    if draft.wave().is_some() || !is_final(change.migration, draft, node) {
        return;
    }
    for name in draft.copies().awaited_by(node).cloned().collect::<Vec<_>>() {
        let origin = change.migration.local_volumes().get(&name).map(|volume| &volume.on.value);
        let interim = draft.copies().machine(&name).filter(|machine| Some(*machine) != origin).cloned();
        add_move(change, draft, phase, &format!("{node}.new-volumes"), &name, node);
        interim.into_iter().for_each(|machine| delete_copy(change, draft, phase, &name, &machine));
    }
}

/// The same for all nodes.
pub fn bring_to_destinations(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    for node in draft.copies().destinations().cloned().collect::<Vec<_>>() {
        bring_to(change, draft, phase, &node);
    }
}

/// Before a step that wipes the machine.
pub fn delete_old_copies(change: &Change<'_>, draft: &mut Draft, phase: Phase, machine: &MachineName) {
    for name in draft.copies().old_on(machine).cloned().collect::<Vec<_>>() {
        delete_copy(change, draft, phase, &name, machine);
    }
}

fn add_move(change: &Change<'_>, draft: &mut Draft, phase: Phase, group: &str, volume: &Label, to: &MachineName) {
    let (Some(declared), Some(from)) = (change.migration.local_volumes().get(volume), draft.copies().machine(volume).cloned()) else {
        return;
    };
    if draft.copies().old_on(to).any(|old| old == volume) {
        delete_copy(change, draft, phase, volume, to);
    }
    draft.then(phase, &format!("{group}/{volume}"), VolumeAction::Move { volume, from: &from, to }.into(), &declared.on.place);
}

fn delete_copy(change: &Change<'_>, draft: &mut Draft, phase: Phase, volume: &Label, on: &MachineName) {
    let Some(declared) = change.migration.local_volumes().get(volume) else { return };
    draft.then(phase, &format!("{on}.old-volumes/{volume}"), VolumeAction::DeleteCopy { volume, on }.into(), &declared.on.place);
}

fn is_final(migration: &Migration, draft: &Draft, node: &MachineName) -> bool {
    draft.machines().is_node(node) && lifetime(migration, draft, node) == Some(Lifetime::Permanent)
}

/// The destination, or the replacement of the machine. Otherwise a node without a replica of the same workload, then one that keeps the
/// volume longest, then the emptiest. A volume that moves on later may wait on a control plane, and so may one of a control plane.
fn select_node(migration: &Migration, draft: &Draft, volume: &LocalVolume, from: &MachineName) -> Option<MachineName> {
    let (copies, destination) = (draft.copies(), migration.destination(volume));
    let preferred = destination.or_else(|| copies.replacement(&volume.on.value));
    if let Some(node) = preferred.filter(|node| *node != from && is_final(migration, draft, node)) {
        return Some(node.clone());
    }
    let may_be_tainted = destination.is_some() || migration.source.is_control_plane(&volume.on.value);
    let is_replica =
        |other: &&LocalVolume| other.namespace == volume.namespace && other.workloads.iter().any(|it| volume.workloads.contains(it));
    let rank = |node: &MachineName| {
        let is_tainted = !is_schedulable(migration, draft, node);
        let has_replica = copies.live_on(node).filter_map(|name| migration.local_volumes().get(name)).any(|other| is_replica(&other));
        let rank = (is_tainted, has_replica, lifetime(migration, draft, node)?, copies.live_on(node).count());
        (may_be_tainted || !is_tainted).then_some(rank)
    };
    let nodes = draft.machines().nodes().filter(|node| *node != from && !draft.machines().is_cordoned(node));
    nodes.filter_map(|node| Some((rank(node)?, node))).min_by_key(|(rank, _)| *rank).map(|(_, node)| node.clone())
}
