//! SQLite is converted once, before any step uses etcd or changes a server.
//!
//! A server on SQLite that is configured to join another one starts without its data.

use crate::diag::Code;
use crate::ir::{Action, ConfigAction, HostAction, NodeAction};
use crate::model::Datastore;
use crate::verify::scene::{Report, Scene};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let (migration, action) = (scene.migration, &scene.step.action);
    let awaits_conversion = migration.architecture().converts_datastore() && !scene.state.records.datastore_converted;
    let has_sqlite = awaits_conversion || migration.architecture().datastore == Datastore::Sqlite;
    let is_server = action.machine().is_some_and(|name| migration.source.is_control_plane(name) || migration.becomes_control_plane(name));
    let text = match action {
        Action::Config(ConfigAction::ConvertDatastore { .. }) if !awaits_conversion => {
            "expected a datastore that needs a conversion; found none"
        }
        Action::Node(NodeAction::RepointWorker { .. }) => return,
        Action::Etcd(_) | Action::Host(HostAction::BackUpEtcd { .. }) if has_sqlite => {
            "expected etcd; the datastore is SQLite at this step"
        }
        Action::Node(_) if has_sqlite && is_server => "expected etcd before a server changes; the datastore is SQLite at this step",
        _ => return,
    };
    report.at(scene, "datastore", scene.finding(Code::V405, text));
}
