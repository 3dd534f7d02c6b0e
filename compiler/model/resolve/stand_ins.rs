//! The control planes that hold the virtual IP only during the plan, while no candidate of the target can.

use crate::model::{MachineName, Migration};
use crate::source::Located;

pub(super) fn candidates(migration: &Migration) -> Vec<Located<MachineName>> {
    let (source, target, architecture) = (&migration.source, &migration.target, migration.architecture());
    let has_own_machines = migration.cluster.balancer.as_ref().is_some_and(|balancer| balancer.has_own_machines);
    let virtual_ip = migration.cluster.virtual_ip.as_ref().filter(|_| !has_own_machines && !architecture.virtual_ip_comes_with_servers());
    let Some(network) = virtual_ip.filter(|_| !target.virtual_ip.is_empty()).map(|virtual_ip| &virtual_ip.address.value) else {
        return Vec::new();
    };
    let can_hold = |entry: &&Located<MachineName>| {
        !migration.is_failed(&entry.value) && migration.machines.get(&entry.value).is_some_and(|machine| network.contains(machine.address))
    };
    // New control planes join through a new endpoint, so it must respond before the first of them.
    let servers = || source.control_plane.iter().filter(can_hold);
    let is_new = source.virtual_ip.is_empty() && architecture.former_endpoint().is_some();
    let first = servers().next().filter(|_| is_new && !servers().any(|entry| target.is_virtual_ip_candidate(&entry.value)));
    let is_away = |name: &MachineName| migration.is_rebuilt(name) || migration.predecessor(name).is_some();
    let needs_spares = matches!(target.virtual_ip.as_slice(), [only] if is_away(&only.value));
    first.into_iter().chain(migration.temporary.control_plane.iter().filter(|_| needs_spares).filter(can_hold)).cloned().collect()
}
