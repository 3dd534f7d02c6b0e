//! `kubespray` of the spec, from an inventory and its variables, and the keys that `kubean` has too.

use serde_json::Value;

use super::outline::{Outline, as_text, typed};
use super::roles::{Topology, ids};
use super::{Cluster, node_versions, with_v};
use crate::external::inventory::Values;
use crate::external::origin::Found;

/// The groups whose variables hold for the whole cluster.
const GROUPS: &[&str] = &["k8s-cluster", "k8s_cluster", "etcd"];

pub fn outline(cluster: &Cluster<'_>, source: &Topology) -> Outline {
    let (evidence, sets) = (cluster.evidence, variable_sets(cluster));
    let path = |inventory: &Found<_>| Some(inventory.origin.with(evidence.paths_from_spec.get(&inventory.origin.file.path)?.clone()));
    let paths: Vec<Found<String>> = evidence.inventories.iter().filter_map(path).collect();
    let mut kubespray = Outline::default();
    kubespray.question("checkout", "The directory of kubespray on the workstation, such as ~/kubespray.");
    kubespray.question("version", "The release of that checkout: git describe --tags --abbrev=0.");
    kubespray.required("inventory", &paths, "The inventory file, by its path from the directory of this spec.");
    kubespray.constant("arguments", vec!["--become"], "as in the guide of kubespray; add what you pass to ansible-playbook");
    describe_releases(cluster, source, &sets, &mut kubespray);
    kubespray.optional("kubeletMaxPods", &max_pods(&sets), 110);
    kubespray.optional("loadBalancer", &variable(&sets, "loadbalancer_apiserver"), Value::Null);
    kubespray.optional("kubeVip", &variable(&sets, "kube_vip_controlplane_enabled"), false);
    kubespray
}

/// The variables of the whole cluster, for each inventory.
pub fn variable_sets(cluster: &Cluster<'_>) -> Vec<Values> {
    if cluster.variables.is_empty() {
        return vec![cluster.evidence.variable_files.iter().flat_map(|file| file.values().clone()).collect()];
    }
    cluster.variables.iter().map(|variables| variables.of_groups(GROUPS)).collect()
}

pub fn variable(sets: &[Values], name: &str) -> Vec<Found<Value>> {
    sets.iter().filter_map(|values| values.get(name)).cloned().collect()
}

pub fn max_pods(sets: &[Values]) -> Vec<Found<Value>> {
    variable(sets, "kubelet_max_pods").iter().map(|pods| typed(&as_text(pods))).collect()
}

/// Adds `kubernetes` and `etcdDeployment`.
pub fn describe_releases(cluster: &Cluster<'_>, source: &Topology, sets: &[Values], outline: &mut Outline) {
    let mut versions = node_versions(cluster.evidence);
    versions.extend(variable(sets, "kube_version").iter().map(|version| with_v(&as_text(version))));
    outline.required("kubernetes", &versions, "The Kubernetes release: VERSION of `kubectl get nodes`.");
    let deployments = etcd_deployments(cluster, variable(sets, "etcd_deployment_type"), source);
    outline.required("etcdDeployment", &deployments, "`etcd_deployment_type` of kubespray: `host` or `kubeadm`.");
}

/// Without the variable, kubespray runs etcd on the hosts. Only those can be machines without an API server.
fn etcd_deployments(cluster: &Cluster<'_>, of_variables: Vec<Found<Value>>, source: &Topology) -> Vec<Found<Value>> {
    let evidence = cluster.evidence;
    let of_kubeadm = evidence.kubeadm.iter().filter_map(|one| one.filter_map(|tree| tree.at("etcd/local").map(|_| Value::from("kubeadm"))));
    let claims: Vec<_> = of_variables.into_iter().chain(of_kubeadm).collect();
    let is_default = !evidence.variable_files.is_empty() || ids(source.etcd.as_ref()) != ids(source.control_plane.as_ref());
    let default = evidence
        .inventories
        .first()
        .filter(|_| claims.is_empty() && is_default)
        .map(|inventory| inventory.origin.with(Value::from("host")));
    claims.into_iter().chain(default).collect()
}
