//! Cluster × endpoint × one or two moves: how many ordinary migrations get a plan, and why the others do not.
//!
//! Every risk that replank offers to accept is accepted, and the spare machine that it asks for is added.

mod clusters;
mod moves;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use rayon::prelude::*;
use replank::diag::{Findings, Severity};
use replank::pipeline::{Refusal, judge};
use replank::source::{Neighbors, SourceFile};
use replank::verify::acceptance::risk_name;
use serde_json::{Value, json};

use clusters::{Cluster, Kind};
use moves::{Editor, Move};

#[derive(Debug)]
struct Case {
    cluster: Cluster,
    moves: Vec<Move>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    Plan,
    /// The spec is refused, with these codes.
    Unsupported(String),
    /// The verifier refuses the plan of the planner, for a reason that cannot be accepted.
    Unsafe(String),
}

fn cases() -> Vec<Case> {
    let moves = moves::all();
    let pairs = moves.iter().enumerate().flat_map(|(index, first)| moves[index + 1..].iter().map(|second| vec![*first, *second]));
    let lists: Vec<Vec<Move>> = moves.iter().map(|only| vec![*only]).chain(pairs).collect();
    let all = clusters::all().into_iter().flat_map(|cluster| lists.iter().map(move |moves| Case { cluster, moves: moves.clone() }));
    all.filter(|case| case.editor().is_some()).collect()
}

fn codes(findings: &Findings) -> String {
    let errors = findings.iter().filter(|finding| finding.severity() == Severity::Error && risk_name(finding.code).is_none());
    Vec::from_iter(errors.map(|finding| finding.code.name()).collect::<BTreeSet<_>>()).join(" ")
}

impl Case {
    fn editor(&self) -> Option<Editor> {
        let mut editor = Editor::new(self.cluster);
        self.moves.iter().try_for_each(|change| editor.apply(*change))?;
        Some(editor)
    }

    fn file(&self, spec: &Value) -> SourceFile {
        let document = json!({"apiVersion": "replank/v1", "kind": "Migration", "metadata": {"name": "matrix"}, "spec": spec});
        let inventory = self.cluster.inventory();
        let read = move |path: &str| if path == "hosts.ini" { Ok(inventory.clone().into_bytes()) } else { Err(format!("no file {path}")) };
        SourceFile::new("migration.yaml", document.to_string()).with_neighbors(Neighbors::new(read))
    }

    /// The outcome, and the spec that has it.
    fn run(&self) -> (Outcome, SourceFile) {
        self.run_edited(self.editor().unwrap())
    }

    /// The same with a local volume on every running node.
    fn run_with_volumes(&self) -> (Outcome, SourceFile) {
        let mut editor = self.editor().unwrap();
        let nodes =
            ["controlPlane", "workers"].into_iter().flat_map(|role| editor.spec["source"][role].as_array().cloned().unwrap_or_default());
        for name in nodes.map(|name| name.as_str().unwrap().to_owned()).collect::<Vec<_>>() {
            if editor.spec["machines"][&name]["state"] != "failed" {
                editor.spec["localVolumes"][format!("of-{name}")] = json!({"namespace": "shop", "claims": [name], "on": name});
            }
        }
        self.run_edited(editor)
    }

    fn run_edited(&self, mut editor: Editor) -> (Outcome, SourceFile) {
        let mut accepted = BTreeSet::new();
        loop {
            let file = self.file(&editor.spec);
            match judge(&file) {
                Ok(_) => return (Outcome::Plan, file),
                Err(Refusal::Bug(what)) => panic!("{what}\n{}", file.text()),
                Err(Refusal::Spec(findings)) if codes(&findings) == "M126" && editor.spec.get("temporary").is_none() => editor.add_spare(),
                Err(Refusal::Spec(findings)) => return (Outcome::Unsupported(codes(&findings)), file),
                Err(Refusal::Unsafe { findings, .. }) => {
                    let before = accepted.len();
                    accepted.extend(findings.iter().filter_map(|finding| Some((risk_name(finding.code)?, finding.step.clone()?))));
                    if accepted.len() == before || !codes(&findings).is_empty() {
                        return (Outcome::Unsafe(codes(&findings)), file);
                    }
                    editor.spec["accept"] = accepted.iter().map(|(risk, at)| json!({"risk": risk, "at": at, "reason": "a test"})).collect();
                }
            }
        }
    }
}

