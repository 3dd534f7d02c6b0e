//! Control planes and etcd members that join come before the first old one leaves: those that help out, and as many of the others as it
//! takes until an old one can be spared.

use std::collections::BTreeSet;

use crate::ir::Phase;
use crate::model::{EtcdJoin, JoinAddress, MachineName, Order};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::rule::grow_etcd_before_it_shrinks::vacancies;
use crate::plan::rule::rebuild_machines_one_by_one_and_the_first_last::workers_wait;
use crate::plan::together::join;
use crate::source::Located;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    grow(change, draft, None);
}

/// Promotions that have waited for new workers come before any member is rebuilt. Volumes of failed machines are recovered first,
/// because a promotion drains a node.
pub fn when_new_workers_have_joined(change: &Change<'_>, draft: &mut Draft) {
    let mut volumes = change.migration.storage.iter().flat_map(|application| &application.volumes);
    if !volumes.any(|volume| change.migration.is_failed(&volume.on.value)) {
        resume(change, draft, Phase::AddWorkers);
    }
}

/// The same for those that have also waited for volumes.
pub fn before_members_are_rebuilt(change: &Change<'_>, draft: &mut Draft) {
    resume(change, draft, Phase::RebuildControlPlane);
}

/// If no member is rebuilt, none leaves before the swap, which has the remaining joins.
fn resume(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    let migration = change.migration;
    let is_rebuilt_later = |name: &MachineName| !migration.is_failed(name) && !migration.rejoins_in_another_role(name);
    if change.etcd.rebuilt.iter().any(|role| is_rebuilt_later(&role.value)) && !workers_wait(change) {
        grow(change, draft, Some(phase));
    }
}

/// `later` is the phase of the steps if the new workers have joined.
fn grow(change: &Change<'_>, draft: &mut Draft, later: Option<Phase>) {
    let (joining, leaving) = (joining(change), leaving(change));
    let helpers = joining.iter().filter(|role| is_temporary(change, role)).count();
    let arrived = joining.iter().filter(|role| draft.has_joined(&role.value)).count();
    for (index, role) in joining.into_iter().enumerate().skip(arrived) {
        let waits = index >= helpers && !all_at_first(change) && !is_needed_by_workers(change, draft, role);
        let lacks_workers = later.is_none() && waits_for_new_workers(change, role);
        if lacks_workers || waits && old_goes_first(change, draft, Some(role), leaving.first().copied()) {
            break;
        }
        let first = if change.migration.becomes_control_plane(&role.value) { Phase::AddControlPlane } else { Phase::GrowEtcd };
        join(change, draft, later.unwrap_or(first), role);
    }
}

/// A worker that becomes a control plane is drained, and its pods need the workers that join.
fn waits_for_new_workers(change: &Change<'_>, role: &Located<MachineName>) -> bool {
    change.migration.rejoins_in_another_role(&role.value) && !change.workers.joining.is_empty()
}

/// More voters slow every write (etcd's FAQ: "probably no more than seven").
const MOST_VOTERS: usize = 7;

/// Whether all that join come before the first old one leaves: where the virtual IP is the plan's to move it goes once, to those who
/// serve, and then nobody of the old ones may hold it any more.
fn all_at_first(change: &Change<'_>) -> bool {
    let voters = change.migration.source.etcd.len() + change.etcd.joining.len();
    let stays = change.virtual_ip.is_nothing()
        || change.migration.architecture().virtual_ip_comes_with_servers()
        || change.migration.endpoint_follows_each_server();
    match (change.migration.policy.order.value, stays) {
        (Order::RemoveThenAdd, _) | (Order::AddThenRemove, true) => false,
        (Order::AddThenRemove, false) => voters <= MOST_VOTERS,
    }
}

/// Whether workers that join ask at this one, which must be there before them.
fn is_needed_by_workers(change: &Change<'_>, draft: &Draft, role: &Located<MachineName>) -> bool {
    let comes_first = change.migration.policy.order.value == Order::AddThenRemove && draft.standing().etcd.len() < MOST_VOTERS;
    comes_first && is_asked(change, role)
}

