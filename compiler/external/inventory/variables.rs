//! The variables of hosts, in Ansible's order of precedence (ansible, lib/ansible/vars/manager.py).

use indexmap::{IndexMap, IndexSet};
use serde_json::Value;

use super::{Inventory, Values};
use crate::external::origin::{Found, Origin};
use crate::external::tree::Tree;

/// The hosts to which a file of variables applies.
#[derive(Clone, PartialEq, Eq)]
pub enum Scope {
    /// A file below `group_vars` in the directory `base`.
    Group {
        base: String,
        name: String,
    },
    Host {
        base: String,
        name: String,
    },
    /// A file outside of such a directory. kubean passes its variables with `-e`, so they override all others.
    Extra,
}

pub struct VariableFile {
    scope: Scope,
    values: Values,
}

impl VariableFile {
    pub fn new(scope: Scope, tree: &Tree, file: &Origin) -> Self {
        Self { scope, values: values(tree, file) }
    }

    pub fn values(&self) -> &Values {
        &self.values
    }
}

pub(super) fn values(tree: &Tree, file: &Origin) -> Values {
    tree.entries().into_iter().map(|(key, value)| (key.to_owned(), file.at(value.line).with(value.to_value()))).collect()
}

/// A group or host has a file, with or without an extension, or a directory of files (ansible, lib/ansible/parsing/dataloader.py).
pub fn scope_of(path: &str) -> Option<Scope> {
    let parts: Vec<&str> = path.split('/').collect();
    let (base, rest) = parts.split_at(parts.iter().rposition(|part| ["group_vars", "host_vars"].contains(part))?);
    let without_extension = |name: &str| [".yml", ".yaml", ".json"].iter().find_map(|end| name.strip_suffix(end)).map(str::to_owned);
    let name = match rest {
        [_, file] => without_extension(file).unwrap_or_else(|| (*file).to_owned()),
        [_, name, .., file] if without_extension(file).is_some() || !file.contains(['.', '~']) => (*name).to_owned(),
        _ => return None,
    };
    let base = base.join("/");
    Some(if rest.first() == Some(&"group_vars") { Scope::Group { base, name } } else { Scope::Host { base, name } })
}

pub fn is_variables(tree: &Tree) -> bool {
    const PREFIXES: &[&str] = &["kube_", "kubelet_", "etcd_", "k3s_", "ansible_", "container_manager", "containerd_", "loadbalancer_"];
    tree.entries().keys().any(|key| PREFIXES.iter().any(|prefix| key.starts_with(prefix)))
}

/// An inventory with the files of variables that belong to it.
pub struct Variables<'e> {
    inventory: &'e Inventory,
    /// The groups of each host, without `all`, with the one that overrides the others last.
    groups: IndexMap<&'e str, Vec<&'e str>>,
    group_files: IndexMap<&'e str, Vec<&'e Values>>,
    host_files: IndexMap<&'e str, Vec<&'e Values>>,
    extra: Vec<&'e Values>,
}

impl<'e> Variables<'e> {
    /// Files beside another inventory do not apply. Other directories are those of playbooks, which override that of the inventory.
    pub fn new(inventory: &'e Found<Inventory>, all: &[Found<Inventory>], files: &'e [VariableFile]) -> Self {
        let directory =
            |inventory: &Found<Inventory>| inventory.origin.file.path.rsplit_once('/').map_or("", |(above, _)| above).to_owned();
        let (own, others) = (directory(inventory), all.iter().map(directory).collect::<IndexSet<_>>());
        let inventory = &inventory.value;
        let mut found = Self {
            inventory,
            groups: groups_of_hosts(inventory),
            group_files: IndexMap::new(),
            host_files: IndexMap::new(),
            extra: Vec::new(),
        };
        for is_beside in [true, false] {
            let applies = |base: &String| if is_beside { *base == own } else { !others.contains(base) };
            for file in files {
                match &file.scope {
                    Scope::Group { base, name } if applies(base) => found.group_files.entry(name).or_default().push(&file.values),
                    Scope::Host { base, name } if applies(base) => found.host_files.entry(name).or_default().push(&file.values),
                    Scope::Extra if is_beside => found.extra.push(&file.values),
                    Scope::Group { .. } | Scope::Host { .. } | Scope::Extra => {}
                }
            }
        }
        found
    }

    fn layers(&self, groups: &[&str], host: Option<&str>) -> Vec<&'e Values> {
        let groups = || std::iter::once("all").chain(groups.iter().copied());
        let in_inventory = groups().filter_map(|name| self.inventory.groups.get(name)).map(|group| &group.variables);
        let in_files = groups().filter_map(|name| self.group_files.get(name)).flatten().copied();
        let own = host.and_then(|name| self.inventory.hosts.get(name)).map(|host| &host.value);
        let own_files = host.and_then(|name| self.host_files.get(name)).into_iter().flatten().copied();
        in_inventory.chain(in_files).chain(own).chain(own_files).chain(self.extra.iter().copied()).collect()
    }

    /// The value of the first of these variables that the host has.
    pub fn of_host(&self, host: &str, names: &[&str]) -> Option<&'e Found<Value>> {
        let layers = self.layers(self.groups.get(host).map_or(&[], Vec::as_slice), Some(host));
        names.iter().find_map(|name| layers.iter().rev().find_map(|layer| layer.get(*name))).filter(|found| !found.value.is_null())
    }

    /// The variables of `all` and of these groups.
    pub fn of_groups(&self, groups: &[&str]) -> Values {
        self.layers(groups, None).into_iter().flatten().map(|(name, value)| (name.clone(), value.clone())).collect()
    }

    /// All variables of a host.
    pub fn all_of_host(&self, host: &str) -> IndexMap<&'e str, &'e Found<Value>> {
        let layers = self.layers(self.groups.get(host).map_or(&[], Vec::as_slice), Some(host));
        layers.into_iter().flatten().map(|(name, value)| (name.as_str(), value)).collect()
    }
}

/// Groups are sorted by depth, priority and name (ansible, lib/ansible/inventory/helpers.py).
fn groups_of_hosts(inventory: &Inventory) -> IndexMap<&str, Vec<&str>> {
    let depths = inventory.depths().unwrap_or_default();
    let priority = |name: &str| inventory.groups.get(name)?.variables.get("ansible_group_priority")?.value.as_i64();
    let mut names: Vec<&str> = depths.keys().copied().collect();
    names.sort_by_key(|name| (depths.get(name), priority(name).unwrap_or(1), *name));
    let mut groups: IndexMap<&str, Vec<&str>> = IndexMap::new();
    for name in names {
        for host in inventory.members(&[name]).map(|members| members.value).unwrap_or_default() {
            groups.entry(host).or_default().push(name);
        }
    }
    groups
}
