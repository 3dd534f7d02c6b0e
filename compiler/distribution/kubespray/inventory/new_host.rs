//! The lines of a host that the inventory does not have yet.

use indexmap::{IndexMap, IndexSet};
use serde_json::Value;

use super::{InventoryFile, Role, Syntax, Variables, indentation};
use crate::external::tree::boolean;
use crate::model::{Machine, MachineName, Migration};

const MEMBER_NAME: &str = "etcd_member_name";

/// Variables that belong to one host even if no other host has another value.
const OF_ONE_HOST: &[&str] = &[
    "ansible_host",
    "ansible_ssh_host",
    "ansible_user",
    "ansible_ssh_user",
    "ansible_port",
    "ansible_ssh_port",
    "ansible_connection",
    "ip",
    "ip6",
    "access_ip",
    "access_ip6",
    MEMBER_NAME,
];

const SSH_PORT: u16 = 22;

pub struct NewHosts<'a> {
    file: &'a InventoryFile,
    migration: &'a Migration,
    /// The names of all variables on the lines of machines.
    used: IndexSet<&'a str>,
    /// The variables that have one value on the lines of all machines.
    common: Variables,
    member_names: IndexMap<&'a str, String>,
}

impl<'a> NewHosts<'a> {
    pub fn new(file: &'a InventoryFile, migration: &'a Migration) -> Self {
        let machines = || file.content.hosts.iter().filter(|(name, _)| file.content.has_any_role(name));
        let mut common = Variables::new();
        if let Some((host, variables)) = machines().next() {
            let is_own = |name: &str, value: &Value| OF_ONE_HOST.contains(&name) || value.as_str().is_some_and(|text| text.contains(host));
            let is_common =
                |(name, value): &(&String, &Value)| !is_own(name, value) && machines().all(|(_, other)| other.get(*name) == Some(value));
            common.extend(variables.iter().filter(is_common).map(|(name, value)| (name.clone(), value.clone())));
        }
        let used = machines().flat_map(|(_, variables)| variables.keys().map(String::as_str)).collect();
        Self { file, migration, used, common, member_names: member_names(file, migration) }
    }

    pub fn variables(&self, name: &str) -> Variables {
        let Some(machine) = MachineName::parse(name).ok().and_then(|name| self.migration.machines.get(&name)) else {
            return Variables::new();
        };
        let uses = |names: &[&str]| names.iter().any(|name| self.used.contains(name));
        let [ip, access_ip] = if machine.address.is_ipv6() && uses(&["ip6"]) { ["ip6", "access_ip6"] } else { ["ip", "access_ip"] };
        let has_other_user = self.first_control_plane().is_none_or(|first| first.ssh.user != machine.ssh.user);
        let has_other_port =
            self.first_control_plane().is_none_or(|first| first.ssh.port != machine.ssh.port) || machine.ssh.port.get() != SSH_PORT;
        let own = [
            ("ansible_host", Some(machine.ssh.address.to_string().into())),
            (ip, Some(machine.address.to_string().into())),
            (access_ip, uses(&[access_ip]).then(|| machine.address.to_string().into())),
            ("ansible_user", (has_other_user || uses(&["ansible_user", "ansible_ssh_user"])).then(|| machine.ssh.user.to_string().into())),
            ("ansible_port", has_other_port.then(|| machine.ssh.port.get().into())),
            (MEMBER_NAME, self.member_names.get(name).map(|name| name.as_str().into())),
        ];
        own.into_iter()
            .filter_map(|(name, value)| Some((name.to_owned(), value?)))
            .chain(self.common.clone())
            .chain(self.inherited(name))
            .collect()
    }

