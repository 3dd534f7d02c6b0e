//! The inventory file for a moment of the plan, from lines of the original and new lines.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::{IndexMap, IndexSet};

use super::new_host::NewHosts;
use super::{Entry, InventoryFile, Role, Syntax, indentation, joined};
use crate::ir::Inventory;
use crate::lower::moves::Moved;
use crate::model::{MachineName, Migration};
use crate::source::digest::sha256;

#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Row {
    Original(usize),
    New(String),
}

/// The file at one moment.
pub struct Version<'a> {
    pub(super) file: &'a InventoryFile,
    pub(super) rows: Vec<Row>,
}

impl<'a> Version<'a> {
    pub fn original(file: &'a InventoryFile) -> Self {
        Self { file, rows: (0..file.lines.len()).map(Row::Original).collect() }
    }

    pub(super) fn bytes(&self) -> Vec<u8> {
        joined(self.rows.iter().map(|row| match row {
            Row::Original(index) => self.file.line(*index),
            Row::New(text) => text.as_bytes(),
        }))
    }

    pub fn digest(&self) -> String {
        sha256(&self.bytes())
    }
}

/// A host in a group: from an entry of the original, or new.
#[derive(Clone, Copy)]
enum Item<'a> {
    Listed(&'a Entry, &'a str),
    New { name: &'a str, has_variables: bool },
}

impl<'a> Item<'a> {
    fn name(self) -> &'a str {
        match self {
            Item::Listed(_, name) | Item::New { name, .. } => name,
        }
    }
}

/// The members of each role, in order.
pub(super) type Wanted<'a> = IndexMap<Role, IndexSet<&'a str>>;

pub struct Editor<'a> {
    pub(super) file: &'a InventoryFile,
    pub(super) declared: BTreeSet<&'a str>,
    pub(super) new_hosts: NewHosts<'a>,
    pub(super) migration: &'a Migration,
    /// The machines that are listed with their new address.
    pub moved: Moved,
    new_addresses: BTreeMap<usize, (&'a str, String)>,
    groups: IndexMap<&'a str, Vec<&'a Entry>>,
    groups_of_hosts: BTreeMap<&'a str, IndexSet<&'a str>>,
}

impl<'a> Editor<'a> {
    pub fn new(file: &'a InventoryFile, migration: &'a Migration, moved: Moved) -> Self {
        let mut groups: IndexMap<&str, Vec<&Entry>> = file.headings.keys().map(|group| (group.as_str(), Vec::new())).collect();
        file.entries.iter().for_each(|entry| groups.entry(&entry.group).or_default().push(entry));
        let declared = migration.machines.keys().map(MachineName::as_str).collect();
        let new_addresses = super::new_address::lines(file, migration);
        let mut groups_of_hosts: BTreeMap<&str, IndexSet<&str>> = BTreeMap::new();
        for entry in &file.entries {
            entry.names.iter().for_each(|name| groups_of_hosts.entry(name).or_default().extend([entry.group.as_str()]));
        }
        Self { file, declared, new_hosts: NewHosts::new(file, migration), migration, moved, new_addresses, groups, groups_of_hosts }
    }

