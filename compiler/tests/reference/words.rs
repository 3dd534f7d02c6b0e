//! How the page says what a value may be, what it is where nothing is written, and what it means.
//!
//! Does not know the order of the page.

use indexmap::IndexMap;
use serde_json::Value;

use super::page::Section;

pub struct Words<'s> {
    pub schema: &'s Value,
    pub sections: &'s IndexMap<String, Section<'s>>,
}

impl Words<'_> {
    /// What may be written.
    pub fn value(&self, field: &Value) -> String {
        if let Some(name) = reference(field) {
            if let Some(section) = self.sections.get(name) {
                return format!("[mapping](#{})", anchor(&section.title));
            }
            return self.value(&self.schema["$defs"][name]);
        }
        if let Some(choices) = field["anyOf"].as_array() {
            return choices.iter().map(|choice| self.value(choice)).collect::<Vec<_>>().join(" or ");
        }
        if let Some(choices) = field["enum"].as_array() {
            let choices: Vec<String> = choices.iter().map(|choice| format!("`{}`", choice.as_str().unwrap())).collect();
            return if choices.len() > 1 { format!("one of {}", choices.join(", ")) } else { choices.concat() };
        }
        match field["type"].as_str() {
            Some("string") if field["patternErrorMessage"].is_string() => noun(field),
            Some("string") => "text".to_owned(),
            Some("boolean") => "`true` or `false`".to_owned(),
            Some("integer") => format!("number from {} to {}", field["minimum"], field["maximum"]),
            Some("array") => format!("list of {}", plural(&self.value(&field["items"]))),
            Some("object") if field["additionalProperties"].is_object() => {
                let key = if field["propertyNames"].is_object() { self.value(&field["propertyNames"]) } else { "key".to_owned() };
                format!("mapping from {key} to {}", self.value(&field["additionalProperties"]))
            }
            Some("object") => "mapping".to_owned(),
            _ if field["items"].is_object() => "text, number, `true`, `false` or list of texts".to_owned(),
            _ => "text, number, `true` or `false`".to_owned(),
        }
    }

    /// The texts of a fixed form, with what each may consist of.
    pub fn forms(&self) -> String {
        let types = self.schema["$defs"].as_object().unwrap().values();
        let forms = types.filter_map(|schema| Some((noun(schema), schema["patternErrorMessage"].as_str()?.strip_prefix("expected ")?)));
        let mut lines: Vec<String> = forms.map(|(name, form)| format!("| {} | {} |\n", cell(&name), cell(form))).collect();
        lines.sort_by_key(|line| line.to_lowercase());
        format!("\n## Forms of values\n\n| value | form |\n| --- | --- |\n{}", lines.concat())
    }

    /// What a key means, and what holds where it is not written.
    pub fn meaning(&self, field: &Value, is_required: bool) -> (String, String) {
        let said = field["description"].as_str().unwrap();
        let (mut meaning, said_default) = match said.split_once(" Default: ") {
            Some((before, default)) => (before.to_owned(), Some(default.trim_end_matches('.').to_owned())),
            None => (said.to_owned(), None),
        };
        let target = reference(field).map_or(field, |name| &self.schema["$defs"][name]);
        let choices = target["enum"].as_array().into_iter().flatten().zip(target["enumDescriptions"].as_array().into_iter().flatten());
        for (choice, description) in choices {
            meaning.push_str(&format!(" `{}`: {}", choice.as_str().unwrap(), lower_first(description.as_str().unwrap())));
        }
        let default = match (&field["default"], said_default) {
            _ if is_required => "**required**".to_owned(),
            (_, Some(default)) => default,
            (Value::Null, None) => "–".to_owned(),
            (Value::Object(fields), None) if fields.is_empty() => "none".to_owned(),
            (Value::Array(items), None) if items.is_empty() => "none".to_owned(),
            (Value::Object(_), None) => "the defaults of its keys".to_owned(),
            (Value::String(text), None) => format!("`{text}`"),
            (other, None) => format!("`{other}`"),
        };
        (meaning, default)
    }
}

pub fn reference(field: &Value) -> Option<&str> {
    field["$ref"].as_str()?.strip_prefix("#/$defs/")
}

/// The first words of a type's description are its name.
fn noun(schema: &Value) -> String {
    let text = schema["description"].as_str().unwrap().split(". ").next().unwrap().trim_end_matches('.');
    lower_first(["A ", "An ", "The "].into_iter().find_map(|article| text.strip_prefix(article)).unwrap_or(text))
}

fn plural(noun: &str) -> String {
    match noun.split_once(' ') {
        _ if noun.starts_with('[') => noun.replace("[mapping]", "[mappings]"),
        _ if noun.starts_with("taint,") => "taints".to_owned(),
        _ if noun.starts_with("one argument") => "arguments".to_owned(),
        Some(("name", rest)) if rest.ends_with("of kubeadm") => "names of kubeadm's preflight checks".to_owned(),
        Some(("name", rest)) => format!("names of {}s", rest.trim_start_matches("of a ")),
        _ if noun.ends_with("address") => format!("{noun}es"),
        _ if noun.ends_with("text") => noun.to_owned(),
        _ => format!("{noun}s"),
    }
}

/// `DNS` and `kubelet` stay as they are.
fn lower_first(text: &str) -> String {
    let mut rest = text.chars();
    let first = rest.next().unwrap();
    let is_name = rest.clone().next().is_some_and(|second| second.is_uppercase() || second.is_ascii_digit());
    if is_name { text.to_owned() } else { format!("{}{}", first.to_lowercase(), rest.as_str()) }
}

/// A text as it must stand in a table.
pub fn cell(text: &str) -> String {
    text.replace('|', "\\|")
}

/// What GitHub makes of a heading.
pub fn anchor(heading: &str) -> String {
    let text = heading.trim_start_matches('#').trim().to_lowercase();
    text.chars()
        .filter(|character| character.is_alphanumeric() || matches!(character, ' ' | '-' | '_'))
        .map(|character| if character == ' ' { '-' } else { character })
        .collect()
}
