//! A machine that has failed leaves the cluster, and nothing is run on it: a person makes sure that it stays off, its node is deleted, and in the
//! end it is off still.
//!
//! Does not know its member of an external etcd; `etcd` removes that. An installer with a list of its own has other words.

use serde_json::{Map, Value, json};

use super::etcd::object;
use super::recipe::KUBELET_PORT;
use super::{models, storage};
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::{MachineName, Membership};

/// A person makes sure that it is off, and stays off.
pub fn fence(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    if moment.migration.has_dropped_out(machine) {
        stop_node(moment, machine)
    } else {
        Sheet::new("machine/fence", context(moment, machine))
    }
}

/// The machine responds to ssh, so the step stops its node.
fn stop_node(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let (migration, architecture) = (moment.migration, moment.migration.architecture());
    let is_server = migration.source.is_control_plane(machine);
    let api = is_server.then_some(architecture.api_port.get());
    let values = json!({
        "role": models::role(is_server),
        "k3s_unit": architecture.nodes_have_passwords().then_some(if is_server { "k3s" } else { "k3s-agent" }),
        "has_installer": architecture.has_inventory(),
        "is_candidate": migration.source.is_virtual_ip_candidate(machine),
        "has_balancer": migration.has_balancer(machine),
        "has_moved": migration.changes_address(machine),
        "ports": api.into_iter().chain([KUBELET_PORT]).collect::<Vec<_>>(),
        "recovered_later": storage::recovered_later(moment, machine),
    });
    Sheet::new("machine/stop-dropped-out", moment.context().into_iter().chain(object(values)).collect())
}

/// Instead of cleaning it up.
pub fn keep_away(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let mut context = context(moment, machine);
    context.insert("asks_etcd".into(), json!(moment.migration.architecture().reaches_etcd()));
    Sheet::new("machine/keep-away", context)
}

/// Instead of draining and stopping its node.
pub fn forget(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    Sheet::new("machine/forget-node", forgotten(moment, machine))
}

fn context(moment: &Moment<'_>, machine: &MachineName) -> Map<String, Value> {
    let source = &moment.migration.source;
    let mut context = moment.context();
    context.insert("was_node".into(), json!(source.is_node(machine)));
    context.insert("was_member".into(), json!(source.is_etcd_member(machine)));
    context
}

fn forgotten(moment: &Moment<'_>, machine: &MachineName) -> Map<String, Value> {
    let (source, architecture) = (&moment.migration.source, moment.migration.architecture());
    let is_server = source.is_control_plane(machine);
    // Its member of etcd goes with its node.
    let carries_member = is_server && architecture.membership() == Membership::Stacked;
    let has_password = architecture.nodes_have_passwords();
    let others = moment.step.standing.etcd.iter().filter(|name| *name != machine);
    let mut context = moment.context();
    context.insert("is_server".into(), json!(is_server));
    context.insert("has_dropped_out".into(), json!(moment.migration.has_dropped_out(machine)));
    context.insert("carries_member".into(), json!(carries_member));
    context.insert("node_takes_member".into(), json!(carries_member && !architecture.control_planes_use_endpoint()));
    context.insert("member_goes_first".into(), json!(carries_member && architecture.control_planes_use_endpoint()));
    context.insert("has_password".into(), json!(has_password));
    context.insert("member".into(), moment.member(machine));
    context.insert("after".into(), moment.members(others));
    context.insert("comes_back".into(), json!(moment.migration.is_rebuilt(machine)));
    context.insert("recovered_later".into(), json!(storage::recovered_later(moment, machine)));
    context
}
