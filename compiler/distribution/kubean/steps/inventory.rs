//! `hosts.yml` and `group_vars.yml`: the machines as kubespray lists them, and the variables of the whole cluster.
//!
//! The order of a group has a meaning, and values here keep it. No password stands in either: the cluster's SSH key opens every
//! machine. Does not know which step changes the list.

use serde_json::{Map, Value, json};

use crate::distribution::kubean::model::Kubean;
use crate::distribution::playbooks::steps::arguments::nodes;
use crate::ir::Inventory;
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::Moment;
use crate::lower::shared::workstation::list;
use crate::model::{Machine, MachineName, Migration};

pub const HOSTS_FILE: &str = "hosts-conf.yaml";
pub const VARIABLES_FILE: &str = "vars-conf.yaml";

/// What ansible uses unless it is told otherwise.
const SSH_PORT: u16 = 22;

/// The ConfigMap with a list of machines.
pub fn hosts_conf(moment: &Moment<'_>, kubean: &Kubean, inventory: &Inventory) -> Artifact {
    let entries = vec![("hosts.yml", hosts(inventory.machines().filter_map(|name| moment.located(name)), kubean, inventory))];
    config_map(HOSTS_FILE, kubean.hosts_conf.as_str(), kubean, entries)
}

/// The bytes of `hosts.yml`, without comments and quotes.
pub fn size(migration: &Migration, kubean: &Kubean, inventory: &Inventory) -> usize {
    size_as_yaml(&hosts(inventory.machines().filter_map(|name| migration.machines.get(name)), kubean, inventory), 0)
}

/// The bytes after the colon of a key, without the last line break.
fn size_as_yaml(value: &Value, indentation: usize) -> usize {
    match value.as_object().filter(|fields| !fields.is_empty()) {
        Some(fields) => {
            fields.iter().map(|(key, value)| indentation + key.len() + ":\n".len() + size_as_yaml(value, indentation + 2)).sum()
        }
        None => 1 + value.as_str().map_or_else(|| value.to_string().len(), str::len),
    }
}

/// The ConfigMap with the variables.
pub fn vars_conf(kubean: &Kubean) -> Artifact {
    config_map(VARIABLES_FILE, kubean.vars_conf.as_str(), kubean, vec![("group_vars.yml", variables(kubean))])
}

/// What the ConfigMaps of the operator may have today, and lose in the first phase: machines that are out of the cluster, and the old endpoint.
pub fn replaced(moment: &Moment<'_>) -> Option<Artifact> {
    let (migration, inventory) = (moment.migration, &moment.step.standing.inventory);
    let may_be_listed = |name: &&MachineName| migration.unsettled || migration.is_failed(name);
    let hosts = migration.machines.keys().filter(may_be_listed).filter(|name| !inventory.lists(name)).map(|name| format!("host {name}"));
    let endpoint = migration.architecture().former_endpoint().map(|_| "variable loadbalancer_apiserver".to_owned());
    let lines: Vec<String> = hosts.chain(endpoint).collect();
    (!lines.is_empty()).then(|| list("replaced", ArtifactKind::SettingList, &lines))
}

/// A ConfigMap beside the operator.
pub fn config_map(file: &'static str, name: &str, kubean: &Kubean, entries: Vec<(&'static str, Value)>) -> Artifact {
    Artifact {
        name: file,
        kind: ArtifactKind::ConfigMap,
        destination: Destination::InCluster { object: format!("configmaps/{name}") },
        body: Body::ConfigMap { name: name.to_owned(), namespace: kubean.namespace.to_string(), entries },
    }
}

/// `json!` would copy the hosts once for each level.
fn hosts<'m>(machines: impl Iterator<Item = &'m Machine>, kubean: &Kubean, inventory: &Inventory) -> Value {
    let hosts = machines.map(|machine| (machine.name.as_str(), host(machine))).collect();
    let children = Value::from_iter([
        ("kube_control_plane", group(&inventory.control_plane)),
        ("kube_node", group(nodes(&kubean.installation, inventory))),
        ("etcd", group(&inventory.etcd)),
        ("k8s_cluster", json!({ "children": { "kube_control_plane": null, "kube_node": null } })),
        ("calico_rr", json!({ "hosts": {} })),
    ]);
    Value::from_iter([("all", Value::from_iter([("hosts", hosts), ("children", children)]))])
}

