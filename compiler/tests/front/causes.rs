//! A refusal names its cause once, and what follows its help gets on.

use replank::pipeline::compile;
use replank::render::Language;
use replank::source::SourceFile;

use super::base::{BASE, BASE_KUBEADM, human};

#[test]
fn a_document_of_something_else_is_told_that_it_is_no_migration_and_nothing_more() {
    let shown = human("{\"formatVersion\": \"1.5\", \"steps\": [{\"password\": \"Tr0ub4dor\"}], \"machines\": {}}");
    assert!(shown.contains("expected a spec, with the keys `apiVersion`, `kind`, `metadata`, `spec`; found none of them"), "{shown}");
    assert_eq!(shown.matches("error[").count(), 1, "{shown}");
    assert!(!shown.contains("remove the key") && !shown.contains("Tr0ub4dor"), "{shown}");
}

#[test]
fn a_key_that_is_indented_wrongly_is_moved_and_not_removed() {
    let policy = human(&format!("{BASE}policy: {{minimumEtcdTolerance: 1}}\n"));
    assert!(policy.contains("help: move it: it is a key of `spec`") && !policy.contains("remove the key"), "{policy}");
}

/// The misspelt machine is a control plane and a candidate: lists that lack it say nothing about the others.
#[test]
fn an_unknown_machine_is_the_only_thing_that_is_said_of_its_roles() {
    let text = include_str!("../../../examples/k3s-replace-one/migration.yaml");
    let shown = human(&text.replacen("controlPlane: [node-1, node-2, node-4]", "controlPlane: [node1, node-2, node-4]", 1));
    assert!(shown.contains("[M101]") && shown.matches("error[").count() == 1, "{shown}");
}

#[test]
fn a_reason_that_a_comma_cuts_in_two_is_told_of_quotes() {
    let written = |reason: &str| human(&BASE.replacen("reason: the window is agreed", &format!("reason: {reason}"), 1));
    let shown = written("At night, as agreed with the team");
    assert!(shown.contains("help: inside of `{…}` a comma ends a text: put the whole text in quotes"), "{shown}");
    assert_eq!(written("\"At night, as agreed with the team\""), "");
}

#[test]
fn a_help_that_is_taken_from_the_schema_is_one_line() {
    let shown = human(&BASE_KUBEADM.replace("      interface: eth0\n", ""));
    assert!(shown.contains("expected the key `interface` in here") && !shown.contains("\\u{a}"), "{shown}");
}

/// As editors of Windows save it, and git on some systems.
#[test]
fn a_spec_with_other_line_ends_and_a_mark_compiles_to_the_same_bytes() {
    let text = include_str!("../../../examples/k3s-replace-one/migration.yaml");
    let files = |text: String| compile(&SourceFile::new("migration.yaml", text), &[Language::English]).unwrap().tree.files;
    let (plain, other) = (files(text.to_owned()), files(format!("\u{feff}{}", text.replace('\n', "\r\n"))));
    let differs: Vec<_> = plain.iter().filter(|(name, text)| other.get(*name) != Some(text)).map(|(name, _)| name).collect();
    assert!(differs.is_empty() && plain.len() == other.len(), "{differs:?}");
}

/// Copied from a page, or typed with a Chinese input method.
#[test]
fn a_character_that_only_looks_like_a_space_or_a_colon_is_named() {
    for (from, to, named) in [
        ("kind: Migration", "kind:\u{a0}Migration", "found a no-break space (U+00A0)"),
        ("kind: Migration", "kind\u{ff1a} Migration", "found a full-width colon (U+FF1A)"),
        ("kind: Migration", "kind:\u{3000}Migration", "found a full-width space (U+3000)"),
    ] {
        let shown = human(&BASE.replacen(from, to, 1));
        assert!(shown.contains("[S101]") && shown.contains(named), "{shown}");
    }
}

#[test]
fn a_wrong_separator_in_a_list_gets_advice_about_commas() {
    let text = include_str!("../../../examples/k3s-replace-one/migration.yaml");
    for (list, has_advice) in [
        ("[node-1, node-2 node-4]", true),
        ("[node-1，node-2，node-4]", true),
        ("[node-1、node-2、node-4]", true),
        ("[node-1; node-2; node-4]", true),
        ("['node-1, node-2, node-4']", true),
        ("[node-1, node-2, Node_4]", false),
    ] {
        let shown = human(&text.replacen("controlPlane: [node-1, node-2, node-4]", &format!("controlPlane: {list}"), 1));
        assert!(shown.contains("[S205]"), "{shown}");
        assert_eq!(shown.contains("with ASCII commas"), has_advice, "{shown}");
    }
}
