//! kubean: each change is one ClusterOperation, which runs kubespray's playbooks against the machines of an inventory.
//!
//! Responsible for: the words and values of every step. What an operation runs is `compose`; how its objects look is `api`; whether it is
//! right is `examine`. Does not know the order of steps.

mod api;
mod arguments;
mod attach;
mod compose;
mod examine;
mod footprint;
mod inventory;
mod name;
mod operation;
mod own_playbook;
mod packages;
mod playbook;
mod rewritten;

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::model::{Around, EtcdDeployment, ImportTool, Kubean, PlaybookMoment};
use crate::diag::Findings;
use crate::ir::{Action, HostAction, Inventory, InventoryAction, Ledger, MachineRole, NodeAction, Plan, Step};
use crate::lower::moment::Moment;
use crate::lower::removal::Footprint;
use crate::lower::settings::Settings;
use crate::lower::sheet::Sheet;
use crate::lower::{Lowering, shared};
use crate::model::{EtcdJoin, JoinAddress, Machine, MachineName, MachineState, Migration, NodeMetadata, OperatingSystem};

use attach::{with_list, with_operation};
use compose::Site;

impl Lowering for Kubean {
    fn host(&self, moment: &Moment<'_>, action: &HostAction) -> Option<Sheet> {
        host_step(moment, self, action)
    }

    fn node(&self, moment: &Moment<'_>, action: &NodeAction) -> Option<Sheet> {
        node_step(moment, self, action)
    }

    fn inventory(&self, moment: &Moment<'_>, action: &InventoryAction) -> Option<Sheet> {
        inventory_step(moment, self, action)
    }

    fn shared_context(&self, _moment: &Moment<'_>) -> Map<String, Value> {
        shared_context(self)
    }

    fn settings(&self, _moment: &Moment<'_>) -> Settings {
        settings(self)
    }

    fn footprint<'a>(&'a self, migration: &'a Migration) -> Box<dyn Footprint + 'a> {
        Box::new(footprint::KubeanFootprint { migration, kubean: self })
    }

    fn validate(&self, migration: &Migration, plan: &Plan, _ledger: &Ledger) -> Findings {
        examine::examine(migration, self, plan)
    }
}

fn host_step(moment: &Moment<'_>, kubean: &Kubean, action: &HostAction) -> Option<Sheet> {
    Some(match action {
        HostAction::PrepareWorkstation => prepare_workstation(moment),
        HostAction::PrepareMachine { machine } => prepare_machine(moment, kubean, machine),
        HostAction::BackUpEtcd { .. } => Sheet::new("kubean/back-up-etcd", context(moment)),
        HostAction::BackUpControlPlane { .. } => back_up_control_plane(moment),
        HostAction::Reinstall { machine, os } => reinstall(moment, machine, os),
        HostAction::CleanUp { machine } => clean_up(moment, kubean, machine),
        HostAction::RepointWorkstation { join } => shared::workstation::repoint(moment, join),
    })
}

fn node_step(moment: &Moment<'_>, kubean: &Kubean, action: &NodeAction) -> Option<Sheet> {
    Some(match action {
        NodeAction::Join { machine, roles, join: how } => join(moment, kubean, machine, roles, *how),
        NodeAction::Leave { machine, leader_to, unlisted, .. } => leave(moment, kubean, machine, leader_to.as_ref(), unlisted),
        NodeAction::AddControlPlane { .. }
        | NodeAction::RepointControlPlane { .. }
        | NodeAction::DemoteControlPlane { .. }
        | NodeAction::AddWorker { .. }
        | NodeAction::RepointWorker { .. }
        | NodeAction::Remove { .. }
        | NodeAction::RewriteServerConfig { .. } => return None,
    })
}

fn inventory_step(moment: &Moment<'_>, kubean: &Kubean, action: &InventoryAction) -> Option<Sheet> {
    Some(match action {
        InventoryAction::PrepareInstaller => prepare_installer(moment, kubean),
        InventoryAction::ImportPackages { os } => import_packages(moment, kubean, os),
        InventoryAction::Reorder { control_plane, etcd } => reorder(moment, kubean, control_plane, etcd),
        InventoryAction::Apply => apply(moment, kubean),
        InventoryAction::RepointBootstrap { to } => repoint_bootstrap(moment, to),
    })
}

