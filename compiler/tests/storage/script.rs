//! The commands of the step, run against a cluster that is a file, in a directory of its own and with nothing else in their path: which
//! nodes are closed while the claim goes, and that they are open again however it ends.

use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

use super::commands::{METRICS, MINIO, commands, document, step};
use super::{DEAD_SERVER, accepting, edited};
use crate::calls::FAST_CLOCK;
use crate::confined::Confined;

const KUBECTL: &str = include_str!("kubectl.py");
const TOOLS: &[&str] = &["awk", "cat", "cut", "grep", "install", "mv", "rm", "sed", "sort", "sync"];
const CLOSED: &str = "replank-backups/replace-dead-server/61-recover-volumes.minio.export-minio-1.cordoned";

struct Cluster(tempfile::TempDir);

impl Cluster {
    /// One node was closed by somebody else; the volume of a machine that failed is still bound.
    fn new(further: Value) -> Self {
        let directory = tempfile::tempdir().unwrap();
        let bin = directory.path().join("bin");
        std::fs::create_dir(&bin).unwrap();
        std::fs::write(bin.join("kubectl"), KUBECTL).unwrap();
        std::fs::set_permissions(bin.join("kubectl"), std::fs::Permissions::from_mode(0o755)).unwrap();
        for tool in TOOLS {
            let place = ["/usr/bin", "/bin"].map(|folder| Path::new(folder).join(tool)).into_iter().find(|place| place.exists());
            symlink(place.unwrap(), bin.join(tool)).unwrap();
        }
        let mut cluster = json!({
            "nodes": {"cloud-node-2": false, "cloud-node-3": false, "worker-9": true, "cloud-replacement": false},
            "claim": {"volume": "pv-old", "going": false}, "pod": "", "calls": [],
            "volumes": {"pv-old": {"on": "cloud-node", "phase": "Bound"}},
        });
        for (name, value) in further.as_object().unwrap() {
            cluster[name] = value.clone();
        }
        let this = Self(directory);
        this.write(&cluster);
        this
    }

    fn write(&self, cluster: &Value) {
        std::fs::write(self.0.path().join("cluster.json"), cluster.to_string()).unwrap();
    }

    fn read(&self) -> Value {
        serde_json::from_str(&std::fs::read_to_string(self.0.path().join("cluster.json")).unwrap()).unwrap()
    }

    fn run(&self, shell: &str) -> Output {
        let mut command = Command::new("/bin/bash");
        command.args(["-c", &format!("{FAST_CLOCK}{shell}")]).env_clear().env("PATH", self.0.path().join("bin")).env("HOME", self.0.path());
        command.env("CLUSTER", self.0.path().join("cluster.json")).current_dir(self.0.path()).confined_output()
    }

    /// The names of nodes that take no pods.
    fn closed(&self) -> Vec<String> {
        let cluster = self.read();
        let nodes = cluster["nodes"].as_object().unwrap().iter();
        nodes.filter(|(_, closed)| closed.as_bool().unwrap()).map(|(name, _)| name.clone()).collect()
    }

    /// The calls of kubectl that change something, in order.
    fn changes(&self) -> Vec<String> {
        let calls: Vec<String> = serde_json::from_value(self.read()["calls"].take()).unwrap();
        calls.into_iter().filter(|call| !call.starts_with("get ")).collect()
    }

    fn has_note(&self) -> bool {
        self.0.path().join(CLOSED).exists()
    }
}

fn run() -> [String; 3] {
    let document = document(DEAD_SERVER);
    commands(step(&document, MINIO), "run").try_into().unwrap()
}

fn said(output: &Output) -> String {
    [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes).into_owned()).concat()
}

