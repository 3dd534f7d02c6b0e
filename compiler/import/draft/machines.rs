//! Finds the machines in all files, and recognizes one machine in two files by its name or address.

use std::collections::{BTreeMap, BTreeSet};

use super::outline::{Outline, as_text, is_template, typed};
use super::{ocboot, ssh};
use crate::external::inventory::{Installer, Inventory, Variables};
use crate::external::origin::{Found, Origin};
use crate::external::words::{is_address, is_local};
use crate::import::evidence::{Evidence, Subject};
use crate::spec::QUESTION;

/// The position of a machine in `Machines`.
pub type Id = usize;

#[derive(Default)]
pub struct Machine {
    pub name: String,
    pub addresses: Vec<Found<String>>,
    /// From `--replace`.
    pub new_address: Option<String>,
    pub ssh_addresses: Vec<Found<String>>,
    pub ssh_users: Vec<Found<String>>,
    pub ssh_ports: Vec<Found<String>>,
    pub ssh_keys: Vec<Found<String>>,
    pub jump_hosts: Vec<Found<String>>,
    pub is_in_inventory: bool,
    /// Where its node is not Ready.
    pub not_ready: Option<Origin>,
    pub has_failed: bool,
    /// From `--replace`.
    pub replaces: Option<Id>,
    /// The labels and taints that users have set on its node.
    pub labels: Vec<(String, String)>,
    pub taints: Vec<String>,
}

impl Machine {
    pub fn address(&self) -> Option<&str> {
        self.addresses.iter().map(|address| address.value.as_str()).find(|address| is_address(address))
    }
}

#[derive(Default)]
pub struct Machines {
    all: Vec<Machine>,
    /// By every name and address that a file has for the machine.
    ids: BTreeMap<String, Id>,
    /// Returned for an id that no machine has.
    missing: Machine,
}

