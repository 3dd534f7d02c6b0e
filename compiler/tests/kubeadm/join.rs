//! A machine joins with the container runtime that its crictl is set up for, and finds the authority where its kubelet looks.

use std::os::unix::net::UnixListener;

use super::compiled::edited;
use super::machine::Machine;
use super::schemas::complaints;

const JOIN: &str = "/etc/kubernetes/replank/join.yaml";
const SOCKET: &str = "/var/run/cri-dockerd.sock";

/// What kubeadm was given on a machine with these sockets.
fn given(sockets: &[&str], key: &str) -> serde_json::Value {
    let fresh = edited(&[
        ("      kubeadm:\n", &format!("      kubeadm:\n        {key}\n")),
        ("    workers: [master-1, master-2, master-3, node-1, node-2]", "    workers: [master-1, master-2, master-3, node-1]"),
        ("certificatesDir: /etc/kubernetes/pki", "certificatesDir: /etc/kubernetes/ssl"),
    ]);
    let machine = Machine::new();
    let _listeners: Vec<UnixListener> = sockets
        .iter()
        .map(|socket| {
            machine.write(&format!("{socket}.is-beside"), "");
            UnixListener::bind(machine.path(socket)).unwrap()
        })
        .collect();
    machine.program("ssh", "for last; do :; done\nexec bash -c \"$last\"");
    // The folder is also the control plane, whose certificate the clean-up of the joining machine removes.
    let token =
        "mkdir -p \"$root/etc/kubernetes/ssl\"; echo certificate > \"$root/etc/kubernetes/ssl/ca.crt\"; echo abcdef.0123456789abcdef";
    machine.program("kubeadm", &format!("case $1 in token) {token} ;; join) cat \"$3\" > \"$root/given\" ;; *) exit 1 ;; esac"));
    machine.write("/etc/crictl.yaml", &format!("runtime-endpoint: \"unix://{SOCKET}\"\ntimeout: 10\n"));
    machine.write(JOIN, fresh.file("steps/60-add-workers/node-2/join.yaml"));
    let join = fresh.script("60-add-workers/node-2", "run", "workstation", "kubeadm_join");
    // Twice: a join that was interrupted is done again.
    for _ in 0..2 {
        machine.done(&join);
    }
    assert_eq!(complaints("v1.27.16", &machine.read("/given")), Vec::<String>::new());
    serde_yaml::from_str(&machine.read("/given")).unwrap()
}

#[test]
fn a_machine_with_several_container_runtimes_joins_with_the_one_of_its_crictl() {
    let given = given(&["/var/run/containerd/containerd.sock", SOCKET], "");
    assert!(given["nodeRegistration"]["criSocket"].as_str().unwrap().ends_with(SOCKET), "{given}");
    assert_eq!(given["nodeRegistration"]["name"], "node-2");
}

#[test]
fn of_one_container_runtime_kubeadm_is_told_nothing() {
    let given = given(&["/var/run/containerd/containerd.sock"], "");
    assert_eq!(given["nodeRegistration"].get("criSocket"), None);
    assert_eq!(given["caCertPath"], "/etc/kubernetes/ssl/ca.crt");
}

#[test]
fn the_socket_of_the_spec_goes_before_that_of_crictl() {
    let given = given(&["/var/run/crio/crio.sock", SOCKET], "criSocket: /var/run/crio/crio.sock");
    assert!(given["nodeRegistration"]["criSocket"].as_str().unwrap().ends_with("/crio.sock"), "{given}");
}
