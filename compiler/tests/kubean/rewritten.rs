//! What kubespray writes anew is compared before anything changes: the cluster's DNS, and containerd's registries and runtimes.

use serde_json::json;

use super::BOTH;
use super::site::Site;
use crate::kubeadm::compiled::{changed, of};

const STEP: &str = "10-prepare/inventory";
const DNS: &str = "dns_assert_as_applied";
const CONTAINERD: &str = "containerd_assert_settings_kept";
const USUAL: &str = ".:53 {\n  forward . /etc/resolv.conf\n}";

/// The answer to the question about the DNS, where `live` stands today and kubespray has applied `applied`.
fn asked(live: &str, applied: Option<&str>) -> (bool, String) {
    let site = Site::new();
    let annotation = applied.map_or(String::new(), |text| json!({"kind": "ConfigMap", "data": {"Corefile": text}}).to_string());
    site.write("coredns.json", &json!({"live": live, "applied": annotation}).to_string());
    site.run(BOTH, STEP, "preconditions", DNS)
}

#[test]
fn a_domain_that_somebody_added_to_the_dns_stops_the_plan_before_anything_changes() {
    let (is_well, said) = asked(USUAL, Some(USUAL));
    assert!(is_well, "{said}");
    let more = format!("{USUAL}\ncorp.example:53 {{\n  forward . 10.0.0.9\n}}");
    let (is_well, said) = asked(&more, Some(USUAL));
    assert!(!is_well && said.contains("ConfigMap coredns") && said.contains("> corp.example:53 {"), "{said}");
    let (is_well, said) = asked(USUAL, None);
    assert!(!is_well && said.contains("> .:53 {"), "nobody knows who wrote it: {said}");
}

/// The answer to the question about containerd, where a machine is configured so.
fn configured(lines: &str) -> (bool, String) {
    let site = Site::new();
    site.write("etc/containerd/config.toml", lines);
    site.run(BOTH, STEP, "preconditions", CONTAINERD)
}

const CRI: &str = "plugins.\"io.containerd.grpc.v1.cri\"";

#[test]
fn a_registry_or_runtime_that_the_variables_do_not_have_stops_the_plan() {
    let own = format!(
        "[{CRI}.containerd.runtimes.runc.options]\n[{CRI}.registry.mirrors.\"docker.io\"]\n  endpoint = [\"https://registry-1.docker.io\"]\n\
         [{CRI}.registry.mirrors.\"quay.io\"]\n  endpoint = [\"http://10.0.0.5:5000\"]\n# endpoint = [\"http://old.example\"]\n"
    );
    let (is_well, said) = configured(&own);
    assert!(is_well && said.is_empty(), "{said}");
    for (line, name) in [
        ("  endpoint = [\"https://registry-1.docker.io\", \"http://mirror.example:5000/v2\"]\n".to_owned(), "mirror.example on "),
        (format!("[{CRI}.registry.configs.\"harbor.example:443\".auth]\n"), "harbor.example on "),
        (format!("[{CRI}.containerd.runtimes.nvidia]\n"), "nvidia on "),
    ] {
        let (is_well, said) = configured(&format!("{own}{line}"));
        assert!(!is_well && said.contains(name), "{name}: {said}");
    }
}

#[test]
fn what_no_step_writes_anew_is_not_asked_about() {
    let commands = |spec: &str| of(spec).calls(STEP, "preconditions");
    assert!(commands(BOTH).contains("dns_assert_as_applied coredns nodelocaldns\n"));
    let skipped = changed(BOTH, &[("        operationsLimit: 50\n", "        operationsLimit: 50\n        skipTags: [coredns]\n")]);
    assert!(!commands(&skipped).contains(DNS) && commands(&skipped).contains(CONTAINERD));
    let with_docker = changed(BOTH, &[("container_manager: containerd", "container_manager: docker")]);
    assert!(commands(&with_docker).contains(DNS) && !commands(&with_docker).contains(CONTAINERD));
    // One more worker: `scale.yml` is kept to it.
    let worker = changed(
        BOTH,
        &[
            ("workers: [w, x], etcd: [e1, e2, x]", "workers: [w, x], etcd: [e1, e2, e3]"),
            ("    - {risk: etcd-no-tolerance, at: 30-grow-etcd/x, reason: agreed}\n", ""),
            ("    - {risk: etcd-restart, at: 30-grow-etcd/x, reason: agreed}\n", ""),
            ("  accept:\n", ""),
        ],
    );
    assert!(!commands(&worker).contains(DNS) && !commands(&worker).contains(CONTAINERD));
}
