//! The steps of the old plan that are in progress: whether the new spec counts them as done, and what the operator does about them first.

use std::collections::BTreeSet;

use super::progress::{Position, Progress};
use crate::format::StepDocument;
use crate::ir::{Action, CutoverAction, EndpointAction, EtcdAction, HostAction, NodeAction};
use crate::model::{MachineName, Migration};
use crate::verify::Obstacle;

/// The steps of a plan, with their actions. A hook that the spec no longer has has none.
pub(super) type Steps<'s> = [(&'s StepDocument, Option<&'s Action>)];

#[derive(Debug, Default)]
pub(super) struct Settlement {
    /// The steps that the new spec counts as done.
    pub done: BTreeSet<usize>,
    /// Those that the operator rolls back before the new plan begins.
    pub roll_back: Vec<usize>,
    /// Those of `done` that the operator runs before that.
    pub finish: Vec<usize>,
    /// Joins without a rollback, which do not count as done.
    pub partial_joins: Vec<usize>,
    /// By a step that does not count as done.
    pub cordoned: Vec<MachineName>,
    /// Whether such a step has changed anything.
    pub has_traces: bool,
}

/// What the operator has reported about the machines since the plan was compiled.
pub(super) struct Fates<'f> {
    pub has_failed: &'f dyn Fn(&MachineName) -> bool,
    /// Whether the new target lacks the machine.
    pub leaves: &'f dyn Fn(&MachineName) -> bool,
}

pub(super) fn settle(steps: &Steps<'_>, progress: &Progress, migration: &Migration, fates: &Fates<'_>) -> Result<Settlement, Obstacle> {
    let mut settlement = Settlement { done: progress.done.clone(), ..Settlement::default() };
    for (&index, &position) in &progress.begun {
        let Some((step, Some(action))) = steps.get(index) else { continue };
        let is_member = action.machine().is_some_and(|machine| progress.kept.iter().any(|name| name == machine.as_str()));
        match position {
            Position::Preconditions => {}
            // The new plan repeats the removal of a machine that had failed before.
            Position::Run(_) | Position::Unknown if removed_machine(action).is_some_and(|machine| migration.is_failed(machine)) => {}
            Position::Run(_) | Position::Unknown if migration.in_place().is_some() && action.readdressed().is_some() => {
                let id = &step.id;
                return Err(Obstacle(format!("{id} has changed addresses in part: run it again, or roll it back with `run.sh back {id}`")));
            }
            Position::Verification => drop(settlement.done.insert(index)),
            Position::Run(_) | Position::Unknown if is_member && adds_a_member(action) => drop(settlement.done.insert(index)),
            Position::Run(_) | Position::Unknown => settlement.add_partial(index, step, action, position, fates)?,
        }
    }
    settlement.finish_changes_of_machines(steps, migration, fates);
    settlement.leave_cut_over(steps, migration, fates);
    Ok(settlement)
}

impl Settlement {
    fn add_partial(
        &mut self,
        index: usize,
        step: &StepDocument,
        action: &Action,
        position: Position,
        fates: &Fates<'_>,
    ) -> Result<(), Obstacle> {
        let machines = action.machines();
        self.has_traces = true;
        if !machines.is_empty() && machines.iter().all(|name| (fates.has_failed)(name)) {
            // The new plan removes a failed machine whether it has its roles or not.
            self.done.extend(adds_a_role(action).then_some(index));
        } else if !step.rollback.is_empty() && changed_machine(action).is_none() {
            self.roll_back.push(index);
        } else if adds_a_role(action) {
            self.partial_joins.push(index);
        } else if let Some(machine) = removed_machine(action) {
            let calls =
                |name: &str| step.run.iter().position(|command| command.call.iter().flatten().next().is_some_and(|first| first == name));
            // Up to these commands, the machine has all its roles.
            if calls("node_drain").or_else(|| calls("etcd_move_leader")).is_none_or(|last| position > Position::Run(last)) {
                return Err(half_removed(step, machine, position));
            }
        }
        if let Action::Node(NodeAction::Leave { machine, cordoned, .. } | NodeAction::Remove { machine, cordoned }) = action {
            self.cordoned.extend(cordoned.iter().chain([machine]).cloned());
        }
        Ok(())
    }

