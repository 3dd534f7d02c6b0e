//! Every step of every example: what is printed is held against the row of the committed plan, which this code did not write.

use std::collections::BTreeSet;

use rayon::prelude::*;
use replank::continuation::{Continuation, Impossible, Interrupted, Progress};
use replank::format::FrameDocument;
use replank::ir::Frame;
use replank::model::MachineName;
use replank::pipeline;

use super::Example;

/// After how many steps of each example there is a spec for the rest. A change that makes it fewer takes something from whoever stands there
/// at night.
const SAYABLE: &[(&str, usize, usize)] = &[
    ("k3s-embedded-grow", 15, 17),
    ("k3s-external-etcd", 45, 45),
    ("k3s-replace-dead-server", 13, 13),
    ("k3s-replace-one", 20, 20),
    ("kubeadm-only-control-plane", 16, 16),
    ("kubeadm-relocate-masters", 38, 38),
    ("kubeadm-stacked-replace", 20, 20),
    ("kubeadm-workers", 5, 5),
    ("kubean-os-in-place", 20, 27),
    ("kubean-replace-nodes", 33, 35),
    ("systemd-relocate-master", 17, 30),
    ("with a helper", 24, 31),
    ("with servers that are reinstalled", 33, 37),
];

fn with_a_helper() -> Example {
    let text = Example::named("kubean-os-in-place").spec.text().to_owned();
    let helper = "    helper: {address: 10.6.1.99, pods: {movable: 0}}\n  temporary:\n    workers: [helper]\n  source:\n";
    Example::compiled("with a helper", &text.replacen("  source:\n", helper, 1))
}

fn with_servers_that_are_reinstalled() -> Example {
    let text = "\
apiVersion: replank/v1alpha1
kind: Migration
metadata: {name: other-system}
spec:
  cluster:
    name: edge
    distribution:
      k3s: {version: v1.31.4+k3s1, datastore: embedded, token: {file: /etc/rancher/k3s/join-token}}
  machines:
    server-1: {address: 10.30.0.11}
    server-2: {address: 10.30.0.12}
    server-3: {address: 10.30.0.13}
    helper: {address: 10.30.0.99}
    agent-1: {address: 10.30.0.21}
    agent-2: {address: 10.30.0.22}
  source:
    os: centos-7.9
    controlPlane: [server-1, server-2, server-3]
    workers: [agent-1]
  temporary:
    controlPlane: [helper]
  target:
    os: ubuntu-22.04
    controlPlane: [server-1, server-2, server-3]
    workers: [agent-1, agent-2]
";
    Example::compiled("with servers that are reinstalled", text)
}

#[test]
fn after_every_step_there_is_a_true_spec_or_a_reason() {
    // For a checkout of kubespray, the inventory changes with the steps: see `kubespray::continuation`.
    let examples = Example::all().into_iter().filter(|example| !example.name.starts_with("kubespray"));
    let examples: Vec<Example> = examples.chain([with_a_helper(), with_servers_that_are_reinstalled()]).collect();
    let found: Vec<(&str, usize, usize)> = examples
        .iter()
        .map(|example| {
            let interrupted = Interrupted::read(&example.spec, &example.plan, example.plan.steps.len() - 1).ok().unwrap();
            let sayable = (0..example.plan.steps.len()).into_par_iter().filter(|step| is_sayable(example, &interrupted, *step));
            (example.name.as_str(), sayable.count(), example.plan.steps.len())
        })
        .collect();
    assert_eq!(found, SAYABLE);
}

#[test]
fn a_plan_with_the_configuration_of_the_team_can_be_continued_after_every_step() {
    let priorities = "configuration: edited\n      sourcePriorities: {control-1: 120, control-2: 110, control-3: 100}\n      routerId:";
    let text = Example::named("kubeadm-stacked-replace").spec.text().replace("routerId:", priorities);
    let example = Example::compiled("edited", &text.replace("port: 8443}", "port: 8443, configuration: edited}"));
    let interrupted = Interrupted::read(&example.spec, &example.plan, example.plan.steps.len() - 1).ok().unwrap();
    assert_eq!((0..example.plan.steps.len()).filter(|step| !is_sayable(&example, &interrupted, *step)).count(), 0);
}

