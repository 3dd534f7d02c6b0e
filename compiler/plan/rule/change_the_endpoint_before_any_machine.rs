//! Certificates cover the new endpoint before it answers; it answers before anybody is told of it; and everybody is told before a machine
//! joins through it, or leaves with the old one.

use crate::ir::{Action, ConfigAction, HostAction, NodeAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::front::{Folder, follow};
use crate::source::Place;

const PHASE: Phase = Phase::ChangeEndpoint;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let Some(endpoint) = change.migration.architecture().endpoint_change.as_ref() else { return };
    let because = &endpoint.place;
    if endpoint.former.is_none() {
        issue_certificates(draft, PHASE, "", because);
        return draft.then(PHASE, "cluster", Action::Config(ConfigAction::PublishEndpoint), because);
    }
    // The address in another network responds only when machines have moved there.
    if change.migration.moves_virtual_ip() {
        return;
    }
    issue_certificates(draft, PHASE, "", because);
    if change.migration.source.virtual_ip.is_empty() {
        follow(change, draft, &Folder { phase: PHASE, name: "cluster.enter", because }, &[]);
    }
    repoint_clients(change, draft, PHASE, "", because);
}

/// On every control plane that serves. `prefix` begins the names of the steps.
pub fn issue_certificates(draft: &mut Draft, phase: Phase, prefix: &str, because: &Place) {
    for machine in draft.standing().api.clone() {
        draft.then(phase, &format!("{prefix}{machine}.certificate"), Action::Config(ConfigAction::IssueCertificate { machine }), because);
    }
}

/// The cluster's own objects first, then every node, kube-proxy and the workstation.
pub fn repoint_clients(change: &Change<'_>, draft: &mut Draft, phase: Phase, prefix: &str, because: &Place) {
    let (join, nodes) = (&change.migration.target.join_address.value, draft.nodes().cloned().collect::<Vec<_>>());
    let mut then = |name: &str, action| draft.then(phase, &format!("{prefix}{name}"), action, because);
    then("cluster", Action::Config(ConfigAction::PublishEndpoint));
    for machine in &nodes {
        then(machine.as_str(), Action::Node(NodeAction::RepointWorker { machine: machine.clone(), join: join.clone() }));
    }
    then("service-proxies", Action::Config(ConfigAction::RepointKubeProxy { join: join.clone() }));
    then("workstation", Action::Host(HostAction::RepointWorkstation { join: join.clone() }));
}
