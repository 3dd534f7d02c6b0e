//! No step and no rollback takes from a machine what one of its roles still needs.
//!
//! For each backend every combination of roles that one machine can have before and after is compiled. Then the plan is read as a person would:
//! what each command removes, stops or overwrites on which machine, held against what that machine needs at that moment. Nothing of what
//! the compiler itself knows about either is used, so that the two can contradict each other.
//!
//! `shell`, `expansion`, `words`, `walk`, `flow` and `library` read commands; `acts`, `outside` and `effects` list what they do; `moments` and
//! `needs` what each machine needs when; `guards` the conditions that make a command harmless; `losses` puts it together.

mod acts;
mod clusters;
mod combinations;
mod declared;
mod effects;
mod expansion;
mod flow;
mod forms;
mod guards;
mod library;
mod losses;
mod moments;
mod needs;
mod outside;
mod planted;
mod reader;
mod settings;
pub mod shell;
mod syntax;
mod walk;
mod words;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use crate::house::with_inventories;
use rayon::prelude::*;
use replank::lower::lower;
use replank::pipeline::{Compiled, Judged, Refusal, compile, judge};
use replank::render::{Input, Tree, render_steps};
use replank::source::SourceFile;
use replank::verify::acceptance::risk_name;
use serde_json::{Value, json};

use clusters::Cluster;
use effects::Known;
use losses::{Loss, Part};

/// The plan of a spec, with every risk accepted that can be; `None` where it is refused all the same.
pub fn planned(spec: &mut Value) -> Option<Compiled> {
    accepting(spec, |source| compile(source, &[]))
}

/// The same without the files of the plan.
pub fn judged(spec: &mut Value) -> Option<Judged> {
    accepting(spec, judge)
}

/// The commands and files of a plan. Its pages are not read here, and would take a third of the time.
fn steps(source: &SourceFile) -> Result<Tree, Refusal> {
    let Judged { migration, plan, ledger, .. } = &judge(source)?;
    let backend = crate::front::base::backend(source.text());
    let input = Input {
        source,
        migration,
        distribution: &backend.document(),
        plan,
        ledger,
        lowered: &lower(migration, &*backend, plan, ledger),
        languages: &[],
    };
    render_steps(&input).map_err(|error| Refusal::Bug(error.0))
}

fn accepting<T>(spec: &mut Value, compile: impl Fn(&SourceFile) -> Result<T, Refusal>) -> Option<T> {
    let mut accepted = BTreeSet::new();
    loop {
        let text = spec.to_string();
        let findings = match compile(&with_inventories("migration.yaml", &text)) {
            Ok(compiled) => return Some(compiled),
            Err(Refusal::Bug(what)) => panic!("{what}\n{text}"),
            Err(Refusal::Spec(_)) => return None,
            Err(Refusal::Unsafe { findings, .. }) => findings,
        };
        let before = accepted.len();
        accepted.extend(findings.iter().filter_map(|finding| Some((risk_name(finding.code)?, finding.step.clone()?))));
        if accepted.len() == before {
            return None;
        }
        spec["spec"]["accept"] = accepted.iter().map(|(risk, step)| json!({"risk": risk, "at": step, "reason": "a test asks"})).collect();
    }
}

/// The plan of one cluster and one combination, by their names.
pub fn plan(cluster: &str, combination: &str) -> Tree {
    planned(&mut spec_of(cluster, combination)).expect("a plan").tree
}

fn spec_of(cluster: &str, combination: &str) -> Value {
    let cluster = clusters::all().into_iter().find(|known| known.name == cluster).expect("a cluster of this name");
    combinations::of(&cluster).into_iter().find(|known| known.name == combination).expect("a combination of this name").spec
}

/// So many combinations are named for each kind of loss.
const SHOWN: usize = 9;

/// Losses of one kind: the first of them, all things that are lost, and where.
struct Kind {
    first: Loss,
    things: BTreeSet<String>,
    combinations: BTreeSet<String>,
}