#[test]
fn a_predecessor_that_replaces_names_stays_declared_until_its_successor_has_joined() {
    let text = "\
apiVersion: replank/v1
kind: Migration
metadata: {name: same-address}
spec:
  cluster:
    name: edge
    distribution:
      k3s: {version: v1.31.4+k3s1, datastore: embedded, token: {file: /etc/rancher/k3s/join-token}}
  machines:
    server-1: {address: 10.30.0.11}
    agent-1: {address: 10.30.0.21}
    agent-2: {address: 10.30.0.22}
    agent-3: {address: 10.30.0.21, replaces: agent-1}
  source: {controlPlane: [server-1], workers: [agent-1, agent-2]}
  target: {controlPlane: [server-1], workers: [agent-2, agent-3]}
";
    let example = Example::compiled("same address", text);
    let last = example.plan.steps.len() - 1;
    let interrupted = Interrupted::read(&example.spec, &example.plan, last).ok().unwrap();
    let address = example.step("62-rebuild-workers/agent-3/address");
    assert!((address..=last).all(|step| is_sayable(&example, &interrupted, step)));
    let before_join = interrupted.after(address).ok().unwrap().spec;
    let tree = pipeline::compile(&before_join, &[]).unwrap().tree;
    assert!(tree.files.values().any(|text| text.contains("\nreplaced agent-3 agent-1\n")), "{}", before_join.text());
    assert!(tree.files["steps/programs"].contains(",agent-2,") && !tree.files["steps/programs"].contains(",agent-1,"));
    let warnings = format!("{:?}", pipeline::judge(&before_join).unwrap().warnings);
    assert!(warnings.contains("keep it until `agent-3` has joined"), "{warnings}");
    let with_role = before_join.text().replace("workers: [agent-2]", "workers: [agent-2]}\n  temporary: {workers: [agent-1]");
    let refusal = pipeline::compile(&before_join.with_text(with_role), &[]).err().unwrap();
    assert!(format!("{refusal:?}").contains("M106"), "{refusal:?}");
    let rest = interrupted.after(last).ok().unwrap().spec;
    assert!(rest.text().contains("agent-3: {address: 10.30.0.21}") && !rest.text().contains("agent-1"), "{}", rest.text());
}

#[test]
fn a_new_endpoint_and_other_load_balancers_can_be_continued() {
    use crate::kubeadm::clusters::{Front, cluster};
    for cluster in [
        cluster(Front::Haproxy, "a", "ab").new_endpoint(),
        cluster(Front::OwnMachines("qr"), "a", "b"),
        cluster(Front::Unmanaged, "a", "b").new_endpoint(),
    ] {
        let example = Example::compiled("stacked", &cluster.text());
        let last = example.plan.steps.len() - 1;
        let interrupted = Interrupted::read(&example.spec, &example.plan, last).ok().unwrap();
        let sayable: Vec<_> = (0..=last).filter(|step| is_sayable(&example, &interrupted, *step)).collect();
        assert!(sayable.contains(&(example.step("40-add-control-plane/m-b") - 1)) && sayable.contains(&last), "{cluster:?}: {sayable:?}");
    }
}

#[test]
fn a_machine_that_joins_again_can_be_continued_and_is_reinstalled_once() {
    use crate::kubeadm::clusters::{Front, cluster};
    let exchange = cluster(Front::Unmanaged, "abc", "bcd").workers("dw", "aw");
    let reinstalled = cluster(Front::Unmanaged, "bcd", "bcd").workers("aw", "aw").first_reinstalled_with_the_same_system();
    let removals = ["40-add-control-plane/m-d/remove", "75-swap-control-plane/m-a/remove"];
    for (cluster, refused) in [(exchange, &removals[..]), (reinstalled, &["62-rebuild-workers/m-a/remove"])] {
        let example = Example::compiled("stacked", &cluster.text());
        let last = example.plan.steps.len() - 1;
        let interrupted = Interrupted::read(&example.spec, &example.plan, last).ok().unwrap();
        let without_spec = (0..=last).filter(|step| !is_sayable(&example, &interrupted, *step));
        assert_eq!(without_spec.map(|step| example.plan.steps[step].id.as_str()).collect::<Vec<_>>(), refused);
    }
}

pub fn is_sayable(example: &Example, interrupted: &Interrupted<'_>, step: usize) -> bool {
    let id = &example.plan.steps[step].id;
    match interrupted.after(step) {
        Ok(continuation) => {
            is_true(example, interrupted, &continuation, step);
            true
        }
        Err(Impossible::Unsayable(obstacles)) => {
            assert!(!obstacles.is_empty() && obstacles.iter().all(|obstacle| !obstacle.0.is_empty()), "{id}");
            false
        }
        Err(Impossible::Refused(refused)) => {
            let (pipeline::Refusal::Spec(findings) | pipeline::Refusal::Unsafe { findings, .. }) = refused.refusal else { panic!("{id}") };
            assert!(findings.has_errors(), "{id}");
            false
        }
        Err(other) => panic!("{} after {id}: {other:?}", example.name),
    }
}

