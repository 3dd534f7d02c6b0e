//! What holds for every spec: random ones walk through the whole pipeline, and named ones are kept as snapshots.
//!
//! `REPLANK_PROPERTY_CASES` asks for more cases than the usual few.

pub mod any;
mod bytes;
mod difference;
pub mod embedded;
pub mod generate;
mod helpers;
mod ipv6;
mod kubeadm;
mod program;
mod refusals;
mod restarts;
pub mod safety;
mod simulate;
pub mod spec;
pub mod systemd;
mod topologies;

use proptest::test_runner::{Config, RngSeed};
use replank::ir::Plan;
use replank::model::Migration;
use replank::source::SourceFile;

/// `usual` cases, the same in every run; or as many as the environment asks for, others each time.
pub fn cases(usual: u32) -> Config {
    let asked = std::env::var("REPLANK_PROPERTY_CASES").ok().and_then(|asked| asked.parse().ok());
    let rng_seed = if asked.is_some() { RngSeed::Random } else { RngSeed::Fixed(1) };
    // Each try of a smaller input compiles a plan: without a limit in milliseconds, one failure takes 20 minutes.
    let shrinking = Config { max_shrink_iters: 2_000, max_shrink_time: 60_000, ..Config::default() };
    Config { rng_seed, cases: asked.unwrap_or(usual), failure_persistence: None, fork: false, ..shrinking }
}

fn file(text: &str) -> SourceFile {
    SourceFile::new("migration.yaml", text)
}

/// What the spec means; `None` where it is wrong.
fn resolved(text: &str) -> Option<Migration> {
    let document = replank::spec::read(&file(text)).ok()?;
    replank::distribution::resolve(&document).ok().map(|(migration, ..)| migration)
}

fn planned(text: &str) -> Option<(Migration, Plan)> {
    let migration = resolved(text)?;
    let plan = replank::plan::plan(&migration).unwrap_or_else(|findings| panic!("the planner refuses: {findings:?}\n{text}"));
    Some((migration, plan))
}
