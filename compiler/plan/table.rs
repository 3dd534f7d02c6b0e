//! The order of a migration: one table of rules, for all kinds of clusters.

use super::change::Change;
use super::draft::Draft;
use super::rule::*;
use crate::model::{Membership, Migration};
use Kind::{Binaries, ExternalEtcd, Inventory, StackedEtcd};

/// A rule adds its steps to the draft, or none. It reads the cluster as the earlier rules have left it.
pub type Rule = fn(&Change<'_>, &mut Draft);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Every control plane runs an etcd member.
    StackedEtcd,
    /// Nodes and etcd members change in separate steps.
    ExternalEtcd,
    /// An installer adds and removes the machines of its inventory.
    Inventory,
    /// External etcd, and only one API server may run at a time.
    Binaries,
}

const ALL: &[Kind] = &[StackedEtcd, ExternalEtcd, Inventory, Binaries];

const TABLE: &[(Rule, &[Kind])] = &[
    // 1. Check, prepare and back up.
    (verify_source::apply, ALL),
    (prepare_installer::apply, &[Inventory]),
    (prepare_machines::apply, ALL),
    (convert_datastore::apply, &[StackedEtcd]),
    (back_up::apply, ALL),
    // 2. Make the cluster ready for joins.
    (change_endpoint::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (move_endpoint::configure, &[StackedEtcd, ExternalEtcd]),
    (remove_failed_machines::apply, ALL),
    (change_endpoint::after_failures, &[StackedEtcd, ExternalEtcd, Inventory]),
    (move_endpoint::after_failure, &[StackedEtcd, ExternalEtcd]),
    (remove_failed_machines::add_again, ALL),
    // 3. Add etcd members and control planes, and send clients to them.
    (add_etcd_members::apply, &[ExternalEtcd, Binaries]),
    (add_control_planes::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (update_load_balancer_upstreams::before_restart, &[ExternalEtcd]),
    (update_worker_proxies::apply, &[Inventory]),
    (update_server_join_addresses::apply, &[StackedEtcd]),
    (update_etcd_endpoints::apply, &[ExternalEtcd, Binaries]),
    (update_load_balancer_upstreams::apply, &[ExternalEtcd]),
    (move_virtual_ip::apply, &[StackedEtcd, ExternalEtcd]),
    (cut_over_api_server::apply, &[Binaries]),
    // 4. Change the workers, and repoint the clients that stay.
    (remove_workers_first::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (add_workers::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (add_control_planes::after_new_workers, &[StackedEtcd]),
    (recover_volumes::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (move_local_volumes::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (rebuild_workers::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (repoint_clients::apply, &[StackedEtcd, ExternalEtcd]),
    (repoint_nodes_in_batches::apply, &[Binaries]),
    (start_controllers::apply, &[Binaries]),
    (repoint_pod_network::apply, &[ExternalEtcd]),
    (roll_dns::apply, &[Binaries]),
    // 5. Rebuild and remove control planes and etcd members.
    (add_control_planes::after_volumes, &[StackedEtcd]),
    (rebuild_control_planes::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (remove_nodes::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (demote_control_planes::apply, &[ExternalEtcd]),
    (swap_members::apply, ALL),
    // 6. Write the final configuration everywhere.
    (move_local_volumes::finalize, &[StackedEtcd, ExternalEtcd, Inventory]),
    (update_etcd_endpoints::finalize, &[ExternalEtcd, Binaries]),
    (repoint_nodes_in_batches::finalize, &[Binaries]),
    (move_virtual_ip::finalize, &[StackedEtcd]),
    (finalize_endpoint::apply, &[StackedEtcd, ExternalEtcd, Inventory]),
    (update_server_join_addresses::finalize, &[StackedEtcd]),
    (move_endpoint::finalize, &[StackedEtcd, ExternalEtcd]),
    (remove_former_virtual_ip::apply, &[StackedEtcd]),
    (publish_control_plane::apply, &[StackedEtcd, ExternalEtcd]),
    (finalize_inventory::apply, &[Inventory]),
    (repoint_clients::finalize, &[StackedEtcd, ExternalEtcd, Inventory]),
    (rewrite_etcd_units::apply, &[ExternalEtcd, Binaries]),
    // 7. Verify, and clean up.
    (verify_etcd_data::apply, ALL),
    (clean_up::apply, ALL),
];

/// The only control plane keeps its roles while its address changes. No machine joins or leaves.
const IN_PLACE: &[(Rule, &[Kind])] = &[(verify_source::apply, ALL), (change_addresses_in_place::apply, ALL)];

/// The rules for one migration, in order.
pub fn rules(migration: &Migration) -> impl Iterator<Item = Rule> {
    let (architecture, table) = (migration.architecture(), if migration.in_place().is_some() { IN_PLACE } else { TABLE });
    let kind = match architecture.membership() {
        Membership::Stacked => StackedEtcd,
        Membership::Separate if architecture.has_single_api_server() => Binaries,
        Membership::Separate => ExternalEtcd,
        Membership::Inventory => Inventory,
    };
    table.iter().filter(move |(_, kinds)| kinds.contains(&kind)).map(|(rule, _)| *rule)
}
