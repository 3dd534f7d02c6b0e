//! `kubean` of the spec, from its objects.

use serde_json::Value;

use super::kubespray::{describe_releases, max_pods, variable, variable_sets};
use super::outline::{Item, Outline, typed};
use super::roles::Topology;
use super::{Cluster, cluster_name, with_v};
use crate::external::inventory::{Installer, Values};
use crate::external::origin::Found;
use crate::import::evidence::Subject;

/// Variables that other keys of the spec replace.
const OF_THE_PLAN: &[&str] = &["kube_version", "etcd_deployment_type", "kubelet_max_pods", "loadbalancer_apiserver"];

/// Variables that become `address`, or that kubespray derives from the order of a group.
const OF_A_HOST: &[&str] = &["ip", "access_ip", "etcd_member_name"];

pub fn outline(cluster: &mut Cluster<'_>, source: &Topology) -> Outline {
    let evidence = cluster.evidence;
    let sets = variable_sets(cluster);
    let key = |name: &str| evidence.values(Subject::Kubean, name);
    let mut kubean = Outline::default();
    kubean.required(
        "version",
        &key("version").iter().map(with_v).collect::<Vec<_>>(),
        "The release of kubean's operator, such as v0.34.0.",
    );
    kubean.required("image", &key("image"), "The spray-job image with which the cluster was deployed or last upgraded.");
    describe_releases(cluster, source, &sets, &mut kubean);
    kubean.required(
        "managementKubeconfig",
        &key("managementKubeconfig"),
        "The path of the kubeconfig for the cluster in which kubean's operator runs.",
    );
    kubean.optional("namespace", &key("namespace"), "kubean-system");
    let name = cluster_name(evidence);
    kubean.optional("resource", &key("resource"), name.as_str());
    for (object, suffix) in [("hostsConf", "hosts-conf"), ("varsConf", "vars-conf"), ("sshAuth", "ssh-auth")] {
        kubean.optional(object, &key(object), format!("{name}-{suffix}"));
    }
    kubean.optional("operationsLimit", &key("operationsLimit").iter().map(typed).collect::<Vec<_>>(), 5);
    kubean.optional("kubeletMaxPods", &max_pods(&sets), 110);
    kubean.optional("controlPlaneTakesPods", &takes_pods(cluster), false);
    kubean.optional("loadBalancer", &variable(&sets, "loadbalancer_apiserver"), Value::Null);
    kubean.nested("variables", variables(&sets));
    remark_on_other_variables(cluster, &sets);
    kubean
}

/// One claim for each control plane: whether it is in `kube_node`.
fn takes_pods(cluster: &Cluster<'_>) -> Vec<Found<bool>> {
    let mut claims = Vec::new();
    for inventory in cluster.evidence.inventories.iter().map(|inventory| &inventory.value) {
        let Some(control_planes) = inventory.members(Installer::Kubespray.control_plane_groups()) else { continue };
        let nodes = inventory.members(Installer::Kubespray.node_groups());
        let claim = |host| {
            nodes
                .as_ref()
                .filter(|nodes| nodes.value.contains(host))
                .map_or_else(|| control_planes.origin.with(false), |nodes| nodes.origin.with(true))
        };
        claims.extend(control_planes.value.iter().map(claim));
    }
    claims
}

fn is_free(name: &str) -> bool {
    let is_of_login = ["host", "user", "port", "connection", "pass", "become", "sudo", "ssh_", "private_key"];
    let is_of_login = name.strip_prefix("ansible_").is_some_and(|rest| is_of_login.iter().any(|start| rest.starts_with(start)));
    !OF_THE_PLAN.contains(&name) && !OF_A_HOST.contains(&name) && !is_of_login
}

/// Templates stay: Ansible evaluates them.
fn variables(sets: &[Values]) -> Outline {
    let mut outline = Outline::default();
    for (name, found) in sets.iter().flatten().filter(|(name, _)| is_free(name)) {
        let other = sets.iter().filter_map(|values| values.get(name)).find(|other| other.value != found.value);
        let differs =
            |other: &Found<Value>| Item::question(&format!("{} and {} differ. Write the right value.", other.origin, found.origin));
        outline.insert(name, other.map_or_else(|| Item::verbatim(name, found), differs));
    }
    outline
}

/// A spec has one set of variables for all machines.
fn remark_on_other_variables(cluster: &mut Cluster<'_>, sets: &[Values]) {
    let mut lost = indexmap::IndexMap::new();
    for ((inventory, variables), common) in cluster.evidence.inventories.iter().zip(&cluster.variables).zip(sets) {
        for host in inventory.value.hosts.keys().filter(|host| cluster.machines.id(host).is_some()) {
            let is_own =
                |name: &str, found: &Found<Value>| is_free(name) && common.get(name).is_none_or(|common| common.value != found.value);
            for (name, found) in variables.all_of_host(host).into_iter().filter(|(name, found)| is_own(name, found)) {
                lost.entry(name).or_insert(&found.origin);
            }
        }
    }
    let remark = |(name, origin)| {
        format!("{origin}: `{name}` holds only for some hosts, and is not in the draft; a spec has one value for all machines")
    };
    cluster.remarks.extend(lost.into_iter().map(remark));
}
