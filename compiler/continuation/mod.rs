//! The spec for the rest of a migration whose plan was carried out in part: the user's own text, with the source as the cluster is now.
//!
//! The steps that were carried out are simulated again, and what the new spec says is held against the result: what it would hide is an
//! obstacle, and then there is no new spec. Does not read files and does not write them.

mod changes;
mod edits;
mod endpoint;
mod hooks;
mod original;
mod progress;
mod resume;
mod unfinished;
mod waves;

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::diag::Findings;
use crate::diag::suggest::nearest;
use crate::distribution;
use crate::format::PlanDocument;
use crate::ir::{Action, Frame, HostAction, VolumeAction};
use crate::model::{self, MachineName};
use crate::pipeline::{self, Refusal};
use crate::source::SourceFile;
use crate::spec::{self, Change, Document, NotEditable};
use crate::verify::{self, Obstacle};

pub use endpoint::KeptEndpoint;
use hooks::DoneHooks;
use original::Original;
pub use progress::Progress;
pub use resume::{NotResumed, Resumption};
pub use waves::omitted;

/// The new spec, and what a person must know besides.
#[derive(Debug, Clone)]
pub struct Continuation {
    pub spec: SourceFile,
    /// Nodes that earlier steps have cordoned, and that the new plan expects to be schedulable.
    pub cordoned: Vec<MachineName>,
    /// Steps of the old plan that clean up machines which have left the cluster, or delete old copies of volumes. The new plan has neither.
    pub clean_up: Vec<String>,
    /// The team's own steps that were carried out, and are in the new plan again.
    pub hooks: Vec<String>,
}

/// Why there is no new spec.
#[derive(Debug, Clone)]
pub enum Impossible {
    /// The plan was not compiled from this spec.
    AnotherSpec(String),
    /// The spec does not have the form of one.
    Spec(Findings),
    /// A value of the spec cannot be changed where it is written.
    NotEditable(NotEditable),
    /// Something is so after the step that no spec can say.
    Unsayable(Vec<Obstacle>),
    /// There is no plan for the new spec.
    Refused(Box<Refused>),
}

/// The new spec, and why there is no plan for it.
#[derive(Debug, Clone)]
pub struct Refused {
    pub spec: SourceFile,
    pub refusal: Refusal,
}

impl Impossible {
    fn refused(spec: SourceFile, refusal: Refusal) -> Self {
        Self::Refused(Box::new(Refused { spec, refusal }))
    }
}

/// The nearest steps after which there is a new spec.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Nearest {
    pub earlier: Option<String>,
    pub later: Option<String>,
}

const UNSETTLED: &str = "/spec/unsettled";

/// How far the nearest step is looked for in each direction.
const MOST_ATTEMPTS: usize = 40;

/// The index of a step.
///
/// # Errors
/// The plan has no such step; perhaps this one was meant.
pub fn find(plan: &PlanDocument, step: &str) -> Result<usize, Option<String>> {
    let ids = || plan.steps.iter().map(|step| step.id.as_str());
    ids().position(|id| id == step).ok_or_else(|| nearest(step, ids()).map(str::to_owned))
}

/// A plan that was carried out in part, with the spec from which it was compiled.
pub struct Interrupted<'a> {
    file: SourceFile,
    document: Document,
    plan: &'a PlanDocument,
    original: Arc<Original>,
    /// The steps of the last wave that were not done.
    omitted: BTreeSet<&'a str>,
}

impl<'a> Interrupted<'a> {
    /// `last` is the last step that was carried out.
    ///
    /// # Errors
    /// The spec has not the form of one, or is not the one of the plan.
    pub fn read(file: &'a SourceFile, plan: &'a PlanDocument, last: usize) -> Result<Self, Impossible> {
        let document = spec::read(file).map_err(Impossible::Spec)?;
        let original = original::read(file, &document, plan, last).map_err(|stranger| Impossible::AnotherSpec(stranger.0))?;
        Ok(Self { file: file.clone(), document, plan, original: Arc::new(original), omitted: BTreeSet::new() })
    }

    /// The same, without these steps of the last wave.
    #[must_use]
    pub fn without(self, omitted: BTreeSet<&'a str>) -> Self {
        Self { omitted, ..self }
    }

    /// Refuses a step that does not determine which other steps of its wave are done.
    pub(crate) fn assert_outside_of_waves(&self, last: usize) -> Result<(), Impossible> {
        unsayable(waves::inside(self.plan, last).into_iter().collect())
    }

