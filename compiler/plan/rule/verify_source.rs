//! Verifies the assumptions of the plan before any change: the workstation reaches all machines, and keepalived allows a hand-over.

use crate::ir::{Action, EndpointAction, HostAction, Phase};
use crate::plan::change::{Change, names};
use crate::plan::draft::Draft;
use crate::plan::keepalived::lowest_priority;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let migration = change.migration;
    draft.then(Phase::Prepare, "workstation", Action::Host(HostAction::PrepareWorkstation), &migration.target.place);
    let rebuilds_a_candidate = migration.endpoint_follows_each_server() && !change.virtual_ip.rebuilt.is_empty();
    let loses_a_candidate = migration.source.virtual_ip.iter().any(|entry| !migration.target.is_virtual_ip_candidate(&entry.value));
    let moves = loses_a_candidate || !change.virtual_ip.is_nothing() || change.virtual_ip_is_reordered() || rebuilds_a_candidate;
    let mut candidates = names(&migration.source.virtual_ip);
    candidates.retain(|name| !migration.is_failed(name));
    if let Some(first) = migration.source.virtual_ip.first().filter(|_| moves && !candidates.is_empty()) {
        let action = Action::Endpoint(EndpointAction::VerifyVirtualIp { candidates, below: lowest_priority(change) });
        draft.then(Phase::Prepare, "virtual-ip", action, &first.place);
    }
}
