//! The priorities of keepalived.
//!
//! The gap of a hand-over is the skew of the highest candidate, (256 − priority) ÷ 256 of the advertisement interval. The address goes
//! straight to that candidate only if every new priority is above every old one (measured; keepalived 2.2.7 to 2.4.3). So candidates
//! that leave are lowered first, then those that stay get their final priority. Where keepalived is edited, no priority changes.

use super::change::{Change, Entry};
use super::draft::{Draft, StepGroup};
use crate::ir::{Action, EndpointAction, Phase};
use crate::model::MachineName;

/// The priority of a candidate of the target: 250 for the first, so that its skew is 23 ms, and so far apart that two never
/// race on a busy host (at 4 ms apart one run in four did; 40 ms never).
pub fn final_priority(change: &Change<'_>, machine: &MachineName) -> u8 {
    if let Some(priority) = change.migration.inherited_priority(machine) {
        return priority;
    }
    let candidates = &change.migration.target.virtual_ip;
    let spacing = if candidates.len() <= 3 { 50 } else { 20 };
    let rank = candidates
        .iter()
        .chain(&change.migration.target.temporary_candidates)
        .position(|entry| entry.value == *machine)
        .unwrap_or(candidates.len());
    u8::try_from(250_usize.saturating_sub(rank.saturating_mul(spacing)).max(1)).unwrap_or(1)
}

/// The lowest priority that the plan gives to a candidate of the target. Where the installer sets priorities, a bound above all of them.
pub fn lowest_priority(change: &Change<'_>) -> u8 {
    if let Some(given) = change.migration.architecture().keepalived_priorities() {
        return given.first.saturating_add(1);
    }
    change.migration.target.virtual_ip.iter().map(|entry| final_priority(change, &entry.value)).min().unwrap_or(u8::MAX)
}

pub fn start(change: &Change<'_>, machine: &MachineName) -> Action {
    Action::Endpoint(EndpointAction::StartVirtualIp { machine: machine.clone(), priority: final_priority(change, machine) })
}

/// Whether the declared priorities already descend in the order of the target, and are above those of all candidates that leave. A
/// reload could only do harm then. Never true with a new candidate, which gets the plan's configuration: two configurations do not mix.
pub fn priorities_suffice(change: &Change<'_>) -> bool {
    let priorities = Priorities::of_source(change, Phase::MoveVirtualIp, "");
    let known = |entries: &[Entry<'_>]| entries.iter().map(|entry| priorities.of(&entry.value)).collect::<Option<Vec<_>>>();
    let (Some(staying), Some(leaving)) = (known(&change.virtual_ip.staying), known(&change.virtual_ip.leaving)) else { return false };
    let descend = staying.iter().zip(staying.iter().skip(1)).all(|(higher, lower)| higher > lower);
    let are_highest = staying.last().is_some_and(|lowest| leaving.iter().all(|leaving| lowest > leaving));
    change.virtual_ip.joining.is_empty() && descend && are_highest
}

/// Reconfigures the candidates of the source, in steps below `group`. Does nothing once a step has changed a candidate.
pub fn assign_priorities(change: &Change<'_>, draft: &mut Draft, phase: Phase, group: &str) {
    use EndpointAction::{HandOverVirtualIp, ReconfigureVirtualIp, StartVirtualIp};
    let changes_a_candidate = |action: &Action| {
        matches!(action, Action::Endpoint(StartVirtualIp { .. } | ReconfigureVirtualIp { .. } | HandOverVirtualIp { .. }))
    };
    if change.migration.edits_keepalived() || draft.steps().iter().any(|step| changes_a_candidate(&step.action)) {
        return;
    }
    let mut priorities = Priorities::of_source(change, phase, group);
    priorities.lower_leaving(change, draft);
    priorities.finalize_staying(change, draft);
}

/// The known priorities of the running candidates, and the group of the steps that change them.
struct Priorities<'a> {
    known: Vec<(MachineName, Option<u8>)>,
    phase: Phase,
    group: &'a str,
}

