//! The changes of the section `kubeadm` after a plan was carried out in part.

use std::net::SocketAddr;

use serde_json::{Value, json};

use super::external;
use super::model::Kubeadm;
use crate::model::{MachineName, Migration, PodsOnControlPlanes};
use crate::spec::v1alpha1::word;
use crate::spec::{Change, Document};
use crate::verify::Reached;

const KUBEADM: &str = "/spec/cluster/distribution/kubeadm";
const TAINTED: &str = "/spec/cluster/distribution/kubeadm/tainted";

pub fn changes(kubeadm: &Kubeadm, document: &Document, original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let (mut changes, published) = (endpoint(kubeadm, document, reached), published(kubeadm, original, reached));
    changes.retain(|change| published.iter().all(|later| later.pointer != change.pointer));
    changes.extend(published);
    if let Some(address) = reached.moving_endpoint() {
        let endpoint = SocketAddr::new(address, kubeadm.api_server_port.get()).to_string();
        let beside = Some(format!("{KUBEADM}/controlPlaneEndpoint")).filter(|pointer| document.has(pointer));
        let pointers = beside.into_iter().chain([format!("{KUBEADM}/clusterConfiguration/controlPlaneEndpoint")]);
        changes.extend(pointers.map(|pointer| Change::set(pointer, endpoint.as_str())));
        // The new plan then repoints every client.
        let stays = |server: &MachineName| !document.migration.spec.control_plane_leaves(&word::MachineName(server.to_string()));
        let is_unfinished = reached.unfollowed_endpoint().is_some_and(stays);
        changes.extend(is_unfinished.then(|| Change::set(format!("{KUBEADM}/target"), json!({ "controlPlaneEndpoint": endpoint }))));
    }
    if kubeadm.takes_pods == PodsOnControlPlanes::Source {
        let roles = reached.roles();
        let tainted: Vec<_> = roles.control_plane.iter().filter(|name| !reached.takes_pods(name)).map(MachineName::as_str).collect();
        let is_known = tainted.is_empty() && !document.has(TAINTED);
        changes.extend((!is_known).then(|| Change::set(TAINTED, Value::from(tainted)).behind("controlPlaneTakesPods")));
    }
    changes
}

/// The keys that the plan has changed when it wrote the configuration of a cluster with an external etcd.
fn published(kubeadm: &Kubeadm, original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let Some(members) = reached.published_datastore().filter(|_| !kubeadm.is_stacked) else { return Vec::new() };
    let addresses: Vec<_> = members.iter().filter_map(|name| Some(original.machines.get(name)?.target_address())).collect();
    let before = kubeadm.configuration_of_the_target(reached.moved_virtual_ip().and_then(|virtual_ip| virtual_ip.former.as_deref()));
    let mut after = before.clone();
    external::complete(&mut after, original, &addresses);
    let keys = ["/etcd/external/endpoints", "/etcd/external/httpEndpoints", "/controlPlaneEndpoint", "/apiServer"];
    let changed = keys.into_iter().filter(|key| before.pointer(key) != after.pointer(key));
    changed.filter_map(|key| Some(Change::set(format!("{KUBEADM}/clusterConfiguration{key}"), after.pointer(key)?.clone()))).collect()
}

/// What was the target has become the cluster's own configuration. `target` stays until every client has followed.
fn endpoint(kubeadm: &Kubeadm, document: &Document, reached: &Reached<'_>) -> Vec<Change> {
    let change = kubeadm.change.as_ref().filter(|_| reached.endpoint_is_published());
    let given_up = reached.moved_virtual_ip().and_then(|virtual_ip| virtual_ip.former.as_deref());
    if change.is_none() && given_up.is_none() {
        return Vec::new();
    }
    let outdated = reached.endpoint_is_changed().then_some("target").into_iter().chain(["controlPlaneEndpoint"]);
    let outdated = outdated.map(|key| format!("{KUBEADM}/{key}")).filter(|pointer| change.is_some() && document.has(pointer));
    let mut changes: Vec<_> = outdated.map(Change::remove).collect();
    let configuration = kubeadm.configuration_of_the_target(given_up);
    for key in change.iter().flat_map(|change| &change.former).map(|_| "controlPlaneEndpoint").chain(["apiServer"]) {
        changes.extend(configuration.get(key).map(|value| Change::set(format!("{KUBEADM}/clusterConfiguration/{key}"), value.clone())));
    }
    changes
}
