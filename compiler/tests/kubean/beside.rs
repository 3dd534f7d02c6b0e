//! What runs on a machine beside the cluster is not deleted with it.

use super::BOTH;
use super::site::Site;

const STEP: &str = "75-swap-control-plane/e3";
const ASKED: &str = "kubespray_assert_can_reset";

#[test]
fn containers_of_no_pod_and_an_nginx_of_its_own_stop_a_removal() {
    let site = Site::new();
    site.write("containers", "k8s_POD_coredns\n");
    let (is_well, said) = site.run(BOTH, STEP, "preconditions", ASKED);
    assert!(is_well, "{said}");
    site.write("containers", "k8s_POD_coredns\nharbor-db\n");
    let (is_well, said) = site.run(BOTH, STEP, "preconditions", ASKED);
    assert!(!is_well && said.contains("outside Kubernetes, found harbor-db;"), "{said}");
    site.write("containers", "");
    site.write("active", "nginx\n");
    let (is_well, said) = site.run(BOTH, STEP, "preconditions", ASKED);
    assert!(!is_well && said.contains("expected no nginx service"), "{said}");
}
