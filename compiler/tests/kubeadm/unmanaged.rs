//! The plan waits until a load balancer of others routes to the right API servers.

use super::clusters::{Front, cluster};
use super::compiled::of;
use super::machine::Machine;

fn without_kube_vip() -> Machine {
    let machine = Machine::new();
    machine.program("ssh", "exit 0");
    machine
}

#[test]
fn a_person_can_vouch_for_a_silent_server_but_not_for_one_that_should_be_gone() {
    let shell = of(&cluster(Front::Unmanaged, "abc", "bc").accepting()).part("75-swap-control-plane/m-a.withdraw/load-balancer", "run");
    for (answers, is_confirmed, said) in [
        ("12 13", false, ""),
        ("12", false, "expected a route to 10.40.0.13"),
        ("12", true, "the operator has confirmed"),
        ("12 13 11", true, "found a route to 10.40.0.11"),
    ] {
        let machine = without_kube_vip();
        machine.write("/turn", answers);
        machine.program("getent", "exit 2");
        machine
            .program("kubectl", r#"read -r now rest < turn; echo "$rest $now" > turn; echo "{\"serverAddress\":\"10.40.0.$now:6443\"}""#);
        if is_confirmed {
            machine.write("/root/replank-backups/move/75-swap-control-plane.m-a.withdraw.load-balancer.confirmed", "");
        }
        let output = machine.run(&shell);
        assert_eq!(output.status.success(), !said.contains("a route to"), "{output:?}");
        assert!(format!("{output:?}").contains(said), "{output:?}");
    }
}

#[test]
fn each_address_of_a_name_is_asked() {
    let shell = of(&cluster(Front::Unmanaged, "abc", "bc").accepting()).part("75-swap-control-plane/m-a.withdraw/load-balancer", "run");
    for (records, is_done) in [("12 13", true), ("12 13 11", false)] {
        let machine = without_kube_vip();
        machine.program("getent", &format!("printf '10.40.0.%s STREAM\\n' {records}"));
        machine.program("kubectl", r#"echo "{\"serverAddress\":\"${1##*/}\"}""#);
        assert_eq!(machine.run(&shell).status.success(), is_done, "{records}");
    }
}
