//! What is added to the steps of every distribution: the archive of a machine before its reset, the addresses of kube-vip, and the ports that must
//! respond before a step without rollback.

use serde_json::json;

use super::etcd::object;
use super::{local_volumes, models};
use crate::ir::{Action, EtcdAction, HostAction, NodeAction, Phase};
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::{JoinAddress, MachineName};

/// The value of a sheet by which `render` adds `services/verify` to a step without rollback.
pub(crate) const VERIFIES_SERVICES: &str = "verifies_services";

pub(crate) fn add(moment: &Moment<'_>, mut sheet: Sheet) -> Sheet {
    // In place, no machine is reset, and Services give up their addresses on purpose.
    if !moment.migration.architecture().supports_current_kubectl() || moment.migration.in_place().is_some() {
        return sheet;
    }
    if moment.step.action == Action::Host(HostAction::PrepareWorkstation) {
        return sheet.join(record_services(moment)).join(local_volumes::check(moment));
    }
    // A hook may be what makes a Service respond again.
    let is_hook = matches!(moment.step.action, Action::RunHook { .. });
    sheet.context.insert(VERIFIES_SERVICES.into(), json!(!is_hook && !brings_machine_back(moment)));
    if let Action::Node(
        NodeAction::Join { machine, .. } | NodeAction::AddWorker { machine, .. } | NodeAction::AddControlPlane { machine, .. },
    ) = &moment.step.action
    {
        sheet.context.insert("role".into(), json!(models::role(moment.migration.becomes_control_plane(machine))));
    }
    around_reset(moment, sheet)
}

/// A Service may be down because this machine is away, and the step ends that.
fn brings_machine_back(moment: &Moment<'_>) -> bool {
    let migration = moment.migration;
    let is_away = |name: &MachineName| migration.rejoins(name) || migration.successor(name).or(migration.predecessor(name)).is_some();
    let removes = matches!(moment.step.action, Action::Node(NodeAction::Leave { .. } | NodeAction::Remove { .. }));
    !removes && moment.step.phase != Phase::Prepare && moment.step.action.machine().is_some_and(is_away)
}

/// A virtual IP that moves to another network is given up on purpose.
fn record_services(moment: &Moment<'_>) -> Sheet {
    let (migration, standing) = (moment.migration, &moment.step.standing);
    let (join, holders) = match standing.virtual_ip.as_slice() {
        [] => (JoinAddress::LoadBalancer, &standing.api),
        [_, ..] => (JoinAddress::VirtualIp, &standing.virtual_ip),
    };
    let is_surveyed = migration.architecture().control_plane_is_described() && !migration.moves_virtual_ip();
    let names: Vec<&str> = holders.iter().filter(|name| !migration.is_failed(name)).map(MachineName::as_str).collect();
    let host = moment.join_host(&join).filter(|_| is_surveyed && !names.is_empty());
    let surveyed = host.map(|host| format!("{host} {} {}", moment.join_port(&join), names.join(",")));
    Sheet::new("services/record", object(json!({ "surveyed": surveyed.unwrap_or_default() })))
}

fn around_reset(moment: &Moment<'_>, sheet: Sheet) -> Sheet {
    let migration = moment.migration;
    let (mut reset, stops_node) = match &moment.step.action {
        Action::Node(NodeAction::Leave { .. }) => (moment.step.operated_machines(), true),
        Action::Node(NodeAction::Remove { machine, .. }) => (vec![machine], true),
        Action::Node(NodeAction::DemoteControlPlane { machine }) => (vec![machine], false),
        Action::Node(NodeAction::AddControlPlane { machine, .. }) if migration.is_promoted_in_place(machine) => (vec![machine], false),
        Action::Host(HostAction::CleanUp { machine }) if !migration.source.is_node(machine) && migration.source.has_role(machine) => {
            (vec![machine], false)
        }
        // A reinstallation takes the place of the clean-up.
        Action::Etcd(EtcdAction::RemoveMember { machine, .. })
            if !migration.source.is_node(machine) && migration.is_reinstalled(machine) =>
        {
            (vec![machine], false)
        }
        _ => return sheet,
    };
    reset.retain(|name| !migration.is_failed(name));
    let Some(first) = reset.first() else { return sheet };
    let is_server = moment.step.standing.api.contains(first);
    let leaves_for_good = |name: &&&MachineName| !migration.target.is_node(name) && migration.successor(name).is_none();
    let context = json!({
        "reset": reset,
        "reset_role": models::role(is_server),
        "stops_api_server": is_server,
        "stops_node": stops_node,
        "leaving_for_good": reset.iter().filter(leaves_for_good).collect::<Vec<_>>(),
    });
    let after = Sheet { words: Vec::from_iter(stops_node.then_some("machine/after-reset")), context: object(context), ..Sheet::default() };
    sheet.and_words_first("machine/before-reset").join(after)
}
