//! The findings about workloads, from records as `workloads_objects` prints them. The scenario `kubeadm-hardened` has a real API server.

use std::fs;

use super::names;
use crate::library::Shell;

const NODES: &str = "drained|old
leaves|old|10.0.0.1
Node||old|kubernetes.io/os=linux,kubernetes.io/hostname=old,disk=fast,zone=a,|||4|8Gi|gpu:NoSchedule,node.kubernetes.io/unschedulable:NoSchedule,|team/owner,node.alpha.kubernetes.io/ttl,
Node||master|kubernetes.io/os=linux,kubernetes.io/hostname=master,zone=b,|||4|8Gi|node-role.kubernetes.io/control-plane:NoSchedule,|
Node||new|kubernetes.io/hostname=new,|new||2|4194304Ki||";

/// A pod of a Deployment on `old`; the fields replace those from its selector on.
fn pod(name: &str, edits: &[(usize, &str)]) -> String {
    let line = format!("Pod|shop|{name}-5d-x|app={name},||old|Running|ReplicaSet {name}-5d |||0 0,|");
    let mut fields: Vec<&str> = line.split('|').collect();
    edits.iter().for_each(|(number, text)| fields[number - 1] = text);
    fields.join("|")
}

fn found(check: &str, records: &[String]) -> Vec<String> {
    names(
        &Shell::new("")
            .run_with(&format!("RECORDS=$1; workloads_check_{check}"), &[&format!("{NODES}\n{}", records.join("\n"))])
            .says(0, &[])
            .out,
    )
}

#[test]
fn drains_that_cannot_end_are_found_and_others_are_not() {
    let budget = |name: &str, selector: &str, allowed| format!("PodDisruptionBudget|shop|{name}||{selector}|{allowed}|1|1");
    let records = [
        pod("bare", &[(8, "")]),
        pod("done", &[(8, ""), (7, "Succeeded")]),
        pod("mirror", &[(8, "Node ")]),
        pod("single", &[]),
        pod("twice", &[]),
        pod("elsewhere", &[(6, "master")]),
        pod("agent", &[(8, "DaemonSet agent ")]),
        budget("single", "app=single,", 0),
        budget("one", "app In other twice,", 1),
        budget("two", "app NotIn single bare,tier DoesNotExist,", 1),
        budget("elsewhere", "app=elsewhere,", 0),
        budget("agent", "app=agent,", 0),
    ];
    assert_eq!(found("drains", &records), ["problem bare-pod/shop/bare-5d-x", "problem budget/shop/single", "problem budgets/shop/twice"]);
}

#[test]
fn jobs_without_a_retry_addresses_of_nodes_and_disks_of_ceph_are_found() {
    let jobs = [("last", "0|0|"), ("retries", "6|1|"), ("ignores", "0|0|DisruptionTarget,")];
    let records = jobs.map(|(name, limits)| [pod(name, &[(8, &format!("Job {name} "))]), format!("Job|shop|{name}|||{limits}")]).concat();
    assert_eq!(found("jobs", &records), ["problem job/shop/last"]);
    let services = [("all", "10.0.0.1,"), ("some", "10.0.0.1,10.0.0.2,"), ("metal", "10.0.0.200,")];
    let records = services.map(|(name, addresses)| format!("Service|shop|{name}|||LoadBalancer|{addresses}"));
    assert_eq!(found("service_addresses", &records), ["note service-address/shop/some", "problem service-address/shop/all"]);
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let in_front = ["front|127.0.0.1".to_owned(), format!("{}|{},", records[0], listener.local_addr().unwrap().port())];
    assert_eq!(found("service_addresses", &in_front), ["note service-address/shop/all"]);
    let records = ["rook-ceph-osd-1", "rook-ceph-mon-a"].map(|name| pod(name, &[(5, "kubernetes.io/hostname=old,")]));
    assert_eq!(found("placement", &records), ["problem ceph-osd/old"]);
}

#[test]
fn a_pod_on_a_failed_node_counts_as_replaceable_and_not_as_running() {
    let mut records = vec!["Node||dead||||4|8Gi|node.kubernetes.io/unreachable:NoSchedule,|".to_owned()];
    for (name, second_host, desired) in [("recovers", "dead", 1), ("strict", "dead", 2), ("unready", "master", 1)] {
        records.extend([pod(name, &[]), pod(name, &[(6, second_host)])]);
        records.push(format!("PodDisruptionBudget|shop|{name}||app={name},|0|2|{desired}"));
    }
    assert_eq!(found("drains", &records), ["note budget/shop/recovers", "problem budget/shop/strict", "problem budget/shop/unready"]);
    records.extend(["recovers", "unready"].map(|name| format!("Service|shop|{name}||app={name},|LoadBalancer")));
    assert_eq!(found("single_nodes", &records), ["note single-node/shop/recovers"]);
}