#[test]
fn the_volume_comes_to_lie_on_the_one_open_node_and_the_others_open_again() {
    let cluster = Cluster::new(json!({}));
    for shell in run() {
        let output = cluster.run(&shell);
        assert!(output.status.success(), "{}", said(&output));
    }
    let end = cluster.read();
    assert_eq!(
        (&end["pod"], &end["volumes"]),
        (&json!("cloud-replacement"), &json!({"pv-new": {"on": "cloud-replacement", "phase": "Bound"}}))
    );
    assert_eq!(cluster.closed(), ["worker-9"], "what others closed stays closed");
    let changes = "cordon cloud-node-2 cloud-node-3, delete pvc export-minio-1, delete pod minio-1, \
                   uncordon cloud-node-2 cloud-node-3, delete pv pv-old";
    assert_eq!(cluster.changes().join(", "), changes);
    assert!(!cluster.has_note());
}

#[test]
fn a_deployment_is_deleted_after_its_claim_in_place_of_the_pod() {
    let cluster = Cluster::new(json!({}));
    for shell in &commands(step(&document(DEAD_SERVER), METRICS), "run")[..2] {
        let output = cluster.run(&shell.replacen(" onecloud default-victoria-metrics", " onecloud export-minio-1", 1));
        assert!(output.status.success(), "{}", said(&output));
    }
    assert_eq!(
        cluster.changes()[1..4],
        ["delete pvc export-minio-1", "delete deployment default-victoria-metrics", "uncordon cloud-node-2 cloud-node-3"]
    );
}

/// A helper pod would wait for a machine that is gone; where it responds, the provisioner has a minute.
#[test]
fn the_old_volume_goes_at_once_only_where_its_machine_has_failed() {
    for (run, waits) in [(run().to_vec(), false), (alive("run").1, true)] {
        let cluster = Cluster::new(json!({"volumes": {"pv-old": {"on": "cloud-node", "phase": "Released", "policy": "Retain"}}}));
        assert!(cluster.run(&run[0]).status.success());
        let output = cluster.run(&format!("{}\n[ \"$SECONDS\" -lt 60 ] || echo waited", run.last().unwrap()));
        assert_eq!((output.status.success(), said(&output).contains("waited")), (true, waits), "{}", said(&output));
        assert_eq!(cluster.changes().last().unwrap(), "delete pv pv-old");
    }
}

const ALIVE: &str = "75-swap-control-plane/cloud-node.volumes/minio/export-minio-1";

/// The same cluster with its first machine alive, from which the volume moves away; and the commands of the step's part.
fn alive(part: &str) -> (Cluster, Vec<String>) {
    let risk = [("etcd-no-tolerance", "50-move-virtual-ip/hand-over")];
    let spec = accepting(&edited(DEAD_SERVER, &[("192.168.0.254, state: failed", "192.168.0.254")]), &risk);
    let cluster = Cluster::new(json!({"volumes": {"pv-old": {"on": "cloud-node", "phase": "Bound", "policy": "Delete"}}}));
    (cluster, commands(step(&document(&spec), ALIVE), part))
}

/// Whoever provided it deletes its data as soon as the claim is gone, unless it is held.
#[test]
fn the_old_volume_of_a_machine_that_lives_stays_until_the_new_one_is_proved() {
    let (cluster, run) = alive("run");
    let is_there = || !cluster.read()["volumes"]["pv-old"].is_null();
    let (last, before) = run.split_last().unwrap();
    for shell in before {
        let output = cluster.run(shell);
        assert!(output.status.success() && is_there(), "{}", said(&output));
    }
    assert!(before.last().unwrap().contains("logs minio-1"), "whether it has healed is asked before the old volume goes");
    let object = cluster.0.path().join("replank-backups/replace-dead-server").join(ALIVE.replace('/', ".") + ".object.yaml");
    assert_eq!(std::fs::read_to_string(object).unwrap(), "kind: pv\nmetadata:\n  name: pv-old\n");
    let output = cluster.run(last);
    assert!(output.status.success() && !is_there(), "{}", said(&output));
}

