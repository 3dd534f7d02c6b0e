//! The JSON Schema of a migration, generated from the types that read it.
//!
//! Does not judge a document; `schema` does.

use schemars::generate::SchemaSettings;
use serde_json::Value;

use super::v1alpha1::Migration;

/// The schema's identity, for editors.
const ID: &str = "urn:replank:schema:migration:v1alpha1";

/// The JSON Schema of a migration.
pub fn schema() -> Value {
    let settings = SchemaSettings::draft2020_12().for_deserialize();
    let mut schema = settings.into_generator().into_root_schema_for::<Migration>().to_value();
    super::added::extend_schema(&mut schema);
    without_null(&mut schema);
    for_readers(&mut schema);
    let mut whole = serde_json::Map::new();
    if let Value::Object(generated) = schema {
        if let Some(dialect) = generated.get("$schema") {
            whole.insert("$schema".into(), dialect.clone());
        }
        whole.insert("$id".into(), ID.into());
        whole.extend(generated.into_iter().filter(|(key, _)| key != "$schema"));
    }
    Value::Object(whole)
}

/// An optional field may be absent, never null: `workers:` with nothing behind it is more often a slip than a wish.
fn without_null(schema: &mut Value) {
    match schema {
        Value::Object(fields) => {
            if fields.get("default").is_some_and(Value::is_null) {
                fields.shift_remove("default");
            }
            if let Some(Value::Array(types)) = fields.get_mut("type") {
                types.retain(|kind| kind != "null");
                if let [single] = types.as_slice() {
                    let single = single.clone();
                    fields.insert("type".into(), single);
                }
            }
            if let Some(Value::Array(choices)) = fields.get_mut("anyOf") {
                choices.retain(|choice| choice.get("type").is_none_or(|kind| kind != "null"));
                if let [Value::Object(single)] = choices.as_slice() {
                    let single = single.clone();
                    fields.shift_remove("anyOf");
                    fields.extend(single);
                }
            }
            fields.values_mut().for_each(without_null);
        }
        Value::Array(items) => items.iter_mut().for_each(without_null),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Texts as editors and messages show them: a description is one line, and the values of a list have theirs beside them.
fn for_readers(schema: &mut Value) {
    match schema {
        Value::Object(fields) => {
            if let Some(Value::String(text)) = fields.get_mut("description") {
                *text = text.replace('\n', " ");
            }
            if let Some(Value::Object(default)) = fields.get_mut("default") {
                default.retain(|_, value| !value.is_null());
            }
            if let Some((words, descriptions)) = fields.get("oneOf").and_then(described_words) {
                fields.shift_remove("oneOf");
                fields.insert("type".into(), "string".into());
                fields.insert("enum".into(), words);
                fields.insert("enumDescriptions".into(), descriptions);
            }
            fields.values_mut().for_each(for_readers);
        }
        Value::Array(items) => items.iter_mut().for_each(for_readers),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// The words of an enumeration whose every word has a description, and the descriptions in the same order.
fn described_words(choices: &Value) -> Option<(Value, Value)> {
    let of = |key: &str| -> Option<Vec<Value>> {
        choices.as_array()?.iter().map(|choice| choice.get(key).filter(|text| text.is_string()).cloned()).collect()
    };
    Some((Value::Array(of("const")?), Value::Array(of("description")?)))
}
