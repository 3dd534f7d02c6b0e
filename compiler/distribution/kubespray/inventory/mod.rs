//! The inventory file of the team: its lines, and what they list.
//!
//! The file at any moment of a plan is made of lines of the original and of new lines (`edit`). A step has the difference between two such
//! moments (`patch`). A machine that returns gets its own lines again, with its variables and its other groups.

mod compare;
mod edit;
mod new_address;
mod new_host;
mod patch;
mod reread;

use std::ops::Range;

use indexmap::{IndexMap, IndexSet};
use serde_json::Value;

use crate::external::inventory::{self, HostLine, Installer, Inventory};
use crate::external::origin::{Malformed, Origin};
use crate::external::text::statements;
use crate::external::tree::Tree;
use crate::external::yaml;
use crate::source::digest::sha256;
pub use compare::compare;
pub use edit::{Editor, Version};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Syntax {
    Ini,
    Yaml,
}

/// The three groups by which kubespray assigns roles.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Role {
    ControlPlane,
    Etcd,
    Node,
}

impl Role {
    pub const ALL: [Self; 3] = [Self::ControlPlane, Self::Etcd, Self::Node];

    pub fn group(self) -> &'static str {
        self.groups().first().copied().unwrap_or_default()
    }

    /// With the names from before v2.16.
    fn groups(self) -> &'static [&'static str] {
        match self {
            Self::ControlPlane => Installer::Kubespray.control_plane_groups(),
            Self::Etcd => &["etcd"],
            Self::Node => Installer::Kubespray.node_groups(),
        }
    }
}

type Variables = IndexMap<String, Value>;

#[derive(Debug, Clone)]
pub struct InventoryFile {
    /// Without line ends, and without a byte order mark. Comments may be in any encoding.
    lines: Vec<Vec<u8>>,
    pub digest: String,
    syntax: Syntax,
    entries: Vec<Entry>,
    /// The line below which each group lists its hosts.
    headings: IndexMap<String, usize>,
    /// The roles of the hosts of each group that has any.
    roles: IndexMap<String, Vec<Role>>,
    role_groups: Vec<&'static str>,
    content: Content,
}

/// A host or a range in a group, with the lines of its variables. Lines count from 0.
#[derive(Debug, Clone)]
struct Entry {
    group: String,
    pattern: String,
    names: Vec<String>,
    has_variables: bool,
    lines: Range<usize>,
}

/// What Ansible reads from the file alone.
#[derive(Debug, Clone)]
struct Content {
    /// The variables on the lines of each host.
    hosts: IndexMap<String, Variables>,
    members: IndexMap<Role, IndexSet<String>>,
    /// The hosts of `k8s_cluster`, on which kubespray installs a kubelet. It fills that group itself only from v2.27.0 on.
    cluster: IndexSet<String>,
}

impl Content {
    fn of(inventory: &Inventory) -> Self {
        let variables = |values: &inventory::Values| values.iter().map(|(name, found)| (name.clone(), found.value.clone())).collect();
        let members = |groups: &[&str]| inventory.members(groups).into_iter().flat_map(|found| found.value).map(str::to_owned).collect();
        Self {
            hosts: inventory.hosts.iter().map(|(name, host)| (name.clone(), variables(&host.value))).collect(),
            members: Role::ALL.into_iter().map(|role| (role, members(role.groups()))).collect(),
            cluster: members(&["k8s_cluster", "k8s-cluster"]),
        }
    }

    fn members(&self, role: Role) -> impl Iterator<Item = &str> {
        self.members.get(&role).into_iter().flatten().map(String::as_str)
    }

    fn has(&self, role: Role, name: &str) -> bool {
        self.members.get(&role).is_some_and(|members| members.contains(name))
    }

    fn is_cluster_complete(&self) -> bool {
        self.members(Role::ControlPlane).chain(self.members(Role::Node)).all(|name| self.cluster.contains(name))
    }

    fn has_any_role(&self, name: &str) -> bool {
        Role::ALL.into_iter().any(|role| self.has(role, name))
    }
}

