//! The live copy and the old copies of each local volume, after the steps so far. Indexed by machine.

use std::collections::{BTreeMap, BTreeSet};

use crate::ir::{Action, VolumeAction};
use crate::model::{Label, MachineName, Migration};

type ByMachine = BTreeMap<MachineName, BTreeSet<Label>>;

#[derive(Debug, Default)]
pub struct Copies {
    machines: BTreeMap<Label, MachineName>,
    live: ByMachine,
    old: ByMachine,
    by_destination: ByMachine,
    /// By a machine that leaves, the one that takes its place.
    replacements: BTreeMap<MachineName, MachineName>,
}

impl Copies {
    pub fn at_source(migration: &Migration) -> Self {
        let mut copies = Self::default();
        for (name, volume) in migration.local_volumes() {
            copies.machines.insert(name.clone(), volume.on.value.clone());
            insert(&mut copies.live, &volume.on.value, name);
            migration.destination(volume).into_iter().for_each(|node| insert(&mut copies.by_destination, node, name));
        }
        let pairs = migration.target.nodes().filter_map(|new| Some((migration.replaced_by(&new.value)?, &new.value)));
        copies.replacements =
            pairs.filter(|(old, _)| copies.live.contains_key(*old)).map(|(old, new)| (old.clone(), new.clone())).collect();
        copies
    }

    pub fn record(&mut self, action: &Action) {
        match action.on_local_volume() {
            Some(VolumeAction::Move { volume, from, to }) => {
                self.machines.insert(volume.clone(), to.clone());
                remove(&mut self.live, from, volume);
                insert(&mut self.live, to, volume);
                insert(&mut self.old, from, volume);
            }
            Some(VolumeAction::DeleteCopy { volume, on }) => remove(&mut self.old, on, volume),
            None => {}
        }
    }

    /// The machine of the live copy.
    pub fn machine(&self, volume: &Label) -> Option<&MachineName> {
        self.machines.get(volume)
    }

    pub fn live_on(&self, machine: &MachineName) -> impl Iterator<Item = &Label> {
        self.live.get(machine).into_iter().flatten()
    }

    pub fn old_on(&self, machine: &MachineName) -> impl Iterator<Item = &Label> {
        self.old.get(machine).into_iter().flatten()
    }

    pub fn machines_with_old_copies(&self) -> impl Iterator<Item = &MachineName> {
        self.old.iter().filter(|(_, volumes)| !volumes.is_empty()).map(|(machine, _)| machine)
    }

    /// The volumes that must end on the machine, and are on another.
    pub fn awaited_by(&self, machine: &MachineName) -> impl Iterator<Item = &Label> {
        self.by_destination.get(machine).into_iter().flatten().filter(move |volume| self.machine(volume) != Some(machine))
    }

    pub fn destinations(&self) -> impl Iterator<Item = &MachineName> {
        self.by_destination.keys()
    }

    pub fn replacement(&self, machine: &MachineName) -> Option<&MachineName> {
        self.replacements.get(machine)
    }
}

fn insert(volumes: &mut ByMachine, machine: &MachineName, volume: &Label) {
    volumes.entry(machine.clone()).or_default().insert(volume.clone());
}

fn remove(volumes: &mut ByMachine, machine: &MachineName, volume: &Label) {
    if let Some(volumes) = volumes.get_mut(machine) {
        volumes.remove(volume);
    }
}
