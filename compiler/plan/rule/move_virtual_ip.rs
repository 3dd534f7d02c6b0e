//! Moves the virtual IP once, to machines whose API servers are running: the priorities change, the new candidates start as backups, and
//! the old ones stop. Where the virtual IP changes with each control plane, only a new one is started here.

use crate::ir::{Action, EndpointAction, Phase};
use crate::model::MachineName;
use crate::plan::change::Change;
use crate::plan::draft::{Draft, StepGroup};
use crate::plan::{endpoint, keepalived};

const PHASE: Phase = Phase::MoveVirtualIp;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if change.migration.endpoint_follows_each_server() && change.virtual_ip_is_new() {
        let group = StepGroup { phase: PHASE, name: "cluster.enter", because: &change.migration.target.place };
        return endpoint::update(change, draft, &group, &[]);
    }
    if !change.virtual_ip_moves_at_once() || change.virtual_ip.is_nothing() && !change.virtual_ip_is_reordered() {
        return;
    }
    if !keepalived::priorities_suffice(change) {
        keepalived::assign_priorities(change, draft, PHASE, "");
    }
    start_candidates(change, draft, PHASE, "");
    if let Some(first) = change.virtual_ip.leaving.first() {
        let leaving = change.virtual_ip.leaving.iter().map(|entry| entry.value.clone()).collect();
        draft.then(PHASE, "hand-over", Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }), &first.place);
    }
}

/// Starts the candidates that could join only after old control planes had left.
pub fn finalize(change: &Change<'_>, draft: &mut Draft) {
    if change.virtual_ip_moves_at_once() {
        start_candidates(change, draft, Phase::SettleControlPlane, ".virtual-ip");
    }
}

fn start_candidates(change: &Change<'_>, draft: &mut Draft, phase: Phase, suffix: &str) {
    for entry in &change.virtual_ip.joining {
        if can_start(draft, &entry.value) {
            draft.then(phase, &format!("{}{suffix}", entry.value), keepalived::start(change, &entry.value), &entry.place);
        }
    }
}

fn can_start(draft: &Draft, machine: &MachineName) -> bool {
    let standing = draft.standing();
    (standing.api.contains(machine) || draft.load_balancers().runs_on(machine)) && !standing.virtual_ip.contains(machine)
}
