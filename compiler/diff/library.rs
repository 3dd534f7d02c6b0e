//! The library functions in the commands of a plan. A change of one is shown once, not in every step that calls it.

use std::collections::{BTreeMap, BTreeSet};

use super::step::{self, Changed};
use crate::format::{Command, PlanDocument};
use crate::render::library;

/// A piece of the `shell` of a command.
enum Piece<'a> {
    Function { name: &'a str, text: &'a str },
    Line(&'a str),
}

/// Only a command with a `call` has library functions. Those of a hook belong to its step.
fn pieces(command: &Command) -> impl Iterator<Item = Piece<'_>> {
    let mut rest = command.shell.trim_end_matches('\n');
    std::iter::from_fn(move || {
        let line = rest.split('\n').next().filter(|_| !rest.is_empty())?;
        let name = library::defined_name(line).filter(|_| command.call.is_some());
        let closing = [('{', "\n}\n"), ('(', "\n)\n")].into_iter().find(|(opening, _)| name.is_some() && line.ends_with(*opening));
        let length = closing.and_then(|(_, closing)| rest.find(closing)).map_or(line.len(), |at| at + 2);
        let (text, after) = rest.split_at_checked(length)?;
        rest = after.strip_prefix('\n').unwrap_or(after);
        Some(name.map_or(Piece::Line(text), |name| Piece::Function { name, text }))
    })
}

/// The lines of a command without the library functions: its settings and its call.
pub(super) fn own_lines(command: &Command) -> impl Iterator<Item = &str> {
    pieces(command).filter_map(|piece| match piece {
        Piece::Line(line) => Some(line),
        Piece::Function { .. } => None,
    })
}

/// Each function has one text, unless `plan.json` was edited.
fn functions(plan: &PlanDocument) -> BTreeMap<&str, BTreeSet<&str>> {
    let commands = plan.steps.iter().flat_map(|step| step.commands());
    let mut functions: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for piece in commands.flat_map(pieces) {
        if let Piece::Function { name, text } = piece {
            functions.entry(name).or_default().insert(text);
        }
    }
    functions
}

/// The functions that differ. One that only a new step needs is left out, if the library is otherwise the same and it is that of this release.
pub(super) fn changes(before: &PlanDocument, after: &PlanDocument) -> Vec<Changed> {
    let (old, new) = (functions(before), functions(after));
    let is_same_library = new.iter().all(|(name, texts)| old.get(name).is_none_or(|others| others == texts));
    let joined = |texts: &BTreeSet<&str>| texts.iter().map(|text| format!("{text}\n")).collect::<String>();
    let change = |(name, texts): (&&str, &BTreeSet<&str>)| {
        let known = library::functions().get(*name);
        if is_same_library && known.is_some_and(|known| texts.iter().eq([&known.definition])) {
            return None;
        }
        let path = format!("lib/{}#{name}", known.map_or("", |known| known.file));
        step::compared(&path, old.get(name).map(joined), Some(joined(texts)))
    };
    new.iter().filter_map(change).collect()
}