/// It compiles; its plan begins where the old one was left, and ends where that one would have ended, but for an endpoint that
/// `continue` reports.
fn is_true(example: &Example, interrupted: &Interrupted<'_>, continuation: &Continuation, step: usize) {
    let at = format!("{} after {}:\n{}", example.name, example.plan.steps[step].id, continuation.spec.text());
    let judged = pipeline::judge(&continuation.spec).unwrap_or_else(|refusal| panic!("{refusal:?}\n{at}"));
    let rows = &judged.ledger.rows;
    let (before, after) = (&example.plan.steps[step].after, &example.plan.steps.last().unwrap().after);
    agree(&rows.first().unwrap().after, before, &at);
    // The new plan may recreate a volume on another node.
    let claims = |frame: &Frame| frame.storage.iter().map(|storage| storage.there.len()).collect::<Vec<_>>();
    let end = &rows.last().unwrap().after;
    assert_eq!(claims(end), after.storage.iter().map(|storage| storage.there.len()).collect::<Vec<_>>(), "{at}");
    let mut end = Frame { storage: Vec::new(), ..end.clone() };
    if !end.fatal_hosts.iter().map(MachineName::as_str).eq(&after.fatal_hosts) {
        let resumed = interrupted.resume(&Progress::after(&example.plan, step, &BTreeSet::new()), &[]).unwrap();
        let kept = resumed.kept_endpoint.unwrap_or_else(|| panic!("{:?} must not fail in the end: {at}", end.fatal_hosts));
        end.fatal_hosts = end.fatal_hosts.iter().map(|name| if *name == kept.at { &kept.planned } else { name }).cloned().collect();
    }
    agree(&end, &FrameDocument { storage: Vec::new(), ..after.clone() }, &at);
    assert_eq!(rows.first().unwrap().after.schedulable_nodes, before.schedulable_nodes + continuation.cordoned.len(), "{at}");
    assert_eq!(rows.last().unwrap().after.schedulable_nodes, after.schedulable_nodes, "{at}");
}

fn agree(new: &Frame, old: &FrameDocument, at: &str) {
    let set = |names: Vec<String>| names.into_iter().collect::<BTreeSet<_>>();
    let names = |machines: &[MachineName]| set(machines.iter().map(ToString::to_string).collect());
    assert_eq!(names(&new.etcd_voters), set(old.etcd.voters.clone()), "{at}");
    assert_eq!((new.etcd_started, new.etcd_tolerance), (old.etcd.started, old.etcd.tolerance), "{at}");
    assert_eq!(names(&new.api_servers), set(old.api_servers.clone()), "{at}");
    assert_eq!(new.fatal_hosts.iter().map(ToString::to_string).collect::<Vec<_>>(), old.fatal_hosts, "{at}");
    let candidates = new.virtual_ip.iter().flat_map(|virtual_ip| &virtual_ip.candidates);
    let candidates: BTreeSet<_> = candidates.map(|(name, priority)| (name.to_string(), *priority)).collect();
    let expected = old.virtual_ip.iter().flat_map(|virtual_ip| &virtual_ip.candidates);
    assert_eq!(candidates, expected.map(|candidate| (candidate.machine.clone(), candidate.priority)).collect(), "{at}");
    let volumes = new.storage.iter().flat_map(|storage| storage.there.iter());
    let volumes: BTreeSet<_> = volumes.map(|(claim, on)| (claim.to_string(), on.to_string())).collect();
    let expected = old.storage.iter().flat_map(|storage| &storage.there);
    assert_eq!(volumes, expected.map(|volume| (volume.claim.clone(), volume.on.clone())).collect(), "{at}");
}

#[test]
fn the_rest_has_the_configuration_that_the_plan_has_published() {
    let original = Example::named("kubeadm-relocate-masters").spec.text().to_owned();
    let mut without_names: serde_json::Value = serde_yaml::from_str(&original).unwrap();
    let pointer = "/spec/cluster/distribution/kubeadm/clusterConfiguration";
    without_names.pointer_mut(pointer).unwrap()["apiServer"].as_object_mut().unwrap().remove("certSANs");
    for text in [original, serde_yaml::to_string(&without_names).unwrap()] {
        let example = Example::compiled("external", &text);
        let step = example.plan.steps.iter().rposition(|step| step.verb() == "control-plane.publish").unwrap();
        let files = pipeline::compile(&example.spec, &[]).unwrap().tree.files;
        let uploaded =
            serde_yaml::Deserializer::from_str(&files[&format!("steps/{}/kubeadm.yaml", example.plan.steps[step].id)]).next().unwrap();
        let uploaded: serde_json::Value = serde::Deserialize::deserialize(uploaded).unwrap();
        let rest = Interrupted::read(&example.spec, &example.plan, step).ok().unwrap().after(step).ok().unwrap().spec;
        assert_eq!(serde_yaml::from_str::<serde_json::Value>(rest.text()).unwrap().pointer(pointer), Some(&uploaded));
    }
}
