//! What other modules have to say: diagnostics, the ledger, the verdict, schemas.
//!
//! The adapter between this module and what the others print, so that each command stays a page long.

use super::arguments::{Lang, Subject};
use super::{Exit, Output, crash};
use crate::diag::Findings;
use crate::diag::render::{self, Format};
use crate::format::Changes;
use crate::ir::{Ledger, Plan};
use crate::pipeline::Refusal;
use crate::render::Language;
use crate::source::SourceFile;
use crate::{format, spec, verify};

/// Prints findings about the spec on standard error.
pub fn findings(findings: &Findings, file: &SourceFile, output: &Output) {
    output.findings(vec![(file.clone(), findings.clone())]);
}

/// Prints why there is no plan. Where a person reads, the ledger comes first: the reason must not scroll away above a long table.
pub fn refusal(refusal: &Refusal, file: &SourceFile, output: &Output) -> Exit {
    match refusal {
        Refusal::Spec(found) => {
            findings(found, file, output);
            Exit::Spec
        }
        Refusal::Unsafe { findings: found, ledger } => {
            if output.format() == Format::Human {
                output.notice(&verify::ledger_text(ledger));
                output.notice("\n");
            }
            findings(found, file, output);
            Exit::Unsafe
        }
        Refusal::Bug(what) => bug(what, output),
    }
}

pub fn bug(what: &str, output: &Output) -> Exit {
    output.notice(&crash::text(what, &output.command));
    Exit::Bug
}

/// The JSON Schema of what the subject names, or the reference of the spec.
pub fn schema(subject: Subject) -> String {
    let schema = match subject {
        Subject::Migration => spec::schema(),
        Subject::Reference => return include_str!("../../docs/reference/spec.md").trim_end().to_owned(),
        Subject::Plan => format::schema(),
        Subject::CompactPlan => format::compact::schema(),
        Subject::Status => format::reports::status_schema(),
        Subject::Check => format::reports::check_schema(),
        Subject::Diagnostic => render::json::schema(),
        Subject::Diff => crate::diff::schema(),
        #[cfg(feature = "rehearse")]
        Subject::Rehearsal => crate::rehearse::schema(),
    };
    format!("{schema:#}")
}

/// The languages in a fixed order, each once: the order in which they were typed changes no byte.
pub fn languages(typed: &[Lang]) -> Vec<Language> {
    [(Lang::En, Language::English), (Lang::Zh, Language::Chinese)]
        .into_iter()
        .filter(|(lang, _)| typed.contains(lang))
        .map(|(_, language)| language)
        .collect()
}

/// The verdict, in a line or two.
pub fn verdict(plan: &Plan, ledger: &Ledger) -> String {
    if plan.steps.is_empty() {
        return "nothing to do: source and target are the same\ncompared: control planes, workers, etcd members, candidates for the virtual IP, the join address, addresses and operating systems; the settings under `cluster` apply to both, and no plan changes them, nor the join address with kubean or kubespray\nto reinstall a machine with the same operating system, give it `reinstall: true` and `os`; for another container runtime with kubeadm, `criSocket` with `source` and `target`"
            .to_owned();
    }
    let survives = match ledger.survives_any_one_host {
        true => "before and after every step any one machine may fail",
        false => "at some steps there is a machine that must not fail",
    };
    let at = match ledger.lowest_at.split_first() {
        None => "before the first step".to_owned(),
        Some((first, [])) => format!("at {first}"),
        Some((first, rest)) => format!("at {first} and {}", counted(rest.len(), "more step")),
    };
    let accepted = counted(ledger.accepted_entries(), "accepted risk");
    let steps = counted(plan.steps.len(), "step");
    let tolerance =
        if ledger.lowest_etcd_tolerance < 0 { "0, and no quorum for a time".to_owned() } else { ledger.lowest_etcd_tolerance.to_string() };
    format!("{steps}: {survives}\nlowest etcd tolerance: {tolerance} {at}; {accepted}")
}

/// The verdict, followed by what the plan changes. Scripts read the verdict from the first lines.
pub fn outcome(summary: &Changes, plan: &Plan, ledger: &Ledger) -> String {
    let changes = changes(summary);
    let heading = if changes.is_empty() { "" } else { "\nchanges:" };
    format!("{}{heading}{changes}", verdict(plan, ledger))
}

/// Indented lines, each with a line break before it.
pub fn changes(summary: &Changes) -> String {
    summary.lines(Language::English).iter().map(|line| format!("\n  {line}")).collect()
}

pub fn counted(count: usize, noun: &str) -> String {
    match count {
        1 => format!("1 {noun}"),
        _ => format!("{count} {noun}s"),
    }
}
