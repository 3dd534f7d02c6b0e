//! A machine with a container runtime of its own, or one that gets another runtime while it is out of the cluster.

use serde_json::json;

use crate::ir::{Action, HostAction, NodeAction};
use crate::lower::moment::Moment;
use crate::lower::shared::etcd::object;
use crate::lower::shared::machine::has_left;
use crate::lower::sheet::Sheet;
use crate::model::{AbsolutePath, MachineName};

/// The socket of the step's machine, if the spec gives it one.
pub fn socket<'m>(moment: &Moment<'m>) -> Option<&'m AbsolutePath> {
    let (action, migration) = (&moment.step.action, moment.migration);
    let machine = migration.machines.get(action.machine()?)?;
    let sockets = machine.cri_socket.as_ref()?;
    let is_prepared_to_join = matches!(action, Action::Host(HostAction::PrepareMachine { .. })) && has_left(moment, &machine.name);
    let is_new = is_prepared_to_join || matches!(action, Action::Node(NodeAction::Join { .. })) || !migration.source.is_node(&machine.name);
    Some(if is_new { &sockets.target } else { &sockets.source })
}

/// Begins the step with these commands, if its machine changes the runtime.
pub fn with_change(moment: &Moment<'_>, machine: &MachineName, words: &'static str, sheet: Sheet) -> Sheet {
    let migration = moment.migration;
    let sockets = migration.machines.get(machine).and_then(|machine| machine.new_runtime()).filter(|_| migration.is_rebuilt(machine));
    let Some(sockets) = sockets else { return sheet };
    let context = object(json!({ "runtime": { "source": sockets.source, "target": sockets.target } }));
    sheet.join(Sheet { context, ..Sheet::default() }).and_words_first(words)
}
