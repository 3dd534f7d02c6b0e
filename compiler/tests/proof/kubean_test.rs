//! A cluster whose machines get another operating system in place, by kubean: the example passes, and what documents written by hand
//! get wrong is found at its step.

use replank::format::Command;
use replank::rehearse::{Finding, Kind};

use super::rehearsing::{Plan, QUICK, plays_as_promised, require_rehearsal};

const EXAMPLE: &str = "kubean-os-in-place";
const INVENTORY: &str = "10-prepare/inventory";
const PACKAGES: &str = "10-prepare/packages-ubuntu-22-04";
const SECOND: &str = "68-rebuild-control-plane/centos-master2";
const FIRST: &str = "68-rebuild-control-plane/centos-master1";

/// The example with only those of its steps that begin with one of `ids`, and with what every operation wants to have been done before.
fn plan_of(ids: &[&str]) -> Plan {
    let mut plan = Plan::of_example(EXAMPLE);
    let wanted =
        |id: &str| ["10-prepare/workstation", INVENTORY, PACKAGES, "20-back-up/"].iter().chain(ids).any(|start| id.starts_with(start));
    plan.document.steps.retain(|step| wanted(&step.id));
    plan
}

fn begin_with(plan: &mut Plan, step: &str, shell: &str) {
    let command = Command {
        on: "workstation".to_owned(),
        call: None,
        note: None,
        shell: shell.to_owned(),
        expect: None,
        timeout_seconds: 120,
        retry_every_seconds: None,
        in_advance: false,
    };
    plan.step(step).run.insert(0, command);
}

/// What was found at a step. Nothing that was acknowledged is ever lost.
fn found(plan: &Plan, step: &str) -> Finding {
    plan.seal();
    let report = plan.rehearse(&QUICK);
    assert!(!report.passed);
    assert_eq!(report.writes.lost, 0, "{:?}", report.writes);
    let seen = format!("{:?}", report.findings);
    report.findings.into_iter().find(|finding| finding.step == step).unwrap_or_else(|| panic!("nothing at {step}: {seen}"))
}

/// Members of etcd are removed, wiped and added again under their names and addresses, and every row of the ledger is true.
#[test]
#[ignore = "seven minutes: ./test release"]
fn as_root_every_machine_gets_another_system_in_place_and_no_write_is_lost() {
    // Cuts, rollbacks and interruptions are sampled by hand (compiler/rehearse/notes/kubean.md): they would take as long again.
    plays_as_promised(EXAMPLE, &QUICK);
}

/// A hand-written playbook has no `node`: then `kube_node` stands for it, and every control plane of this cluster is one of those.
#[test]
#[ignore = "two minutes: ./test release"]
fn as_root_a_hook_that_ends_every_api_server_is_found_at_its_step() {
    let removal = format!("{SECOND}/remove");
    let mut plan = plan_of(&[&removal]);
    require_rehearsal(&plan.document);
    plan.edit(&format!("steps/{removal}/clean-kube-apiserver.yaml"), |text| {
        text.replace("'{{ node }}'", "\"{{ node | default('kube_node') }}\"")
    });
    plan.edit(&format!("steps/{removal}/operation.yaml"), |text| {
        let (before, hook) = text.split_once("action: clean-kube-apiserver.yml").unwrap();
        format!("{before}action: clean-kube-apiserver.yml{}", hook.replacen("    extraArgs: -e node=centos-master2\n", "", 1))
    });
    plan.until(&removal);
    let finding = found(&plan, &removal);
    assert_eq!(finding.kind, Kind::Endpoint, "{finding}");
    assert!(finding.what.contains("the API did not respond at API servers for"), "{finding}");
}

#[test]
fn as_root_a_control_plane_that_is_removed_while_it_is_the_first_of_the_list_is_found_at_its_step() {
    let removal = format!("{FIRST}/remove");
    let mut plan = plan_of(&[&removal]);
    require_rehearsal(&plan.document);
    plan.until(&removal);
    let finding = found(&plan, &removal);
    assert_eq!(finding.kind, Kind::Command, "{finding}");
    // Whom it asks to take a member away is that member: sometimes it is gone before it has answered, and otherwise at the next question.
    let asked_itself = |task: &str| finding.details.contains(&format!("TASK [{task}]\nfatal: [centos-master1]"));
    assert!(["Remove etcd member from cluster", "Remove-node | Delete node"].into_iter().any(asked_itself), "{}", finding.details);
}

/// A disk of its own that nobody wiped: what lies there says which member it was, and that one was removed.
#[test]
#[ignore = "two minutes: ./test release"]
fn as_root_a_member_that_comes_back_with_its_old_data_is_found_at_its_step() {
    let (removal, addition) = (format!("{SECOND}/remove"), format!("{SECOND}/add"));
    let mut plan = plan_of(&[&removal, &format!("{SECOND}/reinstall"), &addition]);
    require_rehearsal(&plan.document);
    begin_with(&mut plan, &removal, "ssh -n root@10.6.1.12 tar -C / -cf - var/lib/etcd >/root/kept.tar || [ -s /root/kept.tar ]");
    begin_with(&mut plan, &addition, "ssh root@10.6.1.12 tar -C / -xf - </root/kept.tar");
    let finding = found(&plan, &addition);
    assert_eq!(finding.kind, Kind::Command, "{finding}");
    assert!(finding.details.contains("since it was removed"), "{}", finding.details);
}
