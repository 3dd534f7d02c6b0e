//! `replank import`: reads the files and directories, and writes the draft.

#![allow(clippy::disallowed_methods, reason = "`cli` reads the files that the user names")]

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use super::start_arguments::ImportArguments;
use super::{Exit, Output, input};
use crate::diag::Code;
use crate::diag::render::clean;
use crate::import::{self, Draft, DraftError, Evidence, Unread};
use crate::pipeline;
use crate::source::{STANDARD_INPUT, SourceFile};

/// The list of 5,000 nodes, the most that Kubernetes supports, has about 100 MB.
const LARGEST_FILE: u64 = 256 << 20;
const MOST_BYTES: u64 = 1 << 30;
const MOST_FILES: usize = 50_000;
/// Also ends a cycle of symbolic links.
const DEEPEST: usize = 16;
const MOST_SHOWN: usize = 20;

pub fn run(arguments: &ImportArguments, output: &Output) -> Exit {
    let spec_directory = arguments.output.as_deref().and_then(Path::parent).map(Path::to_path_buf).unwrap_or_default();
    let mut reader = Reader { spec_directory, ..Reader::default() };
    let outcome = arguments.paths.iter().try_for_each(|path| reader.read_argument(path));
    show(&reader.skipped.iter().map(|message| format!("skipped: {message}")).collect::<Vec<_>>(), output);
    if let Err((exit, message)) = outcome {
        output.error(&clean(&message));
        return exit;
    }
    match import::draft(&reader.evidence, &arguments.edits.all()) {
        Ok(draft) => deliver(&draft, arguments, output),
        Err(error) => {
            let (exit, message) = match error {
                DraftError::Cluster(message) => (Exit::Spec, message),
                DraftError::Edit(message) => (Exit::Usage, message),
                DraftError::Bug(error) => (Exit::Bug, error.0),
            };
            output.error(&clean(&message));
            exit
        }
    }
}

fn show(notes: &[String], output: &Output) {
    notes.iter().take(MOST_SHOWN).for_each(|note| output.notice(&clean(note)));
    if notes.len() > MOST_SHOWN {
        output.notice(&format!("and {} more", notes.len() - MOST_SHOWN));
    }
}

fn deliver(draft: &Draft, arguments: &ImportArguments, output: &Output) -> Exit {
    show(&draft.remarks.iter().map(|remark| format!("note: {remark}")).collect::<Vec<_>>(), output);
    if let Err(exit) = super::save::print_or_save(&draft.text, arguments.output.as_deref(), arguments.force, output) {
        return exit;
    }
    let name = arguments.output.as_ref().map_or_else(|| "SPEC".to_owned(), |path| super::verify::quoted(&path.display().to_string()));
    let questions = crate::spec::read(&SourceFile::new("draft", &draft.text)).err().unwrap_or_default();
    output.notice(&match questions.iter().filter(|finding| finding.code == Code::S114).count() {
        0 if arguments.edits.all().is_empty() => format!("`target` is a copy of `source`: edit it, then run: replank check {name}"),
        0 if pipeline::judge(&SourceFile::new("draft", &draft.text)).is_ok() => format!("next: replank compile {name} -o plan"),
        0 => format!("the draft has no plan yet; see why with: replank check {name}"),
        1 => format!("1 question is open; see it with: replank check {name}"),
        count => format!("{count} questions are open; see them with: replank check {name}"),
    });
    Exit::Done
}

type Failure = (Exit, String);

#[derive(Default)]
struct Reader {
    spec_directory: PathBuf,
    evidence: Evidence,
    skipped: Vec<String>,
    known: usize,
    entries: usize,
    bytes: u64,
}

impl Reader {
    /// A file that the user names must have a known format. A directory must contain one such file.
    fn read_argument(&mut self, path: &Path) -> Result<(), Failure> {
        if !path.is_dir() {
            return self.read_file(path)?.map_err(|(Unread::Unknown(message) | Unread::Malformed(message))| (Exit::Spec, message));
        }
        let known = self.known;
        self.read_directory(path, 0)?;
        if self.known > known {
            return Ok(());
        }
        Err((
            Exit::Spec,
            format!("{}: expected files that describe a cluster, found none; `replank import --help` lists the formats", path.display()),
        ))
    }

