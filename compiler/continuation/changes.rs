//! What a spec must say otherwise when its plan was carried out in part: everything that it says of the cluster of today.
//!
//! Does not know how a text is edited.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::model::resolve::addresses::texts;
use crate::model::{JoinAddress, Machine, MachineName, Migration, VirtualIp};
use crate::spec::{Change, Document};
use crate::verify::Reached;

const PRIORITIES: &str = "/spec/cluster/virtualIp/sourcePriorities";
const BALANCERS: &str = "/spec/cluster/loadBalancer/sourceMachines";

/// Who has which role, which machines help out still, and where the volumes are.
pub fn roles(document: &Document, original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let roles = reached.roles();
    let mut changes = Vec::new();
    let is_embedded = original.architecture().has_stacked_etcd();
    let lists =
        [("controlPlane", &roles.control_plane), ("workers", &roles.workers), ("etcd", &roles.etcd), ("virtualIp", &roles.virtual_ip)];
    for (key, machines) in lists {
        let pointer = format!("/spec/source/{key}");
        let is_said = document.has(&pointer);
        if is_said || !(machines.is_empty() || is_embedded && key == "etcd") {
            changes.push(Change::set(pointer, names(machines)).behind("controlPlane"));
        }
    }
    let replaced = document.added.replaced_endpoint.as_ref().filter(|_| reached.endpoint_is_changed());
    changes.extend(replaced.map(|(pointer, _)| Change::remove(pointer)));
    if document.has("/spec/source/joinAddress") {
        changes.extend(address(reached.join_address()).map(|address| Change::set("/spec/source/joinAddress", address)));
    }
    // What an older installation left there is gone, and what is there now belongs to the cluster.
    let in_use: BTreeSet<_> = roles.control_plane.iter().chain(&roles.workers).chain(&roles.etcd).collect();
    let leftovers = in_use.into_iter().map(|machine| format!("/spec/machines/{machine}/leftovers"));
    changes.extend(leftovers.filter(|pointer| document.has(pointer)).map(Change::remove));
    changes.extend(installations(document, reached));
    changes.extend(addresses(original, reached));
    changes.extend(predecessors(document, original, reached));
    changes.extend(settings_with_addresses(document, original, reached));
    changes.extend(runtimes(original, reached));
    changes.extend(reached.moved_virtual_ip().into_iter().flat_map(virtual_ip));
    changes.extend(helpers(document, reached));
    changes.extend(document.has(BALANCERS).then(|| balancers(document, reached)));
    changes.extend(priorities(document, reached, &roles.virtual_ip));
    changes.extend(volumes(document, reached));
    changes.extend(local_volumes(document, original, reached));
    changes
}

/// A machine that was reinstalled has one operating system. One that had failed, and was reinstalled or cleaned up, runs again, unless the
/// operator has taken it out of the target.
fn installations(document: &Document, reached: &Reached<'_>) -> Vec<Change> {
    let key = |machine: &MachineName, key: &str| Some(format!("/spec/machines/{machine}/{key}")).filter(|pointer| document.has(pointer));
    let mut changes = Vec::new();
    for machine in reached.reinstalled() {
        changes.extend(key(machine, "reinstall").map(Change::remove));
        changes.extend(key(machine, "os").zip(reached.os(machine)).map(|(pointer, os)| Change::set(pointer, os.to_string())));
    }
    let running = reached.repaired().filter(|machine| is_in_target(document, machine));
    changes.extend(running.filter_map(|machine| key(machine, "state")).map(Change::remove));
    changes
}

pub fn is_in_target(document: &Document, name: &MachineName) -> bool {
    let target = &document.migration.spec.target;
    [&target.control_plane, &target.workers, &target.etcd].into_iter().flatten().any(|other| other.0 == name.as_str())
}

/// After a recovery, etcd does not have the `lost` members any more. Their nodes are still there.
pub fn remove_members(changes: &mut Vec<Change>, reached: &Reached<'_>, lost: &[String]) {
    const MEMBERS: &str = "/spec/source/etcd";
    if !lost.is_empty() {
        let members = reached.roles().etcd.into_iter().filter(|name| !lost.iter().any(|other| other == name.as_str()));
        changes.retain(|change| change.pointer != MEMBERS);
        changes.push(Change::set(MEMBERS, names(&members.collect::<Vec<_>>())).behind("controlPlane"));
    }
}

/// The machines that have left to be rebuilt, and that the edited target does not list any more.
pub fn given_up<'m>(document: &Document, original: &'m Migration, reached: &Reached<'_>) -> Vec<&'m MachineName> {
    let (target, now) = (&document.migration.spec.target, reached.roles());
    let wanted = [&target.control_plane, &target.workers, &target.etcd].into_iter().flatten().map(|name| name.0.as_str());
    let there = [&now.control_plane, &now.workers, &now.etcd].into_iter().flatten().map(MachineName::as_str);
    let known: BTreeSet<&str> = wanted.chain(there).collect();
    let rebuilt = original.machines.keys().filter(|name| original.is_rebuilt(name));
    rebuilt
        .filter(|name| !known.contains(name.as_str()) && !reached.reinstalled().chain(reached.readdressed()).any(|other| other == *name))
        .collect()
}

