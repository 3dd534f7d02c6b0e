//! `replank continue`: what a person reads who stands before a machine that died.

use std::fs;

use super::stale::Story;
use super::{Ran, assert_in_gallery, assert_shown, replank, replank_in};

fn after(story: &Story, step: &str, further: &[&str]) -> Ran {
    replank_in(story.path(), &[&["continue", "migration.yaml", "--plan", "plan", "--after", step], further].concat())
}

#[test]
fn the_spec_is_printed_and_what_it_cannot_say_is_said_beside_it() {
    let story = Story::new();
    let ran = after(&story, "70-remove-nodes/vm-1", &[]);
    assert_eq!(ran.exit, 0, "{}", ran.err);
    assert_shown("continue-remarks", &ran.err);
    let written = after(&story, "70-remove-nodes/vm-1", &["-o", "rest.yaml"]);
    assert_eq!((written.exit, written.out.as_str()), (0, ""));
    assert_eq!(fs::read_to_string(story.path().join("rest.yaml")).unwrap(), ran.out);
    let compiled = replank_in(story.path(), &["compile", "rest.yaml", "-o", "rest"]);
    assert_eq!(compiled.exit, 0, "{}", compiled.err);
}

#[test]
fn a_file_with_other_content_is_replaced_only_by_force() {
    let story = Story::new();
    let read = |name: &str| fs::read_to_string(story.path().join(name)).unwrap();
    let write = |name: &str, further: &[&str]| after(&story, "70-remove-nodes/vm-1", &[&["-o", name], further].concat());
    assert_eq!((write("rest.yaml", &[]).exit, write("rest.yaml", &[]).exit), (0, 0));
    let written = read("rest.yaml");
    story.edit("rest.yaml", "{address: 10.20.0.12}", "{address: 10.20.0.12, state: failed}");
    for name in ["rest.yaml", "migration.yaml"] {
        let (before, ran) = (read(name), write(name, &[]));
        assert!(ran.exit == 1 && ran.err.contains("--force"), "{}: {}", ran.exit, ran.err);
        assert_eq!(read(name), before);
    }
    assert_eq!((write("rest.yaml", &["--force"]).exit, read("rest.yaml")), (0, written));
}

#[test]
fn a_step_that_is_not_there_has_a_suggestion() {
    let story = Story::new();
    let ran = after(&story, "30-grow-etcd/phy1", &[]);
    assert_eq!((ran.exit, ran.out.as_str()), (64, ""));
    assert!(ran.err.contains("has no step `30-grow-etcd/phy1`\ndid you mean:\n  30-grow-etcd/phy-1"), "{}", ran.err);
}

#[test]
fn a_plan_that_was_edited_is_not_trusted() {
    let story = Story::new();
    story.edit("plan/plan.json", "30-grow-etcd", "31-grow-etcd");
    let ran = after(&story, "40-add-control-plane/phy-1", &[]);
    assert_eq!((ran.exit, ran.out.as_str()), (5, ""));
    assert!(ran.err.contains("plan.json was edited or is missing"), "{}", ran.err);
}

/// The folder of the example is left out of the messages.
fn of_example(name: &str, step: &str, further: &[&str]) -> Ran {
    let folder = format!("{}/examples/{name}/", env!("CARGO_MANIFEST_DIR"));
    let (spec, plan) = (format!("{folder}migration.yaml"), crate::examples::plan(name).display().to_string());
    let ran = replank(&[&["continue", &spec, "--plan", &plan, "--after", step], further].concat());
    Ran { err: ran.err.replace(&folder, "").replace(&plan, "plan"), ..ran }
}

#[test]
fn what_no_spec_can_say_is_named_with_the_nearest_steps() {
    let ran = of_example("systemd-relocate-master", "52-hand-over-control-plane/master-new", &[]);
    assert_eq!((ran.exit, ran.out.as_str()), (4, ""));
    assert_in_gallery("C101-not-describable", &ran.err);
}

