//! `plan.json`, format 2: the compact form. `2.N` has the fields of `1.N`, with two differences.
//!
//! * A command with a `call` has no `shell`. Its functions are in `lib/functions.sh`.
//! * Steps that differ only in their machine have one entry in `templates`, and each of them is a [`TemplatedStep`].
//!
//! The major version differs so that a program for format 1 refuses the file, and does not run empty commands.

use std::collections::BTreeMap;

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::de::Error as _;
use serde::{Deserialize, Serialize};
use serde_json::{Error, Map, Result, Value, json};

use super::{Because, FORMAT_VERSION, MachineDocument, PlanDocument, StepDocument};

/// The placeholders of a template, for the name, the address and the ssh address of a machine.
pub const PLACEHOLDERS: [&str; 3] = ["«name»", "«address»", "«ssh»"];

/// The bytes of all steps that come from templates. Ten thousand replaced workers have about 300 MB.
const EXPANSION_LIMIT: usize = 2_000_000_000;

/// A step that is its template, with the values of its machine in place of `«name»`, `«address»` and `«ssh»`, and with these fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct TemplatedStep {
    /// Its last segment is the name of the machine.
    pub id: String,
    /// A key of `templates`.
    pub template: String,
    pub because: Because,
    pub needs: Vec<String>,
    /// The value of `after.schedulableNodes`.
    pub schedulable_nodes: usize,
}

impl TemplatedStep {
    pub fn of(step: &StepDocument, template: &str) -> Self {
        let StepDocument { id, because, needs, after, .. } = step;
        Self {
            id: id.clone(),
            template: template.into(),
            because: because.clone(),
            needs: needs.clone(),
            schedulable_nodes: after.schedulable_nodes,
        }
    }

    /// `template` is JSON.
    ///
    /// # Errors
    /// The plan has no such machine, or the template is no step.
    pub fn expand(self, template: &str, machines: &IndexMap<String, MachineDocument>) -> Result<StepDocument> {
        let name = self.id.rsplit('/').next().unwrap_or_default();
        let machine = machines.get(name).ok_or_else(|| Error::custom(format!("the step {:?} is about no machine of the plan", self.id)))?;
        let values = [name, &machine.address, machine.ssh.address.as_deref().unwrap_or(&machine.address)];
        let is_plain = |value: &&str| value.len() <= 253 && value.chars().all(|one| one.is_ascii_alphanumeric() || "._:-".contains(one));
        if !values.iter().all(is_plain) {
            return Err(Error::custom(format!("the machine {name:?} has an invalid name or address")));
        }
        let text = PLACEHOLDERS.iter().zip(values).fold(template.to_owned(), |text, (placeholder, value)| text.replace(placeholder, value));
        let mut step = StepDocument { id: self.id, because: self.because, needs: self.needs, ..serde_json::from_str(&text)? };
        step.after.schedulable_nodes = self.schedulable_nodes;
        Ok(step)
    }
}

/// The `formatVersion` of the compact plans of this release.
pub fn version() -> String {
    FORMAT_VERSION.replacen("1.", "2.", 1)
}

pub(super) fn is_version(version: &str) -> bool {
    version.starts_with("2.")
}

/// Reads a `plan.json` of either format. In a compact plan, the `shell` of each call stays empty.
///
/// # Errors
/// The text is not a plan.
pub fn read(text: &[u8]) -> Result<PlanDocument> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Head {
        format_version: String,
    }
    if !is_version(&serde_json::from_slice::<Head>(text)?.format_version) {
        let plan: PlanDocument = serde_json::from_slice(text)?;
        return plan.steps.iter().try_for_each(|step| check_shell(step, false)).map(|()| plan);
    }
    let (expander, entries) = Expander::read(text)?;
    let steps = entries.into_iter().map(|entry| expander.step(entry)).collect::<Result<_>>()?;
    Ok(PlanDocument { steps, ..expander.plan })
}

fn check_shell(step: &StepDocument, is_compact: bool) -> Result<()> {
    if step.commands().any(|command| command.call.is_some() && command.shell.is_empty() != is_compact) {
        return Err(Error::custom(format!("the `shell` of a call in the step {:?} does not fit `formatVersion`", step.id)));
    }
    Ok(())
}

/// Makes steps of the entries of a compact plan.
pub(crate) struct Expander {
    /// Without steps.
    pub plan: PlanDocument,
    templates: BTreeMap<String, String>,
}

impl Expander {
    /// Also returns the entries of `steps`.
    pub(crate) fn read(text: &[u8]) -> Result<(Self, Vec<Value>)> {
        let mut fields: Map<String, Value> = serde_json::from_slice(text)?;
        let templates: BTreeMap<String, Value> = serde_json::from_value(fields.shift_remove("templates").unwrap_or_else(|| json!({})))?;
        let templates = templates.into_iter().map(|(name, step)| (name, step.to_string())).collect();
        let Some(Value::Array(entries)) = fields.insert("steps".into(), json!([])) else {
            return Err(Error::custom("`steps` is missing, or is not a list"));
        };
        let expander = Self { plan: serde_json::from_value(fields.into())?, templates };
        if entries.iter().filter_map(|entry| expander.template_of(entry)).map(str::len).sum::<usize>() > EXPANSION_LIMIT {
            return Err(Error::custom(format!("its steps have more than {EXPANSION_LIMIT} bytes")));
        }
        Ok((expander, entries))
    }

    pub(crate) fn step(&self, entry: Value) -> Result<StepDocument> {
        let id = entry.get("id").cloned().unwrap_or_default();
        let step = match (self.template_of(&entry), entry.get("template")) {
            (Some(template), _) => {
                serde_json::from_value::<TemplatedStep>(entry).and_then(|step| step.expand(template, &self.plan.machines))
            }
            (None, Some(name)) => Err(Error::custom(format!("`templates` has no entry {name}"))),
            (None, None) => serde_json::from_value(entry),
        };
        let step = step.map_err(|error| Error::custom(format!("step {id}: {error}")))?;
        check_shell(&step, true).map(|()| step)
    }

    fn template_of(&self, entry: &Value) -> Option<&str> {
        self.templates.get(entry.get("template")?.as_str()?).map(String::as_str)
    }
}

/// The JSON Schema of a compact `plan.json`.
pub fn schema() -> Value {
    let mut schema = super::schema();
    let mut templated = schemars::schema_for!(TemplatedStep).to_value();
    templated.as_object_mut().into_iter().for_each(|fields| fields.retain(|key, _| !["$schema", "$defs", "title"].contains(&key.as_str())));
    let step = json!({ "$ref": "#/$defs/StepDocument" });
    let changes = [
        ("", "$id", json!("replank/plan.v2.json")),
        ("", "title", json!("replank plan, format 2")),
        ("/$defs", "TemplatedStep", templated),
        ("/$defs/Command", "required", json!(["on", "timeoutSeconds"])),
        ("/$defs/Command", "oneOf", json!([{ "required": ["call"] }, { "required": ["shell"] }])),
        ("/$defs/Command/properties/shell", "description", json!("The command of a hook, for bash. Fails by its exit code.")),
        ("/properties/formatVersion", "description", json!("`2.<minor>`. A consumer accepts every minor version.")),
        ("/properties/steps", "items", json!({ "oneOf": [step, { "$ref": "#/$defs/TemplatedStep" }] })),
        ("/properties", "templates", json!({ "description": "Steps with placeholders.", "type": "object", "additionalProperties": step })),
    ];
    for (parent, key, value) in changes {
        schema.pointer_mut(parent).and_then(Value::as_object_mut).and_then(|fields| fields.insert(key.to_owned(), value));
    }
    schema
}
