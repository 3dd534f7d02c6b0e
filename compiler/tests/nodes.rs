//! What every plan does around a join, a drain and a restart, whatever the distribution. Real clusters showed each of these faults.

use crate::calls::is_call_of;
use crate::compiled::document;
use crate::house::{files, with_inventories};
use crate::kubeadm::machine::Machine;
use replank::format::{Command, StepDocument};
use replank::pipeline::compile;

/// The steps of all examples, each with the path of its spec.
fn steps() -> Vec<(String, &'static StepDocument)> {
    let specs = files("examples").into_iter().filter(|(path, _)| path.ends_with("/migration.yaml") && !path.contains("/plan/"));
    let of_spec = |(path, text): (String, String)| {
        let plan = document(&compile(&with_inventories("migration.yaml", &text), &[]).unwrap());
        plan.steps.iter().map(move |step| (path.clone(), step))
    };
    specs.flat_map(of_spec).collect()
}

/// The first command of a step of kubeadm-workers that calls a function.
fn command(step: &str, function: &str) -> &'static str {
    let spec = include_str!("../../examples/kubeadm-workers/migration.yaml");
    let plan = document(&compile(&with_inventories("migration.yaml", spec), &[]).unwrap());
    let step = plan.steps.iter().find(|each| each.id == step).unwrap();
    &step.run.iter().chain(&step.verify).find(|command| is_call_of(command, function)).unwrap().shell
}

/// Time passes only in `sleep`, which returns at once.
fn without_waiting(shell: &str) -> String {
    format!("sleep() {{ SECONDS=$((SECONDS + 100)); }}\n{shell}")
}

#[test]
fn a_pod_runs_on_every_node_that_joins() {
    let is_node = |step: &StepDocument| step.verify.iter().any(|command| command.shell.contains("wait --for=condition=Ready"));
    let joins = steps().into_iter().filter(|(_, step)| ["cluster.join", "control-plane.add", "worker.add"].contains(&step.verb()));
    // A worker that becomes a control plane is drained, and does not join.
    let joins = joins.filter(|(_, step)| !step.run.iter().any(|command| is_call_of(command, "node_drain")));
    let (nodes, others): (Vec<_>, Vec<_>) = joins.partition(|(_, step)| is_node(step));
    assert!(nodes.len() > 20 && others.iter().all(|(_, step)| step.id.contains("etcd")));
    for (spec, step) in nodes {
        assert!(step.verify.iter().any(|command| is_call_of(command, "node_assert_pod_starts")), "{spec}: {}", step.id);
    }
}

#[test]
fn every_drain_is_followed_by_a_wait_for_the_evicted_workloads() {
    let mut drains = 0;
    for (spec, step) in steps() {
        if let Some(at) = step.run.iter().position(|command| is_call_of(command, "node_drain")) {
            assert!(is_call_of(&step.run[at + 1], "node_wait_for_workloads"), "{spec}: {}", step.id);
            drains += 1;
        }
    }
    assert!(drains > 15, "{drains}");
}

#[test]
fn checks_that_read_the_cluster_are_repeated() {
    // These compare settings with the spec, or only print such a command: another try gives the same result.
    let compares = ["gets lost", "contains no passwords", "There is a backup"];
    // The last three of these repeat their own queries; the others compare settings too.
    let once = [
        "recipe_assert_compatible",
        "kubelet_assert_like",
        "kubelet_check_rejoining",
        "k3s_assert_selinux_like",
        "k3s_assert_model_settings",
        "references_assert_api_unused",
        "control_plane_assert_flags",
        "k3s_assert_settings",
        "k3s_assert_agent_settings",
        "workstation_assert_identities",
        "kubeadm_assert_no_clients",
        "kubeadm_assert_unused",
        "binaries_wait_for_reports",
        "services_assert_respond",
        "node_wait_for_daemons",
    ];
    let reads = |command: &&Command| ["--request-timeout", "--endpoints="].iter().any(|option| command.shell.contains(option));
    for (spec, step) in steps() {
        for command in step.preconditions.iter().chain(&step.verify).filter(reads) {
            let note = command.note.as_ref().map_or("", |note| &note.en);
            let is_exempt = compares.iter().any(|words| note.contains(words)) || once.iter().any(|function| is_call_of(command, function));
            assert!(command.retry_every_seconds.is_some() || is_exempt, "{spec}: {note}");
        }
    }
}

