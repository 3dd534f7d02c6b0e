//! Reads the record that run.sh keeps of a plan (templates/lib/record.sh).

#![allow(clippy::disallowed_methods, reason = "`cli` reads the record, where the environment of run.sh puts it")]

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use super::{Exit, Output};
use crate::continuation::Progress;
use crate::format::PlanDocument;
use crate::render::digest;

const ADVICE: &str = "run this on the workstation and as the user of run.sh, or export REPLANK_RECORD with a copy of its folder, or name the \
                      last step that is done with `--after STEP`";

pub fn read(plan: &PlanDocument, directory: &Path, output: &Output) -> Result<Progress, Exit> {
    let refuse = |exit, found: String| {
        output.error(&format!("expected the record of a run of `{}`, found {found}", directory.display()));
        output.notice(ADVICE);
        exit
    };
    let text = |path: &Path| match fs::read(path) {
        Ok(bytes) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(refuse(Exit::Machine, format!("that `{}` cannot be read: {error}", path.display()))),
    };
    let record = folder().join(&plan.migration);
    let id: String = digest::of_text(&text(&directory.join("SHA256SUMS"))?.unwrap_or_default()).chars().take(12).collect();
    let Some(run) = text(&record.join("run"))? else { return Err(refuse(Exit::Usage, format!("none in `{}`", record.display()))) };
    if !run.lines().any(|line| line.strip_prefix("plan ") == Some(&id)) || run.lines().any(|line| line == "ended") {
        return Err(refuse(Exit::Stale, format!("that another plan has begun since, in `{}` or on its cluster", record.display())));
    }
    let states = record.join(format!("steps-{id}"));
    let states = text(&states)?.ok_or_else(|| refuse(Exit::Stale, format!("no `{}`", states.display())))?;
    let [log, recovered] = ["log", "recovered"].map(|name| text(&record.join(name)).map(Option::unwrap_or_default));
    Ok(Progress::read(plan, &states, &log?).recovered(&recovered?))
}

fn folder() -> PathBuf {
    let variable = |name| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    variable("REPLANK_RECORD").unwrap_or_else(|| variable("HOME").unwrap_or_default().join("replank-backups"))
}
