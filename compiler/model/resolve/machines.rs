//! The declared machines: addresses that can belong to a machine, each once, of one family.
//!
//! Does not know roles.

use std::collections::BTreeMap;
use std::net::IpAddr;

use super::context::{Context, Machines};
use crate::diag::{Code, Diagnostic};
use crate::model::{Leftovers, Machine, MachineName, MachineState, NameError, OperatingSystems, Pods, Port, Ssh, SshAddress, UserName};
use crate::source::Place;
use crate::spec::v1alpha1 as spec;

/// What steps have for names of their own, and what `on` calls the workstation.
const TAKEN: &[&str] = &["workstation", "virtual-ip", "hand-over", "etcd", "inventory", "order"];

pub fn resolve(context: &mut Context<'_>) -> Machines {
    let document = context.document;
    let mut machines = Machines::new();
    for (name, written) in &document.migration.spec.machines {
        if let Some(machine) = machine(context, &name.0, written) {
            machines.insert(machine.name.clone(), machine);
        }
    }
    check_addresses_differ(context, &machines);
    check_logins_differ(context, &machines);
    check_one_family(context, &machines);
    check_dots(context, &machines);
    machines
}

/// A machine stays declared when its address is wrong, so that its roles are not reported as well.
fn machine(context: &mut Context<'_>, name: &str, written: &spec::Machine) -> Option<Machine> {
    let pointer = format!("/spec/machines/{name}");
    refuse_taken(context, &pointer, name);
    let name = context.parse(&pointer, name, MachineName::parse);
    let at = format!("{pointer}/address");
    let address = context.parse_address(&at, &written.address.0, parse_address).unwrap_or(IpAddr::from([0, 0, 0, 0]));
    if !address.is_unspecified() || written.address.0.parse::<IpAddr>().is_ok() {
        check_usable(context, &context.place(&at), address);
    }
    let defaults = &context.document.migration.spec.ssh;
    let user = written.ssh.user.as_ref().or(defaults.user.as_ref()).map_or("root", |user| &user.0);
    let user = context.parse(&format!("{pointer}/ssh/user"), user, UserName::parse);
    let port = Port::new(u64::from(written.ssh.port.or(defaults.port).unwrap_or(22))).ok();
    let reached = match &written.ssh.address {
        None => Some(SshAddress::Address(address)),
        Some(written) => context.parse_address(&format!("{pointer}/ssh/address"), &written.0, SshAddress::parse),
    };
    Some(Machine {
        name: name?,
        address,
        ssh: Ssh { user: user?, port: port?, address: reached? },
        leftovers: match written.leftovers {
            spec::Leftovers::Refuse => Leftovers::Refuse,
            spec::Leftovers::Remove => Leftovers::Remove,
        },
        pods: written.pods.map(|pods| Pods { movable: pods.movable, capacity: capacity(context, &pointer, pods) }),
        state: match written.state {
            spec::State::Running => MachineState::Running,
            spec::State::Failed => MachineState::Failed,
        },
        os: OperatingSystems::default(),
        reinstall: written.reinstall,
        node: super::node_metadata::resolve(context, &format!("{pointer}/node"), &written.node),
        place: context.key(&pointer),
    })
}

/// Further steps of a machine are called `NAME.something`.
fn check_dots(context: &mut Context<'_>, machines: &Machines) {
    for machine in machines.values() {
        let Some((beginning, _)) = machine.name.as_str().rsplit_once('.') else { continue };
        let (expected, help) = if !context.profile.allows_dots_in_names {
            (
                "a name without dots".to_owned(),
                "use the short name, which must be the node's name; dots are supported with `kubeadm` and `kubespray`",
            )
        } else if MachineName::parse(beginning).is_ok_and(|other| machines.contains_key(&other)) {
            (format!("a name that does not look like a step of `{beginning}`"), "give the machine that joins another name")
        } else {
            continue;
        };
        context.find(Diagnostic::at(Code::S205, &machine.place, format!("expected {expected}, found `{}`", machine.name)).help(help));
    }
}

