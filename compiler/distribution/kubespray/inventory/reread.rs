//! Reads an edited inventory again, and compares it with what the edit was to achieve.

use indexmap::IndexSet;
use serde_json::json;

use super::edit::{Editor, Version};
use super::{Content, Role, Variables, new_address, parse};
use crate::ir::Inventory;

impl Editor<'_> {
    /// What is wrong with the file for this list, if anything.
    pub fn check(&self, list: &Inventory) -> Option<String> {
        let version = self.version(list);
        if version.copies_secret() {
            return Some("expected new lines without secrets, found that one would copy a secret from the line of a host".to_owned());
        }
        let Some(content) = content(&version) else {
            return Some("expected a valid inventory after the edit, found a syntax error".to_owned());
        };
        let wanted = self.wanted(list);
        let differs = |(role, names): &(&Role, &IndexSet<&str>)| match role {
            Role::ControlPlane | Role::Etcd => !content.members(**role).eq(names.iter().copied()),
            Role::Node => content.members(Role::Node).collect::<IndexSet<_>>() != **names,
        };
        if let Some((role, _)) = wanted.iter().find(differs) {
            return Some(format!("expected the group `{}` to have the machines of this step after the edit, found others", role.group()));
        }
        if self.file.content.is_cluster_complete() && !content.is_cluster_complete() {
            return Some("expected all nodes in the group `k8s_cluster` after the edit, found that it lacks a new one".to_owned());
        }
        let stays = |name: &str| !self.declared.contains(name) || wanted.values().any(|names| names.contains(name));
        let is_changed = |name: &&String| match (self.file.content.hosts.get(*name), content.hosts.get(*name)) {
            (Some(before), Some(after)) => !self.are_kept(name, before, after) || !stays(name),
            (Some(_), None) => stays(name),
            (None, after) => after != Some(&self.new_hosts.variables(name)),
        };
        let name = self.file.content.hosts.keys().chain(content.hosts.keys()).find(is_changed)?;
        Some(format!("expected the edit to change only groups, found that it changes the host `{}` or its variables", name.escape_debug()))
    }

    /// Whether the variables of a host are the same, apart from an address that it has changed.
    fn are_kept(&self, name: &str, before: &Variables, after: &Variables) -> bool {
        let Some(machine) = self.moved.get(name).and_then(|moved| self.migration.machines.get(&moved.name)) else { return before == after };
        let [before, after] = [before, after].map(|variables| json!(variables).to_string());
        new_address::replaced(&before, machine) == after
    }
}

fn content(version: &Version<'_>) -> Option<Content> {
    parse(version.file.syntax, &String::from_utf8_lossy(&version.bytes())).ok().as_ref().map(Content::of)
}