fn prepare_workstation(moment: &Moment<'_>) -> Sheet {
    let context = context(moment);
    // The taints of a new control plane depend on the inventory, and are left out.
    let given = |machine: &MachineName| {
        let roles = ["control-plane", "master"].into_iter().filter(|_| moment.migration.becomes_control_plane(machine));
        NodeMetadata { labels: roles.map(|role| format!("node-role.kubernetes.io/{role}=")).collect(), ..NodeMetadata::default() }
    };
    let sheet = shared::workstation::prepare(moment).join(Sheet::new("kubean/prepare-workstation", context));
    sheet.join(shared::node_changes::check(moment, given, &[]))
}

/// The inventory as it is, and the variables with the version pinned.
fn prepare_installer(moment: &Moment<'_>, kubean: &Kubean) -> Sheet {
    let mut context = context(moment);
    context.insert("rewritten_dns".into(), json!(rewritten::dns(moment, kubean)));
    let machines = rewritten::containerd(moment, kubean);
    context.insert("rewrites_containerd".into(), json!(!machines.is_empty()));
    context.insert("at_once".into(), json!(shared::workstation::ASKED_AT_ONCE));
    let sheet = with_list(Sheet::new("kubean/prepare-installer", context), moment, kubean, &moment.step.standing.inventory);
    let sheet = sheet.with(inventory::vars_conf(kubean));
    if machines.is_empty() { sheet } else { sheet.with(shared::workstation::machines(machines)) }
}

fn import_packages(moment: &Moment<'_>, kubean: &Kubean, os: &OperatingSystem) -> Sheet {
    let mut context = context(moment);
    context.insert("os".into(), shared::machine::system(os));
    if let Some(offline) = &kubean.offline {
        let import = offline.imports.iter().find(|(imported, _)| imported == os).map(|(_, import)| import);
        let import = import.map(|import| {
            let tool = match import.tool {
                ImportTool::Dce5Installer => "dce5Installer",
                ImportTool::KubeanScripts => "kubeanScripts",
            };
            json!({ "tool": tool, "os_packages": import.os_packages, "iso": import.iso })
        });
        context.insert("import".into(), json!(import));
        context.insert("lines".into(), json!(packages::lines(&offline.repository, os)));
        context.insert("probe_urls".into(), json!(packages::probes(&offline.repository, os)));
    }
    Sheet::new("kubean/import-packages", context)
}

fn prepare_machine(moment: &Moment<'_>, kubean: &Kubean, machine: &MachineName) -> Sheet {
    let mut context = context(moment);
    context.insert("os".into(), target_system(moment, machine));
    // Workers reach the API by an nginx of their own, unless a load balancer leads them there.
    let target = &moment.migration.target;
    let has_proxy = kubean.load_balancer.is_none() && target.is_node(machine) && !target.is_control_plane(machine);
    context.insert("gets_proxy".into(), json!(has_proxy));
    Sheet::new("kubean/prepare-machine", context)
}

/// What a machine is to run at the end, where the spec says so.
fn target_system(moment: &Moment<'_>, machine: &MachineName) -> Value {
    let os = moment.migration.machines.get(machine).and_then(|machine| machine.os.target.as_ref());
    os.map_or(Value::Null, shared::machine::system)
}

fn back_up_control_plane(moment: &Moment<'_>) -> Sheet {
    let mut context = context(moment);
    context.insert("balancer_url".into(), json!(moment.load_balancer().map(|_| moment.join_url(&JoinAddress::LoadBalancer))));
    Sheet::new("kubean/back-up-control-plane", context)
}

