//! k3s refuses anonymous requests for its health; keepalived must neither take that for a failure, nor every answer for health.

use super::{SWAP, edited};
use crate::kubeadm::machine::Machine;

#[test]
fn a_server_is_asked_with_its_certificate_and_without_only_where_that_cannot_be_used() {
    let plan = edited(SWAP, &[]);
    let check = plan.file("steps/50-move-virtual-ip/server-4/check_apiserver.sh");
    let (unreadable, timeout) = ("printf 000; exit 58", "printf 000; exit 28");
    for (with, without, is_healthy) in [
        ("printf 200", "printf 401", true),
        ("printf 500", "printf 401", false),
        (timeout, "printf 401", false),
        (unreadable, "printf 401", true),
        (unreadable, "printf 503", false),
        ("printf 000; exit 7", "printf 000; exit 7", false),
    ] {
        let machine = Machine::new();
        machine.write("/etc/keepalived/auth.conf", "authentication");
        machine.program("curl", &format!("case $* in *client-admin.key*) {with} ;; *) {without} ;; esac"));
        assert_eq!(machine.run(check).status.success(), is_healthy, "{with}; {without}");
    }
}
