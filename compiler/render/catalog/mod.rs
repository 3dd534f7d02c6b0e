//! All templates, by their paths below `templates/`. They are inside the binary.

#[cfg(feature = "templates-on-disk")]
pub(super) mod on_disk;

use std::collections::BTreeMap;
use std::sync::OnceLock;

use include_dir::{Dir, DirEntry};

use super::RenderError;

type Templates = BTreeMap<&'static str, &'static str>;

static TEMPLATES: OnceLock<Templates> = OnceLock::new();

#[cfg(not(feature = "templates-on-disk"))]
fn load() -> Templates {
    static EMBEDDED: Dir<'static> = include_dir::include_dir!("$CARGO_MANIFEST_DIR/templates");
    embedded(&EMBEDDED)
}

#[cfg(feature = "templates-on-disk")]
use on_disk::load;

/// Path and text of every template, sorted by path.
pub fn texts() -> Vec<(&'static str, &'static str)> {
    TEMPLATES.get_or_init(load).iter().map(|(path, text)| (*path, *text)).collect()
}

/// The file `templates/<path>` as it is.
///
/// # Errors
/// Only for a bug of ours.
pub fn text(path: &str) -> Result<&'static str, RenderError> {
    TEMPLATES.get_or_init(load).get(path).copied().ok_or_else(|| RenderError(format!("no template {path}")))
}

fn embedded(directory: &'static Dir<'static>) -> Templates {
    let templates = |entry: &'static DirEntry<'static>| match entry {
        DirEntry::Dir(inner) => embedded(inner),
        DirEntry::File(file) => file.path().to_str().zip(file.contents_utf8()).into_iter().collect(),
    };
    directory.entries().iter().flat_map(templates).collect()
}
