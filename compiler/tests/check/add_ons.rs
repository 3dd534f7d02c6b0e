//! Cilium, Longhorn, Ceph and kubespray's variables, from the output of mocks. No test runs these programs.

use super::names;
use crate::library::Shell;

#[test]
fn a_workload_with_the_address_of_an_api_server_that_stops_is_reported() {
    let shell = Shell::new(
        "kube_list() { if [ \"$1\" = configmaps ]; then echo 'ConfigMap/tigera/endpoint a.example.org'
          else printf '%s\\n' 'DaemonSet/k/cilium 127.0.0.1' 'Deployment/k/other 127.0.0.10' 'Deployment/k/plain '; fi; }",
    );
    let expected = ["problem api-address/configmap/tigera/endpoint", "problem api-address/daemonset/k/cilium"];
    assert_eq!(names(&shell.run("references_api_users a").out), expected);
}

#[test]
fn the_interfaces_and_rules_of_cilium_are_removed_and_no_others() {
    let shell = Shell::new("pod_network_interfaces() { printf '%s\\n' cilium_host cni0 cilium_vxlan; }\nip() { echo \"$*\"; }");
    for family in ["iptables", "ip6tables"] {
        shell.program(&format!("{family}-save"), if family == "iptables" { "printf '%s\\n' '-A CILIUM_IN' '-A INPUT'" } else { "" });
        shell.program(&format!("{family}-restore"), "cat");
    }
    assert_eq!(shell.run("k3s_remove_cilium").out, "link delete cilium_host\nlink delete cilium_vxlan\n-A INPUT\n");
}

#[test]
fn a_detached_volume_counts_its_replicas_and_ceph_its_lost_copies() {
    let shell = Shell::new(
        "node_names() { echo a; }\nkube() { printf '%s\\n' longhorn.io/v1beta2 ceph.rook.io/v1; }
        workloads_replicas() { printf '%s\\n' 'Volume|v|lh|detached|3' 'Replica|v|a|' 'Replica|v|gone|' 'Replica|v|a|yesterday'; }
        kube_list() { echo 'CephCluster/rook/ceph 0 0 HEALTH_WARN MON_DISK_LOW PG_DEGRADED'; }",
    );
    let levels = shell.run("workloads_health | cut -d ' ' -f 1,2").out;
    assert_eq!(levels, "cephcluster/rook/ceph 1\ncephcluster/rook/ceph/copies 1\ndetached-volume/lh/v 2\n");
}

#[test]
fn a_disk_that_longhorn_refuses_after_a_reinstallation_stops_the_join() {
    let shell = Shell::new(
        "kube() { if [ \"$1\" = api-versions ]; then echo longhorn.io/v1beta2
          else printf '%s\\n' 'one Ready False DiskFilesystemChanged' 'two Ready True ' 'two Schedulable False DiskPressure'; fi; }",
    );
    assert_eq!(names(&shell.run("node_unready_disks a").out), ["problem longhorn-disk/a/one"]);
}

#[test]
fn a_drain_does_not_wait_for_workloads_that_are_bound_to_the_node() {
    let lines = "rook ReplicaSet rook-ceph-osd-1-5d 5d 1\nshop ReplicaSet db-5d 5d 1\nshop ReplicaSet web-5d 5d 2";
    let ran = Shell::new("PLAN_ACCEPTED_FINDINGS=pinned/shop/db").run_with("node_movable_workloads <<< \"$1\"", &[lines]);
    assert_eq!(ran.out, "shop ReplicaSet web-5d 5d 2\n");
}

#[test]
fn a_new_host_needs_the_host_variables_of_its_model() {
    let shell = Shell::new("PLAN_ACCEPTED_FINDINGS=''\nmodels_entry() { echo b; }\nkubespray_inventory() { echo ./hosts.ini; }");
    let check = |before: &str| names(&shell.run(&format!("mkdir -p host_vars; {before}; kubespray_check_host_variables a")).err);
    assert!(check("printf 'ip: 1\\nansible_user: x\\n' > host_vars/b.yml").is_empty());
    assert_eq!(check("echo 'kubelet_max_pods: 9' >> host_vars/b.yml"), ["problem host-variables/a"]);
    assert!(check("touch host_vars/a").is_empty());
}
