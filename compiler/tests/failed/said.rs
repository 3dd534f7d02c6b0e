//! What holds for every plan with a machine that has failed, whatever it was.

use replank::render::is_artifact;

use crate::calls::commands;
use crate::kubeadm::compiled::Compiled;

const PARTS: [&str; 4] = ["preconditions", "run", "verify", "rollback"];

/// Whether a function uses its argument at this position, counted from 1, without connecting to the machine that it names.
fn is_only_named(function: &str, position: usize) -> bool {
    match function {
        "workstation_assert_nodes"
        | "api_assert_endpoint"
        | "fence_wait_for_confirmation"
        | "fence_withdraw"
        | "node_assert_no_volumes"
        | "node_assert_absent"
        | "node_assert_stays_absent"
        | "node_start_deletion"
        | "node_delete_with_password"
        | "node_wait_deleted"
        | "bootstrap_revoke_token"
        | "etcd_assert_not_member"
        | "etcd_remove_member"
        | "k3s_await_member_removal" => position == 1,
        "etcd_assert_healthy" | "etcd2_assert_healthy" | "etcd2_assert_writable" | "etcd_assert_writable" | "etcd_assert_registered" => {
            position > 1
        }
        "kubeadm_assert_no_clients" => true,
        "volume_assert_claim_on" | "volume_assert_movable" => position == 3,
        _ => false,
    }
}

/// Ways in which a command speaks to an address: it would wait there for a machine that does not answer.
fn contacts(line: &str, address: &str) -> bool {
    let reached = [format!("@{address}"), format!("/dev/tcp/{address}/"), format!("ping -c 2 -W 2 '{address}'")];
    let urls = [format!("https://{address}:"), format!("http://{address}:")];
    let asks = ["--endpoints=", "--server=", "--peers=", "curl "];
    reached.iter().any(|way| line.contains(way))
        || line.split_whitespace().any(|word| asks.iter().any(|ask| word.starts_with(ask)) && urls.iter().any(|url| word.contains(url)))
        || (line.contains("curl ") && urls.iter().any(|url| line.contains(url)))
}

/// No command runs on the machine or connects to it; only its own steps probe whether it responds.
#[track_caller]
pub fn no_command_contacts(plan: &Compiled, machine: &str, address: &str) {
    let about_itself = [
        format!("25-recover-failed/{machine}.fence"),
        format!("25-recover-failed/{machine}"),
        format!("25-recover-failed/{machine}.node"),
        format!("90-clean-up/{machine}"),
    ];
    for (step, part) in plan.steps().flat_map(|step| PARTS.map(|part| (step, part))).filter(|(step, part)| step[*part].is_array()) {
        let id = step["id"].as_str().unwrap();
        let is_own = about_itself.iter().any(|own| own == id);
        for command in commands(&step[part]) {
            assert_ne!(command.on, machine, "{id}");
            let Some(call) = &command.call else {
                for line in command.shell.lines().filter(|line| contacts(line, address)) {
                    assert!(is_own && (line.contains("/dev/tcp/") || line.contains("ping ")), "{id} contacts {machine}: {line}");
                }
                continue;
            };
            let probes = is_own && ["fence_assert_silent", "fence_assert_off", "kubespray_assert_off"].contains(&call[0].as_str());
            for (position, word) in call.iter().enumerate() {
                let is_named = word.contains(address) || word.split(',').any(|name| name == machine);
                assert!(!is_named || probes || is_only_named(&call[0], position), "{id} contacts {machine}: {call:?}");
            }
            let setting = command.shell.lines().find(|line| line.starts_with("PLAN_") && line.contains(address));
            assert_eq!(setting, None, "{id}: {call:?}");
        }
    }
}

/// No command contacts the machine, and no file that is installed has its address.
#[track_caller]
pub fn nobody_asks(plan: &Compiled, machine: &str, address: &str) {
    no_command_contacts(plan, machine, address);
    // What is installed on machines names it no more. What is compared with the cluster of today still does.
    let pages = |path: &str| {
        !is_artifact(path)
            || ["k3s-settings", "workstation/cluster-configuration.yaml", "workstation/node-changes"].iter().any(|end| path.ends_with(end))
    };
    for (path, text) in plan.files.iter().filter(|(path, _)| !pages(path)) {
        assert!(!text.contains(address), "{path} names {machine}:\n{text}");
    }
}

/// The steps stand in this order.
#[track_caller]
pub fn order(plan: &Compiled, steps: &[&str]) {
    let places: Vec<usize> = steps.iter().map(|step| plan.place(step)).collect();
    assert!(places.is_sorted(), "{steps:?} stand at {places:?}");
}

/// What etcd tolerates after a step.
#[track_caller]
pub fn tolerance(plan: &Compiled, step: &str) -> i64 {
    plan.step(step)["after"]["etcd"]["tolerance"].as_i64().unwrap()
}
