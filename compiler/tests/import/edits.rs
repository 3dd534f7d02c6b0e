//! `--replace`, `--add`, `--remove` and `--failed`.

use replank::import::{self, DraftError, Edit, NewMachine, Role};
use serde_json::json;

use super::{Files, assert_asks, assert_has_plan, replace, spec_of};

fn add(roles: &[Role], name: &str, address: &str) -> Edit {
    Edit::Add { roles: roles.to_vec(), new: NewMachine { name: name.to_owned(), address: address.parse().unwrap() } }
}

#[test]
fn without_an_edit_the_target_is_the_source() {
    let spec = Files::of(&["kubeadm/"]).spec();
    assert_eq!(spec["source"], spec["target"]);
}

#[test]
fn a_new_control_plane_gets_the_roles_that_all_control_planes_have() {
    let edits = [add(&[Role::ControlPlane], "cp-4", "10.1.0.14"), add(&[Role::ControlPlane], "cp-5", "10.1.0.15")];
    let draft = Files::of(&["kubeadm/"]).draft(&edits);
    assert_has_plan(&draft.text);
    assert_eq!(spec_of(&draft)["target"]["virtualIp"], json!(["cp-2", "cp-1", "cp-3", "cp-4", "cp-5"]));
    let target = spec_of(&Files::of(&["external/"]).draft(&[add(&[Role::ControlPlane], "s-3", "10.3.0.13")]))["target"].clone();
    assert_eq!(target, json!({"controlPlane": ["s-1", "s-2", "s-3"], "etcd": ["db-1", "db-2", "db-3"]}));
}

#[test]
fn where_only_workers_of_kubeadm_change_the_endpoint_is_not_described() {
    let edits = [add(&[Role::Worker], "w-2", "10.1.0.22"), Edit::Remove("w-1".to_owned())];
    let draft = Files::of(&["kubeadm/"]).draft(&edits);
    assert_has_plan(&draft.text);
    let spec = spec_of(&draft);
    assert_eq!(
        (spec["cluster"].get("virtualIp"), &spec["target"]),
        (None, &json!({"controlPlane": ["cp-1", "cp-2", "cp-3"], "workers": ["w-2"]}))
    );
}

#[test]
fn a_failed_control_plane_needs_no_file() {
    let files = Files::of(&["kubeadm/n", "kubeadm/k", "kubeadm/h", "kubeadm/cp-2", "kubeadm/cp-3"]);
    let files = files.edited("kubeadm/nodes.json", "\"True\"", "\"Unknown\"");
    let draft = files.draft(&[replace("cp-1", "cp-4", "10.1.0.14"), Edit::Fail("cp-1".to_owned())]);
    assert_has_plan(&draft.text);
    let spec = spec_of(&draft);
    assert_eq!((&spec["machines"]["cp-1"]["state"], &spec["target"]["virtualIp"]), (&json!("failed"), &json!(["cp-2", "cp-3", "cp-4"])));
}

#[test]
fn a_successor_gets_the_settings_of_its_k3s_node_but_not_its_addresses() {
    let draft = Files::of(&["k3s/"]).draft(&[replace("s-1", "s-4", "10.2.0.14"), replace("s-2", "s-5", "10.2.0.15")]);
    let spec = spec_of(&draft);
    let own = &spec["cluster"]["distribution"]["k3s"]["machineConfig"];
    assert_asks(&own["s-4"]["node-external-ip"], &["s-1 has its own value"]);
    assert_eq!((&own["s-5"], spec["target"].get("joinAddress")), (&json!({"node-label": ["rack=b"]}), None));
}

#[test]
fn an_edit_that_does_not_fit_the_cluster_is_refused() {
    let refused = [
        (Edit::Remove("cp1".to_owned()), "did you mean `cp-1`?"),
        (replace("cp-1", "cp-2", "10.1.0.14"), "found `cp-2`, which belongs to `cp-2`"),
        (replace("cp-1", "cp-4", "10.1.0.21"), "found `10.1.0.21`, which belongs to `w-1`"),
        (add(&[Role::Etcd], "e-1", "10.1.0.31"), "found no `etcd`"),
    ];
    for (edit, words) in refused {
        let Err(DraftError::Edit(message)) = import::draft(&Files::of(&["kubeadm/"]).evidence(), &[edit]) else { panic!("{words}") };
        assert!(message.contains(words), "{message}");
    }
}

#[test]
fn files_of_two_distributions_or_of_an_unsupported_one_are_refused() {
    let rke2 = Files::of(&["k3s/nodes.txt"]).edited("k3s/nodes.txt", "+k3s1", "+rke2r1");
    for (files, words) in [(Files::of(&["kubeadm/n", "k3s/s-1"]), "k3s in k3s/s-1/config.yaml"), (rke2, "RKE2, which is not supported")] {
        let Err(DraftError::Cluster(message)) = import::draft(&files.evidence(), &[]) else { panic!("{words}") };
        assert!(message.contains(words), "{message}");
    }
}

#[test]
fn an_added_k3s_node_is_asked_for_what_each_of_the_others_has_for_itself() {
    let files = Files::of(&["k3s/"]).edited("k3s/a-1/k3s-agent.service", " agent ", " agent --node-external-ip 192.0.2.21 ");
    let spec = spec_of(&files.draft(&[add(&[Role::Worker], "a-2", "10.2.0.22"), add(&[Role::ControlPlane], "s-4", "10.2.0.14")]));
    let own = &spec["cluster"]["distribution"]["k3s"]["machineConfig"];
    assert_asks(&own["a-2"]["node-external-ip"], &["its own value"]);
    assert_eq!(own.get("s-4"), None);
}

#[test]
fn a_failed_control_plane_that_etcd_no_longer_lists_is_no_member() {
    let member = r#",{"id":13410167868442969074,"peerURLs":["https://10.40.0.11:2380"],"name":"control-1","clientURLs":["https://10.40.0.11:2379"]}"#;
    let mut files = Files::of(&["collected/"]);
    files.0.retain(|(path, _)| !path.ends_with("control-1.txt"));
    files.0.iter_mut().for_each(|(_, text)| *text = text.replace(member, ""));
    let draft = files.draft(&[replace("control-1", "control-4", "10.40.0.14"), Edit::Fail("control-1".to_owned())]);
    let spec = spec_of(&draft);
    assert_eq!((spec["source"]["etcd"].as_array().map(Vec::len), spec["target"].get("etcd")), (Some(2), None), "{}", draft.text);
    assert_has_plan(&draft.text);
}
