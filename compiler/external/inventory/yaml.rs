//! Reads an inventory in YAML (ansible, lib/ansible/plugins/inventory/yaml.py), and the JSON of `ansible-inventory --list`.

use super::variables::values;
use super::{Inventory, Values};
use crate::external::origin::{Malformed, Origin};
use crate::external::tree::Tree;

pub fn is_yaml(tree: &Tree) -> bool {
    let groups = tree.entries();
    let has_members = |group: &&Tree| group.get("hosts").or(group.get("children")).is_some();
    groups.values().all(|group| group.is_map() || group.is_null()) && groups.values().any(has_members)
}

pub fn read_yaml(tree: &Tree, file: &Origin) -> Result<Inventory, Malformed> {
    let mut inventory = Inventory::default();
    for (name, group) in tree.entries().into_iter().filter(|(name, _)| *name != "_meta") {
        read_group(&mut inventory, name, group, file)?;
    }
    for (name, variables) in tree.at("_meta/hostvars").map(Tree::entries).unwrap_or_default() {
        inventory.add_hosts("all", name, &values(variables, file), &file.at(variables.line))?;
    }
    inventory.checked()
}

fn read_group(inventory: &mut Inventory, name: &str, group: &Tree, file: &Origin) -> Result<(), Malformed> {
    let origin = file.at(group.line);
    inventory.group(name, &origin);
    for (key, section) in group.entries() {
        // A single name may be text. `ansible-inventory --list` prints lists.
        let names = section.items().iter().chain([section]).filter_map(|item| Some((item.text()?, item)));
        let members: Vec<(&str, &Tree)> = section.entries().into_iter().chain(names).collect();
        match key {
            "vars" => inventory.group(name, &origin).variables.extend(values(section, file)),
            "hosts" => {
                inventory.group(name, &origin).heading.get_or_insert(section.line);
                for (pattern, host) in members {
                    let variables: Values = values(host, file);
                    inventory.add_hosts(name, pattern, &variables, &file.at(host.line))?;
                }
            }
            "children" => {
                for (child, group) in members {
                    read_group(inventory, child, group, file)?;
                    inventory.group(name, &origin).children.insert(child.to_owned());
                }
            }
            _ => {}
        }
    }
    Ok(())
}
