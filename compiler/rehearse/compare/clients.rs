//! Whom everybody goes by who keeps an address: kubelets, service proxies, API servers, the pod network. Nobody may name who has left.
//!
//! What counts is what a program read when it started, as it says itself; a file or an object that was changed since does not.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::format::FrameDocument;
use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;

/// Whom a program goes by that was told when it started, as the stand-in for the kubelet notes it: URLs.
const USES: &str = "rehearsal/uses";

/// A node or a pod, of which this much is looked at.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Record {
    metadata: Metadata,
    spec: PodSpec,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Metadata {
    name: String,
    annotations: BTreeMap<String, String>,
    labels: BTreeMap<String, String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct PodSpec {
    node_name: String,
    containers: Vec<Container>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Container {
    command: Vec<String>,
}

/// What names members of etcd, and what names API servers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Named {
    Members,
    Servers,
}

/// Whoever has failed is named until the step that tells a program otherwise; `named` looks again at the end.
pub fn differences(stage: &Stage<'_>, row: &FrameDocument) -> Result<Vec<String>> {
    let failed = to_be_replaced(stage)?;
    gone(stage, row, |url| !failed.contains(url))
}

/// Programs that still use machines that have failed.
pub fn named(stage: &Stage<'_>, row: &FrameDocument) -> Result<Vec<String>> {
    let failed = to_be_replaced(stage)?;
    gone(stage, row, |url| failed.contains(url))
}

/// Whether a kubelet or kube-proxy of another running machine connects to this URL, which is the only one that it has.
pub fn is_used_by_others(stage: &Stage<'_>, row: &FrameDocument, host: &str, url: &String) -> Result<bool> {
    if stage.kubeadm().is_none() {
        return Ok(false);
    }
    let uses_it = |record: &Record| {
        let node = if record.spec.node_name.is_empty() { &record.metadata.name } else { &record.spec.node_name };
        let (_, named, urls) = told(record);
        node != host && !stage.has_failed(node) && named == Named::Servers && urls.contains(url)
    };
    Ok(records(stage, row, "/registry/minions/")?.iter().chain(&records(stage, row, "/registry/pods/")?).any(uses_it))
}

/// The URLs of machines that have failed, and the endpoint of before.
fn to_be_replaced(stage: &Stage<'_>) -> Result<BTreeSet<String>> {
    let mut urls = BTreeSet::from_iter(stage.former_url());
    for (machine, address) in stage.addresses.iter().filter(|(machine, _)| stage.has_failed(machine)) {
        urls.extend([stage.client_url(machine)?, stage.api_url(address, stage.api_port())]);
    }
    Ok(urls)
}

/// Who uses a URL of this kind, at which there is nobody.
fn gone(stage: &Stage<'_>, row: &FrameDocument, is_asked_for: impl Fn(&String) -> bool) -> Result<Vec<String>> {
    let Some(kubeadm) = stage.kubeadm() else { return Ok(Vec::new()) };
    let own = ["https://127.0.0.1:2379", "https://[::1]:2379"].into_iter().filter(|_| kubeadm.is_stacked).map(str::to_owned);
    let members: BTreeSet<String> = stage.client_urls(&row.etcd.voters)?.into_iter().chain(own).collect();
    let mut servers: BTreeSet<String> = BTreeSet::new();
    for machine in &row.api_servers {
        servers.insert(stage.api_url(&stage.address(machine)?, stage.api_port()));
    }
    servers
        .extend(stage.virtual_ip().into_iter().chain(stage.virtual_host()).map(|address| stage.api_url(&address, stage.endpoint_port())));
    servers.extend(stage.cluster().distribution.unmanaged_endpoint().map(|(host, port)| stage.api_url(&host, port)));
    let mut found = Vec::new();
    for key in ["/registry/minions/", "/registry/pods/"] {
        for record in records(stage, row, key)? {
            let (who, named, urls) = told(&record);
            let (known, what) = match named {
                Named::Members => (&members, "is not an etcd member"),
                Named::Servers => (&servers, "does not serve the API"),
            };
            let gone = urls.iter().filter(|each| !known.contains(*each) && is_asked_for(each));
            found.extend(gone.map(|gone| format!("clients: {who} uses {gone}, which {what}")));
        }
    }
    found.sort();
    Ok(found)
}

fn records(stage: &Stage<'_>, row: &FrameDocument, prefix: &str) -> Result<Vec<Record>> {
    let outcome = stage.etcdctl(&stage.client_urls(&row.etcd.voters)?, &["get", "--prefix", prefix, "--print-value-only"])?;
    // Values that are no such record, and the lines between them, are none of this.
    Ok(outcome.stdout.lines().filter_map(|line| serde_json::from_str(line).ok()).collect())
}

/// Who it is, what it names, and how.
fn told(record: &Record) -> (String, Named, Vec<String>) {
    let node = &record.spec.node_name;
    let mut words = record.spec.containers.iter().flat_map(|container| &container.command);
    if let Some(datastore) = words.find_map(|word| word.strip_prefix("--etcd-servers=")) {
        return (format!("the API server of {node}"), Named::Members, datastore.split(',').map(str::to_owned).collect());
    }
    let uses = record.metadata.annotations.get(USES).map_or("", String::as_str).split_whitespace().map(str::to_owned).collect();
    if node.is_empty() {
        return (format!("the kubelet of {}", record.metadata.name), Named::Servers, uses);
    }
    let workload = record.metadata.labels.get("k8s-app").map_or("", String::as_str);
    let named = if workload == "kube-proxy" { Named::Servers } else { Named::Members };
    (format!("{workload} on {node}"), named, uses)
}
