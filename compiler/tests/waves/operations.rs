//! With an installer, one operation adds or removes all workers of a wave.

use replank::continuation::omitted;
use replank::ir::{Share, Step};
use serde_json::json;

use super::{document, rebuilt_by_kubean, replaced};
use crate::kubeadm::compiled::in_order;
use crate::moves::{Spec, ids};

fn id(step: &str) -> String {
    format!("62-rebuild-workers/m-{step}")
}

#[test]
fn the_first_step_of_a_wave_has_its_operation_and_the_others_change_nothing() {
    let plain = Spec::kubean("host", "a/fghi", "a/pqrs");
    let spec = replaced(plain.clone());
    assert_eq!(ids(&spec.plan()), ids(&plain.plan()));
    let plan = document(&spec);
    let main =
        plan.steps.iter().flat_map(|step| &step.operation).flat_map(|operation| &operation.lines).filter(|line| line.moment == "main");
    assert_eq!(main.map(|line| line.changes.join(" ")).collect::<Vec<_>>(), ["m-p", "m-q m-r m-s", "m-f", "m-g m-h m-i"]);
    let others: Vec<_> = plan.steps.iter().filter(|step| step.verb().starts_with("cluster.") && step.operation.is_none()).collect();
    assert_eq!(others.len(), 4);
    assert!(others.iter().all(|step| step.run.is_empty() && step.artifacts.is_empty() && !step.verify.is_empty()));
    let files = spec.plan();
    let listed = |step: &str| {
        let inventory = files.file(&format!("steps/{step}/hosts-conf.yaml"));
        "fghipqrs".chars().filter(|letter| inventory.contains(&format!("m-{letter}:"))).collect::<String>()
    };
    assert_eq!([listed("60-add-workers/m-q"), listed("70-remove-nodes/m-g")], ["fghipqrs", "pqrs"]);
}

#[test]
fn every_worker_is_checked_and_drained_before_the_operation() {
    let plan = rebuilt_by_kubean().plan();
    let checks = plan.calls(&id("g/remove"), "preconditions");
    in_order(&checks, &["m-g,m-h,m-i m-g,m-h,m-i 1", "wave_assert_replicas", "no_bare_pods m-i", "no_volumes m-i"]);
    assert_eq!(["kubespray_assert_can_reset", "kubespray_assert_system"].map(|call| checks.matches(call).count()), [3, 3]);
    let run =
        ["save_labels m-i", "wave_cordon", "wave_save_workloads 2 m-g,m-h,m-i", "wave_drain m-g,m-h,m-i", "wait_for_workloads", "_operate"];
    in_order(&plan.calls(&id("g/remove"), "run"), &run);
    in_order(&plan.calls(&id("g/add"), "run"), &["_operate", "restore_labels m-g", "restore_labels m-h", "restore_labels m-i"]);
}

#[test]
fn ansible_gets_a_fork_for_each_worker_of_a_large_wave() {
    let plan = Spec::kubean("host", "a/f", "a/fpqrstuv").with("policy/maxSurge", json!(6)).plan();
    assert!(plan.file("steps/60-add-workers/m-q/operation.yaml").contains("--limit=m-q,m-r,m-s,m-t,m-u,m-v --forks=6"));
}

#[test]
fn no_step_runs_beside_an_operation() {
    let plan = rebuilt_by_kubean().plan();
    let needs = |step: &str| plan.step(&id(step))["needs"].to_string().replace(&id(""), "");
    assert_eq!([needs("i/remove"), needs("i/add")], [r#"["g/remove"]"#, r#"["g/add"]"#]);
    assert_eq!(needs("g/add"), r#"["h/reinstall","i/reinstall","g/reinstall"]"#);
    let parts: Vec<_> =
        plan.file("steps/index").lines().filter(|line| line.starts_with("62")).filter_map(|line| line.split(' ').nth(2)).collect();
    assert_eq!(parts.join(" "), "1.1 1.2 1.3 2.1 2.2 2.2 2.2 2.2 2.2 2.3 2.4 2.4");
}

#[test]
fn the_verifier_refuses_an_operation_that_differs_from_its_steps() {
    let with_share = |step: &str, share: fn(&Step) -> Share| {
        rebuilt_by_kubean().codes_after(|steps| {
            let step = steps.iter_mut().find(|other| other.id.as_str() == id(step)).unwrap();
            step.in_wave.as_mut().unwrap().share = share(step);
        })
    };
    assert!(!with_share("g/remove", |step| step.share().clone()).contains(&"V506"));
    assert!(with_share("g/remove", |step| Share::All(step.operated()[..2].to_vec())).contains(&"V506"));
    assert!(with_share("i/add", |_| Share::Own).contains(&"V506"));
    assert!(with_share("g/add", |step| Share::DoneBy(step.id.clone())).contains(&"V506"));
}

#[test]
fn a_continuation_takes_an_operation_for_all_its_workers_or_for_none() {
    let plan = document(&rebuilt_by_kubean());
    let last = plan.steps.iter().position(|step| step.id == id("i/add")).unwrap();
    let without = |step: &str| Vec::from_iter(omitted(&plan, last, &[id(step)]).unwrap()).join(" ").replace(&id(""), "");
    assert_eq!(without("g/add"), "g/add h/add i/add");
    assert_eq!(without("h/add"), "");
    assert_eq!(without("h/remove"), "g/add h/add h/reinstall i/add");
    assert_eq!(without("g/remove").split(' ').count(), 9);
}

#[test]
fn the_new_address_of_every_worker_is_checked_before_the_operation() {
    let plan = replaced(Spec::kubean("host", "a/fghixy", "a/fghixy")).moving("fghi").plan();
    let checks = plan.calls(&id("g/remove"), "preconditions");
    assert_eq!(["address_assert_route", "address_assert_free"].map(|call| checks.matches(call).count()), [3, 3]);
    assert_eq!(plan.calls(&id("g/remove"), "run").matches("address_mark").count(), 3);
    assert_eq!(plan.calls(&id("h/remove"), "run"), "");
}
