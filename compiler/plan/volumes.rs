//! Recreates the volumes of a machine that leaves or has failed, and selects the node for each.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::change::Change;
use super::draft::{Draft, VolumeIndex};
use super::local_volumes;
use super::placement::{is_schedulable, lifetime};
use crate::ir::{Action, Phase};
use crate::model::{Application, MachineName, Migration, Volume};

/// Moves the volumes off a running machine, in steps below `group`. Those of a failed machine are left to `recover_failed`.
pub fn evacuate(change: &Change<'_>, draft: &mut Draft, phase: Phase, machine: &MachineName, group: &str) {
    if change.migration.is_failed(machine) && !draft.machines().has_joined(machine) {
        return;
    }
    local_volumes::evacuate(change, draft, phase, machine, group);
    for index in draft.volumes().on(machine).collect::<Vec<_>>() {
        recreate(change, draft, phase, &format!("{group}/"), index);
    }
}

/// Recreates the volumes of all failed machines. Applications that have fewer volumes than they need come first.
pub fn recover_failed(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    let migration = change.migration;
    let has_failed = |volume: &Volume| migration.is_failed(&volume.on.value);
    let is_down = |application: &&Application| application.volumes.iter().filter(|volume| !has_failed(volume)).count() < application.needs;
    let down: BTreeSet<_> = migration.storage.iter().filter(is_down).map(|application| &application.name).collect();
    let mut failed: Vec<_> = VolumeIndex::all(migration).filter(|(_, volume)| has_failed(volume)).map(|(index, _)| index).collect();
    // A StatefulSet may create a pod only when all pods with lower ordinals are ready.
    failed.sort_by_key(|index| {
        let of = index.of(migration);
        let is_down = of.is_some_and(|(application, _)| down.contains(&application.name));
        (Reverse(is_down), index.application, of.and_then(|(application, volume)| application.number(&volume.claim)))
    });
    for index in failed {
        recreate(change, draft, phase, "", index);
    }
}

/// Adds no step if no node can hold the volume: the verifier reports that.
fn recreate(change: &Change<'_>, draft: &mut Draft, phase: Phase, prefix: &str, index: VolumeIndex) {
    let Some((application, volume)) = index.of(change.migration) else { return };
    let Some(from) = draft.volumes().machine(index).cloned() else { return };
    let Some(to) = select_node(change.migration, draft, application, index, &from) else { return };
    let name = format!("{prefix}{}/{}", application.name, application.step_name(&volume.claim));
    let action = Action::RecoverVolume { application: application.name.clone(), claim: volume.claim.clone(), from, to };
    draft.then(phase, &name, action, &volume.on.place);
}

/// Prefers a node whose failure the application would survive, then one that keeps the volume longest, then the emptiest, then a new one.
fn select_node(
    migration: &Migration,
    draft: &Draft,
    application: &Application,
    index: VolumeIndex,
    from: &MachineName,
) -> Option<MachineName> {
    let has_returned = migration.is_failed(from) && draft.machines().has_joined(from);
    let nodes = draft.machines().nodes().filter(|node| (*node != from || has_returned) && is_schedulable(migration, draft, node));
    let best = nodes.filter_map(|node| Some((lifetime(migration, draft, node)?, node))).min_by_key(|(lifetime, node)| {
        let siblings = draft.volumes().siblings_on(index, node);
        let survives_failure = application.volumes.len() > siblings + application.needs;
        (if survives_failure { 0 } else { siblings }, *lifetime, siblings, migration.source.is_node(node))
    });
    best.map(|(_, node)| node.clone())
}
