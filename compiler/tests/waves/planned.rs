//! Which workers are in which wave, and what the verifier counts.

use std::sync::Arc;

use replank::ir::{Step, Wave};
use serde_json::json;

use super::{document, rebuilt, replaced, waves};
use crate::moves::{BALANCER, Spec, assert_can_be_continued, ids};

fn six() -> Spec {
    replaced(Spec::kubeadm(BALANCER, "a/fghijk", "a/pqrstu"))
}

/// With an external datastore, other rules make the plan.
fn apart(source: &str, target: &str) -> Spec {
    let members = ["m-a"];
    replaced(Spec::k3s("external", source, target)).with("source/etcd", json!(members)).with("target/etcd", json!(members))
}

#[test]
fn one_worker_goes_first_where_the_cluster_changes() {
    for spec in [six(), apart("a/fghijk", "a/pqrstu")] {
        let found = ["prepare", "add-workers", "remove-nodes", "clean-up"].map(|phase| waves(&spec, phase));
        assert_eq!(found, ["pqr stu", "p qrs tu", "f ghi jk", "fgh ijk"]);
        let paused: Vec<usize> = document(&spec).waves.iter().filter(|wave| wave.pauses_before).map(|wave| wave.number).collect();
        assert_eq!(paused, [4, 7]);
    }
}

#[test]
fn waves_keep_the_step_ids_and_a_size_of_one_keeps_the_steps() {
    let plain = Spec::kubeadm(BALANCER, "a/fghijk", "a/pqrstu");
    assert_eq!(ids(&six().plan()), ids(&plain.plan()));
    let ones = plain.clone().with("policy", json!({"maxSurge": 1, "maxUnavailable": "1%"})).with("machines/m-g/zone", json!("b"));
    assert_eq!(ids(&ones.plan()), ids(&plain.plan()));
    assert!(document(&ones).waves.is_empty() && !ones.plan().files.contains_key("waves.sh"));
}

#[test]
fn percentages_are_rounded_as_for_a_deployment() {
    let spec = six().with("policy", json!({"maxSurge": "40%", "maxUnavailable": "40%"}));
    assert_eq!([waves(&spec, "add-workers"), waves(&spec, "remove-nodes")], ["p qrs tu", "f gh ij k"]);
    assert_eq!(document(&six().with("policy/maxSurge", json!(4000))).policy.unwrap().max_surge, Some(50));
    for wrong in [json!(0), json!("0%"), json!("3"), json!("101%"), json!(1.5), json!(-1)] {
        assert!(six().with("policy/maxSurge", wrong.clone()).codes().starts_with('S'), "{wrong}");
    }
}

#[test]
fn a_value_of_none_of_the_allowed_types_names_them() {
    for (key, expected) in [("policy/maxSurge", "a whole number or text"), ("machines/m-f/address", "text or a mapping")] {
        let text = six().with(key, json!(0.5)).text();
        let refusal = format!("{:?}", replank::pipeline::judge(&replank::source::SourceFile::new("migration.yaml", text)).err());
        assert!(refusal.contains(&format!("expected {expected}, found the number 0.5")), "{refusal}");
    }
}

#[test]
fn a_wave_stays_in_one_zone() {
    let spec =
        "fghijk".chars().zip("ababab".chars()).fold(six(), |spec, (name, zone)| spec.with(&format!("machines/m-{name}/zone"), json!(zone)));
    assert_eq!(waves(&spec, "remove-nodes"), "f hj gik");
}