/// The keys that only a machine with a role at both ends may have.
pub fn without_rebuild(document: &Document, original: &Migration, name: &MachineName) -> Vec<Change> {
    let keys = ["reinstall", "criSocket"].map(|key| format!("/spec/machines/{name}/{key}"));
    let moving = original.machines.get(name).filter(|machine| machine.new_address.is_some());
    let address = moving.map(|machine| Change::set(format!("/spec/machines/{name}/address"), machine.address.to_string()));
    keys.into_iter().filter(|pointer| document.has(pointer)).map(Change::remove).chain(address).collect()
}

/// What follows from defaults until it is said: only the new spec, read again, shows whether it has to be.
pub fn what_defaults_hide(document: &Document, new: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let mut changes = Vec::new();
    if new.source.join_address.value != *reached.join_address() && reached.moving_endpoint().is_none() {
        changes.extend(address(reached.join_address()).map(|address| Change::set("/spec/source/joinAddress", address)));
    }
    let said = |candidate: &MachineName| new.cluster.virtual_ip.as_ref()?.source_priorities.get(candidate).copied();
    let candidates = || new.source.virtual_ip.iter().map(|role| &role.value);
    if candidates().any(|candidate| said(candidate) != reached.priority(candidate)) {
        let known = candidates().filter_map(|candidate| Some((candidate.to_string(), Value::from(reached.priority(candidate)?))));
        changes.push(Change::set(PRIORITIES, Value::Object(known.collect())));
    }
    let is_running = |name: &&MachineName| !new.is_failed(name);
    let mut assumed = new.balancers(&new.source).iter().map(|role| &role.value).filter(is_running).filter(|name| new.has_balancer(name));
    let is_unknown = |name: &MachineName| !new.source.has_role(name) && new.target.is_virtual_ip_candidate(name);
    if assumed.any(|name| reached.balancers().all(|other| other != name)) || reached.balancers().any(is_unknown) {
        changes.push(balancers(document, reached));
    }
    for machine in new.machines.values().filter(|machine| new.source.has_role(&machine.name)) {
        let Some(os) = reached.os(&machine.name).filter(|os| machine.os.source.as_ref() != Some(*os)) else { continue };
        let pointer = format!("/spec/machines/{}/os", machine.name);
        let os = os.to_string();
        changes.push(match machine.os.target.as_ref().map(ToString::to_string) {
            Some(target) if target != os => Change::set(pointer, json!({"source": os, "target": target})),
            Some(_) | None => Change::set(pointer, os),
        });
    }
    changes
}

fn names(machines: &[MachineName]) -> Value {
    machines.iter().map(MachineName::as_str).collect()
}

/// As a spec names it; nothing for an address that no spec gives.
fn address(address: &JoinAddress) -> Option<&str> {
    match address {
        JoinAddress::VirtualIp => Some("virtualIp"),
        JoinAddress::LoadBalancer => Some("loadBalancer"),
        JoinAddress::Machine(machine) => Some(machine.as_str()),
        JoinAddress::OwnProxy | JoinAddress::FormerEndpoint => None,
    }
}

/// A machine has only its new address.
fn addresses(original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let machines = reached.readdressed().filter_map(|name| original.machines.get(name)).filter(|machine| machine.predecessor.is_none());
    machines.map(|machine| Change::set(format!("/spec/machines/{}/address", machine.name), machine.target_address().to_string())).collect()
}

/// A machine whose address another one has taken is not declared any more, and no `replaces` names it. It stays until its replacement has
/// joined, because the join finds the saved configuration by that name.
fn predecessors(document: &Document, original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let replaces = &document.added.replaces;
    let is_waiting = |new: &str| MachineName::parse(new).is_ok_and(|new| !reached.has_joined(&new));
    let needed: BTreeSet<&str> = replaces.iter().filter(|(new, _)| is_waiting(new)).map(|(_, old)| old.as_str()).collect();
    let taken = reached.readdressed().filter_map(|name| Some(original.predecessor(name)?.as_str()));
    let gone: BTreeSet<&str> = taken.filter(|name| !needed.contains(name)).collect();
    let replacing = replaces.iter().filter(|(new, old)| gone.contains(old.as_str()) && !gone.contains(new.as_str()));
    let keys = replacing.map(|(new, _)| Change::remove(format!("/spec/machines/{new}/replaces")));
    keys.chain(gone.iter().map(|name| Change::remove(format!("/spec/machines/{name}")))).collect()
}

