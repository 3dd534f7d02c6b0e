//! Certificates cover the new endpoint before it answers; it answers before anybody is told of it; and everybody is told before a machine
//! joins through it, or leaves with the old one.

use crate::ir::{Action, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::front::{Folder, follow};

const PHASE: Phase = Phase::ChangeEndpoint;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let Some(endpoint) = change.migration.facts().endpoint_change else { return };
    let (source, because) = (&change.migration.source, &endpoint.place);
    for role in &source.control_plane {
        draft.then(PHASE, &format!("{}.certificate", role.value), Action::IssueCertificate { machine: role.value.clone() }, because);
    }
    if endpoint.former.is_some() && source.virtual_ip.is_empty() {
        follow(change, draft, &Folder { phase: PHASE, name: "cluster.enter", because }, &[]);
    }
    draft.then(PHASE, "cluster", Action::PublishEndpoint, because);
    if endpoint.former.is_none() {
        return;
    }
    let join = &change.migration.target.join_address.value;
    for role in source.nodes() {
        draft.then(PHASE, role.value.as_str(), Action::RepointWorker { machine: role.value.clone(), join: join.clone() }, because);
    }
    draft.then(PHASE, "service-proxies", Action::RepointServiceProxies { join: join.clone() }, because);
    draft.then(PHASE, "workstation", Action::RepointWorkstation { join: join.clone() }, because);
}
