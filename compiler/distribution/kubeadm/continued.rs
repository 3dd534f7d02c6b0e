//! The changes of the section `kubeadm` after a plan was carried out in part.

use std::net::SocketAddr;

use serde_json::{Value, json};

use super::model::Kubeadm;
use crate::model::{MachineName, Migration, PodsOnControlPlanes};
use crate::spec::v1alpha1::word;
use crate::spec::{Change, Document};
use crate::verify::Reached;

const ENDPOINTS: &str = "/spec/cluster/distribution/kubeadm/clusterConfiguration/etcd/external/endpoints";
const KUBEADM: &str = "/spec/cluster/distribution/kubeadm";
const TAINTED: &str = "/spec/cluster/distribution/kubeadm/tainted";

pub fn changes(kubeadm: &Kubeadm, document: &Document, original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let mut changes = Vec::from_iter(published(original, reached));
    changes.extend(endpoint(kubeadm, document, reached));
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

/// kubeadm's own configuration lists the members of etcd, and is written when all others are settled.
fn published(original: &Migration, reached: &Reached<'_>) -> Option<Change> {
    let members = reached.published_members().filter(|_| !original.architecture().has_stacked_etcd())?;
    let url = |name: &MachineName| {
        let address = SocketAddr::new(original.machines.get(name)?.address, original.cluster.etcd.client_port.get());
        Some(format!("{}://{address}", original.cluster.etcd.scheme()))
    };
    Some(Change::set(ENDPOINTS, members.iter().filter_map(url).collect::<Value>()))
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
