//! `replank continue`: the spec for the rest of a migration whose plan was carried out in part.
//!
//! Says what a person must do besides. Does not know what a spec says of a cluster.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use clap::Args;

use crate::continuation::{self, Continuation, Impossible, Interrupted, KeptEndpoint, Nearest, NotResumed, Progress, Refused, Resumption};
use crate::diag::render::clean;
use crate::diag::{Code, Diagnostic, Findings};
use crate::format::PlanDocument;
use crate::model::MachineName;
use crate::pipeline::Refusal;
use crate::render::PLAN;
use crate::source::{SourceFile, Span};
use crate::spec::NotEditable;
use crate::write::{self, Condition};

use super::arguments::Diagnostics;
use super::start_arguments::Edits;
use super::verify::quoted;
use super::{Exit, Output, compile, input, progress, record, report, save};

#[derive(Debug, Args)]
pub struct ContinueArguments {
    /// The spec from which the plan was compiled; `-` reads standard input. Its target, and the `state` of machines, may have been edited since
    #[arg(value_name = "SPEC")]
    pub spec: PathBuf,
    /// The directory of the plan that has run in part
    #[arg(long, value_name = "DIR")]
    pub plan: PathBuf,
    /// The last step that was completed, such as 30-grow-etcd/phy-1. Default: the progress in the record of run.sh, which is in
    /// ~/replank-backups or in the folder that REPLANK_RECORD names
    #[arg(long, value_name = "STEP")]
    pub after: Option<String>,
    /// Where `--after` is the last step of a wave: a step of that wave that is not done, nor any later one of its worker. May be repeated
    #[arg(long, value_name = "STEP", requires = "after")]
    pub except: Vec<String>,
    #[command(flatten)]
    pub edits: Edits,
    /// The file for the new spec. Default: standard output
    #[arg(short, long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// Replace the file of `--output` if it exists with other content
    #[arg(long, requires = "output")]
    pub force: bool,
    #[command(flatten)]
    pub diagnostics: Diagnostics,
}

pub fn run(arguments: &ContinueArguments, output: &Output) -> Exit {
    let file = match input::read(&arguments.spec, output) {
        Ok(file) => file,
        Err(exit) => return exit,
    };
    let plan = match read_plan(&arguments.plan, output) {
        Ok(plan) => plan,
        Err(exit) => return exit,
    };
    let done = match &arguments.after {
        Some(step) => named_progress(&plan, step, arguments, output),
        None => record::read(&plan, &arguments.plan, output),
    };
    match done {
        Ok(done) => progress::while_working(output, file.name(), || resume(&file, &plan, &done, arguments, output)),
        Err(exit) => exit,
    }
}

fn named_progress(plan: &PlanDocument, step: &str, arguments: &ContinueArguments, output: &Output) -> Result<Progress, Exit> {
    let review = arguments.plan.join("REVIEW.md");
    let last = continuation::find(plan, step.trim_end_matches('/')).map_err(|near| {
        output.error(&format!("`{}` has no step `{step}`", arguments.plan.display()));
        output.notice(&near.map_or_else(|| format!("`{}` lists the steps", review.display()), |near| format!("did you mean:\n  {near}")));
        Exit::Usage
    })?;
    let omitted = continuation::omitted(plan, last, &arguments.except).map_err(|other| {
        output.error(&format!("expected `--except` to name a step in the wave of `{step}`, found `{other}`"));
        output.notice(&format!("`{}` lists the waves", review.display()));
        Exit::Usage
    })?;
    Ok(Progress::after(plan, last, &omitted))
}

fn resume(file: &SourceFile, plan: &PlanDocument, done: &Progress, arguments: &ContinueArguments, output: &Output) -> Exit {
    let index = arguments.after.as_ref().and_then(|step| continuation::find(plan, step.trim_end_matches('/')).ok());
    let (edits, last) = (arguments.edits.all(), index.or(done.last()).unwrap_or_default());
    let step = plan.steps.get(last).map_or("", |step| step.id.as_str());
    let interrupted = match Interrupted::read(file, plan, done.furthest().unwrap_or_default().max(last)) {
        Ok(interrupted) => interrupted,
        Err(impossible) => return refuse(impossible, &Nearest::default(), file, step, output),
    };
    let is_named = index.map_or(Ok(()), |last| interrupted.assert_outside_of_waves(last));
    // Released behavior: with `--after` alone, a spec is printed only if it has a plan.
    let is_plain = index.is_some() && edits.is_empty();
    let impossible = match is_named.map_err(NotResumed::from).and_then(|()| interrupted.resume(done, &edits)) {
        Ok(Resumption { continuation, risks: Some(refusal), .. }) if is_plain => {
            Impossible::Refused(Box::new(Refused { spec: continuation.spec, refusal }))
        }
        Ok(resumption) => return deliver(&resumption, resumption.risks.as_ref(), is_plain, arguments, output),
        Err(NotResumed::Draft(draft, findings)) => return deliver(&draft, Some(&Refusal::Spec(findings)), is_plain, arguments, output),
        Err(NotResumed::Edit(message)) => {
            output.error(&clean(&message));
            return Exit::Usage;
        }
        Err(NotResumed::Impossible(impossible)) => impossible,
    };
    let has_advice = done.furthest() > done.last() && interrupted.resume(&Progress::after(plan, last, &BTreeSet::new()), &edits).is_ok();
    let nearest = if has_advice { Nearest::default() } else { interrupted.nearest_with(last, &edits) };
    refuse(impossible, &nearest, file, step, output)
}

