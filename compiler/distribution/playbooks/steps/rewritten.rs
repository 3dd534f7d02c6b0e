//! What kubespray's `cluster.yml` overwrites in every run: the cluster's DNS, and containerd's configuration.
//!
//! Responsible for: whether a plan comes to that, and where. Does not know what stands there today: the first phase asks.

use serde_json::Value;

use crate::distribution::playbooks::installation::Installation;
use crate::ir::{Action, InventoryAction, MachineRole, NodeAction, Step};
use crate::lower::moment::Moment;
use crate::model::{Machine, MachineState};

/// The ConfigMaps of DNS servers that a later step applies (kubespray, `roles/kubernetes-apps/ansible`).
pub fn dns(moment: &Moment<'_>, installation: &Installation) -> Vec<&'static str> {
    let is_skipped = |tag: &str| installation.skip_tags.iter().any(|skipped| skipped == tag);
    if !moment.later.iter().any(runs_cluster) || is_skipped("apps") || is_skipped("coredns") {
        return Vec::new();
    }
    let variable = |name: &str| installation.variables.get(name);
    let is_off = |name: &str| variable(name) == Some(&Value::Bool(false));
    let is_other = variable("dns_mode").is_some_and(|mode| mode == "manual" || mode == "none");
    let server = (!is_other && !is_off("deploy_coredns")).then_some("coredns");
    let local = (!is_skipped("nodelocaldns") && !is_off("enable_nodelocaldns")).then_some("nodelocaldns");
    server.into_iter().chain(local).collect()
}

/// The machines of today whose containerd a later step configures anew (kubespray, `roles/container-engine/containerd`).
pub fn containerd<'a>(moment: &'a Moment<'_>, installation: &Installation) -> Vec<&'a Machine> {
    let is_other = installation.variables.get("container_manager").is_some_and(|manager| manager != "containerd");
    if is_other || !moment.later.iter().any(runs_cluster) {
        return Vec::new();
    }
    let reaches_all = moment.later.iter().any(|step| step.action == Action::Inventory(InventoryAction::Apply));
    let inventory = &moment.step.standing.inventory;
    let is_reached = |machine: &&Machine| {
        let is_core = inventory.control_plane.contains(&machine.name) || inventory.etcd.contains(&machine.name);
        machine.state == MachineState::Running && (reaches_all || is_core)
    };
    inventory.machines().filter_map(|name| moment.migration.machines.get(name)).filter(is_reached).collect()
}

/// A worker joins by `scale.yml`, which is kept to it.
fn runs_cluster(step: &Step) -> bool {
    match &step.action {
        Action::Node(NodeAction::Join { roles, .. }) => roles.as_slice() != [MachineRole::Worker],
        action => *action == Action::Inventory(InventoryAction::Apply),
    }
}
