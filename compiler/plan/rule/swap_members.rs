//! Swaps the remaining etcd members one by one, with their control planes unless etcd is external. An old member leaves as soon as etcd
//! can spare it, and a new one follows, so that etcd never has many more voters than it needs.

use std::collections::VecDeque;

use crate::ir::Phase;
use crate::plan::change::{Change, Entry};
use crate::plan::draft::Draft;
use crate::plan::lifecycle::{self, Enter, Exit, Next};
use crate::plan::{inventory, members};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let is_separate = change.has_separate_members();
    let (phase, roles) = if is_separate { (Phase::SwapEtcd, Enter::EtcdMember) } else { (Phase::SwapControlPlane, Enter::AllRoles) };
    let (mut joining, mut leaving) = remaining(change, draft);
    while draft.has_room() && !(joining.is_empty() && leaving.is_empty()) {
        if joining.is_empty() {
            release_delegates(change, draft, phase, &leaving);
        }
        let can_leave =
            |old: &mut Entry<'_>| joining.front().is_none_or(|new| members::can_remove_first(change, draft, &old.value, &new.value));
        if let Some(old) = leaving.pop_front_if(can_leave) {
            let member_follows = joining.is_empty() && leaving.front().is_some_and(|next| draft.standing().etcd.contains(&next.value));
            let next = if member_follows { Next::AnotherMemberLeaves } else { Next::Other };
            lifecycle::exit(change, draft, phase, old, if is_separate { Exit::EtcdMember } else { Exit::AllRoles(next) });
        }
        if let Some(new) = joining.pop_front() {
            lifecycle::enter(change, draft, phase, new, roles);
        }
    }
}

/// The machines that still join, and those that leave.
fn remaining<'m>(change: &Change<'m>, draft: &Draft) -> (VecDeque<Entry<'m>>, VecDeque<Entry<'m>>) {
    if change.has_separate_members() {
        return (change.etcd.joining.iter().copied().skip(members::early_joins(change)).collect(), change.etcd.leaving.clone().into());
    }
    let joining = members::join_order(change).into_iter().filter(|entry| !draft.machines().has_joined(&entry.value));
    (joining.collect(), members::leave_order(change).into())
}

/// Machines that stay become the first hosts now: the inventory cannot be applied later, while it contains a removed machine.
fn release_delegates(change: &Change<'_>, draft: &mut Draft, phase: Phase, leaving: &VecDeque<Entry<'_>>) {
    for entry in leaving {
        if inventory::is_delegate(draft, &entry.value) {
            lifecycle::release_clients(change, draft, phase, entry);
        }
    }
}
