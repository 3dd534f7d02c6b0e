//! A machine is prepared before it joins etcd or the cluster, or becomes a candidate for the virtual IP.

use crate::diag::Code;
use crate::ir::{Action, CutoverAction, EndpointAction, EtcdAction, NodeAction};
use crate::verify::scene::{Report, Scene};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let (Action::Etcd(EtcdAction::AddMember { machine, .. })
    | Action::Node(NodeAction::AddControlPlane { machine, .. })
    | Action::Cutover(CutoverAction::InstallControlPlane { machine, .. })
    | Action::Node(NodeAction::AddWorker { machine, .. } | NodeAction::Join { machine, .. })
    | Action::Endpoint(EndpointAction::StartVirtualIp { machine, .. })) = &scene.step.action
    else {
        return;
    };
    if !scene.state.records.prepared.contains(machine) {
        let text = format!("expected {machine} to be prepared before this step; it is not");
        let why = "An older installation, or a name that does not resolve, would be found only when part of the cluster has already \
                   changed.";
        report.at(scene, machine.as_str(), scene.finding(Code::V401, text).why(why));
    }
}
