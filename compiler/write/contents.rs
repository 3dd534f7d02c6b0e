//! The files that a plan directory is to have.

use std::collections::BTreeMap;
use std::io::{self, Read, Write};

use crate::render::packed::Packed;
use crate::render::{PLAN, Rendered, Tree};

pub struct Contents<'a> {
    pub(super) files: BTreeMap<&'a str, Content<'a>>,
}

#[derive(Clone, Copy)]
pub(super) enum Content<'a> {
    Text(&'a str),
    Packed(&'a Packed),
}

impl<'a> From<&'a Tree> for Contents<'a> {
    fn from(tree: &'a Tree) -> Self {
        Self { files: tree.files.iter().map(|(path, text)| (path.as_str(), Content::Text(text))).collect() }
    }
}

impl<'a> From<&'a Rendered> for Contents<'a> {
    fn from(rendered: &'a Rendered) -> Self {
        let mut contents = Self::from(&rendered.others);
        contents.files.insert(PLAN, Content::Packed(&rendered.plan));
        contents
    }
}

impl Content<'_> {
    pub fn is(self, found: &Packed) -> bool {
        match self {
            Self::Text(text) => text.len() == found.size() && found.bytes() == text.as_bytes(),
            Self::Packed(packed) => packed == found,
        }
    }

    /// Whether a file of this size has these bytes. One that cannot be read has not.
    pub fn is_in(self, mut file: impl Read, size: u64) -> bool {
        let mut found = Vec::new();
        let mut continues_with = |expected: &[u8]| {
            found.resize(expected.len().max(found.len()), 0);
            found.get_mut(..expected.len()).is_some_and(|found| file.read_exact(found).is_ok() && found == expected)
        };
        match self {
            Self::Text(text) => text.len() as u64 == size && continues_with(text.as_bytes()),
            Self::Packed(packed) => packed.size() as u64 == size && packed.chunks().all(|chunk| continues_with(&chunk)),
        }
    }

    pub fn write_to(self, mut file: impl Write) -> io::Result<()> {
        match self {
            Self::Text(text) => file.write_all(text.as_bytes()),
            Self::Packed(packed) => packed.write_to(file),
        }
    }

    pub fn text(self) -> String {
        match self {
            Self::Text(text) => text.to_owned(),
            Self::Packed(packed) => String::from_utf8_lossy(&packed.bytes()).into_owned(),
        }
    }
}
