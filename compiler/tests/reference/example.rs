//! Examples of the page: for each block the one with the most keys, out of specs that replank reads without an error.
//!
//! Writes YAML as people do: short lists and mappings on one line.

use std::sync::LazyLock;

use super::page::Section;
use super::words::{Words, reference};
use crate::house::{files, with_inventories};
use serde_json::{Map, Value};

const WIDEST: usize = 120;

/// The examples, and specs that have every key. Binaries under systemd come last: their settings of etcd are no example for others.
static SPECS: LazyLock<[Vec<Value>; 3]> = LazyLock::new(|| {
    let mut specs = [Vec::new(), Vec::new(), Vec::new()];
    for (path, text) in [files("examples"), files("compiler/tests/injection")].concat() {
        if !path.ends_with(".yaml") || !text.contains("kind: Migration") {
            continue;
        }
        let document = replank::spec::read(&with_inventories(&path, &text)).unwrap_or_else(|findings| panic!("{path}: {findings:?}"));
        replank::distribution::resolve(&document).unwrap_or_else(|findings| panic!("{path}: {findings:?}"));
        let spec: Value = serde_yaml::from_str(&text).unwrap();
        let is_last = spec.pointer("/spec/cluster/distribution/systemd").is_some();
        specs[if is_last { 2 } else { usize::from(!path.starts_with("examples")) }].push((path, spec));
    }
    specs.map(|mut specs| {
        specs.sort_by(|(one, _), (other, _)| one.cmp(other));
        specs.into_iter().map(|(_, spec)| spec).collect()
    })
});

pub fn of(words: &Words<'_>, section: &Section<'_>) -> Option<String> {
    // Of these the whole spec at the top is the example.
    let is_shown = |place: &&Vec<String>| !matches!(place.last().map(String::as_str), None | Some("spec" | "cluster" | "distribution"));
    let place = section.places.iter().find(is_shown)?;
    let (name, fields) = SPECS.iter().find_map(|specs| longest(specs, &section.places))?;
    let is_of_many = place.last().is_some_and(|last| last == "*");
    let key = place.iter().rev().find(|key| *key != "*").unwrap();
    let shown = Value::Object(without_blocks(words, section.schema, fields));
    let shown = match (is_of_many, name) {
        (true, "") => Value::Array(vec![shown]),
        (true, name) => Value::Object(Map::from_iter([(name.to_owned(), shown)])),
        (false, _) => shown,
    };
    let example = format!("{key}:\n{}", block(&shown, 1));
    let read: Value = serde_yaml::from_str(&example).unwrap_or_else(|error| panic!("{error}: {example}"));
    assert!(read.is_object());
    Some(example)
}

/// The block with the most keys, the first of several.
fn longest<'v>(specs: &'v [Value], places: &[Vec<String>]) -> Option<(&'v str, &'v Map<String, Value>)> {
    let mut found = Vec::new();
    for spec in specs {
        places.iter().for_each(|place| values(spec, place, "", &mut found));
    }
    let blocks = found.into_iter().filter_map(|(name, value)| Some((name, value.as_object()?)));
    blocks.rev().max_by_key(|(_, fields)| fields.len())
}

/// Every value at a place, with the name that stands for the last `*` of a mapping.
fn values<'v>(value: &'v Value, place: &[String], name: &'v str, found: &mut Vec<(&'v str, &'v Value)>) {
    match (place, value) {
        ([], value) => found.push((name, value)),
        ([first, rest @ ..], Value::Object(fields)) if first == "*" => {
            fields.iter().for_each(|(key, value)| values(value, rest, key, found))
        }
        ([first, rest @ ..], Value::Array(items)) if first == "*" => items.iter().for_each(|item| values(item, rest, "", found)),
        ([first, rest @ ..], Value::Object(fields)) => fields.get(first).into_iter().for_each(|value| values(value, rest, "", found)),
        _ => {}
    }
}

/// Long blocks that may be left out have examples of their own.
fn without_blocks(words: &Words<'_>, schema: &Value, fields: &Map<String, Value>) -> Map<String, Value> {
    let required = |key: &str| schema["required"].as_array().is_some_and(|required| required.iter().any(|name| name == key));
    let has_section = |key: &str| {
        let field = &schema["properties"][key];
        [field, &field["items"], &field["additionalProperties"]]
            .into_iter()
            .any(|field| reference(field).is_some_and(|name| words.sections.contains_key(name)))
    };
    let is_shown = |key: &str, value: &Value| required(key) || !has_section(key) || line(value).is_some_and(|text| text.len() < 170);
    fields.iter().filter(|(key, value)| is_shown(key, value)).map(|(key, value)| (key.clone(), value.clone())).collect()
}

fn block(value: &Value, depth: usize) -> String {
    let indent = "  ".repeat(depth);
    let entry = |start: String, value: &Value| match (line(value), value) {
        (Some(text), _) if start.len() + text.len() < WIDEST => format!("{start}{text}\n"),
        (_, Value::String(text)) if text.contains('\n') => {
            let lines: String = text.lines().map(|line| format!("{indent}  {line}\n")).collect();
            format!("{start}|\n{lines}")
        }
        (_, Value::Array(_) | Value::Object(_)) => format!("{}\n{}", start.trim_end(), block(value, depth + 1)),
        (text, _) => format!("{start}{}\n", text.unwrap()),
    };
    match value {
        Value::Object(fields) => fields.iter().map(|(key, value)| entry(format!("{indent}{}: ", scalar(key)), value)).collect(),
        Value::Array(items) => items
            .iter()
            .map(|item| match item {
                // The first key stands behind the dash.
                Value::Object(_) if line(item).is_none_or(|text| text.len() + indent.len() > WIDEST) => {
                    let text = block(item, depth + 1);
                    format!("{indent}- {}", &text[indent.len() + 2..])
                }
                _ => entry(format!("{indent}- "), item),
            })
            .collect(),
        _ => panic!("{value} is no block"),
    }
}

/// A value on one line, unless it has lines itself.
fn line(value: &Value) -> Option<String> {
    Some(match value {
        Value::String(text) if text.contains('\n') => return None,
        Value::String(text) => scalar(text),
        Value::Array(items) => format!("[{}]", items.iter().map(line).collect::<Option<Vec<_>>>()?.join(", ")),
        Value::Object(fields) => {
            let fields = fields.iter().map(|(key, value)| Some(format!("{}: {}", scalar(key), line(value)?)));
            format!("{{{}}}", fields.collect::<Option<Vec<_>>>()?.join(", "))
        }
        other => other.to_string(),
    })
}

/// Without quotes where YAML reads the same text.
fn scalar(text: &str) -> String {
    let read = |text: &str| serde_yaml::from_str::<Value>(&format!("{{a: [{text}]}}")).ok();
    let is_plain = read(text).is_some_and(|value| value["a"][0] == text && value["a"].as_array().is_some_and(|items| items.len() == 1));
    if is_plain { text.to_owned() } else { Value::from(text).to_string() }
}