fn join(moment: &Moment<'_>, kubean: &Kubean, machine: &MachineName, roles: &[MachineRole], how: EtcdJoin) -> Sheet {
    let mut context = context(moment);
    roles_of(&mut context, roles);
    let is_voter_at_once = roles.contains(&MachineRole::EtcdMember) && how == EtcdJoin::Voter;
    context.insert("is_voter_at_once".into(), json!(is_voter_at_once));
    context.insert("stops_etcd".into(), json!(is_voter_at_once && moment.step.standing.etcd.len() == 1));
    let is_stacked = roles.contains(&MachineRole::EtcdMember) && kubean.etcd_deployment == EtcdDeployment::Kubeadm;
    context.insert("is_stacked".into(), json!(is_stacked));
    context.insert("is_service".into(), json!(roles.contains(&MachineRole::EtcdMember) && !is_stacked));
    let after = joined(moment, machine, roles);
    context.insert("after".into(), moment.members(after.iter()));
    context.insert("own_url".into(), json!(moment.api_url(machine)));
    context.insert("comes_back".into(), json!(moment.migration.is_rebuilt(machine) && is_node(roles)));
    context.insert("repo_lines".into(), repository_lines(moment, kubean, machine));
    // Workers are many, and their words do not ask.
    let before = if roles.contains(&MachineRole::ControlPlane) { moment.before } else { &[] };
    let bootstrap = before.iter().rev().find(|step| matches!(step.action, Action::Inventory(InventoryAction::RepointBootstrap { .. })));
    context.insert("bootstrap_step".into(), json!(bootstrap.map(|step| step.id.as_str())));
    let joining = roles.contains(&MachineRole::ControlPlane).then_some(machine);
    context.insert("self_reliant".into(), self_reliant(moment, joining.into_iter()));
    with_operation(Sheet::new("kubean/join", context), moment, kubean)
}

/// Control planes whose kubeconfigs must not name another machine, each with the URLs that are replaced by its own.
fn self_reliant<'a>(moment: &Moment<'_>, control_planes: impl Iterator<Item = &'a MachineName>) -> Value {
    let migration = moment.migration;
    let all: BTreeSet<_> = migration.source.control_plane.iter().chain(&migration.target.control_plane).map(|role| &role.value).collect();
    let entry = |name: &MachineName| {
        let other_urls: Vec<_> = all.iter().filter(|other| **other != name).map(|other| moment.api_url(other)).collect();
        json!({ "machine": moment.machine(name), "url": moment.api_url(name), "other_urls": other_urls })
    };
    control_planes.map(entry).collect()
}

/// The members of etcd after a machine has joined.
fn joined(moment: &Moment<'_>, machine: &MachineName, roles: &[MachineRole]) -> Vec<MachineName> {
    let mut members = moment.step.standing.etcd.clone();
    if roles.contains(&MachineRole::EtcdMember) {
        members.push(machine.clone());
    }
    members
}

fn leave(moment: &Moment<'_>, kubean: &Kubean, machine: &MachineName, leader_to: Option<&MachineName>, unlisted: &[MachineName]) -> Sheet {
    let mut context = context(moment);
    let source = &moment.step.standing;
    let mut roles = Vec::new();
    if source.inventory.control_plane.contains(machine) {
        roles.push(MachineRole::ControlPlane);
    }
    if source.inventory.workers.contains(machine) {
        roles.push(MachineRole::Worker);
    }
    if source.inventory.etcd.contains(machine) {
        roles.push(MachineRole::EtcdMember);
    }
    roles_of(&mut context, &roles);
    let rest: Vec<MachineName> = source.etcd.iter().filter(|name| *name != machine).cloned().collect();
    context.insert("after".into(), moment.members(rest.iter()));
    context.insert("heir".into(), json!(leader_to));
    context.insert("comes_back".into(), json!(moment.migration.is_rebuilt(machine)));
    context.insert("keeps_labels".into(), json!(moment.migration.is_rebuilt(machine) && is_node(&roles)));
    context.insert("unlisted".into(), json!(unlisted));
    let is_member_joining =
        |step: &Step| matches!(&step.action, Action::Node(NodeAction::Join { roles, .. }) if roles.contains(&MachineRole::EtcdMember));
    let later = if roles.contains(&MachineRole::EtcdMember) { moment.later } else { &[] };
    context.insert("grows_again".into(), json!(later.iter().any(is_member_joining)));
    advice(&mut context, moment, kubean, &roles);
    let has_failed = moment.migration.is_failed(machine);
    context.insert("has_failed".into(), json!(has_failed));
    // Nobody can look at a machine that does not answer, and it may come back with the system that it had.
    let is_looked_at = moment.migration.is_rebuilt(machine) && !has_failed;
    context.insert("os".into(), if is_looked_at { target_system(moment, machine) } else { Value::Null });
    // What is declared and lies on a machine that answers has moved before.
    context.insert("recovered_later".into(), json!(shared::storage::recovered_later(moment, machine)));
    let staying = source.api.iter().filter(|name| *name != machine && (has_failed || roles.contains(&MachineRole::ControlPlane)));
    context.insert("self_reliant".into(), self_reliant(moment, staying));
    let drains = is_node(&roles) && !has_failed;
    context.insert("drains".into(), json!(drains));
    // A playbook that the spec runs before a removal is part of the operation, and expects the pods still on the node.
    let has_playbook_before = kubean.hooks.iter().any(|hook| hook.around == Around::Remove && hook.moment == PlaybookMoment::Before);
    context.insert("drains_before_operation".into(), json!(drains && !has_playbook_before));
    context.insert("at_once".into(), json!(shared::workstation::ASKED_AT_ONCE));
    let sheet = Sheet::new("kubean/leave", context).with(shared::workstation::machines(listed(moment)));
    with_operation(sheet, moment, kubean)
}

