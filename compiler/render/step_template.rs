//! Parses the step templates, `templates/steps/<area>/<action>.yaml`.
//!
//! A template is YAML that is parsed first; each scalar is rendered afterwards, so that no value can break the structure.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use serde::Deserialize;

use super::engine::Piece;
use super::{RenderError, catalog, yaml};
use crate::format::Text;

/// A step template as it is written.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Written {
    title: Option<Text>,
    why: Option<Text>,
    /// What is at stake while the step runs.
    risk: Option<Text>,
    /// For `run.sh check` alone.
    #[serde(default)]
    checks: Vec<WrittenCommand>,
    #[serde(default)]
    preconditions: Vec<WrittenCommand>,
    #[serde(default)]
    run: Vec<WrittenCommand>,
    #[serde(default)]
    verify: Vec<WrittenCommand>,
    #[serde(default)]
    rollback: Vec<WrittenCommand>,
    /// Paths that a rollback leaves as they are, on purpose; one that a template writes in several lines is several.
    #[serde(default)]
    leaves: Vec<String>,
    no_way_back: Option<Text>,
    #[serde(default)]
    trouble: Vec<WrittenTrouble>,
    pause: Option<Text>,
    /// What `pause` comes to, where that is not a plain yes: `degraded` or `no`.
    #[serde(default)]
    may_pause: String,
    /// What users notice of the commands and the ledger does not show: names of `Disruption`, separated by spaces.
    #[serde(default)]
    disruptions: String,
    /// What documents written by hand say instead, and why that fails.
    unlike: Option<Text>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct WrittenCommand {
    /// The name of a value: the command is there only if it is true. An undefined name is an error: a misspelt one would silently
    /// drop a check.
    when: Option<String>,
    /// The name of a list: the command is there once for each `item`.
    each: Option<String>,
    /// The name of a file that this step has: the command copies it to its host. Excludes `on` and `shell`.
    ship: Option<String>,
    /// The name of another template: its `run` commands are in this place, and its `trouble` is added to the step's. Excludes all but `when`.
    include: Option<String>,
    /// `always`, or the name of a value: this precondition does not depend on an earlier step.
    in_advance: Option<String>,
    note: Option<Text>,
    on: Option<String>,
    /// A function of `templates/lib` with its arguments, quoted as in a shell. Nothing in it is expanded. Excludes `shell`.
    call: Option<String>,
    shell: Option<String>,
    expect: Option<String>,
    timeout_seconds: Option<u32>,
    retry_every_seconds: Option<u32>,
    /// For the team's own commands, whose figures are values.
    timeout: Option<String>,
    retry: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenTrouble {
    when: Option<String>,
    symptom: Text,
    action: Text,
}

/// Each is parsed at its first use.
pub struct Templates(BTreeMap<&'static str, OnceLock<Result<Prepared, RenderError>>>);

pub struct Prepared {
    pub prose: BTreeMap<&'static str, PreparedText>,
    pub checks: Vec<PreparedCommand>,
    pub preconditions: Vec<PreparedCommand>,
    pub run: Vec<PreparedCommand>,
    pub verify: Vec<PreparedCommand>,
    pub rollback: Vec<PreparedCommand>,
    pub leaves: Vec<Piece>,
    pub may_pause: Piece,
    pub disruptions: Piece,
    pub trouble: Vec<(Option<String>, PreparedText, PreparedText)>,
}

pub struct PreparedText {
    pub en: Piece,
    pub zh: Piece,
}

pub struct PreparedCommand {
    pub when: Option<String>,
    pub each: Option<String>,
    pub ship: Option<Piece>,
    pub include: Option<String>,
    pub in_advance: Option<String>,
    pub note: Option<PreparedText>,
    pub on: Piece,
    pub call: Option<Piece>,
    pub shell: Piece,
    pub expect: Option<Piece>,
    pub timeout_seconds: Option<u32>,
    pub retry_every_seconds: Option<u32>,
    pub timeout: Option<Piece>,
    pub retry: Option<Piece>,
}

impl Default for Templates {
    fn default() -> Self {
        let names = catalog::texts().into_iter().filter_map(|(path, _)| path.strip_prefix("steps/")?.strip_suffix(".yaml"));
        Self(names.map(|name| (name, OnceLock::new())).collect())
    }
}

impl Templates {
    pub fn get(&self, name: &str) -> Result<&Prepared, RenderError> {
        let path = || format!("steps/{name}.yaml");
        let parse = || Ok(prepare(&path(), yaml::read(&path(), catalog::text(&path())?)?));
        self.0.get(name).ok_or_else(|| RenderError(format!("no template {}", path())))?.get_or_init(parse).as_ref().map_err(Clone::clone)
    }
}

fn prepare(path: &str, written: Written) -> Prepared {
    let texts = [
        ("title", written.title),
        ("why", written.why),
        ("risk", written.risk),
        ("noWayBack", written.no_way_back),
        ("pause", written.pause),
        ("unlike", written.unlike),
    ];
    let list = |commands: Vec<WrittenCommand>| commands.into_iter().map(|command| prepare_command(path, command)).collect();
    let trouble = |entry: WrittenTrouble| (entry.when, prepare_text(path, &entry.symptom), prepare_text(path, &entry.action));
    Prepared {
        prose: texts.into_iter().filter_map(|(name, text)| Some((name, prepare_text(path, &text?)))).collect(),
        checks: list(written.checks),
        preconditions: list(written.preconditions),
        run: list(written.run),
        verify: list(written.verify),
        rollback: list(written.rollback),
        leaves: written.leaves.iter().map(|text| Piece::new(path, text)).collect(),
        may_pause: Piece::new(path, &written.may_pause),
        disruptions: Piece::new(path, &written.disruptions),
        trouble: written.trouble.into_iter().map(trouble).collect(),
    }
}

fn prepare_text(path: &str, text: &Text) -> PreparedText {
    PreparedText { en: Piece::new(path, text.en.trim_end()), zh: Piece::new(path, text.zh.trim_end()) }
}

fn prepare_command(path: &str, command: WrittenCommand) -> PreparedCommand {
    let optional = |text: Option<String>| text.map(|text| Piece::new(path, &text));
    PreparedCommand {
        when: command.when,
        each: command.each,
        ship: optional(command.ship),
        include: command.include,
        in_advance: command.in_advance,
        note: command.note.map(|text| prepare_text(path, &text)),
        call: optional(command.call),
        on: Piece::new(path, command.on.as_deref().unwrap_or("workstation")),
        shell: Piece::new(path, command.shell.as_deref().unwrap_or("")),
        expect: optional(command.expect),
        timeout_seconds: command.timeout_seconds,
        retry_every_seconds: command.retry_every_seconds,
        timeout: optional(command.timeout),
        retry: optional(command.retry),
    }
}

#[cfg(test)]
mod tests {
    use super::super::engine::Engine;
    use super::*;

    fn pieces(step: &Prepared) -> Vec<&Piece> {
        let commands = || [&step.checks, &step.preconditions, &step.run, &step.verify, &step.rollback].into_iter().flatten();
        let troubles = step.trouble.iter().flat_map(|(_, symptom, action)| [symptom, action]);
        let texts = step.prose.values().chain(troubles).chain(commands().filter_map(|command| command.note.as_ref()));
        let optional = commands().flat_map(|command| [&command.ship, &command.call, &command.expect, &command.timeout, &command.retry]);
        let others = commands().flat_map(|command| [&command.on, &command.shell]).chain(&step.leaves);
        texts
            .flat_map(|text| [&text.en, &text.zh])
            .chain(optional.flatten())
            .chain(others)
            .chain([&step.may_pause, &step.disruptions])
            .collect()
    }

    /// A plan loads only the templates that it uses.
    #[test]
    fn every_step_template_can_be_parsed_and_compiled() {
        let engine = Engine::shared().unwrap();
        for name in engine.steps.0.keys() {
            for piece in pieces(engine.steps.get(name).unwrap()) {
                let error = engine.render_piece(piece, &super::super::engine::Context::new(&())).err().map(|error| error.0);
                assert!(error.as_ref().is_none_or(|error| !error.contains("syntax error")), "{name}: {error:?}");
            }
        }
    }
}
