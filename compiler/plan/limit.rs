//! The bound on the number of steps: a rule that adds steps without end is reported as a bug, and does not exhaust the memory.
//!
//! Does not know which rule it is. Hooks do not count: each is one step, placed after the rules have run.

use crate::model::Migration;

/// For the steps that belong to no machine.
const BASE: usize = 1_000;

/// A machine that is rebuilt has about six steps.
const PER_MACHINE: usize = 20;

/// Each control plane that joins or leaves may repoint every node, and reconfigure every load balancer.
const PER_MACHINE_AND_SERVER: usize = 4;

/// Several times as many steps as the rules add for a cluster of this size.
pub fn most_steps(migration: &Migration) -> usize {
    let volumes: usize = migration.storage.iter().map(|application| application.volumes.len()).sum();
    let servers = migration.source.control_plane.len() + migration.target.control_plane.len() + migration.temporary.control_plane.len();
    let items = migration.machines.len() + volumes + migration.local_volumes().len();
    items.saturating_mul(PER_MACHINE + PER_MACHINE_AND_SERVER * servers).saturating_add(BASE)
}
