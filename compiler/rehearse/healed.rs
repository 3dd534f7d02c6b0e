//! A plan without the spec's own checks of an application's data: they ask the application, and pods of the rehearsal run none.

use std::borrow::Cow;

use crate::format::{Command, DataDocument, PlanDocument};

/// The applications whose data are not looked at.
pub fn applications(plan: &PlanDocument) -> Vec<String> {
    plan.storage.iter().filter(|application| application.healed.is_some()).map(|application| application.name.clone()).collect()
}

/// Why such a check cannot be told from the other commands: before format 1.8, plan.json does not name it. Replicated data always have one.
pub fn unknown(plan: &PlanDocument) -> Option<String> {
    let application = plan.storage.iter().find(|each| each.data == DataDocument::Replicated && each.healed.is_none())?;
    Some(format!(
        "a plan of format {} does not say which of its commands is the check `healed` of {}, which cannot succeed in a rehearsal\nhelp: compile the spec again",
        plan.format_version, application.name
    ))
}

/// Every such check succeeds at once. Whether claim, volume and pod are where they should be is still looked at.
pub fn taken_for_granted(plan: &PlanDocument) -> Cow<'_, PlanDocument> {
    let checks: Vec<&str> = plan.storage.iter().filter_map(|application| application.healed.as_deref()).map(str::trim_end).collect();
    if checks.is_empty() {
        return Cow::Borrowed(plan);
    }
    let mut plan = plan.clone();
    for step in plan.steps.iter_mut().filter(|step| step.action.starts_with(RECOVERY)) {
        let commands = step.preconditions.iter_mut().chain(&mut step.run).chain(&mut step.verify);
        for command in commands.filter(|command| checks.iter().any(|check| is_the_check(&command.shell, check))) {
            let (shell, expect) = ("echo 'taken for granted in a rehearsal'".to_owned(), None);
            *command = Command { shell, expect, call: None, ..command.clone() };
        }
    }
    Cow::Owned(plan)
}

/// The action of a step that recreates a volume.
const RECOVERY: &str = "volume.recover";

/// The plan puts the spec's text, on lines of its own, behind a function `kubectl`.
fn is_the_check(shell: &str, check: &str) -> bool {
    let before = shell.trim_end().strip_suffix(check).and_then(|before| before.strip_suffix('\n'));
    before.and_then(|before| before.lines().next_back()).is_some_and(|line| line.starts_with("kubectl() {"))
}

#[cfg(test)]
mod tests {
    use super::is_the_check;

    #[test]
    fn a_command_that_only_ends_like_the_check_is_still_run() {
        assert!(is_the_check("set -e\nkubectl() { command kubectl \"$@\"; }\ntrue\n", "true"));
        assert!(!is_the_check("set -e\nkubectl delete pod a || true\n", "true"));
        assert!(!is_the_check("kubectl delete pod a\ntrue\n", "true"));
    }
}
