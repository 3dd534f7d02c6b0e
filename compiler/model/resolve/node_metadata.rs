//! Labels, annotations and taints for the Node object of a machine that joins.

use super::context::{Context, escape};
use crate::model::{NameError, NodeMetadata};
use crate::spec::v1alpha1 as spec;

pub fn resolve(context: &mut Context<'_>, pointer: &str, written: &spec::Node) -> NodeMetadata {
    let mut found = NodeMetadata { taints: written.taints.iter().map(|taint| taint.0.clone()).collect(), ..NodeMetadata::default() };
    for (key, value) in &written.labels {
        let value = context.parse(&format!("{pointer}/labels/{}", escape(&key.0)), &value.to_string(), label_value);
        found.labels.extend(value.map(|value| format!("{}={value}", key.0)));
    }
    for (key, value) in &written.annotations {
        let value = context.line(&format!("{pointer}/annotations/{}", escape(&key.0)), &value.to_string());
        found.annotations.insert(key.0.clone(), value);
    }
    for list in [&mut found.labels, &mut found.taints] {
        list.sort();
    }
    found
}

/// kubernetes.io, "Labels and Selectors": syntax and character set.
fn label_value(text: &str) -> Result<String, NameError> {
    let is_inside = |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
    let is_valid = text.len() <= 63 && text.chars().all(is_inside) && text.trim_matches(['-', '_', '.']) == text;
    let expected = "expected the value of a label: up to 63 letters, digits, `.`, `_` and `-`, beginning and ending with a letter or digit";
    if is_valid { Ok(text.to_owned()) } else { Err(NameError(expected.into())) }
}
