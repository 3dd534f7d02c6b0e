//! What a plan writes into the `ClusterConfiguration` of a cluster with an external etcd. The steps and `replank continue` both use it.

use std::net::{IpAddr, SocketAddr};

use serde_json::{Value, json};

use crate::model::{Host, Migration};

/// Lists the members, and adds the virtual IP to the names in the certificates, and as the endpoint if there is none.
pub(super) fn complete(configuration: &mut Value, migration: &Migration, members: &[IpAddr]) {
    let etcd = &migration.cluster.etcd;
    if let Some(external) = configuration.pointer_mut("/etcd/external").and_then(Value::as_object_mut) {
        external.insert("endpoints".into(), urls(etcd.scheme(), members, &etcd.client_port.to_string()));
        external.get_mut("httpEndpoints").into_iter().for_each(|listed| replace_http_endpoints(listed, members));
    }
    let (Some(map), Some(virtual_ip)) = (configuration.as_object_mut(), &migration.cluster.virtual_ip) else { return };
    let address = virtual_ip.address.value.address;
    map.entry("controlPlaneEndpoint").or_insert(json!(SocketAddr::new(address, migration.cluster.endpoint_port().get()).to_string()));
    let Some(server) = map.entry("apiServer").or_insert_with(|| json!({})).as_object_mut() else { return };
    let (name, names) = (json!(address.to_string()), server.entry("certSANs").or_insert_with(|| json!([])));
    names.as_array_mut().filter(|names| !names.contains(&name)).into_iter().for_each(|names| names.push(name.clone()));
}

/// From v1.35 on, kubeadm checks the members at these URLs (kubernetes/kubernetes#134890). All get the scheme and the port of the first.
fn replace_http_endpoints(listed: &mut Value, members: &[IpAddr]) {
    let first = listed.get(0).and_then(Value::as_str).and_then(|url| Some((url.split_once("://")?.0, url.rsplit_once(':')?.1)));
    if let Some((scheme, port)) = first {
        *listed = urls(scheme, members, port);
    }
}

fn urls(scheme: &str, members: &[IpAddr], port: &str) -> Value {
    members.iter().map(|address| format!("{scheme}://{}:{port}", Host::Address(*address))).collect()
}
