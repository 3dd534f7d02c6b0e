//! Control planes with stacked etcd, played with real etcd, HAProxy and keepalived.

use replank::format::Command;
use replank::rehearse::{Extent, Options};

use super::readers::read_plans;
use super::rehearsing::{Plan, QUICK, SAMPLED, plays_as_promised, require_rehearsal, whole};
use crate::calls::is_call_of;
use crate::kubeadm::clusters::{Cluster, Front, cluster};

fn plan(cluster: &Cluster) -> Plan {
    Plan::of_text(&cluster.accepting())
}

/// The example's actions on two machines, behind static pods. kubeadm fails once, after it has added its learner, and the step is run again.
#[test]
fn as_root_a_join_that_fails_leaves_no_learner_and_the_control_plane_moves_at_the_second_attempt() {
    let mut plan = plan(&cluster(Front::Haproxy, "a", "b").in_pods());

    let step = plan.step("40-add-control-plane/m-b");
    let join = step.run.iter().position(|command| is_call_of(command, "stacked_join")).unwrap();
    // The script of the health check has `etcd_ctl`.
    let on_the_first = |shell: &str, expect: &str| {
        let check = step.preconditions.iter().find(|command| is_call_of(command, "etcd_assert_healthy")).unwrap().clone();
        Command { shell: format!("{}\n{shell}", check.shell.rsplit_once('\n').unwrap().0), expect: Some(expect.into()), ..check }
    };
    let mut fails = step.run[join].clone();
    fails.shell =
        format!("(\n{}\n)\necho \"status $?\"", fails.shell.replace("kubeadm join --config", "mkdir -p /var/lib/etcd/member; false"));
    fails.expect = Some("status 97".into());
    let learner = on_the_first("etcd_ctl m-a member add m-b --learner --peer-urls=https://10.40.0.12:2380", "added");
    let is_gone = on_the_first("echo \"$(etcd_ctl m-a member list | wc -l) listed\"", "1 listed");
    step.run = [&step.run[..join], &[learner, fails, is_gone], &step.run].concat();
    plan.seal();
    whole(&plan, &QUICK);
}

/// The steps up to the join of a control plane, each of them rolled back once.
#[test]
fn as_root_the_join_of_a_control_plane_is_rolled_back() {
    let mut plan = plan(&cluster(Front::Haproxy, "a", "b"));
    require_rehearsal(&plan.document);
    plan.until("40-add-control-plane/m-b");
    plan.seal();
    let report = plan.rehearse(&Options { rollbacks: Extent::Sampled, ..QUICK });
    let found: Vec<_> = report.findings.iter().filter(|finding| finding.step != "(end)").collect();
    assert!(found.is_empty(), "{found:#?}");
    assert!(report.steps.iter().any(|step| step.id == "40-add-control-plane/m-b" && step.rolled_back), "{:?}", report.steps);
    assert_eq!(report.writes.lost, 0);
}

#[test]
#[ignore = "ten minutes: ./test release"]
fn as_root_one_of_three_is_replaced_behind_haproxy() {
    plays_as_promised("kubeadm-stacked-replace", &SAMPLED);
}

/// As `import` drafts it. The new candidate has the priority of the one that it replaces.
#[test]
#[ignore = "four minutes: ./test release"]
fn as_root_one_of_three_is_replaced_behind_haproxy_and_keepalived_that_are_edited() {
    let priorities = "sourcePriorities: {control-1: 120, control-2: 110, control-3: 100}";
    let spec = include_str!("../../../examples/kubeadm-stacked-replace/migration.yaml")
        .replace("{program: haproxy, port: 8443}", "{program: haproxy, port: 8443, configuration: edited}")
        .replace("password: {file: /etc/keepalived/vrrp-password}", &format!("configuration: edited\n      {priorities}"));
    whole(&Plan::of_text(&spec), &QUICK);
}

#[test]
#[ignore = "six minutes: ./test release"]
fn as_root_a_control_plane_moves_behind_haproxy_and_keepalived_as_static_pods() {
    whole(&plan(&cluster(Front::Haproxy, "a", "b").in_pods()), &SAMPLED);
}

#[test]
fn as_root_every_program_accepts_what_the_example_does_not_have() {
    let plans = [cluster(Front::KubeVip, "a", "b").new_endpoint(), cluster(Front::Unmanaged, "abc", "bc").first_failed().at("v1.21.14")]
        .each_ref()
        .map(plan);
    assert_eq!(read_plans(&plans.each_ref().map(Plan::directory)), [""; 0]);
}