#[test]
fn a_way_back_before_anything_was_deleted_leaves_the_volume_as_it_was() {
    let (cluster, run) = alive("run");
    assert!(cluster.run(&run[0]).status.success());
    assert_eq!(cluster.read()["volumes"]["pv-old"]["policy"], "Retain");
    for shell in alive("rollback").1 {
        let output = cluster.run(&shell);
        assert!(output.status.success(), "{}", said(&output));
    }
    assert_eq!(cluster.read()["volumes"]["pv-old"]["policy"], "Delete");
}

#[test]
fn nodes_are_open_again_when_the_claim_cannot_be_deleted() {
    let cluster = Cluster::new(json!({"refuses": true}));
    let [note, delete, _] = run();
    assert!(cluster.run(&note).status.success());
    let output = cluster.run(&delete);
    assert!(!output.status.success(), "{}", said(&output));
    assert_eq!(cluster.closed(), ["worker-9"]);
    assert!(!cluster.has_note());
}

#[test]
fn a_node_that_cannot_be_uncordoned_stays_in_the_record_and_does_not_hold_up_the_others() {
    let cluster = Cluster::new(json!({"stuck": "cloud-node-2"}));
    let [note, delete, _] = run();
    assert!(cluster.run(&note).status.success() && !cluster.run(&delete).status.success());
    assert_eq!(cluster.closed(), ["cloud-node-2", "worker-9"]);
    let output = cluster.run(commands(step(&document(DEAD_SERVER), MINIO), "verify").last().unwrap());
    assert!(!output.status.success() && said(&output).contains("found cloud-node-2"), "{}", said(&output));
}

#[test]
fn a_volume_that_comes_to_lie_elsewhere_stops_the_step() {
    let cluster = Cluster::new(json!({"forced": "cloud-node-3"}));
    let [note, delete, _] = run();
    assert!(cluster.run(&note).status.success());
    let output = cluster.run(&delete);
    assert!(!output.status.success() && said(&output).contains("found it on cloud-node-3"), "{}", said(&output));
    assert_eq!(cluster.closed(), ["worker-9"]);
}

/// The workstation went away in the middle: nodes are closed, and the note says which.
#[test]
fn a_second_run_and_the_way_back_open_what_the_first_one_noted() {
    for is_way_back in [false, true] {
        let nodes = json!({"cloud-node-2": true, "cloud-node-3": true, "worker-9": true, "cloud-replacement": false});
        let cluster = Cluster::new(json!({"nodes": nodes}));
        let [note, delete, _] = run();
        assert!(cluster.run(&note).status.success());
        std::fs::write(cluster.0.path().join(CLOSED), "cloud-node-2\ncloud-node-3\n").unwrap();
        let document = document(DEAD_SERVER);
        let shell = if is_way_back { commands(step(&document, MINIO), "rollback").swap_remove(0) } else { delete };
        let output = cluster.run(&shell);
        assert!(output.status.success(), "{}", said(&output));
        assert_eq!(cluster.closed(), ["worker-9"]);
        assert!(!cluster.has_note());
    }
}

/// One pod cannot run on two machines; a zone is none, and a volume that lies on no machine keeps nobody off one.
#[test]
fn a_pod_with_another_claim_on_another_machine_stops_the_step_before_anything_is_deleted() {
    let document = document(DEAD_SERVER);
    let asked = commands(step(&document, MINIO), "preconditions")
        .into_iter()
        .find(|shell| shell.contains("\nvolume_assert_movable onecloud-minio "))
        .unwrap();
    for (lies_on, is_well) in [("cloud-node", false), ("cloud-node-3", false), ("cloud-replacement", true), ("zone-a", true), ("", true)] {
        let cluster = Cluster::new(json!({
            "other": "pv-other",
            "volumes": {"pv-old": {"on": "cloud-node"}, "pv-other": {"on": lies_on}, "pv-strange": {"on": "cloud-node"}},
        }));
        let output = cluster.run(&asked);
        assert_eq!(output.status.success(), is_well, "{lies_on}: {}", said(&output));
        assert!(cluster.changes().is_empty());
    }
}
