//! `--failed`, `--replace`, `--add` and `--remove`: the changes of the target, in the words of `replank import`.

use serde_json::{Map, Value, json};

use crate::diag::suggest::nearest;
use crate::import::{Edit, NewMachine, Role};
use crate::model::MachineName;
use crate::spec::{Change, Document};
use crate::verify::Roles;

/// In the order of `ROLES`, for `target` and `temporary`.
const KEYS: [&str; 4] = ["controlPlane", "workers", "etcd", "virtualIp"];
const ROLES: [Role; 4] = [Role::ControlPlane, Role::Worker, Role::Etcd, Role::VirtualIp];
const JOIN_ADDRESS: &str = "/spec/target/joinAddress";

struct Editor<'e> {
    now: &'e Roles,
    failed: Vec<&'e str>,
    /// By their pointers.
    lists: Vec<(String, Vec<Value>)>,
    machines: Map<String, Value>,
    join_address: Option<Value>,
}

/// A failed machine leaves the target, unless it is replaced there.
///
/// # Errors
/// A message about an edit that does not fit the spec.
pub(super) fn changes(document: &Document, edits: &[Edit], now: &Roles) -> Result<Vec<Change>, String> {
    let pointers = ["target", "temporary"].into_iter().flat_map(|end| KEYS.map(|key| format!("/spec/{end}/{key}")));
    let lists = pointers
        .filter_map(|pointer| Some((document.value(&pointer)?.as_array()?.clone(), pointer)))
        .map(|(list, pointer)| (pointer, list));
    let before = document.value("/spec/machines").and_then(|machines| machines.as_object().cloned()).unwrap_or_default();
    let failed = edits.iter().filter_map(|edit| if let Edit::Fail(name) = edit { Some(name.as_str()) } else { None }).collect();
    let mut editor = Editor { now, failed, lists: lists.collect(), machines: before.clone(), join_address: document.value(JOIN_ADDRESS) };
    let (failures, others): (Vec<_>, Vec<_>) = edits.iter().partition(|edit| matches!(edit, Edit::Fail(_)));
    others.into_iter().chain(failures).try_for_each(|edit| editor.apply(edit))?;
    if editor.lists.iter().any(|(pointer, list)| pointer == "/spec/target/controlPlane" && list.is_empty()) {
        return Err("expected a control plane in the new target, found none; add `--replace OLD=NEW:ADDRESS` for the last one".to_owned());
    }
    let mut changes: Vec<Change> = editor.lists.into_iter().map(|(pointer, list)| Change::set(pointer, list)).collect();
    changes.push(Change { pointer: JOIN_ADDRESS.to_owned(), value: editor.join_address, behind: None });
    for (name, machine) in &editor.machines {
        let Some(old) = before.get(name) else {
            changes.push(Change::set(format!("/spec/machines/{name}"), machine.clone()));
            continue;
        };
        let keys = ["address", "criSocket", "reinstall", "state"].into_iter().filter(|key| old.get(key) != machine.get(key));
        changes.extend(keys.map(|key| Change {
            pointer: format!("/spec/machines/{name}/{key}"),
            value: machine.get(key).cloned(),
            behind: None,
        }));
    }
    let gone = before.keys().filter(|name| !editor.machines.contains_key(*name));
    Ok(changes.into_iter().chain(gone.map(|name| Change::remove(format!("/spec/machines/{name}")))).collect())
}

/// Takes failed nodes out of the source too, for a cluster whose plans neither add nor remove a node.
///
/// # Errors
/// A message about an edit that replaces one of them.
pub(super) fn omit_nodes(document: &Document, edits: &[Edit], nodes: &[MachineName]) -> Result<Vec<Change>, String> {
    let replaced = edits.iter().find_map(|edit| if let Edit::Replace { old, .. } = edit { has(nodes, old).then_some(old) } else { None });
    if let Some(old) = replaced {
        return Err(format!("expected no --replace for `{old}`: a plan for binaries adds no node. Add the new node after the migration"));
    }
    let workers = document.migration.spec.source.workers.iter().map(|name| name.0.as_str()).filter(|name| !has(nodes, name));
    let list = (!nodes.is_empty()).then(|| Change::set("/spec/source/workers", workers.collect::<Value>()));
    Ok(list.into_iter().chain(nodes.iter().map(|name| Change::remove(format!("/spec/machines/{name}")))).collect())
}

