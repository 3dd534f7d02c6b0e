//! The spec for the rest of a plan from its progress, with the operator's edits of the target.

use std::collections::BTreeSet;

use super::changes::is_in_target;
use super::progress::Progress;
use super::unfinished::{self, Settlement};
use super::{Continuation, Impossible, Interrupted, KeptEndpoint, edits, endpoint, hooks};
use crate::diag::{Findings, Severity};
use crate::distribution;
use crate::import::Edit;
use crate::model::MachineName;
use crate::pipeline::{self, Refusal};
use crate::source::SourceFile;
use crate::spec::{self, Change, Document};
use crate::verify::{self, Roles, acceptance};

/// A new spec, and what the operator does before its plan begins.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Resumption {
    pub continuation: Continuation,
    /// The steps of the old plan that must be rolled back, in this order.
    pub roll_back: Vec<String>,
    /// Its steps that must still run: those for machines that are out of the cluster, and the rest of a cut-over.
    pub finish: Vec<String>,
    /// Its joins that were begun, and have no rollback. The new plan stops if their machines have joined in part.
    pub partial_joins: Vec<String>,
    /// The new plan has risks that the spec does not accept yet, and no other errors.
    pub risks: Option<Refusal>,
    /// Failed nodes that the new spec omits, because its plan cannot remove a node. The operator deletes them.
    pub omitted_nodes: Vec<MachineName>,
    /// Nodes that an installer has removed to add them again. The new plan does not restore their labels and taints.
    pub returning: Vec<MachineName>,
    /// Hooks that have run, and that the new spec omits because its plan lacks their step or their machine.
    pub removed_hooks: Vec<String>,
    /// The new plan leaves the endpoint at another control plane than the old one.
    pub kept_endpoint: Option<KeptEndpoint>,
}

