//! The order in which etcd members and control planes join and leave, and how many voters etcd needs meanwhile.

use std::collections::BTreeSet;

use super::change::{Change, Entry};
use super::draft::Draft;
use crate::model::{EtcdJoin, JoinAddress, MachineName, Order};

/// More voters slow every write (etcd's FAQ: "probably no more than seven").
pub const MOST_VOTERS: usize = 7;

/// An API server with one etcd endpoint fails with that member, so each gets two that stay before the first old member leaves.
const FEWEST_ENDPOINTS: usize = 2;

/// The members of the target that vote already, in the order of the target.
pub fn staying_voters(change: &Change<'_>, draft: &Draft) -> Vec<MachineName> {
    let voters = &draft.standing().etcd;
    change.migration.target.etcd.iter().map(|entry| &entry.value).filter(|name| voters.contains(name)).cloned().collect()
}

/// The members of an external etcd to which a client connects from now on: those that stay. If members are rebuilt, it gets those that
/// need no rebuild any more, so that it is restarted less often; or, while too few of either kind vote, all voters.
pub fn endpoints(change: &Change<'_>, draft: &Draft, besides: Option<&MachineName>) -> Vec<MachineName> {
    let others = |members: Vec<MachineName>| members.into_iter().filter(|name| Some(name) != besides).collect::<Vec<_>>();
    let staying = others(staying_voters(change, draft));
    if !change.rebuilds_external_members() {
        return staying;
    }
    let is_final = |name: &&MachineName| !change.migration.is_rebuilt(name) || draft.etcd_clients().added_members.contains(name);
    let lists = [staying.iter().filter(is_final).cloned().collect(), staying];
    lists.into_iter().find(|list| list.len() >= FEWEST_ENDPOINTS).unwrap_or_else(|| others(draft.standing().etcd.clone()))
}

/// How many members of an external etcd join before anything else changes. The others are swapped in later, because each further voter
/// raises the quorum. All join early if none leaves, or if the pod network or DNS would otherwise be restarted twice.
pub fn early_joins(change: &Change<'_>) -> usize {
    let (migration, joining, staying) = (change.migration, change.etcd.joining.len(), change.etcd.staying.len());
    let clients = migration.architecture().etcd_clients;
    if change.etcd.leaving.is_empty() || (clients.pod_network || clients.dns) && joining + migration.source.etcd.len() <= MOST_VOTERS {
        return joining;
    }
    let wanted = match migration.policy.order.value {
        Order::AddThenRemove => FEWEST_ENDPOINTS.saturating_sub(staying).max(1),
        Order::RemoveThenAdd => {
            let running = migration.source.etcd.len().saturating_sub(change.failed_members().count());
            1_usize.saturating_sub(staying).max(vacancies(change, running))
        }
    };
    (migration.temporary.etcd.len() + wanted).min(joining)
}

/// Whether members of an external etcd join after its clients were first reconfigured.
pub fn has_late_joins(change: &Change<'_>) -> bool {
    early_joins(change) != change.etcd.joining.len()
}

/// How many members join before a running one leaves, even under `removeThenAdd`: those that replace failed members, and the third of
/// two members that become more. Neither needs room that the cluster does not have.
fn vacancies(change: &Change<'_>, voters: usize) -> usize {
    let (source, target) = (change.migration.source.etcd.len(), change.migration.target.etcd.len());
    let of_failed = source.saturating_sub(voters).min(change.failed_members().count());
    of_failed.max(usize::from(voters == 2 && source > 1 && target > 2))
}

/// The machines that join as etcd members or control planes. Temporary machines come first, then the one at the join address; dedicated
/// members come before the control planes that connect to them.
pub fn join_order<'m>(change: &Change<'m>) -> Vec<Entry<'m>> {
    let members = change.etcd.joining.iter().filter(|entry| !change.migration.becomes_control_plane(&entry.value));
    let mut all: Vec<_> = members.chain(&change.control_plane.joining).copied().collect();
    all.sort_by_key(|entry| (!change.is_temporary(&entry.value), waits_for_new_workers(change, entry), !is_join_address(change, entry)));
    all
}

