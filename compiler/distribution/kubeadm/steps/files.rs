//! What kubeadm itself puts into `certificatesDir`, by name: others may keep files beside it, a member of etcd above all.
//!
//! Does not know when a file is taken away.

use serde_json::Value;

use crate::distribution::kubeadm::model::Kubeadm;
use crate::model::{EtcdSettings, MachineName};

/// What every node has there.
const AUTHORITY: &str = "ca.crt";
/// What a control plane has besides, with an external etcd (kubeadm v1.16 to v1.38, `cmd/kubeadm/app/phases/certs/certlist.go`).
const OF_A_CONTROL_PLANE: &[&str] = &[
    "ca.key",
    "sa.key",
    "sa.pub",
    "front-proxy-ca.crt",
    "front-proxy-ca.key",
    "apiserver.crt",
    "apiserver.key",
    "apiserver-kubelet-client.crt",
    "apiserver-kubelet-client.key",
    "front-proxy-client.crt",
    "front-proxy-client.key",
];

/// The directory, `/etc/kubernetes/pki` where the cluster's configuration names none.
pub fn directory(kubeadm: &Kubeadm) -> &str {
    kubeadm.configuration.get("certificatesDir").and_then(Value::as_str).unwrap_or("/etc/kubernetes/pki")
}

/// What a machine that is no control plane any more has no use for. What etcd uses is never among it: a member may stay on the machine.
pub fn of_a_control_plane(kubeadm: &Kubeadm, etcd: &EtcdSettings) -> Vec<String> {
    besides_etcd(kubeadm, etcd, OF_A_CONTROL_PLANE)
}

/// What a machine that is no node any more has no use for.
pub fn of_a_node(kubeadm: &Kubeadm, etcd: &EtcdSettings) -> Vec<String> {
    [besides_etcd(kubeadm, etcd, &[AUTHORITY]), of_a_control_plane(kubeadm, etcd)].concat()
}

/// What a control plane with stacked etcd has besides.
pub fn of_a_stacked_member(kubeadm: &Kubeadm) -> Vec<String> {
    let pairs = ["etcd/ca", "etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client"];
    pairs.iter().flat_map(|name| ["crt", "key"].map(|ending| format!("{}/{name}.{ending}", directory(kubeadm)))).collect()
}

/// What a machine has no use for that plays no role any more: etcd's files as well, where they lie in this directory.
pub fn of_nobody(kubeadm: &Kubeadm, etcd: &EtcdSettings, machine: &MachineName) -> Vec<String> {
    let inside = format!("{}/", directory(kubeadm));
    let mut files = of_a_node(kubeadm, etcd);
    files.extend(of_etcd(etcd, machine.as_str()).into_iter().filter(|path| path.starts_with(&inside)));
    files
}

/// With what each API server reaches etcd: kubeadm gives all of them the paths of the cluster's configuration, on whichever machine.
pub fn towards_etcd(kubeadm: &Kubeadm) -> Vec<&str> {
    let path = |field: &str| kubeadm.configuration.pointer(&format!("/etcd/external/{field}")).and_then(Value::as_str);
    ["caFile", "certFile", "keyFile"].into_iter().filter_map(path).filter(|path| !path.is_empty()).collect()
}

/// Paths in the certificate directory, relative to it.
pub fn relative(kubeadm: &Kubeadm, paths: &[String]) -> Vec<String> {
    let inside = format!("{}/", directory(kubeadm));
    paths.iter().filter_map(|path| path.strip_prefix(&inside)).map(str::to_owned).collect()
}

fn besides_etcd(kubeadm: &Kubeadm, etcd: &EtcdSettings, names: &[&str]) -> Vec<String> {
    // A file that is called after its machine has no name that kubeadm gives.
    let theirs = of_etcd(etcd, "");
    let paths = names.iter().map(|name| format!("{}/{name}", directory(kubeadm)));
    paths.filter(|path| !theirs.contains(path)).collect()
}

/// Each once, by name.
fn of_etcd(etcd: &EtcdSettings, machine: &str) -> Vec<String> {
    let Some(files) = etcd.tls.files_of(machine) else { return Vec::new() };
    let mut paths =
        [files.ca, files.certificate, files.key, files.client_certificate, files.client_key].map(|path| path.to_string()).to_vec();
    paths.sort();
    paths.dedup();
    paths
}
