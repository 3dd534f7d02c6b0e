//! Recognizes the format of a file by its content, and calls its reader.

mod balancer;
mod braces;
mod collected;
mod documents;
mod k3s;
mod keepalived;
mod members;
mod nodes;
mod pod;
mod unit;
mod unknown;

use super::evidence::Evidence;
use crate::external::origin::{Malformed, Origin};
use crate::external::text::{self, statements};
use crate::external::{inventory, json, yaml};
use crate::source;
pub(super) use k3s::settings as k3s_settings;

/// Why a file adds nothing to the evidence. Each text begins with the path.
#[derive(Debug, PartialEq, Eq)]
pub enum Unread {
    /// The file has none of the known formats.
    Unknown(String),
    /// The file has a known format, and an error.
    Malformed(String),
}

enum Failure {
    /// What the file looks like.
    Unknown(String),
    /// An error in a file whose format is not known yet.
    Syntax(Malformed),
    Malformed(Malformed),
}

impl From<Malformed> for Failure {
    fn from(malformed: Malformed) -> Self {
        Self::Malformed(malformed)
    }
}

/// Adds a file to the evidence. `path` appears in comments; its directories may name the machine of the file, or `group_vars`.
///
/// # Errors
/// For a file of another format, or with an error.
pub fn read(evidence: &mut Evidence, path: &str, bytes: Vec<u8>) -> Result<(), Unread> {
    if let Some(kind) = unknown::binary(&bytes) {
        return Err(Unread::Unknown(format!("{path}: {kind}")));
    }
    let cleaned = text::clean(&source::decode_lossy(bytes));
    let origin = Origin::of_file(path, cleaned.host);
    read_text(evidence, &cleaned.text, &origin).map_err(|failure| match failure {
        Failure::Unknown(kind) => Unread::Unknown(format!("{path}: {kind}")),
        Failure::Syntax(Malformed { line, message }) => Unread::Unknown(format!("{}: {message}", origin.at(line))),
        Failure::Malformed(Malformed { line, message }) => Unread::Malformed(format!("{}: {message}", origin.at(line))),
    })
}

fn read_text(evidence: &mut Evidence, text: &str, file: &Origin) -> Result<(), Failure> {
    if let Some(scope) = inventory::scope_of(&file.file.path) {
        return read_variables(evidence, text, file, scope);
    }
    let first = statements(text).next().unwrap_or_default();
    if collected::matches(text) {
        Ok(collected::read(evidence, text, file)?)
    } else if members::matches(first) {
        Ok(members::read_text(evidence, text, file)?)
    } else if nodes::is_table(first) {
        Ok(nodes::read_table(evidence, text, file)?)
    } else if first.starts_with('{') || first.starts_with("[{") || first == "[" {
        let comments = text.lines().take_while(|line| line.trim().is_empty() || line.starts_with('#'));
        let (lines, bytes) = comments.fold((0, 0), |(lines, bytes), line| (lines + 1, bytes + line.len() + 1));
        let tree = json::document(text.get(bytes..).unwrap_or_default(), lines).map_err(Failure::Syntax)?;
        documents::read(evidence, &[tree], file)
    } else if is_yaml(first) {
        documents::read(evidence, &yaml::documents(text, 0).map_err(Failure::Syntax)?, file)
    } else {
        read_configuration(evidence, text, file)
    }
}

fn read_configuration(evidence: &mut Evidence, text: &str, file: &Origin) -> Result<(), Failure> {
    if text.trim_start().starts_with("#!") {
        Err(Failure::Unknown(unknown::text(text)))
    } else if unit::matches(text) {
        unit::read(evidence, text, file)
    } else if keepalived::matches(text) {
        Ok(keepalived::read(evidence, text, file)?)
    } else if balancer::is_nginx(text) {
        Ok(balancer::read_nginx(evidence, text, file, None)?)
    } else if balancer::is_haproxy(text) {
        balancer::read_haproxy(evidence, text, file, None);
        Ok(())
    } else if unit::is_environment(text) {
        unit::read_environment(evidence, text, file);
        Ok(())
    } else if inventory::is_ini(text) {
        documents::add_inventory(evidence, inventory::read_ini(text, file)?, file)
    } else {
        Err(Failure::Unknown(unknown::text(text)))
    }
}

/// A file below `group_vars` or `host_vars`.
fn read_variables(evidence: &mut Evidence, text: &str, file: &Origin, scope: inventory::Scope) -> Result<(), Failure> {
    if text.trim_start().starts_with("$ANSIBLE_VAULT") {
        return Err(Failure::Unknown(unknown::text(text)));
    }
    for tree in yaml::documents(text, 0)? {
        evidence.variable_files.push(inventory::VariableFile::new(scope.clone(), &tree, file));
    }
    Ok(())
}

fn is_yaml(first: &str) -> bool {
    let word = first.split_whitespace().next().unwrap_or_default();
    word.ends_with(':') || word == "---" || word == "-" || word == "%YAML"
}
