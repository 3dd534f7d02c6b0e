//! etcd has more than one voter after every step, if the source and the target have more.
//!
//! One voter and two both tolerate no failure, so the tolerance does not show the difference: with one, a single disk has all data.

use crate::diag::Code;
use crate::model::Order;
use crate::verify::scene::{Report, Scene};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let (source, target) = (scene.migration.source.etcd.len(), scene.migration.target.etcd.len());
    let mut voters = scene.state.etcd.voters();
    let (Some(only), None) = (voters.next(), voters.next()) else { return };
    if source == 1 || target == 1 {
        return;
    }
    let text = format!("expected at least two voters, as the source has {source} and the target {target}; found only {only}");
    let chinese = format!("迁移前有 {source} 个投票成员，迁移后有 {target} 个；此时只剩 {only}，etcd 的数据只有一份");
    let why = "The only copy of the cluster's data is on that machine. If its disk fails, all changes since the last snapshot are lost.";
    let finding = scene.finding(Code::V214, text).chinese(chinese).why(why);
    let finding = match scene.migration.policy.order.value {
        Order::RemoveThenAdd => finding.help_copy("Add each member before the one that it replaces is removed", "order: addThenRemove"),
        Order::AddThenRemove => finding.help("Add another etcd member, in `target` or in `temporary`."),
    };
    report.at(scene, "etcd", finding);
}
