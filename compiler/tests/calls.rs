//! The library calls of a plan, for tests that check their order or run one of them.

use replank::format::Command;
use replank::render::library::call_line;
use serde_json::Value;

/// Goes before a script whose deadlines should pass at once: `sleep` advances the clock of the shell instead of waiting.
pub const FAST_CLOCK: &str = "sleep() { SECONDS=$((SECONDS + ${1%%[.s]*} + 1)); }\n";

/// The commands of one part of a step in `plan.json`.
pub fn commands(list: &Value) -> Vec<Command> {
    serde_json::from_value(list.clone()).unwrap()
}

/// One line for each command: `control-2: etcd_remove_member control-1 control-2,control-3`. A command without a call is given as its shell.
pub fn lines(commands: &[Command]) -> String {
    let text = |command: &Command| command.call.as_deref().map_or_else(|| command.shell.clone(), call_line);
    commands.iter().map(|command| format!("{}: {}\n", command.on, text(command))).collect()
}

pub fn is_call_of(command: &Command, function: &str) -> bool {
    command.call.as_ref().is_some_and(|call| call[0] == function)
}

/// The complete script of the first call of a function on a machine, or on the `workstation`.
#[track_caller]
pub fn script<'c>(commands: &'c [Command], on: &str, function: &str) -> &'c str {
    let found = commands.iter().find(|command| command.on == on && is_call_of(command, function));
    &found.unwrap_or_else(|| panic!("{function} is not called on {on}:\n{}", lines(commands))).shell
}
