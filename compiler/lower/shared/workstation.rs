//! The machine that holds the plan: what it must reach, and where its kubeconfig points.

use indexmap::IndexSet;
use serde_json::{Map, Value, json};

use crate::ir::{Action, HostAction, NodeAction, Step};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::{Moment, row};
use crate::lower::sheet::Sheet;
use crate::model::{EtcdApi, InPlace, JoinAddress, Machine, MachineName, Topology};

/// Ten thousand machines, asked one after the other, would not all answer within the half hour that the command has. A jump host that all are
/// reached through drops connections from the tenth on that is still logging in (sshd_config(5), `MaxStartups`): so fewer.
pub const ASKED_AT_ONCE: usize = 8;

pub fn prepare(moment: &Moment<'_>) -> Sheet {
    let migration = moment.migration;
    let helps = |name: &MachineName| migration.temporary.roles().any(|role| role.value == *name);
    let takes_part = |machine: &&Machine| {
        let name = &machine.name;
        let is_used = if migration.architecture().control_plane_is_described() { Topology::has_role } else { Topology::is_node };
        (is_used(&migration.source, name) || is_used(&migration.target, name) || helps(name))
            && !migration.is_failed(name)
            && machine.predecessor.is_none()
    };
    let taking_part: Vec<&Machine> = migration.machines.keys().filter_map(|name| moment.located(name)).filter(takes_part).collect();
    let is_node = |name: &&MachineName| migration.architecture().control_planes_are_nodes() || !migration.source.is_control_plane(name);
    let nodes = migration.source.nodes().map(|role| &role.value).filter(is_node);
    let (failed, running): (Vec<_>, Vec<_>) = nodes.partition(|name| migration.is_failed(name));
    // As kubectl shows them.
    let mut nodes: Vec<String> = running.iter().map(|name| format!("{name} Ready")).collect();
    nodes.sort_unstable();
    let mut context = moment.context();
    // Whether the cluster still knows a machine that does not answer is of no interest yet.
    context.insert("failed_nodes".into(), json!(failed));
    context.insert("kubectl_is_of_today".into(), json!(migration.architecture().supports_current_kubectl()));
    let has_api = migration.in_place() != Some(InPlace::Changed);
    context.insert("endpoint_has_failed".into(), json!(migration.failed_endpoint().is_some()));
    context.insert("has_api".into(), json!(has_api));
    context.insert("has_current_api".into(), json!(has_api && migration.architecture().supports_current_kubectl()));
    context.insert("snapshots".into(), snapshots(moment));
    Sheet::new("workstation/prepare", context).with(machines(taking_part)).with(list("nodes", ArtifactKind::NodeList, &nodes))
}

/// The members that take a snapshot before a later change of membership, and a member that has the database now. Null without such a change.
fn snapshots(moment: &Moment<'_>) -> Value {
    let migration = moment.migration;
    let changes = moment.later.iter().zip(moment.later.iter().skip(1)).filter(|(step, next)| step.standing.etcd != next.standing.etcd);
    let is_reachable = |name: &&MachineName| !migration.is_failed(name) && migration.predecessor(name).is_none();
    let members: IndexSet<_> = changes.filter_map(|(step, _)| moment.etcd_witness_of(step)).filter(is_reachable).collect();
    let source = migration.source.etcd.iter().map(|role| &role.value).find(is_reachable);
    match source.filter(|_| !members.is_empty() && migration.cluster.etcd.api == EtcdApi::V3) {
        Some(source) => json!({ "source": source, "members": members }),
        None => Value::Null,
    }
}

/// One line for each machine: its name, its `address`, its ssh login, which may name another address, and its ssh port.
pub fn machines<'a>(machines: impl IntoIterator<Item = &'a Machine>) -> Artifact {
    let lines: Vec<String> = machines.into_iter().map(|machine| format!("{} {}", machine.name, row(machine))).collect();
    list("machines", ArtifactKind::MachineList, &lines)
}

/// The nodes that have another row in this step than in the list of the first step, or none there.
pub fn changed_machines(moment: &Moment<'_>) -> Option<Artifact> {
    let joined = moment.before.iter().filter_map(|step| super::machine::added(moment.migration, &step.action));
    let is_changed = |name: &&MachineName| moment.migration.changes_address(name) || moment.migration.predecessor(name).is_some();
    let changed: Vec<&Machine> = joined.filter(is_changed).filter_map(|name| moment.located(name)).collect();
    (!changed.is_empty()).then(|| machines(changed))
}

/// A list that the step reads where it lies: in a command, ten thousand lines would be more than a code host shows of a page.
pub fn list(name: &'static str, kind: ArtifactKind, lines: &[String]) -> Artifact {
    let destination = Destination::Piped { into: format!("workstation/{name}") };
    let context: Map<String, Value> = [("lines".to_owned(), json!(lines))].into_iter().collect();
    Artifact { name, kind, destination, body: Body::Template { template: "list", context } }
}

pub fn repoint(moment: &Moment<'_>, join: &JoinAddress) -> Sheet {
    let mut context = moment.context();
    let from = named_until_now(moment);
    let leaves = |step: &Step| match &step.action {
        Action::Node(NodeAction::Leave { machine, .. }) => Some(machine) == from,
        Action::Node(NodeAction::Remove { machine, .. }) => Some(machine) == from && moment.migration.rejoins(machine),
        _ => false,
    };
    let leaving = from.filter(|_| moment.later.iter().any(leaves));
    let until = moment.later.iter().find(|step| matches!(step.action, Action::Host(HostAction::RepointWorkstation { .. })));
    let was_repointed = moment.before.iter().any(|step| matches!(step.action, Action::Host(HostAction::RepointWorkstation { .. })));
    let staying = from.filter(|name| leaving.is_none() && moment.migration.target.is_control_plane(name));
    let url = moment.join_url(join);
    context.insert("has_certificates".into(), json!(url.starts_with("https:")));
    context.insert("join_url".into(), json!(url));
    context.insert(
        "may_stay".into(),
        json!(matches!(join, JoinAddress::Machine(_)) && moment.migration.architecture().nodes_have_passwords()),
    );
    context.insert("leaving".into(), leaving.map_or(Value::Null, |name| moment.machine(name)));
    context.insert("comes_back".into(), json!(leaving.is_some_and(|name| moment.migration.is_rebuilt(name))));
    context.insert("until".into(), json!(until.map(|step| step.id.as_str())));
    // Whom the kubeconfig named only for a while.
    context.insert("stood_in".into(), staying.filter(|_| was_repointed).map_or(Value::Null, |name| moment.machine(name)));
    Sheet::new("workstation/repoint", context)
}

/// The control plane that the kubeconfig names before this step, where it names one.
fn named_until_now<'m>(moment: &Moment<'m>) -> Option<&'m MachineName> {
    let repointed = moment.before.iter().rev().find_map(|step| match &step.action {
        Action::Host(HostAction::RepointWorkstation { join }) => Some(join),
        _ => None,
    });
    match repointed.unwrap_or(&moment.migration.source.join_address.value) {
        JoinAddress::Machine(name) => Some(name),
        JoinAddress::VirtualIp | JoinAddress::LoadBalancer | JoinAddress::OwnProxy | JoinAddress::FormerEndpoint => None,
    }
}
