//! The `.gitattributes` of a plan directory.
//!
//! `SHA256SUMS` does not list it: a user's own file takes its place, and a plan stays valid when it is copied without hidden files.

#![allow(clippy::disallowed_methods, reason = "`write` is the module that reads the disk")]

use std::fs;
use std::path::Path;

use super::folder::Folder;
use crate::render::Tree;

pub(super) const PATH: &str = ".gitattributes";
const TEXT: &str = include_str!("../../templates/gitattributes");

/// Adds the file to the tree, unless the directory has a different one.
pub fn add_git_attributes(directory: &Path, tree: &mut Tree) {
    let is_absent = fs::symlink_metadata(directory.join(PATH)).is_err();
    if is_absent || Folder::open(directory).ok().flatten().and_then(|folder| read_unedited(&folder)).is_some() {
        tree.files.insert(PATH.to_owned(), TEXT.to_owned());
    }
}

/// The content of the file, if it is the one that replank writes.
pub(super) fn read_unedited(folder: &Folder) -> Option<Vec<u8>> {
    folder.read(PATH).ok().flatten().filter(|content| content == TEXT.as_bytes())
}
