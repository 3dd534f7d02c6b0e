//! The address for joining is replaced only where it is that of another machine, and the rollback restores it.

use super::IN_PLACE;
use crate::kubeadm::compiled::of;
use crate::kubeadm::machine::Machine;

const STEP: &str = "68-rebuild-control-plane/master-1/bootstrap";

#[test]
fn the_address_of_another_machine_is_replaced_and_that_of_a_load_balancer_stays() {
    let plan = of(IN_PLACE);
    let texts = |host: &str, quote: &str| {
        [
            format!("- cluster:\n    server: {quote}https://{host}:6443{quote}\n"),
            format!("controlPlaneEndpoint: {quote}{host}:6443{quote}\n"),
        ]
    };
    for (before, after) in [
        (texts("10.6.1.11", ""), texts("10.6.1.12", "\"")),
        (texts("10.6.1.11", "\""), texts("10.6.1.12", "\"")),
        (texts("10.6.1.110", ""), texts("10.6.1.110", "")),
    ] {
        let workstation = Machine::new();
        workstation.write(&format!("steps/{STEP}/machines"), plan.file(&format!("steps/{STEP}/machines")));
        workstation.program("kubectl", r#"case $5 in get) cat "$root/$7" ;; create) cat ;; patch) cat > "$root/$7" ;; esac"#);
        workstation.write("/cluster-info", &before[0]);
        workstation.write("/kubeadm-config", &before[1]);
        for (part, function, expected) in [("run", "bootstrap_repoint", &after), ("rollback", "bootstrap_restore", &before)] {
            workstation.done(&plan.script(STEP, part, "workstation", function));
            assert_eq!(&["/cluster-info", "/kubeadm-config"].map(|path| workstation.read(path)), expected);
        }
    }
}
