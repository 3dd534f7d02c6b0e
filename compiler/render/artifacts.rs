//! The files of one step.
//!
//! Every one starts with a comment that names the generator, the step and the JSON pointer of the part of the spec that caused it.
//! It has no line number, so that a comment in the spec changes no artifact.

use serde_json::{Map, json};

use super::engine::{Context, Engine};
use super::{RenderError, yaml};
use crate::format::StepDocument;
use crate::lower::artifact::{Artifact, Body};

/// Name and text of every file. The header is its first lines.
pub fn render(engine: &Engine, artifacts: &[Artifact], header: &str) -> Result<Vec<(&'static str, String)>, RenderError> {
    artifacts.iter().map(|artifact| Ok((artifact.name, kept_from_argo_cd(text(engine, &artifact.body, header)?)))).collect()
}

/// Argo CD ignores a file that contains this comment (argo-cd.readthedocs.io, "Directory", "Skipping File Rendering").
pub const NOT_FOR_ARGO_CD: &str = "# +argocd:skip-file-rendering\n";

fn kept_from_argo_cd(text: String) -> String {
    if text.contains("\napiVersion: ") && text.contains("\nkind: ") { text + NOT_FOR_ARGO_CD } else { text }
}

fn text(engine: &Engine, body: &Body, header: &str) -> Result<String, RenderError> {
    Ok(match body {
        Body::Yaml(value) => format!("{header}{}", yaml::write(value)?),
        Body::YamlDocuments(documents) => {
            let texts: Vec<String> = documents.iter().map(yaml::write).collect::<Result<_, _>>()?;
            format!("{header}{}", texts.join("---\n"))
        }
        Body::ConfigMap { name, namespace, entries } => {
            let mut data = Map::new();
            for (key, value) in entries {
                data.insert((*key).into(), format!("{header}{}", yaml::write(value)?).into());
            }
            let metadata = json!({ "name": name, "namespace": namespace });
            let fields = [("apiVersion", json!("v1")), ("kind", json!("ConfigMap")), ("metadata", metadata), ("data", data.into())];
            let object = fields.into_iter().collect();
            format!("{header}{}", yaml::write(&object)?)
        }
        Body::Template { template, context } => {
            let values = Context::new(&json!({ "header": header })).over(&Context::new(context));
            engine.render(&format!("files/{template}.j2"), &values)?
        }
    })
}

/// The comment with which the files of a step begin.
pub fn header(step: &StepDocument) -> String {
    format!(
        "# Made by replank {} for step {}.\n# Caused by {} of the spec. Change the spec, not this file.\n",
        env!("CARGO_PKG_VERSION"),
        step.id,
        step.because.pointer,
    )
}
