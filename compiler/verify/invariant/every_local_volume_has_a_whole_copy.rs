//! At every moment the claims of a local volume are bound to a whole copy. An old copy is deleted by a step of its own, and by no other.

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, HostAction, VolumeAction};
use crate::verify::scene::{Report, Scene, Whole};

const AGAIN: &str = "Compile the plan again.";

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    for (volume, machine) in scene.state.storage.copies.lost() {
        let text = format!("expected a whole copy of {volume}; its only current one is lost with {machine}");
        let finding = scene.finding(Code::V411, text).why("No other node can take the data before this step.");
        let help = "Keep or add a schedulable node, such as one in `temporary.workers`, or name a node with `to` in `localVolumes`.";
        report.at(scene, volume.as_str(), finding.help(help));
    }
}

/// Before the step.
pub fn check_step(scene: &Scene<'_>, report: &mut Report) {
    if let Some(text) = misfit(scene) {
        report.at(scene, scene.step.id.as_str(), scene.finding(Code::V411, text).help(AGAIN));
    }
}

fn misfit(scene: &Scene<'_>) -> Option<String> {
    let (copies, nodes) = (&scene.state.storage.copies, &scene.state.nodes);
    if let Action::Host(HostAction::Reinstall { machine, .. } | HostAction::CleanUp { machine }) = &scene.step.action {
        let (volume, _) = copies.on(machine).find(|(_, is_live)| !is_live)?;
        return Some(format!("expected a step that deletes the old copy of {volume} on {machine} before this one; found none"));
    }
    match scene.step.action.on_local_volume()? {
        VolumeAction::Move { volume, from, .. } if copies.machine(volume) != Some(from) => {
            Some(format!("expected the current copy of {volume} on {from}; it is elsewhere"))
        }
        VolumeAction::Move { volume, to, .. } if copies.has(volume, to) => Some(format!("expected no copy of {volume} on {to}; found one")),
        VolumeAction::Move { volume, to, .. } => {
            let is_open = nodes.get(to).is_some() && !nodes.is_cordoned(to);
            (!is_open).then(|| format!("expected a node that is not cordoned for {volume}; {to} is not one"))
        }
        VolumeAction::DeleteCopy { volume, on } => {
            (!copies.has(volume, on)).then(|| format!("expected a copy of {volume} on {on}; found none"))
        }
    }
}

pub fn check_the_end(whole: &Whole<'_>, report: &mut Report) {
    let (migration, copies) = (whole.migration, &whole.end.storage.copies);
    let lost: Vec<_> = copies.lost().map(|(name, _)| name).collect();
    let volumes = || migration.local_volumes().iter().filter(|(name, _)| !lost.contains(name));
    let misplaced = volumes().filter_map(|(name, volume)| {
        let destination = migration.destination(volume).filter(|node| copies.machine(name) != Some(*node))?;
        Some((name, format!("expected {name} on {destination} at the end; it is elsewhere")))
    });
    let old = copies.old().map(|(name, machine)| (name, format!("expected no old copy of {name} at the end; found one on {machine}")));
    for (name, text) in misplaced.chain(old) {
        let Some(volume) = migration.local_volumes().get(name) else { continue };
        report.whole(format!("copies of {name}"), Diagnostic::new(Code::V411, volume.on.place.span, text).help(AGAIN));
    }
}
