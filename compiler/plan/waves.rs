//! Groups workers into waves, and links the steps of each worker.
//!
//! Does not know which steps a worker needs: the rules add them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use indexmap::IndexMap;

use super::change::{Change, Entry};
use super::draft::Draft;
use crate::ir::{InWave, Phase, Plan, Share, Step, StepId, Wave};
use crate::model::{MachineName, Migration};

/// What happens to the machines.
#[derive(Debug, Clone, Copy)]
pub enum Work {
    Prepare,
    Join,
    /// Also of those that join again.
    Leave,
    CleanUp,
}

impl Work {
    fn size(self, migration: &Migration) -> usize {
        match self {
            Self::Prepare | Self::Join => migration.policy.max_surge,
            Self::Leave | Self::CleanUp => migration.policy.max_unavailable,
        }
    }

    /// Whether one worker goes first. Preparation and clean-up do not change the cluster.
    fn has_trial(self) -> bool {
        match self {
            Self::Join | Self::Leave => true,
            Self::Prepare | Self::CleanUp => false,
        }
    }
}

/// The machines of one phase.
pub struct Waves<'m> {
    waves: Vec<(Arc<Wave>, Vec<Entry<'m>>)>,
    /// The machines that change one at a time, in the order of the spec.
    pub alone: Vec<Entry<'m>>,
}

impl<'m> Waves<'m> {
    /// There are no waves unless one of them would have several workers.
    pub fn of(change: &Change<'_>, draft: &Draft, phase: Phase, work: Work, machines: &[Entry<'m>]) -> Self {
        let (migration, none) = (change.migration, || Self { waves: Vec::new(), alone: machines.to_vec() });
        let size = work.size(migration);
        if size == 1 {
            return none();
        }
        let hooked = with_hooks(migration, phase);
        let is_plain = |name: &MachineName| is_only_a_worker(migration, name) && !hooked.contains(name.as_str());
        let has_copies = |name: &MachineName| draft.copies().live_on(name).chain(draft.copies().old_on(name)).next().is_some();
        let holds_volumes =
            |name: &MachineName| matches!(work, Work::Leave) && (draft.volumes().on(name).next().is_some() || has_copies(name));
        let may_be_in_a_wave = |name: &MachineName| is_plain(name) && is_plain(change.returning(name)) && !holds_volumes(name);
        let (workers, alone): (Vec<Entry<'m>>, _) = machines.iter().partition(|entry| may_be_in_a_wave(&entry.value));
        let groups = groups(migration, &workers, size, work);
        if groups.iter().all(|group| group.len() == 1) {
            return none();
        }
        let before = draft.steps().iter().rev().find_map(Step::wave).map_or(0, |wave| wave.number);
        let wave = |(index, entries): (usize, Vec<Entry<'m>>)| {
            let zone = entries.first().and_then(|entry| zone(migration, entry)).map(str::to_owned);
            let workers = entries.iter().map(|entry| entry.value.clone()).collect();
            (Arc::new(Wave { number: before + index + 1, workers, zone, pauses_before: work.has_trial() && index == 1 }), entries)
        };
        Self { waves: groups.into_iter().enumerate().map(wave).collect(), alone }
    }

    /// The workers of all waves, in their order.
    pub fn workers(&self) -> impl Iterator<Item = Entry<'m>> {
        self.waves.iter().flat_map(|(_, entries)| entries).copied()
    }

    /// Adds the steps of the waves. In a wave, each stage is added for all workers before the next stage.
    pub fn add(&self, draft: &mut Draft, stages: &[&Stage<'_, 'm>]) {
        for (wave, entries) in &self.waves {
            for (stage, entry) in stages.iter().flat_map(|stage| entries.iter().map(move |entry| (stage, entry))) {
                draft.in_wave(InWave { wave: Arc::clone(wave), worker: entry.value.clone(), share: Share::Own }, |draft| {
                    stage(draft, entry)
                });
            }
        }
    }

    /// Adds the steps of the waves, then those of the other machines.
    pub fn add_all(&self, draft: &mut Draft, stage: &Stage<'_, 'm>) {
        self.add(draft, &[stage]);
        self.alone.iter().for_each(|entry| stage(draft, entry));
    }

    /// Adds the steps of the machines outside of the waves, which do not need each other, then those of the waves.
    pub fn add_independent(&self, draft: &mut Draft, stage: &Stage<'_, 'm>) {
        draft.independently(self.alone.iter().copied(), stage);
        self.add(draft, &[stage]);
    }
}

