//! Where the virtual IP goes when servers come with it: what the ledger shows, and that nothing else moves it.

use super::played::Machine;
use super::spec::{SPEC, Servers, compiled};
use crate::calls::FAST_CLOCK;
use crate::compiled::document;
use replank::ir::{Action, EndpointAction, NodeAction, Row};

fn holders(row: &Row) -> Vec<String> {
    row.after.virtual_ip.iter().flat_map(|frame| &frame.possible_holders).map(ToString::to_string).collect()
}

#[test]
fn a_run_of_ocboot_takes_the_address_to_the_first_candidate() {
    let plan = compiled(SPEC);
    let join = plan.plan.steps.iter().position(|step| matches!(step.action, Action::Node(NodeAction::Join { .. }))).unwrap();
    assert_eq!(holders(&plan.ledger.rows[join]), ["cloud-node-2", "cloud-node-3"]);
    assert_eq!(holders(&plan.ledger.rows[join + 1]), ["cloud-node-2"]);
    let given = plan.ledger.rows[join + 1].after.virtual_ip.as_ref().unwrap().candidates.iter();
    let given: Vec<_> = given.map(|(name, priority)| format!("{name}={}", priority.unwrap())).collect();
    assert_eq!(given, ["cloud-node-2=100", "cloud-node-3=90", "cloud-replacement=90"]);
}

/// Nor is a server described: ocboot has written its unit, and a configuration without ocboot's settings would take them away.
#[test]
fn no_step_of_the_plan_moves_the_address_by_itself() {
    let alive = Servers { failed: 0, leaving: 1, staying: 2, joining: 1, stack: "virt", order: "addThenRemove" };
    let plan = compiled(&alive.text());
    let moves = |action: &Action| {
        matches!(
            action,
            Action::Endpoint(
                EndpointAction::StartVirtualIp { .. }
                    | EndpointAction::ReconfigureVirtualIp { .. }
                    | EndpointAction::HandOverVirtualIp { .. }
            ) | Action::Node(NodeAction::RewriteServerConfig { .. })
        )
    };
    for plan in [&plan, &compiled(SPEC)] {
        assert!(!plan.plan.steps.iter().any(|step| moves(&step.action)));
    }
    let leave = document(&plan).steps.iter().find(|step| step.action.contains("leave")).unwrap();
    let release = leave.run.iter().find(|command| command.on != "workstation").unwrap();
    let (machine, manifest) = (Machine::new(), "var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml");
    machine.write(manifest, "the pod\n");
    machine.program("ip", r#"[ "$5" = 10.127.190.10 ] && [ ! -e "$STATE/holds" ] || echo '2: eth0'"#);
    machine.succeeds(&release.shell);
    assert!(!machine.path(manifest).exists());
    assert_eq!(machine.read(&format!("var/backups/replank/random/{}.keepalived.yaml", leave.id.replace('/', "."))), "the pod\n");
    machine.write("holds", "");
    assert!(machine.fails(&format!("{FAST_CLOCK}{}", release.shell)).contains("expected 10.127.190.10 to be released"));
}

/// Of equal priorities the higher address wins: .22 before .21. The one with 100 leaves alive, and nobody joins.
#[test]
fn of_equals_the_higher_address_takes_over() {
    let plan = compiled(&Servers { failed: 0, leaving: 1, staying: 3, joining: 0, stack: "virt", order: "addThenRemove" }.text());
    let leave = plan.plan.steps.iter().position(|step| matches!(step.action, Action::Node(NodeAction::Leave { .. }))).unwrap();
    assert!(holders(&plan.ledger.rows[leave]).contains(&"leaving-0".to_owned()));
    let after = holders(&plan.ledger.rows[leave + 1]);
    assert!(!after.contains(&"leaving-0".to_owned()) && after.contains(&"staying-2".to_owned()), "{after:?}");
}
