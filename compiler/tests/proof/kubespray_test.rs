//! Plans for a checkout of kubespray, played with their inventories.

use super::rehearsing::{QUICK, SAMPLED, plays_as_promised};

#[test]
fn as_root_the_first_control_plane_of_a_checkout_is_replaced_and_no_write_is_lost() {
    plays_as_promised("kubespray-first-master", &QUICK);
}

#[test]
#[ignore = "several minutes: ./test release"]
fn as_root_every_machine_of_a_checkout_is_reinstalled_with_rollbacks_and_interruptions() {
    plays_as_promised("kubespray-os-in-place", &SAMPLED);
}