/// Whether the target is reached at this machine, where nobody keeps a list.
fn is_asked(change: &Change<'_>, role: &Located<MachineName>) -> bool {
    let migration = change.migration;
    !migration.architecture().has_inventory() && migration.target.join_address.value == JoinAddress::Machine(role.value.clone())
}

/// Who gets a role in etcd or serves the API, each once: those that only hold data before those that serve, so that who serves can
/// name them. First come those that help out, and the one at which others ask.
pub fn joining<'m>(change: &Change<'m>) -> Vec<&'m Located<MachineName>> {
    let serves = |role: &&&Located<MachineName>| change.migration.becomes_control_plane(&role.value);
    let members = change.etcd.joining.iter().filter(|role| !serves(role));
    let mut all: Vec<_> = members.chain(&change.control_plane.joining).copied().collect();
    // A stable sort: of equals the order of the spec is kept.
    all.sort_by_key(|role| (!is_temporary(change, role), waits_for_new_workers(change, role), !is_asked(change, role)));
    all
}

/// Who loses a role in etcd or does not serve any more, each once: control planes, members of etcd that are nothing else, those that
/// helped out; of each kind whom the installer asks last.
pub fn leaving<'m>(change: &Change<'m>) -> Vec<&'m Located<MachineName>> {
    let source = &change.migration.source;
    let asked = [source.control_plane.first(), source.etcd.first()].map(|role| role.map(|role| &role.value));
    let mut seen = BTreeSet::new();
    let all = change.control_plane.leaving.iter().chain(&change.etcd.leaving).copied();
    let mut all: Vec<_> = all.filter(|role| seen.insert(&role.value)).collect();
    let serves = |role: &Located<MachineName>| source.is_control_plane(&role.value);
    // A stable sort: of equals the order of the spec is kept.
    all.sort_by_key(|role| (is_temporary(change, role), !serves(role), asked.contains(&Some(&role.value))));
    all
}

fn is_temporary(change: &Change<'_>, role: &Located<MachineName>) -> bool {
    change.migration.temporary.roles().any(|helper| helper.value == role.value)
}

/// Whether an old machine can be spared before the next newcomer is there.
///
/// Under `addThenRemove` it can while what remains bears as many failures as the policy asks and the source did, also while the next
/// newcomer is registered and not started. The last member never goes before another one is there, whatever the order of the policy.
/// Under `removeThenAdd` it can when the vacancies in etcd are filled.
pub fn old_goes_first(change: &Change<'_>, draft: &Draft, next: Option<&Located<MachineName>>, old: Option<&Located<MachineName>>) -> bool {
    let (Some(next), Some(old)) = (next, old) else { return next.is_none() };
    let policy = &change.migration.policy;
    let voters = draft.standing().etcd.len();
    if voters == 1 && draft.standing().etcd.contains(&old.value) {
        return false;
    }
    match policy.order.value {
        Order::RemoveThenAdd => vacancies(change, voters) == 0 || !change.migration.becomes_etcd_member(&next.value),
        Order::AddThenRemove => {
            let needed = usize::try_from(policy.minimum_etcd_tolerance.value).unwrap_or(usize::MAX);
            let enough = tolerance(change.migration.source.etcd.len(), 0).max(needed);
            let registered = match policy.etcd_join.value {
                EtcdJoin::Learner => 0,
                EtcdJoin::Voter => usize::from(change.migration.becomes_etcd_member(&next.value)),
            };
            let was_member = draft.standing().etcd.contains(&old.value);
            let ends = change.migration.source.etcd.len().min(change.migration.target.etcd.len());
            let leaves_one = voters == 2 && ends > 1;
            was_member && !leaves_one && tolerance(voters.saturating_sub(1), registered) >= enough
        }
    }
}

/// How many of `voters` may fail while `registered` more are voters that have not started.
fn tolerance(voters: usize, registered: usize) -> usize {
    voters.saturating_sub((voters + registered) / 2 + 1)
}

#[cfg(test)]
mod tests {
    use super::tolerance;

    #[test]
    fn a_voter_that_has_not_started_spends_tolerance() {
        let figures: Vec<_> = (2..=6).map(|voters| (tolerance(voters, 0), tolerance(voters, 1))).collect();
        assert_eq!(figures, [(0, 0), (1, 0), (1, 1), (2, 1), (2, 2)]);
    }
}
