//! What was released keeps working: saved data, step ids, and the public items of the library. The fixtures are in `released/`.

mod api;
mod clients;
mod saved;

use std::fs;
use std::path::{Path, PathBuf};

use replank::source::{Neighbors, SourceFile};

use crate::house::root;

/// The folders in this one, sorted.
fn folders(folder: &Path) -> Vec<PathBuf> {
    let mut found: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_dir()).collect();
    found.sort();
    found
}

/// One folder for each release, named after its commit.
fn releases() -> Vec<PathBuf> {
    let found = folders(&root().join("released"));
    assert!(found.len() >= 3, "{found:?}");
    found
}

fn examples(release: &Path) -> Vec<PathBuf> {
    folders(&release.join("examples"))
}

/// The spec in the folder of an example, with the files beside it.
fn spec(example: &Path) -> SourceFile {
    let (folder, text) = (example.to_owned(), fs::read_to_string(example.join("migration.yaml")).unwrap());
    let read = move |path: &str| fs::read(folder.join(path)).map_err(|error| error.to_string());
    SourceFile::new("migration.yaml", &text).with_neighbors(Neighbors::new(read))
}

fn step_ids(example: &Path) -> Vec<String> {
    fs::read_to_string(example.join("step-ids")).unwrap().lines().map(str::to_owned).collect()
}