/// The plan of a directory whose every file is as replank wrote it: an edited plan may not be the one that was carried out.
fn read_plan(directory: &Path, output: &Output) -> Result<PlanDocument, Exit> {
    let name = directory.display();
    let found = write::read_existing(directory).map_err(|error| compile::failure(&error, output))?;
    if !found.is_plan() {
        output.error(&format!("`{name}` is not a plan directory: it has no `SHA256SUMS` written by replank"));
        return Err(Exit::Stale);
    }
    let wrong = found.in_condition(Condition::Edited).chain(found.in_condition(Condition::Missing)).next();
    if let Some(path) = wrong {
        output.error(&format!("`{name}` is not as replank wrote it: {path} was edited or is missing"));
        output.notice(&format!("see what differs with:\n  replank verify {}", quoted(&name.to_string())));
        return Err(Exit::Stale);
    }
    let plan = found.ours.get(PLAN).map(|plan| crate::format::compact::read(&plan.content.bytes()));
    plan.and_then(Result::ok).ok_or_else(|| {
        output.error(&format!("the `{PLAN}` of `{name}` is not one of format 1 or 2: use the release of replank that compiled it"));
        Exit::Stale
    })
}

fn deliver(resumption: &Resumption, refusal: Option<&Refusal>, is_plain: bool, arguments: &ContinueArguments, output: &Output) -> Exit {
    let spec = &resumption.continuation.spec;
    if let Err(exit) = save::print_or_save(spec.text(), arguments.output.as_deref(), arguments.force, output) {
        return exit;
    }
    let name = arguments.output.as_ref().map_or_else(|| "SPEC".to_owned(), |path| path.display().to_string());
    let exit = refusal.map_or(Exit::Done, |refusal| report::refusal(refusal, &SourceFile::new(name.as_str(), spec.text()), output));
    let runner = quoted(&arguments.plan.join("run.sh").display().to_string());
    remark_on_steps(resumption, &runner, output);
    remark_on_nodes(resumption, output);
    remarks(&resumption.continuation, &runner, output);
    if !is_plain {
        let directory = arguments
            .output
            .as_ref()
            .filter(|path| path.extension().is_some())
            .map_or_else(|| "DIR".into(), |path| path.with_extension(""));
        let first = match refusal {
            None => "next",
            Some(Refusal::Spec(_)) => "the new spec describes the cluster as it is now. Follow the advice of these errors; then",
            Some(Refusal::Unsafe { .. } | Refusal::Bug(_)) => "accept these risks in the new spec, or change its target; then",
        };
        output.notice(&format!("{first}:\n  replank compile {} -o {}", quoted(&name), quoted(&directory.display().to_string())));
    }
    exit
}

fn remark_on_steps(resumption: &Resumption, runner: &str, output: &Output) {
    let commands =
        |verb: &str, steps: &[String]| steps.iter().map(|step| format!("\n  bash {runner} {verb}{step}")).collect::<Vec<_>>().concat();
    let by_hand = "If a command needs a failed machine, `run.sh show STEP` prints the others, to be run by hand";
    if !resumption.roll_back.is_empty() {
        let commands = commands("back ", &resumption.roll_back);
        output.notice(&format!("the new spec describes the cluster without these steps. {by_hand}. First run:{commands}"));
    }
    for step in &resumption.partial_joins {
        output.notice(&format!(
            "{step} was begun and has no rollback, and the new spec is without it. If its machine has joined with all its roles, run this \
             command again with `--after {step}`. If it has joined in part, switch it off, and run this command again with `--failed` for it."
        ));
    }
    if !resumption.finish.is_empty() {
        let commands = commands("", &resumption.finish);
        output.notice(&format!("the new spec describes the cluster after these steps. {by_hand}. First run:{commands}"));
    }
    if !resumption.removed_hooks.is_empty() {
        let hooks = resumption.removed_hooks.join("\n  ");
        output.notice(&format!(
            "these hooks have run, and the new spec omits them, because its plan lacks their step or machine:\n  {hooks}"
        ));
    }
}

