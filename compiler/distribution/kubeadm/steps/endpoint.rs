//! The endpoint of a kubeadm cluster: that its clients use it, its change, and kube-vip where that holds its address.
//!
//! Does not know keepalived nor a load balancer; those are the same for every distribution.

use std::net::Ipv6Addr;

use indexmap::IndexSet;
use serde_json::{Map, Value, json};

use super::{CONFIGURATION, configuration, context, on_machine};
use crate::distribution::kubeadm::model::{Front, Kubeadm};
use crate::ir::{Action, ConfigAction, NodeAction, Phase};
use crate::lower::artifact::{Artifact, Body};
use crate::lower::moment::Moment;
use crate::lower::shared::etcd::object;
use crate::lower::shared::virtual_ip;
use crate::lower::sheet::Sheet;
use crate::model::{Endpoint, Host, JoinAddress, MachineName};

/// Where kubeadm issues a certificate while the old one is still in use.
const ISSUED: &str = "/etc/kubernetes/replank/pki";

/// Before anything changes: no client, and no address, depends on a control plane that leaves.
pub fn prove(moment: &Moment<'_>, kubeadm: &Kubeadm) -> Sheet {
    let migration = moment.migration;
    let servers = migration.source.control_plane.iter().map(|role| &role.value);
    let going: Vec<_> = servers.filter(|name| !migration.target.is_control_plane(name) || migration.is_rebuilt(name)).collect();
    let are_told = migration.source.join_address.value != migration.target.join_address.value || moment.endpoint.is_some();
    let is_unmanaged = kubeadm.front == Front::Unmanaged;
    let mut context = Map::new();
    context.insert("gone".into(), moment.machines(going.iter().copied().filter(|name| migration.gives_up_api_address(name))));
    context.insert("going".into(), moment.machines(going.iter().copied().filter(|_| !are_told)));
    context
        .insert("behind_others".into(), moment.machines(going.iter().copied().filter(|name| is_unmanaged && !migration.is_failed(name))));
    context.insert("joins_by_cluster_info".into(), json!(kubeadm.is_stacked && !are_told));
    let sheet = Sheet::new("kubeadm/prove-endpoint", context);
    if matches!(kubeadm.front, Front::KubeVip(_)) { sheet.join(Sheet::new("kube-vip/prove", Map::new())) } else { sheet }
}

pub fn issue_certificate(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName) -> Option<Sheet> {
    let (mut names, mut dropped): (IndexSet<String>, Vec<String>) = match &kubeadm.change {
        Some(change) => {
            (kubeadm.endpoint.iter().map(|endpoint| &endpoint.host).chain(&change.names).cloned().collect(), change.dropped.clone())
        }
        None if moment.endpoint.is_none() => (kubeadm.endpoint.iter().map(|endpoint| endpoint.host.clone()).collect(), Vec::new()),
        None => (moment.join_host(&moment.join_address()).into_iter().collect(), former_endpoints(moment, kubeadm, machine)),
    };
    if let Some(address) = virtual_ip::given_up(moment).map(|former| former.address.value.address.to_string()) {
        names.shift_remove(&address);
        dropped.push(address);
    }
    // As `openssl x509 -text` prints it.
    let printed = |name: &String| {
        name.parse::<Ipv6Addr>().map_or(name.clone(), |address| address.segments().map(|part| format!("{part:X}")).join(":"))
    };
    let mut context = context(moment);
    context.insert("names".into(), json!(names));
    context.insert("has_own_configuration".into(), json!(false));
    context.insert("dropped".into(), dropped.iter().map(printed).collect());
    let mut cluster = configuration::of_the_step(moment, kubeadm);
    cluster.as_object_mut()?.insert("certificatesDir".into(), json!(ISSUED));
    Some(Sheet::new("kubeadm/issue-certificate", context).with(given(moment, kubeadm, machine, cluster)))
}

/// The hosts at which a moving endpoint may have been when the machine joined, and that its new certificate lacks.
fn former_endpoints(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName) -> Vec<String> {
    let moved_to = moment
        .before
        .iter()
        .filter_map(|step| if let Action::Config(ConfigAction::MoveEndpoint { to }) = &step.action { Some(to) } else { None });
    let servers = moment.migration.moving_endpoint().into_iter().chain(moved_to).filter_map(|name| moment.migration.machines.get(name));
    let addresses = servers.flat_map(|server| [server.address, server.target_address()]).map(|address| address.to_string());
    let written = kubeadm.configuration.get("controlPlaneEndpoint").and_then(Value::as_str);
    let written = written.and_then(|text| Endpoint::parse(text, kubeadm.api_server_port)).map(|endpoint| endpoint.host);
    let own =
        [Some(machine.to_string()), moment.address(machine).map(|address| address.to_string()), moment.join_host(&moment.join_address())];
    let listed = kubeadm.configuration.pointer("/apiServer/certSANs").and_then(Value::as_array).into_iter().flatten();
    let kept: Vec<&str> = listed.filter_map(Value::as_str).chain(own.iter().flatten().map(String::as_str)).collect();
    addresses.chain(written).filter(|host| !kept.contains(&host.as_str())).collect::<IndexSet<_>>().into_iter().collect()
}