/// What can go wrong on a machine that leaves, by what it is and by the faults of the image's kubespray. Nobody looks at one that has
/// failed.
fn advice(context: &mut Map<String, Value>, moment: &Moment<'_>, kubean: &Kubean, roles: &[MachineRole]) {
    let answers = moment.step.action.machine().is_some_and(|machine| !moment.migration.is_failed(machine));
    let leaves_static_pods = kubean.leaves_static_pods() && roles.contains(&MachineRole::ControlPlane);
    context.insert("leaves_static_pods".into(), json!(leaves_static_pods && answers));
    context.insert("is_only_member".into(), json!(roles == [MachineRole::EtcdMember] && answers));
    context.insert("looks_for_gone_member".into(), json!(kubean.looks_for_gone_member()));
}

fn reinstall(moment: &Moment<'_>, machine: &MachineName, os: &OperatingSystem) -> Sheet {
    shared::machine::reinstall(moment, machine, os, &[]).join(Sheet::new("kubean/reinstall", context(moment)))
}

fn repository_lines(moment: &Moment<'_>, kubean: &Kubean, machine: &MachineName) -> Value {
    let site = Site { migration: moment.migration, kubean, step: moment.step };
    json!(site.repository_lines(machine))
}

fn reorder(moment: &Moment<'_>, kubean: &Kubean, control_plane: &[MachineName], etcd: &[MachineName]) -> Sheet {
    let workers = moment.step.standing.inventory.workers.clone();
    let list = Inventory { control_plane: control_plane.to_vec(), workers, etcd: etcd.to_vec() };
    with_list(Sheet::new("kubean/reorder", context(moment)), moment, kubean, &list)
}

fn apply(moment: &Moment<'_>, kubean: &Kubean) -> Sheet {
    with_operation(Sheet::new("kubean/apply", context(moment)), moment, kubean)
}

fn repoint_bootstrap(moment: &Moment<'_>, to: &MachineName) -> Sheet {
    let mut context = context(moment);
    context.insert("to".into(), moment.machine(to));
    let others = moment.migration.machines.values().filter(|machine| Some(machine.address) != moment.address(to));
    Sheet::new("kubean/repoint-bootstrap", context).with(shared::workstation::machines(others))
}

fn clean_up(moment: &Moment<'_>, kubean: &Kubean, machine: &MachineName) -> Sheet {
    let has_failed = moment.migration.is_failed(machine);
    let may_have_backups = !has_failed && moment.migration.source.is_etcd_member(machine);
    let mut context = context(moment);
    context.insert("has_failed".into(), json!(has_failed));
    context.insert("etcd_backups".into(), json!(may_have_backups.then(|| kubean.etcd_backup_prefix())));
    Sheet::new("kubean/clean-up", context)
}

