//! What is drained finds room on the nodes that stay.
//!
//! Numbers are compared only when every node declares its pods; otherwise the drain's own precondition asks the cluster. That some
//! node takes pods at all is asked if one ever did; and, of nodes that become control planes one after another, that the pods of the first do not
//! move to the next.

use std::collections::BTreeSet;

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, NodeAction};
use crate::verify::scene::{Report, Scene, Whole, listed, listed_in_chinese};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let Action::Node(NodeAction::Remove { machine, .. } | NodeAction::Leave { machine, .. } | NodeAction::AddControlPlane { machine, .. }) =
        &scene.step.action
    else {
        return;
    };
    // One that joins as a control plane drains nobody, unless it was a worker.
    if matches!(scene.step.action, Action::Node(NodeAction::AddControlPlane { .. })) && !scene.migration.source.is_node(machine) {
        return;
    }
    // In a cluster of tainted control planes alone, only pods that tolerate the taint run, and the other control planes take them.
    if !scene.state.nodes.has_had_room {
        return;
    }
    if scene.state.nodes.schedulable == 0 {
        let text = format!("expected a schedulable node for the pods of {machine}; every remaining node leaves as well and is cordoned");
        let chinese = format!("没有节点可接收 {machine} 的 Pod：其余节点同样即将下线，均不可调度");
        report.at(scene, "room", advise(scene.finding(Code::V402, text).chinese(chinese)));
        return;
    }
    let Some(room) = scene.state.nodes.room else { return };
    if room.movable <= room.capacity {
        return;
    }
    let text =
        format!("expected room for {} movable pods without {machine}; the schedulable nodes have room for {}", room.movable, room.capacity);
    let chinese = format!("移除 {machine} 后有 {} 个 Pod 需要迁移，其余可调度节点只能容纳 {} 个", room.movable, room.capacity);
    report.at(scene, "room", advise(scene.finding(Code::V402, text).chinese(chinese)));
}

/// Each of them is drained in its turn, so that what moved there would have to move again.
pub fn check_those_that_are_drained_later(whole: &Whole<'_>, report: &mut Report) {
    let mut later = BTreeSet::new();
    for (index, step) in whole.plan.steps.iter().enumerate().rev() {
        let Action::Node(NodeAction::AddControlPlane { machine, cordoned, .. }) = &step.action else { continue };
        if !whole.migration.source.is_node(machine) {
            continue;
        }
        let forgotten: Vec<_> = later.iter().filter(|name| !cordoned.contains(name)).collect();
        if !forgotten.is_empty() {
            let text = format!(
                "expected nodes that are drained later to be cordoned before {machine} is drained; still schedulable: {}",
                listed(forgotten.iter().copied())
            );
            let chinese =
                format!("之后还要排空的节点不应接收 {machine} 的 Pod；以下节点仍可调度：{}", listed_in_chinese(forgotten.iter().copied()));
            let finding = Diagnostic::new(Code::V402, step.because.span, text).chinese(chinese);
            report.at_index(index, "order", finding.at_step(step.id.as_str()));
        }
        later.insert(machine.clone());
    }
}

fn advise(finding: Diagnostic) -> Diagnostic {
    finding.help("Add a worker before this step, or scale a workload down.")
}
