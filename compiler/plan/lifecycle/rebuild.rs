//! The steps on a machine between its removal and its next join.

use crate::ir::{Action, HostAction, Phase};
use crate::model::MachineName;
use crate::plan::change::{Change, Entry};
use crate::plan::draft::{Draft, StepGroup};
use crate::plan::local_volumes;
use crate::source::Located;

/// The second stage of a rebuild: the machine is reinstalled or cleaned up, gets its address, and is prepared.
pub fn change_machine(change: &Change<'_>, draft: &mut Draft, phase: Phase, left: Entry<'_>) {
    local_volumes::delete_old_copies(change, draft, phase, &left.value);
    reset(change, draft, phase, left);
    let (migration, entry) = (change.migration, returning(change, left));
    let (machine, group) = (&entry.value, StepGroup { phase, name: entry.value.as_str(), because: &entry.place });
    if *machine != left.value {
        group.then(draft, "address", Action::Host(HostAction::TakeOverAddress { machine: machine.clone() }));
    }
    // With an installer, the step that waits for the new operating system has these checks.
    if !migration.architecture().has_inventory() || !migration.is_reinstalled_in_place(machine) {
        group.then(draft, "prepare", Action::Host(HostAction::PrepareMachine { machine: machine.clone() }));
    }
}

/// The successor of the machine that has left, or that machine itself.
pub fn returning(change: &Change<'_>, left: Entry<'_>) -> Located<MachineName> {
    let successor = change.migration.successor(&left.value).and_then(|name| change.migration.machines.get(name));
    successor.map_or_else(|| left.clone(), |machine| Located::new(machine.name.clone(), machine.place.clone()))
}

/// A machine that keeps its operating system is cleaned up: it joins as a new one, and a worker must not have the keys of a control plane.
fn reset(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>) {
    let (migration, machine) = (change.migration, entry.value.clone());
    let Some(declared) = migration.machines.get(&machine) else { return };
    let group = StepGroup { phase, name: entry.value.as_str(), because: &entry.place };
    if let Some(os) = declared.os.target.clone().filter(|_| migration.is_reinstalled(&machine)) {
        return group.then(draft, "reinstall", Action::Host(HostAction::Reinstall { machine, os }));
    }
    let clean_up = |draft: &mut Draft| group.then(draft, "clean-up", Action::Host(HostAction::CleanUp { machine: machine.clone() }));
    if !migration.is_failed(&machine) {
        clean_up(draft);
    }
    if let Some(address) = &declared.new_address {
        let action = Action::Host(HostAction::ChangeAddress { machine: machine.clone() });
        StepGroup { because: &address.place, ..group }.then(draft, "address", action);
    }
    // Such a machine responds only at its new address.
    if migration.has_dropped_out(&machine) {
        clean_up(draft);
    }
}
