//! The hooks that have run. One stays in the new spec only if the new plan still has its place and its machine.
//!
//! A hook that has not run is never removed.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::diag::Findings;
use crate::ir::{Action, Plan};
use crate::model::{Hook, HookId, HookPlace, MachineName, Migration};
use crate::spec::{Change, Document};
use crate::verify::Reached;

const HOOKS: &str = "/spec/hooks";

pub struct DoneHooks<'a> {
    done: BTreeSet<&'a HookId>,
    removed: BTreeSet<String>,
}

impl<'a> DoneHooks<'a> {
    pub fn of(actions: impl Iterator<Item = &'a Action>) -> Self {
        Self { done: actions.filter_map(hook).collect(), removed: BTreeSet::new() }
    }

    /// Removes those on a machine that has failed, or whose address another machine has taken.
    pub fn remove_without_machine(&mut self, document: &Document, original: &Migration, reached: &Reached<'_>) -> Option<Change> {
        let taken: BTreeSet<&MachineName> = reached.readdressed().filter_map(|name| original.predecessor(name)).collect();
        let lost = original.hooks.iter().filter(|hook| match &hook.on {
            HookPlace::Workstation => false,
            HookPlace::Machine(name) => taken.contains(name) || document.is_failed(name.as_str()),
        });
        self.remove(document, lost)
    }

    /// Removes those at a step that the new plan lacks. `findings` are those of the planner for the `new` migration.
    pub fn remove_without_place(&mut self, document: &Document, new: &Migration, findings: &Findings) -> Option<Change> {
        let unknown: BTreeSet<usize> = findings.iter().map(|finding| finding.label.span.start).collect();
        self.remove(document, new.hooks.iter().filter(|hook| unknown.contains(&hook.anchor.place.span.start)))
    }

    /// Those that the new plan runs a second time.
    pub fn repeated_in(&self, new: &Plan) -> Vec<String> {
        new.steps.iter().filter_map(|step| hook(&step.action)).filter(|id| self.done.contains(id)).map(HookId::to_string).collect()
    }

    /// The change also removes the hooks of earlier calls.
    fn remove<'h>(&mut self, document: &Document, hooks: impl Iterator<Item = &'h Hook>) -> Option<Change> {
        self.removed.extend(hooks.filter(|hook| self.done.contains(&hook.id)).map(|hook| hook.id.to_string()));
        let Value::Array(mut kept) = document.value(HOOKS).filter(|_| !self.removed.is_empty())? else { return None };
        kept.retain(|hook| !hook.get("id").and_then(Value::as_str).is_some_and(|id| self.removed.contains(id)));
        Some(if kept.is_empty() { Change::remove(HOOKS) } else { Change::set(HOOKS, kept) })
    }
}

/// The ids of the hooks that only the old spec has.
pub fn removed(old: &Document, new: &Document) -> Vec<String> {
    let kept: BTreeSet<&String> = new.migration.spec.hooks.iter().map(|hook| &hook.id.0).collect();
    old.migration.spec.hooks.iter().map(|hook| &hook.id.0).filter(|id| !kept.contains(id)).cloned().collect()
}

fn hook(action: &Action) -> Option<&HookId> {
    let Action::RunHook { hook } = action else { return None };
    Some(hook)
}
