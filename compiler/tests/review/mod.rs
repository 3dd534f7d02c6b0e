//! What a reviewer reads: the summary of changes, the review, and the size of a pull request.

mod changes;
mod pages;
mod small_diffs;

use crate::house::root;

fn example(name: &str) -> String {
    std::fs::read_to_string(root().join(format!("examples/{name}/migration.yaml"))).unwrap()
}

fn spec(distribution: &str, ends: &str) -> String {
    let machines: Vec<String> = "abcdw".chars().zip(11..).map(|(name, last)| format!("{name}: {{address: 192.0.2.{last}}}")).collect();
    let head = "apiVersion: replank/v1alpha1\nkind: Migration\nmetadata: {name: lab}\nspec:";
    format!("{head}\n  cluster: {{name: lab, distribution: {distribution}}}\n  machines: {{{}}}\n  {ends}\n", machines.join(", "))
}

fn k3s(ends: &str) -> String {
    spec("{k3s: {version: v1.30.6+k3s1, datastore: embedded, token: {file: /etc/rancher/k3s/join-token}}}", ends)
}

fn kubeadm(endpoint: &str, more: &str, ends: &str) -> String {
    let head = "apiVersion: kubeadm.k8s.io/v1beta3, kind: ClusterConfiguration, kubernetesVersion: v1.30.6";
    let configuration = format!("{{{head}, controlPlaneEndpoint: '{endpoint}', etcd: {{local: {{dataDir: /var/lib/etcd}}}}}}");
    spec(&format!("{{kubeadm: {{version: v1.30.6, clusterConfiguration: {configuration}, {more}}}}}"), ends)
}

/// The only control plane is replaced, and clients get a load balancer as their endpoint.
fn new_endpoint() -> String {
    let ends = "source: {controlPlane: [a], workers: [w]}\n  target: {controlPlane: [b], workers: [w]}";
    kubeadm("192.0.2.11:6443", "target: {controlPlaneEndpoint: 'api.example.org:6443'}", ends)
}
