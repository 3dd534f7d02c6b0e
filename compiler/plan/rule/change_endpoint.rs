//! Gives the cluster a new endpoint before any running machine joins or leaves: first the certificates, then the load balancers and the
//! virtual IP, then the clients.

use crate::ir::{Action, ConfigAction, InventoryAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::{Draft, StepGroup};
use crate::plan::{clients, endpoint};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if !has_failed_nodes(change) {
        add_steps(change, draft, Phase::ChangeEndpoint, "");
    }
}

/// The restart of kube-proxy does not end while the cluster has a failed node.
pub fn after_failures(change: &Change<'_>, draft: &mut Draft) {
    if has_failed_nodes(change) {
        add_steps(change, draft, Phase::RecoverFailed, "cluster.endpoint");
    }
}

fn has_failed_nodes(change: &Change<'_>) -> bool {
    change.migration.source.nodes().any(|entry| change.migration.is_failed(&entry.value))
}

fn add_steps(change: &Change<'_>, draft: &mut Draft, phase: Phase, name: &str) {
    let migration = change.migration;
    let Some(new) = migration.architecture().endpoint_change.as_ref() else { return };
    let group = StepGroup { phase, name, because: &new.place };
    if new.former.is_none() {
        clients::issue_certificates(draft, &group);
        return group.then(draft, "cluster", Action::Config(ConfigAction::PublishEndpoint));
    }
    // An address in another network responds only when machines have moved there.
    if migration.moves_virtual_ip() {
        return;
    }
    clients::issue_certificates(draft, &group);
    if migration.source.virtual_ip.is_empty() {
        endpoint::update(change, draft, &StepGroup { name: "cluster.enter", ..group }, &[]);
    }
    clients::repoint_to_target(change, draft, &group);
    // The installer gives the endpoint to the network plugin.
    if migration.architecture().has_inventory() {
        group.then(draft, "inventory", Action::Inventory(InventoryAction::Apply));
    }
}