    /// No spec describes a cluster of binaries inside its cut-over. After a failure, the operator finishes the cut-over or rolls it
    /// back: in the direction that does not need the failed machine, and forward if both or neither do.
    fn leave_cut_over(&mut self, steps: &Steps<'_>, migration: &Migration, fates: &Fates<'_>) {
        let action = |index: usize| match steps.get(index) {
            Some((_, Some(Action::Cutover(action)))) => Some(action),
            Some(_) | None => None,
        };
        let find = |is_wanted: fn(&CutoverAction) -> bool| (0..steps.len()).rfind(|index| action(*index).is_some_and(is_wanted));
        let first = find(|action| matches!(action, CutoverAction::InstallControlPlane { .. }));
        let last = find(|action| matches!(action, CutoverAction::StartControllers { .. } | CutoverAction::RollDns { .. }));
        let (Some(first), Some(last)) = (first, last) else { return };
        if !self.done.contains(&first) || self.done.contains(&last) || !migration.machines.keys().any(fates.has_failed) {
            return;
        }
        let (done, rest): (Vec<usize>, Vec<usize>) = (first..=last).partition(|index| self.done.contains(index));
        let has_failed = |index: &usize| action(*index).is_some_and(|action| changed_by(action).into_iter().any(fates.has_failed));
        let is_handed_over = done.iter().any(|index| matches!(action(*index), Some(CutoverAction::HandOverControlPlane { .. })));
        if is_handed_over && !has_failed(&first) && (!rest.iter().any(has_failed) || done.iter().any(has_failed)) {
            self.roll_back.retain(|index| !rest.contains(index));
            self.done.extend(&rest);
            self.finish.extend(rest);
        } else {
            self.done.retain(|index| !done.contains(index));
            // The rollback of an installation on a machine that has failed changes nothing that the cluster uses.
            self.roll_back.extend(done.into_iter().rev().filter(|index| *index != first || !has_failed(index)));
        }
    }

    /// A machine that has left to join again is like a new one when it is cleaned up or reinstalled, and has its address.
    fn finish_changes_of_machines(&mut self, steps: &Steps<'_>, migration: &Migration, fates: &Fates<'_>) {
        let (mut left, mut waiting) = (BTreeSet::new(), BTreeSet::new());
        for (action, index) in steps.iter().zip(0..).filter_map(|((_, action), index)| Some(((*action)?, index))) {
            if let Some(machine) = removed_machine(action) {
                if self.done.contains(&index) {
                    left.insert(machine)
                } else {
                    waiting.insert(machine)
                };
            }
            if let Some(machine) = action.machine().filter(|_| adds_a_role(action)) {
                left.remove(migration.predecessor(machine).unwrap_or(machine));
            }
            let Some(machine) = changed_machine(action).filter(|_| !self.done.contains(&index)) else { continue };
            let old = migration.predecessor(machine).unwrap_or(machine);
            let returning = migration.successor(old).or(migration.rejoins(old).then_some(old));
            if returning.is_some_and(|name| !(fates.leaves)(name)) && left.contains(old) && !waiting.contains(old) {
                self.done.insert(index);
                self.finish.push(index);
            }
        }
    }
}

fn changed_by(action: &CutoverAction) -> Vec<&MachineName> {
    match action {
        CutoverAction::InstallControlPlane { machine, .. } | CutoverAction::StartControllers { machine } => vec![machine],
        CutoverAction::HandOverControlPlane { from, to, .. } => vec![from, to],
        CutoverAction::RepointNodes { nodes, .. } => nodes.iter().collect(),
        CutoverAction::RollDns { .. } => Vec::new(),
    }
}

fn adds_a_member(action: &Action) -> bool {
    matches!(action, Action::Node(NodeAction::Join { .. }) | Action::Etcd(EtcdAction::AddMember { .. }))
}

fn adds_a_role(action: &Action) -> bool {
    matches!(
        action,
        Action::Node(NodeAction::Join { .. } | NodeAction::AddControlPlane { .. } | NodeAction::AddWorker { .. })
            | Action::Etcd(EtcdAction::AddMember { .. })
            | Action::Endpoint(EndpointAction::StartVirtualIp { .. })
    )
}

fn removed_machine(action: &Action) -> Option<&MachineName> {
    let removes = matches!(
        action,
        Action::Node(NodeAction::Leave { .. } | NodeAction::Remove { .. } | NodeAction::DemoteControlPlane { .. })
            | Action::Etcd(EtcdAction::RemoveMember { .. })
    );
    action.machine().filter(|_| removes)
}

/// Of an action on a machine that is out of the cluster.
fn changed_machine(action: &Action) -> Option<&MachineName> {
    let Action::Host(host) = action else { return action.on_local_volume().and(action.machine()) };
    match host {
        HostAction::CleanUp { machine }
        | HostAction::Reinstall { machine, .. }
        | HostAction::ChangeAddress { machine }
        | HostAction::TakeOverAddress { machine } => Some(machine),
        HostAction::PrepareWorkstation
        | HostAction::PrepareMachine { .. }
        | HostAction::BackUpEtcd { .. }
        | HostAction::BackUpControlPlane { .. }
        | HostAction::RepointWorkstation { .. } => None,
    }
}

fn half_removed(step: &StepDocument, machine: &MachineName, position: Position) -> Obstacle {
    let first = if let Position::Run(index) = position { index + 1 } else { 1 };
    let id = &step.id;
    Obstacle(format!(
        "{id} has removed {machine} in part, and has no rollback: run it again. If it needs a failed machine, add `--failed {machine}`; \
         if etcd would then have no quorum, run its commands from run.{first} on by hand (`run.sh show {id}`), and give `--after {id}`"
    ))
}