fn remark_on_nodes(resumption: &Resumption, output: &Output) {
    let names = |nodes: &[MachineName]| nodes.iter().map(MachineName::as_str).collect::<Vec<_>>().join(" ");
    if !resumption.omitted_nodes.is_empty() {
        let nodes = names(&resumption.omitted_nodes);
        output.notice(&format!(
            "the new spec omits the failed nodes. When their machines are off for good, run:\n  kubectl delete node {nodes}"
        ));
    }
    if !resumption.returning.is_empty() {
        output.notice(&format!(
            "these nodes have left, and join as new ones: {}. The record has their labels and taints in the files NAME.labels and \
             NAME.taints: copy those to `machines.NAME.node` in the new spec. If the inventory had variables for them and does not list them \
             now, add their lines again.",
            names(&resumption.returning)
        ));
    }
    if let Some(KeptEndpoint { at, planned, planned_address }) = &resumption.kept_endpoint {
        output.notice(&format!(
            "the endpoint of the cluster stays at {at}; the old plan would have moved it to {planned}. To move it there, finish the new \
             plan, and compile another spec with this under `kubeadm`:\n  target: {{controlPlaneEndpoint: \"{planned_address}\"}}"
        ));
    }
}

/// What the new spec cannot describe and the operator can do, in the order in which it is done.
fn remarks(continuation: &Continuation, runner: &str, output: &Output) {
    if !continuation.cordoned.is_empty() {
        let nodes: Vec<_> = continuation.cordoned.iter().map(|name| name.as_str()).collect();
        output.notice(&format!(
            "earlier steps have cordoned nodes, and the new plan expects every node to be schedulable; before you begin it, run:\n  kubectl uncordon {}",
            nodes.join(" ")
        ));
    }
    if !continuation.clean_up.is_empty() {
        output.notice(&format!(
            "machines that have left the cluster, or old copies of volumes, were not cleaned up, and the new plan does not know them; run.sh skips no step, so before you begin the new plan, print the commands of these steps, and run each where it belongs:\n  {}",
            continuation.clean_up.iter().map(|step| format!("bash {runner} show {step}")).collect::<Vec<_>>().join("\n  ")
        ));
    }
    if !continuation.hooks.is_empty() {
        output.notice(&format!(
            "these hooks have run, and are in the new plan again; remove those from `hooks` that must not run twice:\n  {}",
            continuation.hooks.join("\n  ")
        ));
    }
}

fn refuse(impossible: Impossible, nearest: &Nearest, file: &SourceFile, step: &str, output: &Output) -> Exit {
    let say = |finding: Diagnostic| report::findings(&Findings::from(finding), file, output);
    match impossible {
        Impossible::AnotherSpec(why) => {
            output.error(&why);
            output.notice("give the spec as it was when the plan was compiled, and edit what this command prints");
            Exit::Stale
        }
        Impossible::Spec(findings) => {
            report::findings(&findings, file, output);
            Exit::Spec
        }
        Impossible::NotEditable(NotEditable { place, is_shared }) => {
            let help = if is_shared {
                "write out this value and each place that shares it, without `&` and `*`: a change of a shared value changes the other place as well"
            } else {
                "write the value on one line, without comments between its brackets"
            };
            let label = "expected a value that can be changed where it is written, found one that cannot";
            say(Diagnostic::new(Code::C102, place, label).help(help));
            Exit::Spec
        }
        Impossible::Unsayable(obstacles) => {
            let obstacles: Vec<_> = obstacles.into_iter().map(|obstacle| obstacle.0).collect();
            let finding = Diagnostic::new(Code::C101, Span::new(0, 0), obstacles.join("; ")).at_step(step);
            say(advised(finding, nearest));
            Exit::Unsafe
        }
        Impossible::Refused(refused) => {
            let exit = report::refusal(&refused.refusal, &refused.spec, output);
            output.conclusion(&format!("the spec for what is left after {step} has no safe plan"));
            for (what, step) in [("later", &nearest.later), ("earlier", &nearest.earlier)] {
                step.iter().for_each(|step| output.notice(&format!("the nearest {what} step after which there is one: {step}")));
            }
            exit
        }
    }
}

fn advised(finding: Diagnostic, nearest: &Nearest) -> Diagnostic {
    let finding = match &nearest.later {
        Some(later) => finding.help_copy("run the plan up to the next step after which it can be described", later),
        None => finding,
    };
    match &nearest.earlier {
        Some(earlier) => finding.help_copy("or roll back to the last step before it after which it can be described", earlier),
        None => finding,
    }
}