    /// A control plane stays in or out of `kube_node`. A new one is in it if all are.
    pub(super) fn wanted<'l>(&self, list: &'l Inventory) -> Wanted<'l> {
        let (content, are_all_nodes) = (&self.file.content, self.file.control_planes_are_nodes());
        let is_node =
            |name: &&MachineName| are_all_nodes || content.has(Role::ControlPlane, name.as_str()) && content.has(Role::Node, name.as_str());
        let nodes = list.control_plane.iter().filter(is_node).chain(list.workers.iter());
        IndexMap::from([
            (Role::ControlPlane, list.control_plane.iter().map(MachineName::as_str).collect()),
            (Role::Etcd, list.etcd.iter().map(MachineName::as_str).collect()),
            (Role::Node, nodes.map(MachineName::as_str).collect()),
        ])
    }

    /// The members of each role as Ansible must report them.
    pub fn members<'l>(&self, list: &'l Inventory) -> impl Iterator<Item = (Role, Vec<&'l str>)> {
        self.wanted(list).into_iter().map(|(role, names)| (role, names.into_iter().collect()))
    }

    /// The file with these machines. Where the layout is not understood the result is wrong, which `check` finds.
    pub fn version(&self, list: &Inventory) -> Version<'a> {
        let wanted = self.wanted(list);
        let mut items = self.kept(&wanted);
        let kept: IndexMap<&str, Vec<usize>> =
            items.iter().map(|(group, items)| (*group, items.iter().filter_map(first_line).collect())).collect();
        self.add(&wanted, list, &mut items);
        self.keep_variables(&wanted, &mut items);
        // By the first line that is replaced: the line after the last, and the new rows.
        let mut replaced: BTreeMap<usize, (usize, Vec<Row>)> = BTreeMap::new();
        for (group, mut items) in items {
            let order = [Role::ControlPlane, Role::Etcd].into_iter().find(|role| self.file.roles_of(group).contains(role));
            if let Some(order) = order.and_then(|role| wanted.get(&role)) {
                items.sort_by_key(|item| order.get_index_of(item.name()));
            }
            self.place(group, kept.get(group).map_or(&[], Vec::as_slice), &items, &mut replaced);
        }
        let (mut rows, mut index) = (Vec::new(), 0);
        while index < self.file.lines.len() {
            let (end, new) = replaced.remove(&index).unwrap_or_else(|| (index + 1, vec![Row::Original(index)]));
            rows.extend(new.into_iter().map(|row| self.with_current_address(row)));
            index = end;
        }
        Version { file: self.file, rows }
    }

    fn with_current_address(&self, row: Row) -> Row {
        let Row::Original(index) = row else { return row };
        let new = self.new_addresses.get(&index).filter(|(name, _)| self.moved.get(name).is_some());
        new.map_or(row, |(_, line)| Row::New(line.clone()))
    }

    fn fits(&self, wanted: &Wanted<'_>, group: &str, name: &str) -> bool {
        self.file.roles_of(group).iter().all(|role| wanted.get(role).is_some_and(|names| names.contains(name)))
    }

    /// What stays in each group. Hosts that the spec does not declare, such as a bastion, always do.
    fn kept(&self, wanted: &Wanted<'_>) -> IndexMap<&'a str, Vec<Item<'a>>> {
        let is_listed = |name: &str| wanted.values().any(|names| names.contains(name));
        let stays = |group: &str, name: &str| !self.declared.contains(name) || is_listed(name) && self.fits(wanted, group, name);
        let items = |entry: &&'a Entry| {
            let entry: &'a Entry = entry;
            entry.names.iter().filter(|name| stays(&entry.group, name)).map(move |name| Item::Listed(entry, name))
        };
        self.groups.iter().map(|(group, entries)| (*group, entries.iter().flat_map(items).collect())).collect()
    }

    /// Adds each machine to the groups of the roles that it lacks. A new one has its variables where the others have theirs.
    fn add(&self, wanted: &Wanted<'_>, list: &Inventory, items: &mut IndexMap<&'a str, Vec<Item<'a>>>) {
        let roles = |(group, items): (&&str, &Vec<Item<'a>>)| {
            self.file.roles_of(group).iter().flat_map(|role| items.iter().map(|item| (*role, item.name()))).collect::<Vec<_>>()
        };
        let mut present: IndexSet<(Role, &str)> = items.iter().flat_map(roles).collect();
        let definitions = self.file.entries.iter().find(|entry| self.has_any_role(entry)).map(|entry| entry.group.as_str());
        let definitions = definitions.filter(|group| ["all", "ungrouped"].contains(group));
        for name in list.machines().filter_map(|name| self.declared.get(name.as_str()).copied()) {
            let mut has_variables = !self.file.content.hosts.contains_key(name);
            let mut push =
                |group| items.entry(group).or_default().push(Item::New { name, has_variables: std::mem::take(&mut has_variables) });
            definitions.filter(|_| !self.file.content.hosts.contains_key(name)).into_iter().for_each(&mut push);
            for group in self.inherited_groups(name).filter(|group| definitions != Some(group) && self.fits(wanted, group, name)) {
                present.extend(self.file.roles_of(group).iter().map(|role| (*role, name)));
                push(group);
            }
            for (role, _) in wanted.iter().filter(|(_, names)| names.contains(name)) {
                if let Some(group) = (!present.contains(&(*role, name))).then(|| self.home(wanted, *role, name)).flatten() {
                    present.extend(self.file.roles_of(group).iter().map(|role| (*role, name)));
                    push(group);
                }
            }
        }
    }

    /// The groups of the machine whose place a new host takes. They may have variables.
    fn inherited_groups(&self, name: &str) -> impl Iterator<Item = &'a str> + '_ {
        let groups = self.new_hosts.replaced(name).and_then(|old| self.groups_of_hosts.get(old));
        groups.into_iter().flatten().copied().filter(|group| !["all", "ungrouped"].contains(group))
    }

    /// A machine that loses a role may have its variables in the group of that role. Those lines replace its name in another group.
    fn keep_variables(&self, wanted: &Wanted<'_>, items: &mut IndexMap<&'a str, Vec<Item<'a>>>) {
        for entry in self.file.entries.iter().filter(|entry| entry.has_variables) {
            let is_listed = |name: &&String| wanted.values().any(|names| names.contains(name.as_str()));
            for name in entry.names.iter().filter(is_listed).filter(|name| !self.fits(wanted, &entry.group, name)) {
                let is_bare =
                    |item: &&mut Item<'_>| item.name() == name && !matches!(item, Item::Listed(Entry { has_variables: true, .. }, _));
                if let Some(item) = items.values_mut().flatten().find(is_bare) {
                    *item = Item::Listed(entry, name);
                }
            }
        }
    }

    fn has_any_role(&self, entry: &Entry) -> bool {
        entry.names.iter().any(|name| self.file.content.has_any_role(name))
    }

    /// The group in which a machine gets a role: that of the role, or its only descendant with hosts. Of several descendants none is chosen:
    /// each may have variables of its own.
    fn home(&self, wanted: &Wanted<'_>, role: Role, name: &str) -> Option<&'a str> {
        let candidates =
            || self.groups.iter().filter(|(group, _)| self.file.roles_of(group).contains(&role) && self.fits(wanted, group, name));
        let used: Vec<&'a str> = candidates().filter(|(_, entries)| !entries.is_empty()).map(|(group, _)| *group).collect();
        let is_own = |group: &&'a str| role.groups().contains(group);
        let only = used.first().copied().filter(|_| used.len() == 1);
        used.iter().copied().find(is_own).or(only).or_else(|| candidates().map(|(group, _)| *group).find(is_own))
    }

    /// Distributes the items of a group over its entries. `slots` has the first line of an entry once for each of its hosts that stays.
    fn place(&self, group: &str, slots: &[usize], items: &[Item<'a>], replaced: &mut BTreeMap<usize, (usize, Vec<Row>)>) {
        let entries = self.groups.get(group).map_or(&[][..], Vec::as_slice);
        let Some(last) = entries.last() else { return self.place_below_heading(group, items, replaced) };
        let mut shares: BTreeMap<usize, Vec<Item<'a>>> = BTreeMap::new();
        for (index, item) in items.iter().enumerate() {
            shares.entry(slots.get(index).copied().unwrap_or(last.lines.start)).or_default().push(*item);
        }
        for entry in entries {
            let share = shares.get(&entry.lines.start).map_or(&[][..], Vec::as_slice);
            let is_own = |(item, name): (&Item<'_>, &String)| first_line(item) == Some(entry.lines.start) && item.name() == name;
            let own = Some(entry.names.len()).filter(|count| share.len() >= *count && share.iter().zip(&entry.names).all(is_own));
            let whole = entry.lines.clone().filter(|_| own.is_some()).map(Row::Original);
            let depth = indentation(self.file.line(entry.lines.start));
            let others = share.iter().skip(own.unwrap_or(0)).flat_map(|item| self.rows(*item, depth));
            replaced.insert(entry.lines.start, (entry.lines.end, whole.chain(others).collect()));
        }
    }

    fn place_below_heading(&self, group: &str, items: &[Item<'a>], replaced: &mut BTreeMap<usize, (usize, Vec<Row>)>) {
        let Some(&index) = self.file.headings.get(group).filter(|_| !items.is_empty()) else { return };
        let line = self.file.line(index);
        let (heading, depth) = match (self.file.syntax, String::from_utf8_lossy(line).split_once(" {}")) {
            (Syntax::Ini, _) => (Row::Original(index), 0),
            (Syntax::Yaml, None) => (Row::Original(index), indentation(line) + 2),
            (Syntax::Yaml, Some((key, comment))) => (Row::New(format!("{key}{comment}")), indentation(line) + 2),
        };
        replaced.insert(index, (index + 1, [heading].into_iter().chain(items.iter().flat_map(|item| self.rows(*item, depth))).collect()));
    }

    /// A host of a range gets a copy of the lines of that range.
    fn rows(&self, item: Item<'_>, depth: usize) -> Vec<Row> {
        match item {
            Item::Listed(entry, _) if entry.names.len() == 1 => entry.lines.clone().map(Row::Original).collect(),
            Item::Listed(entry, name) => {
                let port =
                    entry.pattern.rsplit_once(']').and_then(|(_, rest)| rest.find(':').and_then(|at| rest.get(at..))).unwrap_or_default();
                let first =
                    String::from_utf8_lossy(self.file.line(entry.lines.start)).replacen(&entry.pattern, &format!("{name}{port}"), 1);
                [Row::New(first)].into_iter().chain(entry.lines.clone().skip(1).map(Row::Original)).collect()
            }
            Item::New { name, has_variables } => self.new_hosts.lines(name, has_variables, depth).into_iter().map(Row::New).collect(),
        }
    }
}

fn first_line(item: &Item<'_>) -> Option<usize> {
    match item {
        Item::Listed(entry, _) => Some(entry.lines.start),
        Item::New { .. } => None,
    }
}
