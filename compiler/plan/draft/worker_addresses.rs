//! The API address of each worker after the steps so far, and which workers need another one.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::{JoinAddress, MachineName, Migration};

#[derive(Debug)]
pub struct WorkerAddresses {
    source: JoinAddress,
    target: JoinAddress,
    /// The addresses that steps have written. Any other worker is assumed to use `source`.
    written: BTreeMap<MachineName, JoinAddress>,
    /// The address of the last step that repointed a worker; `source` before the first.
    latest: JoinAddress,
    /// Not where the endpoint of the cluster changes: the rules for that repoint all nodes.
    joins_at_target: bool,
    /// The workers that are repointed only if their own address is wrong: the new ones of a spec with `maxSurge`. Release 0.2.0 repoints
    /// all workers together, and hooks of other specs may name those steps.
    spared: BTreeSet<MachineName>,
}

impl WorkerAddresses {
    pub fn at_source(migration: &Migration) -> Self {
        let (source, architecture) = (&migration.source.join_address.value, migration.architecture());
        let workers = migration.target.workers.iter().chain(&migration.temporary.workers).map(|role| &role.value);
        Self {
            source: source.clone(),
            target: migration.target.join_address.value.clone(),
            written: BTreeMap::new(),
            latest: source.clone(),
            joins_at_target: !architecture.endpoint_moves() && architecture.former_endpoint().is_none(),
            spared: workers.filter(|name| migration.policy.max_surge > 1 && !migration.source.is_node(name)).cloned().collect(),
        }
    }

    pub fn join(&mut self, worker: &MachineName) {
        if self.joins_at_target {
            self.written.insert(worker.clone(), self.target.clone());
        } else {
            self.written.remove(worker);
        }
    }

    pub fn repoint(&mut self, worker: &MachineName, address: &JoinAddress) {
        self.written.insert(worker.clone(), address.clone());
        self.latest = address.clone();
    }

    /// Whether the worker is repointed before the API server at `address` stops.
    pub fn must_leave(&self, worker: &MachineName, address: &JoinAddress) -> bool {
        let is_in_use = self.latest == *address || self.target == *address;
        match self.written.get(worker) {
            Some(written) => written == address || (is_in_use && !self.spared.contains(worker)),
            None => self.source == *address || is_in_use,
        }
    }

    /// Whether the worker is repointed to the address of the target at the end of the plan.
    pub fn must_settle(&self, worker: &MachineName) -> bool {
        let is_unsettled = self.latest != self.target;
        match self.written.get(worker) {
            Some(written) => *written != self.target || (is_unsettled && !self.spared.contains(worker)),
            None => is_unsettled,
        }
    }
}
