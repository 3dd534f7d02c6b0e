//! The configuration that kubeadm is given: the cluster's own, with what one step changes.
//!
//! Serialized from the object that the spec holds, so that nothing of it is lost. Does not know which phases of kubeadm read it.

use serde_json::{Map, Value, json};

use crate::distribution::kubeadm::external;
use crate::distribution::kubeadm::model::Kubeadm;
use crate::lower::moment::Moment;
use crate::lower::shared::etcd::object;
use crate::lower::shared::virtual_ip;
use crate::model::{MachineName, PodsOnControlPlanes};

/// The cluster's own, as the spec has it.
pub fn of_the_cluster(kubeadm: &Kubeadm) -> Value {
    kubeadm.configuration.clone()
}

/// That of the target, with the address at which a moving endpoint is in this step.
pub fn of_the_step(moment: &Moment<'_>, kubeadm: &Kubeadm) -> Value {
    let endpoint = moment.endpoint.and_then(|server| moment.address(server));
    let endpoint = endpoint.map(|address| std::net::SocketAddr::new(address, kubeadm.api_server_port.get()).to_string());
    let configuration = object(kubeadm.configuration_of_the_target(virtual_ip::given_up(moment))).into_iter();
    sorted_by_name(configuration.chain(endpoint.map(|text| ("controlPlaneEndpoint".to_owned(), json!(text)))).collect())
}

/// With the endpoints of the moment, and an address and certificates for the virtual IP.
pub fn with_datastore(moment: &Moment<'_>, kubeadm: &Kubeadm, datastore: &[MachineName]) -> Value {
    let mut configuration = of_the_step(moment, kubeadm);
    let members: Vec<_> = datastore.iter().filter_map(|name| moment.address(name)).collect();
    if !kubeadm.is_stacked {
        external::complete(&mut configuration, moment.migration, &members);
    }
    sorted_by_name(configuration)
}

/// Keys that were added stand where their names belong.
fn sorted_by_name(value: Value) -> Value {
    let Value::Object(map) = value else { return value };
    let mut entries: Vec<(String, Value)> = map.into_iter().collect();
    entries.sort_by(|(one, _), (other, _)| one.cmp(other));
    Value::Object(entries.into_iter().collect::<Map<_, _>>())
}

/// What one machine is to itself, for the phases of `kubeadm init` on it.
pub fn of_the_machine(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName) -> Value {
    let address = moment.address(machine).map(|address| address.to_string());
    let configuration = json!({
        "apiVersion": schema(kubeadm), "kind": "InitConfiguration",
        "localAPIEndpoint": { "advertiseAddress": address, "bindPort": kubeadm.api_server_port },
        "nodeRegistration": { "name": machine, "taints": taints(moment, kubeadm, machine) },
    });
    with_patches(kubeadm, configuration)
}

/// How a machine joins as a node. The token and the digest of the authority are known at run time only, and come from a kubeconfig.
pub fn of_the_joiner(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName, discovery: &str, taints: &Value) -> Value {
    let mut flags = kubeadm.join.kubelet_flags(moment.migration.becomes_control_plane(machine)).clone();
    flags.extend(moment.address(machine).map(|address| ("node-ip".to_owned(), address.to_string())));
    // A list from v1beta4 on.
    let is_list = schema(kubeadm).as_str().is_some_and(|schema| !schema.ends_with("v1beta2") && !schema.ends_with("v1beta3"));
    let flags = if is_list { flags.iter().map(|(name, value)| json!({ "name": name, "value": value })).collect() } else { json!(flags) };
    let mut registration = object(json!({ "name": machine, "taints": taints, "kubeletExtraArgs": flags }));
    let ignored = &kubeadm.join.ignored_preflight_errors;
    registration.extend((!ignored.is_empty()).then(|| ("ignorePreflightErrors".to_owned(), json!(ignored))));
    let configuration = json!({
        "apiVersion": schema(kubeadm), "kind": "JoinConfiguration",
        // Where the kubelet looks for it; kubeadm itself would write it to /etc/kubernetes/pki.
        "caCertPath": format!("{}/ca.crt", super::files::directory(kubeadm)),
        "discovery": { "file": { "kubeConfigPath": discovery } },
        "nodeRegistration": registration,
    });
    with_patches(kubeadm, configuration)
}

fn with_patches(kubeadm: &Kubeadm, configuration: Value) -> Value {
    let patches = kubeadm.join.patches.as_ref().map(|directory| ("patches".to_owned(), json!({ "directory": directory })));
    object(configuration).into_iter().chain(patches).collect()
}

/// The taints of a control plane; none where control planes take pods of everybody.
pub fn taints(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName) -> Value {
    let is_open = match kubeadm.takes_pods {
        PodsOnControlPlanes::Always => true,
        PodsOnControlPlanes::Never => false,
        PodsOnControlPlanes::Source => moment.migration.source_takes_pods(machine),
    };
    let taint = |key: &&str| json!({ "key": key, "effect": "NoSchedule" });
    if is_open { json!([]) } else { kubeadm.taints().iter().map(taint).collect() }
}

fn schema(kubeadm: &Kubeadm) -> Value {
    kubeadm.configuration.get("apiVersion").cloned().unwrap_or_default()
}
