//! Which PersistentVolumes can be copied, and the findings about them. The input is the output of kubectl's templates.

use super::Shell;

const NODES: &str = "Node|a|kubernetes.io/hostname In a.example,openebs.io/nodeid In id-a,zone In z,
Node|b|kubernetes.io/hostname In b,zone In z,
PersistentVolumeClaim|scratch|n|Pod";
const HOSTNAME: &str = "kubernetes.io/hostname In a.example,;";

fn volume(name: &str, [driver, mode, provisioner]: [&str; 3], terms: &str, path: &str) -> String {
    format!("PersistentVolume|pv-{name}|n/{name}|Bound|Delete|{driver}|{mode}|{provisioner:?}|{terms}|{path:?}")
}

fn directory(name: &str, terms: &str, path: &str) -> String {
    volume(name, ["", "Filesystem", "rancher.io/local-path"], terms, path)
}

/// The output of a script whose VOLUMES are these, and whose pods are `$2`.
fn run(volumes: &[String], pods: &str, script: &str) -> String {
    let mocks = "pv_pods() { echo \"$PODS\" | pv_name_workloads; }\nkube() { echo 'StatefulSet/fixed|a'; }";
    let script = format!("VOLUMES=$(pv_describe <<< \"$1\") PODS=$2\n{script}");
    Shell::new(mocks).run_with(&script, &[&format!("{NODES}\n{}", volumes.join("\n")), pods]).says(0, &[]).out.clone()
}

#[test]
fn a_directory_of_one_node_is_found_by_any_label_and_every_other_kind_is_named() {
    let plain = ["", "Filesystem", ""];
    for (volume, expected) in [
        (directory("c", HOSTNAME, "/data//my db/"), "a||/data/my db"),
        (directory("c", "metadata.name In b,;", "/d"), "b||/d"),
        (directory("c", "openebs.io/nodeid In id-a,zone In z,;", "/d"), "a||/d"),
        (directory("c", "zone In z,;", "/d"), "||/d"),
        (directory("c", "kubernetes.io/hostname In a.example b,;", "/d"), "|a directory whose node affinity has more than one value|/d"),
        (directory("c", "", "/d"), "|a directory without a node affinity|/d"),
        (directory("c", HOSTNAME, "/d/../etc"), "a|a directory with an unusual path|/d/../etc"),
        (directory("c", HOSTNAME, "/"), "a|a directory with an unusual path|"),
        (directory("scratch", HOSTNAME, "/d"), "a|an ephemeral volume of a pod|/d"),
        (volume("c", ["topolvm.io", "", ""], HOSTNAME, ""), "a|a volume of the CSI driver topolvm.io|"),
        (volume("c", ["", "Block", ""], HOSTNAME, "/dev/sdb"), "a|a block device|/dev/sdb"),
        (volume("c", ["", "", "local-volume-provisioner-a-1"], HOSTNAME, "/d"), "a|a disk of the static provisioner|/d"),
        (volume("c", plain, HOSTNAME, ""), "a|not a directory of a node|"),
    ] {
        assert_eq!(run(std::slice::from_ref(&volume), "", "cut -d '|' -f 5,8- <<< \"$VOLUMES\"").trim_end(), expected, "{volume}");
    }
}

fn names(findings: &str) -> Vec<&str> {
    findings.lines().filter_map(|line| line.strip_prefix("problem ")?.split(' ').next()).collect()
}

#[test]
fn a_volume_that_is_elsewhere_or_shares_its_path_is_a_problem() {
    let on_b = "metadata.name In b,;";
    let volumes = [directory("c", HOSTNAME, "/data/c"), directory("d", HOSTNAME, "/mnt/1"), directory("e", on_b, "/mnt/1/e")];
    let found = run(&volumes, "", "local_volume_object_findings a b n c,d,e,f");
    assert_eq!(names(&found), ["volume-path/n/d", "volume-node/n/e", "volume-claim/n/f"]);
    assert!(found.starts_with("directory n/c /data/c\n"), "{found}");
}

#[test]
fn a_pod_that_a_cordon_does_not_stop_or_that_cannot_follow_is_a_problem() {
    let volumes = [directory("c", HOSTNAME, "/data/c"), directory("d", HOSTNAME, "/data/d")];
    let pod = |node: &str, owner: &str, traits: &str, claims: &str| format!("p|{node}|True|||{owner}|{traits}|{claims}|n\n");
    let apart = |node: &str, claims: &str| pod(node, "StatefulSet/db", "one-per-node,", claims);
    for (pods, expected) in [
        (pod("a", "ReplicaSet/web-5d", "", "c,shared,") + &pod("a", "", "", "d,") + &apart("a", "c,"), &[][..]),
        (pod("a", "", "", "c,"), &["volume-pod/n/p"]),
        (pod("a", "DaemonSet/logs", "", "c,"), &["volume-pod/n/logs"]),
        (pod("a", "StatefulSet/fixed", "", "c,"), &["volume-pod/n/fixed"]),
        (pod("a", "ReplicaSet/web-5d", "tolerates-cordon,", "c,"), &["volume-pod/n/web"]),
        (pod("a", "StatefulSet/db", "", "c,d,"), &["volume-claims/n/db"]),
        (apart("a", "c,") + &apart("b", "e,"), &["pinned/n/db"]),
    ] {
        assert_eq!(names(&run(&volumes, &pods, "local_volume_pod_findings a b n c")), expected, "{pods}");
    }
}

#[test]
fn copies_on_one_disk_are_added_up_until_they_are_deleted() {
    let copy = |claim: &str, path: &str| format!("size 600 10\nroom 7 1000 15\nuses b n/{claim} n/{claim} {path}\n");
    let add_up = |lines: String| run(&[], &lines, "local_volume_add_up <<< \"$PODS\"");
    assert_eq!(names(&add_up(copy("c", "/d") + "frees b n/c\n" + &copy("d", "/d"))), [""; 0]);
    assert_eq!(names(&add_up(copy("c", "/d") + &copy("d", "/d"))), ["volume-path/n/d", "volume-space/b", "volume-inodes/b"]);
}

#[test]
fn a_pod_that_waits_for_its_volume_does_not_stop_the_next_removal_with_kubespray() {
    let shell = Shell::new("PLAN_RUNNER=kubespray\nkube() { cat pending; }");
    shell.run(": > pending; kubespray_save_pending_pods; echo 'shop db-0' > pending").says(0, &[]);
    shell.run("kubespray_assert_no_more_pending_pods").says(97, &["shop/db-0"]);
    shell.run("echo statefulset/shop/db > \"$(local_volume_stopped_file shop data)\"; kubespray_assert_no_more_pending_pods").says(0, &[]);
    shell.run("echo 'shop web' >> pending; kubespray_assert_no_more_pending_pods").says(97, &["shop/web"]);
}
