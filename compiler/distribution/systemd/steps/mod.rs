//! Binaries under systemd: one API server that writes at a time, nodes that are told where it is, flannel and DNS over the same etcd.
//!
//! What etcd's own steps say stands in `shared`. Does not know how nodes were set up: it only changes what they are told.

mod dns;
mod footprint;
mod nodes;
mod units;

use indexmap::IndexSet;
use serde_json::{Map, Value, json};

use super::model::Systemd;
use crate::ir::{Action, CutoverAction, HostAction, NodeAction, Step};
use crate::lower::artifact::{Artifact, ArtifactKind};
use crate::lower::moment::Moment;
use crate::lower::removal::Footprint;
use crate::lower::sheet::Sheet;
use crate::lower::{Lowering, shared};
use crate::model::{MachineName, Migration};

impl Lowering for Systemd {
    fn host(&self, moment: &Moment<'_>, action: &HostAction) -> Option<Sheet> {
        host_step(moment, self, action)
    }

    fn node(&self, moment: &Moment<'_>, action: &NodeAction) -> Option<Sheet> {
        node_step(moment, self, action)
    }

    fn cutover(&self, moment: &Moment<'_>, action: &CutoverAction) -> Option<Sheet> {
        cutover_step(moment, self, action)
    }

    fn shared_context(&self, moment: &Moment<'_>) -> Map<String, Value> {
        shared_context(moment, self)
    }

    fn footprint<'a>(&'a self, migration: &'a Migration) -> Box<dyn Footprint + 'a> {
        Box::new(footprint::SystemdFootprint { migration, systemd: self })
    }
}

fn host_step(moment: &Moment<'_>, systemd: &Systemd, action: &HostAction) -> Option<Sheet> {
    Some(match action {
        HostAction::BackUpEtcd { member } => shared::etcd::back_up(moment, member),
        HostAction::PrepareWorkstation => shared::workstation::prepare(moment).join(prepare_workstation(moment, systemd)),
        HostAction::RepointWorkstation { join } => shared::workstation::repoint(moment, join),
        HostAction::PrepareMachine { machine } => prepare_machine(moment, machine),
        HostAction::CleanUp { machine } if moment.migration.is_failed(machine) => shared::failed::keep_away(moment, machine),
        HostAction::CleanUp { machine } => clean_up(moment, machine),
        HostAction::BackUpControlPlane { .. } => Sheet::new("systemd/back-up-control-plane", moment.context()),
        HostAction::Reinstall { .. } | HostAction::ChangeAddress { .. } | HostAction::TakeOverAddress { .. } => return None,
    })
}

fn node_step(moment: &Moment<'_>, systemd: &Systemd, action: &NodeAction) -> Option<Sheet> {
    Some(match action {
        NodeAction::RepointControlPlane { machine, datastore } => repoint_control_plane(moment, systemd, machine, datastore),
        NodeAction::AddControlPlane { .. }
        | NodeAction::DemoteControlPlane { .. }
        | NodeAction::AddWorker { .. }
        | NodeAction::RepointWorker { .. }
        | NodeAction::Remove { .. }
        | NodeAction::Join { .. }
        | NodeAction::Leave { .. }
        | NodeAction::RewriteServerConfig { .. } => return None,
    })
}

fn cutover_step(moment: &Moment<'_>, systemd: &Systemd, action: &CutoverAction) -> Option<Sheet> {
    Some(match action {
        CutoverAction::InstallControlPlane { machine, datastore } => install(moment, systemd, machine, datastore),
        CutoverAction::HandOverControlPlane { from, to, .. } => hand_over(moment, systemd, from, to),
        CutoverAction::RepointNodes { nodes, join, datastore } => nodes::repoint(moment, systemd, nodes, join, datastore),
        CutoverAction::StartControllers { .. } => Sheet::new("systemd/start-controllers", moment.context()).with(node_list(moment)),
        CutoverAction::RollDns { server, datastore } => dns::roll(moment, systemd, server, datastore),
    })
}

/// The context that a later step changes must be one of this cluster: before the move, or after it when the plan is begun again.
fn prepare_workstation(moment: &Moment<'_>, systemd: &Systemd) -> Sheet {
    let mut context = moment.context();
    let ends = [&moment.migration.source, &moment.migration.target];
    let urls: IndexSet<String> = ends.iter().flat_map(|end| end.control_plane.iter().map(|role| moment.api_url(&role.value))).collect();
    context.insert("context_urls".into(), json!(urls));
    context.insert("rolls_by_kubectl".into(), json!(systemd.dns.is_some() && systemd.has_rolling_update()));
    Sheet::new("systemd/prepare-workstation", context)
}

