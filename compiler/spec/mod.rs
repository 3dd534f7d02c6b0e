//! What the user wrote, field for field.
//!
//! Responsible for: reading YAML within bounds, judging its form by the JSON Schema, and remembering every place.
//! Does not know: what a name refers to, or what a migration is.

pub(crate) mod added;
mod builder;
mod document;
mod edit;
mod generate;
mod local_volumes;
mod questions;
mod scalar;
mod schema;
mod secret_forms;
mod secrets;
mod text;
mod tree;
pub mod v1alpha1;
mod violation;
mod yaml;

pub use document::{Document, read};
pub use edit::{Change, NotEditable, edited};
pub use generate::schema;
pub(crate) use local_volumes::LocalVolume;
pub use questions::QUESTION;
pub use secret_forms::{NO_LONGER_SECRET, SecretForm, secret_form};
pub use secrets::{assigns_a_secret, names_a_secret};
