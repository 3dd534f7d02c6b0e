//! The addresses of machines: usable, of one family, and with one machine at a time.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use serde_json::Value;

use super::context::{Context, Machines, escape};
use super::rules::Resolved;
use super::topology::Roles;
use crate::diag::{Code, Diagnostic};
use crate::model::{Machine, MachineName, Membership, NameError};
use crate::source::{Located, Place};
use crate::spec::v1alpha1 as spec;

/// Stands for an address that was reported as invalid.
const INVALID: IpAddr = IpAddr::V4(std::net::Ipv4Addr::UNSPECIFIED);

/// The address of today, and the new one. `machine` is the pointer of the machine.
pub(super) fn resolve(context: &mut Context<'_>, machine: &str, written: &spec::MachineAddress) -> (IpAddr, Option<Located<IpAddr>>) {
    let mut read = |key: &str, text: &str| {
        let pointer = format!("{machine}/{key}");
        let (address, place) = (context.parse_address(&pointer, text, parse_address)?, context.place(&pointer));
        check_usable(context, &place, address);
        Some(Located::new(address, place))
    };
    let (today, new) = match written {
        spec::MachineAddress::Same(address) => (read("address", &address.0), None),
        spec::MachineAddress::Changed(both) => (read("address/source", &both.source.0), read("address/target", &both.target.0)),
    };
    let today = today.map_or(INVALID, |today| today.value);
    (today, new.filter(|new| new.value != today))
}

pub fn parse_address(text: &str) -> Result<IpAddr, NameError> {
    text.parse().map_err(|_| NameError("expected an IPv4 or IPv6 address, such as 10.20.0.11".into()))
}

/// Refuses addresses that no other machine can use to reach this one.
pub fn check_usable(context: &mut Context<'_>, place: &Place, address: IpAddr) {
    let (link_local, broadcast, mapped) = match address {
        IpAddr::V4(four) => (four.is_link_local(), four.is_broadcast(), false),
        IpAddr::V6(six) => (six.is_unicast_link_local(), false, six.to_ipv4_mapped().is_some()),
    };
    let kinds = [
        (address.is_loopback(), "a loopback address"),
        (address.is_unspecified(), "the unspecified address"),
        (address.is_multicast(), "a multicast address"),
        (link_local, "a link-local address"),
        (broadcast, "the broadcast address"),
        (mapped, "an IPv4-mapped IPv6 address"),
    ];
    let Some((_, kind)) = kinds.into_iter().find(|(is, _)| *is) else { return };
    let label = format!("expected an address that the other machines can reach, found {kind}");
    context.find(Diagnostic::at(Code::M108, place, label));
}

/// Links each machine that only the target has to the machine with the same address that only the source has.
pub(super) fn find_successors(context: &Context<'_>, machines: &mut Machines) {
    let spec::Spec { source, target, .. } = &context.document.migration.spec;
    let [before, after] = [source, target].map(|end| {
        end.control_plane
            .iter()
            .chain(&end.workers)
            .chain(&end.etcd)
            .chain(&end.virtual_ip)
            .map(|name| name.0.as_str())
            .collect::<BTreeSet<_>>()
    });
    let only = |here: &BTreeSet<&str>, there: &BTreeSet<&str>| -> BTreeMap<IpAddr, MachineName> {
        let is_one = |machine: &&Machine| here.contains(machine.name.as_str()) && !there.contains(machine.name.as_str());
        machines.values().filter(is_one).map(|machine| (machine.address, machine.name.clone())).collect()
    };
    let (leaving, joining) = (only(&before, &after), only(&after, &before));
    for (address, old) in leaving.iter().filter(|(address, _)| !address.is_unspecified()) {
        let Some(new) = joining.get(address) else { continue };
        machines.entry(old.clone()).and_modify(|machine| machine.successor = Some(new.clone()));
        machines.entry(new.clone()).and_modify(|machine| machine.predecessor = Some(old.clone()));
    }
}

/// An address, its place in the spec, and its machine.
type Written<'m> = (IpAddr, Place, &'m Machine);

