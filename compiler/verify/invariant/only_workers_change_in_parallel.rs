//! A wave has only steps of workers, as many workers as the policy allows, and one zone. Its removals come first, so that the other
//! invariants see the cluster without all of its workers.

use std::collections::BTreeSet;

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, HostAction, NodeAction, Share, Step, Wave};
use crate::model::{MachineName, Migration};
use crate::verify::scene::{Report, Whole, listed};

pub fn check(whole: &Whole<'_>, report: &mut Report) {
    let (mut index, mut last) = (0, 0);
    for steps in whole.plan.steps.chunk_by(Step::shares_wave_with) {
        if let Some((first, wave)) = steps.first().and_then(|first| Some((first, first.wave()?))) {
            let interrupted = (wave.number <= last).then(|| "consecutive steps, found another step between them".to_owned());
            if let Some(fault) = interrupted.or_else(|| fault(whole.migration, wave, steps)) {
                let finding = Diagnostic::new(Code::V506, first.because.span, format!("in wave {}, expected {fault}", wave.number));
                report.at_index(index, wave.number.to_string(), finding.at_step(first.id.as_str()));
            }
            last = wave.number;
        }
        index += steps.len();
    }
}

fn fault(migration: &Migration, wave: &Wave, steps: &[Step]) -> Option<String> {
    if let Some(step) = steps.iter().find(|step| !is_step_of_a_worker(migration, wave, step)) {
        return Some(format!("only steps of its workers, found {}", step.id));
    }
    if let Some(step) = steps.iter().skip_while(|step| removes(step)).find(|step| removes(step)) {
        return Some(format!("all removals before the other steps, found {} later", step.id));
    }
    if let Some(step) = outside_its_operation(migration, steps) {
        return Some(format!("one operation for its removals and one for its joins, with an installer only; found {} otherwise", step.id));
    }
    let takes_away = steps.iter().any(|step| step.action.is_destructive());
    let most = if takes_away { migration.policy.max_unavailable } else { migration.policy.max_surge };
    if wave.workers.len() > most {
        return Some(format!("at most {most} workers, found {}", wave.workers.len()));
    }
    let zones: BTreeSet<_> = wave.workers.iter().filter_map(|name| migration.machines.get(name)).map(|machine| &machine.zone).collect();
    (zones.len() > 1).then(|| format!("workers of one zone, found {}", listed(&wave.workers)))
}

/// The simulation applies each action at its own step. That is right for an operation only if exactly its steps follow it.
fn outside_its_operation<'a>(migration: &Migration, steps: &'a [Step]) -> Option<&'a Step> {
    let has_operations = migration.architecture().has_inventory();
    steps.chunk_by(|_, next| matches!(next.share(), Share::DoneBy(_))).find_map(|steps| {
        let (first, others) = steps.split_first()?;
        let is_right = match first.share() {
            Share::Own => others.is_empty() && !(has_operations && first.membership_change().is_some()),
            Share::All(actions) => {
                let follows = |step: &Step| *step.share() == Share::DoneBy(first.id.clone()) && removes(step) == removes(first);
                has_operations && others.iter().all(follows) && actions.iter().map(Some).eq(steps.iter().map(Step::membership_change))
            }
            Share::DoneBy(_) => false,
        };
        (!is_right).then_some(first)
    })
}

fn removes(step: &Step) -> bool {
    matches!(step.action, Action::Node(NodeAction::Remove { .. } | NodeAction::Leave { .. }))
}

fn is_step_of_a_worker(migration: &Migration, wave: &Wave, step: &Step) -> bool {
    let is_allowed = removes(step)
        || matches!(
            step.action,
            Action::Node(NodeAction::AddWorker { .. } | NodeAction::Join { .. })
                | Action::Host(
                    HostAction::PrepareMachine { .. }
                        | HostAction::CleanUp { .. }
                        | HostAction::Reinstall { .. }
                        | HostAction::ChangeAddress { .. }
                        | HostAction::TakeOverAddress { .. }
                )
        );
    let Some((place, machine)) = step.in_wave.as_ref().zip(step.action.machine()) else { return false };
    let is_own = *machine == place.worker || migration.successor(&place.worker) == Some(machine);
    is_allowed && is_own && wave.workers.contains(&place.worker) && !serves(migration, machine)
}

fn serves(migration: &Migration, machine: &MachineName) -> bool {
    let (source, target) = (&migration.source, &migration.target);
    let serves_today = source.is_control_plane(machine) || source.is_etcd_member(machine) || source.is_virtual_ip_candidate(machine);
    serves_today
        || migration.becomes_control_plane(machine)
        || migration.becomes_etcd_member(machine)
        || target.is_virtual_ip_candidate(machine)
}
