//! A lost quorum, a node that has dropped out, and a new load balancer.

use replank::continuation::{Interrupted, Progress};

use super::site::Site;
use super::{INVENTORY, compiled, outcome, source, spec};

const BALANCER: &str = "        loadBalancer: {address: 10.0.0.5, port: 8443, replaces: proxies}\n  policy:";

fn ids(site: &Site, phase: &str) -> Vec<String> {
    site.plan.steps.iter().filter_map(|step| Some(step.id.strip_prefix(phase)?.to_owned())).collect()
}

#[test]
fn the_plan_after_a_recovery_removes_the_lost_nodes_without_a_playbook() {
    for deployment in ["kubeadm", "host"] {
        let spec = spec("m1 m2 m3", "w1 w3").replace("etcdDeployment: kubeadm", &format!("etcdDeployment: {deployment}"));
        let (plan, file) = (Site::new(&spec, INVENTORY.as_bytes()).plan, source(&spec, INVENTORY.as_bytes()));
        assert_eq!(plan.setting("PLAN_RECOVERY"), Some(if deployment == "host" { "recovery_service" } else { "recovery_pod" }));
        let progress = Progress::after(&plan, 2, &Default::default()).recovered("lost m1\nlost m2\nmember m3\n");
        let rest = Interrupted::read(&file, &plan, 2).ok().unwrap().resume(&progress, &[]).unwrap();
        let accept = |step| format!("    - {{risk: api-outage, at: {step}/inventory, reason: One is left.}}\n");
        let accepted = ["25-recover-failed", "85-settle-control-plane"].map(accept).concat();
        let site = Site::new(&format!("{}  accept:\n{accepted}", rest.continuation.spec.text()), INVENTORY.as_bytes());
        let steps = ["m1.fence", "m1.aside/workstation", "m1", "m1.bootstrap", "m2.fence", "m2", "inventory", "bootstrap"];
        assert_eq!(ids(&site, "25-recover-failed/"), steps);
        site.call("10-prepare/inventory", "kubespray_apply_inventory").unwrap();
        let hosts = site.read("hosts");
        assert!(!hosts.contains("m1 ") && !hosts.contains("m2 ") && hosts.contains("m3 "), "{hosts}");
    }
}

#[test]
fn a_worker_that_has_dropped_out_gets_its_lines_of_the_inventory_again() {
    let spec = spec("m1 m2 m3", "w1 w2").replace("10.0.2.1}", "10.0.2.1, state: failed, leftovers: remove}");
    let inventory = INVENTORY.replace("ip=10.0.2.1", "ip=10.0.2.1 rack=a");
    let site = Site::new(&spec, inventory.as_bytes());
    assert_eq!(ids(&site, "25-recover-failed/"), ["w1.fence", "w1", "w1/clean-up", "w1/prepare", "w1/add"]);
    site.call("10-prepare/inventory", "kubespray_apply_inventory").unwrap();
    assert!(!site.read("hosts").contains("w1"));
    site.call("25-recover-failed/w1/add", "kubespray_apply_inventory").unwrap();
    assert_eq!(site.read("hosts"), inventory);
}

#[test]
fn an_etcd_member_that_has_dropped_out_is_refused() {
    let spec = spec("m1 m2 m3", "w1 w2").replace("10.0.1.2}", "10.0.1.2, state: failed, leftovers: remove}");
    assert!(outcome(&spec, INVENTORY.as_bytes()).err().unwrap().contains("M213"));
}

#[test]
fn all_clients_get_a_new_load_balancer_before_the_first_playbook() {
    for (replaces, from) in [("proxies", "10.0.1.1:6443"), ("\"lb.example.org:443\"", "lb.example.org:443")] {
        let spec = spec("m1 m2 m3", "w1 w3").replace("  policy:", &BALANCER.replace("proxies", replaces));
        let site = Site::new(&spec, INVENTORY.as_bytes());
        let steps = "m1.certificate m2.certificate m3.certificate cluster.enter/load-balancer cluster m1 m2 m3 w1 w2 service-proxies workstation inventory";
        let phase = site.plan.steps.iter().find_map(|step| step.id.strip_suffix("m1.certificate")).unwrap();
        assert_eq!(ids(&site, phase).join(" "), steps);
        let of_worker = site.plan.requirements.iter().filter(|needs| needs.machines.iter().any(|name| name == "w1"));
        assert!(of_worker.flat_map(|needs| &needs.programs).all(|program| program.name != "kubectl"), "kubespray installs none there");
        let change = site.plan.changes.as_ref().unwrap().endpoint.as_ref().unwrap();
        assert_eq!((change.from.as_str(), change.to.as_str()), (from, "10.0.0.5:8443"));
    }
}

#[test]
fn a_load_balancer_replaces_only_proxies_or_another_address() {
    for replaces in ["10.0.0.5:8443", "localhost:6443", "https://10.0.0.4", "10.0.4", "proxy"] {
        let spec = spec("m1 m2 m3", "w1 w2").replace("  policy:", &BALANCER.replace("proxies", &format!("\"{replaces}\"")));
        assert!(outcome(&spec, INVENTORY.as_bytes()).err().unwrap().contains("M616"), "{replaces}");
    }
    let spec = spec("m1 m2 m3", "w1 w2").replace("  policy:", BALANCER).replace("target: {", "target: {joinAddress: m1, ");
    assert!(outcome(&spec, INVENTORY.as_bytes()).err().unwrap().contains("M616"));
}

#[test]
fn the_spec_for_the_rest_has_replaces_until_all_clients_use_the_load_balancer() {
    let spec = spec("m1 m2 m3", "w1 w3").replace("  policy:", BALANCER);
    let (plan, file) = (Site::new(&spec, INVENTORY.as_bytes()).plan, source(&spec, INVENTORY.as_bytes()));
    let last = plan.steps.iter().position(|step| step.id.ends_with("endpoint/workstation")).unwrap();
    for index in 0..=last {
        let rest = Interrupted::read(&file, &plan, index).and_then(|interrupted| interrupted.after(index)).unwrap();
        assert_eq!(rest.spec.text().contains("replaces"), index < last, "{}", plan.steps[index].id);
        assert!(index < last || rest.spec.text().contains("unsettled: true"));
        compiled(rest.spec.text(), INVENTORY.as_bytes());
    }
}