/// The machines that have their addresses today. A successor gets its address later. A machine that only `replaces` names has left in an earlier
/// plan, and no command runs on it.
pub(super) fn owners<'m>(context: &Context<'_>, machines: &'m Machines) -> Vec<&'m Machine> {
    let (document, source) = (context.document, &context.document.migration.spec.source);
    let mut gone: BTreeSet<&str> = document.added.replaces.values().map(String::as_str).collect();
    for name in source.control_plane.iter().chain(&source.workers) {
        gone.remove(name.0.as_str());
    }
    if let Some(spec) = (!gone.is_empty()).then(|| document.value("/spec")).flatten() {
        for (_, text) in texts("/spec", &spec).into_iter().filter(|(pointer, _)| !pointer.starts_with("/spec/machines/")) {
            gone.remove(text);
        }
    }
    machines.values().filter(|machine| machine.predecessor.is_none() && !gone.contains(machine.name.as_str())).collect()
}

pub(super) fn check(context: &mut Context<'_>, machines: &Machines, owners: &[&Machine]) {
    let today = owners.iter().copied().map(|machine| (machine.address, place(context, machine), machine));
    let new = machines.values().filter_map(|machine| machine.new_address.as_ref().map(|new| (new.value, new.place.clone(), machine)));
    let all: Vec<Written<'_>> = today.chain(new).filter(|(address, ..)| !address.is_unspecified()).collect();
    check_unique(context, &all);
    check_one_family(context, &all);
}

/// Where the address of today is written.
fn place(context: &Context<'_>, machine: &Machine) -> Place {
    context.place(&format!("/spec/machines/{}/address{}", machine.name, if machine.new_address.is_some() { "/source" } else { "" }))
}

fn check_unique(context: &mut Context<'_>, all: &[Written<'_>]) {
    let mut first: BTreeMap<IpAddr, (&Place, &Machine)> = BTreeMap::new();
    for (address, place, machine) in all {
        let (there, other) = *first.entry(*address).or_insert((place, machine));
        if other.name == machine.name {
            continue;
        }
        let label = format!("expected a unique address for `{}`, found that of `{}`", machine.name, other.name);
        let help = if *address == machine.address {
            "use another address; two machines share one only if the first is only in `source`, and its successor only in `target`"
        } else {
            "use an address that no machine has; if this one becomes free, take it with a second plan"
        };
        context.find(Diagnostic::at(Code::M106, place, label).related(there.span, format!("`{}` has it", other.name)).help(help));
    }
}

fn check_one_family(context: &mut Context<'_>, all: &[Written<'_>]) {
    let Some((first, there, owner)) = all.first() else { return };
    let Some((other, place, _)) = all.iter().find(|(address, ..)| address.is_ipv4() != first.is_ipv4()) else { return };
    let family = |address: &IpAddr| if address.is_ipv4() { "IPv4" } else { "IPv6" };
    let label = format!("expected {} as for `{}`, found {}", family(first), owner.name, family(other));
    let diagnostic = Diagnostic::at(Code::M109, place, label)
        .related(there.span, format!("`{}` has {}", owner.name, family(first)))
        .why("all etcd members and nodes of a cluster must reach each other, which is not possible between IPv4 and IPv6 addresses.");
    context.find(diagnostic);
}

/// Only a machine that stays has two addresses.
pub(super) fn check_stays(context: &mut Context<'_>, machine: &Machine, [source, target]: [&Roles; 2]) {
    let Some(new) = machine.new_address.as_ref().filter(|_| !source.has(&machine.name) || !target.has(&machine.name)) else { return };
    let label = format!("expected `{}` in `source` and in `target`, found it in one of them at most", machine.name);
    let address = if source.has(&machine.name) { machine.address } else { new.value };
    let diagnostic = Diagnostic::at(Code::M124, &new.place, label);
    context.find(diagnostic.help_copy("write the address that it has while it is in the cluster", format!("address: {address}")));
}

