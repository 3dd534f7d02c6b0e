//! Reads YAML as Ansible and Kubernetes accept it: several documents, merge keys, repeated keys and tags.

use std::collections::BTreeMap;

use saphyr_parser::{Event, Parser, ScalarStyle};

use super::origin::Malformed;
use super::tree::{Content, DEEPEST, HIDDEN, Tree};

/// The bytes that anchors and aliases may copy in one file.
const MOST_COPIED: usize = 64 << 20;

/// The documents that are not empty. `offset` is the number of lines before the text.
pub fn documents(text: &str, offset: usize) -> Result<Vec<Tree>, Malformed> {
    let mut builder = Builder::default();
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| not_yaml(text, error.marker().line(), error.info(), offset))?;
        let line = offset + span.start.line();
        builder.take(event, line).map_err(|message| Malformed::new(line, message))?;
    }
    Ok(builder.documents.into_iter().filter(|document| !document.is_null()).collect())
}

fn not_yaml(text: &str, line: usize, reason: &str, offset: usize) -> Malformed {
    let is_indented_with_tab = |line: &str| line.trim_start_matches(' ').starts_with('\t');
    let message = if text.lines().skip(line.saturating_sub(2)).take(3).any(is_indented_with_tab) {
        "expected YAML, found a tab as indentation; replace the tabs with spaces".to_owned()
    } else {
        format!("expected YAML, found a syntax error ({reason}); check the quotes, brackets and indentation there")
    };
    Malformed::new(offset + line, message)
}

/// A list or mapping whose end has not been read. A mapping holds keys and values in turn.
struct Open {
    line: usize,
    anchor: usize,
    is_map: bool,
    children: Vec<Tree>,
}

#[derive(Default)]
struct Builder {
    documents: Vec<Tree>,
    open: Vec<Open>,
    anchors: BTreeMap<usize, Tree>,
    copied: usize,
}

impl Builder {
    fn take(&mut self, event: Event<'_>, line: usize) -> Result<(), String> {
        match event {
            Event::Nothing | Event::StreamStart | Event::StreamEnd | Event::DocumentStart(_) | Event::DocumentEnd => Ok(()),
            Event::Alias(anchor) => {
                let tree =
                    self.anchors.get(&anchor).cloned().ok_or("expected an alias of a complete value, found one inside of its anchor")?;
                self.count_copy(&tree)?;
                self.add(Tree { line, ..tree }, 0)
            }
            Event::Scalar(text, style, anchor, tag) => {
                let content = match (tag.as_deref().map(|tag| tag.suffix.as_str()), style == ScalarStyle::Plain, &*text) {
                    (Some("vault" | "vault-encrypted"), ..) => Content::Text(HIDDEN.into()),
                    (None, true, "" | "~" | "null" | "Null" | "NULL") => Content::Null,
                    (None, true, word) => Content::Plain(word.into()),
                    (Some(_), _, text) | (None, false, text) => Content::Text(text.into()),
                };
                self.add(Tree { line, content }, anchor)
            }
            Event::SequenceStart(anchor, _) => self.begin(Open { line, anchor, is_map: false, children: Vec::new() }),
            Event::MappingStart(anchor, _) => self.begin(Open { line, anchor, is_map: true, children: Vec::new() }),
            Event::SequenceEnd | Event::MappingEnd => {
                let Some(Open { line, anchor, is_map, children }) = self.open.pop() else { return Ok(()) };
                self.add(Tree { line, content: if is_map { mapping(children) } else { Content::List(children) } }, anchor)
            }
        }
    }

    fn begin(&mut self, open: Open) -> Result<(), String> {
        self.open.push(open);
        if self.open.len() > DEEPEST { Err(too_deep()) } else { Ok(()) }
    }

    fn add(&mut self, tree: Tree, anchor: usize) -> Result<(), String> {
        if anchor != 0 {
            self.count_copy(&tree)?;
            self.anchors.insert(anchor, tree.clone());
        }
        match self.open.last_mut() {
            Some(open) => open.children.push(tree),
            None => self.documents.push(tree),
        }
        Ok(())
    }

    fn count_copy(&mut self, tree: &Tree) -> Result<(), String> {
        self.copied += size(tree, self.open.len()).ok_or_else(too_deep)?;
        if self.copied > MOST_COPIED {
            return Err(format!("expected aliases that expand to at most {} MiB, found more; write the values out", MOST_COPIED >> 20));
        }
        Ok(())
    }
}

fn too_deep() -> String {
    format!("expected at most {DEEPEST} levels of nesting, found more; check that this is the right file")
}

/// The bytes of a copy. None if it would be nested too deeply.
fn size(tree: &Tree, depth: usize) -> Option<usize> {
    let below: Option<usize> = match &tree.content {
        _ if depth > DEEPEST => None,
        Content::Null => Some(0),
        Content::Text(text) | Content::Plain(text) => Some(text.len()),
        Content::List(items) => items.iter().map(|item| size(item, depth + 1)).sum(),
        Content::Map(entries) => entries.iter().map(|(key, value)| Some(key.len() + size(value, depth + 1)?)).sum(),
    };
    Some(size_of::<Tree>() + below?)
}

/// Keys of the mapping override merged ones, and an earlier merged mapping overrides a later one (yaml.org/type/merge.html).
fn mapping(children: Vec<Tree>) -> Content {
    let (mut merged, mut own) = (Vec::new(), Vec::with_capacity(children.len() / 2));
    let mut children = children.into_iter();
    while let (Some(key), Some(value)) = (children.next(), children.next()) {
        match (key.content, value.content) {
            (Content::Plain(name), Content::Map(entries)) if &*name == "<<" => merged.extend(entries),
            (Content::Plain(name), Content::List(items)) if &*name == "<<" => {
                merged.extend(
                    items.into_iter().rev().flat_map(|item| if let Content::Map(entries) = item.content { entries } else { Vec::new() }),
                );
            }
            (Content::Plain(name) | Content::Text(name), content) => own.push((name, Tree { line: key.line, content })),
            // `key: {{ variable }}` without quotes has a mapping as its key.
            (Content::Null | Content::List(_) | Content::Map(_), content) => own.push(("{{".into(), Tree { line: key.line, content })),
        }
    }
    if merged.is_empty() {
        return Content::Map(own);
    }
    merged.extend(own);
    Content::Map(merged)
}
