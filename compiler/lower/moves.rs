//! The machines that get another address, and the steps in which each has it.

use std::collections::BTreeMap;

use crate::ir::{Action, Plan};
use crate::model::{InPlace, Machine, Migration};

/// By the name of the machine.
#[derive(Debug, Default)]
pub struct Moves(BTreeMap<String, Move>);

#[derive(Debug)]
struct Move {
    /// The machine at its new address.
    machine: Machine,
    /// The index of the step from which on it has that address.
    from: usize,
    /// The earlier step that stops a node which has dropped out. The steps in between remove it from the cluster by its old address.
    stop: Option<usize>,
}

impl Moves {
    pub fn of(migration: &Migration, plan: &Plan) -> Self {
        let (mut changes, mut stops) = (BTreeMap::new(), BTreeMap::new());
        for (index, step) in plan.steps.iter().enumerate() {
            changes.extend(step.action.readdressed().map(|name| (name, index)));
            if let Action::FenceMachine { machine } = &step.action {
                stops.extend(migration.has_dropped_out(machine).then_some((machine, index)));
            }
        }
        let moved = |machine: &Machine| {
            let from = match migration.in_place() {
                None => *changes.get(&machine.name)?,
                Some(InPlace::Planned) => *changes.values().next()?,
                Some(InPlace::Changed) => 0,
            };
            Some((machine.name.to_string(), Move { machine: machine.at_new_address()?, from, stop: stops.get(&machine.name).copied() }))
        };
        Self(migration.machines.values().filter_map(moved).collect())
    }
}

/// The moves up to one step, with its own.
#[derive(Debug, Clone, Default)]
pub struct Moved {
    pub all: std::sync::Arc<Moves>,
    pub step: usize,
}

impl Moved {
    /// The machine, if it is at its new address.
    pub fn get(&self, name: &str) -> Option<&Machine> {
        let Move { machine, from, stop } = self.all.0.get(name)?;
        (*from <= self.step || *stop == Some(self.step)).then_some(machine)
    }
}
