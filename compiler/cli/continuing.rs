//! `replank continue`: the spec for the rest of a migration whose plan was carried out in part.
//!
//! Says what a person must do besides. Does not know what a spec says of a cluster.

use std::path::Path;

use crate::continuation::{self, Continuation, Impossible, Interrupted, Nearest};
use crate::diag::{Code, Diagnostic, Findings};
use crate::format::PlanDocument;
use crate::render::PLAN;
use crate::source::{SourceFile, Span};
use crate::spec::NotEditable;
use crate::write::{self, Condition};

use super::arguments::ContinueArguments;
use super::verify::quoted;
use super::{Exit, Output, compile, input, progress, report, save};

pub fn run(arguments: &ContinueArguments, output: &Output) -> Exit {
    let file = match input::read(&arguments.spec, output) {
        Ok(file) => file,
        Err(exit) => return exit,
    };
    let plan = match read_plan(&arguments.plan, output) {
        Ok(plan) => plan,
        Err(exit) => return exit,
    };
    let last = match continuation::find(&plan, arguments.after.trim_end_matches('/')) {
        Ok(last) => last,
        Err(near) => return no_such_step(near.as_deref(), arguments, output),
    };
    let omitted = match continuation::omitted(&plan, last, &arguments.except) {
        Ok(omitted) => omitted,
        Err(step) => {
            output.error(&format!("expected `--except` to name a step in the wave of `{}`, found `{step}`", arguments.after));
            output.notice(&format!("`{}` lists the waves", arguments.plan.join("REVIEW.md").display()));
            return Exit::Usage;
        }
    };
    progress::while_working(output, file.name(), || {
        let interrupted = match Interrupted::read(&file, &plan, last) {
            Ok(interrupted) => interrupted.without(omitted),
            Err(impossible) => return refuse(impossible, &Nearest::default(), &file, arguments, output),
        };
        match interrupted.after(last) {
            Ok(continuation) => deliver(&continuation, arguments, output),
            Err(impossible) => refuse(impossible, &interrupted.nearest(last), &file, arguments, output),
        }
    })
}

fn no_such_step(near: Option<&str>, arguments: &ContinueArguments, output: &Output) -> Exit {
    output.error(&format!("`{}` has no step `{}`", arguments.plan.display(), arguments.after));
    output.notice(&match near {
        Some(near) => format!("did you mean:\n  {near}"),
        None => format!("`{}` lists the steps", arguments.plan.join("REVIEW.md").display()),
    });
    Exit::Usage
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
    let plan = found.ours.get(PLAN).map(|plan| serde_json::from_slice(&plan.content.bytes()));
    plan.and_then(Result::ok).ok_or_else(|| {
        output.error(&format!("the `{PLAN}` of `{name}` is not one of format 1"));
        Exit::Stale
    })
}

fn deliver(continuation: &Continuation, arguments: &ContinueArguments, output: &Output) -> Exit {
    if let Err(exit) = save::print_or_save(continuation.spec.text(), arguments.output.as_deref(), arguments.force, output) {
        return exit;
    }
    remarks(continuation, arguments, output);
    Exit::Done
}

/// What the new spec cannot say and a person can do, in the order in which it is done.
fn remarks(continuation: &Continuation, arguments: &ContinueArguments, output: &Output) {
    let runner = quoted(&arguments.plan.join("run.sh").display().to_string());
    if !continuation.cordoned.is_empty() {
        let nodes: Vec<_> = continuation.cordoned.iter().map(|name| name.as_str()).collect();
        output.notice(&format!(
            "earlier steps have cordoned nodes, and the new plan expects every node to be schedulable; before you begin it, run:\n  kubectl uncordon {}",
            nodes.join(" ")
        ));
    }
    if !continuation.clean_up.is_empty() {
        output.notice(&format!(
            "machines have left the cluster and were not cleaned up, and the new plan does not know them; run.sh skips no step, so before you begin the new plan, print the commands of these steps, and run each where it belongs:\n  {}",
            continuation.clean_up.iter().map(|step| format!("bash {runner} show {step}")).collect::<Vec<_>>().join("\n  ")
        ));
    }
    if !continuation.hooks.is_empty() {
        output.notice(&format!(
            "these hooks were carried out, and are in the new plan again; remove those from `hooks` that must not run twice:\n  {}",
            continuation.hooks.join("\n  ")
        ));
    }
}

fn refuse(impossible: Impossible, nearest: &Nearest, file: &SourceFile, arguments: &ContinueArguments, output: &Output) -> Exit {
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
                "write the lists of `source` and `target` out, without `&` and `*`: a change of a shared value changes the other place as well"
            } else {
                "write the value on one line, without comments between its brackets"
            };
            let label = "expected a value that can be changed where it is written, found one that cannot";
            say(Diagnostic::new(Code::C102, place, label).help(help));
            Exit::Spec
        }
        Impossible::Unsayable(obstacles) => {
            let obstacles: Vec<_> = obstacles.into_iter().map(|obstacle| obstacle.0).collect();
            let finding = Diagnostic::new(Code::C101, Span::new(0, 0), obstacles.join("; ")).at_step(arguments.after.as_str());
            say(advised(finding, nearest));
            Exit::Unsafe
        }
        Impossible::Refused(refused) => {
            let exit = report::refusal(&refused.refusal, &refused.spec, output);
            output.conclusion(&format!("the spec for what is left after {} has no safe plan", arguments.after));
            for (what, step) in [("later", &nearest.later), ("earlier", &nearest.earlier)] {
                step.iter().for_each(|step| output.notice(&format!("the nearest {what} step after which there is one: {step}")));
            }
            exit
        }
    }
}

fn advised(finding: Diagnostic, nearest: &Nearest) -> Diagnostic {
    let finding = match &nearest.later {
        Some(later) => finding.help_copy("carry the plan out up to the next step after which it can be described", later),
        None => finding,
    };
    match &nearest.earlier {
        Some(earlier) => finding.help_copy("or roll back to the last step before it after which it can be described", earlier),
        None => finding,
    }
}
