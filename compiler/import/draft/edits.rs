//! `--replace`, `--add`, `--remove` and `--failed`: from the source to the target.

use std::net::IpAddr;

use indexmap::IndexSet;

use super::machines::{Id, Machines};
use super::outline::Outline;
use super::roles::{Holders, Topology, ids};
use crate::diag::suggest;
use crate::external::origin::Origin;

#[derive(Debug, Clone)]
pub enum Edit {
    /// The new machine gets every role of the old one, and may have its address. With the same name, the machine gets another address.
    Replace {
        old: String,
        new: NewMachine,
    },
    Add {
        roles: Vec<Role>,
        new: NewMachine,
    },
    Remove(String),
    /// The machine is down for good. Another edit takes its roles away.
    Fail(String),
}

#[derive(Debug, Clone)]
pub struct NewMachine {
    pub name: String,
    pub address: IpAddr,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    ControlPlane,
    Worker,
    Etcd,
    VirtualIp,
}

/// The order of `Topology::roles`.
const ROLES: [Role; 4] = [Role::ControlPlane, Role::Worker, Role::Etcd, Role::VirtualIp];

pub fn mark_failed(edits: &[Edit], machines: &mut Machines) -> Result<(), String> {
    for edit in edits {
        if let Edit::Fail(name) = edit {
            machines.get_mut(existing(name, machines)?).has_failed = true;
        }
    }
    Ok(())
}

/// Returns the target. New machines come last in each list.
pub fn apply(edits: &[Edit], source: &Topology, machines: &mut Machines) -> Result<Topology, String> {
    let (mut target, mut leaving) = (source.clone(), IndexSet::new());
    for edit in edits {
        match edit {
            Edit::Fail(_) => {}
            Edit::Remove(name) => drop(leaving.insert(existing(name, machines)?)),
            Edit::Replace { old, new } if *old == new.name => {
                let (id, address) = (existing(old, machines)?, new.address.to_string());
                if machines.get(id).address() == Some(address.as_str()) {
                    let advice = "to reinstall it, leave this --replace out, and write its `os` and `reinstall: true` in the spec";
                    return Err(format!("expected a new name or address for --replace, found those that `{old}` has; {advice}"));
                }
                refuse_used(&address, None, "--replace", machines)?;
                machines.get_mut(id).new_address = Some(address);
            }
            Edit::Replace { old, new } => {
                let old = existing(old, machines)?;
                let roles = ROLES.into_iter().zip(source.roles()).filter(|(_, (_, role))| ids(*role).is_some_and(|ids| ids.contains(&old)));
                let roles: Vec<Role> = roles.map(|(role, _)| role).collect();
                join(&mut target, add_machine(new, Some(old), "--replace", machines)?, &roles);
                leaving.insert(old);
            }
            Edit::Add { roles, new } => join(&mut target, add_machine(new, None, "--add", machines)?, &with_usual_roles(roles, source)?),
        }
    }
    for role in target.roles_mut() {
        if let Some(Holders::Known(list)) = role {
            list.value.retain(|id| !leaving.contains(id));
        }
    }
    Ok(target)
}

fn existing(name: &str, machines: &Machines) -> Result<Id, String> {
    machines.id(name).ok_or_else(|| {
        let advice = match suggest::nearest(name, machines.names()) {
            Some(near) => format!("did you mean `{near}`?"),
            None => format!("the files have: {}", machines.names().take(20).collect::<Vec<_>>().join(", ")),
        };
        format!("expected a machine of the cluster, found `{name}`; {advice}")
    })
}

/// `owner` may have the name or address.
fn refuse_used(text: &str, owner: Option<Id>, option: &str, machines: &Machines) -> Result<(), String> {
    let Some(id) = machines.id(text).filter(|id| Some(*id) != owner) else { return Ok(()) };
    let name = &machines.get(id).name;
    Err(format!("expected a new name and address for {option}, found `{text}`, which belongs to `{name}`; choose another"))
}

fn add_machine(new: &NewMachine, replaced: Option<Id>, option: &str, machines: &mut Machines) -> Result<Id, String> {
    let address = new.address.to_string();
    refuse_used(&new.name, None, option, machines)?;
    refuse_used(&address, replaced, option, machines)?;
    machines.add_named(&new.name, Some(Origin::of_file(option, None).with(address))).replaces = replaced;
    Ok(machines.len() - 1)
}

fn join(target: &mut Topology, id: Id, roles: &[Role]) {
    for (role, holders) in ROLES.into_iter().zip(target.roles_mut()) {
        if let Some(Holders::Known(list)) = holders.as_mut().filter(|_| roles.contains(&role)) {
            list.value.insert(id);
        }
    }
}

/// A new control plane also gets each role that exactly the control planes have today.
fn with_usual_roles(roles: &[Role], source: &Topology) -> Result<Vec<Role>, String> {
    let control_planes = ids(source.control_plane.as_ref()).filter(|_| roles.contains(&Role::ControlPlane));
    let mut all = Vec::new();
    for (role, (key, holders)) in ROLES.into_iter().zip(source.roles()) {
        if roles.contains(&role) && holders.is_none() && !(role == Role::Etcd && control_planes.is_some()) {
            return Err(format!("expected a role that the cluster has, found no `{key}` in its files; leave the role out of --add"));
        }
        if roles.contains(&role) || control_planes.is_some() && ids(holders) == control_planes {
            all.push(role);
        }
    }
    Ok(all)
}

/// The name and the title of the migration.
pub fn metadata(edits: &[Edit]) -> Outline {
    let words = |edit: &Edit| match edit {
        Edit::Replace { old, new } if *old == new.name => Some((format!("move-{old}"), format!("move {old} to {}", new.address))),
        Edit::Replace { old, new } => Some((format!("replace-{old}"), format!("replace {old} by {}", new.name))),
        Edit::Add { new, .. } => Some((format!("add-{}", new.name), format!("add {}", new.name))),
        Edit::Remove(name) => Some((format!("remove-{name}"), format!("remove {name}"))),
        Edit::Fail(_) => None,
    };
    let (names, titles): (Vec<String>, Vec<String>) = edits.iter().filter_map(words).unzip();
    let mut metadata = Outline::default();
    metadata.constant("name", names.first().map_or_else(|| "migration".to_owned(), |name| label(name)), "");
    let title = titles.join(", ");
    if let Some((first, rest)) = title.split_at_checked(1).filter(|_| titles.len() <= 3) {
        metadata.constant("title", first.to_uppercase() + rest, "");
    }
    metadata
}

/// A DNS label like the text.
pub fn label(text: &str) -> String {
    let label: String =
        text.chars().map(|next| if next.is_ascii_alphanumeric() { next.to_ascii_lowercase() } else { '-' }).take(40).collect();
    label.trim_matches('-').to_owned()
}
