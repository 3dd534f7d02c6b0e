//! A member that is a pod and stays keeps its manifest; only the list of members and the state change in it.

use super::machine::{Machine, commands, refused};
use crate::kubeadm::compiled::{Compiled, edited};

const STEP: &str = "87-settle-etcd/oldmaster-1";
const TODAY: &str = "oldmaster-1=http://10.200.20.11:2380,oldmaster-2=http://10.200.20.12:2380,oldmaster-3=http://10.200.20.13:2380";
const MEMBERS: &str = "oldmaster-1=http://10.200.20.11:2380,master-2=http://10.200.20.102:2380,master-3=http://10.200.20.103:2380";

/// The first of three members stays, and all are pods.
fn plan() -> Compiled {
    edited(&[
        ("      user: etcd\n", "      runs: {staticPod: {image: \"registry.k8s.io/etcd:3.5.9-0\"}}\n"),
        ("    etcd: [master-1, master-2, master-3]", "    etcd: [oldmaster-1, master-2, master-3]"),
        (
            "    virtualIp: [master-1, master-2, master-3]\n",
            "    virtualIp: [master-1, master-2, master-3]\n  accept:\n    - {risk: etcd-no-tolerance, at: 87-settle-etcd, reason: \"seconds each\"}\n",
        ),
    ])
}

/// What becomes of a manifest.
fn settled(manifest: &str) -> Result<String, std::process::Output> {
    let machine = Machine::new();
    machine.write("var/backups/replank/relocate-masters/etcd.yaml", manifest);
    machine.write("etc/kubernetes/manifests/etcd.yaml", manifest);
    let output = machine.run(&commands(&plan(), STEP, "run", "Write the final member list"));
    assert_eq!(machine.read("etc/kubernetes/manifests/etcd.yaml"), manifest, "the member runs on until the next command");
    if output.status.success() { Ok(machine.read("etc/kubernetes/manifests/.etcd.yaml")) } else { Err(output) }
}

/// As people make them after the pattern of kubeadm's own.
const MANIFEST: &str = "apiVersion: v1
kind: Pod
metadata: {name: etcd, namespace: kube-system}
spec:
  containers:
  - name: etcd
    command:
    - etcd
    - --cert-file=/etc/kubernetes/pki/etcd/server.crt
    - --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt
    - --initial-cluster=LIST
    - --initial-cluster-state=new
    image: registry.k8s.io/etcd:3.5.9-0
  volumes: # on a disk of its own
  - {name: data, hostPath: {path: /mnt/etcd}}
";

#[test]
fn a_manifest_keeps_its_certificates_and_volumes() {
    let expected = MANIFEST.replace("LIST", MEMBERS).replace("state=new", "state=existing");
    assert_eq!(settled(&MANIFEST.replace("LIST", TODAY)).unwrap(), expected);
    assert!(!plan().files.contains_key(&format!("steps/{STEP}/etcd.yaml")), "no manifest made from the spec replaces it");
    let made = plan().file("steps/87-settle-etcd/master-2/etcd.yaml").to_owned();
    assert!(made.contains(&format!("--initial-cluster={MEMBERS}")), "{made}");
}

#[test]
fn what_a_manifest_leaves_to_the_default_is_added() {
    let without = |lines: &[&str]| {
        MANIFEST.lines().filter(|line| !lines.iter().any(|each| line.contains(each))).collect::<Vec<_>>().join("\n") + "\n"
    };
    let added = settled(&without(&["state"]).replace("LIST", TODAY)).unwrap();
    assert_eq!(added, without(&["state"]).replace("LIST", MEMBERS).replace("- etcd\n", "- etcd\n    - --initial-cluster-state=existing\n"));
    let both = format!("- etcd\n    - --initial-cluster-state=existing\n    - --initial-cluster={MEMBERS}\n");
    assert_eq!(settled(&without(&["initial"])).unwrap(), without(&["initial"]).replace("- etcd\n", &both));
}

#[test]
fn a_manifest_that_has_its_list_otherwise_is_left_to_a_person() {
    let inline = "spec: {containers: [{name: etcd, command: [etcd, --name=oldmaster-1]}]}\n";
    refused(&settled(inline).unwrap_err(), ".etcd.yaml with initial-cluster=");
}
