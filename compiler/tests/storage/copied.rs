//! `localVolumes`, from the spec to the steps.

use replank::continuation::{Interrupted, NotResumed};
use replank::import::Edit;
use replank::ir::Action;
use replank::pipeline::{compile, judge};
use replank::source::SourceFile;
use serde_json::{Value, json};

use crate::continuation::Example;
use crate::continuation::record::Record;
use crate::moves::{BALANCER, Spec, assert_can_be_continued};

fn volume(spec: Spec, name: &str, on: char) -> Spec {
    let entry = json!({"namespace": "shop", "claims": [name], "on": format!("m-{on}"), "workloads": ["statefulset/db"], "size": "2Gi"});
    spec.with(&format!("localVolumes/{name}"), entry)
}

fn k3s(source: &str, target: &str) -> Spec {
    Spec::k3s("embedded", source, target)
}

fn reinstalled(spec: Spec, letter: char) -> Spec {
    spec.with(&format!("machines/m-{letter}/os"), json!({"source": "centos-7.9", "target": "ubuntu-22.04"}))
}

/// The actions on volumes, and those that add, remove and wipe machines.
fn order(spec: &Spec) -> Vec<String> {
    let judged = judge(&SourceFile::new("migration.yaml", spec.text())).unwrap();
    let is_shown = |action: &&Action| {
        matches!(action, Action::RecoverVolume { .. } | Action::Node(_)) && !action.verb().ends_with("repoint")
            || matches!(action.verb(), "machine.reinstall" | "machine.clean-up")
    };
    let actions = judged.plan.steps.iter().map(|step| &step.action).filter(is_shown);
    actions.map(|action| action.to_string().split_once('.').unwrap().1.replace("m-", "")).collect()
}

fn moves(spec: &Spec) -> Vec<String> {
    order(spec).into_iter().filter(|action| action.starts_with("move(")).collect()
}

#[test]
fn a_volume_goes_to_the_replacement_and_its_old_copy_stays_until_the_clean_up() {
    let spec = volume(volume(k3s("abc/uvw", "abc/uxy"), "db-0", 'w'), "db-1", 'u');
    let order = order(&spec);
    assert_eq!(order[2..], ["leave(v)", "move(db-0, w, y)", "leave(w)", "delete-copy(db-0, w)", "clean-up(v)", "clean-up(w)"], "{order:?}");
    assert_can_be_continued(&spec.text());
}

#[test]
fn a_machine_that_is_rebuilt_gets_its_volumes_back() {
    let spec = reinstalled(volume(Spec::kubeadm(BALANCER, "abc/vw", "abc/vw"), "db-0", 'w'), 'w');
    let away = ["move(db-0, w, v)", "leave(w)", "delete-copy(db-0, w)", "reinstall(w)"];
    assert_eq!(order(&spec), [&away[..], &["join(w)", "move(db-0, v, w)", "delete-copy(db-0, v)"]].concat());
    assert_can_be_continued(&spec.text());
    assert_eq!(moves(&volume(Spec::kubean("host", "abc/vw", "abc/vw").moving("w"), "db-0", 'w')), ["move(db-0, w, v)", "move(db-0, v, w)"]);
    let renamed = volume(Spec::kubeadm(BALANCER, "abc/vw", "abc/vx").succeeding('x', 'w'), "db-0", 'w');
    assert_eq!(moves(&renamed), ["move(db-0, w, v)", "move(db-0, v, x)"]);
}

#[test]
fn a_node_without_a_replica_of_the_workload_is_preferred() {
    let spec = volume(volume(Spec::kubeadm(BALANCER, "abc/uvw", "abc/uv"), "db-0", 'w'), "db-1", 'u');
    let busy = volume(volume(spec, "log-0", 'v'), "log-1", 'v');
    let busy = busy.with("localVolumes/log-0/workloads", json!([])).with("localVolumes/log-1/workloads", json!([]));
    assert_eq!(moves(&busy), ["move(db-0, w, v)"]);
}

#[test]
fn a_volume_moves_to_the_node_that_the_spec_names_even_if_nothing_else_changes() {
    for spec in [k3s("abc/vw", "abc/vw"), Spec::kubeadm(BALANCER, "abc/vw", "abc/vw"), Spec::kubean("host", "abc/vw", "abc/vw")] {
        let spec = volume(spec, "db-0", 'w').with("localVolumes/db-0/to", json!("m-v"));
        assert_eq!(order(&spec), ["move(db-0, w, v)", "delete-copy(db-0, w)"]);
        assert_can_be_continued(&spec.text());
    }
}

