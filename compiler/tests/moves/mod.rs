//! Machines that leave and join again changed, an endpoint that moves with the control planes, and k3s on SQLite.

mod addresses;
mod endpoint;
mod external_etcd;
mod failures;
mod in_place;
mod installers;
mod library;
mod priorities;
mod random;
mod runtime;
mod single_member;
mod single_points;
mod sqlite;
mod stand_ins;
mod virtual_ip;

use replank::continuation::Interrupted;
use replank::ir::{Action, Plan, Step};
use replank::pipeline::judge;
use replank::source::SourceFile;
use serde_json::{Value, json};

use crate::continuation::{Example, steps::is_sayable};
use crate::kubeadm::compiled::{Compiled, of};

/// A spec in which each machine is one letter. `a` has the address 10.40.0.11.
#[derive(Debug, Clone)]
pub struct Spec(pub Value);

fn address(letter: char, subnet: u8) -> String {
    format!("10.{subnet}.0.{}", letter as u8 - b'a' + 11)
}

impl Spec {
    /// Each end is its control planes and its workers, as in `abc/vw`.
    fn new(distribution: &Value, ends: [&str; 2]) -> Self {
        let mut spec = json!({"cluster": {"name": "shop", "distribution": distribution}, "machines": {}});
        for (end, letters) in ["source", "target"].into_iter().zip(ends) {
            for (role, letters) in ["controlPlane", "workers"].into_iter().zip(letters.split('/')) {
                spec[end][role] = letters.chars().map(|letter| format!("m-{letter}")).collect();
                letters.chars().for_each(|letter| spec["machines"][format!("m-{letter}")] = json!({"address": address(letter, 40)}));
            }
        }
        Self(json!({"apiVersion": "replank/v1", "kind": "Migration", "metadata": {"name": "move"}, "spec": spec}))
    }

    pub fn k3s(datastore: &str, source: &str, target: &str) -> Self {
        Self::new(
            &json!({"k3s": {"version": "v1.33.4+k3s1", "datastore": datastore, "token": {"file": "/etc/k3s-token"}}}),
            [source, target],
        )
    }

    pub fn kubeadm(endpoint: Option<&str>, source: &str, target: &str) -> Self {
        let mut configuration = json!({"apiVersion": "kubeadm.k8s.io/v1beta4", "kind": "ClusterConfiguration", "kubernetesVersion": "v1.34.4", "etcd": {"local": {}}});
        endpoint.into_iter().for_each(|endpoint| configuration["controlPlaneEndpoint"] = json!(endpoint));
        Self::new(&json!({"kubeadm": {"version": "v1.34.4", "clusterConfiguration": configuration}}), [source, target])
    }

    /// The control planes have the etcd members.
    pub fn kubean(deployment: &str, source: &str, target: &str) -> Self {
        let section = json!({
            "version": "v0.34.0", "image": "ghcr.io/kubean-io/spray-job:v0.34.0", "kubernetes": "v1.33.4", "etcdDeployment": deployment,
            "managementKubeconfig": "/root/.kube/management.yaml",
        });
        Self::new(&json!({"kubean": section}), [source, target]).with_control_planes_as("etcd")
    }

    /// The control planes are the candidates, and the virtual IP moves to 10.41.0.0/24.
    pub fn with_moving_virtual_ip(self, endpoint: &str) -> Self {
        let target = json!({"address": "10.41.0.100/24", "routerId": 52});
        self.with("cluster/virtualIp", json!({"address": "10.40.0.100/24", "interface": "eth0", "routerId": 51, "target": target}))
            .with("cluster/distribution/kubeadm/target/controlPlaneEndpoint", json!(endpoint))
            .with_control_planes_as("virtualIp")
    }

    fn with_control_planes_as(mut self, role: &str) -> Self {
        for end in ["source", "target"] {
            self.0["spec"][end][role] = self.0["spec"][end]["controlPlane"].clone();
        }
        self
    }

    /// `pointer` is below `spec`.
    pub fn with(mut self, pointer: &str, value: Value) -> Self {
        *pointer.split('/').fold(&mut self.0["spec"], |holder, key| &mut holder[key]) = value;
        self
    }

    /// These machines move to 10.41.0.0/24.
    pub fn moving(self, letters: &str) -> Self {
        let both = |letter| json!({"source": address(letter, 40), "target": address(letter, 41)});
        letters.chars().fold(self, |spec, letter| spec.with(&format!("machines/m-{letter}/address"), both(letter)))
    }

    pub fn succeeding(self, new: char, old: char) -> Self {
        self.with(&format!("machines/m-{new}/address"), json!(address(old, 40)))
    }

    pub fn with_spare(self) -> Self {
        self.with("machines/m-t", json!({"address": address('t', 40)})).with("temporary", json!({"controlPlane": ["m-t"]}))
    }

    /// With one line for each machine, as people write it.
    pub fn text(&self) -> String {
        let machines = self.0["spec"]["machines"].as_object().unwrap();
        let lines: String = machines.iter().map(|(name, machine)| format!("\n    {name}: {machine}")).collect();
        serde_yaml::to_string(&self.clone().with("machines", json!("MACHINES")).0).unwrap().replace(" MACHINES", &lines)
    }

    /// With every risk accepted that it has.
    pub fn accepting(mut self) -> Self {
        crate::removals::judged(&mut self.0);
        self
    }

    pub fn plan(&self) -> Compiled {
        of(&self.text())
    }

    pub fn codes(&self) -> String {
        crate::kubeadm::workers::codes(&self.text())
    }

    /// The codes that the verifier reports for the plan after an edit of its steps.
    pub fn codes_after(&self, edit: impl Fn(&mut Vec<Step>)) -> Vec<&'static str> {
        let judged = judge(&SourceFile::new("migration.yaml", self.text())).unwrap();
        let mut steps = judged.plan.steps;
        edit(&mut steps);
        steps.iter_mut().for_each(|step| step.needs.clear());
        replank::verify::judge(&judged.migration, &Plan { steps }).1.iter().map(|finding| finding.code.name()).collect()
    }

    /// The same for the plan without the steps whose ids contain this text.
    pub fn codes_without(&self, part: &str) -> Vec<&'static str> {
        self.codes_after(|steps| steps.retain(|step| !step.id.as_str().contains(part)))
    }
}

/// After every step there is a true spec or a reason, and after the last one nothing is left to do.
pub fn assert_can_be_continued(text: &str) {
    let example = Example::compiled("a move", text);
    let Some(last) = example.plan.steps.len().checked_sub(1) else { return };
    let interrupted = Interrupted::read(&example.spec, &example.plan, last).ok().unwrap();
    let sayable: Vec<usize> = (0..=last).filter(|step| is_sayable(&example, &interrupted, *step)).collect();
    assert!(sayable.contains(&last), "{text}");
    let rest = interrupted.after(last).ok().unwrap().spec;
    // With an installer, cluster-info may name another control plane than the first. The next plan points it there, and moves no machine.
    let settles = |step: &Step| text.contains("kubean:") && !matches!(step.action, Action::Node(_));
    assert!(judge(&rest).is_ok_and(|judged| judged.plan.steps.iter().all(settles)), "{}", rest.text());
}

pub const BALANCER: Option<&str> = Some("api.example.org:6443");

pub fn ids(plan: &Compiled) -> Vec<&str> {
    plan.steps().map(|step| step["id"].as_str().unwrap()).collect()
}
