//! Control planes with stacked etcd join and leave one at a time, behind every kind of endpoint.

use super::clusters::{Cluster, FRONTS, Front, cluster, random};
use super::compiled::{in_order, of};
use super::machine::Machine;
use super::schemas::complaints;
use super::workers::codes;
use proptest::prelude::*;
use replank::diag::Code;
use replank::ir::{Action, ConfigAction, Phase, Plan};
use replank::source::SourceFile;
use replank::{pipeline, verify};
use serde_json::{Value, json};

pub const SPEC: &str = include_str!("../../../examples/kubeadm-stacked-replace/migration.yaml");

fn usual(front: Front) -> Vec<Cluster> {
    let from_three = |target| cluster(front, "abc", target);
    vec![
        from_three("bcd"),
        from_three("def"),
        from_three("bcd").first_failed(),
        from_three("abc").first_failed(),
        from_three("bcd").new_endpoint(),
        from_three("bcd").external("ghi", "ghi"),
        cluster(front, "abcde", "abcde").first_reinstalled(),
        cluster(front, "a", "abc"),
        cluster(front, "a", "abc").new_endpoint(),
    ]
}

#[test]
fn the_usual_changes_need_no_accepted_risk_behind_any_endpoint() {
    for cluster in FRONTS.into_iter().flat_map(usual) {
        assert!(pipeline::judge(&SourceFile::new("migration.yaml", cluster.text())).is_ok(), "{}: {cluster:?}", codes(&cluster.text()));
    }
}

#[test]
fn each_change_of_the_endpoint_or_of_who_is_behind_it_is_missed_when_it_is_left_out() {
    for front in FRONTS {
        let judged = pipeline::judge(&SourceFile::new("migration.yaml", cluster(front, "abc", "bcd").new_endpoint().text())).unwrap();
        let steps = &judged.plan.steps;
        let is_needed = |at: &usize| steps[*at].phase == Phase::ChangeEndpoint || steps[*at].id.as_str().contains(".withdraw/");
        assert!((0..steps.len()).filter(is_needed).count() >= 10);
        for left_out in (0..steps.len()).filter(is_needed) {
            let mut plan = Plan { steps: steps.clone() };
            let step = plan.steps.remove(left_out);
            plan.steps.iter_mut().for_each(|step| step.needs.clear());
            let (_, findings) = verify::judge(&judged.migration, &plan);
            assert!(findings.has_errors(), "{front:?}: nobody missed {}", step.id);
            assert!(
                step.action != Action::Config(ConfigAction::PublishEndpoint) || findings.iter().any(|finding| finding.code == Code::V107)
            );
        }
    }
}

#[test]
fn clients_are_not_told_before_every_certificate_covers_the_endpoint() {
    use replank::diag::render::{Format, Style, render};
    let file = SourceFile::new("migration.yaml", cluster(Front::Unmanaged, "a", "a").new_endpoint().text());
    let mut judged = pipeline::judge(&file).unwrap();
    judged.plan.steps.retain(|step| !matches!(step.action, Action::Config(ConfigAction::IssueCertificate { .. })));
    judged.plan.steps.iter_mut().for_each(|step| step.needs.clear());
    let (_, findings) = verify::judge(&judged.migration, &judged.plan);
    crate::judge::show::keep("diagnostics", "V107-endpoint-out-of-order", &render(&findings, &file, Format::Human, Style::Plain));
}

#[test]
fn each_release_joins_with_a_file_that_it_reads_and_with_a_learner_if_it_has_one() {
    for (version, is_learner, lists) in [("v1.21.14", false, true), ("v1.27.16", false, false), ("v1.33.1", true, false)] {
        let plan = of(&cluster(Front::Unmanaged, "abc", "bcd").at(version).accepting());
        let join = "steps/40-add-control-plane/m-d/join.yaml";
        assert_eq!(complaints(version, plan.file(join)), [""; 0]);
        assert_eq!(plan.documents(join)[0]["controlPlane"]["localAPIEndpoint"]["advertiseAddress"], "10.40.0.14");
        assert_eq!(plan.file("RUNBOOK.md").contains("member as a learner"), is_learner);
        assert_eq!(plan.calls("75-swap-control-plane/m-a", "run").contains("kubeadm_write_cluster_status"), lists);
        assert!(!plan.everything().contains("phase etcd"));
    }
}

#[test]
fn a_machine_is_reset_only_when_another_member_says_that_it_is_none() {
    let plan = of(SPEC);
    let id = "75-swap-control-plane/control-1";
    let order =
        ["node_drain", "control_plane_stop", "etcd_move_leader", "etcd_remove_member", "stacked_reset control-1 control-2", "node_delete"];
    in_order(&plan.calls(id, "run"), &order);
    let reset = plan.script(id, "run", "workstation", "stacked_reset");
    let reset = reset.replace("env -i \"${prefix}ETCDCTL_API=3\" \"$PLAN_ETCD_BIN/etcdctl\"", "etcdctl");
    for (answer, is_reset) in [
        ("echo '2, started, control-2, https://10.40.0.12:2380, , false'", true),
        ("echo '1, started, control-1, https://10.40.0.11:2380, , false'", false),
        ("true", false),
        ("echo timeout; exit 1", false),
    ] {
        let machine = Machine::new();
        machine.program("ssh", r#"case $* in *root@10.40.0.11*) sed -z q > "$root/reset" ;; *) exec bash -c "${!#}" ;; esac"#);
        machine.program("etcdctl", answer);
        assert_eq!((machine.run(&reset).status.success(), machine.has("/reset")), (is_reset, is_reset), "{answer}");
    }
}

#[test]
fn three_become_one_when_the_lost_redundancy_is_accepted() {
    for cluster in FRONTS.map(|front| cluster(front, "abc", "a")) {
        assert_eq!(codes(&cluster.text()), "V202V103", "{cluster:?}");
        assert_eq!(of(&cluster.accepting()).steps().last().unwrap()["after"]["etcd"]["voters"], json!(["m-a"]));
    }
}

fn names(list: &Value) -> std::collections::BTreeSet<&str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).collect()
}

proptest! {
    #![proptest_config(crate::properties::cases(24))]

    #[test]
    fn a_random_cluster_reaches_its_target_one_member_at_a_time(cluster in random()) {
        let mut spec = cluster.spec();
        let plan = crate::removals::planned(&mut spec).unwrap_or_else(|| panic!("{}", codes(&spec.to_string())));
        let plan: Value = serde_json::from_str(&plan.tree.files["plan.json"]).unwrap();
        let mut voters = names(&spec["spec"]["source"]["controlPlane"]);
        for step in plan["steps"].as_array().unwrap() {
            let after = names(&step["after"]["etcd"]["voters"]);
            prop_assert!(voters.symmetric_difference(&after).count() <= 1, "{}", step["id"]);
            prop_assert!(names(&step["after"]["apiServers"]).is_subset(&after), "{}", step["id"]);
            prop_assert_ne!(&step["after"]["apiServers"], &json!([]));
            voters = after;
        }
        prop_assert_eq!(voters, names(&spec["spec"]["target"]["controlPlane"]));
    }
}
