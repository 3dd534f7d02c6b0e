//! The file and line in which a value was found.

use std::fmt;
use std::rc::Rc;

#[derive(Debug, PartialEq, Eq)]
pub struct File {
    /// As the user typed it, with `/` between its parts.
    pub path: String,
    /// The machine that a prompt or `collect.sh` names in the file.
    pub host: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin {
    pub file: Rc<File>,
    /// From 1. Zero stands for the whole file.
    pub line: usize,
}

impl Origin {
    pub fn of_file(path: &str, host: Option<String>) -> Self {
        Self { file: Rc::new(File { path: path.to_owned(), host }), line: 0 }
    }

    pub fn at(&self, line: usize) -> Self {
        Self { file: Rc::clone(&self.file), line }
    }

    pub fn with<T>(&self, value: T) -> Found<T> {
        Found { value, origin: self.clone() }
    }

    /// The lines of a text that begins after this line.
    pub fn lines<'t>(&self, text: &'t str) -> impl Iterator<Item = Found<&'t str>> {
        text.lines().zip(self.line + 1..).map(|(value, line)| Found { value, origin: self.at(line) })
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.file.path)?;
        if self.line == 0 { Ok(()) } else { write!(formatter, ":{}", self.line) }
    }
}

/// A value with its origin.
#[derive(Debug, Clone)]
pub struct Found<T> {
    pub value: T,
    pub origin: Origin,
}

impl<T> Found<T> {
    pub fn map<U>(&self, convert: impl FnOnce(&T) -> U) -> Found<U> {
        self.origin.with(convert(&self.value))
    }

    pub fn filter_map<U>(&self, convert: impl FnOnce(&T) -> Option<U>) -> Option<Found<U>> {
        convert(&self.value).map(|value| self.origin.with(value))
    }
}

/// A file of a known format that cannot be read. The message never quotes the file, which may contain secrets.
#[derive(Debug)]
pub struct Malformed {
    pub line: usize,
    pub message: String,
}

impl Malformed {
    pub fn new(line: usize, message: impl Into<String>) -> Self {
        Self { line, message: message.into() }
    }
}
