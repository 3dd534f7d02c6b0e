//! Changes the address of the only control plane, and those of any workers, while they stay in the cluster. One step does all of it: between
//! two steps, the controller manager would evict the pods of the workers that do not have the new address yet.

use crate::ir::{Action, HostAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let migration = change.migration;
    for server in migration.source.control_plane.iter().filter_map(|entry| migration.machines.get(&entry.value)) {
        let because = server.new_address.as_ref().map_or(&server.place, |address| &address.place);
        let action = Action::Host(HostAction::ChangeAddress { machine: server.name.clone() });
        draft.then(Phase::ChangeEndpoint, &format!("{}/address", server.name), action, because);
    }
}
