//! What each machine is at each moment. Machines with the same history share a lane.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use serde::{Serialize, Serializer};

use super::Column;
use crate::format::{FrameDocument, PlanDocument, StateDocument, TopologyDocument};
use crate::render::filters::{shortened, thousands};

/// Machines share a lane when they are this many; where that leaves more lanes than `CROWDED`, any two do.
const FLEET: usize = 10;
const CROWDED: usize = 30;

pub struct Lane<'a> {
    pub names: Vec<&'a str>,
    pub fate: Fate,
    /// One for each moment.
    pub cells: Vec<Cell>,
}

impl Lane<'_> {
    /// Its first machine, and how many it has, in at most so many letters.
    pub fn label(&self, letters: usize) -> String {
        let count = if self.names.len() > 1 { format!(" … ×{}", thousands(self.names.len())) } else { String::new() };
        shortened(self.names.first().unwrap_or(&""), letters.saturating_sub(count.chars().count())) + &count
    }
}

/// From the top of the timetable to its bottom.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fate {
    Leaves,
    Stays,
    Temporary,
    Joins,
}

/// What is true of a machine after a column, or in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Flag {
    Node,
    /// It has left, and joins again before the next machine of the column leaves.
    InTurn,
    Api,
    Etcd,
    Holder,
    PossibleHolder,
    Fatal,
    Failed,
    Volume,
    Reinstalled,
    FatalDuring,
    /// A step is about the machine; that step is `Destructive`, and without a rollback also `Final`.
    Acted,
    Destructive,
    Final,
    /// An installer changes it in a step that is about others.
    Touched,
}

impl Flag {
    /// Those that last until the next column.
    pub const STATES: [Self; 10] = [
        Self::Node,
        Self::InTurn,
        Self::Api,
        Self::Etcd,
        Self::Holder,
        Self::PossibleHolder,
        Self::Fatal,
        Self::Failed,
        Self::Volume,
        Self::Reinstalled,
    ];
    /// Those of the column itself, the most serious first.
    pub const EVENTS: [Self; 4] = [Self::Final, Self::Destructive, Self::Acted, Self::Touched];
}

/// A set of flags, in two bytes: each machine of a fleet has one for each moment.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cell(u16);

impl Cell {
    pub fn has(self, flag: Flag) -> bool {
        self.0 & (1 << flag as u16) != 0
    }

    #[must_use]
    pub fn only(self, flags: &[Flag]) -> Self {
        Self(self.0 & flags.iter().fold(0, |mask, flag| mask | (1 << *flag as u16)))
    }

    pub fn event(self) -> Option<Flag> {
        Flag::EVENTS.into_iter().find(|flag| self.has(*flag))
    }
}

impl Serialize for Cell {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(Flag::STATES.into_iter().chain([Flag::FatalDuring]).filter(|flag| self.has(*flag)).chain(self.event()))
    }
}

/// The cells so far of each machine that has a role, in the order of the spec's lists.
struct Histories<'a>(IndexMap<&'a str, Vec<Cell>>);

