//! `localVolumes` from the file `volumes.txt` of collect.sh.

use replank::import::Edit;
use serde_json::json;

use super::{Files, spec_of};

const NODES: &str = "NAME STATUS ROLES AGE VERSION INTERNAL-IP
s-1 Ready control-plane 1d v1.33.4+k3s1 10.0.0.11
a-1 Ready <none> 1d v1.33.4+k3s1 10.0.0.21
";

fn files() -> Files {
    let volume = |claim: &str, rest: &str| format!("== volume\nclaim={claim}\nnode=a-1\n{}\n", rest.replace(';', "\n"));
    let volumes = [
        volume("shop/wal", "kibibytes=1024;obstacle=;pod=db-0;workload=statefulset/db"),
        volume("shop/data", "kibibytes=20000;pod=db-0;workload=statefulset/db;pod=dump-1;workload=job/dump"),
        volume("shop/dumps", "kibibytes=4;pod=dump-1;workload=job/dump"),
        volume("default/shop.data", "kibibytes="),
        volume("shop/lvm", "obstacle=a volume of the CSI driver topolvm.io"),
    ];
    Files::default().with("nodes.txt", NODES).with("volumes.txt", &format!("# replank collect, format 1\n{}== end\n", volumes.concat()))
}

#[test]
fn claims_that_share_a_pod_are_one_entry_with_a_unique_name() {
    let together = json!({
        "namespace": "shop", "claims": ["data", "dumps", "wal"], "on": "a-1", "workloads": ["statefulset/db", "job/dump"], "size": "21Mi",
    });
    let expected = json!({"shop-data": {"namespace": "default", "claims": ["shop.data"], "on": "a-1"}, "shop-data-2": together});
    assert_eq!(files().spec()["localVolumes"], expected);
    let saved_on_windows =
        Files(files().0.into_iter().map(|(path, text)| (path, format!("\u{feff}{}", text.replace('\n', "\r\n")))).collect());
    assert_eq!(saved_on_windows.spec()["localVolumes"], expected);
}

#[test]
fn a_volume_that_cannot_be_copied_is_named_if_its_machine_leaves() {
    let remarks = |edits: &[Edit]| files().draft(edits).remarks.iter().filter(|remark| remark.contains("is not copied")).count();
    let failed = [Edit::Fail("a-1".to_owned())];
    assert_eq!([remarks(&[]), remarks(&[Edit::Remove("a-1".to_owned())]), remarks(&failed)], [0, 1, 5]);
    assert!(spec_of(&files().draft(&failed)).get("localVolumes").is_none());
}
