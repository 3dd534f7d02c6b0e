//! Every published endpoint reaches a live API server at every moment.
//!
//! The virtual IP reaches the API while one of its candidates serves: keepalived's check moves the address away from a candidate
//! that does not. A machine's own address reaches the API while that machine serves; for the length of a restart its clients go
//! on with the other API servers, whose addresses they have learned, so that a restart counts only where no other one serves.
//! Where one API server writes at a time, nodes whose server has stopped go on without until they are told of the next, with no
//! controller to miss them. A machine whose API server is gone for good is found as an address that outlived its machine.

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, ConfigAction};
use crate::model::{JoinAddress, MachineName};
use crate::verify::scene::{Report, Scene, listed, listed_in_chinese};
use crate::verify::state::Serving;

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let state = scene.state;
    if let Some(silent) = state.virtual_ips(scene.migration).find(|group| !group.iter().any(|name| state.answers(name, scene.migration))) {
        let candidates = listed(silent.iter().copied());
        let text = format!(
            "expected one of the candidates to serve the API{}; the candidates are {candidates}, and none of them serves it",
            scene.when()
        );
        let names = listed_in_chinese(silent);
        let chinese = format!("虚拟 IP 的候选节点中至少须有一个提供 API；候选节点为 {names}，均未提供{}", scene.aside_in_chinese());
        report.at(scene, "virtual IP", advise(scene, scene.finding(Code::V102, text).chinese(chinese)));
    }
    let restarts = |name: &&MachineName| state.api.get(name).is_some_and(|server| server.serving == Serving::Restarting);
    if let Some(machine) = state.endpoint_machines().find(restarts).filter(|_| state.api.serving().next().is_some()) {
        let text = format!("expected an API server at the endpoint{}; that is the address of {machine} alone", scene.when());
        let chinese = format!("API 地址即 {machine} 自身的地址，其 API server 未运行{}", scene.aside_in_chinese());
        let help = "It lasts until the API server has started. To avoid it, give the cluster an endpoint in front of all control planes.";
        report.at(scene, "endpoint", scene.finding(Code::V102, text).chinese(chinese).help(help));
    }
    let workers = state.nodes.addresses().filter(|address| **address != state.workstation);
    for address in workers.chain(std::iter::once(&state.workstation)) {
        let machine = match address {
            JoinAddress::Machine(machine) => machine,
            JoinAddress::OwnProxy | JoinAddress::LoadBalancer | JoinAddress::FormerEndpoint => {
                if state.reachable().next().is_none() {
                    let (place, in_chinese) = if *address == JoinAddress::OwnProxy {
                        ("to which the workers' proxies point", "工作节点的代理所指向的")
                    } else {
                        ("at the endpoint", "API 地址背后的")
                    };
                    let text = format!("expected a running API server {place}{}; found none", scene.when());
                    let chinese = format!("{in_chinese} API server 均未运行{}", scene.aside_in_chinese());
                    report.at(scene, "proxies", advise(scene, scene.finding(Code::V102, text).chinese(chinese)));
                }
                continue;
            }
            JoinAddress::VirtualIp => continue,
        };
        let restarts = state.api.get(machine).is_some_and(|server| matches!(server.serving, Serving::Restarting | Serving::Stopped));
        if restarts && state.api.serving().next().is_none() {
            let text = format!("expected an API server to serve the clients of {machine}{}; found none", scene.when());
            let chinese = format!("通过 {machine} 访问 API 的客户端没有可用的 API server{}", scene.aside_in_chinese());
            report.at(scene, machine.as_str(), advise(scene, scene.finding(Code::V102, text).chinese(chinese)));
        }
    }
}

fn advise(scene: &Scene<'_>, finding: Diagnostic) -> Diagnostic {
    let finding = finding.why("Running pods continue without the API, but no pod is scheduled or replaced, and API requests fail.");
    if scene.migration.architecture().has_single_api_server() {
        return finding.help(
            "It lasts a few seconds, until the new API server has started. No order of steps avoids it: with this distribution only one API server \
             may write at a time.",
        );
    }
    if scene.migration.in_place().is_some() {
        return finding.help(
            "It lasts from the start of the step until you have changed the address and the control plane has started. To avoid it, declare \
             a spare machine as `temporary: {controlPlane: [spare]}`.",
        );
    }
    if matches!(scene.step.action, Action::Config(ConfigAction::ConvertDatastore { .. })) {
        return finding
            .help("It lasts while the server restarts and copies its data. No order of steps avoids it: SQLite has only one server.");
    }
    finding.help("Add another control plane to the target, so that one serves while another restarts.")
}
