//! What is asked of a machine before it joins as a node: the plan's own commands, on machines with one thing or another.

use std::os::unix::net::UnixListener;

use super::compiled::{Compiled, changed, of};
use super::machine::Machine;

const DOCKER: &str = "/var/run/docker.sock";
const CONTAINERD: &str = "/var/run/containerd/containerd.sock";

/// A worker joins a cluster of this release.
fn joining(version: &str, schema: &str) -> Compiled {
    let spec = at_release_text(version, schema);
    of(&changed(
        &spec,
        &[("    workers: [master-1, master-2, master-3, node-1, node-2]", "    workers: [master-1, master-2, master-3, node-1]")],
    ))
}

fn at_release_text(version: &str, schema: &str) -> String {
    changed(
        super::compiled::EXAMPLE,
        &[
            ("        version: v1.27.16", &format!("        version: {version}")),
            ("kubernetesVersion: v1.27.16", &format!("kubernetesVersion: {version}")),
            ("kubeadm.k8s.io/v1beta3", &format!("kubeadm.k8s.io/{schema}")),
        ],
    )
}

/// What a machine with these sockets answers, on which one of the runtimes' programs does.
fn asked(plan: &Compiled, version: &str, sockets: &[&str], answers: &str) -> (bool, String) {
    asked_with(plan, version, sockets, answers, |_| {})
}

fn asked_with(plan: &Compiled, version: &str, sockets: &[&str], answers: &str, set_up: impl Fn(&Machine)) -> (bool, String) {
    let machine = Machine::new();
    set_up(&machine);
    let _listeners: Vec<UnixListener> = sockets
        .iter()
        .map(|socket| {
            machine.write(&format!("{socket}.is-beside"), "");
            UnixListener::bind(machine.path(socket)).unwrap()
        })
        .collect();
    machine.program("kubeadm", &format!("echo {version}"));
    machine.program("kubelet", &format!("echo Kubernetes {version}"));
    machine.program("swapon", "exit 0");
    for program in ["docker", "crictl"] {
        machine.program(program, if program == answers { "exit 0" } else { "exit 1" });
    }
    let own = plan.script("10-prepare/node-2", "preconditions", "node-2", "kubeadm_assert_can_be_node");
    let output = machine.run(&own);
    (output.status.success(), String::from_utf8_lossy(&output.stderr).into_owned())
}

/// The socket of docker's CRI belongs to the kubelet, which does not run yet.
#[test]
fn docker_is_asked_itself_where_the_release_knows_it() {
    let old = joining("v1.19.16", "v1beta2");
    assert_eq!(asked(&old, "v1.19.16", &[DOCKER, CONTAINERD], "docker"), (true, String::new()));
    assert_eq!(
        asked(&old, "v1.19.16", &[DOCKER, CONTAINERD], "crictl"),
        (false, "expected a response of docker, found the error above\n".into())
    );
    assert_eq!(asked(&old, "v1.19.16", &[CONTAINERD], "crictl"), (true, String::new()));
    let new = joining("v1.27.16", "v1beta3");
    assert_eq!(asked(&new, "v1.27.16", &[DOCKER, CONTAINERD], "crictl"), (true, String::new()));
    assert!(!asked(&new, "v1.27.16", &[DOCKER, CONTAINERD], "docker").0);
}

/// A disk that was copied brings the other machine's settings along.
#[test]
fn the_kubelet_has_its_own_address_and_name() {
    let plan = joining("v1.27.16", "v1beta3");
    let given = |arguments: &str| {
        asked_with(&plan, "v1.27.16", &[CONTAINERD], "crictl", |machine| {
            machine.write(
                "/etc/sysconfig/kubelet",
                &format!("# KUBELET_EXTRA_ARGS=--node-ip=192.0.2.1\nKUBELET_EXTRA_ARGS=\"{arguments}\"\n"),
            );
            machine.program("ip", "case $* in *'to 10.200.20.22'* | *'to fd00::22'*) echo '2: eth0 inet' ;; esac");
        })
    };
    for right in ["", "--v=2 --node-ip=10.200.20.22", "--node-ip=10.200.20.22,fd00::22 --hostname-override=node-2", "--node-ip=0.0.0.0"] {
        assert_eq!(given(right), (true, String::new()), "{right}");
    }
    let (goes_on, said) = given("--node-ip=10.200.20.21");
    assert!(!goes_on && said.contains("an address of node-2, found --node-ip=10.200.20.21"), "{said}");
    let (goes_on, said) = given("--hostname-override=node-1");
    assert!(!goes_on && said.contains("the node name node-2, found --hostname-override=node-1"), "{said}");
}

#[test]
fn a_name_of_the_api_leads_to_the_virtual_ip_on_who_joins() {
    let plan = of(&changed(
        super::compiled::EXAMPLE,
        &[
            ("controlPlaneEndpoint: 10.200.20.241:443", "controlPlaneEndpoint: lb.kubesphere.local:443"),
            ("    workers: [master-1, master-2, master-3, node-1, node-2]", "    workers: [master-1, master-2, master-3, node-1]"),
        ],
    ));
    let own = plan.script("10-prepare/node-2", "preconditions", "node-2", "assert_resolves");
    let answer = |getent: &str| {
        let machine = Machine::new();
        machine.program("getent", getent);
        let output = machine.run(&own);
        (output.status.success(), String::from_utf8_lossy(&output.stderr).into_owned())
    };
    assert_eq!(answer("echo '10.200.20.241   STREAM lb.kubesphere.local'"), (true, String::new()));
    assert_eq!(answer("exit 2"), (false, "expected lb.kubesphere.local to resolve to 10.200.20.241, found no address\n".into()));
    assert!(!answer("echo '10.200.20.24   STREAM lb.kubesphere.local'").0);
    assert!(!joining("v1.27.16", "v1beta3").all_calls().contains("assert_resolves 10.200.20.241"));
}