/// The verifier accepts every plan of the planner. The only refusal is that of a virtual IP in front of SQLite, and its advice ends in a plan.
fn assert_has_a_way(case: &Case, outcome: &Outcome, file: &SourceFile) {
    if *outcome == Outcome::Plan {
        return;
    }
    assert_eq!(*outcome, Outcome::Unsupported("M222".to_owned()), "{case:?}\n{}", file.text());
    let moves = [Move::AddTwoControlPlanes].into_iter().chain(case.moves.iter().copied()).collect();
    assert_eq!(Case { cluster: case.cluster, moves }.run().0, Outcome::Plan, "with more servers, as M222 advises: {case:?}");
}

/// The number of cases for each kind of cluster and outcome. `REPLANK_MATRIX_SPECS` names a folder for the spec of every case.
fn table(cases: &[Case]) -> String {
    let results: Vec<_> = cases.par_iter().map(Case::run).collect();
    let mut counts: BTreeMap<(Kind, &Outcome), usize> = BTreeMap::new();
    for (index, (case, (outcome, file))) in cases.iter().zip(&results).enumerate() {
        *counts.entry((case.cluster.kind, outcome)).or_default() += 1;
        if let Ok(folder) = std::env::var("REPLANK_MATRIX_SPECS") {
            std::fs::write(format!("{folder}/{index}.yaml"), format!("# {outcome:?} {case:?}\n{}\n", file.text())).unwrap();
        }
    }
    cases.iter().zip(&results).for_each(|(case, (outcome, file))| assert_has_a_way(case, outcome, file));
    let plans = results.iter().filter(|(outcome, _)| *outcome == Outcome::Plan).count();
    let mut text = format!("{plans} plans for {} specs\n", cases.len());
    counts.iter().for_each(|((kind, outcome), count)| writeln!(text, "{count:5} {kind:?} {outcome:?}").unwrap());
    text
}

pub fn assert_snapshot(name: &str, table: &str) {
    insta::with_settings!({ snapshot_path => "../../../snapshots/matrix", prepend_module_to_snapshot => false, omit_expression => true }, {
        insta::assert_snapshot!(name, table);
    });
}

/// All single moves, and every 23rd pair.
#[test]
fn a_sample_has_its_outcomes() {
    let sample: Vec<Case> =
        cases().into_iter().zip(0..).filter(|(case, index)| case.moves.len() == 1 || index % 23 == 0).map(|(case, _)| case).collect();
    assert_snapshot("sample", &table(&sample));
}

#[test]
fn local_volumes_move_in_every_plan_of_a_sample() {
    let cases = cases();
    cases.par_iter().enumerate().filter(|(index, case)| case.moves.len() == 1 || index % 23 == 1).for_each(|(_, case)| {
        let (outcome, file) = case.run_with_volumes();
        assert_has_a_way(case, &outcome, &file);
    });
}

#[test]
#[ignore = "a minute: ./test release"]
fn all_cases_have_their_outcomes() {
    assert_snapshot("all", &table(&cases()));
}

/// The steps of every plan for one move can be rendered, and `replank continue` prints a true spec after each, or a reason.
#[test]
#[ignore = "several minutes: ./test release"]
fn single_moves_compile_and_can_be_continued() {
    let is_single = |case: &&Case| case.moves.len() == 1 && case.cluster.kind != Kind::Kubespray;
    cases().iter().filter(is_single).collect::<Vec<_>>().par_iter().for_each(|case| {
        if let (Outcome::Plan, file) = case.run() {
            let spec = crate::moves::Spec(serde_json::from_str(file.text()).unwrap());
            crate::moves::assert_can_be_continued(&spec.text());
        }
    });
}

/// A value that is empty in a template drops out of its call, and the later arguments take its place.
#[test]
#[ignore = "a minute: ./test release"]
fn every_call_of_a_single_move_has_the_arguments_of_its_function() {
    let singles: Vec<Case> = cases().into_iter().filter(|case| case.moves.len() == 1).collect();
    let plans = singles.par_iter().filter_map(|case| replank::pipeline::compile(&case.run().1, &[]).ok());
    let short: BTreeSet<String> = plans.flat_map_iter(|plan| crate::library::short_calls(&plan.tree.document().unwrap())).collect();
    assert!(short.is_empty(), "{short:#?}");
}