    /// The nearest steps after which there is a new spec where there is none after this one.
    pub fn nearest(&self, step: usize) -> Nearest {
        self.nearest_where(step, |index| self.after(*index).is_ok())
    }

    /// The same with edits of the target.
    pub(crate) fn nearest_with(&self, step: usize, edits: &[crate::import::Edit]) -> Nearest {
        self.nearest_where(step, |index| {
            let resumed = || self.resume(&Progress::after(self.plan, *index, &BTreeSet::new()), edits);
            self.assert_outside_of_waves(*index).is_ok() && resumed().is_ok_and(|resumed| resumed.risks.is_none() || !edits.is_empty())
        })
    }

    fn nearest_where(&self, step: usize, works: impl Fn(&usize) -> bool + Copy) -> Nearest {
        let id = |index: usize| self.plan.steps.get(index).map(|step| step.id.clone());
        Nearest {
            earlier: (0..step).rev().take(MOST_ATTEMPTS).find(works).and_then(id),
            later: (step + 1..self.plan.steps.len()).take(MOST_ATTEMPTS).find(works).and_then(id),
        }
    }

    /// The spec for what is left after a step.
    ///
    /// # Errors
    /// Says what is in the way.
    pub fn after(&self, last: usize) -> Result<Continuation, Impossible> {
        self.assert_outside_of_waves(last)?;
        match self.describe(&Progress::after(self.plan, last, &self.omitted).done, false, &[])? {
            (continuation, None) => Ok(continuation),
            (continuation, Some(refusal)) => Err(Impossible::refused(continuation.spec, refusal)),
        }
    }

    fn actions<'s>(&'s self, steps: &'s BTreeSet<usize>) -> impl Iterator<Item = &'s Action> {
        steps.iter().filter_map(|index| self.original.actions.get(*index)?.as_ref())
    }

    /// The spec for the cluster after the steps that are `done`, and why it has no plan. Other steps may have left traces, and a
    /// recovery may have removed the `lost` etcd members.
    fn describe(&self, done: &BTreeSet<usize>, has_traces: bool, lost: &[String]) -> Result<(Continuation, Option<Refusal>), Impossible> {
        let (document, original) = (&self.document, &self.original.migration);
        let reached = verify::reached(original, self.actions(done));
        done.last().map_or(Ok(()), |last| self.is_the_row_of_the_plan(*last, &reached.frame()))?;
        let given_up = changes::given_up(document, original, &reached);
        unsayable(reached.obstacles(&given_up))?;
        // Until it is known better: what a cluster at rest must fulfil is not asked of it. A plan for workers unsettles nothing.
        let may_be_unsettled = original.architecture().reaches_etcd();
        let mut changes = vec![Change::set(UNSETTLED, may_be_unsettled).behind("source")];
        changes.extend(changes::roles(document, original, &reached));
        changes.extend(given_up.iter().flat_map(|name| changes::without_rebuild(document, original, name)));
        changes.extend(self.original.backend.continued(document, original, &reached));
        let mut hooks = DoneHooks::of(self.actions(done));
        changes.extend(hooks.remove_without_machine(document, original, &reached));
        let (_, described) = self.described(&changes)?;
        changes.extend(changes::what_defaults_hide(document, &described, &reached));
        let (_, described) = self.described(&changes)?;
        let comparison = reached.compare(&described);
        unsayable(comparison.obstacles)?;
        if !(comparison.is_unsettled || self.was_unsettled(done) || (has_traces || !lost.is_empty()) && may_be_unsettled) {
            changes.remove(0);
            changes.extend(document.has(UNSETTLED).then(|| Change::remove(UNSETTLED)));
        }
        // A machine that has failed since was running after the step.
        let repaired = reached.repaired().map(|name| Change::remove(format!("/spec/machines/{name}/state"))).collect();
        let (_, then) = self.described(&[changes.clone(), original::states(document, self.plan), repaired].concat())?;
        let first = verify::reached(&then, []).frame();
        unsayable(difference(&first, &reached.frame(), comparison.cordoned.len()).into_iter().collect())?;
        changes::remove_members(&mut changes, &reached, lost);
        let (mut spec, new) = self.described(&changes)?;
        let mut planned = crate::plan::plan(&new);
        if let Some(change) = planned.as_ref().err().and_then(|findings| hooks.remove_without_place(document, &new, findings)) {
            changes.push(change);
            (spec, planned) = self.described(&changes).map(|(spec, new)| (spec, crate::plan::plan(&new)))?;
        }
        let left: BTreeSet<&MachineName> = reached.left(&new).filter(|name| !original.is_failed(name)).collect();
        let clean_up = self.steps(|action| match action.on_local_volume() {
            Some(VolumeAction::DeleteCopy { volume, on }) => reached.has_old_copy(volume, on),
            Some(VolumeAction::Move { .. }) => false,
            None => matches!(action, Action::Host(HostAction::CleanUp { machine }) if left.contains(machine)),
        });
        let hooks = planned.map(|plan| hooks.repeated_in(&plan)).unwrap_or_default();
        let refusal = pipeline::judge(&spec).err();
        Ok((Continuation { spec, cordoned: comparison.cordoned, clean_up, hooks }, refusal))
    }

