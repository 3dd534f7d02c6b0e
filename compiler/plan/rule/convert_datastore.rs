//! Converts SQLite to etcd before anything else changes: no second server can join SQLite, and the snapshot needs etcd.

use crate::ir::{Action, ConfigAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let migration = change.migration;
    if let Some(server) = migration.source.control_plane.first().filter(|_| migration.architecture().converts_datastore()) {
        let action = Action::Config(ConfigAction::ConvertDatastore { machine: server.value.clone() });
        draft.then(Phase::ConvertDatastore, server.value.as_str(), action, &server.place);
    }
}