#[test]
fn a_ready_node_on_which_no_pod_starts_stops_the_join() {
    let probe = without_waiting(command("60-add-workers/worker-3", "node_assert_pod_starts"));
    let workstation = Machine::new();
    workstation.program("cksum", "echo 7 9");
    workstation.program(
        "kubectl",
        r#"echo "$*" >> "$root/calls"
        case $* in *'get pod '*) cat "$root/pod" ;; *' run '*) echo created ;; *'delete pod'*) echo deleted ;; annotate*) cat > /dev/null; printf '\nPodList=' ;; *'get events'*) echo 'FailedCreatePodSandBox failed to find plugin "bridge"' ;; esac"#,
    );
    workstation.write("/pod", "<none> Pending ContainerCreating\n");
    let stopped = workstation.run(&probe);
    let message = String::from_utf8_lossy(&stopped.stderr);
    assert!(
        !stopped.status.success() && message.contains("failed to find plugin") && message.contains("to start on worker-3"),
        "{message}"
    );
    assert_eq!(String::from_utf8_lossy(&stopped.stdout), "", "the output of each new test pod would hide the cause");
    assert!(workstation.read("/calls").lines().last().unwrap().contains("delete pod replank-probe-7"));
    for started in ["10.244.3.2 Running <none>", "10.244.3.2 Pending ErrImageNeverPull"] {
        workstation.write("/pod", started);
        workstation.done(&probe);
    }
}

#[test]
fn a_drain_ends_when_the_workloads_have_their_ready_pods_again_or_want_fewer() {
    let step = "70-remove-nodes/worker-1";
    let (save, wait) = (command(step, "node_save_workloads"), without_waiting(command(step, "node_wait_for_workloads")));
    let workstation = Machine::new();
    let kubectl = r#"case $* in
        *'get pods'*) echo 'shop ReplicaSet web 5d' ;; *'get -f'*) cat > /dev/null; cat "$root/status" ;;
        annotate*) cat > /dev/null; cat "$root/pods"; printf '\nPodList=' ;;
      esac"#;
    workstation.program("kubectl", kubectl);
    // In the third case the status is stale.
    for (wanted, by_status, by_pods, ends) in [(2, 1, 1, false), (2, 2, 2, true), (2, 2, 1, false), (1, 1, 1, true)] {
        workstation.write("/status", "shop ReplicaSet web 3 2\n");
        workstation.done(save);
        workstation.write("/status", &format!("shop ReplicaSet web {wanted} {by_status}\n"));
        workstation.write("/pods", &"shop ReplicaSet web\n".repeat(by_pods));
        let ran = workstation.run(&wait);
        assert_eq!(ran.status.success(), ends, "{ran:?}");
        assert_eq!(String::from_utf8_lossy(&ran.stderr).contains("ReplicaSet shop/web: 1 of 2 pods are Ready"), !ends);
    }
}

#[test]
fn the_status_from_before_a_restart_does_not_count() {
    let all = steps();
    let check = all.iter().flat_map(|(_, step)| &step.verify).find(|command| is_call_of(command, "node_wait_reported")).unwrap();
    let workstation = Machine::new();
    for (renewed, passes) in [("echo 10:00:00", false), ("echo x >> \"$root/renewed\"; cat \"$root/renewed\"", true)] {
        workstation.program("kubectl", &format!("case $* in *'get lease'*) {renewed} ;; *) echo 'condition met' ;; esac"));
        assert_eq!(workstation.run(&without_waiting(&check.shell)).status.success(), passes);
    }
}
