//! The virtual IP moves once, to machines whose API servers serve already.
//!
//! The gap of the hand-over is the new top candidate's skew, (256 − priority) ÷ 256 of the advertisement interval, and the address
//! goes straight to it only if every new priority lies above every old one (measured; keepalived 2.2.7 to 2.4.3). So: old
//! candidates that rank too high are lowered, those that stay take their final priority, new ones start as backups, and then the
//! old ones stop. Where keepalived is edited, all priorities stay the team's.

use crate::ir::{Action, EndpointAction, Phase};
use crate::model::MachineName;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::source::{Located, Place};

const PHASE: Phase = Phase::MoveVirtualIp;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    // Then it has moved with the servers, or moves when they leave.
    if change.migration.architecture().virtual_ip_comes_with_servers() || change.migration.endpoint_follows_each_server() {
        return;
    }
    if change.virtual_ip.is_nothing() && !change.virtual_ip_is_reordered() {
        return;
    }
    let mut priorities = Priorities::of_source(change, PHASE, "");
    if !change.migration.edits_keepalived() && !are_as_they_should_be(change, &priorities) {
        lower_those_who_leave(change, draft, &mut priorities);
        settle_those_who_stay(change, draft, &mut priorities);
    }
    let serves = |role: &&&Located<MachineName>| {
        let name = &role.value;
        (draft.standing().api.contains(name) || draft.balancers().contains_key(name)) && !draft.standing().virtual_ip.contains(name)
    };
    for role in change.virtual_ip.joining.iter().filter(serves).copied().collect::<Vec<_>>() {
        start(change, draft, PHASE, role.value.as_str(), role);
    }
    if let Some(first) = change.virtual_ip.leaving.first() {
        let leaving = change.virtual_ip.leaving.iter().map(|role| role.value.clone()).collect();
        draft.then(PHASE, "hand-over", Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }), &first.place);
    }
}

/// Where candidates come and go one by one, those of today get their priorities once, before the first of them.
pub fn give_priorities(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    if !draft.has_changed_candidates() && !change.migration.edits_keepalived() {
        let mut priorities = Priorities::of_source(change, phase, "virtual-ip/");
        lower_those_who_leave(change, draft, &mut priorities);
        settle_those_who_stay(change, draft, &mut priorities);
    }
}

/// Candidates that joined when the address had moved already, because old control planes had to go before they came.
pub fn when_others_have_joined(change: &Change<'_>, draft: &mut Draft) {
    let moves = !change.migration.architecture().virtual_ip_comes_with_servers() && !change.migration.endpoint_follows_each_server();
    for role in change.virtual_ip.joining.iter().filter(|_| moves) {
        let standing = draft.standing();
        if standing.api.contains(&role.value) && !standing.virtual_ip.contains(&role.value) {
            start(change, draft, Phase::SettleControlPlane, &format!("{}.virtual-ip", role.value), role);
        }
    }
}

fn start(change: &Change<'_>, draft: &mut Draft, phase: Phase, step: &str, role: &Located<MachineName>) {
    let action =
        Action::Endpoint(EndpointAction::StartVirtualIp { machine: role.value.clone(), priority: final_priority(change, &role.value) });
    draft.then(phase, step, action, &role.place);
}

/// The priority of a candidate of the target: 250 for the first, so that its skew is 23 ms, and so far apart that two never
/// race on a busy host (at 4 ms apart one run in four did; 40 ms never).
pub fn final_priority(change: &Change<'_>, machine: &MachineName) -> u8 {
    if let Some(priority) = change.migration.inherited_priority(machine) {
        return priority;
    }
    let candidates = &change.migration.target.virtual_ip;
    let spacing = if candidates.len() <= 3 { 50 } else { 20 };
    let rank = candidates.iter().position(|role| role.value == *machine).unwrap_or(candidates.len());
    u8::try_from(250_usize.saturating_sub(rank.saturating_mul(spacing)).max(1)).unwrap_or(1)
}

/// Whether the declared priorities decide everything already: those that stay in the target's order, and above all that leave.
/// Then nobody is reconfigured: a reload that changes nothing can only do harm. A newcomer brings the plan's own priorities, and two
/// ways of configuring one address do not mix.
fn are_as_they_should_be(change: &Change<'_>, priorities: &Priorities) -> bool {
    let known =
        |roles: &[&crate::source::Located<MachineName>]| roles.iter().map(|role| priorities.of(&role.value)).collect::<Option<Vec<_>>>();
    let (Some(stay), Some(leave)) = (known(&change.virtual_ip.staying), known(&change.virtual_ip.leaving)) else { return false };
    let falls = stay.iter().zip(stay.iter().skip(1)).all(|(higher, lower)| higher > lower);
    let wins = stay.last().is_some_and(|lowest| leave.iter().all(|leaving| lowest > leaving));
    change.virtual_ip.joining.is_empty() && falls && wins
}

