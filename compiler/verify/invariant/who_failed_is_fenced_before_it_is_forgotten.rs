//! Whoever failed is fenced before it is forgotten: a machine that comes up again after its node was deleted registers anew, answers at
//! its old address, and its member of etcd looks for a cluster that has gone on without it.
//!
//! Asked where no installer keeps a list: one that asks every machine of its list stops at one that came back.

use crate::diag::Code;
use crate::ir::{Action, EtcdAction, NodeAction};
use crate::verify::scene::{Report, Scene};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let (Action::Node(NodeAction::Leave { machine, .. } | NodeAction::Remove { machine, .. })
    | Action::Etcd(EtcdAction::RemoveMember { machine, .. })) = &scene.step.action
    else {
        return;
    };
    let migration = scene.migration;
    if !migration.architecture().has_inventory() && migration.is_failed(machine) && !scene.state.records.fenced.contains(machine) {
        let text = format!("expected confirmation by a person that {machine} stays off; found none");
        let why = "If a failed machine starts again after it was removed, it registers itself again and its old etcd member tries to \
                   reach the cluster.";
        report.at(scene, machine.as_str(), scene.finding(Code::V406, text).why(why));
    }
}