impl Kind {
    fn told(&self, cluster: &Cluster, plans: usize) -> String {
        let Loss { step, part, on, command, role, when, .. } = &self.first;
        let part = match part {
            Part::Run => "`run` of",
            Part::Verify => "`verify` of",
            Part::Rollback => "the rollback of",
            Part::Advice => "by hand, as the runbook tells people in",
        };
        let things: Vec<&str> = self.things.iter().map(String::as_str).collect();
        let few: Vec<&str> = self.combinations.iter().take(SHOWN).map(String::as_str).collect();
        let more = if self.combinations.len() > SHOWN { "; …" } else { "" };
        format!(
            "{}, {part} {step}, on {on}:\n    {command}\n  takes away {}.\n  {}\n  In {} of {plans} plans, by what x is before → after: {}{more}\n",
            cluster.name,
            things.join(", "),
            when.told(on, role.called()),
            self.combinations.len(),
            few.join("; "),
        )
    }
}

/// How many combinations have a plan, and what these plans take away.
fn tried(cluster: &Cluster) -> (usize, String) {
    let known = Known::default();
    let found: Vec<(String, Vec<Loss>)> = combinations::of(cluster)
        .into_par_iter()
        .filter_map(|mut combination| {
            let tree = accepting(&mut combination.spec, steps)?;
            Some((combination.name, losses::of(&tree.document().unwrap(), &tree, &known)))
        })
        .collect();
    let mut kinds: BTreeMap<_, Kind> = BTreeMap::new();
    for (combination, losses) in &found {
        for loss in losses {
            let phase = loss.step.split('/').next().unwrap_or_default();
            let program = loss.command.split(' ').next().unwrap_or_default();
            let kind = kinds.entry((phase, loss.part, program, loss.role, loss.when));
            let kind = kind.or_insert_with(|| Kind { first: loss.clone(), things: BTreeSet::new(), combinations: BTreeSet::new() });
            kind.things.insert(loss.thing.clone());
            kind.combinations.insert(combination.clone());
        }
    }
    let told = kinds.values().map(|kind| kind.told(cluster, found.len())).collect::<Vec<_>>().join("\n");
    (found.len(), told)
}

#[test]
fn no_step_and_no_rollback_takes_what_a_role_still_needs() {
    let (mut report, mut kinds, mut refused) = (String::new(), 0, Vec::new());
    for cluster in clusters::all() {
        let (plans, told) = tried(&cluster);
        if plans < cluster.plans {
            refused.push(format!("{}: {plans} combinations have a plan, and at least {} are expected", cluster.name, cluster.plans));
        }
        if !told.is_empty() {
            kinds += told.split("\n\n").count();
            writeln!(report, "{told}").unwrap();
        }
    }
    let guards: String = guards::GUARDS.iter().map(|guard| format!("  * {}\n", guard.sentence)).collect();
    assert!(
        kinds == 0,
        "{kinds} kinds of commands take from a machine what one of its roles needs at that moment.\n\n{report}\
         Mend the command or its order, or refuse the spec. A condition in the same command makes it harmless only if it establishes \
         one of these (compiler/tests/removals/guards.rs):\n{guards}"
    );
    assert!(refused.is_empty(), "what is refused is not tested: {refused:#?}");
}

/// The examples have every step that a backend has.
#[test]
fn what_commands_take_away_is_declared() {
    let mut missing = BTreeSet::new();
    for (name, text) in crate::house::files("examples").iter().filter(|(name, _)| name.ends_with("/migration.yaml")) {
        let compiled = compile(&with_inventories("migration.yaml", text), &[]).unwrap();
        let taken = losses::taken(&compiled.tree.document().unwrap(), &compiled.tree, &Known::default());
        assert!(!taken.is_empty(), "{name} takes nothing away");
        missing.extend(
            declared::missing(&compiled, &*crate::front::base::backend(text), &taken)
                .into_iter()
                .map(|missing| format!("{name}: {missing}")),
        );
    }
    assert!(missing.is_empty(), "say it in `footprint.rs` of the backend: {missing:#?}");
}