/// With both addresses said: without them kubespray asks the machine, which fails for one that a limit leaves out.
fn host(machine: &Machine) -> Value {
    let address = machine.address.to_string();
    let port = (machine.ssh.port.get() != SSH_PORT).then(|| ("ansible_port", json!(machine.ssh.port)));
    let fields = [
        ("ip", address.clone().into()),
        ("access_ip", address.into()),
        ("ansible_host", machine.ssh.address.to_string().into()),
        ("ansible_connection", json!("ssh")),
        ("ansible_user", json!(machine.ssh.user)),
    ];
    fields.into_iter().chain(port).collect()
}

fn group<'n>(names: impl IntoIterator<Item = &'n MachineName>) -> Value {
    Value::from_iter([("hosts", names.into_iter().map(|name| (name.as_str(), Value::Null)).collect::<Value>())])
}

fn variables(kubean: &Kubean) -> Value {
    let mut variables = Map::new();
    variables.insert("kube_version".into(), json!(kubean.installation.kube_version.to_string()));
    variables.insert("etcd_deployment_type".into(), json!(kubean.installation.etcd_deployment.name()));
    variables.insert("kubelet_max_pods".into(), json!(kubean.installation.kubelet_max_pods));
    if let Some(balancer) = &kubean.installation.load_balancer {
        let value = json!({ "address": balancer.address.to_string(), "port": balancer.port });
        variables.insert("loadbalancer_apiserver".into(), value);
    }
    variables.extend(kubean.installation.variables.iter().map(|(name, value)| (name.clone(), value.clone())));
    Value::Object(variables)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::distribution::kubean::steps::fixture::{self, IN_PLACE, REPLACED};

    fn names(text: &str) -> Vec<MachineName> {
        text.split(' ').map(|name| MachineName::parse(name).unwrap()).collect()
    }

    #[test]
    fn a_list_keeps_the_order_that_it_is_given_and_has_every_group() {
        let (migration, section) = fixture::resolved(IN_PLACE);
        let list = Inventory {
            control_plane: names("master-2 master-3 master-1"),
            workers: names("worker").into(),
            etcd: names("master-3 master-1"),
        };
        let text = json!(hosts(list.machines().map(|name| &migration.machines[name]), &section, &list)).to_string();
        let groups = concat!(
            r#""children":{"kube_control_plane":{"hosts":{"master-2":null,"master-3":null,"master-1":null}},"#,
            r#""kube_node":{"hosts":{"master-2":null,"master-3":null,"master-1":null,"worker":null}},"#,
            r#""etcd":{"hosts":{"master-3":null,"master-1":null}},"#,
            r#""k8s_cluster":{"children":{"kube_control_plane":null,"kube_node":null}},"calico_rr":{"hosts":{}}}"#,
        );
        assert!(text.contains(groups), "{text}");
        let first = r#""hosts":{"master-2":{"ip":"10.6.1.12","access_ip":"10.6.1.12","ansible_host":"10.6.1.12","ansible_connection":"ssh","ansible_user":"root"},"#;
        assert!(text.contains(first) && text.contains(r#""ansible_user":"ops","ansible_port":2222"#), "{text}");
    }

    #[test]
    fn the_size_is_that_of_the_written_file() {
        let (migration, section) = fixture::resolved(IN_PLACE);
        let list = &fixture::plan(&migration).steps[0].standing.inventory;
        let written = crate::render::yaml::write(&hosts(list.machines().map(|name| &migration.machines[name]), &section, list)).unwrap();
        assert_eq!(size(&migration, &section, list), written.len());
    }

    #[test]
    fn variables_pin_the_version_in_the_form_of_the_image() {
        let of = |text: &str| variables(&fixture::resolved(text).1);
        assert_eq!(of(IN_PLACE), json!({ "kube_version": "v1.27.5", "etcd_deployment_type": "kubeadm", "kubelet_max_pods": 110 }));
        assert_eq!(of(REPLACED)["kube_version"], "1.33.8");
        assert_eq!(of(REPLACED)["loadbalancer_apiserver"], json!({ "address": "10.8.0.5", "port": 6443 }));
    }
}
