//! The plan under construction: the steps so far, and the cluster after them.
//!
//! The verifier simulates the same steps with its own code, so that it can find a mistake here.

mod clients;
mod copies;
mod etcd_clients;
mod load_balancers;
mod machines;
mod placement;
mod standing;
mod worker_addresses;

use std::sync::Arc;

use super::change::Change;
use super::limit::most_steps;
use crate::ir::{Action, InWave, Phase, Plan, Standing, Step, StepId};
use crate::model::MachineName;
use crate::source::Place;

use clients::Clients;
use copies::Copies;
use etcd_clients::EtcdClients;
use load_balancers::LoadBalancers;
use machines::Machines;
use placement::Placement;
pub use placement::VolumeIndex;
use standing::Tracker;

#[derive(Debug)]
pub struct Draft {
    steps: Vec<Step>,
    most_steps: usize,
    /// The steps that the next step needs.
    frontier: Vec<StepId>,
    /// The wave of the next step.
    in_wave: Option<InWave>,
    standing: Tracker,
    machines: Machines,
    clients: Clients,
    etcd_clients: EtcdClients,
    load_balancers: LoadBalancers,
    volumes: Placement,
    copies: Copies,
}

/// Steps with a common prefix in their ids, and the line of the spec that caused them.
pub struct StepGroup<'a> {
    pub phase: Phase,
    pub name: &'a str,
    pub because: &'a Place,
}

impl StepGroup<'_> {
    pub fn then(&self, draft: &mut Draft, step: &str, action: Action) {
        let name = if self.name.is_empty() { step.to_owned() } else { format!("{}/{step}", self.name) };
        draft.then(self.phase, &name, action, self.because);
    }
}

impl Draft {
    /// The empty plan for the cluster of the source.
    pub fn at_source(change: &Change<'_>) -> Self {
        let migration = change.migration;
        Self {
            steps: Vec::new(),
            most_steps: most_steps(migration),
            frontier: Vec::new(),
            in_wave: None,
            standing: Tracker::at_source(migration),
            machines: Machines::at_source(change),
            clients: Clients::at_source(migration),
            etcd_clients: EtcdClients::at_source(migration),
            load_balancers: LoadBalancers::at_source(migration),
            volumes: Placement::at_source(migration),
            copies: Copies::at_source(migration),
        }
    }

    /// False when the draft has more steps than any plan. It takes no further steps then, and every `while` of a rule ends.
    pub fn has_room(&self) -> bool {
        self.steps.len() <= self.most_steps
    }

    /// Adds a step that needs all steps before it.
    pub fn then(&mut self, phase: Phase, name: &str, action: Action, because: &Place) {
        let id = StepId::new(phase, name);
        let needs = std::mem::replace(&mut self.frontier, vec![id.clone()]);
        if !self.has_room() {
            return;
        }
        let standing = self.standing.current();
        self.machines.record(&action);
        self.clients.record(&action, &standing);
        self.etcd_clients.record(&action);
        self.load_balancers.record(&action);
        self.volumes.record(&action);
        self.copies.record(&action);
        self.standing.record(&action);
        self.steps.push(Step { id, phase, action, because: because.clone(), needs, standing, in_wave: self.in_wave.clone() });
    }

    /// Adds the steps of each item. They do not need those of the other items, and still run in this order.
    pub fn independently<T>(&mut self, items: impl IntoIterator<Item = T>, steps: impl Fn(&mut Self, T)) {
        let (entry, mut ends) = (self.frontier.clone(), Vec::new());
        for item in items {
            self.frontier.clone_from(&entry);
            steps(self, item);
            ends.append(&mut self.frontier);
        }
        self.frontier = if ends.is_empty() { entry } else { ends };
    }

    /// The steps that `steps` adds are those of one worker in a wave. `waves::link` sets their needs.
    pub fn in_wave(&mut self, place: InWave, steps: impl FnOnce(&mut Self)) {
        self.in_wave = Some(place);
        steps(self);
        self.in_wave = None;
    }

    /// The workers of the wave to which the next step belongs.
    pub fn wave(&self) -> Option<&[MachineName]> {
        self.in_wave.as_ref().map(|place| place.wave.workers.as_slice())
    }

    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    pub fn standing(&self) -> &Standing {
        self.standing.as_ref()
    }

    pub fn machines(&self) -> &Machines {
        &self.machines
    }

    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    pub fn etcd_clients(&self) -> &EtcdClients {
        &self.etcd_clients
    }

    pub fn load_balancers(&self) -> &LoadBalancers {
        &self.load_balancers
    }

    pub fn volumes(&self) -> &Placement {
        &self.volumes
    }

    pub fn copies(&self) -> &Copies {
        &self.copies
    }

    /// The steps, and the cluster after the last of them.
    pub fn finish(self) -> (Plan, Arc<Standing>) {
        (Plan { steps: self.steps }, self.standing.current())
    }
}