/// The lowest priority that the plan gives to a candidate of the target, or what every candidate lies below where priorities are given.
pub fn lowest_priority(change: &Change<'_>) -> u8 {
    if let Some(given) = change.migration.architecture().keepalived_priorities() {
        return given.first.saturating_add(1);
    }
    let target = &change.migration.target.virtual_ip;
    target.iter().map(|role| final_priority(change, &role.value)).min().unwrap_or(u8::MAX)
}

/// Known priorities of running candidates, and where the steps stand that change them.
struct Priorities {
    known: Vec<(MachineName, Option<u8>)>,
    phase: Phase,
    folder: &'static str,
}

impl Priorities {
    fn of_source(change: &Change<'_>, phase: Phase, folder: &'static str) -> Self {
        let declared = change.migration.cluster.virtual_ip.as_ref().map(|vip| &vip.source_priorities);
        let known = |name: &MachineName| declared.and_then(|priorities| priorities.get(name)).copied();
        // The priority of one that has failed is free.
        let running = change.migration.source.virtual_ip.iter().filter(|role| !change.migration.is_failed(&role.value));
        Self { known: running.map(|role| (role.value.clone(), known(&role.value))).collect(), phase, folder }
    }

    fn of(&self, machine: &MachineName) -> Option<u8> {
        self.known.iter().find(|(name, _)| name == machine).and_then(|(_, priority)| *priority)
    }

    fn is_taken(&self, priority: u8, by_other_than: &MachineName) -> bool {
        self.known.iter().any(|(name, known)| name != by_other_than && *known == Some(priority))
    }

    fn set(&mut self, machine: &MachineName, priority: u8) {
        for (name, known) in &mut self.known {
            if name == machine {
                *known = Some(priority);
            }
        }
    }

    /// The highest of 100, 90, 80 … 10, then of 99, 98 … 1, that no candidate has now or in the target.
    fn unused(&self, change: &Change<'_>) -> u8 {
        let is_final = |priority: u8| change.migration.target.virtual_ip.iter().any(|role| final_priority(change, &role.value) == priority);
        let is_used = |priority: u8| self.known.iter().any(|(_, known)| *known == Some(priority)) || is_final(priority);
        (1..=10_u8).rev().map(|tens| tens * 10).chain((1..100).rev()).find(|priority| !is_used(*priority)).unwrap_or(1)
    }
}

/// A predecessor stops by itself, right before its successor starts. It is lowered only if another candidate needs its priority.
fn lower_those_who_leave(change: &Change<'_>, draft: &mut Draft, priorities: &mut Priorities) {
    let (migration, lowest) = (change.migration, lowest_priority(change));
    for role in &change.virtual_ip.gone {
        let Some(current) = priorities.of(&role.value) else { continue };
        let is_needed_by = |other: &Located<MachineName>| final_priority(change, &other.value) == current;
        let must_be_lowered = match migration.successor(&role.value) {
            Some(successor) => migration.target.virtual_ip.iter().any(|other| other.value != *successor && is_needed_by(other)),
            None => current >= lowest,
        };
        if must_be_lowered {
            let priority = priorities.unused(change);
            reconfigure(draft, priorities, &role.value, priority, ".lower", &role.place);
        }
    }
}

/// Gives each candidate that stays its final priority, at no moment the same as another's. Where priorities form a ring, one
/// candidate gets an unused priority first. If that does not resolve the conflict, the verifier reports the equal priorities.
fn settle_those_who_stay(change: &Change<'_>, draft: &mut Draft, priorities: &mut Priorities) {
    let mut waiting = change.virtual_ip.staying.clone();
    for _ in &change.virtual_ip.staying {
        let next = |priorities: &Priorities| {
            waiting.iter().position(|role| !priorities.is_taken(final_priority(change, &role.value), &role.value))
        };
        if let (None, Some(role)) = (next(priorities), waiting.first()) {
            let priority = priorities.unused(change);
            reconfigure(draft, priorities, &role.value, priority, ".aside", &role.place);
        }
        let index = next(priorities).unwrap_or(0);
        let role = waiting.remove(index);
        reconfigure(draft, priorities, &role.value, final_priority(change, &role.value), "", &role.place);
    }
}

/// `suffix` keeps apart two steps on one machine.
fn reconfigure(draft: &mut Draft, priorities: &mut Priorities, machine: &MachineName, priority: u8, suffix: &str, because: &Place) {
    priorities.set(machine, priority);
    let action = Action::Endpoint(EndpointAction::ReconfigureVirtualIp { machine: machine.clone(), priority });
    draft.then(priorities.phase, &format!("{}{machine}{suffix}", priorities.folder), action, because);
}
