//! The spec for the rest of a plan from its progress, with the operator's edits of the target.

use std::collections::BTreeSet;

use super::changes::is_in_target;
use super::progress::Progress;
use super::unfinished::{self, Settlement};
use super::{Continuation, Impossible, Interrupted, edits};
use crate::diag::Severity;
use crate::import::Edit;
use crate::model::MachineName;
use crate::pipeline::Refusal;
use crate::spec;
use crate::verify::{self, acceptance};

/// A new spec, and what the operator does before its plan begins.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Resumption {
    pub continuation: Continuation,
    /// The steps of the old plan that were begun, and must be rolled back.
    pub roll_back: Vec<String>,
    /// Its steps that must still run. They change only machines that are out of the cluster.
    pub finish: Vec<String>,
    /// The new plan has risks that the spec does not accept yet, and no other errors.
    pub risks: Option<Refusal>,
}

/// Why there is no new spec.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum NotResumed {
    /// An edit does not fit the spec.
    Edit(String),
    Impossible(Impossible),
}

impl From<Impossible> for NotResumed {
    fn from(impossible: Impossible) -> Self {
        Self::Impossible(impossible)
    }
}

impl Interrupted<'_> {
    /// The spec for what is left, also while steps are begun.
    ///
    /// # Errors
    /// An edit does not fit, or the cluster has no description, or that has no plan.
    pub fn resume(&self, progress: &Progress, edits: &[Edit]) -> Result<Resumption, NotResumed> {
        let edits = &edits.iter().cloned().chain(progress.lost.iter().cloned().map(Edit::Fail)).collect::<Vec<_>>();
        let settlement = self.settle(progress, edits)?;
        let edited = self.edited(&settlement, edits)?;
        let (mut continuation, refusal) = edited.describe(&settlement.done, settlement.has_traces, &progress.lost)?;
        if let Some(refusal) = refusal.as_ref().filter(|refusal| !has_only_risks(refusal)) {
            return Err(Impossible::refused(continuation.spec, refusal.clone()).into());
        }
        let has_failed = |name: &MachineName| edits.iter().any(|edit| matches!(edit, Edit::Fail(failed) if failed == name.as_str()));
        let mut seen = BTreeSet::new();
        continuation.cordoned.extend_from_slice(&settlement.cordoned);
        continuation.cordoned.retain(|name| !has_failed(name) && seen.insert(name.clone()));
        let of_failed = self.steps(|action| action.machine().is_some_and(has_failed));
        continuation.clean_up.retain(|step| !of_failed.contains(step));
        let ids = |indexes: &[usize]| indexes.iter().filter_map(|index| Some(self.plan.steps.get(*index)?.id.clone())).collect();
        Ok(Resumption { continuation, roll_back: ids(&settlement.roll_back), finish: ids(&settlement.finish), risks: refusal })
    }

    fn settle(&self, progress: &Progress, edits: &[Edit]) -> Result<Settlement, Impossible> {
        let migration = &self.original.migration;
        let is_edited_out = |name: &str| {
            edits.iter().any(|edit| matches!(edit, Edit::Fail(failed) if failed == name))
                || self.document.value(&format!("/spec/machines/{name}/state")).is_some_and(|state| state == "failed")
        };
        let has_failed = |name: &MachineName| !migration.is_failed(name) && is_edited_out(name.as_str());
        let leaves = |name: &MachineName| {
            let is_dropped = |edit: &Edit| match edit {
                Edit::Remove(old) | Edit::Fail(old) => old == name.as_str(),
                Edit::Replace { old, new } => old == name.as_str() && new.name != *old,
                Edit::Add { .. } => false,
            };
            edits.iter().any(is_dropped) || !is_in_target(&self.document, name)
        };
        let steps: Vec<_> = self.plan.steps.iter().zip(self.original.actions.iter().map(Option::as_ref)).collect();
        let fates = unfinished::Fates { has_failed: &has_failed, leaves: &leaves };
        unfinished::settle(&steps, progress, migration, &fates).map_err(|obstacle| Impossible::Unsayable(vec![obstacle]))
    }

    /// The same plan, with a spec whose target has the edits.
    fn edited(&self, settlement: &Settlement, edits: &[Edit]) -> Result<Self, NotResumed> {
        let now = verify::reached(&self.original.migration, self.actions(&settlement.done)).roles();
        let changes = edits::changes(&self.document, edits, &now).map_err(NotResumed::Edit)?;
        let file = self.file.with_text(spec::edited(&self.document, &self.file, &changes).map_err(Impossible::NotEditable)?);
        let document = spec::read(&file).map_err(|findings| Impossible::refused(file.clone(), Refusal::Spec(findings)))?;
        Ok(Self { file, document, plan: self.plan, original: self.original.clone(), omitted: BTreeSet::new() })
    }
}

fn has_only_risks(refusal: &Refusal) -> bool {
    let Refusal::Unsafe { findings, .. } = refusal else { return false };
    findings.iter().all(|finding| finding.severity() != Severity::Error || acceptance::risk_name(finding.code).is_some())
}
