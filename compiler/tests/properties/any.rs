//! A random plan of any distribution, by its number.

use super::generate::spec;
use super::safety::accepting;
use super::spec::Spec;
use super::{embedded, systemd};
use crate::proof::kubean::generate;
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use replank::format::{DistributionDocument, PlanDocument};
use replank::ir::{Action, EndpointAction, Step};
use replank::pipeline::{Compiled, compile};
use replank::source::SourceFile;
use serde_json::json;

/// What is drawn: k3s with an etcd of its own or inside its servers, kubeadm, binaries, kubean.
const KINDS: [&str; 5] = ["k3s, external", "k3s, embedded", "kubeadm", "systemd", "kubean"];

/// A rehearsal of more takes long, and shows nothing else.
const MACHINES: usize = 12;

const STACKED: &str = "kubeadm, stacked";

/// The kinds in turn, and from 1000 on kubeadm with stacked etcd; from 2000 on behind static pods.
pub fn kind_of(number: usize) -> &'static str {
    if number < 1000 { KINDS[number % KINDS.len()] } else { STACKED }
}

fn kind(plan: &PlanDocument) -> &'static str {
    match &plan.cluster.distribution {
        DistributionDocument::K3s(_) => KINDS[0],
        DistributionDocument::Kubeadm(_) => KINDS[2],
        DistributionDocument::Systemd(_) => KINDS[3],
        DistributionDocument::Kubean(_) | DistributionDocument::Kubespray(_) => KINDS[4],
    }
}

/// The spec that a number stands for, always the same, and its plan: of its kind, with at most so many steps besides those that wait.
pub fn drawn(number: usize, most: usize) -> (String, Compiled) {
    let wanted = kind_of(number);
    let mut seed = [7; 32];
    seed[..8].copy_from_slice(&(number as u64).to_le_bytes());
    let mut runner = TestRunner::new_with_rng(Config::default(), TestRng::from_seed(RngAlgorithm::ChaCha, &seed));
    for _ in 0..1000 {
        let text = match wanted {
            STACKED if number >= 2000 => crate::kubeadm::clusters::random_in_pods().new_tree(&mut runner).unwrap().current().accepting(),
            STACKED => crate::kubeadm::clusters::random().new_tree(&mut runner).unwrap().current().accepting(),
            "kubean" => generate::spec((0..1000_usize).new_tree(&mut runner).unwrap().current()),
            "k3s, embedded" => embedded::draw().new_tree(&mut runner).unwrap().current().accepting(),
            _ => {
                let drawn = if wanted == "systemd" { binaries(&mut runner) } else { spec().new_tree(&mut runner).unwrap().current() };
                let Some(spec) = accepting(&drawn) else { continue };
                spec.text()
            }
        };
        let Ok(compiled) = compile(&SourceFile::new("migration.yaml", &text), &[]) else { continue };
        let works = |step: &&Step| !matches!(step.action, Action::Endpoint(EndpointAction::AwaitLoadBalancer { .. }));
        if (3..=most).contains(&compiled.plan.steps.iter().filter(works).count()) {
            let plan = compiled.tree.document().unwrap();
            if plan.machines.len() <= MACHINES && ([KINDS[1], STACKED].contains(&wanted) || kind(&plan) == wanted) {
                return (text, compiled);
            }
        }
    }
    panic!("no plan of {wanted} has at most {most} steps");
}

/// Such a cluster uses etcd's v2 API, which the etcd of this machine serves only when it is told to.
fn binaries(runner: &mut TestRunner) -> Spec {
    let (spec, drawn) = (spec(), systemd::drawn()).new_tree(runner).unwrap().current();
    let mut spec = systemd::of_binaries(spec, &drawn);
    spec.flags = vec![("enable-v2", json!(true))];
    spec
}