#[test]
fn a_node_with_a_copy_is_in_no_wave_of_removals() {
    let spec = volume(k3s("abc/stuvw", "abc/"), "db-0", 'u').with("policy", json!({"maxUnavailable": 3}));
    let judged = judge(&SourceFile::new("migration.yaml", spec.text())).unwrap();
    let in_waves: Vec<_> = judged.plan.steps.iter().filter(|step| step.in_wave.is_some()).map(|step| step.id.as_str()).collect();
    assert!(in_waves.contains(&"70-remove-nodes/m-w") && !in_waves.iter().any(|id| id.starts_with("70-remove-nodes/m-u")), "{in_waves:?}");
}

#[test]
fn the_verifier_refuses_every_plan_that_could_lose_the_data() {
    let spec = volume(k3s("abc/vw", "abc/vx"), "db-0", 'w');
    assert_eq!(spec.codes_after(|_| ()), [""; 0]);
    for part in ["m-w.volumes/", ".old-volumes/"] {
        assert!(spec.codes_without(part).contains(&"V411"), "{part}");
    }
    let deletes_the_live_copy = spec.codes_after(|steps| {
        let Some(Action::RecoverVolume { from, to, .. }) =
            steps.iter_mut().map(|step| &mut step.action).find(|it| it.verb() == "volume.move")
        else {
            panic!()
        };
        *to = from.clone();
    });
    assert!(deletes_the_live_copy.contains(&"V411"));
    assert!(volume(Spec::kubeadm(BALANCER, "abc/w", "abc/"), "db-0", 'w').codes().contains("V411"));
}

#[test]
fn entries_that_cannot_be_copied_are_refused() {
    let spec = || volume(k3s("abc/vw", "abc/vx"), "db-0", 'w');
    assert_eq!(spec().with("machines/m-w/state", json!("failed")).codes(), "M129");
    assert_eq!(spec().with("localVolumes/db-0/to", json!("m-w")).codes(), "M129");
    assert_eq!(spec().with("localVolumes/db-0/on", json!("m-x")).codes(), "M119");
    assert_eq!(volume(spec(), "db-1", 'v').with("localVolumes/db-1/claims", json!(["db-0"])).codes(), "M115");
}

#[test]
fn the_review_has_the_workloads_and_the_size() {
    let spec = volume(k3s("abc/vw", "abc/vx"), "db-0", 'w');
    let compiled = compile(&SourceFile::new("migration.yaml", spec.text()), &[]).unwrap();
    let review = &compiled.tree.files["REVIEW.md"];
    for text in [
        "**Copy db-0 (2Gi) from m-w to m-x**. The pods of statefulset/db that mount shop/db-0 stop",
        "The old copy of shop/db-0 on m-w is deleted",
    ] {
        assert!(review.contains(text), "{review}");
    }
    assert_eq!(crate::library::short_calls(&compiled.tree.document().unwrap()), [""; 0]);
}

#[test]
fn the_rest_of_a_plan_brings_a_lent_volume_back_unless_its_machine_has_failed() {
    let example = Example::compiled("lent", &reinstalled(volume(k3s("abc/vw", "abc/vw"), "db-0", 'w'), 'w').text());
    let next = example.step("62-rebuild-workers/m-w.old-volumes/db-0");
    let progress = Record::before(&example.plan, next).progress(&example.plan);
    let resume = |edits: &[Edit]| Interrupted::read(&example.spec, &example.plan, next).ok().unwrap().resume(&progress, edits);
    let entry = |text: &str| serde_yaml::from_str::<Value>(text).unwrap()["spec"]["localVolumes"]["db-0"].clone();
    let rest = resume(&[]).unwrap();
    assert_eq!(rest.finish, ["62-rebuild-workers/m-w.old-volumes/db-0", "62-rebuild-workers/m-w/reinstall"]);
    let lent = entry(rest.continuation.spec.text());
    assert!(lent["on"] != "m-w" && lent["to"] == "m-w", "{lent}");
    assert_eq!(entry(resume(&[Edit::Fail("m-w".to_owned())]).unwrap().continuation.spec.text())["to"], Value::Null);
    let Err(NotResumed::Draft(_, findings)) = resume(&[Edit::Fail(lent["on"].as_str().unwrap().to_owned())]) else { panic!() };
    assert!(findings.iter().any(|finding| finding.code.name() == "M129"));
}
