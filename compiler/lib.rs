//! replank compiles one YAML file into a migration plan for a running Kubernetes cluster, and verifies the plan before it is written.
//!
//! Data flows through the modules in one direction. `pipeline` calls them in order: read that first. `ARCHITECTURE.md` describes each module.

pub mod cli;
pub mod continuation;
pub mod diag;
pub mod diff;
pub mod distribution;
mod external;
pub mod format;
pub mod import;
pub mod ir;
pub mod lower;
pub mod model;
pub mod page;
pub mod pipeline;
pub mod plan;
#[cfg(feature = "rehearse")]
pub mod rehearse;
pub mod render;
pub mod repository;
pub mod source;
pub mod spec;
pub mod verify;
pub mod write;