    /// The host whose place a new one takes.
    pub(super) fn replaced(&self, name: &str) -> Option<&'a str> {
        let name = MachineName::parse(name).ok().filter(|_| !self.file.content.hosts.contains_key(name))?;
        self.migration.replaced_by(&name).map(MachineName::as_str)
    }

    /// The variables on the line of that host, except those that have its name or address, and those for its login.
    fn inherited(&self, name: &str) -> Variables {
        let Some((old, variables)) = self.replaced(name).and_then(|old| self.file.content.hosts.get_key_value(old)) else {
            return Variables::new();
        };
        let address = MachineName::parse(old).ok().and_then(|old| self.migration.machines.get(&old)).map(|old| old.address.to_string());
        let is_own = |name: &str, text: String| {
            OF_ONE_HOST.contains(&name)
                || name.starts_with("ansible_")
                || text.contains(old)
                || address.iter().any(|own| text.contains(own))
        };
        variables
            .iter()
            .filter(|(name, value)| !is_own(name, value.to_string()))
            .map(|(name, value)| (name.clone(), value.clone()))
            .collect()
    }

    fn first_control_plane(&self) -> Option<&Machine> {
        self.migration.machines.get(&self.migration.source.control_plane.first()?.value)
    }

    /// `depth` is the indentation of the other hosts of the group.
    pub fn lines(&self, name: &str, has_variables: bool, depth: usize) -> Vec<String> {
        let variables = if has_variables { self.variables(name) } else { Variables::new() };
        let margin = " ".repeat(depth);
        match self.file.syntax {
            Syntax::Ini => {
                let words = variables.iter().map(|(name, value)| format!("{name}={}", ini_value(value)));
                vec![[format!("{margin}{name}")].into_iter().chain(words).collect::<Vec<_>>().join(" ")]
            }
            Syntax::Yaml => {
                let inner = " ".repeat(depth + self.step());
                let lines = variables.iter().map(|(name, value)| format!("{inner}{name}: {}", yaml_value(value)));
                [format!("{margin}{}:", yaml_value(&name.into()))].into_iter().chain(lines).collect()
            }
        }
    }

    /// By how much the variables of a host are indented in this file.
    fn step(&self) -> usize {
        let start = self.file.entries.iter().find(|entry| entry.lines.len() > 1).map(|entry| entry.lines.start);
        let step = start.map(|start| indentation(self.file.line(start + 1)).saturating_sub(indentation(self.file.line(start))));
        step.filter(|step| *step > 0).unwrap_or(2)
    }
}

/// Where hosts have fixed member names, a new member needs an unused one. kubespray would name it `etcd` and its position, which another host
/// may have, and then the member does not start (`etcd_member_name` in roles/kubespray_defaults).
fn member_names<'a>(file: &InventoryFile, migration: &'a Migration) -> IndexMap<&'a str, String> {
    let fixed: Vec<&str> =
        file.content.hosts.values().filter_map(|host| host.get(MEMBER_NAME)?.as_str()).filter(|name| !name.is_empty()).collect();
    let numbers = fixed.iter().filter_map(|name| name.strip_prefix("etcd")?.parse::<u16>().ok()).map(usize::from);
    let first = numbers.chain([file.content.members(Role::Etcd).count()]).max().unwrap_or(0) + 1;
    let members = migration.target.etcd.iter().chain(&migration.temporary.etcd).map(|role| role.value.as_str());
    let new = members.filter(|name| !fixed.is_empty() && !file.content.hosts.contains_key(*name));
    new.zip(first..).map(|(name, number)| (name, format!("etcd{number}"))).collect()
}

/// Whether neither YAML 1.1 nor Python reads the text as anything else.
fn is_plain(text: &str) -> bool {
    let is_word = text.starts_with(|first: char| first.is_ascii_alphabetic() || "/_".contains(first)) || text.starts_with("~/");
    let is_constant = boolean(text).is_some() || ["null", "none"].contains(&text.to_ascii_lowercase().as_str());
    text.parse::<std::net::Ipv4Addr>().is_ok()
        || is_word && !is_constant && text.chars().all(|one| one.is_ascii_alphanumeric() || "._-/~@".contains(one))
}

/// JSON is YAML.
fn yaml_value(value: &Value) -> String {
    value.as_str().filter(|text| is_plain(text)).map_or_else(|| value.to_string(), str::to_owned)
}

/// Ansible splits a host line as a shell does, and evaluates each value as a Python literal if it is one.
fn ini_value(value: &Value) -> String {
    match value {
        Value::Null => "None".to_owned(),
        Value::Bool(holds) => if *holds { "True" } else { "False" }.to_owned(),
        Value::Number(number) => number.to_string(),
        Value::String(text) if is_plain(text) || ["true", "false", "yes", "no"].contains(&text.as_str()) => text.clone(),
        Value::String(_) | Value::Array(_) | Value::Object(_) => format!("'{}'", value.to_string().replace('\'', "'\"'\"'")),
    }
}
