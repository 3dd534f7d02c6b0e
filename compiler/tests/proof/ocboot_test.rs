//! Clusters whose servers ocboot installs: every program accepts what such plans hand to it, whoever runs ocboot and wherever the password
//! lies.

use replank::write::{Force, replace};

use super::readers::read_plans;
use super::rehearsing::{QUICK, SAMPLED, plays_as_promised, spec_plays_as_promised};
use crate::ocboot::spec::{SPEC, Servers, compiled};

#[test]
fn as_root_every_program_accepts_a_plan_with_ocboot() {
    let elsewhere = SPEC.replace("          stack:", "          runsOn: cloud-node-2\n          stack:");
    let variable = |text: &str| text.replace("{file: /root/.database-password}", "{env: DATABASE_PASSWORD}");
    let alive = Servers { failed: 0, leaving: 2, staying: 1, joining: 2, stack: "cmp", order: "addThenRemove" };
    let folder = tempfile::tempdir().unwrap();
    let texts = [SPEC.to_owned(), variable(SPEC), variable(&elsewhere), elsewhere, alive.text()];
    let plans: Vec<_> = texts
        .iter()
        .enumerate()
        .map(|(index, text)| {
            let directory = folder.path().join(index.to_string());
            replace(&directory, &compiled(text).tree, Force::No).unwrap();
            directory
        })
        .collect();
    let complaints = read_plans(&plans);
    assert!(complaints.is_empty(), "{} complaints\n{}", complaints.len(), complaints.join("\n"));
}

#[test]
fn as_root_ocboot_replaces_a_dead_server_and_its_volumes_are_made_anew() {
    plays_as_promised("k3s-replace-dead-server", &QUICK);
}

#[test]
#[ignore = "four minutes: ./test release"]
fn as_root_a_run_of_ocboot_is_rolled_back_and_interrupted_and_its_former_primary_leaves() {
    spec_plays_as_promised("ocboot.yaml", &SAMPLED);
}
