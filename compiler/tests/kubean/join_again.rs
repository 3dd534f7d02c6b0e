//! A join that failed is cleared away, and etcd goes on.

use super::site::Site;
use super::{BOTH, IN_PLACE};

const CLEAR: &str = "kubespray_clear_failed_join";
const CLEAR_STACKED: &str = "kubespray_clear_failed_stacked_join";
const CLEARED: &str = "the leftovers of the failed join are removed";
const TAKE_OUT: &str = "kubespray_clear_failed_member";
const SETTINGS: &str = "var/lib/kubelet/config.yaml";
const DATA: &str = "var/lib/etcd/member/snap/db";

/// A machine whose operation has failed, with its member of etcd.
fn failed(operation: &str, cluster: &str, address: &str) -> Site {
    let site = Site::new();
    site.write("operations", &format!("{operation} {cluster} Failed\n"));
    site.write("members", &format!("a1, started, etcd1, https://192.0.2.14:2380, https://192.0.2.14:2379, false\nb2, started, etcd4, https://{address}:2380, https://{address}:2379, false\n"));
    site.write(DATA, "data");
    site.write(SETTINGS, "");
    site.write("etc/kubernetes/manifests/kube-apiserver.yaml", "");
    site
}

fn worker() -> Site {
    failed("new-racks-30-x", "billing", "192.0.2.18")
}

#[test]
fn a_member_that_runs_keeps_its_data_when_the_join_beside_it_is_cleared_away() {
    let site = worker();
    let (is_well, said) = site.run(BOTH, "30-grow-etcd/x", "run", CLEAR);
    assert!(is_well && said.contains(CLEARED), "{said}");
    let (is_well, said) = site.run(BOTH, "30-grow-etcd/x", "run", TAKE_OUT);
    assert!(is_well && said.contains("the member has started, and has its data"), "{said}");
    assert!(site.has(DATA) && !site.has(SETTINGS), "{}", site.read("asked"));
    let asked = site.read("asked");
    assert!(!asked.contains("kubeadm") && !asked.contains("etcdctl") && !asked.contains("stop etcd"), "{asked}");
}

/// There kubespray itself would run `kubeadm reset`.
#[test]
fn a_manifest_alone_is_cleared_away_as_well() {
    let site = worker();
    std::fs::remove_file(site.write(SETTINGS, "")).unwrap();
    let (is_well, said) = site.run(BOTH, "30-grow-etcd/x", "run", CLEAR);
    assert!(is_well && said.contains(CLEARED), "{said}");
    assert!(site.has(DATA) && !site.has("etc/kubernetes/manifests/kube-apiserver.yaml"));
}

/// kubespray as of June 2026 resets a machine after the first failure; the member answers until it is started again.
#[test]
fn a_member_without_its_data_is_taken_out_before_it_counts_for_the_quorum_in_vain() {
    let site = worker();
    std::fs::remove_dir_all(site.write(DATA, "").parent().unwrap()).unwrap();
    let (is_well, said) = site.run(BOTH, "30-grow-etcd/x", "verify", "kubespray_assert_member_data");
    assert!(!is_well && said.contains("expected the data of the etcd member"), "{said}");
    let (is_well, said) = site.run(BOTH, "30-grow-etcd/x", "run", TAKE_OUT);
    assert!(is_well && said.contains("x is not an etcd member"), "{said}");
    assert!(site.read("asked").contains("systemctl stop etcd\netcdctl member remove b2\n"), "{}", site.read("asked"));
}

/// Its member is a pod of the join: without its files it would go on counting.
#[test]
fn a_member_that_is_a_pod_leaves_etcd_before_its_files_go() {
    let site = failed("in-place-68-master-2-add", "centos", "10.6.1.12");
    let step = "68-rebuild-control-plane/master-2/add";
    let (is_well, said) = site.run(IN_PLACE, step, "run", CLEAR_STACKED);
    assert!(is_well && said.contains(CLEARED), "{said}");
    assert!(site.read("asked").starts_with("etcdctl member remove b2\n"), "{}", site.read("asked"));
    assert!(!site.has(DATA) && !site.has(SETTINGS));
    let joined = failed("in-place-68-master-2-add", "centos", "10.6.1.12");
    joined.write("serves", "");
    let (is_well, said) = joined.run(IN_PLACE, step, "run", CLEAR_STACKED);
    assert!(is_well && said.contains("its API server is ready"), "{said}");
    assert!(joined.has(DATA) && joined.read("asked").is_empty());
}

#[test]
fn a_member_that_never_started_is_removed_but_not_while_an_attempt_runs() {
    for (status, is_removed) in [("Failed", true), ("Running", false), ("", false), ("Succeeded", false)] {
        let site = worker();
        site.write("operations", &format!("new-racks-30-x-02 billing {status}\nnew-racks-30-x billing Failed\n"));
        site.write("members", "a1, started, a, https://192.0.2.1:2380, , false\nb2, unstarted, , https://192.0.2.18:2380, , false\n");
        for function in [CLEAR, TAKE_OUT] {
            let (is_well, said) = site.run(BOTH, "30-grow-etcd/x", "run", function);
            assert!(is_well, "{said}");
        }
        assert_eq!([site.has(SETTINGS), site.has(DATA), site.read("members").contains("b2,")], [!is_removed; 3], "{status}");
    }
}
