//! Certificates cover the new endpoint before it answers; it answers before anybody is told of it; and everybody is told before a machine
//! joins through it, or leaves with the old one.

use crate::ir::{Action, ConfigAction, HostAction, NodeAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::front::{Folder, follow};

const PHASE: Phase = Phase::ChangeEndpoint;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let Some(endpoint) = change.migration.architecture().endpoint_change.as_ref() else { return };
    let (source, because) = (&change.migration.source, &endpoint.place);
    for role in &source.control_plane {
        draft.then(
            PHASE,
            &format!("{}.certificate", role.value),
            Action::Config(ConfigAction::IssueCertificate { machine: role.value.clone() }),
            because,
        );
    }
    if endpoint.former.is_some() && source.virtual_ip.is_empty() {
        follow(change, draft, &Folder { phase: PHASE, name: "cluster.enter", because }, &[]);
    }
    draft.then(PHASE, "cluster", Action::Config(ConfigAction::PublishEndpoint), because);
    if endpoint.former.is_none() {
        return;
    }
    let join = &change.migration.target.join_address.value;
    for role in source.nodes() {
        draft.then(
            PHASE,
            role.value.as_str(),
            Action::Node(NodeAction::RepointWorker { machine: role.value.clone(), join: join.clone() }),
            because,
        );
    }
    draft.then(PHASE, "service-proxies", Action::Config(ConfigAction::RepointKubeProxy { join: join.clone() }), because);
    draft.then(PHASE, "workstation", Action::Host(HostAction::RepointWorkstation { join: join.clone() }), because);
}
