//! replank compiles one YAML file into a migration plan for a running Kubernetes cluster, and verifies the plan before it is written.
//!
//! Data flows through the modules below in one direction; each `mod` line stands in reading order, and
//! `compiler/tests/house/imports.rs` has the table of who may import whom. `pipeline` calls them all in order: read that first.

pub mod diag;
pub mod source;

pub mod diff;
pub mod ir;
pub mod lower;
pub mod model;
pub mod page;
pub mod plan;
pub mod render;
pub mod repository;
pub mod spec;
pub mod verify;
pub mod write;

#[cfg(feature = "rehearse")]
pub mod rehearse;

pub mod cli;
pub mod continuation;
pub mod import;
pub mod pipeline;
