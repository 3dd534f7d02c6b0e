//! The API survives the loss of any one host, if it did before the first step.
//!
//! An API server whose list of etcd members would be dead with the host is lost with it. Quorum is not asked here.

use crate::diag::Code;
use crate::model::Order;
use crate::verify::scene::{Redundancy, Report, Scene, listed, listed_in_chinese};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let fatal = &scene.exposed.fatal_to_api;
    if scene.baseline.api == Redundancy::OneIsFatal || fatal.is_empty() {
        return;
    }
    let serving = listed(scene.state.api.serving());
    let text =
        format!("expected the API to survive the loss of any one machine; serving: {serving}; the loss of {} ends it", listed(fatal));
    let chinese = format!(
        "任意一台机器故障后 API 仍须可用；目前提供服务的是 {}，{} 故障会使 API 中断",
        listed_in_chinese(scene.state.api.serving()),
        listed_in_chinese(fatal)
    );
    let why = "An API server fails with its machine, and also with the last running etcd member of its list.";
    let finding = scene.finding(Code::V103, text).chinese(chinese).why(why);
    // Several servers that fall together share the one member that is there so far.
    let share_a_member = scene.state.api.serving().count() > 1;
    let is_endpoint = scene.state.endpoint_machines().any(|machine| fatal.contains(machine));
    let finding = match scene.migration.policy.order.value {
        Order::RemoveThenAdd | Order::AddThenRemove if is_endpoint => finding
            .why("The endpoint of the API is the address of that machine, so clients reach no other API server.")
            .help("Use a virtual IP, a load balancer or a DNS name as the endpoint."),
        Order::RemoveThenAdd if share_a_member => finding.help_copy(
            "Add etcd members before those that they replace are removed, so that API servers can use two",
            "order: addThenRemove",
        ),
        Order::RemoveThenAdd | Order::AddThenRemove => {
            finding.help("Add a control plane, or more etcd members for the API servers, before this step.")
        }
    };
    report.at(scene, "api", finding);
}
