//! A machine that joins, and one that has left: what does not depend on the Kubernetes distribution.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::etcd::object;
use super::recipe::KUBELET_PORT;
use super::{etcd, load_balancer, virtual_ip};
use crate::ir::{Action, EtcdAction, NodeAction, Phase};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::{Leftovers, MachineName, Membership, Migration, OperatingSystem};

/// Makes a machine ready for the roles that it gets and did not have.
pub fn prepare(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let source = &moment.migration.source;
    let mut context = moment.context();
    let leftovers = moment.migration.machines.get(machine).map_or(Leftovers::Refuse, |machine| machine.leftovers);
    let is_anew = has_left(moment, machine);
    context.insert("remove_leftovers".into(), json!(matches!(leftovers, Leftovers::Remove) && !is_anew));
    context.insert("is_anew".into(), json!(is_anew));
    context.insert("is_reinstalled".into(), json!(moment.migration.is_reinstalled(machine)));
    context.insert("was_member".into(), json!(source.is_etcd_member(moment.migration.predecessor(machine).unwrap_or(machine))));
    context.insert("is_new".into(), json!(is_anew || !source.has_role(machine)));
    // Everywhere else a node's own configuration says what it is called: k3s' `node-name`, kubeadm's `nodeRegistration.name` (which it hands to the
    // kubelet, cmd/kubeadm/app/phases/kubelet/flags.go). Machines installed by ocboot are called by their host names.
    context.insert("is_named_by_host".into(), json!(moment.migration.architecture().virtual_ip_comes_with_servers()));
    let mut sheet = Sheet::new("machine/prepare", context).with(hosts(moment, machine));
    if becomes_external_member(moment, machine) {
        sheet = sheet.join(etcd::prepare(moment, machine));
    }
    let moves = !moment.migration.architecture().virtual_ip_comes_with_servers();
    let was_candidate = source.is_virtual_ip_candidate(machine) && !is_anew;
    if moves && moment.migration.becomes_candidate(machine) && !was_candidate {
        sheet = sheet.join(virtual_ip::prepare(moment, machine));
    }
    if moment.migration.becomes_balancer(machine) && (is_anew || !moment.migration.is_balancer(source, machine)) {
        sheet = sheet.join(load_balancer::prepare(moment));
    }
    sheet
}

/// Whether the machine of this preparation, or its predecessor, has left the cluster in an earlier step. None has in the first phase.
pub fn has_left(moment: &Moment<'_>, machine: &MachineName) -> bool {
    (moment.migration.rejoins(machine) || moment.migration.predecessor(machine).is_some()) && moment.step.phase != Phase::Prepare
}

/// A person installs a machine anew that has no role at this moment, and puts the files `brought` on it.
pub fn reinstall(moment: &Moment<'_>, machine: &MachineName, os: &OperatingSystem, brought: &[String]) -> Sheet {
    let mut context = moment.context();
    context.insert("brought".into(), json!(brought));
    context.insert("os".into(), system(os));
    context.insert("member".into(), moment.member(machine));
    context.insert("was_member".into(), json!(moment.migration.source.is_etcd_member(machine)));
    // A worker of a wave was never a member, and its commands on a member would wait for the lock of that machine.
    context.insert("asks_etcd".into(), json!(moment.migration.architecture().reaches_etcd() && moment.step.in_wave.is_none()));
    context.insert("keeps_its_address".into(), json!(!moment.migration.changes_address(machine)));
    Sheet::new("machine/reinstall", context).join(super::address::after_the_change(moment, machine))
}

/// The machines whose removal begins with this step.
pub(super) fn removed<'m>(moment: &Moment<'m>) -> Vec<&'m MachineName> {
    match &moment.step.action {
        Action::Node(NodeAction::Leave { .. }) => moment.step.operated_machines(),
        Action::Node(NodeAction::Remove { machine, .. }) => vec![machine],
        Action::Etcd(EtcdAction::RemoveMember { machine, .. }) if !moment.migration.source.is_node(machine) => vec![machine],
        _ => Vec::new(),
    }
}

/// The machine that has all its roles after this step.
pub(crate) fn added<'m>(migration: &Migration, action: &'m Action) -> Option<&'m MachineName> {
    match action {
        Action::Node(
            NodeAction::Join { machine, .. } | NodeAction::AddWorker { machine, .. } | NodeAction::AddControlPlane { machine, .. },
        ) => Some(machine),
        Action::Etcd(EtcdAction::AddMember { machine, .. }) if !migration.target.is_node(machine) => Some(machine),
        _ => None,
    }
}