#[test]
fn a_step_needs_the_whole_wave_before_it_and_no_other_worker_of_its_own() {
    let plan = rebuilt().plan();
    let needs = |id: &str| plan.step(id)["needs"].to_string().replace("62-rebuild-workers/m-", "");
    assert_eq!(needs("62-rebuild-workers/m-i/remove"), r#"["f/add"]"#);
    assert_eq!(needs("62-rebuild-workers/m-h/reinstall"), r#"["h/remove"]"#);
    assert_eq!(six().plan().step("70-remove-nodes/m-f")["needs"], json!(["60-add-workers/m-t", "60-add-workers/m-u"]));
    assert_eq!(plan.step("62-rebuild-workers/m-g/remove")["after"]["schedulableNodes"], 4);
}

#[test]
fn control_planes_members_and_workers_with_hooks_or_volumes_change_alone() {
    let servers = replaced(Spec::k3s("embedded", "abc/fghi", "deo/pqrs"));
    assert!(document(&servers).waves.iter().flat_map(|wave| wave.workers.keys()).all(|name| "fghipqrs".contains(&name[2..])));
    let member =
        apart("a/fghij", "a/pq").with("source/etcd", json!(["m-a", "m-g", "m-e"])).with("machines/m-e", json!({"address": "10.40.0.99"}));
    assert_eq!(waves(&member.accepting(), "remove-nodes"), "f hij");
    let hook = json!({"id": "flush", "at": {"before": "70-remove-nodes/m-g"}, "on": "m-g", "title": "Flush", "run": [{"shell": "sync"}]});
    let hooked = six().with("hooks", json!([hook]));
    assert_eq!(waves(&hooked, "remove-nodes"), "f hij k");
    assert!(hooked.plan().place("70-remove-nodes/hook.flush") > hooked.plan().place("70-remove-nodes/m-k"));
    let volumes =
        ["g", "h", "i"].iter().zip(0..).map(|(name, number)| json!({"claim": format!("disk-store-{number}"), "on": format!("m-{name}")}));
    let store = json!({
        "name": "store", "namespace": "data", "owner": {"statefulSet": "store"}, "volumes": volumes.collect::<Vec<_>>(), "needs": 2,
        "data": "replicated", "healed": {"shell": "true"},
    });
    assert_eq!(waves(&six().with("storage", json!([store])), "remove-nodes"), "f jk");
}

#[test]
fn the_commands_of_a_wave_run_only_on_their_worker_and_on_the_workstation() {
    let moved = replaced(Spec::kubeadm(BALANCER, "a/fghixy", "a/fghpxy")).moving("fgh").succeeding('p', 'i');
    let first =
        six().with("policy/order", json!("removeThenAdd")).with("source/workers", json!(["m-f", "m-g", "m-h", "m-i", "m-p", "m-q"]));
    let kubean = |target| replaced(Spec::kubean("host", "a/fghixy", target));
    let with_installer = [super::rebuilt_by_kubean().moving("h"), kubean("a/pqrs"), kubean("a/fghpxy").moving("fgh").succeeding('p', 'i')];
    let others = [six(), rebuilt(), moved, first, apart("a/fghijk", "a/pqrstu"), replaced(Spec::k3s("embedded", "abc/fghi", "abc/pqrs"))];
    for spec in others.into_iter().chain(with_installer) {
        let plan = document(&spec);
        let waves = plan.waves_of_steps();
        assert!(waves.len() > 3);
        for step in
            plan.steps.iter().filter(|step| waves.get(step.id.as_str()).is_some_and(|(wave, _)| !wave.operations.contains(&step.id)))
        {
            let own = |on: &str| on == "workstation" || step.impact().machines == [on];
            let commands = [&step.preconditions, &step.run, &step.verify, &step.rollback].into_iter().flatten();
            // One `ip route get` on a control plane holds the lock of that machine for a moment.
            let commands = commands.filter(|command| command.call.as_ref().unwrap()[0] != "address_assert_route");
            commands.for_each(|command| assert!(own(&command.on), "{}: {:?}", step.id, command.call));
        }
        assert_can_be_continued(&spec.text());
    }
}

#[test]
fn the_pods_of_a_wave_need_room_without_one_more_node() {
    let with_capacity = |capacity: u32| {
        let pods = |spec: Spec, name| spec.with(&format!("machines/m-{name}/pods"), json!({"movable": 10, "capacity": capacity}));
        "afghixy".chars().fold(rebuilt(), pods)
    };
    // 70 pods. Without the wave four nodes remain.
    assert_eq!(waves(&with_capacity(24), "rebuild-workers"), "f ghi");
    assert_eq!(with_capacity(23).codes(), "V402");
    assert_eq!(waves(&with_capacity(23).with("policy/maxUnavailable", json!(2)), "rebuild-workers"), "f gh i");
    let onto_one = replaced(Spec::kubeadm(BALANCER, "a/fghx", "a/x"));
    assert_eq!(onto_one.codes(), "V402");
    assert!(onto_one.accepting().plan().calls("70-remove-nodes/m-g", "preconditions").contains("m-g,m-h m-g,m-h 0"));
}

#[test]
fn the_verifier_refuses_waves_that_the_policy_does_not_allow() {
    let changed = |change: fn(&mut Wave)| {
        rebuilt().codes_after(|steps| {
            steps.iter_mut().filter_map(|step| step.in_wave.as_mut()).for_each(|place| change(Arc::make_mut(&mut place.wave)));
        })
    };
    assert_eq!(changed(|wave| wave.workers.extend(wave.workers.clone())), ["V506"]);
    assert_eq!(changed(|wave| wave.workers.truncate(1)), ["V506"]);
    let one_after_the_other = |steps: &mut Vec<Step>| {
        steps.chunk_by_mut(Step::shares_wave_with).for_each(|wave| wave.sort_by_key(|step| step.action.machine().cloned()));
    };
    assert!(rebuilt().codes_after(one_after_the_other).contains(&"V506"));
}

#[test]
fn the_verifier_counts_unavailable_workers_outside_of_waves() {
    let g_leaves_early = |steps: &mut Vec<Step>| {
        let place = |id: &str| steps.iter().position(|step| step.id.as_str() == format!("62-rebuild-workers/{id}")).unwrap();
        let (add, remove) = (place("m-f/add"), place("m-g/remove"));
        steps.swap(add, remove);
    };
    for spec in [rebuilt(), super::rebuilt_by_kubean()].map(|spec| spec.with("policy", json!({}))) {
        assert_eq!(spec.codes_after(|_| ()), [""; 0]);
        assert_eq!(spec.codes_after(g_leaves_early), ["V506"]);
    }
}
