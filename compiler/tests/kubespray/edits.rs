//! The lines that a plan changes in an inventory, and those that it leaves.

use std::os::unix::fs::PermissionsExt;

use super::layouts::{RANGES, YAML};
use super::site::Site;
use super::{INVENTORY, spec};

const MASTERS: &str = "m1 m2 m3";

fn edited(control_planes: &str, workers: &str, inventory: &str) -> String {
    String::from_utf8(Site::new(&spec(control_planes, workers), inventory.as_bytes()).edited()).unwrap()
}

#[test]
fn a_removed_host_takes_its_variables_and_its_other_groups_along_and_nothing_else() {
    let own = "        w1:\n            ansible_host: 10.0.2.1\n\n            node_labels:\n                # For the database.\n                disk: ssd\n";
    assert_eq!(edited(MASTERS, "w2", YAML), YAML.replace(own, "").replace("                w1:\n", ""));
}

#[test]
fn a_new_host_is_written_like_the_others() {
    let expected = YAML
        .replace("192.0.2.1\n", "192.0.2.1\n        w3:\n            ansible_host: 10.0.2.3\n            ip: 10.0.2.3\n")
        .replace("                w2:\n", "                w2:\n                w3:\n");
    assert_eq!(edited(MASTERS, "w1 w2 w3", YAML), expected);
}

#[test]
fn a_new_host_gets_the_variables_that_all_others_have() {
    let common = " ansible_become=true ansible_ssh_common_args='-o ProxyJump=gate' key_file=~/.ssh/id forks=5 ip=";
    let last = edited(MASTERS, "w1 w2 w3", &INVENTORY.replace(" ip=", common)).lines().last().unwrap().to_owned();
    let copied = r#"ansible_become=true ansible_ssh_common_args='"-o ProxyJump=gate"' key_file=~/.ssh/id forks=5"#;
    assert_eq!(last, format!("w3 ansible_host=10.0.2.3 ip=10.0.2.3 {copied}"));
}

#[test]
fn a_replacement_gets_the_groups_and_variables_of_the_replaced_host() {
    let inventory = INVENTORY.replace("ip=10.0.2.1", "ip=10.0.2.1 kubelet_max_pods=200") + "\n[site_a]\nm1\nw1\n\n[site_b]\nw2\n";
    let found = edited(MASTERS, "w2 w3", &inventory);
    assert!(found.ends_with("w3 ansible_host=10.0.2.3 ip=10.0.2.3 kubelet_max_pods=200\n\n[site_a]\nm1\nw3\n\n[site_b]\nw2\n"), "{found}");
}

#[test]
fn a_new_member_gets_an_unused_name_where_members_have_fixed_ones() {
    let named = INVENTORY.replace("ip=10.0.1.1", "ip=10.0.1.1 etcd_member_name=etcd7");
    assert!(edited("m2 m3 m4", "w1 w2", &named).contains("\nm4 ansible_host=10.0.1.4 ip=10.0.1.4 etcd_member_name=etcd8\n"));
    assert!(!edited("m2 m3 m4", "w1 w2", INVENTORY).contains("etcd_member_name"));
}

#[test]
fn a_name_may_have_dots_and_the_words_of_a_secret() {
    let spec =
        spec(MASTERS, "w1 w2 w3").replace("w3", "secrets-1.example.org").replace("[--become]", "[-e, kube_encrypt_secret_data=true]");
    let found = String::from_utf8(Site::new(&spec, YAML.as_bytes()).edited()).unwrap();
    assert!(found.contains("                w2:\n                secrets-1.example.org:\n"), "{found}");
}

#[test]
fn only_the_range_that_loses_a_host_is_written_out() {
    assert_eq!(edited(MASTERS, "w2", RANGES), RANGES.replace("w[1:2]", "w2"));
}

#[test]
fn a_host_that_is_listed_in_advance_is_taken_out_until_it_joins() {
    let listed = format!("{INVENTORY}w3 ip=10.0.2.3 zone=b\n\n[gpu]\nw3\n");
    let site = Site::new(&spec(MASTERS, "w1 w2 w3"), listed.as_bytes());
    site.call("10-prepare/inventory", "kubespray_apply_inventory").unwrap();
    assert_eq!(site.read("hosts"), format!("{INVENTORY}\n[gpu]\n"));
    site.call("60-add-workers/w3", "kubespray_apply_inventory").unwrap();
    assert_eq!(site.read("hosts"), listed);
}

#[test]
fn the_first_worker_of_a_group_without_hosts_is_added_below_its_key() {
    let hosts = "kube_control_plane:\n  hosts:\n    m1:\n    m2:\n    m3:\netcd:\n  children:\n    kube_control_plane:\n";
    let inventory = format!("{hosts}kube_node:\n  children:\n    kube_control_plane:\n  hosts: {{}}  # none\n");
    let spec = spec(MASTERS, "w1 w2").replacen("workers: [w1, w2]", "workers: []", 1);
    let found = String::from_utf8(Site::new(&spec, inventory.as_bytes()).edited()).unwrap();
    assert!(found.contains("  hosts:  # none\n    w1:\n      ansible_host: 10.0.2.1\n      ip: 10.0.2.1\n    w2:\n"), "{found}");
}

