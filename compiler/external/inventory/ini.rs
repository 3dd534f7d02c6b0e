//! Reads an inventory in INI format (ansible, lib/ansible/plugins/inventory/ini.py).

use serde_json::Value;

use super::{Inventory, Values};
use crate::external::origin::{Found, Malformed, Origin};
use crate::external::text::statements;
use crate::external::tree::{Content, Tree, number};
use crate::external::words::{self, Hash};

/// The group and the kind of `[group]`, `[group:vars]` or `[group:children]`.
fn section(line: &str) -> Option<(&str, &str)> {
    let (title, rest) = line.strip_prefix('[')?.split_once(']')?;
    let (group, kind) = title.split_once(':').unwrap_or((title, "hosts"));
    let is_alone = rest.trim().is_empty() || rest.trim_start().starts_with('#');
    (is_alone && !group.is_empty() && !title.contains(char::is_whitespace)).then_some((group, kind))
}

/// Other INI files have no section for a control plane.
pub fn is_ini(text: &str) -> bool {
    let installers = [super::Installer::Kubespray, super::Installer::K3sAnsible];
    let is_known = |(group, _): (&str, &str)| group == "all" || installers.iter().any(|one| one.control_plane_groups().contains(&group));
    statements(text).filter_map(section).any(is_known)
}

pub fn read_ini(text: &str, file: &Origin) -> Result<Inventory, Malformed> {
    let (mut inventory, mut current) = (Inventory::default(), ("ungrouped", "hosts"));
    for Found { value, origin } in file.lines(text) {
        let line = value.trim();
        let wrong = |expected: &str| {
            Malformed::new(origin.line, format!("expected {expected}, found another line; check it with ansible-inventory"))
        };
        if line.is_empty() || line.starts_with(['#', ';']) {
            continue;
        }
        if let Some(found) = section(line) {
            current = Some(found)
                .filter(|(_, kind)| ["hosts", "vars", "children"].contains(kind))
                .ok_or_else(|| wrong("`:vars` or `:children`"))?;
            let group = inventory.group(current.0, &origin);
            group.heading = group.heading.or((current.1 == "hosts").then_some(origin.line));
            continue;
        }
        match current {
            (group, "vars") => {
                let (key, value) = line.split_once('=').ok_or_else(|| wrong("`name=value`"))?;
                inventory.group(group, &origin).variables.insert(key.trim().to_owned(), origin.with(literal(value.trim())));
            }
            (group, "children") => {
                let child = line.split('#').next().map(str::trim).filter(|name| !name.contains([' ', '\t', ':', ']']));
                let child = child.ok_or_else(|| wrong("the name of a group"))?;
                inventory.group(group, &origin).children.insert(child.to_owned());
            }
            (group, _) => {
                let words = words::split(line, Hash::Comment).ok_or_else(|| wrong("a closing quote"))?;
                let Some((pattern, assignments)) = words.split_first() else { continue };
                let variable = |word: &String| word.split_once('=').map(|(key, value)| (key.to_owned(), origin.with(literal(value))));
                let variables: Option<Values> = assignments.iter().map(variable).collect();
                inventory.add_hosts(group, pattern, &variables.ok_or_else(|| wrong("`name=value` after the host"))?, &origin)?;
            }
        }
    }
    inventory.checked()
}

/// Ansible evaluates a value as a Python literal, which may have a comment after it. Everything else is text.
fn literal(text: &str) -> Value {
    let is_quoted_or_nested = text.starts_with(['"', '\'', '[', '{']) && !text.starts_with("{{");
    let found = if is_quoted_or_nested {
        crate::external::yaml::documents(text, 0).ok().and_then(|documents| python_value(documents.first()?))
    } else {
        python_word(text.split('#').next().unwrap_or_default().trim())
    };
    found.unwrap_or_else(|| Value::from(text))
}

fn python_word(word: &str) -> Option<Value> {
    match word {
        "True" => Some(Value::from(true)),
        "False" => Some(Value::from(false)),
        "None" => Some(Value::Null),
        _ if word.len() > 1 && word.starts_with('0') && !word.contains('.') => None,
        _ => number(word),
    }
}

/// Python's lists and dictionaries are also YAML.
fn python_value(tree: &Tree) -> Option<Value> {
    match &tree.content {
        Content::Null => None,
        Content::Text(text) => Some(Value::from(&**text)),
        Content::Plain(word) => python_word(word),
        Content::List(items) => items.iter().map(python_value).collect(),
        Content::Map(entries) => entries.iter().map(|(key, value)| Some((key.to_string(), python_value(value)?))).collect(),
    }
}
