//! The rest of a plan that was carried out in part: after every step of every example there is a true spec for it, or a reason why not.

mod failures;
mod hooks;
pub mod record;
pub mod steps;
mod text;
mod unsettled;

use std::path::{Path, PathBuf};

use crate::house::with_inventories;
use replank::format::PlanDocument;
use replank::source::SourceFile;

/// An example, with the plan that is committed with it.
pub struct Example {
    pub name: String,
    pub spec: SourceFile,
    pub plan: PlanDocument,
}

impl Example {
    pub fn read(folder: &Path) -> Self {
        let read = |file: &str| std::fs::read_to_string(folder.join(file)).unwrap();
        let name = folder.file_name().unwrap().to_str().unwrap().to_owned();
        let spec = with_inventories("migration.yaml", &read("migration.yaml"));
        Self { plan: crate::examples::document(&name), name, spec }
    }

    pub fn named(name: &str) -> Self {
        Self::read(&folder().join(name))
    }

    pub fn all() -> Vec<Self> {
        let mut folders: Vec<PathBuf> =
            std::fs::read_dir(folder()).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_dir()).collect();
        folders.sort();
        folders.iter().map(|folder| Self::read(folder)).collect()
    }

    /// A spec that no example has, with its plan of today.
    pub fn compiled(name: &str, text: &str) -> Self {
        let spec = SourceFile::new("migration.yaml", text);
        let compiled = replank::pipeline::compile(&spec, &[]).unwrap_or_else(|refusal| panic!("{refusal:?}\n{text}"));
        Self { name: name.to_owned(), spec, plan: compiled.tree.document().unwrap() }
    }

    pub fn step(&self, id: &str) -> usize {
        self.plan.steps.iter().position(|step| step.id == id).unwrap()
    }
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("examples")
}
