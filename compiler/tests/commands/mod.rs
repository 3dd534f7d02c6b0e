//! No command of a plan is refused by a release of the program that it calls.
//!
//! Every `kubectl` call of the examples, and of small clusters that reach the other branches of the templates, runs with real programs against the
//! API server of rehearsals, with the objects in `server`. `alike` finds the steps that differ, `branches` writes their commands so that every branch runs, `world` holds the
//! place where they do, `outcome` judges what came of it, and `templates` looks for calls that no plan has.

mod alike;
mod branches;
mod outcome;
mod plans;
mod templates;
mod world;

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use alike::{Called, Step};
use outcome::Outcome;
use rayon::prelude::*;

/// Where `get-kubectl` puts them, by release.
fn programs() -> PathBuf {
    crate::house::root().join("target/kubectl")
}

/// The oldest and the newest that every run of the tests tries.
const RELEASES: [&str; 2] = ["1.22", "1.34"];

#[test]
fn as_root_kubectl_takes_every_call_of_every_plan() {
    crate::proof::requirements::require_root("to try commands", crate::proof::requirements::HOSTS);
    judge(&RELEASES.map(str::to_owned));
}

/// For releases of replank: all that lie in `target/kubectl`. `cargo test --locked -- --ignored every_kubectl`
#[test]
#[ignore = "a minute for each release: ./test release"]
fn every_kubectl_takes_every_call_of_every_plan() {
    let mut releases: Vec<String> =
        fs::read_dir(programs()).into_iter().flatten().map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    releases.retain(|name| name.starts_with("1."));
    releases.sort_by_key(|release| release.split('.').map(|number| number.parse::<u32>().unwrap_or(0)).collect::<Vec<_>>());
    judge(&releases);
}

#[track_caller]
fn judge(releases: &[String]) {
    let (steps, missing) = plans::steps();
    let mut faults = found(&steps, releases);
    faults.extend(missing.iter().map(|call| format!("no plan of the tests has this call: {}", call.place)));
    assert!(faults.is_empty(), "{} faults\n\n{}", faults.len(), faults.join("\n\n"));
}

/// What these releases refuse.
#[track_caller]
fn found(steps: &[Step], releases: &[String]) -> Vec<String> {
    for release in releases {
        assert!(
            programs().join(release).is_file(),
            "kubectl {release} is needed: compiler/tests/commands/get-kubectl {release} target/kubectl"
        );
    }
    let tried = releases.par_iter().enumerate().map(|(index, release)| world::tried(steps, &programs().join(release), index == 0));
    let outcomes: Vec<Outcome> = tried.collect();
    outcome::faults(steps, releases, &outcomes)
}

/// Mistakes that plans had, each of which only some releases show.
const MISTAKES: [(&str, Option<&str>, &str); 4] = [
    ("kubectl drain node-2 --ignore-daemonsets --delete-local-data", None, "unknown flag: --delete-local-data"),
    ("kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data", Some("drained"), "is not what the plan expects: drained"),
    ("names=$(openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -checkip 192.0.2.100)", None, "does NOT match certificate"),
    ("if [ -e /none ]; then kubectl get nodes --no-such-option; fi", None, "unknown flag: --no-such-option"),
];

#[test]
fn as_root_what_one_release_refuses_is_found() {
    crate::proof::requirements::require_root("to try commands", crate::proof::requirements::HOSTS);
    let command = |(shell, expect, _): &(&str, Option<&str>, &str)| Called { shell: (*shell).into(), expect: expect.map(str::to_owned) };
    let step = Step { place: "a plan".into(), commands: MISTAKES.iter().map(command).collect(), files: BTreeMap::new() };
    let faults = found(&[step], &RELEASES.map(str::to_owned));
    for (shell, _, fault) in MISTAKES {
        assert!(faults.iter().any(|found| found.contains(fault)), "`{shell}` passes: {faults:#?}");
    }
}
