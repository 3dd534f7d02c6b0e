//! The first and last steps for an endpoint that is the address of a control plane. In between it moves whenever that machine leaves.

use crate::ir::{Action, ConfigAction, Phase};
use crate::model::{EndpointProvider, JoinAddress};
use crate::plan::change::Change;
use crate::plan::clients;
use crate::plan::draft::{Draft, StepGroup};

/// No control plane can join a cluster whose configuration has no endpoint.
pub fn configure(change: &Change<'_>, draft: &mut Draft) {
    let migration = change.migration;
    let is_missing = migration.architecture().endpoint == EndpointProvider::Moving { is_configured: false };
    if let Some(server) = migration.moving_endpoint().filter(|_| is_missing) {
        let action = Action::Config(ConfigAction::MoveEndpoint { to: server.clone() });
        draft.then(Phase::ChangeEndpoint, "cluster", action, &migration.source.join_address.place);
    }
}

/// Moves the endpoint away from a control plane that has failed. Its node is deleted by now, so that kube-proxy can be restarted.
pub fn after_failure(change: &Change<'_>, draft: &mut Draft) {
    let migration = change.migration;
    let failed = migration.moving_endpoint().filter(|server| migration.is_failed(server));
    if let Some(server) = failed.and_then(|failed| clients::next_endpoint(change, draft, failed)) {
        let group = StepGroup { phase: Phase::RecoverFailed, name: "cluster.endpoint", because: &migration.source.join_address.place };
        clients::move_endpoint(change, draft, &group, &server);
    }
}

/// Moves the endpoint to its control plane in the target, and removes the former endpoints from the certificates.
pub fn finalize(change: &Change<'_>, draft: &mut Draft) {
    let (target, phase) = (&change.migration.target, Phase::SettleControlPlane);
    let (true, JoinAddress::Machine(server)) = (change.migration.architecture().endpoint_moves(), &target.join_address.value) else {
        return;
    };
    if draft.clients().workstation != target.join_address.value {
        clients::move_endpoint(change, draft, &StepGroup { phase, name: "cluster.endpoint", because: &target.join_address.place }, server);
    }
    for entry in &target.control_plane {
        let action = Action::Config(ConfigAction::IssueCertificate { machine: entry.value.clone() });
        draft.then(phase, &format!("{}.certificate", entry.value), action, &entry.place);
    }
}