#[test]
fn pods_that_fit_on_no_remaining_node_are_found() {
    let records = [
        pod("anywhere", &[(5, "kubernetes.io/os=linux,"), (11, "500m 1Gi,250m 512Mi,")]),
        pod("labelled", &[(5, "disk=fast,")]),
        pod("named", &[(9, "metadata.name In old,;")]),
        pod("either", &[(9, "disk Exists,;kubernetes.io/hostname In new,;")]),
        pod("tainted", &[(5, "zone=b,")]),
        pod("tolerant", &[(5, "zone=b,"), (10, "node-role.kubernetes.io/control-plane,")]),
        pod("memory", &[(11, "0 3G,")]),
        pod("cpu", &[(11, "1500m 0,")]),
        pod("small", &[(11, "1 2Gi,")]),
    ];
    let expected = ["capacity/shop/cpu", "capacity/shop/memory", "pinned/shop/labelled", "pinned/shop/named", "pinned/shop/tainted"];
    assert_eq!(found("placement", &records), expected.map(|name| format!("problem {name}")));
}

#[test]
fn data_on_the_disk_of_a_drained_node_is_found() {
    let volume = |claim: &str, terms: &str| format!("PersistentVolume||pv-{claim}||{terms}|shop/{claim}|/srv/{claim}");
    let records = [
        "recreated|shop/declared".to_owned(),
        pod("files", &[(12, "hostPath /srv/files,persistentVolumeClaim loose,")]),
        pod("clock", &[(12, "hostPath /etc/localtime,emptyDir cache,")]),
        pod("db", &[(8, "StatefulSet db "), (12, "emptyDir data,")]),
        volume("bound", "kubernetes.io/hostname In old,;"),
        volume("declared", "kubernetes.io/hostname In old,;"),
        volume("stays", "kubernetes.io/hostname In master,;"),
        "PersistentVolume||pv-zonal||zone In a,;|shop/zonal|".to_owned(),
        volume("by-label", "zone In a,;"),
        volume("by-name", "metadata.name In old,;"),
        volume("one-of-two", "kubernetes.io/hostname In old master,;"),
        "PersistentVolume||pv-replicated||linbit.com/hostname In old,;kubernetes.io/hostname In master,;|shop/replicated|".to_owned(),
        volume("loose", ""),
    ];
    let notes = ["empty-dir/shop/db", "host-path/shop/files", "host-path/shop/loose"].map(|name| format!("note {name}"));
    let problems = ["bound", "by-label", "by-name", "one-of-two"].map(|name| format!("problem local-volume/shop/{name}"));
    assert_eq!(found("data", &records), [&notes[..], &problems].concat());
}

#[test]
fn webhooks_and_shared_services_on_one_drained_node_are_found() {
    let service = |name: &str, kind: &str| format!("Service|shop|{name}||app={name},|{kind}");
    let mut records: Vec<String> = ["policy", "certs", "lenient", "ingress", "spread", "plain"].map(|name| pod(name, &[])).into();
    records.push(pod("spread", &[(6, "master")]));
    records.extend(["policy", "certs", "lenient", "ingress", "plain"].map(|name| service(name, "ClusterIP")));
    records.push(service("spread", "LoadBalancer"));
    records
        .push("ValidatingWebhookConfiguration||all|||Fail shop/policy pods,Fail shop/certs issuers,Ignore shop/lenient pods,".to_owned());
    assert_eq!(
        found("single_nodes", &records),
        ["note single-node/shop/certs", "note single-node/shop/ingress", "problem single-node/shop/policy"]
    );
}

#[test]
fn metadata_that_only_leaving_nodes_have_is_found() {
    assert_eq!(found("node_metadata", &[]), ["note annotation/team/owner", "note label/disk", "note taint/gpu"]);
    assert_eq!(found("node_metadata", &["Node||heir|disk=slow,|new||1|1|gpu=yes:NoSchedule,|team/owner,".to_owned()]), [""; 0]);
}

