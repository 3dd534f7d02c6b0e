//! The endpoint changes in its order: certificates, then what answers there, then the cluster's own objects and every client. Only then do
//! machines join and leave, unless the new endpoint is a virtual IP in the network to which they move.

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, ConfigAction, HostAction, InventoryAction, NodeAction};
use crate::model::{JoinAddress, MachineName, Migration};
use crate::verify::scene::{Report, Scene, Whole};
use crate::verify::state::State;

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let action = &scene.step.action;
    let tells = matches!(
        action,
        Action::Config(ConfigAction::PublishEndpoint)
            | Action::Node(NodeAction::RepointWorker { .. })
            | Action::Config(ConfigAction::RepointKubeProxy { .. })
            | Action::Host(HostAction::RepointWorkstation { .. })
    );
    let is_removed = matches!(action, Action::Node(NodeAction::Leave { .. } | NodeAction::Remove { .. }));
    let removes_failed = is_removed && action.machine().is_some_and(|name| scene.migration.is_failed(name));
    let moves = !scene.migration.moves_virtual_ip()
        && !removes_failed
        && matches!(
            action,
            Action::Node(NodeAction::Join { .. } | NodeAction::Leave { .. } | NodeAction::AddWorker { .. } | NodeAction::Remove { .. })
                | Action::Inventory(InventoryAction::Apply)
        );
    if scene.migration.architecture().endpoint_change.is_none() || !(tells || moves) {
        return;
    }
    if let Some(text) = not_ready(scene.state, scene.migration).or_else(|| not_told(scene.state).filter(|_| moves)) {
        report.at(scene, text.clone(), scene.finding(Code::V107, text));
    }
}

pub fn check_the_end(whole: &Whole<'_>, report: &mut Report) {
    check_old_address_is_gone(whole, report);
    let Some(change) = whole.migration.architecture().endpoint_change.as_ref() else { return };
    if let Some(text) = not_ready(whole.end, whole.migration).or_else(|| not_told(whole.end)) {
        report.whole(text.clone(), Diagnostic::new(Code::V107, change.place.span, text));
    }
}

/// Of a virtual IP that moves to another network.
fn check_old_address_is_gone(whole: &Whole<'_>, report: &mut Report) {
    let Some(former) = whole.migration.cluster.virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.former.as_ref()) else { return };
    let (end, address) = (whole.end, &former.address);
    let found = [
        end.virtual_ip.former.first().map(|name| format!("keepalived on {name}")),
        uncertified(end).map(|name| format!("the certificate of {name}")),
        (!end.records.former_virtual_ip_is_forgotten).then(|| "the cluster's own configuration".to_owned()),
    ];
    if let Some(found) = found.into_iter().flatten().next() {
        let text = format!("expected the old virtual IP {} to be unused; found it in {found}", address.value.address);
        report.whole("old virtual IP", Diagnostic::new(Code::V107, address.place.span, text));
    }
}

fn uncertified(state: &State) -> Option<&MachineName> {
    state.api.serving().find(|name| !state.records.certified.contains(*name))
}

fn not_ready(state: &State, migration: &Migration) -> Option<String> {
    // A control plane that joins later gets its certificate from the new configuration.
    if let Some(name) = uncertified(state).filter(|_| !state.records.endpoint_published) {
        return Some(format!("expected a new certificate on every control plane; {name} has its old one"));
    }
    let is_silent = migration.architecture().load_balancer_is_awaited() && state.awaited.is_none()
        || !migration.target.virtual_ip.is_empty() && state.virtual_ip.group(false).next().is_none();
    is_silent.then(|| "expected the new endpoint to respond; nothing has been started there".to_owned())
}

fn not_told(state: &State) -> Option<String> {
    if !state.records.endpoint_published {
        return Some("expected the cluster's own configuration to have the new endpoint and names; it has the old ones".to_owned());
    }
    state.is_used(&JoinAddress::FormerEndpoint).then(|| "expected every client to use the new endpoint; some use the old one".to_owned())
}
