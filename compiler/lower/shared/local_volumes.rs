//! The steps that copy local volumes and delete their old copies, and the list of them for `run.sh check`. The same for every distribution.

use std::collections::BTreeSet;

use serde_json::json;

use super::etcd::object;
use super::workstation;
use crate::ir::{Step, VolumeAction};
use crate::lower::artifact::ArtifactKind;
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::{Label, LocalVolume, MachineName, ObjectName};

pub(crate) fn step(moment: &Moment<'_>, action: VolumeAction<'_>) -> Option<Sheet> {
    let (name, migration) = (action.volume(), moment.migration);
    let volume = migration.local_volumes().get(name)?;
    let (words, from, to) = match action {
        VolumeAction::Move { from, to, .. } => ("storage/move-volume", from, to),
        VolumeAction::DeleteCopy { on, .. } => ("storage/delete-old-copy", on, last_target(moment.before, name)?),
    };
    let mut context = moment.context();
    context.extend(object(json!({
        "name": name,
        "namespace": volume.namespace,
        "claims": volume.claims,
        "volumes": arguments(volume),
        "workloads": volume.workloads,
        "size": volume.size,
        "from": moment.machine(from),
        "to": moment.machine(to),
        "destination": migration.destination(volume),
        "is_interim": migration.destination(volume).is_some_and(|node| node != to),
        "was_interim": last_target(moment.before, name).is_some(),
    })));
    Some(Sheet::new(words, context))
}

/// The node to which these steps move the volume last.
fn last_target<'s>(steps: &'s [Step], name: &Label) -> Option<&'s MachineName> {
    steps.iter().rev().find_map(|step| match step.action.on_local_volume()? {
        VolumeAction::Move { volume, to, .. } if volume == name => Some(to),
        VolumeAction::Move { .. } | VolumeAction::DeleteCopy { .. } => None,
    })
}

/// `NAMESPACE CLAIMS` of the library.
fn arguments(volume: &LocalVolume) -> String {
    format!("{} {}", volume.namespace, volume.claims.iter().map(ObjectName::as_str).collect::<Vec<_>>().join(","))
}

/// For the first step. The check sees each volume on its node of today, so a return to that node is left out.
pub(crate) fn check(moment: &Moment<'_>) -> Sheet {
    let migration = moment.migration;
    let line = |action: VolumeAction<'_>| {
        let volume = migration.local_volumes().get(action.volume())?;
        let (origin, arguments) = (&volume.on.value, arguments(volume));
        match action {
            VolumeAction::Move { to, .. } if to == origin => None,
            VolumeAction::Move { to, .. } => {
                let is_installed_later = migration.is_failed(to) || migration.predecessor(to).is_some();
                Some(format!("copy {origin} {to} {arguments}{}", if is_installed_later { " unseen" } else { "" }))
            }
            VolumeAction::DeleteCopy { on, .. } => Some(format!("delete {origin} {on} {arguments}")),
        }
    };
    let lines: Vec<String> = moment.later.iter().filter_map(|step| line(step.action.on_local_volume()?)).collect();
    if lines.is_empty() {
        return Sheet::default();
    }
    Sheet::new("storage/check-volumes", object(json!({}))).with(workstation::list("volume-moves", ArtifactKind::NodeList, &lines))
}

/// The lines of `node-changes` for the first move of each volume: its claims stop no drain, and their pods must fit the next node.
pub(crate) fn node_changes(moment: &Moment<'_>) -> Vec<String> {
    let (mut seen, mut lines) = (BTreeSet::new(), Vec::new());
    for action in moment.later.iter().filter_map(|step| step.action.on_local_volume()) {
        let VolumeAction::Move { volume, to, .. } = action else { continue };
        let Some(declared) = moment.migration.local_volumes().get(volume).filter(|_| seen.insert(volume)) else { continue };
        for claim in declared.claims.iter().map(|claim| format!("{}/{claim}", declared.namespace)) {
            lines.extend([format!("recreated|{claim}"), format!("copied|{claim}|{to}")]);
        }
    }
    lines
}
