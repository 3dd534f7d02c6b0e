//! The machines that get another address, and the step from which each has it.

use std::collections::BTreeMap;

use crate::ir::{Plan, Step};
use crate::model::{Machine, Migration};

/// By name: the index of the step, and the machine at its new address.
#[derive(Debug, Default)]
pub struct Moves(BTreeMap<String, (usize, Machine)>);

impl Moves {
    pub fn of(migration: &Migration, plan: &Plan) -> Self {
        let moved = |(index, step): (usize, &Step)| {
            let machine = migration.machines.get(step.action.readdressed()?)?.at_new_address()?;
            Some((machine.name.to_string(), (index, machine)))
        };
        Self(plan.steps.iter().enumerate().filter_map(moved).collect())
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
        let (step, machine) = self.all.0.get(name)?;
        (*step <= self.step).then_some(machine)
    }
}
