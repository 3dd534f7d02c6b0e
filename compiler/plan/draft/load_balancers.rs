//! The running load balancers and their upstreams after the steps so far.

use indexmap::IndexMap;

use crate::ir::{Action, EndpointAction, NodeAction};
use crate::model::{MachineName, Migration};
use crate::plan::change::names;

/// A list of upstreams is empty while it is unknown, so that the first rule that compares it writes it.
#[derive(Debug)]
pub struct LoadBalancers {
    /// Those that the plan configures, by machine.
    pub managed: IndexMap<MachineName, Vec<MachineName>>,
    /// The upstreams of one that the operator configures.
    pub external: Vec<MachineName>,
}

impl LoadBalancers {
    pub fn at_source(migration: &Migration) -> Self {
        let upstreams = if migration.unsettled { Vec::new() } else { names(&migration.source.control_plane) };
        let machines = names(migration.balancers(&migration.source)).into_iter();
        let running = machines.filter(|name| migration.has_balancer(name) && !migration.is_failed(name));
        Self {
            managed: running.map(|name| (name, upstreams.clone())).collect(),
            external: if migration.architecture().former_endpoint().is_some() { Vec::new() } else { upstreams },
        }
    }

    pub fn record(&mut self, action: &Action) {
        match action {
            Action::Endpoint(
                EndpointAction::StartLoadBalancer { machine, upstreams } | EndpointAction::ReconfigureLoadBalancer { machine, upstreams },
            ) => drop(self.managed.insert(machine.clone(), upstreams.clone())),
            Action::Endpoint(EndpointAction::AwaitLoadBalancer { upstreams }) => self.external.clone_from(upstreams),
            Action::Node(
                NodeAction::Leave { machine, .. } | NodeAction::Remove { machine, .. } | NodeAction::DemoteControlPlane { machine },
            ) => {
                self.managed.shift_remove(machine);
            }
            _ => {}
        }
    }

    pub fn runs_on(&self, machine: &MachineName) -> bool {
        self.managed.contains_key(machine)
    }
}