#[test]
fn metadata_that_a_node_loses_when_it_joins_again_is_found() {
    let labels = "kubernetes.io/os=linux,node-role.kubernetes.io/control-plane=,node-role.kubernetes.io/ingress=,disk=fast,rack=1,";
    let records =
        ["rejoins|back|rack=2,|gpu=yes:NoSchedule,|".to_owned(), format!("Node||back|{labels}|||4|8Gi|gpu:NoSchedule,|team/owner,")];
    let lost = ["annotation/back/team/owner", "label/back/disk", "label/back/node-role.kubernetes.io/ingress"];
    assert_eq!(found("node_metadata", &records), lost.map(|name| format!("note node-{name}")));
}

#[test]
fn whole_names_and_addresses_in_objects_are_found_without_their_content() {
    let shell = Shell::new("");
    fs::create_dir_all(shell.path("steps/phase/step")).unwrap();
    fs::write(shell.path("steps/phase/step/node-changes"), "leaves|vm-1|10.0.0.1\nleaves|vm-6|fd00::1\nupdated|kube-system/kube-proxy\n")
        .unwrap();
    let objects = r#"ConfigMap/a/address {"url":"x\nhttps://10.0.0.1:6443"}
ConfigMap/a/name {"host":"vm-1.example.org"}
ConfigMap/a/longer {"a":"10.0.0.11 110.0.0.1 my-vm-1 vm-10 fd00::12"}
ConfigMap/kube-system/kube-proxy {"a":"10.0.0.1"}
Endpoints/a/pods [{"ip":"10.0.0.1","targetRef":{}}]
HostEndpoint//vm-1-auto-hep {"expectedIPs":["10.0.0.1"]}
BGPPeer//reflectors {"nodeSelector":"has(example.org/reflector)"}
Secret/a/kubeconfig "password https://[fd00::1]:6443""#;
    let ran = shell.run_with("OBJECTS=$1; references_objects() { echo \"$OBJECTS\"; }; references_check example.org/reflector", &[objects]);
    let expected = ["note reference/bgppeer/reflectors", "note reference/configmap/a/name"].into_iter();
    let expected: Vec<&str> = expected.chain(["problem reference/configmap/a/address", "problem reference/secret/a/kubeconfig"]).collect();
    assert_eq!(names(&ran.says(0, &[]).out), expected);
    assert!(!ran.out.contains("password"));
}

#[test]
fn a_removal_waits_for_what_was_better_before_the_first() {
    let shell = Shell::new(
        "PLAN_ACCEPTED_FINDINGS=''\nwait_until() { \"${@:3}\"; }\nkube() { if [ \"$1\" = get ]; then cat state; else echo v1; fi; }",
    );
    let run = |state: &str| {
        fs::write(shell.path("state"), state).unwrap();
        shell.run("workloads_wait_no_worse")
    };
    run("Deployment/a/web 2 2 -\nDeployment/a/broken 1 0 -\nVolume/l/data 0 0 healthy\nCephCluster/r/ceph 0 0 HEALTH_WARN\n").says(0, &[]);
    run("Deployment/a/web 3 3 -\nDeployment/a/broken 1 0 -\nDeployment/a/new 1 0 -\nCephCluster/r/ceph 0 0 HEALTH_WARN\n").says(0, &[]);
    let ran = run("Deployment/a/web 2 1 -\nVolume/l/data 0 0 degraded\nCephCluster/r/ceph 0 0 HEALTH_ERR\n");
    let expected = ["cephcluster/r/ceph", "deployment/a/web", "volume/l/data"].map(|name| format!("problem degraded/{name}"));
    assert_eq!(names(&ran.says(97, &["1 of 2 pods ready", "as healthy as before the first removal"]).out), expected);
}

#[test]
fn an_accepted_name_covers_whole_parts_only_and_notes_do_not_fail() {
    let shell = Shell::new("PLAN_ACCEPTED_FINDINGS='budget/shop pinned/a/b'");
    let ran = shell.run("finding problem budget/shop/web x; finding problem pinned/a/b x; finding note label/a x");
    assert_eq!((ran.status, ran.err.as_str()), (0, "note: label/a: x\n"));
    let ran = shell.run("finding problem budget/shopping/web x; echo goes on");
    assert_eq!((ran.status, ran.out.as_str()), (97, "goes on\n"));
    shell.run("seq -f 'problem budget/a/%g x' 40 | report_findings").says(97, &["problem: budget: 10 more of this kind"]);
}
