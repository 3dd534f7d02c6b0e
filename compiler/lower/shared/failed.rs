//! A machine that has failed leaves the cluster, and nothing is run on it: a person makes sure that it stays off, its node is deleted, and in the
//! end it is off still.
//!
//! Does not know its member of an external etcd; `etcd` removes that. An installer with a list of its own has other words.

use serde_json::{Map, Value, json};

use super::storage;
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::{MachineName, Membership};

/// A person makes sure that it is off, and stays off.
pub fn fence(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    Sheet::new("machine/fence", context(moment, machine))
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
