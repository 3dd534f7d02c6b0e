//! The machines that the steps so far have added and removed, whichever action did it.

use std::collections::BTreeSet;

use indexmap::IndexMap;

use crate::ir::{Action, MachineRole, NodeAction, Workers};
use crate::model::MachineName;
use crate::plan::change::Change;

#[derive(Debug)]
pub struct Machines {
    /// Every machine that was a node so far, in the order of its first join, and whether it is one now.
    nodes: IndexMap<MachineName, bool>,
    joined: BTreeSet<MachineName>,
    left: BTreeSet<MachineName>,
    cordoned: BTreeSet<MachineName>,
    to_drain: Workers,
    has_inventory: bool,
    still_listed: Vec<MachineName>,
}

impl Machines {
    pub fn at_source(change: &Change<'_>) -> Self {
        let migration = change.migration;
        let leaving = change.workers.leaving.iter().chain(&change.control_plane.leaving).map(|entry| &entry.value);
        Self {
            nodes: migration.source.nodes().map(|entry| (entry.value.clone(), !migration.is_failed(&entry.value))).collect(),
            joined: BTreeSet::new(),
            left: BTreeSet::new(),
            cordoned: BTreeSet::new(),
            to_drain: leaving.filter(|name| change.is_drained_for_good(name)).cloned().collect::<Vec<_>>().into(),
            has_inventory: migration.architecture().has_inventory(),
            still_listed: Vec::new(),
        }
    }

    pub fn record(&mut self, action: &Action) {
        let Action::Node(action) = action else { return };
        if let NodeAction::Remove { cordoned, .. } | NodeAction::Leave { cordoned, .. } | NodeAction::AddControlPlane { cordoned, .. } =
            action
        {
            self.cordoned.extend(cordoned.iter().cloned());
        }
        match action {
            NodeAction::AddControlPlane { machine, .. } | NodeAction::AddWorker { machine, .. } => self.add(machine, true),
            NodeAction::Join { machine, roles, .. } => self.add(machine, *roles != [MachineRole::EtcdMember]),
            NodeAction::Remove { machine, .. } => self.remove(machine, std::slice::from_ref(machine)),
            NodeAction::Leave { machine, unlisted, .. } => self.remove(machine, unlisted),
            NodeAction::DemoteControlPlane { .. }
            | NodeAction::RepointWorker { .. }
            | NodeAction::RepointControlPlane { .. }
            | NodeAction::RewriteServerConfig { .. } => {}
        }
    }

    fn add(&mut self, machine: &MachineName, is_node: bool) {
        if is_node {
            self.nodes.insert(machine.clone(), true);
        }
        self.joined.insert(machine.clone());
        self.left.remove(machine);
        self.cordoned.remove(machine);
        self.still_listed.retain(|name| name != machine);
    }

    fn remove(&mut self, machine: &MachineName, unlisted: &[MachineName]) {
        self.nodes.insert(machine.clone(), false);
        self.left.insert(machine.clone());
        self.to_drain.remove(machine);
        self.still_listed.extend(self.has_inventory.then(|| machine.clone()));
        self.still_listed.retain(|name| !unlisted.contains(name));
    }

    /// The running nodes, in the order of their first join.
    pub fn nodes(&self) -> impl Iterator<Item = &MachineName> {
        self.nodes.iter().filter(|(_, is_node)| **is_node).map(|(name, _)| name)
    }

    pub fn is_node(&self, machine: &MachineName) -> bool {
        self.nodes.get(machine) == Some(&true)
    }

    /// Whether the drain of another node has cordoned it.
    pub fn is_cordoned(&self, machine: &MachineName) -> bool {
        self.cordoned.contains(machine)
    }

    /// Whether a step has added the machine, also if a later one has removed it. A separate step for its etcd member does not count.
    pub fn has_joined(&self, machine: &MachineName) -> bool {
        self.joined.contains(machine)
    }

    /// Whether a step has removed the machine, and no later one has added it.
    pub fn has_left(&self, machine: &MachineName) -> bool {
        self.left.contains(machine)
    }

    /// The nodes that later steps drain and remove permanently; workers first.
    pub fn to_drain(&self) -> impl Iterator<Item = &MachineName> {
        self.to_drain.iter()
    }

    /// The machines that have left, and that the inventory still contains.
    pub fn still_listed(&self) -> &[MachineName] {
        &self.still_listed
    }
}
