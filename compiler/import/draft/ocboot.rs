//! Machines, roles and `ocboot` of the spec, from the configuration of ocboot (ocboot, lib/ocboot.py).

use indexmap::IndexSet;
use serde_json::Value;

use super::machines::{Id, Machines, unnamed};
use super::outline::{Outline, typed};
use crate::external::origin::Found;
use crate::external::tree::{Tree, boolean};
use crate::external::words::{is_address, is_local};

/// The servers, and the agents.
fn hosts(configuration: &Tree) -> [Vec<&Tree>; 2] {
    let servers = configuration.get("primary_master_node").into_iter().chain(configuration.items_at("master_nodes/hosts"));
    [servers.collect(), configuration.items_at("worker_nodes/hosts").iter().collect()]
}

/// The ssh address, and the address in the cluster. `use_local` stands for 127.0.0.1.
fn addresses(host: &Tree, configuration: &Found<Tree>) -> [Option<Found<String>>; 2] {
    let found = |key: &str| host.found(key, &configuration.origin);
    let login = found("host").or_else(|| found("hostname")).filter(|login| !is_local(&login.value));
    let address = found("node_ip").or_else(|| login.clone().filter(|login| is_address(&login.value)));
    [login, address]
}

/// What identifies the host among the machines.
fn aliases(host: &Tree, configuration: &Found<Tree>) -> Vec<String> {
    let all: Vec<String> = addresses(host, configuration).into_iter().flatten().map(|address| address.value).collect();
    if all.is_empty() { vec![format!("the host in {}", configuration.origin.at(host.line))] } else { all }
}

pub fn add_machines(configuration: &Found<Tree>, machines: &mut Machines) {
    for host in hosts(&configuration.value).into_iter().flatten() {
        let aliases = aliases(host, configuration);
        let id = machines
            .find_or_add(&unnamed(aliases.last().map_or("", String::as_str)), &aliases.iter().map(String::as_str).collect::<Vec<_>>());
        let ([login, address], machine) = (addresses(host, configuration), machines.get_mut(id));
        machine.addresses.extend(address);
        machine.ssh_addresses.extend(login);
        machine.ssh_users.extend(host.found("user", &configuration.origin));
        machine.ssh_ports.extend(host.found("port", &configuration.origin));
    }
}

fn id(host: &Tree, configuration: &Found<Tree>, machines: &Machines) -> Option<Id> {
    aliases(host, configuration).iter().find_map(|alias| machines.id(alias))
}

/// The servers, and the agents.
pub fn roles(configuration: &Found<Tree>, machines: &Machines) -> [Found<IndexSet<Id>>; 2] {
    hosts(&configuration.value).map(|hosts| {
        let origin = configuration.origin.at(hosts.first().map_or(0, |host| host.line));
        origin.with(hosts.iter().filter_map(|host| id(host, configuration, machines)).collect())
    })
}

fn primary(configuration: &Found<Tree>, key: &str) -> Vec<Found<String>> {
    configuration.value.found(&format!("primary_master_node/{key}"), &configuration.origin).into_iter().collect()
}

/// With `high_availability`, keepalived holds `controlplane_host`.
pub fn virtual_ip(configuration: &Found<Tree>) -> Option<Found<String>> {
    let is_on = primary(configuration, "high_availability").iter().any(|value| boolean(&value.value) == Some(true));
    primary(configuration, "controlplane_host").into_iter().find(|_| is_on)
}

pub fn outline(configuration: &Found<Tree>, machines: &Machines) -> Outline {
    let text = |key: &str| primary(configuration, key);
    let truth = |values: Vec<Found<String>>| -> Vec<Found<bool>> {
        values.iter().filter_map(|value| value.filter_map(|word| boolean(word))).collect()
    };
    let mut ocboot = Outline::default();
    ocboot.question("release", "The tag of the ocboot that installed the cluster, such as master-v4.0.3-4.");
    let stacks: Vec<_> = text("product_version").iter().map(|product| product.map(|product| stack(product))).collect();
    ocboot.required("stack", &stacks, "The stack of Cloudpods: full, cmp, virt, light-virt or ai.");
    ocboot.required("onecloudVersion", &text("onecloud_version"), "The release of Cloudpods, such as v3.11.9.");
    ocboot.optional("imageRepository", &text("image_repository"), Value::Null);
    let mut database = Outline::default();
    database.required("host", &text("db_host"), "The address of the database of Cloudpods.");
    database.optional("port", &text("db_port").iter().map(typed).collect::<Vec<_>>(), 3306);
    database.optional("user", &text("db_user"), "root");
    database.question("password", "A reference to the password of the database, such as {env: DB_PASSWORD}.");
    ocboot.nested("database", database);
    ocboot.optional("enableMinio", &truth(text("enable_minio")), false);
    ocboot.optional(
        "asController",
        &truth(configuration.value.found("master_nodes/as_controller", &configuration.origin).into_iter().collect()),
        true,
    );
    ocboot.optional("asHost", &truth(text("as_host")), Value::Null);
    let (mut interfaces, [servers, _]) = (Outline::default(), hosts(&configuration.value));
    for (host, id) in servers.into_iter().filter_map(|host| Some((host, id(host, configuration, machines)?))) {
        let network =
            host.items_at("host_networks").first().or(host.get("host_networks")).and_then(|network| Some((network.text()?, network.line)));
        let interface = network.and_then(|(text, line)| Some(configuration.origin.at(line).with(text.split('/').next()?)));
        interfaces.optional(&machines.get(id).name, interface.as_slice(), "");
    }
    ocboot.nested("hostNetworks", interfaces);
    let mut network = Outline::default();
    for (key, name) in [("pods", "pod_network_cidr"), ("services", "service_cidr"), ("domain", "service_dns_domain")] {
        network.optional(key, &text(name), "");
    }
    ocboot.compact("network", network);
    ocboot.optional("region", &text("region"), "region0");
    ocboot.optional("zone", &text("zone"), "zone0");
    ocboot
}

/// The word of `run.py` for a `product_version`.
fn stack(product: &str) -> String {
    match product {
        "FullStack" => "full".to_owned(),
        "Edge" => "virt".to_owned(),
        "LightEdge" => "light-virt".to_owned(),
        other => other.to_lowercase(),
    }
}
