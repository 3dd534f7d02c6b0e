//! What can be known and checked before the first step: the requirements of each machine, and the commands of `run.sh check`.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use serde::{Deserialize, Serialize};

use super::alike::Said;
use super::sections::Section;
use crate::format::{PlanDocument, Requirements, StateDocument, StepDocument, TopologyPair};
use crate::render::requirements::{Needs, Place, Reader, Usage, WORKSTATION};
use crate::render::{RenderError, library};

#[derive(Serialize)]
pub struct Advance {
    pub requirements: Vec<Requirements>,
    checks: Vec<Check>,
}

/// A line of `steps/checks`.
#[derive(Serialize)]
struct Check {
    /// The machine under which the report lists it, or `workstation`.
    subject: String,
    step: String,
    /// Such as `preconditions.2`.
    command: String,
    uses_api: bool,
}

/// The commands of a step in plan.json, without their scripts and texts.
#[derive(Deserialize)]
struct Commands {
    #[serde(default)]
    checks: Vec<Call>,
    preconditions: Vec<Call>,
    run: Vec<Call>,
    verify: Vec<Call>,
    rollback: Vec<Call>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Call {
    on: String,
    #[serde(default)]
    call: Vec<String>,
    #[serde(default)]
    in_advance: bool,
}

struct Gathering<'a> {
    plan: &'a PlanDocument,
    reader: Reader<'a>,
    first_phase: &'a str,
    /// Machines that have failed, are not at their address yet, or that an earlier step has reinstalled or changed with a hook. Today they
    /// show nothing about later steps.
    changed: BTreeSet<String>,
    needs: BTreeMap<String, Needs>,
    checks: Vec<Check>,
    /// Each check is made once, although several steps have it.
    listed: BTreeSet<(String, Vec<String>)>,
}

