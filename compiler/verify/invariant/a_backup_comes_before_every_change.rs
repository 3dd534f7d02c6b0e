//! A backup comes before every change that restoring would have to undo.
//!
//! Etcd's data comes back from its snapshot alone only together with the join token and the certificate authority; a change of
//! control planes therefore needs both backups, a change of members the snapshot.

use crate::diag::Code;
use crate::ir::{Action, ConfigAction, CutoverAction, EtcdAction, MachineRole, NodeAction};
use crate::model::Datastore;
use crate::verify::scene::{Report, Scene};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let records = &scene.state.records;
    let members = matches!(
        scene.step.action,
        Action::Etcd(EtcdAction::AddMember { .. } | EtcdAction::RemoveMember { .. })
            | Action::Node(NodeAction::Join { .. } | NodeAction::Leave { .. })
    );
    let control_plane = changes_control_planes(scene);
    // A worker needs no snapshot where the datastore is not etcd.
    if !control_plane && (!members || scene.migration.architecture().datastore == Datastore::Sqlite) {
        return;
    }
    if !records.etcd_backed_up {
        let text = "expected a snapshot of etcd, taken from a member, before this step; found none";
        report.at(scene, "etcd", scene.finding(Code::V207, text).why("A lost datastore cannot be restored without a snapshot."));
    }
    if control_plane && !records.control_plane_backed_up {
        let text = "expected a backup of the join token and the CA certificates and keys, taken from a control plane, before this step; found \
             none";
        let why = "A restored datastore can only be used with the token and the certificates with which it was created.";
        report.at(scene, "control-plane", scene.finding(Code::V207, text).why(why));
    }
}

fn changes_control_planes(scene: &Scene<'_>) -> bool {
    let Action::Node(NodeAction::Remove { machine, .. } | NodeAction::Leave { machine, .. }) = &scene.step.action else {
        return adds_control_planes(scene);
    };
    scene.state.api.get(machine).is_some()
}

fn adds_control_planes(scene: &Scene<'_>) -> bool {
    let installed =
        matches!(&scene.step.action, Action::Node(NodeAction::Join { roles, .. }) if roles.contains(&MachineRole::ControlPlane));
    let changes = matches!(
        scene.step.action,
        Action::Node(NodeAction::AddControlPlane { .. } | NodeAction::RepointControlPlane { .. } | NodeAction::DemoteControlPlane { .. })
            | Action::Config(ConfigAction::IssueCertificate { .. })
            | Action::Cutover(CutoverAction::HandOverControlPlane { .. })
    );
    installed || changes
}
