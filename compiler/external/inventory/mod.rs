//! An Ansible inventory: hosts, groups, and their variables (ansible, lib/ansible/inventory).

mod ini;
mod pattern;
mod variables;
mod yaml;

use indexmap::{IndexMap, IndexSet};
use serde_json::Value;

use super::origin::{Found, Malformed, Origin};
pub use ini::{is_ini, read_ini};
pub use variables::{Scope, VariableFile, Variables, is_variables, scope_of};
pub use yaml::{is_yaml, read_yaml};

/// Twenty times the nodes of the largest cluster that Kubernetes supports.
const MOST_HOSTS: usize = 100_000;

/// The entries of all groups and host variables together.
const MOST_ENTRIES: usize = 20 * MOST_HOSTS;

pub type Values = IndexMap<String, Found<Value>>;

#[derive(Default)]
pub struct Inventory {
    pub hosts: IndexMap<String, Found<Values>>,
    /// In the order of the file.
    pub host_lines: Vec<HostLine>,
    groups: IndexMap<String, Group>,
    entries: usize,
}

/// A line that lists one host, or a range of hosts, in a group.
#[derive(Debug, Clone)]
pub struct HostLine {
    pub group: String,
    pub pattern: String,
    pub names: Vec<String>,
    pub has_variables: bool,
    pub line: usize,
}

#[derive(Default)]
struct Group {
    origin: Option<Origin>,
    /// The line below which its hosts are listed.
    heading: Option<usize>,
    hosts: IndexSet<String>,
    children: IndexSet<String>,
    variables: Values,
}

/// The tool whose group names an inventory has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Installer {
    Kubespray,
    K3sAnsible,
}

impl Installer {
    /// kubespray takes the union of the names from before and after v2.16.
    pub fn control_plane_groups(self) -> &'static [&'static str] {
        match self {
            Self::Kubespray => &["kube_control_plane", "kube-master", "kube_master"],
            Self::K3sAnsible => &["server", "master"],
        }
    }

    pub fn node_groups(self) -> &'static [&'static str] {
        match self {
            Self::Kubespray => &["kube_node", "kube-node"],
            Self::K3sAnsible => &["agent", "node"],
        }
    }
}

impl Inventory {
    pub fn installer(&self) -> Option<Installer> {
        [Installer::Kubespray, Installer::K3sAnsible].into_iter().find(|installer| self.members(installer.control_plane_groups()).is_some())
    }

    /// The hosts of these groups, if there are any, in Ansible's order: those of a group before those of its children.
    pub fn members(&self, names: &[&str]) -> Option<Found<IndexSet<&str>>> {
        let groups = names.iter().flat_map(|name| self.descendants(name)).filter_map(|name| self.groups.get(name));
        let hosts: IndexSet<&str> = groups.flat_map(|group| &group.hosts).map(String::as_str).collect();
        let origin = names.iter().find_map(|name| self.groups.get(*name)?.origin.as_ref())?;
        (!hosts.is_empty()).then(|| origin.with(hosts))
    }

    /// Each group that has a section or a key for hosts, with that line.
    pub fn headings(&self) -> impl Iterator<Item = (&str, usize)> {
        self.groups.iter().filter_map(|(name, group)| Some((name.as_str(), group.heading?)))
    }

    /// The group and all below it, level by level.
    pub fn descendants<'i>(&'i self, name: &'i str) -> IndexSet<&'i str> {
        let (mut found, mut next) = (IndexSet::from([name]), 0);
        while let Some(name) = found.get_index(next) {
            found.extend(self.groups.get(*name).into_iter().flat_map(|group| &group.children).map(String::as_str));
            next += 1;
        }
        found
    }

    fn group(&mut self, name: &str, origin: &Origin) -> &mut Group {
        let group = self.groups.entry(name.to_owned()).or_default();
        group.origin.get_or_insert_with(|| origin.clone());
        group
    }

    /// The pattern may have ranges and a port. The port counts only where the host first appears.
    fn add_hosts(&mut self, group: &str, pattern: &str, variables: &Values, origin: &Origin) -> Result<(), Malformed> {
        let (names, port) = pattern::expand(pattern, MOST_HOSTS).map_err(|message| Malformed::new(origin.line, message))?;
        self.entries += names.len() * (1 + variables.len());
        if self.entries <= MOST_ENTRIES {
            self.host_lines.push(HostLine {
                group: group.to_owned(),
                pattern: pattern.to_owned(),
                names: names.clone(),
                has_variables: !variables.is_empty() || port.is_some(),
                line: origin.line,
            });
        }
        for name in names.into_iter().take_while(|_| self.entries <= MOST_ENTRIES).collect::<Vec<_>>() {
            let port = port.map(|port| ("ansible_port".to_owned(), origin.with(Value::from(port))));
            let host = self.hosts.entry(name.clone()).or_insert_with(|| origin.with(port.into_iter().collect()));
            host.value.extend(variables.clone());
            self.group(group, origin).hosts.insert(name);
        }
        if self.hosts.len() > MOST_HOSTS || self.entries > MOST_ENTRIES {
            let message =
                format!("expected at most {MOST_HOSTS} hosts and {MOST_ENTRIES} entries, found more; import the inventory of one cluster");
            return Err(Malformed::new(origin.line, message));
        }
        Ok(())
    }

    /// Each group counts with all that is below it, because its variables reach those hosts.
    fn checked(self) -> Result<Self, Malformed> {
        self.depths()?;
        let hosts = |name: &str| self.groups.get(name).map_or(0, |group| group.hosts.len() + group.children.len());
        let mut totals = self.groups.keys().scan(0, |total, name| {
            *total += self.descendants(name).into_iter().map(hosts).sum::<usize>();
            Some(*total)
        });
        if totals.any(|total| total > MOST_ENTRIES) {
            let message =
                format!("expected groups with at most {MOST_ENTRIES} members in all, found more; import the inventory of one cluster");
            return Err(Malformed::new(0, message));
        }
        Ok(self)
    }

    /// The length of the longest path from a top group to each group. Ansible refuses a group that contains itself.
    fn depths(&self) -> Result<IndexMap<&str, usize>, Malformed> {
        let mut parents: IndexMap<&str, usize> = self.groups.keys().map(|name| (name.as_str(), 0)).collect();
        let edges = self.groups.iter().filter(|(name, _)| *name != "all").flat_map(|(_, group)| &group.children);
        edges.for_each(|child| *parents.entry(child).or_default() += 1);
        let mut ready: Vec<&str> = parents.iter().filter(|(name, count)| **count == 0 && **name != "all").map(|(name, _)| *name).collect();
        let mut depths: IndexMap<&str, usize> = ready.iter().map(|name| (*name, 1)).collect();
        while let Some(name) = ready.pop() {
            let below = depths.get(name).map_or(0, |depth| depth + 1);
            for child in self.groups.get(name).into_iter().flat_map(|group| &group.children) {
                depths.entry(child).and_modify(|depth| *depth = below.max(*depth)).or_insert(below);
                let count = parents.entry(child).or_default();
                *count = count.saturating_sub(1);
                ready.extend((*count == 0).then_some(child.as_str()));
            }
        }
        let Some((name, _)) = parents.iter().find(|(_, count)| **count > 0) else { return Ok(depths) };
        let line = self.groups.get(*name).and_then(|group| group.origin.as_ref()).map_or(0, |origin| origin.line);
        Err(Malformed::new(line, "expected groups without a cycle, found one that is its own descendant; correct `children`"))
    }
}