    fn read_directory(&mut self, directory: &Path, depth: usize) -> Result<(), Failure> {
        let entries =
            fs::read_dir(directory).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<PathBuf>>>());
        let mut paths = entries.map_err(|error| cannot_read(directory, &error))?;
        paths.sort();
        self.entries += paths.len();
        if self.entries > MOST_FILES || depth > DEEPEST {
            let limits = format!("at most {MOST_FILES} files and {DEEPEST} levels of directories");
            return Err((Exit::Spec, format!("{}: expected {limits}, found more; name the directory of one cluster", directory.display())));
        }
        for path in paths.iter().filter(|path| !is_ignored(path)) {
            if path.is_dir() {
                self.read_directory(path, depth + 1)?;
            } else if !path.is_file() {
                self.skipped.push(format!("{}: not a regular file", path.display()));
            } else {
                match self.read_file(path)? {
                    Ok(()) => {}
                    Err(Unread::Unknown(message)) => self.skipped.push(message),
                    Err(Unread::Malformed(message)) => return Err((Exit::Spec, message)),
                }
            }
        }
        Ok(())
    }

    fn read_file(&mut self, path: &Path) -> Result<Result<(), Unread>, Failure> {
        let is_standard_input = path == Path::new("-");
        let name = if is_standard_input { STANDARD_INPUT.to_owned() } else { path.display().to_string() };
        if path.metadata().is_ok_and(|found| found.len() > LARGEST_FILE) {
            return Ok(Err(Unread::Unknown(format!(
                "{name}: expected at most {} MiB, found more; for nodes, use collect.sh",
                LARGEST_FILE >> 20
            ))));
        }
        let read = |stream: &mut dyn io::Read| input::limited(stream, LARGEST_FILE, "a file to import");
        let bytes = if is_standard_input { read(&mut io::stdin().lock()) } else { File::open(path).and_then(|mut file| read(&mut file)) };
        let bytes = bytes.map_err(|error| cannot_read(path, &error))?;
        self.bytes += bytes.len() as u64;
        if self.bytes > MOST_BYTES {
            return Err((
                Exit::Spec,
                format!("{name}: expected at most {} GiB in all files, found more; name those of one cluster", MOST_BYTES >> 30),
            ));
        }
        let name = name.trim_start_matches("./");
        self.evidence
            .paths_from_spec
            .extend(relative(path, &self.spec_directory).filter(|_| !is_standard_input).map(|path| (name.to_owned(), path)));
        Ok(import::read(&mut self.evidence, name, bytes).inspect(|()| self.known += 1))
    }
}

/// The path of a file from a directory. A file that is a link keeps its name: Ansible looks for `group_vars` beside the link.
fn relative(file: &Path, directory: &Path) -> Option<String> {
    let real = |directory: &Path| Path::new(".").join(directory).canonicalize().ok();
    let (from, to) = (real(directory)?, real(file.parent()?)?.join(file.file_name()?));
    let common = from.components().zip(to.components()).take_while(|(one, other)| one == other).count();
    let upwards = from.components().skip(common).map(|_| Some(".."));
    let parts: Option<Vec<&str>> = upwards.chain(to.components().skip(common).map(|part| part.as_os_str().to_str())).collect();
    Some(parts?.join("/"))
}

fn cannot_read(path: &Path, error: &io::Error) -> Failure {
    (Exit::Machine, format!("cannot read `{}`: {error}", path.display()))
}

/// Hidden files, documents, templates, and the copies that editors and package managers leave.
fn is_ignored(path: &Path) -> bool {
    const ENDINGS: &[&str] =
        &["~", ".bak", ".orig", ".old", ".swp", ".rpmsave", ".rpmnew", ".dpkg-old", ".dpkg-dist", ".md", ".j2", "__MACOSX"];
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.starts_with('.') || ENDINGS.iter().any(|ending| name.ends_with(ending))
}
