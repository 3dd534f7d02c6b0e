//! All templates, inside the binary.

use include_dir::{Dir, DirEntry, include_dir};

use super::RenderError;

static TEMPLATES: Dir<'static> = include_dir!("$CARGO_MANIFEST_DIR/templates");

/// Path below `templates/` and text of every template.
pub fn texts() -> Vec<(&'static str, &'static str)> {
    let mut found = Vec::new();
    collect(&TEMPLATES, &mut found);
    found.sort_unstable();
    found
}

/// The file `templates/<path>` as it is.
///
/// # Errors
/// Only for a bug of ours.
pub fn text(path: &str) -> Result<&'static str, RenderError> {
    TEMPLATES.get_file(path).and_then(|file| file.contents_utf8()).ok_or_else(|| RenderError(format!("no template {path}")))
}

fn collect(directory: &'static Dir<'static>, found: &mut Vec<(&'static str, &'static str)>) {
    for entry in directory.entries() {
        match entry {
            DirEntry::Dir(inner) => collect(inner, found),
            DirEntry::File(file) => {
                if let (Some(path), Some(text)) = (file.path().to_str(), file.contents_utf8()) {
                    found.push((path, text));
                }
            }
        }
    }
}
