//! Mistakes about the cluster's DNS: names and labels of what is rolled, whom it goes by, the Service in front.

use crate::kubeadm::compiled::in_order;
use crate::systemd::{MEMBERS, SERVER, at_release, edited, example};

const ROLL: &str = "69-roll-dns/dns";

/// `rolling-update` refuses a controller with the name or the labels of the one that runs.
#[test]
fn name_and_version_differ_from_those_that_run_wherever_they_stand() {
    let plan = example();
    for (file, name) in [("kube2sky", "kube2sky-v10"), ("skydns", "skydns-v10")] {
        let object = &plan.documents(&format!("steps/{ROLL}/{file}.yaml"))[0];
        assert_eq!(object["metadata"]["name"], name);
        let labels = serde_json::json!({"app": file, "version": "v10"});
        for pointer in ["/metadata/labels", "/spec/selector", "/spec/template/metadata/labels"] {
            assert_eq!(object.pointer(pointer), Some(&labels), "{pointer}");
        }
    }
}

/// Published manifests call today's controllers `kube2sky`; after one move they are called `kube2sky-v10`.
#[test]
fn a_controller_that_was_rolled_before_loses_its_old_version() {
    let again = edited(&[
        ("version: v9\n", "version: v10\n"),
        ("nextVersion: v10", "nextVersion: v11"),
        ("kube2sky: {image", "kube2sky: {replicationController: kube2sky-v10, image"),
    ]);
    assert_eq!(again.documents(&format!("steps/{ROLL}/kube2sky.yaml"))[0]["metadata"]["name"], "kube2sky-v11");
    assert!(again.calls(ROLL, "run").contains("skydns_rolling_update default kube2sky-v10 kube2sky.yaml\n"));
}

/// kube2sky knows one member: it must be one of SkyDNS' and one that stays.
#[test]
fn the_one_member_of_kube2sky_is_one_of_skydns_and_stays() {
    let plan = example();
    let arguments = |file: &str| -> Vec<String> {
        let object = &plan.documents(&format!("steps/{ROLL}/{file}.yaml"))[0];
        let list = &object["spec"]["template"]["spec"]["containers"][0]["args"];
        list.as_array().unwrap().iter().map(|argument| argument.as_str().unwrap().to_owned()).collect()
    };
    let [kube2sky, skydns] = ["kube2sky", "skydns"].map(arguments);
    assert_eq!(kube2sky, ["--etcd-server=http://10.17.33.21:4012", "--domain=domeos.local", &format!("--kube_master_url={SERVER}")]);
    let nameservers = "--nameservers=10.2.166.105:53,10.1.34.101:53";
    assert_eq!(skydns, [&format!("--machines={MEMBERS}"), "--domain=domeos.local", "--addr=0.0.0.0:53", nameservers]);
    assert!(MEMBERS.contains(kube2sky[0].trim_start_matches("--etcd-server=")));
}

/// Whatever the order in which a spec lists members, the proof looks for the address that was written.
#[test]
fn the_proof_looks_for_the_very_addresses_that_were_written() {
    let turned = edited(&[
        ("    etcd: [etcd-old-1, etcd-old-2, etcd-old-3]\n\n  target", "    etcd: [etcd-old-1, etcd-old-2, etcd-new-1]\n\n  target"),
        ("    etcd: [etcd-new-1, etcd-new-2, etcd-new-3]", "    etcd: [etcd-new-3, etcd-new-2, etcd-new-1]"),
        ("    etcd-old-3: {address: 10.17.33.33}\n", ""),
        ("        etcd-old-3: domeosEtcd2\n", ""),
        ("at: 30-grow-etcd/etcd-new-1", "at: 30-grow-etcd/etcd-new-3"),
    ]);
    let given = turned.documents(&format!("steps/{ROLL}/kube2sky.yaml"))[0]["spec"]["template"]["spec"]["containers"][0]["args"][0].clone();
    assert_eq!(given, "--etcd-server=http://10.17.33.23:4012");
    assert!(turned.file(&format!("steps/{ROLL}/skydns.yaml")).contains("--machines=http://10.17.33.23:4012,http://10.17.33.22:4012,"));
    in_order(&turned.calls(ROLL, "verify"), &[" --etcd-server etcd-new-3\n", " --machines etcd-new-3,etcd-new-2,etcd-new-1\n"]);
}

/// With the version in its selector the Service would lead to nobody between the two.
#[test]
fn the_service_loses_the_version_before_anything_is_rolled() {
    let plan = example();
    let run =
        ["skydns_back_up default skydns-svc kube2sky skydns\n", "skydns_select_all_versions default skydns-svc\n", "skydns_rolling_update"];
    in_order(&plan.calls(ROLL, "run"), &run);
    let select = plan.function(ROLL, "run", "skydns_select_all_versions");
    in_order(&select, &[r#"patch svc "$2" -p '{"spec":{"selector":{"version":null}}}'"#, "skydns_selected_version", "|| fail"]);
    assert!(plan.calls(ROLL, "verify").ends_with("skydns_assert_endpoints default skydns-svc\n"));
}

/// `kubectl rolling-update` is gone since v1.18: the old controller goes when the new one is ready, and never before.
#[test]
fn a_controller_is_rolled_by_the_words_of_its_release() {
    let old = at_release("v1.17.17").calls(ROLL, "run");
    in_order(&old, &["skydns_rolling_update default kube2sky kube2sky.yaml\n", "skydns_rolling_update default skydns skydns.yaml\n"]);
    let new = at_release("v1.18.0");
    assert!(!new.part(ROLL, "run").contains("rolling-update"));
    for name in ["kube2sky", "skydns"] {
        assert!(new.calls(ROLL, "run").contains(&format!("skydns_replace default {name} {name}.yaml {name}-v10 1\n")));
    }
    in_order(
        &new.function(ROLL, "run", "skydns_replace"),
        &["apply -f", r#"skydns_is_ready "$1" "$4" "$5" || fail"#, r#"skydns_delete "$1" "$2""#],
    );
}

/// The versions that the spec says of what runs are looked at before anything changes.
#[test]
fn the_first_step_proves_image_and_version_of_the_dns_and_that_kubectl_can_roll() {
    let images =
        "skydns_assert_as_specified default v9 kube2sky=pub.domeos.org/domeos/kube2sky:0.4 skydns=pub.domeos.org/domeos/skydns:1.5\n";
    in_order(&example().calls("10-prepare/workstation", "preconditions"), &[images, "skydns_assert_rolling_update v1.2.4\n"]);
}

/// Controllers go back to what was kept, not to what somebody writes down again.
#[test]
fn the_way_back_uses_what_was_kept() {
    let plan = example();
    let restore = ["kube2sky", "skydns"].map(|name| format!("skydns_restore default {name} {name}-v10 app={name},version=v9 1\n"));
    in_order(&plan.calls(ROLL, "rollback"), &[&restore[0], &restore[1], "skydns_restore_selector default skydns-svc\n"]);
    let function = plan.function(ROLL, "rollback", "skydns_restore");
    in_order(&function, &["/rc.$2.yaml", r#"create -f "$backup""#, "skydns_pods_run", r#"skydns_delete "$1" "$3""#]);
}

/// Nobody starts pods before controllers run, and no member leaves before the DNS is told.
#[test]
fn the_dns_is_rolled_between_the_controllers_and_the_first_removal() {
    let plan = example();
    assert!(plan.place("66-start-controllers/master-new") < plan.place(ROLL));
    assert!(plan.place(ROLL) < plan.place("80-swap-etcd/etcd-old-1"));
}
