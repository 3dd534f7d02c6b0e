//! kubean and kubespray remove failed and running machines with the same step. Their inventories list a failed machine until then.

use super::said::no_command_contacts;
use crate::kubeadm::compiled::of;

#[test]
fn no_command_contacts_a_failed_worker() {
    no_command_contacts(&of(include_str!("../../../examples/kubean-replace-nodes/migration.yaml")), "worker-2", "10.8.0.32");
}
