//! Proxies, SELinux, and the way from a node to the API.

use std::fs;

use super::names;
use crate::library::Shell;

const NONE_ACCEPTED: &str = "PLAN_ACCEPTED_FINDINGS=''";

#[test]
fn hosts_that_no_proxy_lacks_are_found() {
    let run = |list: &str| {
        let script =
            "unset HTTPS_PROXY NO_PROXY; https_proxy=http://proxy no_proxy=$1; network_check_proxy api.shop.example 10.40.0.11 10.40.1.11";
        Shell::new(NONE_ACCEPTED).run_with(script, &[list])
    };
    for list in ["*", ".example, 10.40.0.0/23", "shop.example,10.40.0.11:6443,10.40.1.11", "*.shop.example,10.0.0.0/8"] {
        run(list).says(0, &[]);
    }
    run("hop.example,10.40.0.0/24").says(97, &["expected no proxy for api.shop.example, 10.40.1.11, found"]);
}

#[test]
fn a_boolean_is_required_only_where_selinux_enforces_and_the_port_needs_it() {
    let run = |mode: &str, state: &str, port: &str| {
        let shell = Shell::new(NONE_ACCEPTED);
        shell.program("getenforce", &format!("echo {mode}"));
        shell.program("getsebool", &format!("echo \"$1 --> {state}\""));
        shell.run(&format!("PLAN_VIP_LOCAL_URL=https://127.0.0.1:{port}; keepalived_check_selinux"))
    };
    run("Enforcing", "off", "6443").says(97, &["setsebool -P keepalived_connect_any on"]);
    for (mode, state, port) in [("Enforcing", "on", "6443"), ("Permissive", "off", "6443"), ("Enforcing", "off", "8443")] {
        run(mode, state, port).says(0, &[]);
    }
}

/// The functions read a worker's files below the directory of the test.
fn route(address: &str, manifest: &str, arguments: &str) -> Vec<String> {
    let shell = Shell::new(&format!("{NONE_ACCEPTED} PLAN_VIP=10.0.0.100 THIS_ADDRESS=10.0.0.21\nresolve_name() {{ echo {address}; }}"));
    fs::create_dir_all(shell.path("kubernetes/manifests")).unwrap();
    fs::write(shell.path("kubernetes/kubelet.conf"), "    server: https://apiserver.cluster.local:6443\n").unwrap();
    fs::write(shell.path("kubernetes/manifests/proxy.yaml"), manifest).unwrap();
    let local = "eval \"$(declare -f kubeadm_assert_route kubeadm_api_host | sed 's|/etc/kubernetes|kubernetes|g')\"";
    names(&shell.run(&format!("{local}; PLAN_MACHINES[b]='10.0.0.12 root@b 22'; kubeadm_assert_route {arguments}")).err)
}

#[test]
fn a_proxy_on_a_worker_stops_a_plan_that_removes_a_control_plane_for_good() {
    assert_eq!(route("10.103.97.2", "args: [--vs, '10.103.97.2:6443']", "b b"), ["problem api-route/a"]);
    assert_eq!(route("127.0.0.1", "", "b b"), ["problem api-route/a"]);
    assert_eq!(route("127.0.0.1", "", "b ''"), [""; 0]);
    assert_eq!(route("10.0.0.100", "10.0.0.100:6443", "b b"), [""; 0]);
}

#[test]
fn a_name_in_dns_may_resolve_to_a_control_plane_until_that_leaves() {
    assert_eq!(route("10.0.0.12", "", "b b"), [""; 0]);
    assert_eq!(route("10.0.0.12", "", "b b now"), ["problem api-route/a"]);
}

#[test]
fn a_kubelet_that_does_not_renew_its_lease_is_named() {
    let settings = "PLAN_FAILED_MACHINES=dead\nwait_until() { \"${@:3}\"; }\nnode_names() { printf '%s\\n' dead lost well; }
kube() { echo x >> calls; printf '%s\\n' 'dead 1' 'deleted 1' 'lost 1' \"well $(wc -l < calls)\"; }";
    Shell::new(settings).run("node_assert_all_report").says(97, &["found none of lost;"]);
}

#[test]
fn the_manifest_of_kube_vip_is_read_in_both_styles() {
    let shell = Shell::new("PLAN_KUBE_VIP_MANIFEST=pod.yaml");
    for env in [
        "env:\n- name: port\n  value: \"1\"\n- name: address\n  value: fd00::1 # own\n",
        "env: [{name: port, value: '1'}, {value: fd00::1, name: address}]",
    ] {
        fs::write(shell.path("pod.yaml"), env).unwrap();
        assert_eq!(shell.run("kube_vip_setting address").out, "fd00::1\n");
    }
}
