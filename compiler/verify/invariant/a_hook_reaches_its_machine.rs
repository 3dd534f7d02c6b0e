//! A hook runs on a machine only while that machine has its address.
//!
//! A machine and its successor share one address, so the commands for one of them would reach the other.

use std::collections::BTreeMap;

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, HostAction, StepId};
use crate::model::{HookId, HookPlace, MachineName};
use crate::verify::scene::{Report, Whole};

pub fn check(whole: &Whole<'_>, report: &mut Report) {
    let migration = whole.migration;
    let mut take_overs: BTreeMap<&MachineName, (usize, &StepId)> = BTreeMap::new();
    let mut places: BTreeMap<&HookId, usize> = BTreeMap::new();
    for (index, step) in whole.plan.steps.iter().enumerate() {
        if let Action::Host(HostAction::TakeOverAddress { machine }) = &step.action {
            take_overs.insert(machine, (index, &step.id));
        } else if let Action::RunHook { hook } = &step.action {
            places.insert(hook, index);
        }
    }
    for hook in &migration.hooks {
        let (HookPlace::Machine(machine), Some(place)) = (&hook.on, places.get(&hook.id)) else { continue };
        let (other, moment, take_over) = match (migration.predecessor(machine), migration.successor(machine)) {
            (Some(old), _) => (old, "after", take_overs.get(machine).filter(|(index, _)| place < index)),
            (None, Some(new)) => (new, "before", take_overs.get(new).filter(|(index, _)| place > index)),
            (None, None) => continue,
        };
        let Some((_, step)) = take_over else { continue };
        let text = format!("expected {machine} at its address when the hook {} runs, found {other}", hook.id);
        let finding = Diagnostic::at(Code::V404, &hook.anchor.place, text)
            .help_copy(format!("run the hook on {other}, or while {machine} has the address"), format!("at: {{{moment}: {step}}}"));
        report.whole(format!("machine of {}", hook.id), finding);
    }
}