impl Advance {
    /// # Errors
    /// Only for a bug of ours.
    pub fn of(plan: &PlanDocument, said: &[Said<'_>], sections: &[Section]) -> Result<Self, RenderError> {
        let absent = plan.machines.iter().filter(|(_, machine)| machine.state == StateDocument::Failed || machine.predecessor.is_some());
        let mut all = Gathering {
            plan,
            reader: Reader::new(plan),
            first_phase: said.first().map_or("", |first| &first.outline.phase),
            changed: absent.map(|(name, _)| name.clone()).collect(),
            needs: BTreeMap::new(),
            checks: Vec::new(),
            listed: BTreeSet::new(),
        };
        for section in sections {
            all.add(said.get(section.range()).unwrap_or_default()).ok_or_else(|| RenderError("a step cannot be read again".into()))?;
        }
        Ok(Self { requirements: all.requirements(), checks: all.checks })
    }
}

impl Gathering<'_> {
    /// The steps of a batch have the commands of the first, with their own machine in place of its machine.
    fn add(&mut self, steps: &[Said<'_>]) -> Option<()> {
        let first = steps.first()?;
        let commands: Commands = first.read()?;
        let Commands { checks, preconditions, run, verify, rollback } = &commands;
        for (part, calls) in
            [("preconditions", preconditions), ("checks", checks), ("run", run), ("verify", verify), ("rollback", rollback)]
        {
            for (number, call) in (1..).zip(calls) {
                let is_check = part == "checks" || part == "preconditions" && (call.in_advance || first.outline.phase == self.first_phase);
                let usage = self.reader.read(&call.on, &call.call, is_check);
                for step in steps {
                    let own = |name: &str| own_name(name, first, step);
                    self.add_needs(&usage.needs, own);
                    if is_check {
                        let call = Call { on: own(&call.on), call: call.call.iter().map(|word| own(word)).collect(), ..*call };
                        self.add_check(step.outline, format!("{part}.{number}"), call, &usage);
                    }
                }
            }
        }
        for step in steps {
            match step.outline.verb() {
                "hook.run" => self.changed.extend(run.iter().map(|call| call.on.clone()).filter(|on| on != WORKSTATION)),
                "machine.reinstall" | "machine.change-address" => self.changed.extend(step.outline.objects().next().map(str::to_owned)),
                _ => {}
            }
        }
        Some(())
    }

    fn add_needs(&mut self, needs: &[(Place, Needs)], own: impl Fn(&str) -> String) {
        for (place, needs) in needs {
            let name = match place {
                Place::Named(name) => own(name),
                Place::Listed => LISTED.to_owned(),
            };
            if !self.changed.contains(&name) {
                self.needs.entry(name).or_default().add(needs);
            }
        }
    }

    /// The last machine that a call names, or the first of `NAME ROLE SERVER` (`lib/models.sh`): the server is only the model of a first worker.
    fn subject_of<'c>(&self, call: &'c [String]) -> Option<&'c String> {
        let is_machine = |word: &&String| self.plan.machines.contains_key(*word);
        match call {
            [_, name, role, server, ..]
                if ["control-plane", "worker"].contains(&role.as_str()) && is_machine(&name) && is_machine(&server) =>
            {
                Some(name)
            }
            _ => call.iter().skip(1).rev().find(is_machine),
        }
    }

    fn add_check(&mut self, step: &StepDocument, command: String, Call { on, call, .. }: Call, usage: &Usage) {
        let (is_about_a_list, uses_api) = (usage.needs.iter().any(|(place, _)| *place == Place::Listed), usage.uses_api);
        let subject = if on == WORKSTATION && !is_about_a_list { self.subject_of(&call).unwrap_or(&on) } else { &on }.clone();
        let is_moved = |name: &str| step.settings.contains_key(&library::row_setting(name));
        if step.phase != self.first_phase && library::names_in(&on, &call).any(is_moved) {
            return;
        }
        let is_first = call.is_empty() || self.listed.insert((on, call));
        if step.phase == self.first_phase || is_first && !self.changed.contains(&subject) {
            self.checks.push(Check { subject, step: step.id.clone(), command, uses_api });
        }
    }

    /// Machines with the same requirements share an entry.
    fn requirements(&self) -> Vec<Requirements> {
        let mut groups: IndexMap<(Needs, bool), Vec<String>> = IndexMap::new();
        let with_role = machines_with_a_role(&self.plan.topology);
        let is_used = |name: &String| with_role.contains(name) || self.needs.contains_key(name) || self.changed.contains(name);
        for (name, machine) in self.plan.machines.iter().filter(|(name, machine)| machine.state == StateDocument::Running && is_used(name))
        {
            let mut needs = self.needs.get(name).cloned().unwrap_or_default();
            needs.add_programs_of(self.needs.get(LISTED));
            groups.entry((self.reader.of_machine(name, needs), machine.ssh.user != "root")).or_default().push(name.clone());
        }
        let own = self.needs.get(WORKSTATION).map(|needs| needs.document(vec![WORKSTATION.to_owned()], false, self.plan));
        let others = groups.into_iter().map(|((needs, sudo), machines)| needs.document(machines, sudo, self.plan));
        own.into_iter().chain(others).collect()
    }
}

fn machines_with_a_role(TopologyPair { source, target, temporary }: &TopologyPair) -> BTreeSet<&String> {
    let ends = [source, target].into_iter().flat_map(|end| [&end.control_plane, &end.workers, &end.etcd, &end.virtual_ip]);
    ends.chain(temporary.iter().flat_map(|roles| [&roles.control_plane, &roles.workers, &roles.etcd])).flatten().collect()
}

/// Stands for the machines in the list of a step. It is no possible name of a machine.
const LISTED: &str = "*";

fn own_name(name: &str, first: &Said<'_>, step: &Said<'_>) -> String {
    first.machine().zip(step.machine()).filter(|((first, _), _)| *first == name).map_or(name, |(_, (own, _))| own).to_owned()
}
