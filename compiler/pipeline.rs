//! The order of the modules: `judge` finds out whether there is a safe plan, `compile` writes it down.
//!
//! Does not read files and does not write them: text in, tree out.

use crate::diag::{Code, Findings, Severity};
use crate::distribution::{self, Backend};
use crate::format::Changes;
use crate::ir::{Ledger, Plan};
use crate::model::Migration;
use crate::render::{self, Input, Language, Rendered, Tree};
use crate::source::SourceFile;
use crate::{lower, plan, spec, verify};

/// What a spec compiled to.
#[derive(Debug, Clone)]
pub struct Compiled {
    pub migration: Migration,
    pub plan: Plan,
    pub ledger: Ledger,
    pub tree: Tree,
    /// Warnings: a plan exists all the same.
    pub warnings: Findings,
}

/// Why there is no plan.
#[derive(Debug, Clone)]
pub enum Refusal {
    /// The spec is wrong (exit 3).
    Spec(Findings),
    /// The spec is right, but no safe plan exists under its policy (exit 4). The ledger shows where it breaks.
    Unsafe { findings: Findings, ledger: Ledger },
    /// Our own bug (exit 70).
    Bug(String),
}

/// A safe plan that is not written down.
#[derive(Debug, Clone)]
pub struct Judged {
    pub migration: Migration,
    pub plan: Plan,
    pub ledger: Ledger,
    /// Warnings: a plan exists all the same.
    pub warnings: Findings,
}

/// Everything by which a spec can be refused: read, resolve, plan, judge, examine. It takes a tenth of the memory that the plan's texts take.
///
/// # Errors
/// A refusal says whether the spec or the plan is wrong.
pub fn judge(source: &SourceFile) -> Result<Judged, Refusal> {
    judge_with_backend(source).map(|(judged, _)| judged)
}

/// As `judge`, with a summary of what the plan changes.
///
/// # Errors
/// As for `judge`.
pub fn judge_and_summarize(source: &SourceFile) -> Result<(Judged, Changes), Refusal> {
    let (judged, backend) = judge_with_backend(source)?;
    let changes = render::summary(&judged.migration, backend.document(), &judged.plan);
    Ok((judged, changes))
}

fn judge_with_backend(source: &SourceFile) -> Result<(Judged, Box<dyn Backend>), Refusal> {
    let document = spec::read(source).map_err(Refusal::Spec)?;
    let (migration, backend, mut warnings) = distribution::resolve(&document).map_err(Refusal::Spec)?;
    warnings.extend(backend.compare_files(&migration));
    if warnings.has_errors() {
        return Err(Refusal::Spec(warnings));
    }
    let plan = plan::plan_within_limit(&migration).map_err(Refusal::Bug)?.map_err(Refusal::Spec)?;
    warnings.extend(plan::unused_estimates(&migration, &plan));
    let (ledger, found) = verify::judge(&migration, &plan);
    warnings.extend(found);
    let is_slip = |code| matches!(code, Code::V504 | Code::V505);
    if warnings.has_errors() && warnings.iter().all(|finding| finding.severity() != Severity::Error || is_slip(finding.code)) {
        // The plan is safe; what is wrong stands in `accept`.
        return Err(Refusal::Spec(warnings));
    }
    if warnings.has_errors() {
        return Err(Refusal::Unsafe { findings: warnings, ledger });
    }
    warnings.extend(lower::validate(&migration, &*backend, &plan, &ledger).map_err(Refusal::Bug)?);
    if warnings.has_errors() {
        return Err(Refusal::Unsafe { findings: warnings, ledger });
    }
    Ok((Judged { migration, plan, ledger, warnings }, backend))
}

/// Compiles a spec: judge, lower, render. Touches nothing outside its arguments.
///
/// # Errors
/// A refusal says whether the spec, the plan or replank itself is wrong.
pub fn compile(source: &SourceFile, languages: &[Language]) -> Result<Compiled, Refusal> {
    let (Judged { migration, plan, ledger, warnings }, files, _) = compile_and_summarize(source, languages)?;
    Ok(Compiled { migration, plan, ledger, tree: files.into_tree().map_err(|error| Refusal::Bug(error.0))?, warnings })
}

/// As `compile`, in less memory, and with a summary of what the plan changes.
///
/// # Errors
/// As for `compile`.
pub fn compile_and_summarize(source: &SourceFile, languages: &[Language]) -> Result<(Judged, Rendered, Changes), Refusal> {
    let (Judged { migration, plan, ledger, warnings }, backend) = judge_with_backend(source)?;
    let (lowered, distribution) = (lower::lower(&migration, &*backend, &plan, &ledger), backend.document());
    let input =
        Input { source, migration: &migration, distribution: &distribution, plan: &plan, ledger: &ledger, lowered: &lowered, languages };
    let files = render::render(&input).map_err(|error| Refusal::Bug(error.0))?;
    let changes = render::summary(&migration, distribution, &plan);
    Ok((Judged { migration, plan, ledger, warnings }, files, changes))
}