/// A step is named after the machine that it acts on.
fn refuse_taken(context: &mut Context<'_>, pointer: &str, name: &str) {
    let taken = [TAKEN, context.profile.reserved_names].concat();
    if !taken.contains(&name) {
        return;
    }
    let label = format!("expected a name that is not reserved for a step, found `{name}`");
    let diagnostic = Diagnostic::at(Code::M113, &context.key(pointer), label)
        .why("steps are named after the machines on which they act, and two steps cannot have the same name.");
    context.find(diagnostic.help(format!("give it another name; reserved are {}", taken.join(", "))));
}

/// What is not written is what the kubelet runs at most, where the spec says that elsewhere.
fn capacity(context: &mut Context<'_>, pointer: &str, pods: spec::Pods) -> u32 {
    let Some((most, limit)) = context.profile.max_pods else { return pods.capacity };
    let pointer = format!("{pointer}/pods/capacity");
    if !context.document.has(&pointer) {
        return most;
    }
    if pods.capacity > most {
        let label = format!("expected at most {most}, found {}", pods.capacity);
        let diagnostic = Diagnostic::at(Code::M614, &context.place(&pointer), label)
            .related(context.key(limit).span, format!("`kubeletMaxPods` is {most}"))
            .why("the kubelet also counts the pods of DaemonSets: above its limit no pod starts, and drained pods stay pending.");
        context.find(diagnostic.help("remove `capacity`, or set `kubeletMaxPods` to the value that the kubelets use"));
    }
    pods.capacity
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

fn check_addresses_differ(context: &mut Context<'_>, machines: &Machines) {
    let mut first: BTreeMap<IpAddr, &Machine> = BTreeMap::new();
    for machine in machines.values().filter(|machine| !machine.address.is_unspecified()) {
        if let Some(other) = first.get(&machine.address) {
            let place = context.place(&format!("/spec/machines/{}/address", machine.name));
            let there = context.place(&format!("/spec/machines/{}/address", other.name));
            let label = format!("expected a unique address for `{}`, found that of `{}`", machine.name, other.name);
            let diagnostic = Diagnostic::at(Code::M106, &place, label).related(there.span, format!("`{}` has it", other.name));
            let help = "use another address; if it is the same machine and is reinstalled, keep its name and set `os`";
            let two_plans =
                "if a successor takes over the address, use two plans: the first removes the old machine, the second adds the new one";
            context.find(diagnostic.help(help).help(two_plans));
        } else {
            first.insert(machine.address, machine);
        }
    }
}

/// Commands for one machine would run on another.
fn check_logins_differ(context: &mut Context<'_>, machines: &Machines) {
    let mut first: BTreeMap<(&SshAddress, Port), &Machine> = BTreeMap::new();
    for machine in machines.values() {
        let pointer = format!("/spec/machines/{}/ssh/address", machine.name);
        let Some(other) = first.insert((&machine.ssh.address, machine.ssh.port), machine) else { continue };
        let place = if context.document.has(&pointer) { pointer } else { format!("/spec/machines/{}/ssh/address", other.name) };
        if !context.document.has(&place) {
            continue;
        }
        let label = format!("expected a unique address or port for ssh, found that of both `{}` and `{}`", other.name, machine.name);
        let diagnostic = Diagnostic::at(Code::M106, &context.place(&place), label).related(other.place.span, format!("`{}`", other.name));
        context.find(diagnostic.why("a command for one machine would run on the other.").help("set for each of them where ssh reaches it"));
    }
}

fn check_one_family(context: &mut Context<'_>, machines: &Machines) {
    let mut known = machines.values().filter(|machine| !machine.address.is_unspecified());
    let Some(first) = known.next() else { return };
    let Some(other) = known.find(|machine| machine.address.is_ipv4() != first.address.is_ipv4()) else { return };
    let family = |machine: &Machine| if machine.address.is_ipv4() { "IPv4" } else { "IPv6" };
    let place = context.place(&format!("/spec/machines/{}/address", other.name));
    let there = context.place(&format!("/spec/machines/{}/address", first.name));
    let label = format!("expected {} as for `{}`, found {}", family(first), first.name, family(other));
    let diagnostic = Diagnostic::at(Code::M109, &place, label)
        .related(there.span, format!("`{}` has {}", first.name, family(first)))
        .why("all etcd members and nodes of a cluster must reach each other, which is not possible between IPv4 and IPv6 addresses.");
    context.find(diagnostic);
}
