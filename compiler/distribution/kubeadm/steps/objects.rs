//! Objects of the cluster that a step changes.
//!
//! Serialized, never templated. Does not know when they are put in place.

use serde_json::{Map, Value, json};

use crate::distribution::kubeadm::model::{Kubeadm, Monitoring};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::Moment;
use crate::model::MachineName;

/// The control planes as releases before v1.22 list them, for kubeadm of those releases.
pub fn cluster_status(moment: &Moment<'_>, kubeadm: &Kubeadm, servers: &[MachineName]) -> Artifact {
    let place = |name: &MachineName| {
        let address = moment.address(name)?.to_string();
        Some((name.to_string(), json!({ "advertiseAddress": address, "bindPort": kubeadm.api_server_port })))
    };
    let places: Map<String, Value> = servers.iter().filter_map(place).collect();
    let schema = kubeadm.configuration.get("apiVersion").cloned().unwrap_or_default();
    Artifact {
        name: "cluster-status.yaml",
        kind: ArtifactKind::KubeadmConfig,
        destination: Destination::InCluster { object: "configmaps/kubeadm-config".to_owned() },
        body: Body::Yaml(json!({ "apiVersion": schema, "kind": "ClusterStatus", "apiEndpoints": places })),
    }
}

/// The objects through which API servers are watched, each with a list of addresses, and with ports for one that has none yet. As JSON, for a
/// patch: labels and further ports of an object are its owner's.
pub fn monitoring(moment: &Moment<'_>, kubeadm: &Kubeadm, servers: &[MachineName]) -> Value {
    let addresses = servers.iter().filter_map(|name| moment.address(name)).map(|address| json!({ "ip": address.to_string() }));
    let addresses = Value::Array(addresses.collect()).to_string();
    let object = |each: &Monitoring| {
        let ports = json!([{ "name": each.port_name, "port": each.port, "protocol": "TCP" }]).to_string();
        json!({ "namespace": each.namespace, "name": each.name, "addresses": addresses, "ports": ports })
    };
    kubeadm.monitoring.iter().map(object).collect()
}
