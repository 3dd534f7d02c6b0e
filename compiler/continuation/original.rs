//! The plan that was carried out, as actions: `plan.json` names its steps, and the spec from which it was compiled leads to the same ones.
//!
//! Who stands before a dead machine has often begun to edit the spec. A target, and what failed, are put back as the plan has them; whatever
//! else was changed shows when a step is not found again. Does not know what a step does.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::distribution::{self, Backend};
use crate::format::{PlanDocument, StateDocument, TopologyDocument};
use crate::ir::{Action, Step};
use crate::model::Migration;
use crate::plan;
use crate::render::digest;
use crate::source::SourceFile;
use crate::spec::{self, Change, Document};

/// The migration that the plan was made for, and the actions of its steps; none for a step of the team's own that is in the spec no more.
pub struct Original {
    pub migration: Migration,
    pub backend: Box<dyn Backend>,
    pub actions: Vec<Option<Action>>,
}

/// Why the spec is not the one of the plan.
pub struct Stranger(pub String);

/// Reads the plan's steps up to `last` again.
pub fn read(file: &SourceFile, document: &Document, plan: &PlanDocument, last: usize) -> Result<Original, Stranger> {
    let is_same = plan.spec_digest == format!("sha256:{}", digest::of_text(file.text()));
    let restored = if is_same { None } else { Some(restored(file, document, plan)?) };
    let document = restored.as_ref().unwrap_or(document);
    let (migration, backend, _) =
        distribution::resolve(document).map_err(|_| Stranger(different(plan, "with the target of the plan it is not valid")))?;
    let planned = plan::plan(&migration).map_err(|_| Stranger(different(plan, "its hooks do not fit the steps of the plan")))?;
    let known: BTreeMap<&str, &Step> = planned.steps.iter().map(|step| (step.id.as_str(), step)).collect();
    let mut actions = Vec::with_capacity(plan.steps.len());
    for (index, step) in plan.steps.iter().enumerate() {
        let found = known.get(step.id.as_str()).filter(|found| found.action.to_string() == step.action);
        let is_hook = step.action.starts_with("hook.run(");
        if found.is_none() && !is_hook && index <= last {
            return Err(Stranger(different(plan, &format!("it does not lead to the step {}", step.id))));
        }
        actions.push(found.map(|found| found.action.clone()));
    }
    Ok(Original { migration, backend, actions })
}

fn different(plan: &PlanDocument, what: &str) -> String {
    let (version, here) = (plan.generator.version.as_str(), env!("CARGO_PKG_VERSION"));
    let other = if version == here { String::new() } else { format!(" (the plan was written by replank {version}, this is {here})") };
    format!("the plan was compiled from another spec: {what}{other}")
}

/// The spec with the target of the plan, and with the machines that had failed then.
fn restored(file: &SourceFile, document: &Document, plan: &PlanDocument) -> Result<Document, Stranger> {
    let mut changes = lists(document, "target", &plan.topology.target);
    if document.has("/spec/target/joinAddress") && plan.topology.target.api != "ownProxy" {
        changes.push(Change::set("/spec/target/joinAddress", plan.topology.target.api.as_str()));
    }
    changes.extend(states(document, plan));
    let text = spec::edited(document, file, &changes).map_err(|_| Stranger(different(plan, "its target cannot be compared")))?;
    spec::read(&file.with_text(text)).map_err(|_| Stranger(different(plan, "with the target of the plan it is not valid")))
}

/// What makes exactly those machines failed that had failed when the plan was made.
pub fn states(document: &Document, plan: &PlanDocument) -> Vec<Change> {
    let change = |(name, state): (&String, StateDocument)| {
        let pointer = format!("/spec/machines/{name}/state");
        match (state, document.has(&pointer)) {
            (StateDocument::Running, true) => Some(Change::remove(pointer)),
            (StateDocument::Failed, _) => Some(Change::set(pointer, "failed")),
            (StateDocument::Running, false) => None,
        }
    };
    let declared = plan.machines.iter().filter(|(name, _)| document.has(&format!("/spec/machines/{name}")));
    declared.map(|(name, machine)| (name, machine.state)).filter_map(change).collect()
}

/// The lists of one end. What is not written and empty stays so.
fn lists(document: &Document, end: &str, topology: &TopologyDocument) -> Vec<Change> {
    let is_embedded =
        document.migration.spec.cluster.distribution.k3s.as_ref().is_some_and(|k3s| k3s.datastore != spec::v1alpha1::Datastore::External);
    let lists = [
        ("controlPlane", &topology.control_plane),
        ("workers", &topology.workers),
        ("etcd", &topology.etcd),
        ("virtualIp", &topology.virtual_ip),
    ];
    let is_needed = |(key, names): &(&str, &Vec<String>)| {
        document.has(&format!("/spec/{end}/{key}")) || !(names.is_empty() || is_embedded && *key == "etcd")
    };
    let change = |(key, names): (&str, &Vec<String>)| Change::set(format!("/spec/{end}/{key}"), Value::from(names.clone()));
    lists.into_iter().filter(is_needed).map(change).collect()
}
