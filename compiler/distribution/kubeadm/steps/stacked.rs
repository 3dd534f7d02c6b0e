//! What differs where kubeadm runs a member of etcd on every control plane.
//!
//! A control plane comes by `kubeadm join`, never by `kubeadm init phase etcd`, which founds a second cluster on an empty disk. Its member is
//! removed by etcdctl, since `kubeadm reset` deletes the data even where it has failed to remove it (cmd/kubeadm/app/cmd/phases/reset).

use serde_json::{Map, Value, json};

use super::{DISCOVERY, JOIN, configuration, context, endpoint, flags, objects, on_machine, runtime, serving_without};
use crate::distribution::kubeadm::model::Kubeadm;
use crate::ir::{Action, MachineRole, NodeAction};
use crate::lower::artifact::Body;
use crate::lower::moment::Moment;
use crate::lower::shared;
use crate::lower::sheet::Sheet;
use crate::model::MachineName;

const OLD_RUNTIME: &str = "kubeadm/runtime/old";

/// Members run as kubeadm would set new ones up, and get an etcdctl beside them.
pub fn prove(kubeadm: &Kubeadm) -> Sheet {
    let named: Vec<String> = flags::arguments(kubeadm, "etcd/local").iter().map(|(name, value)| format!("{name}={value}")).collect();
    let mut context = Map::new();
    context.insert("member_flags".into(), json!(named));
    Sheet::new("kubeadm/stacked/prove", context)
}

/// A machine joins with all its roles.
pub fn join(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName, roles: &[MachineRole]) -> Sheet {
    if !roles.contains(&MachineRole::ControlPlane) {
        return super::add_worker(moment, kubeadm, machine, &moment.join_address());
    }
    let mut context = of_a_member(moment, machine, moment.etcd_witness());
    context.insert("joined".into(), moment.members(moment.step.standing.etcd.iter().chain([machine])));
    context.insert("learner".into(), json!(kubeadm.joins_as_learner()));
    context.insert("own_url".into(), json!(moment.api_url(machine)));
    let mut joiner = configuration::of_the_joiner(moment, kubeadm, machine, DISCOVERY, &configuration::taints(moment, kubeadm, machine));
    let local = json!({ "advertiseAddress": moment.address(machine), "bindPort": kubeadm.api_server_port });
    // What `--control-plane` is on the command line.
    joiner.as_object_mut().map(|map| map.insert("controlPlane".into(), json!({ "localAPIEndpoint": local })));
    let sheet = Sheet::new("kubeadm/stacked/add-control-plane", context).with(on_machine("join.yaml", machine, JOIN, Body::Yaml(joiner)));
    endpoint::with_kube_vip(moment, kubeadm, changes_members(moment, kubeadm, machine, sheet))
}

/// A machine leaves with all its roles.
pub fn leave(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName, heir: Option<&MachineName>, cordoned: &[MachineName]) -> Sheet {
    let migration = moment.migration;
    if migration.is_failed(machine) {
        let sheet = shared::failed::forget(moment, machine);
        return if migration.source.is_control_plane(machine) { changes_members(moment, kubeadm, machine, sheet) } else { sheet };
    }
    if !moment.step.standing.api.contains(machine) {
        return runtime::with_change(moment, machine, OLD_RUNTIME, super::remove_node(moment, kubeadm, machine, cordoned));
    }
    let mut context = of_a_member(moment, machine, heir);
    context.insert("leaving".into(), json!(cordoned));
    context.insert("serving".into(), serving_without(moment, machine));
    context.insert("comes_back".into(), json!(migration.rejoins(machine)));
    context.insert("serves_again".into(), json!(!migration.gives_up_api_address(machine)));
    let has_balancer = migration.is_balancer(&migration.source, machine) || migration.becomes_balancer(machine);
    context.insert("has_balancer".into(), json!(has_balancer));
    let mut sheet = Sheet::new("kubeadm/stacked/remove-control-plane", context);
    sheet.artifacts.extend(shared::workstation::changed_machines(moment));
    let sheet = runtime::with_change(moment, machine, OLD_RUNTIME, sheet);
    endpoint::with_kube_vip(moment, kubeadm, changes_members(moment, kubeadm, machine, sheet))
}

fn of_a_member(moment: &Moment<'_>, machine: &MachineName, heir: Option<&MachineName>) -> Map<String, Value> {
    let mut context = context(moment);
    context.insert("member".into(), moment.member(machine));
    context.insert("heir".into(), heir.map_or(Value::Null, |name| moment.member(name)));
    context
}

/// With the list of control planes without this one, where the release keeps one, and what to do without quorum.
fn changes_members(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName, sheet: Sheet) -> Sheet {
    let (is_listed, joins) = (kubeadm.lists_its_control_planes(), matches!(moment.step.action, Action::Node(NodeAction::Join { .. })));
    let context = shared::etcd::object(json!({ "unlists": is_listed && !joins, "rollback_unlists": is_listed && joins }));
    let sheet = sheet.join(Sheet::new("kubeadm/stacked/members-change", context));
    let others: Vec<MachineName> = moment.step.standing.api.iter().filter(|name| *name != machine).cloned().collect();
    if is_listed { sheet.with(objects::cluster_status(moment, kubeadm, &others)) } else { sheet }
}

/// What a person installs with the operating system.
pub fn programs(moment: &Moment<'_>, machine: &MachineName) -> Vec<String> {
    let migration = moment.migration;
    let balancer = migration.cluster.balancer.as_ref().filter(|_| migration.is_balancer(&migration.target, machine));
    let keepalived = migration.target.is_virtual_ip_candidate(machine).then(|| shared::virtual_ip::daemon(&migration.cluster));
    let daemons = balancer.map(shared::load_balancer::daemon).into_iter().chain(keepalived);
    let front = daemons.filter(|daemon| daemon.pod.is_none()).map(|daemon| daemon.name);
    ["kubeadm", "kubelet", "kubectl", "crictl"].into_iter().chain(front).map(str::to_owned).collect()
}