    /// The text with these changes, and what it means.
    fn described(&self, changes: &[Change]) -> Result<(SourceFile, model::Migration), Impossible> {
        let text = spec::edited(&self.document, &self.file, changes).map_err(Impossible::NotEditable)?;
        let spec = self.file.with_text(text);
        let resolved = spec::read(&spec).and_then(|document| distribution::resolve(&document));
        match resolved {
            Ok((migration, ..)) => Ok((spec, migration)),
            Err(findings) => Err(Impossible::refused(spec, Refusal::Spec(findings))),
        }
    }

    /// What is simulated again must be what the plan says: otherwise it was made for another cluster, or by rules that have changed since.
    fn is_the_row_of_the_plan(&self, last: usize, frame: &Frame) -> Result<(), Impossible> {
        let Some(step) = self.plan.steps.get(last) else { return Ok(()) };
        let same = |now: &[MachineName], said: &[String]| {
            now.iter().map(MachineName::as_str).collect::<BTreeSet<_>>() == said.iter().map(String::as_str).collect()
        };
        if same(&frame.etcd_voters, &step.after.etcd.voters) && same(&frame.api_servers, &step.after.api_servers) {
            return Ok(());
        }
        Err(Impossible::AnotherSpec(format!("the plan was compiled from another spec: after {} other machines would have a role", step.id)))
    }

    /// A cluster that was not settled before is settled by the last step that changes anything but what is cleaned up.
    fn was_unsettled(&self, done: &BTreeSet<usize>) -> bool {
        let is_work = |action: &Option<Action>| {
            action.as_ref().is_some_and(|action| !matches!(action, Action::Host(HostAction::CleanUp { .. }) | Action::RunHook { .. }))
        };
        self.original.migration.unsettled && self.original.actions.iter().skip(done.last().map_or(0, |last| last + 1)).any(is_work)
    }

    fn steps(&self, is_meant: impl Fn(&Action) -> bool) -> Vec<String> {
        let steps = self.plan.steps.iter().zip(&self.original.actions);
        steps.filter(|(_, action)| action.as_ref().is_some_and(&is_meant)).map(|(step, _)| step.id.clone()).collect()
    }
}

fn unsayable(obstacles: Vec<Obstacle>) -> Result<(), Impossible> {
    if obstacles.is_empty() { Ok(()) } else { Err(Impossible::Unsayable(obstacles)) }
}

/// What the new plan would say of its first moment otherwise than the old one of its last.
fn difference(first: &Frame, last: &Frame, cordoned: usize) -> Option<Obstacle> {
    let set = |names: &[MachineName]| names.iter().cloned().collect::<BTreeSet<_>>();
    let candidates = |frame: &Frame| {
        frame.virtual_ip.as_ref().map(|virtual_ip| virtual_ip.candidates.iter().cloned().collect::<BTreeSet<_>>()).unwrap_or_default()
    };
    let there = |frame: &Frame| frame.storage.iter().map(|storage| storage.there.to_vec()).collect::<Vec<_>>();
    let checks = [
        ("the members of etcd", set(&first.etcd_voters) == set(&last.etcd_voters) && first.etcd_started == last.etcd_started),
        ("the API servers", set(&first.api_servers) == set(&last.api_servers)),
        ("the candidates for the virtual IP", candidates(first) == candidates(last)),
        ("the number of schedulable nodes", first.schedulable_nodes == last.schedulable_nodes + cordoned),
        ("the volumes", there(first) == there(last)),
        ("the machines that must not fail", first.fatal_hosts == last.fatal_hosts),
    ];
    checks.into_iter().find(|(_, is_same)| !is_same).map(|(what, _)| Obstacle(format!("a spec would say otherwise than it is: {what}")))
}
