//! Every example, step and machine: the machine fails after the step, or inside the next one, and a spare takes its place.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::net::{IpAddr, Ipv4Addr};

use rayon::prelude::*;
use replank::continuation::{Impossible, Interrupted, NotResumed, Progress, Resumption};
use replank::diag::{Diagnostic, Findings, Severity};
use replank::import::{Edit, NewMachine};
use replank::pipeline::{self, Refusal};
use replank::verify::acceptance::risk_name;

use super::Example;
use super::record::Record;

/// In the network of the machine that has failed.
fn spare(example: &Example, machine: &str) -> NewMachine {
    let [a, b, c, _] = example.plan.machines[machine].address.parse::<Ipv4Addr>().unwrap().octets();
    NewMachine { name: "spare".to_owned(), address: IpAddr::from([a, b, c, 250]) }
}

/// Follows the advice of a refusal that names an option.
fn resume(example: &Example, interrupted: &Interrupted<'_>, progress: &Progress, machine: &str) -> Result<Resumption, NotResumed> {
    let edits = [Edit::Fail(machine.to_owned()), Edit::Replace { old: machine.to_owned(), new: spare(example, machine) }];
    let mut edits = edits.to_vec();
    loop {
        assert!(edits.len() < 9, "the advice leads in a circle: {edits:?}");
        match interrupted.resume(progress, &edits) {
            // It leaves anyway, or the plan adds no node.
            Err(NotResumed::Edit(_)) => drop(edits.remove(1)),
            Err(NotResumed::Impossible(Impossible::Unsayable(obstacles))) if obstacles[0].0.contains("add `--failed ") => {
                edits.push(Edit::Fail(obstacles[0].0.split("--failed ").nth(1).unwrap().split('`').next().unwrap().to_owned()));
            }
            other => return other,
        }
    }
}

/// The new plan has the machine as a failed one or not at all, and ends without it.
fn assert_is_left_out(resumption: &Resumption, machine: &str) {
    let Ok(judged) = pipeline::judge(&resumption.continuation.spec) else { return assert!(resumption.risks.is_some()) };
    let name = replank::model::MachineName::parse(machine).unwrap();
    let migration = &judged.migration;
    assert!(!migration.target.has_role(&name) && migration.is_failed(&name) == migration.source.has_role(&name));
}

fn errors(findings: &Findings) -> impl Iterator<Item = &Diagnostic> {
    findings.iter().filter(|finding| finding.severity() == Severity::Error && risk_name(finding.code).is_none())
}

fn first_error(findings: &Findings) -> &'static str {
    errors(findings).next().unwrap().code.name()
}

fn outcome(result: &Result<Resumption, NotResumed>, machine: &str) -> String {
    match result {
        Ok(resumption) => {
            assert_is_left_out(resumption, machine);
            if resumption.risks.is_some() { "a plan with a risk to accept" } else { "a plan" }.to_owned()
        }

        Err(NotResumed::Impossible(Impossible::Unsayable(_))) => "C101".to_owned(),
        Err(NotResumed::Impossible(Impossible::Refused(refused))) => {
            let (Refusal::Spec(findings) | Refusal::Unsafe { findings, .. }) = &refused.refusal else { panic!("{refused:?}") };
            first_error(findings).to_owned()
        }
        Err(NotResumed::Draft(_, findings)) => format!("a draft with {}", first_error(findings)),
        Err(other) => panic!("{other:?}"),
    }
}

/// `REPLANK_FAILURES` prints the cases without a plan.
fn table(every: usize) -> String {
    let mut text = String::new();
    // For a checkout of kubespray, the inventory changes with the steps: see `kubespray::continuation`.
    for example in Example::all().into_iter().filter(|example| !example.name.starts_with("kubespray")) {
        let plan = &example.plan;
        let interrupted = Interrupted::read(&example.spec, plan, plan.steps.len() - 1).ok().unwrap();
        let running = || plan.machines.iter().filter(|(_, machine)| machine.state == replank::format::StateDocument::Running);
        let moments = (1..plan.steps.len()).flat_map(|next| [(next, false), (next, true)]);
        let cases: Vec<_> = moments.flat_map(|moment| running().map(move |(name, _)| (moment, name))).step_by(every).collect();
        let outcomes = cases.par_iter().map(|((next, is_begun), machine)| {
            let (record, step) = (Record::before(plan, *next), &plan.steps[*next]);
            let record = if *is_begun { record.attempt(step, step.preconditions.len() + step.run.len() / 2) } else { record };
            let result = resume(&example, &interrupted, &record.progress(plan), machine);
            if let (Err(error), Ok(_)) = (&result, std::env::var("REPLANK_FAILURES")) {
                println!("{} {} {is_begun} {machine}: {}", example.name, step.id, reason(error));
            }
            outcome(&result, machine)
        });
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        outcomes.collect::<Vec<_>>().into_iter().for_each(|outcome| *counts.entry(outcome).or_default() += 1);
        counts.iter().for_each(|(outcome, count)| writeln!(text, "{count:5} {}: {outcome}", example.name).unwrap());
    }
    text
}

fn reason(error: &NotResumed) -> String {
    let findings = match error {
        NotResumed::Draft(_, findings) => findings,
        NotResumed::Impossible(Impossible::Refused(refused)) => match &refused.refusal {
            Refusal::Spec(findings) | Refusal::Unsafe { findings, .. } => findings,
            Refusal::Bug(what) => panic!("{what}"),
        },
        other => return format!("{other:?}"),
    };
    errors(findings).take(2).map(|finding| format!("{} {}", finding.code.name(), finding.label.text)).collect::<Vec<_>>().join("; ")
}

#[test]
fn a_sample_of_failures_has_its_outcomes() {
    crate::matrix::assert_snapshot("failures-sample", &table(29));
}

#[test]
#[ignore = "some minutes: ./test release"]
fn all_failures_have_their_outcomes() {
    crate::matrix::assert_snapshot("failures", &table(1));
}