impl Machines {
    pub fn new(evidence: &Evidence, variables: &[Variables<'_>]) -> Self {
        let mut machines = Self::default();
        for node in evidence.nodes() {
            let machine = machines.add_named(&node.name.value, node.address.clone());
            machine.labels.extend(node.labels.iter().cloned());
            machine.taints.extend(node.taints.iter().filter(|taint| !machine.taints.contains(taint)).cloned().collect::<Vec<_>>());
            machine.not_ready = node.is_ready.as_ref().filter(|is_ready| !is_ready.value).map(|is_ready| is_ready.origin.clone());
        }
        for collected in evidence.of(Subject::Machine) {
            let Some(name) = collected.last("name") else { continue };
            let machine = machines.add_named(&name.value, collected.last("address").cloned());
            machine.ssh_addresses.extend(collected.last("ssh-address").cloned());
            machine.ssh_users.extend(collected.last("ssh-user").cloned());
            machine.ssh_ports.extend(collected.last("ssh-port").cloned());
        }
        for (inventory, variables) in evidence.inventories.iter().zip(variables) {
            machines.add_inventory(&inventory.value, variables);
        }
        evidence.ocboot.iter().for_each(|configuration| ocboot::add_machines(configuration, &mut machines));
        machines
    }

    pub fn len(&self) -> usize {
        self.all.len()
    }

    pub fn get(&self, id: Id) -> &Machine {
        self.all.get(id).unwrap_or(&self.missing)
    }

    pub fn get_mut(&mut self, id: Id) -> &mut Machine {
        self.all.get_mut(id).unwrap_or(&mut self.missing)
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.all.iter().map(|machine| machine.name.as_str())
    }

    pub fn id(&self, name_or_address: &str) -> Option<Id> {
        self.ids.get(name_or_address).copied()
    }

    /// A URL may have the full DNS name of a node that has a short one.
    pub fn id_of_host(&self, host: &str) -> Option<Id> {
        self.id(host).or_else(|| self.id(host.to_lowercase().split('.').next().filter(|_| !is_address(host))?))
    }

    /// The machine that has one of these names or addresses, or a new one with this name.
    pub fn find_or_add(&mut self, name: &str, aliases: &[&str]) -> Id {
        let aliases = || aliases.iter().filter(|alias| !is_local(alias) && !is_template(alias));
        let id = aliases().find_map(|alias| self.id(alias)).unwrap_or(self.all.len());
        if id == self.all.len() {
            self.all.push(Machine { name: name.to_owned(), ..Machine::default() });
        }
        for alias in aliases() {
            self.ids.entry((*alias).to_owned()).or_insert(id);
        }
        id
    }

    /// Two nodes are two machines, also with one address.
    pub fn add_named(&mut self, name: &str, address: Option<Found<String>>) -> &mut Machine {
        let id = self.find_or_add(name, &[name]);
        if let Some(address) = &address {
            self.ids.entry(address.value.clone()).or_insert(id);
        }
        let machine = self.get_mut(id);
        machine.addresses.extend(address);
        machine
    }

    /// Hosts of other groups belong to other products, or are jump hosts.
    fn add_inventory(&mut self, inventory: &Inventory, variables: &Variables<'_>) {
        let Some(installer) = inventory.installer() else { return };
        let groups = [installer.control_plane_groups(), installer.node_groups(), &["etcd"]].concat();
        let (members, known) = (inventory.members(&groups).map(|members| members.value).unwrap_or_default(), self.all.len());
        for (host, entry) in inventory.hosts.iter().filter(|(host, _)| members.contains(host.as_str())) {
            let variable = |names: &[&str]| variables.of_host(host, names).map(as_text);
            let is_on_workstation = variable(&["ansible_connection"]).is_some_and(|connection| connection.value == "local");
            let login = variable(&["ansible_ssh_host", "ansible_host"]).filter(|login| !is_on_workstation || !is_local(&login.value));
            let login = login.or_else(|| is_address(host).then(|| entry.origin.with(host.clone())));
            let address = variable(&["access_ip", "ip"]);
            // Hosts of one inventory may share an ssh address, so only machines of earlier files are recognized by it.
            let same = [&address, &login].into_iter().flatten().filter_map(|found| self.id(&found.value)).find(|id| *id < known);
            let name = if is_address(host) { unnamed(host) } else { host.clone() };
            let id = self.id(host).filter(|_| !is_address(host)).or(same).unwrap_or_else(|| self.find_or_add(&name, &[&name]));
            self.ids.entry(host.clone()).or_insert(id);
            // Without `ip`, kubespray takes the address of the default route. k3s-ansible joins nodes at the address of the inventory.
            let is_assumed = installer == Installer::K3sAnsible && self.get(id).addresses.is_empty();
            let address = address.or_else(|| login.clone().filter(|login| is_assumed && is_address(&login.value)));
            for alias in [&address, &login].into_iter().flatten().filter(|alias| is_address(&alias.value) && !is_local(&alias.value)) {
                self.ids.entry(alias.value.clone()).or_insert(id);
            }
            let machine = self.get_mut(id);
            machine.is_in_inventory = true;
            machine.addresses.extend(address);
            machine.ssh_addresses.extend(login);
            machine.ssh_users.extend(variable(&["ansible_ssh_user", "ansible_user"]));
            machine.ssh_ports.extend(variable(&["ansible_ssh_port", "ansible_port"]));
            machine.ssh_keys.extend(variable(&["ansible_ssh_private_key_file", "ansible_private_key_file"]));
            machine
                .jump_hosts
                .extend(variable(&["ansible_ssh_common_args"]).and_then(|options| options.filter_map(|text| ssh::jump_host(text))));
        }
    }

    /// The machine that a file belongs to: the one that its content names, or else the last one that its path names.
    pub fn owner(&self, origin: &Origin) -> Option<Id> {
        let in_content = origin.file.host.as_ref().and_then(|host| self.id_of_host(host));
        in_content
            .or_else(|| origin.file.path.rsplit('/').filter(|part| !["k3s", "etcd"].contains(part)).find_map(|part| self.named_in(part)))
    }

    /// The longest name between two separators, as `control-1` in `keepalived.control-1.conf`.
    fn named_in(&self, text: &str) -> Option<Id> {
        let separators: Vec<usize> = text.match_indices(['.', '-', '_', '+', ' ']).map(|(at, _)| at).take(32).collect();
        let starts = std::iter::once(0).chain(separators.iter().map(|at| at + 1));
        let pieces = starts.flat_map(|start| separators.iter().copied().chain([text.len()]).filter_map(move |end| text.get(start..end)));
        pieces.filter_map(|piece| Some((piece.len(), self.id(piece)?))).max().map(|(_, id)| id)
    }
}

/// The name of a node that a file knows only by its address.
pub fn unnamed(address: &str) -> String {
    format!("{QUESTION}Node name of {address}")
}

pub fn outline(machines: &Machines, listed: &BTreeSet<Id>, defaults: &ssh::Defaults, remarks: &mut Vec<String>) -> Outline {
    let mut all = Outline::default();
    for machine in listed.iter().map(|id| machines.get(*id)) {
        let mut entry = Outline::default();
        let question = "No file has the address of this machine in the cluster: INTERNAL-IP of `kubectl get nodes -o wide`.";
        match &machine.new_address {
            None => entry.required("address", &machine.addresses, question),
            Some(address) => {
                let mut both = Outline::default();
                both.required("source", &machine.addresses, question);
                both.constant("target", address.as_str(), "--replace");
                entry.compact("address", both);
            }
        }
        let mut login = Outline::default();
        login.optional("user", &machine.ssh_users, defaults.user.as_str());
        login.optional("port", &machine.ssh_ports.iter().map(typed).collect::<Vec<_>>(), defaults.port);
        login.optional("address", &machine.ssh_addresses, machine.address());
        entry.compact("ssh", login);
        if let Some(old) = machine.replaces.map(|id| machines.get(id)) {
            entry.constant("replaces", old.name.as_str(), "--replace");
            entry.compact("node", node(old, &machine.name, remarks));
        }
        match (&machine.not_ready, machine.has_failed) {
            (_, true) => entry.constant("state", "failed", "--failed"),
            (Some(origin), false) => entry
                .question("state", &format!("The node is not Ready in {origin}. Write `failed` if it is down for good, else `running`.")),
            (None, false) => {}
        }
        all.compact(&machine.name, entry);
    }
    all
}

/// The labels and taints of the node that is replaced. The new machine may be in another zone.
fn node(old: &Machine, name: &str, remarks: &mut Vec<String>) -> Outline {
    let (of_place, labels): (BTreeMap<_, _>, BTreeMap<_, _>) =
        old.labels.iter().cloned().partition(|(key, _)| key.starts_with("topology."));
    let remark = |(key, value)| format!("{} has the label {key}={value}; write that of {name} under its `node.labels`", old.name);
    remarks.extend(of_place.into_iter().map(remark));
    let mut node = Outline::default();
    if !labels.is_empty() {
        node.constant("labels", serde_json::json!(labels), format!("the node {}", old.name));
    }
    if !old.taints.is_empty() {
        node.constant("taints", old.taints.clone(), format!("the node {}", old.name));
    }
    node
}
