//! Compares the groups of the inventory with the source of the spec. Addresses may be in `host_vars`: the first phase compares them.

use super::{InventoryFile, Role};
use crate::diag::{Code, Diagnostic, Findings};
use crate::distribution::kubespray::model::{Kubespray, changes_control_planes};
use crate::model::{MachineName, Migration, Release};
use crate::source::Located;

/// How many names a message shows.
const MOST: usize = 10;

const WHY: &str = "kubespray acts on the hosts of the inventory, and the plan is verified for the machines of the spec.";

pub fn compare(kubespray: &Kubespray, migration: &Migration) -> Findings {
    let (file, path) = (&kubespray.inventory, &kubespray.inventory_path);
    let differences = Role::ALL.into_iter().filter_map(|role| group(file, migration, role));
    let finding = |label| {
        Diagnostic::at(Code::M633, &path.place, label)
            .why(WHY)
            .help(
                "make `source` and the inventory both describe the cluster as it runs; `replank import` writes the spec from the inventory",
            )
            .help("to go on after a part of a plan, use `replank continue` with the inventory as that plan has left it")
    };
    let mut findings = Findings::default();
    differences.map(finding).chain(old_group(kubespray, migration)).for_each(|finding| findings.push(finding));
    findings
}

fn names(roles: &[Located<MachineName>]) -> Vec<&str> {
    roles.iter().map(|role| role.value.as_str()).collect()
}

fn shown(names: &[&str]) -> String {
    let more = if names.len() > MOST { ", …" } else { "" };
    format!("[{}{more}]", names.iter().take(MOST).map(|name| name.escape_debug().to_string()).collect::<Vec<_>>().join(", "))
}

/// A machine that the spec declares and the source lacks may be listed in advance: the plan takes it out until it joins.
fn group(file: &InventoryFile, migration: &Migration, role: Role) -> Option<String> {
    let (source, group) = (&migration.source, role.group());
    let is_new = |name: &str| {
        let name = MachineName::parse(name).ok();
        name.is_some_and(|name| migration.machines.contains_key(&name) && !source.is_node(&name) && !source.is_etcd_member(&name))
    };
    let mut found: Vec<&str> = file.content.members(role).filter(|name| !is_new(name)).collect();
    let (key, expected) = match role {
        Role::ControlPlane => ("controlPlane", names(&source.control_plane)),
        Role::Etcd => {
            found.retain(|name| !MachineName::parse(name).is_ok_and(|name| migration.is_removed_without_installer(&name)));
            ("etcd", names(&source.etcd))
        }
        Role::Node => {
            found.retain(|name| !file.content.has(Role::ControlPlane, name));
            return workers(&names(&source.workers), &found);
        }
    };
    let text =
        || format!("expected the group `{group}` to be {}, in the order of `source.{key}`, found {}", shown(&expected), shown(&found));
    (found != expected).then(text)
}

fn workers(expected: &[&str], found: &[&str]) -> Option<String> {
    let [expected, found] = [expected, found].map(|names| names.iter().copied().collect::<indexmap::IndexSet<_>>());
    let [missing, surplus] = [expected.difference(&found), found.difference(&expected)].map(|names| names.copied().collect::<Vec<_>>());
    let parts = [("it lacks", missing), ("it also has", surplus)].into_iter().filter(|(_, names)| !names.is_empty());
    let parts: Vec<String> = parts.map(|(text, names)| format!("{text} {}", shown(&names))).collect();
    (!parts.is_empty())
        .then(|| format!("expected the machines of `source.workers` in the group `kube_node`, found that {}", parts.join(" and ")))
}

/// From v2.27.0 one `group_by` for all hosts fills `kube_control_plane` from `kube-master` (playbooks/boilerplate.yml).
fn old_group(kubespray: &Kubespray, migration: &Migration) -> Option<Diagnostic> {
    let installation = &kubespray.installation;
    let is_old = !kubespray.inventory.role_groups.contains(&Role::ControlPlane.group());
    (is_old && changes_control_planes(migration) && installation.release.value >= Release::new(2, 27, 0)).then(|| {
        Diagnostic::at(Code::M634, &kubespray.inventory_path.place, "expected the group `kube_control_plane`, found `kube-master`")
            .related(installation.release.place.span, "from v2.27.0, the order of `kube-master` has no effect")
            .why("the plan decides by the order of that group which control plane kubespray treats as the first.")
            .help("rename the group to `kube_control_plane`, in the inventory and in `group_vars`")
    })
}
