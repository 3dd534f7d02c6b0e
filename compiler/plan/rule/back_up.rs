//! Saves an etcd snapshot and the files of a control plane before the first change. Machines that stay are preferred, so that the copy
//! outlives the migration.

use crate::ir::{Action, HostAction, Phase};
use crate::plan::change::{Change, Entry};
use crate::plan::draft::Draft;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let (source, architecture) = (&change.migration.source, change.migration.architecture());
    // Only workers change then, and no backup restores a worker.
    if !architecture.control_plane_is_described() {
        return;
    }
    let is_running = |entry: &Entry<'_>| !change.migration.is_failed(&entry.value);
    let member = change.etcd.staying.iter().copied().chain(&source.etcd).find(is_running);
    if let Some(member) = member.filter(|_| architecture.reaches_etcd()) {
        draft.then(Phase::BackUp, "etcd", Action::Host(HostAction::BackUpEtcd { member: member.value.clone() }), &source.place);
    }
    if let Some(server) = change.control_plane.staying.iter().copied().chain(&source.control_plane).find(is_running) {
        let action = Action::Host(HostAction::BackUpControlPlane { machine: server.value.clone() });
        draft.then(Phase::BackUp, "control-plane", action, &source.place);
    }
}
