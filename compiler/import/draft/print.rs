//! Writes an outline as YAML with comments, which no serializer does.

use serde_json::Value;

use super::outline::{Item, Outline, has_question};
use crate::diag::render::is_hidden;
use crate::render::{RenderError, starter, yaml};

/// A longer list or mapping gets a line for each item.
const LONGEST_FLOW: usize = 100;
/// A longer key needs `?` in front of it (YAML 1.2, section 7.4.2, has a limit of 1,024 characters).
const LONGEST_IMPLICIT_KEY: usize = 1000;

pub fn text(outline: &Outline) -> Result<String, RenderError> {
    let mut text = starter::draft_heading()?.to_owned();
    write_outline(&mut text, outline, 0);
    Ok(text)
}

fn write_outline(text: &mut String, outline: &Outline, depth: usize) {
    for (key, item) in &outline.0 {
        match item {
            Item::Value { value, comment } => write_value(text, key, value, comment, depth),
            Item::Map(below) => {
                write_line(text, depth, &format!("{}:", block_key(key, depth)), "");
                write_outline(text, below, depth + 1);
            }
        }
    }
}

fn write_value(text: &mut String, key: &str, value: &Value, comment: &str, depth: usize) {
    let (key, line) = (block_key(key, depth), flow(value));
    let is_long = line.len() > LONGEST_FLOW || has_question(value);
    match value {
        Value::Object(fields) if is_long => {
            write_line(text, depth, &format!("{key}:"), comment);
            fields.iter().for_each(|(key, field)| write_value(text, key, field, "", depth + 1));
        }
        Value::Array(items) if is_long => {
            write_line(text, depth, &format!("{key}:"), comment);
            items.iter().for_each(|item| write_line(text, depth + 1, &format!("- {}", flow(item)), ""));
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) | Value::Object(_) => {
            write_line(text, depth, &format!("{key}: {line}"), comment);
        }
    }
}

fn write_line(text: &mut String, depth: usize, content: &str, comment: &str) {
    text.extend([&"  ".repeat(depth), content]);
    if !comment.is_empty() {
        text.extend(["  # ", &escaped(comment)]);
    }
    text.push('\n');
}

fn flow(value: &Value) -> String {
    match value {
        Value::String(text) => scalar(text),
        Value::Array(items) => format!("[{}]", items.iter().map(flow).collect::<Vec<_>>().join(", ")),
        Value::Object(fields) => {
            format!(
                "{{{}}}",
                fields.iter().map(|(key, field)| format!("{}: {}", key_with(key, ""), flow(field))).collect::<Vec<_>>().join(", ")
            )
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}

fn block_key(key: &str, depth: usize) -> String {
    key_with(key, &format!("\n{}", "  ".repeat(depth)))
}

/// `ending` stands between an explicit key and its colon.
fn key_with(key: &str, ending: &str) -> String {
    let key = scalar(key);
    if key.len() > LONGEST_IMPLICIT_KEY { format!("? {key}{ending}") } else { key }
}

/// Without quotes only if YAML 1.1 and 1.2 read it as text, also inside of brackets.
fn scalar(text: &str) -> String {
    let is_word = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._/+-=".contains(&byte)) && !text.starts_with('-');
    if is_word && yaml::is_plain(text) { text.to_owned() } else { escaped(&Value::from(text).to_string()) }
}

/// A line break in the name of a file would end its comment.
fn escaped(text: &str) -> String {
    let is_escaped = |character: char| {
        character.is_control() || is_hidden(character) || matches!(character, '\u{2028}' | '\u{2029}' | '\u{fffe}' | '\u{ffff}')
    };
    text.chars()
        .map(|character| if is_escaped(character) { format!("\\U{:08X}", u32::from(character)) } else { character.to_string() })
        .collect()
}
