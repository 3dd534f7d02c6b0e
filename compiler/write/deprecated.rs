//! Functions that `write` had in earlier releases (`docs/reference/library.md`).

use super::{Existing, FileChanges};
use crate::render::Tree;

/// How many files a new plan adds, removes and changes.
#[deprecated(note = "use `differences`, or `Replaced::changes`")]
pub fn compare(old: &Existing, new: &Tree) -> FileChanges {
    super::compare::compare(old, &new.into())
}
