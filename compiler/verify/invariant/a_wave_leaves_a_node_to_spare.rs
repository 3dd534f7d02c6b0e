//! While a wave is drained, its pods have room even if the largest remaining node fails.

use crate::diag::Code;
use crate::ir::{Action, NodeAction};
use crate::verify::scene::{Report, Scene};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let Some(wave) = scene.step.parallel_wave() else { return };
    let nodes = &scene.state.nodes;
    // Too little room without a failure is a finding of `what_is_drained_finds_room`.
    let is_short_anyway = nodes.schedulable == 0 || nodes.room.is_some_and(|room| room.movable > room.capacity);
    if is_short_anyway || !matches!(scene.step.action, Action::Node(NodeAction::Remove { .. } | NodeAction::Leave { .. })) {
        return;
    }
    let (number, count) = (wave.number, wave.workers.len());
    let rest = nodes.room.map(|room| (room.movable, room.capacity.saturating_sub(nodes.largest_capacity())));
    let (text, chinese) = match rest {
        Some((movable, capacity)) if movable > capacity => (
            format!(
                "expected room for {movable} movable pods without the {count} workers of wave {number} and one more node, found room for {capacity}"
            ),
            format!(
                "第 {number} 波的 {count} 个工作节点下线且再有一个节点故障时，有 {movable} 个 Pod 需要迁移，其余节点只能容纳 {capacity} 个"
            ),
        ),
        None if nodes.schedulable == 1 => (
            format!("expected two schedulable nodes without the {count} workers of wave {number}, found one"),
            format!("第 {number} 波的 {count} 个工作节点下线期间，只剩一个可调度节点"),
        ),
        Some(_) | None => return,
    };
    let finding = scene.finding(Code::V402, text).chinese(chinese);
    report.at(scene, "room of a wave", finding.help("Lower `policy.maxUnavailable`, or add a worker before this step."));
}