impl<'a> Priorities<'a> {
    fn of_source(change: &Change<'_>, phase: Phase, group: &'a str) -> Self {
        let declared = change.migration.cluster.virtual_ip.as_ref().map(|vip| &vip.source_priorities);
        let known = |name: &MachineName| declared.and_then(|priorities| priorities.get(name)).copied();
        // The priority of a failed candidate is free.
        let running = change.migration.source.virtual_ip.iter().filter(|entry| !change.migration.is_failed(&entry.value));
        Self { known: running.map(|entry| (entry.value.clone(), known(&entry.value))).collect(), phase, group }
    }

    fn of(&self, machine: &MachineName) -> Option<u8> {
        self.known.iter().find(|(name, _)| name == machine).and_then(|(_, priority)| *priority)
    }

    /// Whether no other candidate has the final priority of this one.
    fn is_free_for(&self, change: &Change<'_>, machine: &MachineName) -> bool {
        let priority = final_priority(change, machine);
        self.known.iter().all(|(name, known)| name == machine || *known != Some(priority))
    }

    /// The highest of 100, 90, 80 … 10, then of 99, 98 … 1, that no candidate has now or in the target.
    fn unused(&self, change: &Change<'_>) -> u8 {
        let is_final =
            |priority: u8| change.migration.target.virtual_ip.iter().any(|entry| final_priority(change, &entry.value) == priority);
        let is_used = |priority: u8| self.known.iter().any(|(_, known)| *known == Some(priority)) || is_final(priority);
        (1..=10_u8).rev().map(|tens| tens * 10).chain((1..100).rev()).find(|priority| !is_used(*priority)).unwrap_or(1)
    }

    /// A predecessor stops right before its successor starts. It is lowered only if another candidate needs its priority.
    fn lower_leaving(&mut self, change: &Change<'_>, draft: &mut Draft) {
        let (migration, lowest) = (change.migration, lowest_priority(change));
        for entry in &change.virtual_ip.gone {
            let Some(current) = self.of(&entry.value) else { continue };
            let is_needed_by = |other: Entry<'_>| final_priority(change, &other.value) == current;
            let must_be_lowered = match migration.successor(&entry.value) {
                Some(successor) => migration.target.virtual_ip.iter().any(|other| other.value != *successor && is_needed_by(other)),
                None => current >= lowest,
            };
            if must_be_lowered {
                self.reconfigure(draft, entry, self.unused(change), ".lower");
            }
        }
    }

    /// Gives each candidate that stays its final priority, at no moment the same as another's. Where priorities form a ring, one
    /// candidate gets an unused priority first. If that does not resolve the conflict, the verifier reports the equal priorities.
    fn finalize_staying(&mut self, change: &Change<'_>, draft: &mut Draft) {
        let mut waiting = change.virtual_ip.staying.clone();
        for _ in 0..waiting.len() {
            let Some(first) = waiting.first() else { break };
            let next = |priorities: &Self| waiting.iter().position(|entry| priorities.is_free_for(change, &entry.value));
            if next(self).is_none() {
                self.reconfigure(draft, first, self.unused(change), ".aside");
            }
            let index = next(self).unwrap_or(0);
            let entry = waiting.remove(index);
            self.reconfigure(draft, entry, final_priority(change, &entry.value), "");
        }
    }

    /// `suffix` distinguishes two steps on one machine.
    fn reconfigure(&mut self, draft: &mut Draft, entry: Entry<'_>, priority: u8, suffix: &str) {
        self.known.iter_mut().filter(|(name, _)| *name == entry.value).for_each(|(_, known)| *known = Some(priority));
        let action = Action::Endpoint(EndpointAction::ReconfigureVirtualIp { machine: entry.value.clone(), priority });
        StepGroup { phase: self.phase, name: self.group, because: &entry.place }.then(draft, &format!("{}{suffix}", entry.value), action);
    }
}