fn prepare_machine(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let sheet = shared::machine::prepare(moment, machine);
    let (source, target) = (&moment.migration.source, &moment.migration.target);
    if source.is_control_plane(machine) || !target.is_control_plane(machine) {
        return sheet;
    }
    sheet.join(Sheet::new("systemd/prepare-control-plane", moment.context()))
}

fn install(moment: &Moment<'_>, systemd: &Systemd, machine: &MachineName, datastore: &[MachineName]) -> Sheet {
    with_units(Sheet::new("systemd/install-control-plane", moment.context()), moment, systemd, machine, datastore)
}

fn repoint_control_plane(moment: &Moment<'_>, systemd: &Systemd, machine: &MachineName, datastore: &[MachineName]) -> Sheet {
    let mut context = moment.context();
    let endpoints: Vec<String> = datastore.iter().map(|name| moment.client_url(name)).collect();
    context.insert("datastore".into(), json!(endpoints.join(",")));
    context.insert("datastore_members".into(), moment.machines(datastore));
    with_units(Sheet::new("systemd/repoint-control-plane", context), moment, systemd, machine, datastore)
}

fn with_units(sheet: Sheet, moment: &Moment<'_>, systemd: &Systemd, machine: &MachineName, datastore: &[MachineName]) -> Sheet {
    units::artifacts(moment, systemd, machine, datastore).into_iter().fold(sheet, Sheet::with)
}

fn hand_over(moment: &Moment<'_>, systemd: &Systemd, from: &MachineName, to: &MachineName) -> Sheet {
    let mut context = moment.context();
    context.insert("from".into(), moment.machine(from));
    let units = [&systemd.controller_manager, &systemd.scheduler, &systemd.api_server].map(|component| &component.unit);
    let further = systemd.proxy.iter().map(|proxy| &proxy.unit).chain(systemd.flannel.iter().map(|flannel| &flannel.unit));
    context.insert("stopping".into(), json!(units.into_iter().chain(further).collect::<Vec<_>>()));
    let installs =
        |step: &&Step| matches!(&step.action, Action::Cutover(CutoverAction::InstallControlPlane { machine, .. }) if machine == to);
    context.insert("installed_by".into(), json!(moment.before.iter().rev().find(installs).map(|step| step.id.as_str())));
    context.insert("from_url".into(), json!(moment.api_url(from)));
    context.insert("to_url".into(), json!(moment.api_url(to)));
    Sheet::new("systemd/hand-over", context).with(node_list(moment))
}

/// The nodes, as `workstation_assert_nodes` reads them.
fn node_list(moment: &Moment<'_>) -> Artifact {
    let mut lines: Vec<String> = moment.migration.source.workers.iter().map(|role| format!("{} Ready", role.value)).collect();
    lines.sort_unstable();
    shared::workstation::list("nodes", ArtifactKind::NodeList, &lines)
}

fn clean_up(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let gave_up =
        |step: &&Step| matches!(&step.action, Action::Cutover(CutoverAction::HandOverControlPlane { from, .. }) if from == machine);
    let title = if let Some(hand_over) = moment.before.iter().find(gave_up) {
        let mut context = moment.context();
        context.insert("retired_by".into(), json!(hand_over.id.as_str()));
        Sheet::new("systemd/clean-up", context)
    } else {
        Sheet::new("machine/clean-up-title", moment.context())
    };
    title.join(shared::machine::clean_up(moment))
}

/// What is the same for every step.
fn shared_context(moment: &Moment<'_>, systemd: &Systemd) -> Map<String, Value> {
    let (grace, eviction) = systemd.eviction();
    let (flannel, proxy) = (systemd.flannel.as_ref(), systemd.proxy.as_ref());
    let source = &moment.migration.source;
    let value = json!({
        "version": systemd.version.value.to_string(), "port": systemd.api_server_port,
        "api": systemd.api_server.unit, "controller": systemd.controller_manager.unit, "scheduler": systemd.scheduler.unit,
        "proxy": proxy.map(|proxy| &proxy.unit), "flannel": flannel.map(|flannel| &flannel.unit),
        "grace": grace, "eviction": eviction, "has_rolling_update": systemd.has_rolling_update(), "has_leases": systemd.has_leases(),
        "programs": units::programs(systemd), "files": units::files(systemd), "components": units::components(systemd),
        "units": units::names(systemd), "further_ports": units::further_ports(systemd),
    });
    let own = [
        // The control plane of today, whose programs and flags are the measure.
        ("old", source.control_plane.first().map_or(Value::Null, |role| moment.machine(&role.value))),
        ("systemd", value),
        ("dns", dns::value(systemd, &[])),
    ];
    own.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}
