//! Adds an inventory or an operation to a step: its files, and the values that the step's template needs.
//!
//! Does not know what an operation runs.

use serde_json::json;

use super::compose::Site;
use super::inventory;
use crate::distribution::kubean::model::Kubean;
use crate::ir::{Action, Inventory, NodeAction};
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::MachineName;

/// The machines as they are listed from this step on.
pub fn with_list(sheet: Sheet, moment: &Moment<'_>, kubean: &Kubean, list: &Inventory) -> Sheet {
    sheet.with(inventory::hosts_conf(moment.migration, kubean, list))
}

/// The step's operation: its files, its lines, and what its words must know of it.
pub fn with_operation(mut sheet: Sheet, moment: &Moment<'_>, kubean: &Kubean) -> Sheet {
    let site = Site { migration: moment.migration, kubean, step: moment.step };
    let Some(operation) = site.operation() else { return sheet };
    let standing = &moment.step.standing.inventory;
    let (joins_unlisted, unlisted) = match &moment.step.action {
        Action::Node(NodeAction::Join { machine, roles, .. }) => (!standing.lists_as(machine, roles), &[] as &[MachineName]),
        Action::Node(NodeAction::Leave { unlisted, .. }) => (false, unlisted.as_slice()),
        _ => (false, &[] as &[MachineName]),
    };
    if joins_unlisted {
        sheet = with_list(sheet, moment, kubean, &operation.inventory);
    } else if !unlisted.is_empty() {
        let mut rest = standing.clone();
        unlisted.iter().for_each(|name| rest.unlist(name));
        sheet = with_list(sheet, moment, kubean, &rest);
    }
    let files: Vec<&str> = operation.own.iter().map(|own| own.file).collect();
    let value = json!({
        "name": operation.name, "config_maps": files,
        "changes_inventory_before": joins_unlisted, "changes_inventory_after": !unlisted.is_empty(),
        "cordons": operation.cordons(),
    });
    sheet.context.insert("operation".into(), value);
    sheet.artifacts.extend(operation.artifacts(kubean));
    sheet.operation = Some(operation.lines(kubean));
    sheet
}