/// Why there is no new spec.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum NotResumed {
    /// An edit does not fit the spec.
    Edit(String),
    Impossible(Impossible),
    /// The new spec describes the cluster, and has these errors until the operator has followed their advice.
    Draft(Box<Resumption>, Findings),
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
        let refused = match edited.describe(&settlement.done, settlement.has_traces, &progress.lost) {
            Ok((continuation, Some(refusal))) if !has_only_risks(&refusal) => Impossible::refused(continuation.spec, refusal),
            Ok((continuation, risks)) => return Ok(edited.resumption(continuation, &settlement, edits, risks)),
            Err(impossible) => impossible,
        };
        let is_invalid = matches!(&refused, Impossible::Refused(refused) if matches!(refused.refusal, Refusal::Spec(_)));
        match (is_invalid && !edits.is_empty()).then(|| self.describe(&settlement.done, true, &progress.lost)) {
            Some(Ok((unedited, _))) => self.edit_last(unedited, &settlement, edits),
            Some(Err(_)) | None => Err(refused.into()),
        }
    }

    /// For edits that make the spec invalid: only a valid spec can be compared with the cluster, so they are applied after that.
    fn edit_last(&self, unedited: Continuation, settlement: &Settlement, edits: &[Edit]) -> Result<Resumption, NotResumed> {
        let now = self.roles(settlement);
        let has_fixed_nodes = self.original.migration.architecture().has_single_api_server();
        let is_omitted = |name: &&MachineName| has_fixed_nodes && has_failed(edits, name);
        let omitted_nodes: Vec<MachineName> = now.workers.iter().filter(is_omitted).cloned().collect();
        let (file, _) = apply(&unedited.spec, |document| edits::changes(document, edits, &now))?;
        let (spec, _) = apply(&file, |document| edits::omit_nodes(document, edits, &omitted_nodes))?;
        let resumption = |risks| {
            let continuation = Continuation { spec: spec.clone(), ..unedited.clone() };
            Resumption { omitted_nodes: omitted_nodes.clone(), ..self.resumption(continuation, settlement, edits, risks) }
        };
        match pipeline::judge(&spec).err() {
            Some(Refusal::Spec(findings)) => Err(NotResumed::Draft(Box::new(resumption(None)), findings)),
            Some(refusal) if !has_only_risks(&refusal) => Err(Impossible::refused(spec, refusal).into()),
            risks => Ok(resumption(risks)),
        }
    }

    fn resumption(&self, mut continuation: Continuation, settlement: &Settlement, edits: &[Edit], risks: Option<Refusal>) -> Resumption {
        let mut seen = BTreeSet::new();
        continuation.cordoned.extend_from_slice(&settlement.cordoned);
        continuation.cordoned.retain(|name| !has_failed(edits, name) && seen.insert(name.clone()));
        let of_failed = self.steps(|action| action.machine().is_some_and(|name| has_failed(edits, name)));
        continuation.clean_up.retain(|step| !of_failed.contains(step));
        let ids = |indexes: &[usize]| indexes.iter().filter_map(|index| Some(self.plan.steps.get(*index)?.id.clone())).collect();
        let (roll_back, finish, partial_joins) = (ids(&settlement.roll_back), ids(&settlement.finish), ids(&settlement.partial_joins));
        let document = spec::read(&continuation.spec).ok();
        let resolved = document.as_ref().and_then(|new| distribution::resolve(new).ok());
        Resumption {
            removed_hooks: document.map(|new| hooks::removed(&self.document, &new)).unwrap_or_default(),
            kept_endpoint: resolved.and_then(|(new, ..)| endpoint::kept(&self.original.migration, &new)),
            continuation,
            roll_back,
            finish,
            partial_joins,
            risks,
            omitted_nodes: Vec::new(),
            returning: self.returning(settlement),
        }
    }

    fn returning(&self, settlement: &Settlement) -> Vec<MachineName> {
        let (migration, now) = (&self.original.migration, self.roles(settlement));
        let nodes: BTreeSet<_> = now.control_plane.iter().chain(&now.workers).collect();
        let rebuilt = migration.source.nodes().map(|role| &role.value).filter(|name| migration.is_rebuilt(name));
        let returns = |name: &&MachineName| !nodes.contains(name) && is_in_target(&self.document, name);
        rebuilt.filter(|_| migration.architecture().has_inventory()).filter(returns).cloned().collect()
    }

    fn roles(&self, settlement: &Settlement) -> Roles {
        verify::reached(&self.original.migration, self.actions(&settlement.done)).roles()
    }

    fn settle(&self, progress: &Progress, edits: &[Edit]) -> Result<Settlement, Impossible> {
        let migration = &self.original.migration;
        let has_failed =
            |name: &MachineName| !migration.is_failed(name) && (has_failed(edits, name) || self.document.is_failed(name.as_str()));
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
        let (file, document) = apply(&self.file, |document| edits::changes(document, edits, &self.roles(settlement)))?;
        Ok(Self { file, document, plan: self.plan, original: self.original.clone(), omitted: BTreeSet::new() })
    }
}

/// The spec with the changes that are derived from it.
fn apply(file: &SourceFile, changes: impl Fn(&Document) -> Result<Vec<Change>, String>) -> Result<(SourceFile, Document), NotResumed> {
    let read = |file: &SourceFile| spec::read(file).map_err(|findings| Impossible::refused(file.clone(), Refusal::Spec(findings)));
    let document = read(file)?;
    let changes = changes(&document).map_err(NotResumed::Edit)?;
    let edited = file.with_text(spec::edited(&document, file, &changes).map_err(Impossible::NotEditable)?);
    let document = read(&edited)?;
    Ok((edited, document))
}

fn has_failed(edits: &[Edit], name: &MachineName) -> bool {
    edits.iter().any(|edit| matches!(edit, Edit::Fail(failed) if failed == name.as_str()))
}

fn has_only_risks(refusal: &Refusal) -> bool {
    let Refusal::Unsafe { findings, .. } = refusal else { return false };
    findings.iter().all(|finding| finding.severity() != Severity::Error || acceptance::risk_name(finding.code).is_some())
}
