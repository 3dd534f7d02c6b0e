//! The machine of each volume after the steps so far.
//!
//! Indexed by machine: an application may have hundreds of volumes, and a query for one node must not read them all.

use std::collections::{BTreeMap, BTreeSet};

use crate::ir::Action;
use crate::model::{Application, Label, MachineName, Migration, ObjectName, Volume};

/// The position of a volume in the spec. Indexes sort in the order of the spec.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct VolumeIndex {
    pub application: usize,
    volume: usize,
}

impl VolumeIndex {
    pub fn all(migration: &Migration) -> impl Iterator<Item = (Self, &Volume)> {
        migration.storage.iter().enumerate().flat_map(|(application, declared)| {
            declared.volumes.iter().enumerate().map(move |(volume, declared)| (Self { application, volume }, declared))
        })
    }

    pub fn of(self, migration: &Migration) -> Option<(&Application, &Volume)> {
        let application = migration.storage.get(self.application)?;
        Some((application, application.volumes.get(self.volume)?))
    }
}

#[derive(Debug, Default)]
pub struct Placement {
    /// By application and claim.
    indexes: BTreeMap<Label, BTreeMap<ObjectName, VolumeIndex>>,
    machines: BTreeMap<VolumeIndex, MachineName>,
    by_machine: BTreeMap<MachineName, BTreeSet<VolumeIndex>>,
    /// The volumes of failed machines that are not recreated yet.
    lost: BTreeSet<VolumeIndex>,
}

impl Placement {
    pub fn at_source(migration: &Migration) -> Self {
        let mut placement = Self::default();
        for (index, volume) in VolumeIndex::all(migration) {
            let Some((application, _)) = index.of(migration) else { continue };
            placement.indexes.entry(application.name.clone()).or_default().insert(volume.claim.clone(), index);
            placement.place(index, &volume.on.value);
            if migration.is_failed(&volume.on.value) {
                placement.lost.insert(index);
            }
        }
        placement
    }

    pub fn record(&mut self, action: &Action) {
        let Action::RecoverVolume { application, claim, to, .. } = action else { return };
        if let Some(index) = self.indexes.get(application).and_then(|claims| claims.get(claim)).copied() {
            self.place(index, to);
            self.lost.remove(&index);
        }
    }

    fn place(&mut self, index: VolumeIndex, machine: &MachineName) {
        let before = self.machines.insert(index, machine.clone());
        if let Some(others) = before.and_then(|before| self.by_machine.get_mut(&before)) {
            others.remove(&index);
        }
        self.by_machine.entry(machine.clone()).or_default().insert(index);
    }

    /// The machine of the volume, also if it has failed.
    pub fn machine(&self, index: VolumeIndex) -> Option<&MachineName> {
        self.machines.get(&index)
    }

    /// The volumes of the machine, also if it has failed, in the order of the spec.
    pub fn on(&self, machine: &MachineName) -> impl Iterator<Item = VolumeIndex> {
        self.by_machine.get(machine).into_iter().flatten().copied()
    }

    /// The number of intact volumes on the machine that belong to the same application as `of`.
    pub fn siblings_on(&self, of: VolumeIndex, machine: &MachineName) -> usize {
        self.on(machine).filter(|index| index.application == of.application && !self.lost.contains(index)).count()
    }
}
