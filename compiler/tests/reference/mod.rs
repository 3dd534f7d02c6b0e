//! `docs/reference/spec.md`, the reference of the spec, is made of the schema, and its examples are parts of specs that are read without an error.
//!
//! Does not say anything about a key; the comments of `compiler/spec/v1alpha1` do.

mod example;
mod page;
mod words;

use crate::house::{root, with_inventories};
use replank::pipeline;

/// What stands above the tables.
const HEAD: &str = include_str!("head.md");

#[test]
fn the_reference_is_current_as_the_schemas_are() {
    let path = root().join("docs/reference/spec.md");
    let text = page::text(HEAD);
    if std::env::var_os("REPLANK_UPDATE").is_some() {
        std::fs::write(&path, &text).unwrap();
    }
    let committed = std::fs::read_to_string(&path).unwrap_or_default();
    assert!(committed == text, "docs/reference/spec.md is not current; mend it with: REPLANK_UPDATE=1 cargo test schemas");
}

#[test]
fn the_first_spec_of_the_reference_has_a_plan() {
    let spec = HEAD.split("```yaml\n").find(|block| block.starts_with("apiVersion:")).unwrap().split("```").next().unwrap();
    let judged = pipeline::judge(&with_inventories("migration.yaml", spec)).unwrap_or_else(|refusal| panic!("{refusal:?}"));
    assert!(!judged.plan.steps.is_empty());
}

#[test]
fn each_key_of_a_spec_is_described() {
    let schema = replank::spec::schema();
    let types = schema["$defs"].as_object().unwrap().iter().map(|(name, schema)| (name.as_str(), schema));
    let mut missing = Vec::new();
    for (name, schema) in types.chain([("Migration", &schema)]) {
        let keys = schema["properties"].as_object().into_iter().flatten();
        let silent = keys.filter(|(_, field)| !field["description"].as_str().is_some_and(|text| text.ends_with('.')));
        missing.extend(silent.map(|(key, _)| format!("{name}.{key}")));
    }
    assert!(missing.is_empty(), "without a description that ends with a full stop: {missing:?}");
}

#[test]
fn each_link_of_the_reference_has_a_heading() {
    let text = page::text(HEAD);
    let headings: Vec<String> = text.lines().filter(|line| line.starts_with("##")).map(words::anchor).collect();
    for target in text.split("](#").skip(1).filter_map(|rest| rest.split(')').next()) {
        assert_eq!(headings.iter().filter(|heading| *heading == target).count(), 1, "#{target}");
    }
}
