//! Machines that do not answer leave first: an installer that asks every machine it knows fails at each of them. Those that have a
//! role at both ends come back at once, installed anew, because nothing else should be changed while a member of etcd is missing.

use std::collections::BTreeSet;

use crate::ir::{Action, InventoryAction, Phase};
use crate::model::MachineName;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::together::{Next, come_back, leave};

const PHASE: Phase = Phase::RecoverFailed;

/// An earlier plan may have ended before those that join were sent to the first of the new list.
fn lead_newcomers_to_the_first(change: &Change<'_>, draft: &mut Draft) {
    let first = draft.standing().inventory.control_plane.first().cloned();
    if let (true, Some(_), Some(to)) = (change.migration.unsettled, draft.bootstrap(), first) {
        draft.then(PHASE, "bootstrap", Action::Inventory(InventoryAction::RepointBootstrap { to }), &change.migration.source.place);
    }
}

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let source = &change.migration.source;
    let mut seen = BTreeSet::new();
    let all = source.control_plane.iter().chain(&source.etcd).chain(&source.workers);
    let failed: Vec<_> = all.filter(|role| change.migration.is_failed(&role.value) && seen.insert(&role.value)).collect();
    for role in change.failed_balancers() {
        draft.then(PHASE, &format!("{}.fence", role.value), Action::FenceMachine { machine: role.value.clone() }, &role.place);
    }
    for role in &failed {
        if !change.migration.architecture().has_inventory() {
            // Without an installer between them a machine that comes up again speaks to the others at once.
            let fence = Action::FenceMachine { machine: role.value.clone() };
            draft.then(PHASE, &format!("{}.fence", role.value), fence, &role.place);
        }
        leave(change, draft, PHASE, role, Next::SomethingElse);
    }
    // While one of them was listed nothing could be told to everybody.
    let because = failed.first().map_or(&source.place, |first| &first.place);
    if !draft.is_applied() {
        draft.then(PHASE, "inventory", Action::Inventory(InventoryAction::Apply), because);
    }
    lead_newcomers_to_the_first(change, draft);
    let comes_back = |name: &MachineName| change.migration.is_rebuilt(name) || change.migration.successor(name).is_some();
    for role in failed.into_iter().filter(|role| comes_back(&role.value)) {
        come_back(change, draft, PHASE, role);
    }
}
