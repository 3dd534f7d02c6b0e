//! The page: a section for each block of the schema, in the order in which its keys are declared, each block once.
//!
//! Does not know how a type is called, nor where examples come from.

use indexmap::IndexMap;
use serde_json::Value;

use super::example;
use super::words::{Words, cell};

/// Blocks that occur in several parts of a spec stand at the end, under a name of their own.
const SHARED: &[(&str, &str)] = &[("Secret", "References to secrets"), ("Command", "Commands")];

/// The keys whose sections come before the others, in this order.
const FIRST: &[&str] =
    &["The file", "metadata", "spec", "machines", "source", "ssh", "kubeconfig", "cluster", "kubeadm", "k3s", "kubean", "systemd"];

/// A block of the spec with every place at which it may stand: `*` is a name or an item of a list.
pub struct Section<'s> {
    pub schema: &'s Value,
    pub places: Vec<Vec<String>>,
    pub title: String,
}

pub fn text(head: &str) -> String {
    let schema = replank::spec::schema();
    let file = Section { schema: &schema, places: vec![Vec::new()], title: String::new() };
    let mut sections = IndexMap::from([("Migration".to_owned(), file)]);
    collect(&schema, &schema, &mut Vec::new(), &mut sections);
    for (name, section) in &mut sections {
        section.title = title(name, &section.places);
    }
    // What every spec has comes first, then the distributions by how common they are.
    let rank = |title: &str| {
        FIRST.iter().position(|first| title.trim_start_matches('`').split(['`', '.']).next() == Some(first)).unwrap_or(FIRST.len())
    };
    sections.sort_by_cached_key(|_, section| rank(&section.title));
    for (name, _) in SHARED {
        let shared = sections.shift_remove(*name).unwrap();
        sections.insert((*name).to_owned(), shared);
    }
    let words = Words { schema: &schema, sections: &sections };
    let parts = sections.values().map(|section| part(&words, section));
    let source = "\n<!-- Made from compiler/spec/v1alpha1 and compiler/tests/reference by: REPLANK_UPDATE=1 cargo test schemas -->\n";
    [head.to_owned()].into_iter().chain(parts).chain([words.forms(), source.to_owned()]).collect()
}

/// Depth first: what a key holds follows the block of the key.
fn collect<'s>(whole: &'s Value, schema: &'s Value, path: &mut Vec<String>, sections: &mut IndexMap<String, Section<'s>>) {
    if let Some(name) = schema["$ref"].as_str().and_then(|reference| reference.strip_prefix("#/$defs/")) {
        let target = &whole["$defs"][name];
        if target["properties"].is_object() {
            let is_known = sections.contains_key(name);
            let section =
                sections.entry(name.to_owned()).or_insert_with(|| Section { schema: target, places: Vec::new(), title: String::new() });
            section.places.push(path.clone());
            if is_known {
                return;
            }
        }
        return collect(whole, target, path, sections);
    }
    for branch in schema["anyOf"].as_array().into_iter().flatten() {
        collect(whole, branch, path, sections);
    }
    for (key, field) in schema["properties"].as_object().into_iter().flatten() {
        path.push(key.clone());
        collect(whole, field, path, sections);
        path.pop();
    }
    for inside in ["items", "additionalProperties"].into_iter().map(|key| &schema[key]).filter(|inside| inside.is_object()) {
        path.push("*".to_owned());
        collect(whole, inside, path, sections);
        path.pop();
    }
}

/// The key, or the keys, without what every reader knows to stand above.
fn title(name: &str, places: &[Vec<String>]) -> String {
    if let Some((_, title)) = SHARED.iter().find(|(shared, _)| *shared == name) {
        return (*title).to_owned();
    }
    if places.iter().any(Vec::is_empty) {
        return "The file".to_owned();
    }
    let short = |place: &Vec<String>| {
        let keys: Vec<&str> = place.iter().map(String::as_str).filter(|key| *key != "*").collect();
        let known = match keys.as_slice() {
            ["spec", "cluster", "distribution", _, ..] => 3,
            ["spec", _, ..] => 1,
            _ => 0,
        };
        format!("`{}`", keys[known..].join("."))
    };
    places.iter().map(short).collect::<Vec<_>>().join(", ")
}

fn part(words: &Words<'_>, section: &Section<'_>) -> String {
    let level = if section.title.contains('.') { "###" } else { "##" };
    let mut text = format!("\n{level} {}\n\n{}\n", section.title, section.schema["description"].as_str().unwrap());
    let places: Vec<String> = section.places.iter().map(|place| format!("`{}`", place.join(".").replace(".*", ""))).collect();
    let is_said = places.join(", ").replace("spec.", "") == section.title || section.places.iter().any(Vec::is_empty);
    if !is_said {
        text.push_str(&format!("\nPlace in the file: {}.\n", places.join(", ")));
    }
    text.push_str("\n| key | value | default | meaning |\n| --- | --- | --- | --- |\n");
    let required: Vec<&str> = section.schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    for (key, field) in section.schema["properties"].as_object().unwrap() {
        let (meaning, default) = words.meaning(field, required.contains(&key.as_str()));
        text.push_str(&format!("| `{key}` | {} | {} | {} |\n", cell(&words.value(field)), cell(&default), cell(&meaning)));
    }
    if let Some(example) = example::of(words, section) {
        text.push_str(&format!("\n```yaml\n{example}```\n"));
    }
    text
}