/// A machine can leave and join at another address, or at that of its predecessor, where it does so with all its roles.
pub(super) fn check_supported(context: &mut Context<'_>, resolved: &Resolved<'_>) {
    let architecture = &resolved.cluster.architecture;
    let is_supported = architecture.membership() != Membership::Separate && !architecture.virtual_ip_comes_with_servers();
    let ends = [resolved.source, resolved.target];
    let nodes: BTreeSet<&MachineName> =
        ends.iter().flat_map(|end| end.control_plane.iter().chain(&end.workers)).map(|role| &role.value).collect();
    for machine in resolved.machines.values() {
        let are_nodes = nodes.contains(&machine.name) && machine.predecessor.iter().all(|name| nodes.contains(name));
        let (place, code, label) = match (&machine.new_address, &machine.predecessor) {
            (None, None) => continue,
            _ if is_supported && are_nodes || super::returning::is_supported(resolved, machine) => continue,
            (Some(new), _) => {
                (new.place.clone(), Code::M213, format!("expected `{}` to keep its address, found {}", machine.name, new.value))
            }
            (None, Some(old)) => {
                (place(context, machine), Code::M106, format!("expected a unique address for `{}`, found that of `{old}`", machine.name))
            }
        };
        let why = if architecture.membership() == Membership::Separate {
            super::returning::LIMITS
        } else {
            "addresses change in one plan only for nodes, and not where the installer also runs keepalived."
        };
        context.find(
            Diagnostic::at(code, &place, label).why(why).help("use two plans: the first removes the machine, and the second adds one"),
        );
    }
}

/// Reports the texts in a setting that contain an address which a machine gives up. `value` is written at `pointer`.
pub fn check_setting(context: &mut Context<'_>, machines: &Machines, pointer: &str, value: &Value) {
    let moved: BTreeMap<IpAddr, &Machine> =
        machines.values().filter(|machine| machine.new_address.is_some()).map(|machine| (machine.address, machine)).collect();
    if moved.is_empty() || context.changes_addresses_in_place() {
        return;
    }
    for (pointer, text) in texts(pointer, value) {
        let Some(machine) = addresses_in(text).find_map(|address| moved.get(&address)) else { continue };
        let label = format!("`{}` gives up {}, and gets {}", machine.name, machine.address, machine.target_address());
        let diagnostic = Diagnostic::at(Code::M125, &context.place(&pointer), label);
        context.find(diagnostic.help("nodes that join get this setting as it is; change it in the cluster and in the spec"));
    }
}

/// The strings in the value at `pointer`, with their own pointers.
pub(crate) fn texts<'v>(pointer: &str, value: &'v Value) -> Vec<(String, &'v str)> {
    let (mut pending, mut found) = (vec![(pointer.to_owned(), value)], Vec::new());
    while let Some((pointer, value)) = pending.pop() {
        match value {
            Value::Array(items) => pending.extend(items.iter().enumerate().map(|(index, item)| (format!("{pointer}/{index}"), item))),
            Value::Object(keys) => pending.extend(keys.iter().map(|(key, item)| (format!("{pointer}/{}", escape(key)), item))),
            Value::String(text) => found.push((pointer, text.as_str())),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
    found
}

/// Also in lists, URLs and `host:port`.
fn addresses_in(text: &str) -> impl Iterator<Item = IpAddr> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && !matches!(letter, '.' | ':'));
    words.filter_map(|word| word.parse().ok().or_else(|| word.split(':').find_map(|part| part.parse().ok())))
}

#[cfg(test)]
mod tests {
    #[test]
    fn addresses_are_found_as_whole_words() {
        let found = |text| super::addresses_in(text).map(|address| address.to_string()).collect::<Vec<_>>();
        assert_eq!(found("https://10.0.0.1:2379,https://[fd00::1]:2379"), ["10.0.0.1", "fd00::1"]);
        assert_eq!(found("node-ip=10.0.0.12 fd00:0::2"), ["10.0.0.12", "fd00::2"]);
        assert!(found("v1.10.0.0.1 10.0.0.1.example.org").is_empty());
    }
}
