//! The templates of a test build. The library reads them from the source tree, so that an edit does not rebuild it.

#![allow(clippy::disallowed_methods, reason = "only test builds read templates from the disk")]

use std::fs;
use std::path::PathBuf;

use include_dir::Dir;

use super::{TEMPLATES, Templates, embedded};

/// Uses templates that the program contains, so that it also runs without the source tree.
pub fn use_embedded_templates(directory: &'static Dir<'static>) {
    TEMPLATES.get_or_init(|| embedded(directory));
}

/// A file that cannot be read is reported when it is used, as a missing template.
pub(super) fn load() -> Templates {
    let root = PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/templates"));
    let (mut templates, mut directories) = (Templates::new(), vec![root.clone()]);
    while let Some(directory) = directories.pop() {
        for path in fs::read_dir(directory).into_iter().flatten().flatten().map(|entry| entry.path()) {
            if path.is_dir() {
                directories.push(path);
            } else if let (Ok(name), Ok(text)) = (path.strip_prefix(&root), fs::read_to_string(&path)) {
                templates.insert(name.display().to_string().leak(), text.leak());
            }
        }
    }
    templates
}
