//! A machine that is out of the cluster gets another address, or takes over that of its predecessor. The operator does it; the step waits.

use serde_json::{Map, Value, json};

use super::etcd::object;
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::{Machine, MachineName};

fn moving<'m>(moment: &Moment<'m>, machine: &MachineName) -> Option<&'m Machine> {
    moment.migration.machines.get(machine).filter(|machine| machine.new_address.is_some())
}

/// Part of the step that removes running machines: checks of their new addresses, and the marks by which they are recognized there.
pub fn before_the_change(moment: &Moment<'_>) -> Sheet {
    let running = super::machine::removed(moment).into_iter().filter(|name| !moment.migration.is_failed(name));
    let machines: Vec<&Machine> = running.filter_map(|name| moving(moment, name)).collect();
    if machines.is_empty() {
        return Sheet::default();
    }
    let entry = |machine: &&Machine| json!({ "name": machine.name, "new_address": machine.target_address() });
    let keeping: Value = machines.iter().filter(|machine| !machine.is_installed_anew()).map(entry).collect();
    Sheet::new(
        "machine/before-new-address",
        object(json!({ "readdressed": Value::from_iter(machines.iter().map(entry)), "keeping_their_disks": keeping })),
    )
}

pub fn change(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let mut context = moment.context();
    context.insert("was_member".into(), json!(moment.migration.source.is_etcd_member(machine)));
    context.insert("has_address".into(), json!(moment.migration.has_dropped_out(machine)));
    Sheet::new("machine/change-address", context).join(after_the_change(moment, machine)).join(super::etcd::at_new_address(moment, machine))
}

/// Part of the step in which a machine gets its new address, also by a reinstallation.
pub fn after_the_change(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let old = |moving: &Machine| object(json!({ "old_address": moving.address }));
    moving(moment, machine).map_or_else(Sheet::default, |moving| Sheet::new("machine/at-new-address", old(moving)))
}

/// Part of the step that adds the machine again.
pub fn after_the_join(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let is_marked = moving(moment, machine).is_some_and(|moving| !moving.is_installed_anew());
    if is_marked { Sheet::new("machine/unmark-address", Map::new()) } else { Sheet::default() }
}

pub fn take_over(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let (migration, mut context) = (moment.migration, moment.context());
    let predecessor = migration.predecessor(machine);
    context.insert("predecessor".into(), predecessor.map_or(Value::Null, |name| json!(name)));
    context.insert("has_failed".into(), json!(predecessor.is_some_and(|name| migration.is_failed(name))));
    context.insert("was_member".into(), json!(predecessor.is_some_and(|name| migration.source.is_etcd_member(name))));
    Sheet::new("machine/take-over-address", context)
}
