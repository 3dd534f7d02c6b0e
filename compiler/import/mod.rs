//! Drafts a spec from the files that describe a running cluster.
//!
//! `read` recognizes each file by its content and adds it to the `Evidence`. `draft` compares the evidence, and writes each value with its
//! origin, or a question in its place. The caller reads the files.

mod draft;
mod evidence;
mod flags;
mod read;
mod secrets;

pub use draft::{Draft, DraftError, Edit, NewMachine, Role, draft};
pub use evidence::Evidence;
pub use read::{Unread, read};