fn roles_of(context: &mut Map<String, Value>, roles: &[MachineRole]) {
    context.insert("is_control_plane".into(), json!(roles.contains(&MachineRole::ControlPlane)));
    context.insert("is_worker".into(), json!(roles.contains(&MachineRole::Worker)));
    context.insert("is_member".into(), json!(roles.contains(&MachineRole::EtcdMember)));
    context.insert("is_node".into(), json!(is_node(roles)));
}

/// Whether the cluster lists the machine as a node, unlike one that is a member of etcd alone.
fn is_node(roles: &[MachineRole]) -> bool {
    roles.contains(&MachineRole::ControlPlane) || roles.contains(&MachineRole::Worker)
}

fn context(moment: &Moment<'_>) -> Map<String, Value> {
    let mut context = moment.context();
    context.insert("count_of_listed".into(), json!(listed(moment).count()));
    let servers: Vec<String> = moment.step.standing.api.iter().map(|name| moment.api_url(name)).collect();
    context.insert("api_servers".into(), json!(servers));
    context
}

/// Who stands in the inventory at this moment, and answers.
fn listed<'a>(moment: &'a Moment<'_>) -> impl Iterator<Item = &'a Machine> {
    let listed = moment.step.standing.inventory.machines().filter_map(|name| moment.migration.machines.get(name));
    listed.filter(|machine| machine.state == MachineState::Running)
}

/// What is the same for every step.
fn shared_context(kubean: &Kubean) -> Map<String, Value> {
    let value = json!({
        "management": format!("kubectl --kubeconfig={} --request-timeout=20s", kubean.management_kubeconfig),
        "resource": kubean.resource, "hosts_conf": kubean.hosts_conf,
        "ssh_auth": kubean.ssh_auth, "image": kubean.image.as_str(), "operator": kubean.operator.value.to_string(),
        // As a kubelet reports it.
        "kube_release": kubean.kube_version.release.to_string(),
        "etcd_is_host": kubean.etcd_deployment == EtcdDeployment::Host,
        "operations_limit": kubean.operations_limit.value,
        "repository": kubean.offline.as_ref().map(|offline| offline.repository.as_str()),
    });
    [("kubean".to_owned(), value)].into_iter().collect()
}

/// The values that the functions for kubean read.
fn settings(kubean: &Kubean) -> Settings {
    vec![
        ("PLAN_KUBEAN_KUBECONFIG", kubean.management_kubeconfig.to_string()),
        ("PLAN_KUBEAN_NAMESPACE", kubean.namespace.to_string()),
        ("PLAN_KUBEAN_CLUSTER", kubean.resource.to_string()),
        ("PLAN_KUBEAN_HOSTS_CONF", kubean.hosts_conf.to_string()),
        ("PLAN_KUBEAN_VARS_CONF", kubean.vars_conf.to_string()),
    ]
}

#[cfg(test)]
mod fixture {
    //! Small migrations for the tests of this backend, with the plans that are made for them.

    use crate::distribution::kubean::model::Kubean;
    use crate::ir::{Plan, Step};
    use crate::model::Migration;
    use crate::source::SourceFile;

    /// Every machine gets another operating system, without internet.
    pub const IN_PLACE: &str = include_str!("../../../tests/kubean/in_place.yaml");
    /// etcd runs apart, and all machines are replaced.
    pub const REPLACED: &str = include_str!("../../../tests/kubean/replaced.yaml");

    pub fn resolved(text: &str) -> (Migration, Kubean) {
        let document = crate::spec::read(&SourceFile::new("migration.yaml", text)).unwrap();
        let section = document.migration.spec.cluster.distribution.kubean.as_ref().unwrap();
        let (migration, kubean, _) = crate::model::resolve::resolve(&document, section).unwrap();
        (migration, kubean)
    }

    pub fn plan(migration: &Migration) -> Plan {
        crate::plan::plan(migration).unwrap()
    }

    pub fn step<'p>(plan: &'p Plan, id: &str) -> &'p Step {
        let ids: Vec<_> = plan.steps.iter().map(|step| step.id.as_str()).collect();
        plan.steps.iter().find(|step| step.id.as_str() == id).unwrap_or_else(|| panic!("no {id} in {ids:#?}"))
    }
}
