//! Text, and places in text.
//!
//! Responsible for: owning the text of the spec, and turning byte offsets into lines and columns.
//! Does not know: what the text means, or that it is YAML.

pub mod digest;
mod file;
mod neighbors;
mod place;
mod saved;

pub use file::{LineColumn, STANDARD_INPUT, SourceFile};
pub use neighbors::Neighbors;
pub use place::{Located, Place, Span};
pub use saved::{NotText, decode, decode_lossy, is_code_fence, is_prompt};
