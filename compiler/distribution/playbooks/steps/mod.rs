//! The steps of a plan that kubespray's playbooks carry out. A `Runner` adds how they are started, and where the inventory is.

pub mod arguments;
pub mod calls;
pub(crate) mod endpoint;
pub mod footprint;
mod membership;
pub mod own_playbook;
pub mod playbook;
mod rewritten;

use serde_json::{Map, Value, json};

use super::installation::{EtcdDeployment, Installation};
use crate::ir::{Action, HostAction, Inventory, InventoryAction, NodeAction, Phase, Share, Step};
use crate::lower::moment::Moment;
use crate::lower::settings::Settings;
use crate::lower::shared;
use crate::lower::shared::recipe::{Configuration, Recipe};
use crate::lower::sheet::Sheet;
use crate::model::{JoinAddress, Machine, MachineName, MachineState, NodeMetadata, OperatingSystem};
use calls::Calls;

/// What starts the playbooks. Its name is that of a folder in `templates/steps`, and the prefix of its functions in the library.
pub trait Runner {
    fn installation(&self) -> &Installation;

    fn prepare_workstation(&self, moment: &Moment<'_>) -> Sheet;

    /// The context has the values for the checks of DNS and containerd.
    fn prepare_installer(&self, moment: &Moment<'_>, context: Map<String, Value>) -> Sheet;

    /// Adds the files with which the step changes the inventory to this one.
    fn with_list(&self, sheet: Sheet, moment: &Moment<'_>, list: &Inventory) -> Sheet;

    fn reorder(&self, sheet: Sheet, moment: &Moment<'_>, list: &Inventory) -> Sheet {
        self.with_list(sheet, moment, list)
    }

    /// Adds the files and commands of the step's operation. Returns the values of `operation` that only this runner has, such as `name`.
    fn add_operation(&self, sheet: &mut Sheet, moment: &Moment<'_>, calls: &Calls<'_>) -> Map<String, Value>;

    fn prepare_machine(&self, sheet: Sheet, _moment: &Moment<'_>, _machine: &MachineName) -> Sheet {
        sheet
    }

    fn import_packages(&self, _moment: &Moment<'_>, _os: &OperatingSystem) -> Option<Sheet> {
        None
    }

    /// The package sources of a machine that joins without internet access.
    fn repository_lines(&self, _moment: &Moment<'_>, _machine: &MachineName) -> Vec<String> {
        Vec::new()
    }

    fn has_playbook_before_removal(&self) -> bool {
        false
    }
}

/// The values of all step templates.
pub fn shared_context(runner: &'static str, installation: &Installation, own: Value) -> Map<String, Value> {
    let values = json!({
        // As a kubelet reports it.
        "kube_release": installation.kube_version.release.to_string(),
        "etcd_is_host": installation.etcd_deployment == EtcdDeployment::Host,
    });
    [("runner", json!(runner)), ("installation", values), (runner, own)].into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

/// The static pods that kubeadm and kubespray write (`roles/kubernetes/node/tasks/loadbalancer`).
const MANIFESTS: &str =
    ".kubelet-keep etcd.yaml kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml haproxy.yml kube-vip.yml nginx-proxy.yml";

/// The variables of the library that are the same for all runners.
pub(crate) fn settings(moment: &Moment<'_>) -> Settings {
    [recipe_settings(), endpoint::settings(moment)].concat()
}

/// The playbooks configure a new node, so the plan copies no file. It reports the static pods and drop-ins that they do not write.
fn recipe_settings() -> Settings {
    let generated = MANIFESTS.split(' ').map(|name| format!("/etc/kubernetes/manifests/{name}")).collect();
    let reported =
        ["/etc/kubernetes/manifests", "/etc/systemd/system/kubelet.service.d"].map(|path| ("archived", path.to_owned())).to_vec();
    Configuration { named: Recipe { generated, ..Recipe::default() }, control_plane: reported.clone(), worker: reported, facts: "" }
        .settings()
}

pub fn host_step(moment: &Moment<'_>, runner: &dyn Runner, action: &HostAction) -> Option<Sheet> {
    Some(match action {
        HostAction::PrepareWorkstation => prepare_workstation(moment, runner),
        HostAction::PrepareMachine { machine } => prepare_machine(moment, runner, machine),
        HostAction::BackUpEtcd { .. } => Sheet::new("playbooks/back-up-etcd", context(moment)),
        HostAction::BackUpControlPlane { .. } => back_up_control_plane(moment),
        HostAction::Reinstall { machine, os } => reinstall(moment, machine, os),
        HostAction::ChangeAddress { .. } | HostAction::TakeOverAddress { .. } => return None,
        HostAction::CleanUp { machine } => clean_up(moment, runner, machine),
        HostAction::RepointWorkstation { join } => shared::workstation::repoint(moment, join).join(endpoint::other_clients(moment)),
    })
}

pub fn node_step(moment: &Moment<'_>, runner: &dyn Runner, action: &NodeAction) -> Option<Sheet> {
    if let Share::DoneBy(operation) = moment.step.share() {
        return Some(membership::verify(moment, operation));
    }
    Some(match action {
        NodeAction::Join { machine, roles, join: how } => membership::join(moment, runner, machine, roles, *how),
        NodeAction::Leave { machine, leader_to, .. } => membership::leave(moment, runner, machine, leader_to.as_ref()),
        NodeAction::Remove { machine, .. } => membership::forget(moment, machine),
        NodeAction::RepointWorker { machine, join } => endpoint::repoint_node(moment, machine, join),
        NodeAction::AddControlPlane { .. }
        | NodeAction::RepointControlPlane { .. }
        | NodeAction::DemoteControlPlane { .. }
        | NodeAction::AddWorker { .. }
        | NodeAction::RewriteServerConfig { .. } => return None,
    })
}

pub fn inventory_step(moment: &Moment<'_>, runner: &dyn Runner, action: &InventoryAction) -> Option<Sheet> {
    Some(match action {
        InventoryAction::PrepareInstaller => prepare_installer(moment, runner),
        InventoryAction::ImportPackages { os } => runner.import_packages(moment, os)?,
        InventoryAction::Reorder { control_plane, etcd } => reorder(moment, runner, control_plane, etcd),
        InventoryAction::Apply => apply(moment, runner),
        InventoryAction::RepointBootstrap { to } => repoint_bootstrap(moment, to),
    })
}

fn prepare_workstation(moment: &Moment<'_>, runner: &dyn Runner) -> Sheet {
    // The taints of a new control plane depend on the inventory, and are left out.
    let given = |machine: &MachineName| {
        let roles = ["control-plane", "master"].into_iter().filter(|_| moment.migration.becomes_control_plane(machine));
        NodeMetadata { labels: roles.map(|role| format!("node-role.kubernetes.io/{role}=")).collect(), ..NodeMetadata::default() }
    };
    let sheet = shared::workstation::prepare(moment).join(runner.prepare_workstation(moment));
    sheet.join(shared::node_changes::check(moment, given, &[])).join(shared::models::list_and_check(moment))
}

fn prepare_installer(moment: &Moment<'_>, runner: &dyn Runner) -> Sheet {
    let mut context = counted_context(moment);
    context.insert("rewritten_dns".into(), json!(rewritten::dns(moment, runner.installation())));
    let machines = rewritten::containerd(moment, runner.installation());
    context.insert("rewrites_containerd".into(), json!(!machines.is_empty()));
    context.insert("at_once".into(), json!(shared::workstation::ASKED_AT_ONCE));
    let sheet = runner.prepare_installer(moment, context);
    if machines.is_empty() { sheet } else { sheet.with(shared::workstation::machines(machines)) }
}

/// Adds the operation, and the inventory if the step changes it before or after that.
fn with_operation(mut sheet: Sheet, moment: &Moment<'_>, runner: &dyn Runner) -> Sheet {
    let Some(calls) = Calls::of(moment.migration, runner.installation(), moment.step) else { return sheet };
    let standing = &moment.step.standing.inventory;
    let rest = unlisted(moment.step);
    let changes_before = calls.inventory != *standing;
    if let Some(list) = changes_before.then_some(&calls.inventory).or(rest.as_ref()) {
        sheet = runner.with_list(sheet, moment, list);
    }
    let mut operation = runner.add_operation(&mut sheet, moment, &calls);
    operation.insert("changes_inventory_before".into(), json!(changes_before));
    operation.insert("changes_inventory_after".into(), json!(rest.is_some()));
    operation.insert("changes_inventory".into(), json!(changes_before || rest.is_some()));
    operation.insert("cordons".into(), json!(calls.cordons()));
    sheet.context.insert("operation".into(), operation.into());
    sheet
}

/// The inventory after a removal, if that changes it.
pub fn unlisted(step: &Step) -> Option<Inventory> {
    let mut rest = unlisted_machines(step).next().map(|_| step.standing.inventory.clone())?;
    unlisted_machines(step).for_each(|name| rest.unlist(name));
    Some(rest)
}

fn unlisted_machines(step: &Step) -> impl Iterator<Item = &MachineName> {
    step.operated().iter().flat_map(|action| if let NodeAction::Leave { unlisted, .. } = action { unlisted.as_slice() } else { &[] })
}

fn prepare_machine(moment: &Moment<'_>, runner: &dyn Runner, machine: &MachineName) -> Sheet {
    let mut context = context(moment);
    context.insert("os".into(), target_system(moment, machine));
    // Workers reach the API by an nginx of their own, unless a load balancer leads them there.
    let target = &moment.migration.target;
    let has_proxy = runner.installation().load_balancer.is_none() && target.is_node(machine) && !target.is_control_plane(machine);
    context.insert("gets_proxy".into(), json!(has_proxy));
    runner.prepare_machine(Sheet::new("playbooks/prepare-machine", context), moment, machine)
}

/// What a machine is to run at the end, where the spec says so.
fn target_system(moment: &Moment<'_>, machine: &MachineName) -> Value {
    let os = moment.migration.machines.get(machine).and_then(|machine| machine.os.target.as_ref());
    os.map_or(Value::Null, shared::machine::system)
}

fn back_up_control_plane(moment: &Moment<'_>) -> Sheet {
    let mut context = context(moment);
    let balancer = moment.load_balancer().filter(|_| moment.migration.architecture().former_endpoint().is_none());
    context.insert("balancer_url".into(), json!(balancer.map(|_| moment.join_url(&JoinAddress::LoadBalancer))));
    Sheet::new("playbooks/back-up-control-plane", context)
}

fn reinstall(moment: &Moment<'_>, machine: &MachineName, os: &OperatingSystem) -> Sheet {
    shared::machine::reinstall(moment, machine, os, &[]).join(Sheet::new("playbooks/reinstall", context(moment)))
}

fn reorder(moment: &Moment<'_>, runner: &dyn Runner, control_plane: &[MachineName], etcd: &[MachineName]) -> Sheet {
    let workers = moment.step.standing.inventory.workers.clone();
    let list = Inventory { control_plane: control_plane.to_vec(), workers, etcd: etcd.to_vec() };
    runner.reorder(Sheet::new("playbooks/reorder", context(moment)), moment, &list)
}

fn apply(moment: &Moment<'_>, runner: &dyn Runner) -> Sheet {
    // Only `upgrade-cluster.yml` takes a removed member out of `--etcd-servers`. It runs when a new member joins, and with the last inventory.
    let removes_member = |step: &Step| matches!(&step.action, Action::Node(NodeAction::Leave { machine, .. }) if step.standing.inventory.etcd.contains(machine));
    let may_list_former_member =
        moment.step.phase != Phase::SettleControlPlane && (moment.migration.unsettled || moment.before.iter().any(removes_member));
    let mut context = counted_context(moment);
    context.insert(
        "uses_only_members".into(),
        json!(runner.installation().etcd_deployment == EtcdDeployment::Host && !may_list_former_member),
    );
    with_operation(Sheet::new("playbooks/apply", context), moment, runner)
}

fn repoint_bootstrap(moment: &Moment<'_>, to: &MachineName) -> Sheet {
    let mut context = context(moment);
    context.insert("to".into(), moment.machine(to));
    let machines = moment.migration.machines.keys().filter_map(|name| moment.located(name));
    let others = machines.filter(|machine| Some(machine.address) != moment.address(to));
    Sheet::new("playbooks/repoint-bootstrap", context).with(shared::workstation::machines(others))
}

fn clean_up(moment: &Moment<'_>, runner: &dyn Runner, machine: &MachineName) -> Sheet {
    let has_dropped_out = moment.migration.has_dropped_out(machine);
    let has_failed = moment.migration.is_failed(machine) && !has_dropped_out;
    let may_have_backups = !has_failed && moment.migration.source.is_etcd_member(machine);
    let mut context = context(moment);
    context.insert("has_failed".into(), json!(has_failed));
    context.insert("has_dropped_out".into(), json!(has_dropped_out));
    context.insert("etcd_backups".into(), json!(may_have_backups.then(|| runner.installation().etcd_backup_prefix())));
    Sheet::new("playbooks/clean-up", context)
}

pub fn context(moment: &Moment<'_>) -> Map<String, Value> {
    let mut context = moment.context();
    let servers: Vec<String> = moment.step.standing.api.iter().map(|name| moment.api_url(name)).collect();
    context.insert("api_servers".into(), json!(servers));
    context
}

/// For steps whose time limits grow with the inventory.
pub fn counted_context(moment: &Moment<'_>) -> Map<String, Value> {
    context(moment).into_iter().chain([("count_of_listed".into(), json!(listed(moment).count()))]).collect()
}

/// The running machines of the inventory at this moment.
pub fn listed<'a>(moment: &'a Moment<'_>) -> impl Iterator<Item = &'a Machine> {
    let listed = moment.step.standing.inventory.machines().filter_map(|name| moment.located(name));
    listed.filter(|machine| machine.state == MachineState::Running)
}