impl Editor<'_> {
    fn apply(&mut self, edit: &Edit) -> Result<(), String> {
        match edit {
            Edit::Replace { old, new } if *old == new.name && self.failed.contains(&old.as_str()) => Err(format!(
                "expected another name in --replace for `{old}`, which has failed; found its own. Give the new machine another name"
            )),
            Edit::Replace { old, new } if *old == new.name => self.readdress(new),
            Edit::Replace { old, new } => self.replace(old, new),
            Edit::Add { roles, new } => self.add(roles, new),
            Edit::Remove(name) => self.assert_is_listed(name, "--remove").map(|()| self.take_out(name, None)),
            Edit::Fail(name) => {
                let is_in_cluster = self.is_in_cluster(name);
                self.machine(name)?.extend(is_in_cluster.then(|| ("state".to_owned(), json!("failed"))));
                self.take_out(name, None);
                Ok(())
            }
        }
    }

    fn is_in_cluster(&self, name: &str) -> bool {
        [&self.now.control_plane, &self.now.workers, &self.now.etcd, &self.now.virtual_ip].into_iter().any(|list| has(list, name))
    }

    /// Whether the machine has the kind of node that the target gives it. Only then is it the model for its replacement.
    fn has_its_role(&self, name: &str) -> bool {
        let is_listed = |key| self.lists.iter().any(|(pointer, list)| pointer.ends_with(key) && list.iter().any(|other| other == name));
        let node = [has(&self.now.control_plane, name), has(&self.now.workers, name)];
        self.is_in_cluster(name) && node == [is_listed("/controlPlane"), is_listed("/workers")]
    }

    fn machine(&mut self, name: &str) -> Result<&mut Map<String, Value>, String> {
        let near = nearest(name, self.machines.keys().map(String::as_str)).map(|near| format!("did you mean `{near}`?"));
        let advice = near.unwrap_or_else(|| "give a name of `spec.machines`".to_owned());
        self.machines
            .get_mut(name)
            .and_then(Value::as_object_mut)
            .ok_or_else(|| format!("expected a machine of the spec, found `{name}`; {advice}"))
    }

    fn assert_is_listed(&mut self, name: &str, option: &str) -> Result<(), String> {
        self.machine(name)?;
        if self.lists.iter().any(|(_, list)| list.iter().any(|other| other == name)) {
            return Ok(());
        }
        Err(format!("expected a machine of the target for {option}, found `{name}`, which leaves anyway; leave that option out"))
    }

    /// Only `replaced` may have the address.
    fn declare(&mut self, new: &NewMachine, replaced: Option<&str>, mut keys: Map<String, Value>) -> Result<(), String> {
        if self.machines.contains_key(&new.name) {
            return Err(format!(
                "expected a new name, found `{}`, which the spec has; choose another, or edit the target in the new spec",
                new.name
            ));
        }
        let address = json!(new.address);
        let has_it =
            |written: &Value| *written == address || written.as_object().is_some_and(|ends| ends.values().any(|end| *end == address));
        let mut others = self.machines.iter().filter(|(name, _)| Some(name.as_str()) != replaced);
        if let Some((owner, _)) = others.find(|(_, machine)| machine.get("address").is_some_and(has_it)) {
            return Err(format!(
                "expected a new address for `{}`, found {}, which belongs to `{owner}`; choose another",
                new.name, new.address
            ));
        }
        keys.shift_insert(0, "address".to_owned(), address);
        self.machines.insert(new.name.clone(), Value::Object(keys));
        Ok(())
    }

    /// The new machine gets the place of the old one in every list, and what the spec has about its node and its login.
    fn replace(&mut self, old: &str, new: &NewMachine) -> Result<(), String> {
        self.assert_is_listed(old, "--replace")?;
        let mut keys = self.machine(old)?.clone();
        keys.retain(|key, _| ["ssh", "pods", "os", "zone", "node", "replaces"].contains(&key.as_str()));
        keys.get_mut("ssh").and_then(Value::as_object_mut).into_iter().for_each(|login| drop(login.shift_remove("address")));
        keys.get_mut("os").into_iter().for_each(|os| keep_one_end(os, "target"));
        keys.extend(self.has_its_role(old).then(|| ("replaces".to_owned(), json!(old))));
        self.declare(new, Some(old), keys)?;
        self.take_out(old, Some(&new.name));
        Ok(())
    }

    fn readdress(&mut self, new: &NewMachine) -> Result<(), String> {
        self.assert_is_listed(&new.name, "--replace")?;
        let is_in_cluster = self.is_in_cluster(&new.name);
        if let Some(address) = self.machine(&new.name)?.get_mut("address") {
            keep_one_end(address, "source");
            *address = if is_in_cluster { json!({"source": address, "target": new.address}) } else { json!(new.address) };
        }
        Ok(())
    }

    /// A new control plane also joins each list that has exactly the control planes.
    fn add(&mut self, roles: &[Role], new: &NewMachine) -> Result<(), String> {
        self.declare(new, None, Map::new())?;
        let pointers = KEYS.map(|key| format!("/spec/target/{key}"));
        let names = |list: &[Value]| list.iter().map(Value::to_string).collect::<std::collections::BTreeSet<_>>();
        let servers = self.lists.first().filter(|_| roles.contains(&Role::ControlPlane)).map(|(_, list)| names(list));
        for (role, pointer) in ROLES.into_iter().zip(pointers) {
            match self.lists.iter_mut().find(|(other, _)| *other == pointer) {
                Some((_, list)) if roles.contains(&role) || Some(names(list)) == servers => list.push(json!(new.name)),
                None if roles.contains(&role) => self.lists.push((pointer, vec![json!(new.name)])),
                Some(_) | None => {}
            }
        }
        Ok(())
    }

    /// The machine also loses the keys that only one with a role at both ends may have.
    fn take_out(&mut self, name: &str, replacement: Option<&str>) {
        let replaced = |value: Value| if value == name { replacement.map(Value::from) } else { Some(value) };
        for (_, list) in &mut self.lists {
            *list = list.drain(..).filter_map(replaced).collect();
        }
        self.join_address = self.join_address.take().and_then(replaced);
        let Some(machine) = self.machines.get_mut(name).and_then(Value::as_object_mut) else { return };
        machine.retain(|key, _| key != "reinstall" && key != "criSocket");
        machine.get_mut("address").into_iter().for_each(|address| keep_one_end(address, "source"));
        // A successor that never joins would share the address of its predecessor.
        let address = machine.get("address").cloned();
        let is_shared = self.machines.iter().any(|(other, machine)| other != name && machine.get("address") == address.as_ref());
        let has_successor = |list: &[Value]| {
            list.iter().filter_map(|other| self.machines.get(other.as_str()?)).any(|other| other.get("address") == address.as_ref())
        };
        if is_shared && !self.is_in_cluster(name) && !self.lists.iter().any(|(_, list)| has_successor(list)) {
            self.machines.shift_remove(name);
        }
    }
}

fn has(list: &[MachineName], name: &str) -> bool {
    list.iter().any(|other| other.as_str() == name)
}

fn keep_one_end(value: &mut Value, end: &str) {
    if let Some(one) = value.get(end).cloned() {
        *value = one;
    }
}
