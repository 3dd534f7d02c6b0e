//! Machines that do not answer leave first, where roles travel apart: a person makes sure that each stays off; then its member of etcd is
//! removed, and its node deleted.
//!
//! Members go before nodes: a silent one counts for quorum, and etcd takes no newcomer meanwhile. Pods are released when the node is
//! deleted, and not before: nobody else can say that they have stopped.

use std::collections::BTreeSet;

use crate::ir::{Action, EtcdAction, NodeAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::rule::add_control_planes_before_others_leave::members_that_stay;

const PHASE: Phase = Phase::RecoverFailed;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let mut seen = BTreeSet::new();
    for role in
        change.failed_members().chain(change.failed_nodes()).chain(change.failed_balancers()).filter(|role| seen.insert(&role.value))
    {
        draft.then(PHASE, &format!("{}.fence", role.value), Action::FenceMachine { machine: role.value.clone() }, &role.place);
    }
    for role in change.failed_members() {
        let stays = members_that_stay(change, draft).into_iter().next();
        let Some(leader_to) = stays.or_else(|| draft.standing().etcd.first().cloned()) else { break };
        let action = Action::Etcd(EtcdAction::RemoveMember { machine: role.value.clone(), leader_to });
        draft.then(PHASE, role.value.as_str(), action, &role.place);
    }
    for role in change.failed_nodes() {
        let action = Action::Node(NodeAction::Remove { machine: role.value.clone(), cordoned: Vec::new() });
        draft.then(PHASE, &format!("{}.node", role.value), action, &role.place);
    }
}
