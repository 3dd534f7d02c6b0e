//! The `.gitattributes` and the `.gitignore` of a plan directory.
//!
//! `SHA256SUMS` does not list them: a user's own file takes their place, and a plan stays valid when it is copied without hidden files.

#![allow(clippy::disallowed_methods, reason = "`write` is the module that reads the disk")]

use std::fs;
use std::path::Path;

use super::folder::Folder;
use crate::render::Tree;

/// Paths and texts.
const FILES: [(&str, &str); 2] =
    [(".gitattributes", include_str!("../../templates/gitattributes")), (".gitignore", include_str!("../../templates/gitignore"))];

/// Adds each file to the tree, unless the directory has a different one.
pub fn add_git_files(directory: &Path, tree: &mut Tree) {
    let unedited: Vec<_> = Folder::open(directory).ok().flatten().map(|folder| unedited(&folder).collect()).unwrap_or_default();
    for file @ (path, text) in FILES {
        if unedited.contains(&file) || fs::symlink_metadata(directory.join(path)).is_err() {
            tree.files.insert(path.to_owned(), text.to_owned());
        }
    }
}

/// The files that the directory has as replank writes them.
pub(super) fn unedited(folder: &Folder) -> impl Iterator<Item = (&'static str, &'static str)> {
    FILES.into_iter().filter(|(path, text)| folder.read(path).ok().flatten().is_some_and(|content| content == text.as_bytes()))
}

pub(super) fn contains(path: &str) -> bool {
    FILES.iter().any(|(own, _)| *own == path)
}