#[test]
fn a_control_plane_stays_in_or_out_of_the_nodes() {
    let mixed = format!("{INVENTORY}m2\n");
    assert!(edited("m2 m3 m4", "w1 w2", &mixed).ends_with("ip=10.0.2.2\nm2\n"));
    assert!(edited("m2 m3 m4", "w1 w2", &format!("{INVENTORY}m1\nm2\nm3\n")).ends_with("ip=10.0.2.2\nm2\nm3\nm4\n"));
}

#[test]
fn a_machine_that_returns_with_another_role_takes_its_variables_along() {
    let [m1, w1] = ["m1 ansible_host=10.0.1.1 ip=10.0.1.1\n", "w1 ansible_host=10.0.2.1 ip=10.0.2.1\n"];
    let rest = INVENTORY.replace(m1, "").replace(w1, "");
    assert_eq!(edited("m2 m3 w1*", "w2 m1*", INVENTORY), rest.replace("\n[etcd", &format!("{w1}\n[etcd")) + m1);
}

#[test]
fn an_edit_can_be_repeated_and_rolled_back_and_keeps_a_link_and_the_mode() {
    let site = Site::new(&spec("m2 m3 m4", "w1 w2"), INVENTORY.as_bytes());
    site.link_inventory("git/hosts.ini");
    std::fs::set_permissions(site.path("git/hosts.ini"), std::fs::Permissions::from_mode(0o640)).unwrap();
    let steps = site.steps_that_edit();
    let reorders = steps.iter().position(|step| step.ends_with(".aside/inventory")).unwrap();
    steps[..reorders].iter().for_each(|step| drop(site.call(step, "kubespray_apply_inventory").unwrap()));
    let before = site.read("hosts");
    for _ in 0..2 {
        site.call(&steps[reorders], "kubespray_apply_inventory").unwrap();
        assert!(site.read("git/hosts.ini").starts_with("[kube_control_plane]\nm2 "));
    }
    for _ in 0..2 {
        site.call(&steps[reorders], "kubespray_restore_inventory").unwrap();
        assert_eq!(site.read("git/hosts.ini"), before);
    }
    assert!(site.path("hosts").is_symlink());
    assert_eq!(std::fs::metadata(site.path("hosts")).unwrap().permissions().mode() & 0o777, 0o640);
    assert_eq!(std::fs::read_dir(site.path("git")).unwrap().count(), 1);
}

#[test]
fn an_inventory_that_was_edited_by_hand_stops_the_step_and_stays_as_it_is() {
    let site = Site::new(&spec(MASTERS, "w1 w2 w3"), INVENTORY.as_bytes());
    let changed = format!("{INVENTORY}w7\n");
    site.write("hosts", &changed);
    let calls = [("10-prepare/workstation", "kubespray_assert_original"), ("60-add-workers/w3", "kubespray_assert_idle")];
    for (step, function) in
        calls.into_iter().chain(["kubespray_apply_inventory", "kubespray_operate"].map(|name| ("60-add-workers/w3", name)))
    {
        assert!(site.call(step, function).unwrap_err().contains("expected the inventory as the plan has it at this step"), "{function}");
    }
    assert_eq!(site.read("hosts"), changed);
}

fn moved(inventory: &str) -> String {
    let both = |spec: String, old: &str| spec.replace(&format!("address: {old}"), &format!("address: {{source: {old}, target: 1{old}}}"));
    let spec = ["10.0.1.1", "10.0.2.1"].into_iter().fold(spec(MASTERS, "w1 w2"), both);
    String::from_utf8(Site::new(&spec, inventory.as_bytes()).edited()).unwrap()
}

#[test]
fn a_host_with_a_new_address_keeps_its_lines_and_its_place() {
    for inventory in [INVENTORY, YAML] {
        assert_eq!(moved(inventory), inventory.replace("10.0.1.1", "110.0.1.1").replace("10.0.2.1", "110.0.2.1"));
    }
}

#[test]
fn only_the_whole_old_address_on_the_lines_of_its_host_is_replaced() {
    let with = |own: &str| INVENTORY.replace("ip=10.0.2.2", "ip=10.0.2.2 nfs=10.0.2.1").replace("=10.0.2.1 ip=10.0.2.1", own);
    let found = moved(&with("=10.0.2.1 proxy=http://10.0.2.1:3128 gateway=10.0.2.10"));
    assert_eq!(found, with("=110.0.2.1 proxy=http://110.0.2.1:3128 gateway=10.0.2.10").replace("10.0.1.1", "110.0.1.1"));
}
