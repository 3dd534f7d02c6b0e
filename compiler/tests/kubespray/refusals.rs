//! What is refused in the section `kubespray` and in its inventory.

use replank::pipeline::{self, Refusal};
use replank::source::SourceFile;

use super::{INVENTORY, compiled, outcome, source, spec, with_release};

fn one_worker() -> String {
    spec("m1 m2 m3", "w1 w3")
}

fn refusal(spec: &str, inventory: &str) -> String {
    outcome(spec, inventory.as_bytes()).err().unwrap_or_else(|| panic!("a plan for\n{spec}{inventory}"))
}

fn with_arguments(arguments: &str) -> String {
    one_worker().replace("[--become]", arguments)
}

#[test]
fn the_gallery_has_each_code_of_a_checkout() {
    let cases = [
        ("M632-inventory-unreadable", one_worker(), "plugin: gcp_compute\n".to_owned()),
        ("M633-inventory-differs-from-source", one_worker(), INVENTORY.replace("w2 ", "w7 ")),
        ("M634-old-group-without-order", spec("m2 m3 m4", "w1 w2"), INVENTORY.replace("kube_control_plane", "kube-master")),
        ("M635-argument-not-free", with_arguments("[-b, --ask-vault-pass]"), INVENTORY.to_owned()),
        ("V213-installer-release-unknown", with_release(&one_worker(), 32, 0), INVENTORY.to_owned()),
        (
            "L113-inventory-not-editable",
            spec("m1 m2 m3", "w1 w2 w3"),
            INVENTORY.replace("[kube_node]", "[kube_node:children]\na\nb\n[a]").replace("w2 ", "[b]\nw2 "),
        ),
    ];
    for (name, spec, inventory) in cases {
        let shown = refusal(&spec, &inventory);
        assert_eq!(shown.matches("error[").collect::<Vec<_>>().len(), 1, "{shown}");
        assert!(shown.contains(&format!("error[{}]", &name[..4])), "{shown}");
        insta::with_settings!({ snapshot_path => "../../../snapshots/diagnostics", prepend_module_to_snapshot => false, omit_expression => true }, {
            insta::assert_snapshot!(name, shown);
        });
    }
}

#[test]
fn a_file_that_is_no_static_inventory_is_named_for_what_it_is() {
    for (inventory, found) in [
        ("#!/usr/bin/env python3\n", "found a script"),
        ("$ANSIBLE_VAULT;1.1;AES256\n6162\n", "found a file of Ansible Vault"),
        ("{\"all\": {}}", "found JSON"),
        ("[\0a\0l\0l\0]\0", "found UTF-16"),
        ("[all]\rm1\r", "found a CR"),
        ("", "found none"),
        ("[all]\nm1 ip\n", "hosts:2: expected `name=value`"),
    ] {
        let shown = refusal(&one_worker(), inventory);
        assert!(shown.contains("M632") && shown.contains(found), "{shown}");
    }
    let Err(Refusal::Spec(findings)) = pipeline::judge(&SourceFile::new("-", one_worker())) else { panic!("a plan without an inventory") };
    assert_eq!(findings.iter().map(|finding| finding.code.name()).collect::<Vec<_>>(), ["M632"]);
}

#[test]
fn an_inventory_with_another_order_or_group_is_an_error_of_the_spec() {
    let reordered = INVENTORY.replace("m1 ansible_host=10.0.1.1 ip=10.0.1.1\n", "").replace("\n[etcd", "m1\n[etcd");
    for (inventory, found) in [
        (reordered, "found [m2, m3, m1]"),
        (INVENTORY.replace("[etcd:children]\nkube_control_plane", "[etcd]"), "expected the group `etcd` to be [m1, m2, m3]"),
    ] {
        assert!(refusal(&one_worker(), &inventory).contains(found), "{found}");
        assert!(matches!(pipeline::judge(&source(&one_worker(), inventory.as_bytes())), Err(Refusal::Spec(_))));
    }
}

#[test]
fn the_old_group_names_work_where_their_order_does() {
    let old = INVENTORY.replace("kube_control_plane", "kube-master").replace("kube_node", "kube-node");
    let login = |spec: &str| compiled(spec, old.as_bytes()).tree.files["steps/10-prepare/inventory/login.yaml"].clone();
    assert!(login(&one_worker()).contains("hosts: kube-master,etcd,kube-node\n"));
    assert!(login(&with_release(&spec("m2 m3 m4", "w1 w2"), 26, 1)).contains("kube-master"));
}

#[test]
fn an_edit_that_would_change_more_than_intended_is_refused() {
    let flow = "kube_control_plane: &m {hosts: {m1: , m2: , m3: }}\netcd: *m\nkube_node: {hosts: {w1: , w2: }}\n";
    let password = INVENTORY.replace(" ip=", " ansible_password=hunter2 ip=");
    let listed = format!("{INVENTORY}[k8s_cluster]\nm[1:3]\nw[1:2]\n");
    for inventory in [flow, &password, &listed] {
        let shown = refusal(&spec("m1 m2 m3", "w1 w2 w3"), inventory);
        assert!(shown.contains("L113") && !shown.contains("hunter2"), "{shown}");
    }
    compiled(&one_worker(), format!("{password}w3 ansible_password=hunter2\n").as_bytes());
}

#[test]
fn arguments_that_select_prompt_or_contain_a_secret_are_refused() {
    for (arguments, found) in [
        ("[--limit, w1]", "found `--limit`"),
        ("[-lw1]", "found `-l`"),
        ("[--check]", "found `--check`"),
        ("[--skip-tags=multus]", "under `skipTags`"),
        ("['-b -v']", "expected `-b` alone"),
        ("['-e a=b']", "found a space"),
        ("[reset.yml]", "expected an option, found `reset.yml`"),
        ("[--user]", "expected a value after `--user`"),
        ("[--vault-id, prod@prompt]", "found `prompt`"),
        ("[-e, 'a=b node=w2']", "found `node`"),
        ("['--extra-vars={\"kube_version\": \"1.35.0\"}']", "found `kube_version`"),
        ("[-e, ansible_become_pass=hunter2]", "M620"),
        ("['--extra-vars={\"db_password\": \"hunter2\"}']", "M620"),
    ] {
        let shown = refusal(&with_arguments(arguments), INVENTORY);
        assert!(shown.contains(found) && shown.matches("error[").count() == 1 && !shown.contains("hunter2"), "{shown}");
    }
}

#[test]
fn a_later_release_is_a_risk_that_can_be_accepted() {
    let accepted = "  accept: [{risk: unknown-release, at: 10-prepare/inventory, reason: tried on the test cluster}]\n";
    assert_eq!(compiled(&(with_release(&one_worker(), 32, 1) + accepted), INVENTORY.as_bytes()).ledger.accepted.len(), 1);
    compiled(&with_release(&one_worker(), 31, 9), INVENTORY.as_bytes());
}

#[test]
fn a_release_is_refused_where_it_cannot_do_the_move() {
    let centos = one_worker().replace("  source: {", "  source: {os: centos-7.9, ");
    for (spec, code) in [
        (with_release(&one_worker(), 16, 0), "M630"),
        (one_worker().replace("v1.34.3", "v1.32.3"), "M604"),
        (centos, "M607"),
        (one_worker().replace("        arguments:", "        kubeVip: true\n        arguments:"), "M617"),
    ] {
        assert!(refusal(&spec, INVENTORY).contains(&format!("error[{code}]")), "{code}");
    }
}
