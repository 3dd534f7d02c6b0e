//! The declared machines: their names, logins and pods.
//!
//! Does not know roles.

use std::collections::BTreeMap;

use super::addresses;
use super::context::{Context, Machines};
use crate::diag::{Code, Diagnostic};
use crate::model::{
    AbsolutePath, CriSocket, Leftovers, Machine, MachineName, MachineState, OperatingSystems, Pods, Port, Ssh, SshAddress, UserName,
};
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
    addresses::find_successors(context, &mut machines);
    let owners = addresses::owners(context, &machines);
    addresses::check(context, &machines, &owners);
    check_logins_differ(context, &owners);
    check_dots(context, &machines);
    machines
}

/// A machine stays declared when its address is wrong, so that its roles are not reported as well.
fn machine(context: &mut Context<'_>, name: &str, written: &spec::Machine) -> Option<Machine> {
    let pointer = format!("/spec/machines/{name}");
    refuse_taken(context, &pointer, name);
    let name = context.parse(&pointer, name, MachineName::parse);
    let (address, new_address) = addresses::resolve(context, &pointer, &written.address);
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
        new_address,
        predecessor: None,
        successor: None,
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
        cri_socket: written.cri_socket.as_ref().and_then(|written| cri_socket(context, &format!("{pointer}/criSocket"), written)),
        zone: written.zone.as_ref().map(|zone| zone.0.clone()),
        node: super::node_metadata::resolve(context, &format!("{pointer}/node"), &written.node),
        place: context.key(&pointer),
    })
}

fn cri_socket(context: &mut Context<'_>, pointer: &str, written: &spec::MachineSocket) -> Option<CriSocket> {
    let mut read = |key: &str, text: &str| context.parse(&format!("{pointer}{key}"), text, AbsolutePath::parse);
    let (source, target) = match written {
        spec::MachineSocket::Same(path) => read("", &path.0).map(|path| (path.clone(), path))?,
        spec::MachineSocket::Changed(both) => read("/source", &both.source.0).zip(read("/target", &both.target.0))?,
    };
    Some(CriSocket { source, target, place: context.key(pointer) })
}

/// Further steps of a machine are called `NAME.something`.
fn check_dots(context: &mut Context<'_>, machines: &Machines) {
    for machine in machines.values() {
        let Some((beginning, _)) = machine.name.as_str().rsplit_once('.') else { continue };
        let (expected, help) = if !context.profile.allows_dots_in_names {
            (
                "a name without dots".to_owned(),
                "use the short name, which must be the node's name; dots are supported with `kubeadm`, `kubespray`, and `k3s` without ocboot",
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

/// Commands for one machine would run on another.
fn check_logins_differ(context: &mut Context<'_>, machines: &[&Machine]) {
    let mut first: BTreeMap<(&SshAddress, Port), &Machine> = BTreeMap::new();
    for machine in machines {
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
