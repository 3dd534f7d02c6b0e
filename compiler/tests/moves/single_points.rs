//! A control plane whose address is the only one that kubelets have is a single point of failure.

use replank::pipeline::judge;
use replank::source::SourceFile;
use serde_json::json;

use super::Spec;
use crate::kubeadm::clusters::{Front, cluster};
use crate::kubeadm::compiled::{EXAMPLE, changed};

/// The single points of failure, each time with the step after which they change.
fn changes(text: &str) -> Vec<String> {
    let ledger = judge(&SourceFile::new("migration.yaml", text)).unwrap().ledger;
    let mut rows = ledger.rows;
    assert_eq!(ledger.survives_any_one_host, rows.iter().all(|row| row.after.fatal_hosts.is_empty()));
    rows.dedup_by(|later, earlier| later.after.fatal_hosts == earlier.after.fatal_hosts);
    let shown = rows.iter().map(|row| {
        let hosts: Vec<_> = row.after.fatal_hosts.iter().map(ToString::to_string).collect();
        format!("{}: [{}]", row.step.as_ref().map_or("source", |step| step.as_str()), hosts.join(", "))
    });
    shown.collect()
}

#[test]
fn it_is_one_until_the_last_kubelet_is_repointed() {
    assert_eq!(changes(EXAMPLE), ["source: [oldmaster-1]", "65-repoint-clients/oldmaster-3: []"]);
    let mut spec = cluster(Front::Keepalived, "abc", "bcd").external("ghi", "ghi").spec();
    spec["spec"]["source"]["joinAddress"] = json!("m-a");
    assert_eq!(changes(&spec.to_string()), ["source: [m-a]", "65-repoint-clients/m-c: []"]);
}

#[test]
fn it_is_none_for_nodes_that_reach_all_control_planes() {
    assert_eq!(changes(&changed(EXAMPLE, &[("joinAddress: oldmaster-1", "joinAddress: virtualIp")])), ["source: []"]);
    for spec in [Spec::k3s("embedded", "abc/v", "abc/vw"), Spec::kubean("kubeadm", "abc/v", "abc/vw")] {
        assert_eq!(changes(&spec.text()), ["source: []"]);
    }
}
