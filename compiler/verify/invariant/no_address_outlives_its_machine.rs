//! No address outlives its machine.
//!
//! Who has moved away must be named by nobody: a data directory left on an old member can come up as an empty cluster with the
//! same identity, and a client that still lists the old address reads nothing and writes into it.

use crate::diag::Code;
use crate::model::{JoinAddress, MachineName, Order};
use crate::verify::scene::{Report, Scene};
use crate::verify::state::Serving;

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    datastores(scene, report);
    network(scene, report);
    dns(scene, report);
    if let Some(address) = &scene.state.service_proxies {
        joined(scene, address, "kube-proxy", report);
    }
    for address in scene.state.nodes.addresses() {
        joined(scene, address, "workers", report);
    }
    joined(scene, &scene.state.workstation, "the workstation", report);
}

fn datastores(scene: &Scene<'_>, report: &mut Report) {
    let state = scene.state;
    for (name, server) in state.api.iter().filter(|(_, server)| server.serving != Serving::Stopped) {
        // What was wiped, or is known to be off, cannot come up again; an installer tells the others of it later.
        let may_come_up = |member: &&MachineName| state.etcd.has_data(member) && !scene.migration.is_failed(member);
        for member in server.datastore.iter().filter(|member| state.etcd.has_left(member)).filter(may_come_up) {
            let text = format!(
                "expected the API server of {name} to use only etcd members; {member}, which it uses, is not a member{}",
                scene.when()
            );
            let finding = scene.finding(Code::V101, text).help(format!("Point {name} to members that stay before {member} is removed."));
            report.at(scene, format!("{name} uses {member}"), finding);
        }
    }
}

fn network(scene: &Scene<'_>, report: &mut Report) {
    for list in scene.state.network.lists() {
        members(scene, list, ("the pod network", "network"), report);
    }
}

fn dns(scene: &Scene<'_>, report: &mut Report) {
    let Some(dns) = &scene.state.dns else { return };
    members(scene, &dns.datastore, ("the DNS", "dns"), report);
    joined(scene, &JoinAddress::Machine(dns.server.clone()), "the DNS", report);
}

fn members(scene: &Scene<'_>, list: &[MachineName], (who, key): (&str, &str), report: &mut Report) {
    let may_answer = |member: &&MachineName| !scene.migration.is_failed(member);
    for member in list.iter().filter(|member| scene.state.etcd.has_left(member)).filter(may_answer) {
        let text = format!("expected {who} to use only etcd members; {member}, which it uses, is not a member{}", scene.when());
        let finding = scene.finding(Code::V101, text).help(format!("Point it to members that stay before {member} is removed."));
        report.at(scene, format!("{key} uses {member}"), finding);
    }
}

fn joined(scene: &Scene<'_>, address: &JoinAddress, who: &str, report: &mut Report) {
    let JoinAddress::Machine(machine) = address else { return };
    // Who was given the address of one that has failed has found another one by itself, and is told of it later.
    if scene.state.api.get(machine).is_none() && !scene.migration.is_failed(machine) {
        let text =
            format!("expected {who} to reach the API at a control plane; {machine}, whose address is used, is not one{}", scene.when());
        let is_new = !scene.migration.source.is_control_plane(machine) && scene.migration.target.join_address.value == *address;
        let help = if is_new {
            let or = if scene.migration.policy.order.value == Order::RemoveThenAdd { ", or use `order: addThenRemove`" } else { "" };
            format!("{machine} becomes a control plane later in the plan. Set `target.joinAddress` to one that stays{or}.")
        } else {
            format!("Configure another address for {who} before {machine} is removed.")
        };
        report.at(scene, format!("{who} use {machine}"), scene.finding(Code::V101, text).help(help));
    }
}
