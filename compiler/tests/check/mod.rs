//! `run.sh check`: the table of requirements, the findings of the library, and the report.

mod add_ons;
mod certificates;
mod models;
mod network;
mod own_units;
mod portability;
mod recipe;
mod report;
mod requirements;
mod services;
mod upstream;
mod workloads;

use std::fs;

use replank::pipeline::compile;
use replank::render::Tree;
use replank::source::SourceFile;

use crate::house::root;

/// The plan of an example after these replacements in its spec.
fn example(name: &str, edits: &[(&str, &str)]) -> Tree {
    let mut spec = fs::read_to_string(root().join("examples").join(name).join("migration.yaml")).unwrap();
    for (from, to) in edits {
        assert!(spec.contains(from), "{from}");
        spec = spec.replacen(from, to, 1);
    }
    compile(&SourceFile::new("migration.yaml", &spec), &[]).unwrap_or_else(|refusal| panic!("{refusal:?}")).tree
}

/// `problem NAME` or `note NAME` for each finding in the output.
fn names(output: &str) -> Vec<String> {
    let findings = output.lines().filter(|line| line.starts_with("problem") || line.starts_with("note"));
    let mut names: Vec<String> =
        findings.map(|line| line.split(' ').take(2).map(|word| word.trim_end_matches(':')).collect::<Vec<_>>().join(" ")).collect();
    names.sort();
    names.dedup();
    names
}