/// The machines that leave as etcd members or control planes: control planes, dedicated members, temporary machines. In each group the
/// first host of the inventory comes last.
pub fn leave_order<'m>(change: &Change<'m>) -> Vec<Entry<'m>> {
    let source = &change.migration.source;
    let first_hosts = [source.control_plane.first(), source.etcd.first()].map(|entry| entry.map(|entry| &entry.value));
    let mut seen = BTreeSet::new();
    let all = change.control_plane.leaving.iter().chain(&change.etcd.leaving).copied();
    let mut all: Vec<_> = all.filter(|entry| seen.insert(&entry.value)).collect();
    let key = |name: &MachineName| (change.is_temporary(name), !source.is_control_plane(name), first_hosts.contains(&Some(name)));
    all.sort_by_key(|entry| key(&entry.value));
    all
}

/// A worker that becomes a control plane is drained, and its pods need the workers that join; unless those need it first.
pub fn waits_for_new_workers(change: &Change<'_>, entry: Entry<'_>) -> bool {
    change.migration.rejoins_in_another_role(&entry.value) && !change.workers.joining.is_empty() && !workers_need(change, entry)
}

/// An endpoint that moves is at a running control plane all the time.
fn workers_need(change: &Change<'_>, entry: Entry<'_>) -> bool {
    is_join_address(change, entry) && !change.migration.architecture().endpoint_moves()
}

/// Whether workers join at the address of this machine.
pub fn is_join_address(change: &Change<'_>, entry: Entry<'_>) -> bool {
    let migration = change.migration;
    !migration.architecture().has_inventory() && migration.target.join_address.value == JoinAddress::Machine(entry.value.clone())
}

/// Whether `old` can leave before `new` joins.
///
/// Under `addThenRemove` it can while etcd tolerates as many failures as the policy and the source, also while `new` is registered and
/// not started. Under `removeThenAdd` it can when the vacancies are filled. The last member never leaves first.
pub fn can_remove_first(change: &Change<'_>, draft: &Draft, old: &MachineName, new: &MachineName) -> bool {
    let (migration, policy, voters) = (change.migration, &change.migration.policy, draft.standing().etcd.len());
    let needed = usize::try_from(policy.minimum_etcd_tolerance.value).unwrap_or(usize::MAX).max(tolerance(migration.source.etcd.len(), 0));
    let is_voter = draft.standing().etcd.contains(old);
    match (policy.order.value, change.has_separate_members()) {
        // `early_joins` has filled the vacancies.
        (Order::RemoveThenAdd, true) => true,
        (Order::AddThenRemove, true) => tolerance(voters.saturating_sub(1), 0) >= needed,
        (_, false) if voters == 1 && is_voter => false,
        (Order::RemoveThenAdd, false) => vacancies(change, voters) == 0 || !migration.becomes_etcd_member(new),
        (Order::AddThenRemove, false) => {
            let unstarted = usize::from(policy.etcd_join.value == EtcdJoin::Voter && migration.becomes_etcd_member(new));
            let leaves_one_voter = voters == 2 && migration.source.etcd.len().min(migration.target.etcd.len()) > 1;
            is_voter && !leaves_one_voter && tolerance(voters.saturating_sub(1), unstarted) >= needed
        }
    }
}

/// How many of the running `voters` may fail while `unstarted` more voters are registered.
fn tolerance(voters: usize, unstarted: usize) -> usize {
    voters.saturating_sub((voters + unstarted) / 2 + 1)
}

#[cfg(test)]
mod tests {
    use super::tolerance;

    #[test]
    fn an_even_number_of_voters_tolerates_no_more_than_one_fewer() {
        let figures: Vec<_> = (0..=9).map(|voters| tolerance(voters, 0)).collect();
        assert_eq!(figures, [0, 0, 0, 1, 1, 2, 2, 3, 3, 4]);
    }

    #[test]
    fn a_voter_that_has_not_started_spends_tolerance() {
        let figures: Vec<_> = (2..=6).map(|voters| (tolerance(voters, 0), tolerance(voters, 1))).collect();
        assert_eq!(figures, [(0, 0), (1, 0), (1, 1), (2, 1), (2, 2)]);
    }
}