/// A moving endpoint gets to this control plane, or is written into the configuration for the first time.
pub fn move_to(moment: &Moment<'_>, kubeadm: &Kubeadm, server: &MachineName) -> Option<Sheet> {
    let moves_again = moment.later.iter().find(|step| matches!(step.action, Action::Config(ConfigAction::MoveEndpoint { .. })));
    let context = json!({
        "server": moment.machine(server),
        "is_first": moment.step.phase == Phase::ChangeEndpoint,
        "until": moves_again.map(|step| step.id.as_str()),
    });
    Some(Sheet::new("kubeadm/move-endpoint", object(context)).join(publish(moment, kubeadm)?))
}

pub fn publish(moment: &Moment<'_>, kubeadm: &Kubeadm) -> Option<Sheet> {
    let machine = moment.endpoint.or(moment.step.standing.api.first())?;
    let mut context = context(moment);
    context.insert("here".into(), moment.machine(machine));
    context.insert("join_url".into(), json!(moment.join_url(&moment.join_address())));
    context.insert("bypasses_endpoint".into(), json!(moment.migration.failed_endpoint().is_some()));
    context.extend(["monitoring", "cluster_status", "lists_members"].map(|name| (name.to_owned(), json!([]))));
    let sheet = Sheet::new("kubeadm/publish", context).with(given(moment, kubeadm, machine, configuration::of_the_step(moment, kubeadm)));
    Some(after_dns(moment, sheet))
}

/// The operator points the name of a virtual IP that moves at the new address, before the step uses the name.
fn after_dns(moment: &Moment<'_>, sheet: Sheet) -> Sheet {
    let has_name = moment.migration.architecture().virtual_ip_name().is_some();
    let changes = has_name && moment.migration.moves_virtual_ip() && virtual_ip::given_up(moment).is_none();
    if changes { sheet.and_words_first("kubeadm/wait-for-dns") } else { sheet }
}

fn given(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName, cluster: Value) -> Artifact {
    let documents = vec![cluster, configuration::of_the_machine(moment, kubeadm, machine)];
    on_machine("kubeadm.yaml", machine, CONFIGURATION, Body::YamlDocuments(documents))
}

/// A node that stays gets another address. With a new endpoint, a control plane has more clients than its kubelet.
pub fn repoint_node(moment: &Moment<'_>, machine: &MachineName, join: &JoinAddress) -> Sheet {
    let (migration, is_server) = (moment.migration, moment.step.standing.api.contains(machine));
    let is_new = migration.architecture().former_endpoint().is_some() || moment.endpoint.is_some();
    let keeps_its_server = is_server && (is_new || migration.target.is_control_plane(machine));
    let mut context = context(moment);
    context.insert("join_url".into(), json!(moment.join_url(join)));
    context.insert("own_url".into(), json!(keeps_its_server.then(|| moment.api_url(machine))));
    let sheet = after_dns(moment, Sheet::new("kubeadm/repoint-worker", context));
    if is_server && is_new { sheet.join(Sheet::new("kubeadm/repoint-kubeconfigs", Map::new())) } else { sheet }
}

/// After the last client that the plan knows.
pub fn other_clients(moment: &Moment<'_>, kubeadm: &Kubeadm) -> Sheet {
    let Some(former) = moment.migration.architecture().former_endpoint().filter(|former| Some(*former) != kubeadm.endpoint.as_ref()) else {
        return Sheet::default();
    };
    Sheet::new("kubeadm/other-clients", [("former".to_owned(), json!(former.to_string()))].into_iter().collect())
}

/// kube-vip stops before a control plane ends, and starts when one serves; so it does in their rollbacks.
pub fn with_kube_vip(moment: &Moment<'_>, kubeadm: &Kubeadm, mut sheet: Sheet) -> Sheet {
    let (Front::KubeVip(_), Some(machine)) = (&kubeadm.front, moment.step.action.machine()) else { return sheet };
    let [before, after] = [moment.row_before, moment.row].map(|row| row.after.api_servers.contains(machine));
    if before == after {
        return sheet;
    }
    sheet.context.insert("gets_kube_vip".into(), json!(after));
    sheet.context.insert("is_demoted".into(), json!(matches!(moment.step.action, Action::Node(NodeAction::DemoteControlPlane { .. }))));
    sheet.context.insert("candidates".into(), moment.machines(&moment.row.after.api_servers));
    sheet.and_words_first("kube-vip/stop").join(Sheet::new("kube-vip/start", Map::new()))
}

pub fn kube_vip(kubeadm: &Kubeadm) -> Value {
    let Front::KubeVip(kube_vip) = &kubeadm.front else { return Value::Null };
    json!({ "address": kube_vip.address, "host": Host::Address(kube_vip.address).to_string(), "manifest": kube_vip.manifest })
}

/// The name of the endpoint, where the spec says to which address it must lead; and that address, or else the endpoint's host.
pub fn name_and_address<'k>(moment: &Moment<'_>, kubeadm: &'k Kubeadm) -> (Option<&'k str>, Option<String>) {
    let name = kubeadm.endpoint.as_ref().and_then(|endpoint| endpoint.name());
    match &kubeadm.front {
        Front::KubeVip(kube_vip) => (name, Some(kube_vip.address.to_string())),
        Front::Keepalived if moment.uses_former_virtual_ip => (None, moment.join_host(&JoinAddress::FormerEndpoint)),
        Front::Keepalived => (name, moment.join_host(&JoinAddress::VirtualIp)),
        Front::ApiServer | Front::Moving { .. } | Front::Unmanaged => (None, moment.join_host(&moment.join_address())),
    }
}
