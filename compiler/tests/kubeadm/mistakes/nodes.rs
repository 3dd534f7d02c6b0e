//! Mistakes about nodes: drains, labels, taints, and nodes that nobody opens again.

use crate::kubeadm::compiled::{NEW, OLD, at_release, example, in_order};
use crate::kubeadm::machine::Machine;

/// A hand-written runbook drains without an option for pods with an emptyDir, and would stop at the first such pod. The word is that of the
/// workstation's kubectl, whichever release the cluster runs: `--delete-local-data` is an unknown flag since v1.31.
#[test]
fn a_drain_gives_up_empty_directories_and_ends() {
    for (version, schema) in [("v1.18.20", "v1beta2"), ("v1.22.17", "v1beta3")] {
        let drain = at_release(version, schema).script("40-add-control-plane/master-1", "run", "workstation", "node_drain");
        let options = "drain \"$1\" --ignore-daemonsets --delete-emptydir-data --timeout=\"$2s\"";
        in_order(&drain, &["drain_for \"$1\" \"${2:-900}\"", options, "\nnode_drain master-1"]);
    }
}

/// A hand-written runbook drains three machines and announces that it opens them again, without doing so.
#[test]
fn each_node_that_is_closed_is_opened_again() {
    let plan = example();
    for name in NEW {
        let id = format!("40-add-control-plane/{name}");
        let run = plan.calls(&id, "run");
        in_order(&run, &[&format!("node_drain {name}"), "control_plane_start", &format!("control_plane_mark {name}")]);
        assert!(!run.contains("cordoned") && plan.function(&id, "run", "control_plane_mark").contains("action=uncordon"));
        assert!(plan.calls(&id, "rollback").contains("node_uncordon"));
    }
}

/// A hand-written runbook gives label and taint the value `true`, for which no tool looks.
#[test]
fn labels_and_taints_are_those_that_kubeadm_gives_in_each_release() {
    let (master, control_plane) = ("node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane");
    let no_external = "node.kubernetes.io/exclude-from-external-load-balancers";
    for (version, schema, labels, taints) in [
        ("v1.18.20", "v1beta2", vec![master], vec![master]),
        ("v1.22.17", "v1beta3", vec![master, control_plane, no_external], vec![master]),
        ("v1.24.17", "v1beta3", vec![control_plane, no_external], vec![master, control_plane]),
        ("v1.27.16", "v1beta3", vec![control_plane, no_external], vec![control_plane]),
    ] {
        let machine = Machine::new();
        machine.program("kubectl", "echo \"${*:3}\"");
        let run =
            machine.done(&at_release(version, schema).script("40-add-control-plane/master-2", "run", "workstation", "control_plane_mark"));
        let labels = labels.iter().map(|label| format!("label --overwrite node master-2 {label}=\n"));
        let taints = taints.iter().map(|taint| format!("taint --overwrite node master-2 {taint}=:NoSchedule\n"));
        assert_eq!(run, labels.chain(taints).collect::<String>() + "uncordon master-2\n", "{version}");
    }
}

/// A hand-written runbook takes the label of the old masters away and leaves their taint, so that no pod ever runs there.
#[test]
fn an_old_control_plane_loses_both_labels_and_both_taints_and_takes_pods() {
    let plan = example();
    for name in OLD {
        let unmark = plan.script(&format!("72-demote-control-planes/{name}"), "run", "workstation", "control_plane_set_marks");
        let [old, new] = ["master", "control-plane"].map(|role| format!("node-role.kubernetes.io/{role}"));
        let machine = Machine::new();
        // A taint that is missing is not removed, which would be an error.
        for taints in [vec![&old, &new], vec![]] {
            machine.write("/taints", &taints.iter().map(|taint| format!("{taint}=:NoSchedule\n")).collect::<Vec<_>>().concat());
            let get = format!("*--show-labels*) echo 'a=b,{old}=,{new}=' ;; *taints*) cat taints ;; *unschedulable*) echo 'cordoned true'");
            machine.program("kubectl", &format!("case $* in {get} ;; *) echo \"${{*:3}}\" ;; esac"));
            let removed: Vec<_> = taints.iter().map(|taint| format!("taint node {name} {taint}-\n")).collect();
            assert_eq!(
                machine.done(&unmark),
                format!("label node {name} {old}-\nlabel node {name} {new}-\n{}uncordon {name}\n", removed.concat())
            );
        }
    }
}

/// A hand-written runbook drains three nodes in a row, whatever they carry.
#[test]
fn room_is_counted_before_a_node_is_drained_and_the_next_ones_take_nothing() {
    let plan = example();
    for (index, name) in NEW.iter().enumerate() {
        let id = format!("40-add-control-plane/{name}");
        let next = NEW[index..].join(",");
        in_order(
            &plan.calls(&id, "preconditions"),
            &[&format!("node_assert_capacity {name} {next}\n"), &format!("node_assert_no_volumes {name}\n")],
        );
        in_order(&plan.calls(&id, "run"), &[&format!("node_cordon {next}\n"), "node_drain"]);
    }
}

/// A hand-written runbook calls the nodes by names that `kubectl` does not know.
#[test]
fn nodes_go_by_the_names_of_the_spec_and_the_first_step_proves_them() {
    let plan = example();
    let first = plan.file("steps/10-prepare/workstation/nodes");
    for name in NEW.iter().chain(&OLD) {
        assert!(first.contains(&format!("\n{name} Ready\n")), "{name}");
    }
    let registration = &plan.documents("steps/40-add-control-plane/master-3/kubeadm.yaml")[1]["nodeRegistration"];
    assert_eq!(registration["name"], "master-3");
}