#[test]
fn a_node_that_an_installer_has_removed_is_named_with_its_labels() {
    let ran = of_example("kubean-os-in-place", "62-rebuild-workers/centos-worker1/reinstall", &[]);
    assert!(ran.exit == 0 && ran.out.contains("unsettled: true"), "{}", ran.err);
    assert!(ran.err.contains("join as new ones: centos-worker1. The record has their labels"), "{}", ran.err);
}

#[test]
fn a_failed_node_with_plain_binaries_is_left_to_the_operator() {
    let ran = of_example("systemd-relocate-master", "20-back-up/control-plane", &["--failed", "l-33-40"]);
    assert!(ran.err.contains("  kubectl delete node l-33-40\n"), "{}", ran.err);
    assert!(ran.out.contains("l-33-39") && !ran.out.contains("l-33-40"), "{}", ran.out);
}

#[test]
fn a_spec_that_needs_work_by_hand_is_written_with_its_errors() {
    let ran = of_example("kubeadm-relocate-masters", "20-back-up/control-plane", &["--failed", "oldmaster-1"]);
    assert!(ran.exit == 3 && ran.err.contains("error[M121]") && ran.err.contains("joinAddress: virtualIp"), "{}", ran.err);
    let followed = ran.out.replacen("joinAddress: oldmaster-1", "joinAddress: virtualIp", 1);
    let judged = replank::pipeline::judge(&replank::source::SourceFile::new("rest.yaml", followed)).unwrap();
    assert!(judged.plan.steps.iter().any(|step| step.id.as_str() == "25-recover-failed/oldmaster-1.fence"));
}

#[test]
fn a_value_that_is_shared_is_named() {
    let story = Story::new();
    story.edit("migration.yaml", "controlPlane: [vm-1, vm-2, vm-3]", "controlPlane: &old [vm-1, vm-2, vm-3]");
    story.edit(
        "migration.yaml",
        "    etcd: [vm-1, vm-2, vm-3]\n    virtualIp: [vm-1, vm-2, vm-3]",
        "    etcd: [vm-1, vm-2, vm-3]\n    virtualIp: *old",
    );
    assert_eq!(replank_in(story.path(), &["compile", "migration.yaml", "-o", "plan"]).exit, 0);
    let ran = after(&story, "40-add-control-plane/phy-1", &[]);
    assert_eq!((ran.exit, ran.out.as_str()), (3, ""), "{}", ran.err);
    assert_in_gallery("C102-not-editable", &ran.err);
}

#[test]
fn the_record_of_another_run_is_not_used() {
    let story = Story::new();
    let record = story.path().join("records").join(crate::examples::document("k3s-external-etcd").migration);
    let refusal = || {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_replank"));
        command.args(["continue", "migration.yaml", "--plan", "plan"]).current_dir(story.path()).env("REPLANK_RECORD", "records");
        let ran = super::run(&mut command, b"");
        assert!(ran.out.is_empty() && ran.err.contains("--after STEP"), "{}", ran.err);
        ran.exit
    };
    assert_eq!(refusal(), 64);
    fs::create_dir_all(&record).unwrap();
    fs::write(record.join("run"), "plan 0123456789ab\n").unwrap();
    assert_eq!(refusal(), 5);
}

#[test]
fn with_an_edit_the_spec_is_written_although_it_has_a_risk_to_accept() {
    let story = Story::new();
    let ran = after(&story, "87-settle-etcd/etcd", &["--failed", "phy-2", "--remove", "phy-3", "-o", "rest.yaml"]);
    assert!(
        ran.exit == 4 && ran.err.contains("accept these risks") && ran.err.contains("replank compile rest.yaml -o rest"),
        "{}",
        ran.err
    );
    assert!(fs::read_to_string(story.path().join("rest.yaml")).unwrap().contains("controlPlane: [phy-1]"));
}
