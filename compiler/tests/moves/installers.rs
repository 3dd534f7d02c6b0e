//! New addresses, successors and new roles with kubean. Those of an inventory file are in `kubespray::edits`.

use serde_json::json;

use super::{Spec, ids};

fn subnet() -> Spec {
    Spec::kubean("host", "abc/vw", "abc/vw").moving("abcw").accepting()
}

#[test]
fn the_inventory_has_a_machine_at_its_old_address_then_not_at_all_then_at_the_new_one() {
    let plan = subnet().plan();
    let hosts = |step: &str| plan.file(&format!("steps/68-rebuild-control-plane/{step}/hosts-conf.yaml"));
    assert!(plan.file("steps/10-prepare/inventory/hosts-conf.yaml").contains("10.40.0.12"));
    assert!(!hosts("m-b/remove").contains("m-b:"));
    assert!(hosts("m-b/add").contains("10.41.0.12") && hosts("m-b/add").contains("10.40.0.13") && !hosts("m-b/add").contains("10.40.0.12"));
    assert!(!hosts("m-a/add").contains("10.40.0.1"));
}

#[test]
fn api_servers_get_the_new_address_of_a_member() {
    let plan = subnet().plan();
    assert!(plan.step("68-rebuild-control-plane/m-b/add")["operation"].to_string().contains("upgrade-cluster.yml"));
}

#[test]
fn the_proxies_of_workers_get_each_new_address_before_the_next_control_plane_leaves() {
    let plan = subnet().plan();
    assert!(plan.place("68-rebuild-control-plane/m-c.aside/proxies") < plan.place("68-rebuild-control-plane/m-c/remove"));
    let is_refresh = |id: &str| id.ends_with("/proxies") || id.ends_with("/apply");
    assert!(subnet().codes_after(|steps| steps.retain(|step| !is_refresh(step.id.as_str()))).contains(&"V102"));
}

#[test]
fn a_new_role_needs_no_reinstallation() {
    let plan = Spec::kubean("kubeadm", "abc/vw", "abw/vc").accepting().plan();
    let steps: Vec<_> = ids(&plan).into_iter().filter_map(|id| id.strip_prefix("68-rebuild-control-plane/m-w/")).collect();
    assert_eq!(steps, ["remove", "clean-up", "prepare", "add"]);
}

#[test]
fn only_another_operating_system_is_checked_before_the_removal() {
    let checks = |os| {
        let spec = Spec::kubean("kubeadm", "abc/vw", "abc/vw").with("machines/m-w/os", os).with("machines/m-w/reinstall", json!(true));
        spec.plan().calls("62-rebuild-workers/m-w/remove", "preconditions").contains("kubespray_assert_system")
    };
    assert_eq!([json!("debian-12"), json!({"source": "debian-12", "target": "debian-13"})].map(checks), [false, true]);
}
