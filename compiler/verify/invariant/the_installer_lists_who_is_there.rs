//! The installer lists who is there: whoever is listed and has left would be added again by the next run over the whole list.
//!
//! One that is rebuilt stays listed on purpose, until the run that adds it again. Also asked: machines that join are sent to a control
//! plane that serves, the installer works with the versions that run, and packages are where they are looked for.

use crate::diag::Code;
use crate::ir::{Action, Inventory, InventoryAction, MachineRole, NodeAction};
use crate::model::MachineName;
use crate::verify::scene::{Report, Role, Scene, Whole, listed};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    if !scene.migration.architecture().has_inventory() {
        return;
    }
    match &scene.step.action {
        Action::Node(NodeAction::Join { machine, roles, .. }) => {
            prepared(scene, report);
            bootstrap(scene, report);
            packages(scene, machine, report);
            if roles != &[MachineRole::Worker] {
                listed_and_gone(scene, Some(machine), report);
            }
        }
        Action::Inventory(InventoryAction::Apply) => {
            prepared(scene, report);
            listed_and_gone(scene, None, report);
        }
        Action::Node(NodeAction::Leave { .. }) | Action::Inventory(InventoryAction::Reorder { .. }) => prepared(scene, report),
        _ => {}
    }
}

/// `joiner` is not there yet, and is about to be.
fn listed_and_gone(scene: &Scene<'_>, joiner: Option<&MachineName>, report: &mut Report) {
    let inventory = &scene.state.installer.inventory;
    let is_gone = |name: &&MachineName| scene.state.role_of(name).is_none() && Some(*name) != joiner;
    let core = inventory.control_plane.iter().chain(&inventory.etcd);
    let mut gone: Vec<_> = core.filter(is_gone).collect();
    gone.sort_unstable();
    gone.dedup();
    if let Some(first) = gone.first() {
        let text = format!("expected an inventory of the machines in the cluster; listed, but removed: {}", listed(gone.iter().copied()));
        let why = "A run over the whole inventory adds every machine in it.";
        report.at(scene, first.as_str(), scene.finding(Code::V602, text).why(why));
    }
}

fn bootstrap(scene: &Scene<'_>, report: &mut Report) {
    let gone = scene.state.installer.bootstrap.as_ref().filter(|name| !scene.state.serves(name));
    if let Some(machine) = gone {
        let text = format!("expected new machines to join through a running control plane; they would use {machine}");
        let why = "A new machine uses the address that the cluster publishes for joins, regardless of the installer's inventory.";
        report.at(scene, "bootstrap", scene.finding(Code::V603, text).why(why));
    }
}

fn prepared(scene: &Scene<'_>, report: &mut Report) {
    if !scene.state.installer.is_prepared {
        let text = "expected the installer to be prepared with the running versions and the inventory of the spec; it was not";
        let why = "A run without a pinned version upgrades the cluster to the installer's default version.";
        report.at(scene, "installer", scene.finding(Code::V604, text).why(why));
    }
}

fn packages(scene: &Scene<'_>, machine: &MachineName, report: &mut Report) {
    let os = scene.migration.machines.get(machine).and_then(|machine| machine.os.target.as_ref());
    let Some(os) = os.filter(|os| scene.migration.architecture().imports_packages_of(os)) else { return };
    if !scene.state.records.packages.contains(os) {
        let text = format!("expected the packages for {os} in the repository that {machine} uses; they were not imported");
        let why = "The machine would already have left the cluster, and its installation would stop in the middle.";
        report.at(scene, os.to_string(), scene.finding(Code::V605, text).why(why));
    }
}

/// In the end: the target's order, proxies that know the target's control planes, the target's operating systems.
pub fn check_the_end(whole: &Whole<'_>, report: &mut Report) {
    let (installer, target) = (&whole.end.installer, &whole.migration.target);
    if whole.plan.steps.is_empty() || installer.inventory == Inventory::default() {
        return;
    }
    for (role, found) in [(Role::ControlPlane, &installer.inventory.control_plane), (Role::Etcd, &installer.inventory.etcd)] {
        if !role.names(target).eq(found) {
            let text = format!("expected the inventory to list {}; it lists {}", listed(role.names(target)), listed(found));
            report.whole(format!("list {role:?}"), role.finding(Code::V501, target, None, text));
        }
    }
    let mut workers: Vec<_> = installer.inventory.workers.iter().collect();
    let mut wanted: Vec<_> = Role::Worker.names(target).collect();
    workers.sort_unstable();
    wanted.sort_unstable();
    if workers != wanted {
        let text = format!("expected the inventory to list the workers {}; it lists {}", listed(wanted), listed(workers));
        report.whole("list of workers", Role::Worker.finding(Code::V501, target, None, text));
    }
    proxies(whole, report);

    let gone = installer.bootstrap.as_ref().filter(|name| !target.is_control_plane(name));
    if let Some(machine) = gone {
        let text = format!("expected later machines to join through a control plane of the target; they would use {machine}");
        report.whole("bootstrap", Role::ControlPlane.finding(Code::V603, target, None, text));
    }
}

fn proxies(whole: &Whole<'_>, report: &mut Report) {
    let Some(known) = &whole.end.installer.proxies else { return };
    let stale: Vec<_> = known.iter().filter(|name| !whole.migration.target.is_control_plane(name)).collect();
    let unknown: Vec<_> = Role::ControlPlane.names(&whole.migration.target).filter(|name| !known.contains(name)).collect();
    if !stale.is_empty() || !unknown.is_empty() {
        let text = format!(
            "expected the workers' proxies to have the target's control planes as upstreams; stale: {}; missing: {}",
            listed(stale),
            listed(unknown)
        );
        report.whole("proxies", Role::ControlPlane.finding(Code::V101, &whole.migration.target, None, text));
    }
}
