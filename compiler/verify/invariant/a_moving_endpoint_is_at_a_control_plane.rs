//! An endpoint that moves is at a running control plane whenever a machine joins or leaves, and at that of the target in the end.

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, NodeAction};
use crate::model::JoinAddress;
use crate::verify::scene::{Report, Role, Scene, Whole};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let text = match (&scene.step.action, &scene.state.moving_endpoint) {
        _ if !scene.migration.architecture().endpoint_moves() => return,
        (Action::Node(NodeAction::Join { .. } | NodeAction::AddControlPlane { .. }), None) => {
            "expected an endpoint in the cluster's configuration; found none".to_owned()
        }
        (Action::Node(NodeAction::Join { .. } | NodeAction::AddControlPlane { .. } | NodeAction::AddWorker { .. }), Some(server))
            if !scene.state.serves(server) =>
        {
            format!("expected the endpoint at a running control plane before a machine joins; found it at {server}")
        }
        (
            Action::Node(
                NodeAction::Leave { machine, .. } | NodeAction::Remove { machine, .. } | NodeAction::DemoteControlPlane { machine },
            ),
            Some(server),
        ) if machine == server && scene.state.serves(server) => {
            format!("expected the endpoint at another control plane before {machine} leaves; found it at {machine}")
        }
        (_, _) => return,
    };
    report.at(scene, "moving endpoint", scene.finding(Code::V107, text));
}

pub fn check_the_end(whole: &Whole<'_>, report: &mut Report) {
    let (target, end) = (&whole.migration.target, whole.end);
    let text = if !whole.migration.architecture().endpoint_moves() {
        return;
    } else if end.moving_endpoint.clone().map(JoinAddress::Machine).as_ref() != Some(&target.join_address.value) {
        "expected the endpoint at the first control plane of the target; found it elsewhere".to_owned()
    } else if let Some(name) = Role::ControlPlane.names(target).find(|name| !end.records.certified.contains(*name)) {
        format!("expected no former endpoint in a certificate; {name} has its old certificate")
    } else {
        return;
    };
    report.whole("moving endpoint", Diagnostic::new(Code::V107, target.join_address.place.span, text));
}