/// A change in place has also replaced the addresses in the settings of the cluster.
fn settings_with_addresses(document: &Document, original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    const SETTINGS: &str = "/spec/cluster/distribution";
    let machines = reached.readdressed().filter(|_| original.in_place().is_some()).filter_map(|name| original.machines.get(name));
    let moves: BTreeMap<String, String> =
        machines.map(|machine| (machine.address.to_string(), machine.target_address().to_string())).collect();
    let Some(settings) = document.value(SETTINGS).filter(|_| !moves.is_empty()) else { return Vec::new() };
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && letter != '.';
    let replace = |piece: &str| {
        let (word, separator) = piece.split_at(piece.trim_end_matches(is_separator).len());
        format!("{}{separator}", moves.get(word).map_or(word, String::as_str))
    };
    let change = |(pointer, text): (String, &str)| {
        let new: String = text.split_inclusive(is_separator).map(replace).collect();
        (new != text).then(|| Change::set(pointer, new))
    };
    texts(SETTINGS, &settings).into_iter().filter_map(change).collect()
}

/// A machine that has joined again uses its new container runtime.
fn runtimes(original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let joined = original.machines.values().filter(|machine| reached.has_joined(&machine.name));
    let change = |machine: &Machine| {
        Some(Change::set(format!("/spec/machines/{}/criSocket", machine.name), machine.cri_socket.as_ref()?.target.as_str()))
    };
    joined.filter_map(change).collect()
}

/// The target of a virtual IP that has moved is the virtual IP of today.
fn virtual_ip(moved: &VirtualIp) -> [Change; 4] {
    let at = |key: &str| format!("/spec/cluster/virtualIp/{key}");
    [
        Change::set(at("address"), moved.address.value.to_string()),
        Change::set(at("interface"), moved.interface.to_string()),
        Change::set(at("routerId"), moved.router_id.get()),
        Change::remove(at("target")),
    ]
}

/// A temporary machine that has joined is part of the cluster, and leaves it like any other; one that has left does not join again.
fn helpers(document: &Document, reached: &Reached<'_>) -> Vec<Change> {
    let Some(temporary) = &document.migration.spec.temporary else { return Vec::new() };
    let lists = [("controlPlane", &temporary.control_plane), ("workers", &temporary.workers), ("etcd", &temporary.etcd)];
    let is_waiting = |name: &&str| !MachineName::parse(name).is_ok_and(|name| reached.has_joined(&name));
    let mut changes = Vec::new();
    for (key, machines) in lists {
        let waiting: Vec<&str> = machines.iter().map(|name| name.0.as_str()).filter(is_waiting).collect();
        changes.extend((waiting.len() < machines.len()).then(|| Change::set(format!("/spec/temporary/{key}"), waiting)));
    }
    changes
}

/// The candidates, of which some may have failed, and the other control planes and future candidates on which a load balancer runs.
fn balancers(document: &Document, reached: &Reached<'_>) -> Change {
    let (roles, future) = (reached.roles(), &document.migration.spec.target.virtual_ip);
    let is_known = |name: &&MachineName| roles.control_plane.contains(name) || future.iter().any(|other| other.0 == name.as_str());
    let others = reached.balancers().filter(|name| !roles.virtual_ip.contains(name)).filter(is_known);
    Change::set(BALANCERS, roles.virtual_ip.iter().chain(others).map(MachineName::as_str).collect::<Value>())
}

/// Where the spec says priorities, it says those of today.
fn priorities(document: &Document, reached: &Reached<'_>, candidates: &[MachineName]) -> Option<Change> {
    let known = candidates.iter().filter_map(|candidate| Some((candidate.to_string(), Value::from(reached.priority(candidate)?))));
    document.has(PRIORITIES).then(|| Change::set(PRIORITIES, Value::Object(known.collect())))
}

fn volumes(document: &Document, reached: &Reached<'_>) -> Vec<Change> {
    let mut changes = Vec::new();
    for (application, claim, on) in reached.volumes() {
        for (index, written) in
            document.migration.spec.storage.iter().enumerate().filter(|(_, written)| written.name.0 == application.as_str())
        {
            let volume = written.volumes.iter().position(|volume| volume.claim.0 == claim.as_str());
            changes.extend(volume.map(|volume| Change::set(format!("/spec/storage/{index}/volumes/{volume}/on"), on.as_str())));
        }
    }
    changes
}

/// A volume that waits on another node for its machine names that machine, while the edited target has it.
fn local_volumes(document: &Document, original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
    let mut changes = Vec::new();
    for (name, volume) in original.local_volumes() {
        let (Some(now), at) = (reached.local_volume(name), |key: &str| format!("/spec/localVolumes/{name}/{key}")) else { continue };
        let has_moved = *now != volume.on.value;
        changes.extend(has_moved.then(|| Change::set(at("on"), now.as_str())));
        match original.destination(volume).filter(|node| is_in_target(document, node) && (*node != now || !has_moved)) {
            Some(node) => changes.extend(has_moved.then(|| Change::set(at("to"), node.as_str()).behind("on"))),
            None => changes.extend(document.has(&at("to")).then(|| Change::remove(at("to")))),
        }
    }
    changes
}
