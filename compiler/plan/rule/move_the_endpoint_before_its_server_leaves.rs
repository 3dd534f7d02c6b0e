//! An endpoint that is the address of a control plane moves to another one before that control plane leaves: first in the cluster's own
//! configuration, then on every node, in kube-proxy and on the workstation. In the end no certificate has a former endpoint.

use crate::ir::{Action, ConfigAction, HostAction, NodeAction, Phase};
use crate::model::{EndpointProvider, JoinAddress, MachineName};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::front::Folder;

/// No control plane can join a cluster whose configuration has no endpoint.
pub fn configure(change: &Change<'_>, draft: &mut Draft) {
    let migration = change.migration;
    if let (EndpointProvider::Moving { is_configured: false }, Some(server)) =
        (&migration.architecture().endpoint, migration.moving_endpoint())
    {
        let action = Action::Config(ConfigAction::MoveEndpoint { to: server.clone() });
        draft.then(Phase::ChangeEndpoint, "cluster", action, &migration.source.join_address.place);
    }
}

pub fn move_to(change: &Change<'_>, draft: &mut Draft, folder: &Folder<'_>, server: &MachineName) {
    let join = JoinAddress::Machine(server.clone());
    folder.then(draft, "cluster", Action::Config(ConfigAction::MoveEndpoint { to: server.clone() }));
    // The control plane that has had the endpoint from the start is about to leave, and uses its own API server until then.
    let is_first = |name: &MachineName| change.migration.moving_endpoint() == Some(name) && !draft.has_joined(name);
    for machine in draft.nodes().filter(|name| !is_first(name)).cloned().collect::<Vec<_>>() {
        folder.then(draft, machine.clone().as_str(), Action::Node(NodeAction::RepointWorker { machine, join: join.clone() }));
    }
    folder.then(draft, "service-proxies", Action::Config(ConfigAction::RepointKubeProxy { join: join.clone() }));
    folder.then(draft, "workstation", Action::Host(HostAction::RepointWorkstation { join }));
}

pub fn settle(change: &Change<'_>, draft: &mut Draft) {
    let (target, phase) = (&change.migration.target, Phase::SettleControlPlane);
    let (true, JoinAddress::Machine(server)) = (change.migration.architecture().endpoint_moves(), &target.join_address.value) else {
        return;
    };
    if *draft.workstation() != target.join_address.value {
        move_to(change, draft, &Folder { phase, name: "cluster.endpoint", because: &target.join_address.place }, server);
    }
    for role in &target.control_plane {
        let action = Action::Config(ConfigAction::IssueCertificate { machine: role.value.clone() });
        draft.then(phase, &format!("{}.certificate", role.value), action, &role.place);
    }
}