impl InventoryFile {
    /// # Errors
    /// What was expected and found.
    pub fn read(path: &str, bytes: &[u8]) -> Result<Self, String> {
        if bytes.contains(&0) {
            return Err(format!("expected `{path}` in UTF-8, as Ansible reads it, found UTF-16 or a binary file"));
        }
        let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
        let lines = bytes.strip_suffix(b"\n").unwrap_or(bytes).split(|byte| *byte == b'\n');
        let lines: Vec<Vec<u8>> = lines.map(|line| line.strip_suffix(b"\r").unwrap_or(line).to_vec()).collect();
        if let Some(number) = lines.iter().position(|line| line.contains(&b'\r')) {
            return Err(format!("{path}:{}: expected lines that end with LF or CRLF, found a CR within a line", number + 1));
        }
        let whole = joined(lines.iter().map(Vec::as_slice));
        let text = String::from_utf8_lossy(&whole);
        let syntax = syntax(&text).map_err(|found| format!("expected a static inventory in YAML or INI in `{path}`, found {found}"))?;
        let inventory = parse(syntax, &text).map_err(|Malformed { line, message }| format!("{path}:{line}: {message}"))?;
        let content = Content::of(&inventory);
        if content.members(Role::ControlPlane).next().is_none() {
            return Err(format!("expected hosts in the group `kube_control_plane` of `{path}`, found none"));
        }
        let mut roles: IndexMap<String, Vec<Role>> = IndexMap::new();
        for role in Role::ALL {
            let groups: IndexSet<&str> = role.groups().iter().flat_map(|group| inventory.descendants(group)).collect();
            groups.into_iter().for_each(|group| roles.entry(group.to_owned()).or_default().push(role));
        }
        let headings = inventory.headings().map(|(group, line)| (group.to_owned(), line.saturating_sub(1))).collect();
        let role_groups =
            Role::ALL.into_iter().flat_map(Role::groups).copied().filter(|group| inventory.members(&[group]).is_some()).collect();
        let entries = inventory.host_lines.into_iter().map(|host| entry(host, &lines, syntax)).collect();
        Ok(Self { lines, digest: sha256(&whole), syntax, entries, headings, roles, role_groups, content })
    }

    pub fn control_planes_are_nodes(&self) -> bool {
        self.content.members(Role::ControlPlane).all(|name| self.content.has(Role::Node, name))
    }

    pub(super) fn gives_role(&self, name: &str) -> bool {
        self.content.has_any_role(name)
    }

    /// The groups of the three roles under the names that this file has for them.
    pub fn role_groups(&self) -> impl Iterator<Item = &'static str> {
        self.role_groups.iter().copied()
    }

    fn line(&self, index: usize) -> &[u8] {
        self.lines.get(index).map_or(&[], Vec::as_slice)
    }

    fn roles_of(&self, group: &str) -> &[Role] {
        self.roles.get(group).map_or(&[], Vec::as_slice)
    }
}

fn joined<'l>(lines: impl Iterator<Item = &'l [u8]>) -> Vec<u8> {
    let mut whole = Vec::new();
    for line in lines {
        whole.extend_from_slice(line);
        whole.push(b'\n');
    }
    whole
}

fn syntax(text: &str) -> Result<Syntax, &'static str> {
    if text.starts_with("#!") {
        Err("a script")
    } else if text.starts_with("$ANSIBLE_VAULT") {
        Err("a file of Ansible Vault")
    } else if text.lines().any(|line| line.starts_with("plugin:")) {
        Err("the configuration of an inventory plugin")
    } else if statements(text).next().is_some_and(|first| first.starts_with('{')) {
        Err("JSON")
    } else {
        Ok(if inventory::is_ini(text) { Syntax::Ini } else { Syntax::Yaml })
    }
}

fn parse(syntax: Syntax, text: &str) -> Result<Inventory, Malformed> {
    let file = Origin::of_file("", None);
    match syntax {
        Syntax::Ini => inventory::read_ini(text, &file),
        Syntax::Yaml => match yaml::documents(text, 0)?.as_slice() {
            [] => Ok(Inventory::default()),
            [tree] => inventory::read_yaml(tree, &file),
            [_, Tree { line, .. }, ..] => Err(Malformed::new(*line, "expected one YAML document, found a second")),
        },
    }
}

fn indentation(line: &[u8]) -> usize {
    line.iter().take_while(|byte| matches!(byte, b' ' | b'\t')).count()
}

/// In YAML, the lines below the host that are indented further belong to it. So do comments between them, and those
/// that follow directly and are indented further.
fn entry(host: HostLine, lines: &[Vec<u8>], syntax: Syntax) -> Entry {
    let start = host.line.saturating_sub(1);
    let depth = lines.get(start).map_or(0, |line| indentation(line));
    let mut end = start + 1;
    for (index, line) in lines.iter().enumerate().skip(end).take_while(|_| syntax == Syntax::Yaml) {
        match line.trim_ascii_start().first() {
            Some(b'#') if indentation(line) > depth && index == end => end += 1,
            None | Some(b'#') => {}
            Some(_) if indentation(line) > depth => end = index + 1,
            Some(_) => break,
        }
    }
    Entry { group: host.group, pattern: host.pattern, names: host.names, has_variables: host.has_variables, lines: start..end }
}
