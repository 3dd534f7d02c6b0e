//! The two plans that `diff` compares, fetched from where the user says: a spec, a plan directory, a revision.
//!
//! Knows how each kind is told from the others. Does not compare.

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::path::Path;
use std::thread;

use super::{Exit, Output, compile, input, progress, report};
use crate::diff::{Files, Side, read_differing};
use crate::format::PlanDocument;
use crate::pipeline::{self, Compiled, Refusal};
use crate::render::digest::{self, Sums};
use crate::render::{self, Language};
use crate::repository::{Found, Reference};
use crate::source::{Neighbors, SourceFile};
use crate::write::{self, Listed, WriteError};

/// Fetches both sides. What is wrong has been said when this fails, of the older one first.
///
/// Two plan directories are read at the same time: of ten thousand files that takes longer than to compare them.
pub fn fetch_both(before: &str, after: &str, output: &Output) -> Result<(Side, Side), Exit> {
    if !is_plan_directory(before) || !is_plan_directory(after) {
        return Ok((fetch(before, output)?, fetch(after, output)?));
    }
    let (old, new) = thread::scope(|scope| {
        let new = scope.spawn(|| from_directory(after));
        (from_directory(before), new.join().unwrap_or_else(|panic| resume_unwind(panic)))
    });
    let [old_plan, new_plan] = if let (Ok((old, _)), Ok((new, _))) = (&old, &new) { read_differing(old, new) } else { [None, None] };
    let side = |name: &str, found: Result<_, Problem>, document| {
        found.and_then(|found| from_files(name, found, document)).map_err(|problem| problem.said(name, output))
    };
    Ok((side(before, old, old_plan)?, side(after, new, new_plan)?))
}

fn fetch(argument: &str, output: &Output) -> Result<Side, Exit> {
    if Reference::is_meant(argument) {
        return from_git(argument, output);
    }
    // A file, a link to one, standard input, or nothing: a spec, or what reading it says.
    if !is_plan_directory(argument) {
        return from_spec(&input::read(Path::new(argument), output)?, output);
    }
    from_directory(argument).and_then(|found| from_files(argument, found, None)).map_err(|problem| problem.said(argument, output))
}

fn is_plan_directory(argument: &str) -> bool {
    !Reference::is_meant(argument) && write::is_directory(Path::new(argument))
}

/// Why a folder is no side.
enum Problem {
    Unreadable(WriteError),
    NoPlan,
    NotComparable(String),
}

impl Problem {
    fn said(self, argument: &str, output: &Output) -> Exit {
        match self {
            Self::Unreadable(error) => return compile::failure(&error, output),
            Self::NoPlan => output.error(&format!("`{argument}` is not a plan directory: it has no `SHA256SUMS` written by replank")),
            Self::NotComparable(why) => {
                output.error(&format!("`{argument}` has no plan that can be compared: {why}; restore the plan, or give its spec instead"));
            }
        }
        Exit::Stale
    }
}

fn from_directory(argument: &str) -> Result<(Files, Sums), Problem> {
    match write::read_listed(Path::new(argument)) {
        Ok(Some(Listed { plan, files, pages, sums })) => Ok((Files { plan, files, pages }, sums)),
        Ok(None) => Err(Problem::NoPlan),
        Err(error) => Err(Problem::Unreadable(error)),
    }
}

fn from_files(argument: &str, (files, sums): (Files, Sums), document: Option<PlanDocument>) -> Result<Side, Problem> {
    Side::with_document(argument, files, sums.digests, document).map_err(Problem::NotComparable)
}

fn read_revision(argument: &str, output: &Output) -> Result<Found, Exit> {
    let fail = |problem: crate::repository::Problem, exit| {
        output.error(&problem.to_string());
        exit
    };
    Reference::parse(argument).map_err(|problem| fail(problem, Exit::Usage))?.read().map_err(|problem| fail(problem, Exit::Machine))
}

/// The spec of `git:REVISION:PATH`.
pub fn spec_of_revision(argument: &str, output: &Output) -> Result<SourceFile, Exit> {
    match read_revision(argument, output)? {
        Found::File(bytes) => source_of(argument, bytes, output),
        Found::Folder(_) => {
            output.error(&format!("`{argument}` is a directory: name the spec"));
            Err(Exit::Usage)
        }
    }
}

fn source_of(argument: &str, bytes: Vec<u8>, output: &Output) -> Result<SourceFile, Exit> {
    crate::source::decode(bytes).map(|text| SourceFile::new(argument, text).with_neighbors(neighbors(argument))).map_err(|_| {
        output.error(&format!("`{argument}` is not UTF-8 text"));
        Exit::Spec
    })
}

fn from_git(argument: &str, output: &Output) -> Result<Side, Exit> {
    match read_revision(argument, output)? {
        Found::Folder(files) => {
            let listed = sums(&files).ok_or(Problem::NoPlan);
            let side = listed.and_then(|sums| {
                // As of a directory, only what is listed is the plan.
                let files = files.into_iter().filter(|(path, _)| sums.digests.contains_key(path)).collect();
                from_files(argument, (Files::of(files), sums), None)
            });
            side.map_err(|problem| problem.said(argument, output))
        }
        Found::File(bytes) => from_spec(&source_of(argument, bytes, output)?, output),
    }
}

/// The files beside a spec. For a spec of a git revision, those of the same revision.
fn neighbors(argument: &str) -> Neighbors {
    let Some(spec) = Reference::parse(argument).ok().filter(|_| Reference::is_meant(argument)) else {
        return input::neighbors(Path::new(argument));
    };
    Neighbors::new(move |name| match spec.beside(name).read().map_err(|problem| problem.to_string())? {
        Found::File(bytes) => Ok(bytes),
        Found::Folder(_) => Err(format!("`{name}` is a directory")),
    })
}

fn sums(files: &BTreeMap<String, Vec<u8>>) -> Option<Sums> {
    files.get(digest::SUMS).and_then(|sums| std::str::from_utf8(sums).ok()).and_then(digest::read_sums)
}

/// Compiles a spec. Its warnings belong to `check`; why there is no plan is said here.
fn from_spec(file: &SourceFile, output: &Output) -> Result<Side, Exit> {
    let side = progress::while_working(output, file.name(), || pipeline::compile(file, LANGUAGES).and_then(|compiled| of(file, compiled)));
    side.map_err(|refusal| report::refusal(&refusal, file, output))
}

/// The runbooks are not compared.
const LANGUAGES: &[Language] = &[];

/// A compiled spec as a side.
///
/// # Errors
/// Only for a bug of ours.
fn of(file: &SourceFile, Compiled { tree, .. }: Compiled) -> Result<Side, Refusal> {
    let file_of = |path: &str| tree.files.get(path).map(String::as_bytes);
    let plan = render::compact::read_for_comparison(file_of(render::PLAN).unwrap_or_default(), file_of(render::compact::FUNCTIONS));
    let plan = plan.map_err(|error| Refusal::Bug(error.to_string()))?;
    let artifacts = tree.files.into_iter().filter(|(path, _)| render::is_artifact(path)).collect();
    let spec = Some(file.text().to_owned());
    Ok(Side { name: file.name().to_owned(), plan, artifacts, spec, listed: BTreeMap::new(), pages: BTreeMap::new() })
}

/// The plan of a spec that is like another one but for an edit; none where there is no such plan.
pub fn quietly(name: &str, text: &str) -> Option<Side> {
    let file = SourceFile::new(name, text).with_neighbors(neighbors(name));
    pipeline::compile(&file, LANGUAGES).and_then(|compiled| of(&file, compiled)).ok()
}
