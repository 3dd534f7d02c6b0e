//! Access to the files that a spec names by a path relative to itself. The caller decides where they come from.

use std::fmt;
use std::sync::Arc;

type Reader = dyn Fn(&str) -> Result<Vec<u8>, String> + Send + Sync;

/// By default there are none.
#[derive(Clone, Default)]
pub struct Neighbors(Option<Arc<Reader>>);

impl Neighbors {
    /// `read` gets the path as the spec has it, and returns the content or the reason why there is none.
    pub fn new(read: impl Fn(&str) -> Result<Vec<u8>, String> + Send + Sync + 'static) -> Self {
        Self(Some(Arc::new(read)))
    }

    /// # Errors
    /// The reason why the file cannot be read.
    pub fn read(&self, path: &str) -> Result<Vec<u8>, String> {
        self.0.as_ref().map_or_else(|| Err("the spec was given without its directory".to_owned()), |read| read(path))
    }
}

// A reader has no state that a panic could leave inconsistent, and `SourceFile` is used across `catch_unwind`.
impl std::panic::UnwindSafe for Neighbors {}
impl std::panic::RefUnwindSafe for Neighbors {}

impl fmt::Debug for Neighbors {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Neighbors")
    }
}
