//! Gives a plan of a format before 1.9 its `nodes`, its `phases`, and the `impact` of its steps.
//!
//! Reads them from verbs and sentences. That is safe here alone: those of released formats do not change.

use std::collections::{BTreeMap, BTreeSet};

use crate::format::{DataDocument, Disruption, Impact, Pause, PlanDocument, StateDocument, StepDocument, TopologyDocument};
use crate::render::{RenderError, phase_titles};

/// # Errors
/// Only for a bug in our own templates.
pub fn upgrade(plan: &mut PlanDocument) -> Result<(), RenderError> {
    if plan.has_format(9) {
        return Ok(());
    }
    plan.phases = phase_titles(&plan.steps.iter().map(|step| step.phase.as_str()).collect())?;
    plan.nodes = nodes(plan, &plan.topology.source).into_iter().collect();
    let impacts = impacts(plan);
    plan.steps.iter_mut().zip(impacts).for_each(|(step, impact)| step.impact = Some(impact));
    Ok(())
}

fn nodes(plan: &PlanDocument, end: &TopologyDocument) -> BTreeSet<String> {
    let control_planes_are_nodes = plan.cluster.architecture().control_planes_are_nodes();
    end.control_plane.iter().filter(|_| control_planes_are_nodes).chain(&end.workers).cloned().collect()
}

fn impacts(plan: &PlanDocument) -> Vec<Impact> {
    let mut ever = nodes(plan, &plan.topology.target);
    ever.extend(plan.topology.temporary.iter().flat_map(|roles| roles.control_plane.iter().chain(&roles.workers)).cloned());
    let mut risks = BTreeMap::<&String, Vec<Disruption>>::new();
    plan.verdict.accepted_risks.iter().for_each(|risk| risks.entry(&risk.step).or_default().extend(Disruption::of_risk(&risk.risk)));
    let (mut now, mut before, mut controllers_run) = (nodes(plan, &plan.topology.source), &plan.before, true);
    let runs = |name: &String| plan.machines.get(name).is_some_and(|machine| machine.state == StateDocument::Running);
    let usual = plan.steps.last().map_or(0, |last| last.after.etcd.tolerance.min(plan.before.etcd.tolerance));
    let mut impacts = Vec::new();
    for step in &plan.steps {
        let mut impact = Impact { machines: machines(plan, step), ..Impact::NONE };
        impact.disruptions = Disruption::in_row(before.holders().iter().map(String::as_str), &step.after, step.during.as_ref());
        impact.disruptions.extend(risks.remove(&step.id).into_iter().flatten().chain(by_the_tool(plan, step)));
        match (step.verb(), impact.machines.first().cloned()) {
            ("control-plane.add", Some(name)) if now.contains(&name) => impact.disruptions.extend([Disruption::PodsEvicted]),
            ("control-plane.add" | "worker.add" | "cluster.join", Some(name)) if ever.contains(&name) => impact.joins.push(name),
            ("node.remove" | "cluster.leave", Some(name)) => impact.leaves.extend(now.take(&name)),
            ("machine.reinstall", Some(name)) => impact.installs = plan.machines.get(&name).and_then(|machine| machine.target_os.clone()),
            ("control-plane.hand-over", _) => controllers_run = false,
            ("controllers.start", _) => controllers_run = true,
            _ => {}
        }
        now.extend(impact.joins.iter().cloned());
        impact.disruptions.extend(impact.leaves.iter().any(runs).then_some(Disruption::PodsEvicted));
        impact.disruptions.extend((!controllers_run).then_some(Disruption::SchedulingStopped));
        impact.pause = pause(step).max(Pause::by_the_ledger(&step.after, usual, controllers_run));
        impacts.push(impact);
        before = &step.after;
    }
    impacts
}

fn machines(plan: &PlanDocument, step: &StepDocument) -> Vec<String> {
    match step.verb() {
        "hook.run"
        | "packages.import"
        | "network.repoint"
        | "dns.roll"
        | "load-balancer.await"
        | "control-plane.publish"
        | "endpoint.move"
        | "bootstrap.repoint"
        | "inventory.reorder" => Vec::new(),
        "volume.recover" => {
            let own = step.after.storage.iter().filter(|storage| step.objects().next() == Some(&storage.application));
            let volumes = own.flat_map(|storage| &storage.there).filter(|volume| step.objects().nth(1) == Some(&volume.claim));
            volumes.map(|volume| volume.on.clone()).collect()
        }
        _ => step.objects().filter(|name| plan.machines.contains_key(*name)).map(str::to_owned).collect(),
    }
}

fn by_the_tool(plan: &PlanDocument, step: &StepDocument) -> Option<Disruption> {
    match step.verb() {
        "inventory.apply" | "virtual-ip.reconfigure" => Some(Disruption::ApiInterrupted),
        "cluster.join" => step.words.risk.as_ref()?.en.contains("ocboot").then_some(Disruption::NetworkInterrupted),
        "volume.recover" => {
            let application = plan.storage.iter().find(|application| step.objects().next() == Some(&application.name))?;
            (application.data != DataDocument::Replicated).then_some(Disruption::DataDiscarded)
        }
        _ => None,
    }
}

fn pause(step: &StepDocument) -> Pause {
    match &step.words.pause {
        Some(text) if text.en.starts_with("No") => Pause::No,
        Some(text) if text.en.contains("etcd") && text.en.contains("members") => Pause::Degraded,
        Some(_) | None => Pause::Yes,
    }
}