impl Histories<'_> {
    fn set<'n>(&mut self, names: impl IntoIterator<Item = &'n String>, flag: Flag, holds: bool) {
        for name in names {
            if let Some(cell) = self.0.get_mut(name.as_str()).and_then(|cells| cells.last_mut()) {
                cell.0 = (cell.0 & !(1 << flag as u16)) | (u16::from(holds) << flag as u16);
            }
        }
    }

    fn begin_moment(&mut self, frame: &FrameDocument) {
        for cells in self.0.values_mut() {
            cells.push(cells.last().copied().unwrap_or_default().only(&[Flag::Node, Flag::InTurn, Flag::Failed, Flag::Reinstalled]));
        }
        self.set(&frame.api_servers, Flag::Api, true);
        self.set(frame.etcd.voters.iter().chain(&frame.etcd.learners), Flag::Etcd, true);
        self.set(frame.holders(), if frame.holders().len() == 1 { Flag::Holder } else { Flag::PossibleHolder }, true);
        self.set(&frame.fatal_hosts, Flag::Fatal, true);
        self.set(frame.storage.iter().flat_map(|storage| &storage.there).map(|volume| &volume.on), Flag::Volume, true);
    }

    /// `returning` join in a later column of the same repeated group.
    fn follow(&mut self, column: &Column<'_>, returning: &BTreeSet<&String>) {
        self.begin_moment(&column.last.after);
        for step in &column.steps {
            let impact = step.impact();
            let machines_if = |holds: bool| impact.machines.iter().filter(move |_| holds);
            self.set(&impact.machines, Flag::Acted, true);
            self.set(machines_if(step.destructive), Flag::Destructive, true);
            self.set(machines_if(step.destructive && step.no_way_back.is_some()), Flag::Final, true);
            self.set(machines_if(impact.installs.is_some()), Flag::Reinstalled, true);
            self.set(machines_if(impact.installs.is_some()).chain(&impact.joins), Flag::Failed, false);
            self.set(&impact.leaves, Flag::Node, false);
            self.set(impact.leaves.iter().filter(|name| returning.contains(name)), Flag::InTurn, true);
            self.set(&impact.joins, Flag::Node, true);
            self.set(&impact.joins, Flag::InTurn, false);
            self.set(step.operation.iter().flat_map(|operation| &operation.lines).flat_map(|line| &line.changes), Flag::Touched, true);
            let fatal = step.during.iter().flat_map(|during| &during.fatal_hosts).chain(&step.after.fatal_hosts);
            self.set(fatal.filter(|name| !column.last.after.fatal_hosts.contains(name)), Flag::FatalDuring, true);
        }
    }
}

pub fn of<'a>(plan: &'a PlanDocument, columns: &[Column<'a>]) -> Vec<Lane<'a>> {
    let fates = fates(plan);
    let mut histories = Histories(fates.keys().map(|name| (*name, Vec::with_capacity(columns.len() + 1))).collect());
    histories.begin_moment(&plan.before);
    histories.set(&plan.nodes, Flag::Node, true);
    let failed = plan.machines.iter().filter(|(_, machine)| machine.state == StateDocument::Failed);
    histories.set(failed.map(|(name, _)| name), Flag::Failed, true);
    for (index, column) in columns.iter().enumerate() {
        let later = columns.iter().skip(index + 1).take(column.period - column.turn - 1);
        histories.follow(column, &later.flat_map(|later| &later.steps).flat_map(|step| &step.impact().joins).collect());
    }
    let mut groups: BTreeMap<(Fate, Vec<Cell>), Vec<&str>> = BTreeMap::new();
    for ((name, cells), fate) in histories.0.into_iter().zip(fates.values()) {
        groups.entry((*fate, cells)).or_default().push(name);
    }
    let is_crowded = groups.values().map(|names| if names.len() < FLEET { names.len() } else { 1 }).sum::<usize>() > CROWDED;
    let lanes = groups.iter().flat_map(|((fate, cells), names)| {
        let together = if is_crowded || names.len() >= FLEET { names.len() } else { 1 };
        names.chunks(together).map(|names| Lane { names: names.to_vec(), fate: *fate, cells: cells.clone() })
    });
    let mut lanes: Vec<Lane<'a>> = lanes.collect();
    lanes.sort_by_key(|lane| (lane.fate, lane.names.first().and_then(|name| fates.get_index_of(name))));
    lanes
}

fn fates<'a>(plan: &'a PlanDocument) -> IndexMap<&'a str, Fate> {
    let machines = |end: &'a TopologyDocument| {
        [&end.control_plane, &end.workers, &end.etcd, &end.virtual_ip].into_iter().flatten().map(String::as_str)
    };
    let mut fates: IndexMap<&str, Fate> = machines(&plan.topology.source).map(|name| (name, Fate::Leaves)).collect();
    for name in machines(&plan.topology.target) {
        let fate = fates.entry(name).or_insert(Fate::Joins);
        *fate = Fate::Stays.max(*fate);
    }
    let temporary = plan.topology.temporary.iter().flat_map(|roles| [&roles.control_plane, &roles.workers, &roles.etcd]).flatten();
    fates.extend(temporary.map(|name| (name.as_str(), Fate::Temporary)));
    fates
}