/// Whether this preparation is followed by the machine's join of an external etcd.
pub(crate) fn becomes_external_member(moment: &Moment<'_>, machine: &MachineName) -> bool {
    let migration = moment.migration;
    let is_new = has_left(moment, machine) || !migration.source.is_etcd_member(machine);
    migration.architecture().membership() == Membership::Separate && migration.becomes_etcd_member(machine) && is_new
}

/// Ends the step that removes running machines, for those whose /etc/os-release would not show that they were reinstalled afterwards.
pub fn mark_installation(moment: &Moment<'_>) -> Sheet {
    let (migration, mut marked) = (moment.migration, removed(moment));
    let look_alike = |name: &MachineName| migration.machines.get(name).is_some_and(|machine| machine.os.look_alike());
    marked.retain(|name| look_alike(name) && migration.is_reinstalled(name) && !migration.is_failed(name));
    if marked.is_empty() { Sheet::default() } else { Sheet::new("machine/mark-installation", object(json!({ "marked": marked }))) }
}

/// An operating system as `/etc/os-release` calls it.
pub fn system(os: &OperatingSystem) -> Value {
    json!({ "name": os.to_string(), "id": os.family.os_release_id(), "version": os.version() })
}

pub fn clean_up(moment: &Moment<'_>) -> Sheet {
    let mut context = moment.context();
    // A keepalived in a pod goes with its server; one that runs beside it is somebody else's.
    let moves = !moment.migration.architecture().virtual_ip_comes_with_servers();
    let address = moment.migration.cluster.virtual_ip.as_ref().filter(|_| moves).map(|vip| vip.address.value.address.to_string());
    context.insert("virtual_ip_address".into(), json!(address));
    context.insert("comes_back".into(), json!(moment.step.action.machine().is_some_and(|name| moment.migration.rejoins(name))));
    let password = moment.migration.cluster.virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.password.as_ref());
    context.insert("is_candidate_again".into(), json!(moment.step.action.machine().is_some_and(|name| is_candidate_again(moment, name))));
    context.insert("password_file".into(), json!(password.map(virtual_ip::password_file)));
    // A proxy of the worker's own may have the port of the API.
    let cluster = &moment.migration.cluster;
    let architecture = &cluster.architecture;
    let api = if architecture.control_plane_is_described() { architecture.api_port.get() } else { KUBELET_PORT };
    context.insert("ports".into(), json!([api, cluster.etcd.client_port.get(), cluster.etcd.peer_port.get()]));
    Sheet::new("machine/clean-up", context)
}

/// The password of the virtual IP stays on a machine that needs it later, also under the name of its successor.
fn is_candidate_again(moment: &Moment<'_>, machine: &MachineName) -> bool {
    moment.migration.target.is_virtual_ip_candidate(moment.migration.successor(machine).unwrap_or(machine))
}

/// The block of `/etc/hosts`: the machine itself, and the control planes and etcd members of both ends that run and keep their address.
/// Workers are left out, because they may be thousands.
fn hosts(moment: &Moment<'_>, machine: &MachineName) -> Artifact {
    let machines = &moment.migration.machines;
    let ends = [&moment.migration.source, &moment.migration.target];
    let is_there = |name: &&MachineName| !moment.migration.is_failed(name) || moment.migration.is_rebuilt(name);
    let is_final = |name: &&MachineName| moment.located(name).is_some_and(|at| at.new_address.is_none() && at.successor.is_none());
    let serving = ends.into_iter().flat_map(|end| end.control_plane.iter().chain(&end.etcd)).map(|role| &role.value).filter(is_there);
    let known: BTreeSet<usize> = serving.filter(is_final).chain([machine]).filter_map(|name| machines.get_index_of(name)).collect();
    let known = known.into_iter().filter_map(|index| moment.located(machines.get_index(index)?.0));
    let lines: Vec<String> = known.map(|machine| format!("{} {}", machine.address, machine.name)).collect();
    Artifact {
        name: "hosts",
        kind: ArtifactKind::HostsBlock,
        destination: Destination::OnMachine { host: machine.clone(), path: "/etc/hosts.replank".into(), owner: "root:root", mode: "0644" },
        body: Body::Template { template: "hosts", context: object(json!({ "lines": lines, "cluster": moment.migration.cluster.name })) },
    }
}
