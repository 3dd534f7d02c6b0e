//! The copies of each local volume: the live one, to which its claims are bound, and the old ones.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{Label, MachineName, Migration};

#[derive(Debug, Clone, Default)]
pub(crate) struct Copies {
    machines: BTreeMap<Label, MachineName>,
    /// By machine, and whether the copy is the live one.
    by_machine: BTreeMap<MachineName, BTreeMap<Label, bool>>,
    /// The volumes whose live copy was destroyed, each with its machine.
    lost: BTreeSet<(Label, MachineName)>,
}

impl Copies {
    pub(crate) fn of(migration: &Migration) -> Self {
        let mut copies = Self::default();
        migration.local_volumes().iter().for_each(|(name, volume)| copies.bind(name, &volume.on.value));
        copies
    }

    /// The claims are bound to the copy on the machine. The one that was live becomes an old copy.
    pub(crate) fn bind(&mut self, volume: &Label, machine: &MachineName) {
        let before = self.machines.insert(volume.clone(), machine.clone());
        if let Some(is_live) = before.and_then(|before| self.by_machine.get_mut(&before)?.get_mut(volume)) {
            *is_live = false;
        }
        self.by_machine.entry(machine.clone()).or_default().insert(volume.clone(), true);
    }

    pub(crate) fn delete(&mut self, volume: &Label, machine: &MachineName) {
        if self.by_machine.get_mut(machine).and_then(|copies| copies.remove(volume)) == Some(true) {
            self.lost.insert((volume.clone(), machine.clone()));
        }
    }

    /// The machine stops being the node that it was.
    pub(crate) fn lose(&mut self, machine: &MachineName) {
        let live: Vec<Label> = self.on(machine).filter(|(_, is_live)| *is_live).map(|(volume, _)| volume.clone()).collect();
        live.iter().for_each(|volume| self.delete(volume, machine));
    }

    /// The machine of the live copy, also if that is lost.
    pub(crate) fn machine(&self, volume: &Label) -> Option<&MachineName> {
        self.machines.get(volume)
    }

    /// Each copy on the machine, and whether it is the live one.
    pub(crate) fn on(&self, machine: &MachineName) -> impl Iterator<Item = (&Label, bool)> {
        self.by_machine.get(machine).into_iter().flatten().map(|(volume, is_live)| (volume, *is_live))
    }

    pub(crate) fn has(&self, volume: &Label, machine: &MachineName) -> bool {
        self.by_machine.get(machine).is_some_and(|copies| copies.contains_key(volume))
    }

    pub(crate) fn old(&self) -> impl Iterator<Item = (&Label, &MachineName)> {
        self.by_machine
            .keys()
            .flat_map(|machine| self.on(machine).filter(|(_, is_live)| !is_live).map(move |(volume, _)| (volume, machine)))
    }

    pub(crate) fn lost(&self) -> impl Iterator<Item = &(Label, MachineName)> {
        self.lost.iter()
    }
}
