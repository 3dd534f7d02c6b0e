//! What else a machine does beside the cluster, by keepalived, nginx or under its own name, is left alone, or stops the plan before anything changes.
//! The plan's own commands run against real configurations.

mod haproxy;
mod keepalived;
mod kept;
mod machine;
mod names;
mod nginx;

use replank::format::StepDocument;
use replank::pipeline::{Compiled, compile};
use replank::render::Language;
use replank::source::SourceFile;

use crate::calls::script;
use crate::compiled::document;

/// c leaves, d joins, a and b stay.
const SWAP: &str = include_str!("swap.yaml");

fn compiled(spec: &str) -> Compiled {
    compile(&SourceFile::new("migration.yaml", spec), &[Language::English]).unwrap_or_else(|refusal| panic!("{refusal:?}"))
}

#[track_caller]
fn step(spec: &str, id: &str) -> &'static StepDocument {
    document(&compiled(spec)).steps.iter().find(|step| step.id == id).unwrap_or_else(|| panic!("there is no step {id}"))
}