/// Adds steps of one machine.
pub type Stage<'a, 'm> = dyn Fn(&mut Draft, Entry<'m>) + 'a;

fn zone<'a>(migration: &'a Migration, entry: Entry<'_>) -> Option<&'a str> {
    migration.machines.get(&entry.value)?.zone.as_deref()
}

/// Zone by zone, in the order in which the spec first names a worker of each.
fn groups<'m>(migration: &Migration, workers: &[Entry<'m>], size: usize, work: Work) -> Vec<Vec<Entry<'m>>> {
    let (trial, others) = workers.split_at_checked(usize::from(work.has_trial())).unwrap_or_default();
    let mut zones: IndexMap<Option<&str>, Vec<Entry<'m>>> = trial.iter().map(|entry| (zone(migration, entry), Vec::new())).collect();
    others.iter().for_each(|entry| zones.entry(zone(migration, entry)).or_default().push(entry));
    trial.chunks(1).chain(zones.values().flat_map(|workers| workers.chunks(size))).map(<[_]>::to_vec).collect()
}

fn is_only_a_worker(migration: &Migration, name: &MachineName) -> bool {
    let ends = [&migration.source, &migration.target];
    let serves = ends.iter().any(|end| end.is_control_plane(name) || end.is_etcd_member(name) || end.is_virtual_ip_candidate(name));
    !serves
        && !migration.temporary.control_plane.iter().chain(&migration.temporary.etcd).any(|entry| entry.value == *name)
        && !migration.is_failed(name)
}

/// The machines that have a hook at one of their steps in this phase. A hook may not be safe beside the steps of other machines.
fn with_hooks(migration: &Migration, phase: Phase) -> BTreeSet<&str> {
    let below = migration.hooks.iter().filter_map(|hook| hook.anchor.value.0.strip_prefix(phase.folder())?.strip_prefix('/'));
    below.filter_map(|path| path.split('/').next()).collect()
}

/// Gives the removals of each wave to the first of them, and likewise the joins.
fn share_operations(plan: &mut Plan) {
    let kind = |step: &Step| step.membership_change().map(std::mem::discriminant);
    for steps in plan.steps.chunk_by_mut(|one, other| one.shares_wave_with(other) && kind(one) == kind(other)) {
        let actions: Vec<_> = steps.iter().filter_map(Step::membership_change).cloned().collect();
        let Some(first) = steps.first().filter(|_| !actions.is_empty()).map(|first| first.id.clone()) else { continue };
        let shares = std::iter::once(Share::All(actions)).chain(std::iter::repeat(Share::DoneBy(first)));
        steps.iter_mut().filter_map(|step| step.in_wave.as_mut()).zip(shares).for_each(|(place, share)| place.share = share);
    }
}

/// Replaces the chain of needs through each part of a wave by one chain for each worker. What follows a part needs the last step of each.
pub fn link(migration: &Migration, mut plan: Plan) -> Plan {
    if migration.architecture().has_inventory() {
        share_operations(&mut plan);
    }
    let mut ends: BTreeMap<StepId, Vec<StepId>> = BTreeMap::new();
    for steps in plan.steps.chunk_by_mut(Step::shares_part_with) {
        let Some(first) = steps.first_mut() else { continue };
        if first.needs.iter().any(|need| ends.contains_key(need)) {
            first.needs =
                first.needs.iter().flat_map(|need| ends.get(need).map_or(std::slice::from_ref(need), Vec::as_slice)).cloned().collect();
        }
        if first.in_wave.is_none() {
            continue;
        }
        let (entry, mut last) = (first.needs.clone(), IndexMap::new());
        for step in steps.iter_mut() {
            let worker = step.in_wave.as_ref().map(|place| place.worker.clone());
            step.needs = last.insert(worker, step.id.clone()).map_or_else(|| entry.clone(), |previous| vec![previous]);
        }
        ends.extend(steps.last().map(|step| (step.id.clone(), last.into_values().collect())));
    }
    plan
}
