//! What a step keeps for its way back is that of its own run, and what was brought back is kept anew by the next try.

use super::compiled::example;
use super::machine::Machine;
use super::reset::on;

const RECORD: &str = "/var/backups/replank/relocate-masters/run";

#[test]
fn what_an_earlier_run_of_the_same_name_has_begun_is_not_taken_back() {
    let (plan, step) = (example(), "40-add-control-plane/master-1");
    let machine = Machine::new();
    machine.write("/etc/kubernetes/replank/kubeadm.yaml", &format!("# Made by replank 0.2.0 for step {step}.\n"));
    machine.write("/etc/kubernetes/pki/sa.key", "of a control plane that serves");
    let rollback = on(&plan, step, "rollback", "master-1");
    // The record of a run is younger than what was there before it.
    machine.write(RECORD, "begun");
    machine.age("/etc/kubernetes/replank/kubeadm.yaml");
    assert!(machine.done(&rollback).contains("the step had not begun here"));
    assert!(machine.has("/etc/kubernetes/pki/sa.key"));
    machine.age(RECORD);
    machine.write("/etc/kubernetes/replank/kubeadm.yaml", &format!("# Made by replank 0.2.0 for step {step}.\n"));
    machine.done(&rollback);
    assert!(!machine.has("/etc/kubernetes/pki/sa.key"));
}

#[test]
fn a_kubelet_that_was_given_back_its_address_is_kept_anew_by_the_next_try() {
    let (plan, step) = (example(), "65-repoint-clients/node-1");
    let machine = Machine::new();
    // Each restart starts another process.
    machine.program(
        "systemctl",
        "[ \"$1\" != show ] || { date=$(cat \"$root/date\" 2>/dev/null); echo \"$((date + 1))\" | tee \"$root/date\"; }",
    );
    for address in ["server: https://first", "server: https://second"] {
        machine.write("/etc/kubernetes/kubelet.conf", address);
        machine.done(&on(&plan, step, "run", "node-1"));
        assert!(machine.read("/etc/kubernetes/kubelet.conf").contains("10.200.20.241"));
        machine.done(&on(&plan, step, "rollback", "node-1"));
        assert_eq!(machine.read("/etc/kubernetes/kubelet.conf"), address);
    }
}

#[test]
fn monitoring_keeps_its_further_ports() {
    let machine = Machine::new();
    let ports = r#"[{"name":"https","port":6443,"protocol":"TCP"},{"name":"health","port":8080,"protocol":"TCP"}]"#;
    machine.program(
        "kubectl",
        &format!(
            "while [ $# -gt 0 ]; do case $1 in -p) echo \"$2\" >> \"$root/patch\" ;; *subsets*) printf '%s' '{ports}' ;; *kubeconfig}}\\') echo '    server: https://old' ;; esac; \
             shift; done"
        ),
    );
    machine.done(&example().script("85-settle-control-plane/cluster", "run", "workstation", "endpoints_set"));
    let patch: serde_json::Value = serde_json::from_str(&machine.read("/patch")).unwrap();
    let addresses = serde_json::json!([{"ip": "10.200.20.101"}, {"ip": "10.200.20.102"}, {"ip": "10.200.20.103"}]);
    let subset = serde_json::json!({"addresses": addresses, "ports": serde_json::from_str::<serde_json::Value>(ports).unwrap()});
    assert_eq!(patch, serde_json::json!({"subsets": [subset]}));
}
