//! `nodes`, `phases` and `impact` of plan.json, held against the spec, the commands and the sentences of the same plan.

use std::collections::BTreeSet;

use replank::format::{ChangeKind, Changes, Disruption, DistributionDocument, Effect, Pause, StateDocument, TopologyDocument};
use replank::page::upgrade;

use super::PLANS;

#[test]
fn joins_and_leaves_lead_from_the_nodes_of_the_source_to_those_of_the_target() {
    for plan in PLANS.iter() {
        let has_kubelet = !matches!(plan.cluster.distribution, DistributionDocument::Systemd(_));
        let at = |end: &TopologyDocument| end.control_plane.iter().filter(|_| has_kubelet).chain(&end.workers).cloned().collect();
        let mut nodes = BTreeSet::from_iter(plan.nodes.clone());
        assert_eq!(nodes, at(&plan.topology.source));
        for step in &plan.steps {
            assert!(
                step.impact().leaves.iter().all(|node| nodes.remove(node))
                    && step.impact().joins.iter().all(|node| nodes.insert(node.clone()))
            );
        }
        assert_eq!(nodes, at(&plan.topology.target));
    }
}

#[test]
fn the_summary_lists_every_machine_that_is_added_removed_or_drained() {
    for plan in PLANS.iter() {
        let changes = plan.changes.as_ref().unwrap();
        assert_eq!(*changes, Changes::of(plan));
        let all = |end: &TopologyDocument| {
            [&end.control_plane, &end.workers, &end.etcd, &end.virtual_ip].into_iter().flatten().cloned().collect()
        };
        let [source, target]: [BTreeSet<String>; 2] = [&plan.topology.source, &plan.topology.target].map(all);
        let of_kind =
            |kind| changes.machines.iter().filter(|group| group.change.kind == kind).flat_map(|group| group.names.clone()).collect();
        assert_eq!([&target - &source, &source - &target], [ChangeKind::Added, ChangeKind::Removed].map(of_kind));
        for (name, machine) in &plan.machines {
            let change = changes.machines.iter().find(|group| group.names.contains(name)).map(|group| &group.change);
            let has = |effect| change.is_some_and(|change| change.effects.contains(&effect));
            if machine.state == StateDocument::Failed {
                assert!(!has(Effect::Wiped) && has(Effect::Failed) == source.contains(name), "{name}: {change:?}");
            } else if plan.steps.iter().any(|step| step.impact().leaves.contains(name)) {
                assert!(has(Effect::Wiped) || has(Effect::Drained), "{name}: {change:?}");
            }
        }
    }
}

#[test]
fn pods_are_evicted_where_a_command_drains_a_node() {
    // kubespray drains inside of its playbook.
    for step in PLANS.iter().flat_map(|plan| &plan.steps).filter(|step| step.operation.is_none()) {
        let drains = step.run.iter().any(|command| crate::calls::is_call_of(command, "node_drain"));
        assert_eq!(step.impact().disruptions.contains(&Disruption::PodsEvicted), drains, "{}", step.id);
    }
}

#[test]
#[ignore = "half a minute: ./test release"]
fn a_plan_of_an_older_format_gets_the_same_fields_from_its_verbs_and_sentences() {
    for plan in PLANS.iter() {
        let mut older = plan.clone();
        (older.format_version, older.nodes, older.phases) = ("1.5".into(), Vec::new(), Default::default());
        older.steps.iter_mut().for_each(|step| step.impact = None);
        upgrade(&mut older).unwrap();
        assert_eq!((&older.nodes, &older.phases), (&plan.nodes, &plan.phases));
        older.steps.iter().zip(&plan.steps).for_each(|(older, step)| assert_eq!(older.impact, step.impact, "{}", step.id));
    }
    let impacts = || PLANS.iter().flat_map(|plan| &plan.steps).map(|step| step.impact());
    assert!(BTreeSet::from_iter(impacts().map(|impact| impact.pause)).into_iter().eq([Pause::Yes, Pause::Degraded]));
    // Only older plans forbid a pause.
    let mut older = PLANS[0].clone();
    older.format_version = "1.5".into();
    older
        .steps
        .iter_mut()
        .filter_map(|step| step.words.pause.as_mut())
        .for_each(|text| text.en = "No. Add the next server at once.".into());
    upgrade(&mut older).unwrap();
    assert!(older.steps.iter().any(|step| step.impact().pause == Pause::No));
    let seen = BTreeSet::from_iter(impacts().flat_map(|impact| &impact.disruptions));
    assert!(seen.len() >= 7 && !seen.contains(&Disruption::Other), "{seen:?}");
}

#[test]
fn a_pause_is_degraded_after_every_step_between_the_leaving_of_a_member_and_its_return() {
    for step in super::plan(&super::spec("kubean-os-in-place")).steps {
        assert_eq!(step.impact().pause == Pause::Degraded, step.after.etcd.voters.len() < 3, "{}", step.id);
    }
}
