//! The record that `run.sh` keeps on the workstation, as far as a rehearsal reads it: which commands of a step were run, how each ended,
//! and what it printed.

use crate::format::{Command, StepDocument};
use crate::render::digest;

use super::finding::Result;
use super::stage::Stage;
use super::world::WORKSTATION;

/// What run.sh itself writes: the log, and how far each step of this plan has come.
pub fn files(stage: &Stage<'_>) -> Result<[String; 2]> {
    let sums = stage.world.read(WORKSTATION, "/plan/SHA256SUMS")?;
    let plan = digest::plan_id(sums.as_bytes());
    let record = folder(stage);
    Ok([format!("{record}/log"), format!("{record}/steps-{plan}")])
}

/// What run.sh writes for other plans and workstations.
pub(super) fn shared_files(stage: &Stage<'_>) -> [String; 2] {
    [format!("{}/finished", folder(stage)), format!("/var/backups/replank/{}/shared", stage.plan.migration)]
}

/// Whether the last word about the step is that it is done. The log tells of steps of earlier plans as well, which may have the same ids.
pub fn says_done(stage: &Stage<'_>, step: &StepDocument) -> Result<bool> {
    let [_, progress] = files(stage)?;
    let text = stage.world.read(WORKSTATION, &progress)?;
    let mut words = text.lines().filter_map(|line| line.split_once(' '));
    let last = words.rfind(|(_, rest)| rest.split(' ').next() == Some(&step.id));
    Ok(last.is_some_and(|(what, _)| what == "done"))
}

fn folder(stage: &Stage<'_>) -> String {
    format!("/root/replank-backups/{}", stage.plan.migration)
}

/// What is written from a moment on.
pub struct Record<'s> {
    stage: &'s Stage<'s>,
    path: String,
    from: usize,
}

/// A command of a step that has ended.
pub struct Entry<'p> {
    pub command: &'p Command,
    /// As people call it: `precondition 2`.
    pub name: String,
    pub failed: bool,
    pub output: String,
}

impl Entry<'_> {
    /// The last words of whoever judged the command.
    pub fn reason(&self) -> &str {
        let mut lines = self.output.lines().rev().filter(|line| !line.trim().is_empty());
        let last = lines.next().unwrap_or("nothing was printed");
        let last = last.strip_prefix("failed: ").unwrap_or(last);
        // After the message of a library function, the runner prints only the name of the call, or the status of `fail`.
        if last.contains(' ') && !last.ends_with("found 97") { last } else { lines.next().unwrap_or(last) }
    }
}

impl<'s> Record<'s> {
    pub fn from_now_on(stage: &'s Stage<'s>) -> Result<Self> {
        let whole = Self { stage, path: format!("{}/log", folder(stage)), from: 0 };
        let from = whole.text()?.len();
        Ok(Self { from, ..whole })
    }

    fn text(&self) -> Result<String> {
        let text = self.stage.world.read(WORKSTATION, &self.path)?;
        Ok(text.get(self.from..).unwrap_or_default().to_owned())
    }

    /// How many lines say something of the step itself: that it has begun, then each command that has ended.
    pub fn lines_about(&self, step: &StepDocument) -> Result<usize> {
        Ok(self.text()?.lines().filter(|line| about(line, step).is_some()).count())
    }

    /// The commands of the step that have ended, in their order.
    pub fn entries<'p>(&self, step: &'p StepDocument) -> Result<Vec<Entry<'p>>> {
        let mut found: Vec<Entry<'p>> = Vec::new();
        // In a wave, the entries of other steps are in between.
        let mut is_own = false;
        for line in self.text()?.lines() {
            if let Some(said) = line.strip_prefix("    ") {
                if let Some(entry) = found.last_mut().filter(|_| is_own) {
                    entry.output.push_str(said);
                    entry.output.push('\n');
                }
                continue;
            }
            let own = about(line, step).and_then(|rest| command(step, rest.strip_prefix(' ')?.split(' ').next()?));
            let failed = line.rsplit_once(": ").is_some_and(|(_, end)| end.starts_with("FAILED"));
            is_own = own.is_some();
            found.extend(own.map(|(name, command)| Entry { command, name, failed, output: String::new() }));
        }
        Ok(found)
    }
}

/// What stands behind the time and the id of the step: `: begun, by …`, ` run.1 on node-1 …`.
fn about<'l>(line: &'l str, step: &StepDocument) -> Option<&'l str> {
    let (time, rest) = line.split_once(' ')?;
    let rest = rest.strip_prefix(&step.id)?;
    (time.ends_with('Z') && rest.starts_with([' ', ':'])).then_some(rest)
}

/// What people call a command, and the command, by the name that `step.sh` gives it, such as `run.1`.
pub fn command<'p>(step: &'p StepDocument, name: &str) -> Option<(String, &'p Command)> {
    let (part, number) = name.split_once('.')?;
    let (word, commands) = match part {
        "preconditions" => ("precondition", &step.preconditions),
        "run" => ("command", &step.run),
        "verify" => ("verification", &step.verify),
        "rollback" => ("rollback", &step.rollback),
        _ => return None,
    };
    let command = commands.get(number.parse::<usize>().ok()?.checked_sub(1)?)?;
    Some((format!("{word} {number}"), command))
}
