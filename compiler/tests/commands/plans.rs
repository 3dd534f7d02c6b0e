//! The plans of which commands are tried: the examples, and of others the steps whose templates the examples do not have.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use replank::pipeline::compile;
use replank::render::Tree;
use replank::render::library::Linked;
use serde_json::json;

use super::alike::{self, Called, Step};
use super::templates::{self, Call};
use crate::house::with_inventories;
use crate::kubeadm::clusters::{Front, cluster};
use crate::moves::Spec;
use crate::{kubeadm, ocboot, removals, storage, systemd};

/// Every step that calls a program, each kind once; and calls of templates that none of them has.
pub fn steps() -> (Vec<Step>, Vec<Call>) {
    let mut seen = BTreeSet::new();
    let mut steps = vec![list_of_images()];
    for (name, spec) in crate::house::files("examples").iter().filter(|(name, _)| name.ends_with("/migration.yaml")) {
        steps.extend(alike::steps(name.trim_end_matches("/migration.yaml"), &tree(spec), &mut seen));
    }
    let mut missing = templates::calls();
    missing.retain(|call| !steps.iter().any(|step| call.is_in(step)));
    for (name, tree) in others() {
        for step in alike::steps(name, &tree, &mut seen) {
            let before = missing.len();
            missing.retain(|call| !call.is_in(&step));
            // The examples call `node_set` only for the labels of a model, and the small cluster has none.
            let sets_labels = step.commands.iter().any(|command| command.shell.lines().any(|line| line.starts_with("node_set ")));
            if missing.len() < before || sets_labels {
                steps.push(step);
            }
        }
    }
    (steps, missing)
}

/// `run.sh images` calls a function that no step has.
fn list_of_images() -> Step {
    let (mut linked, call) = (Linked::default(), ["images_list", "https://192.0.2.1:6443"].map(str::to_owned));
    linked.add("workstation", &call, &IndexMap::new());
    let shell = linked.script("workstation", &call, |_| Some(""), &IndexMap::new()).unwrap();
    Step { place: "run.sh images".into(), commands: vec![Called { shell, expect: None }], files: BTreeMap::new() }
}

fn tree(spec: &str) -> Tree {
    compile(&with_inventories("migration.yaml", spec), &[]).unwrap_or_else(|refusal| panic!("{refusal:?}\n{spec}")).tree
}

/// A server that leaves while others manage the load balancer.
const BEHIND: &str = include_str!("../injection/k3s.yaml");

/// Older releases, a machine that joins as a mere node, volumes of machines that answer, a server of ocboot that leaves alive.
fn others() -> Vec<(&'static str, Tree)> {
    let of = |files: BTreeMap<String, String>| Tree { files };
    let leaves = ocboot::spec::Servers { failed: 0, leaving: 1, staying: 2, joining: 1, stack: "virt", order: "addThenRemove" };
    let dropped_out = json!({"address": "10.40.0.33", "state": "failed", "leftovers": "remove"});
    let local_volume = json!({"namespace": "data", "claims": ["disk-store-0"], "on": "m-v"});
    // Its commands read the addresses from files, in which `alike` does not look for them.
    let in_place = json!({"source": "192.0.2.1", "target": "192.0.2.2"});
    let mut others = vec![
        ("kubeadm v1.20", of(kubeadm::compiled::at_release("v1.20.15", "v1beta2").files)),
        ("kube-vip as a new endpoint", tree(&cluster(Front::KubeVip, "a", "b").new_endpoint().text())),
        ("kubeadm behind a load balancer of others", tree(&cluster(Front::Unmanaged, "abc", "bcd").text())),
        ("static pods", tree(&cluster(Front::Haproxy, "abc", "bcd").in_pods().text())),
        ("binaries v1.19", of(systemd::at_release("v1.19.16").files)),
        ("binaries whose etcd moves", of(systemd::small_moves::only_etcd().files)),
        ("k3s behind a load balancer", tree(&BEHIND.replace("lb.example.org", "192.0.2.50"))),
        // Every branch of a function runs here, so `kubeconfig_select` would choose no valid file. `import::access` tests it.
        ("a node with labels", tree(&include_str!("../injection/stacked.yaml").replace("  kubeconfig: {file", "  # {file"))),
        ("a server of ocboot that leaves", tree(&leaves.text())),
        ("kubeadm, a worker that joins", removals::plan("kubeadm v1.27", "nothing → worker")),
        ("waves", tree(&crate::waves::replaced(Spec::k3s("embedded", "a/fghi", "a/pqrs")).text())),
        ("k3s on SQLite", tree(&Spec::k3s("sqlite", "a/w", "abc/w").accepting().text())),
        ("a node that has dropped out", tree(&Spec::k3s("embedded", "abc/w", "abc/w").with("machines/m-w", dropped_out).text())),
        ("a local volume", tree(&Spec::k3s("embedded", "a/v", "a/w").with("localVolumes/store", local_volume).accepting().text())),
        ("k3s in place", tree(&Spec::k3s("embedded", "a/w", "a/w").with("machines/m-a/address", in_place).accepting().text())),
    ];
    others.extend(storage::specs().iter().map(|spec| ("volumes", tree(spec))));
    others
}
