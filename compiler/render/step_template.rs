//! Parses the step templates, `templates/steps/<area>/<action>.yaml`.
//!
//! A template is YAML that is parsed first; each scalar is rendered afterwards, so that no value can break the structure.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::document::Text;
use super::engine::{Engine, Piece};
use super::{RenderError, catalog, yaml};

/// A step template as it is written.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Written {
    title: Option<Text>,
    why: Option<Text>,
    /// What is at stake while the step runs.
    risk: Option<Text>,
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

#[derive(Default)]
pub struct Templates(BTreeMap<String, Prepared>);

pub struct Prepared {
    pub prose: BTreeMap<&'static str, PreparedText>,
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

impl Templates {
    /// Parses every step template and hands its scalars to the engine.
    pub fn load(engine: &mut Engine) -> Result<Self, RenderError> {
        let mut templates = BTreeMap::new();
        for (path, text) in catalog::texts() {
            if let Some(name) = path.strip_prefix("steps/").and_then(|rest| rest.strip_suffix(".yaml")) {
                let written: Written = yaml::read(path, text)?;
                templates.insert(name.to_owned(), prepare(engine, path, written)?);
            }
        }
        Ok(Self(templates))
    }

    pub fn get(&self, name: &str) -> Result<&Prepared, RenderError> {
        self.0.get(name).ok_or_else(|| RenderError(format!("no template steps/{name}.yaml")))
    }
}

fn prepare(engine: &mut Engine, path: &str, written: Written) -> Result<Prepared, RenderError> {
    let mut prose = BTreeMap::new();
    let texts = [
        ("title", written.title),
        ("why", written.why),
        ("risk", written.risk),
        ("noWayBack", written.no_way_back),
        ("pause", written.pause),
        ("unlike", written.unlike),
    ];
    for (name, text) in texts {
        if let Some(text) = text {
            prose.insert(name, prepare_text(engine, &format!("{path}#{name}"), text)?);
        }
    }
    let mut list = |name: &str, commands: Vec<WrittenCommand>| -> Result<Vec<PreparedCommand>, RenderError> {
        let numbered = commands.into_iter().enumerate();
        numbered.map(|(index, command)| prepare_command(engine, &format!("{path}#{name}.{index}"), command)).collect()
    };
    let (preconditions, run) = (list("preconditions", written.preconditions)?, list("run", written.run)?);
    let (verify, rollback) = (list("verify", written.verify)?, list("rollback", written.rollback)?);
    let leaves = written.leaves.iter().enumerate();
    let leaves = leaves.map(|(index, text)| engine.piece(format!("{path}#leaves.{index}"), text)).collect::<Result<_, _>>()?;
    let mut trouble = Vec::new();
    for (index, entry) in written.trouble.into_iter().enumerate() {
        let symptom = prepare_text(engine, &format!("{path}#trouble.{index}.symptom"), entry.symptom)?;
        let action = prepare_text(engine, &format!("{path}#trouble.{index}.action"), entry.action)?;
        trouble.push((entry.when, symptom, action));
    }
    let may_pause = engine.piece(format!("{path}#mayPause"), &written.may_pause)?;
    let disruptions = engine.piece(format!("{path}#disruptions"), &written.disruptions)?;
    Ok(Prepared { prose, preconditions, run, verify, rollback, leaves, may_pause, disruptions, trouble })
}

fn prepare_text(engine: &mut Engine, name: &str, text: Text) -> Result<PreparedText, RenderError> {
    Ok(PreparedText {
        en: engine.piece(format!("{name}.en"), text.en.trim_end())?,
        zh: engine.piece(format!("{name}.zh"), text.zh.trim_end())?,
    })
}

fn prepare_command(engine: &mut Engine, name: &str, command: WrittenCommand) -> Result<PreparedCommand, RenderError> {
    let mut optional = |part: &str, text: Option<String>| text.map(|text| engine.piece(format!("{name}.{part}"), &text)).transpose();
    let (ship, expect) = (optional("ship", command.ship)?, optional("expect", command.expect)?);
    let (timeout, retry) = (optional("timeout", command.timeout)?, optional("retry", command.retry)?);
    let call = optional("call", command.call)?;
    let note = command.note.map(|text| prepare_text(engine, &format!("{name}.note"), text)).transpose()?;
    Ok(PreparedCommand {
        when: command.when,
        each: command.each,
        ship,
        include: command.include,
        note,
        call,
        on: engine.piece(format!("{name}.on"), command.on.as_deref().unwrap_or("workstation"))?,
        shell: engine.piece(format!("{name}.shell"), command.shell.as_deref().unwrap_or(""))?,
        expect,
        timeout_seconds: command.timeout_seconds,
        retry_every_seconds: command.retry_every_seconds,
        timeout,
        retry,
    })
}
