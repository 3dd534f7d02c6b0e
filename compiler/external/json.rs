//! Reads JSON with line numbers. A YAML parser would hold all tokens of a large node list in memory before it returns the first.

use std::cell::Cell;
use std::{fmt, io};

use serde::de::{DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};

use super::origin::Malformed;
use super::tree::{Content, Tree};

/// `offset` is the number of lines before the text.
pub fn document(text: &str, offset: usize) -> Result<Tree, Malformed> {
    let line = Cell::new(offset + 1);
    let mut parser = serde_json::Deserializer::from_reader(Counter { rest: text.bytes(), line: &line });
    Seed(&line).deserialize(&mut parser).and_then(|tree| parser.end().map(|()| tree)).map_err(|error| {
        let found = if error.is_eof() { "the end of the file" } else { "a syntax error" };
        Malformed::new(offset + error.line(), format!("expected complete JSON, found {found}; save the output of the command again"))
    })
}

/// Gives the parser one byte at a time, so that `line` is that of the last byte that it has read.
struct Counter<'t> {
    rest: std::str::Bytes<'t>,
    line: &'t Cell<usize>,
}

impl io::Read for Counter<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Some(place) = buffer.first_mut() else { return Ok(0) };
        let Some(byte) = self.rest.next() else { return Ok(0) };
        if byte == b'\n' {
            self.line.set(self.line.get() + 1);
        }
        *place = byte;
        Ok(1)
    }
}

#[derive(Clone, Copy)]
struct Seed<'t>(&'t Cell<usize>);

impl Seed<'_> {
    fn tree(self, content: Content) -> Tree {
        Tree { line: self.0.get(), content }
    }

    fn plain(self, value: &dyn ToString) -> Tree {
        self.tree(Content::Plain(value.to_string().into()))
    }
}

impl<'de> DeserializeSeed<'de> for Seed<'_> {
    type Value = Tree;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Tree, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Seed<'_> {
    type Value = Tree;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Tree, E> {
        Ok(self.tree(Content::Null))
    }

    fn visit_bool<E>(self, value: bool) -> Result<Tree, E> {
        Ok(self.plain(&value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Tree, E> {
        Ok(self.plain(&value))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Tree, E> {
        Ok(self.plain(&value))
    }

    fn visit_f64<E>(self, value: f64) -> Result<Tree, E> {
        Ok(self.plain(&value))
    }

    fn visit_str<E>(self, value: &str) -> Result<Tree, E> {
        Ok(self.tree(Content::Text(value.into())))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut access: A) -> Result<Tree, A::Error> {
        let (line, mut items) = (self.0.get(), Vec::new());
        while let Some(item) = access.next_element_seed(self)? {
            items.push(item);
        }
        items.shrink_to_fit();
        Ok(Tree { line, content: Content::List(items) })
    }

    fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Tree, A::Error> {
        let (line, mut entries) = (self.0.get(), Vec::new());
        while let Some(key) = access.next_key()? {
            let line = self.0.get();
            entries.push((key, Tree { line, ..access.next_value_seed(self)? }));
        }
        entries.shrink_to_fit();
        Ok(Tree { line, content: Content::Map(entries) })
    }
}
