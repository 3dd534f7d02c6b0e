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

#[test]
fn what_no_spec_can_say_is_named_with_the_nearest_steps() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/kubean-os-in-place");
    let (spec, plan) = (format!("{folder}/migration.yaml"), crate::examples::plan("kubean-os-in-place").display().to_string());
    let ran = replank(&["continue", &spec, "--plan", &plan, "--after", "62-rebuild-workers/centos-worker1/reinstall"]);
    assert_eq!((ran.exit, ran.out.as_str()), (4, ""));
    assert_in_gallery("C101-not-describable", &ran.err.replace(&format!("{folder}/"), "").replace(&plan, "plan"));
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
