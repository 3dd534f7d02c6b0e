//! Changes values in the text of a spec and leaves everything else as it is: comments, order, quotes, line ends.
//!
//! Each change is made where the old value stands. Then the new text is read again: it must say what the old one said but for the changes,
//! or there is none. Does not know what a value means.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde_json::Value;

use super::scalar;
use super::tree::{Content, Entry, Node};
use super::{Document, yaml};
use crate::source::{SourceFile, Span};

/// What a value becomes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Change {
    /// The JSON pointer of the value.
    pub pointer: String,
    /// Nothing: the key is removed.
    pub value: Option<Value>,
    /// The key beside it behind which it stands where it is new; the last one where there is none.
    pub behind: Option<&'static str>,
}

impl Change {
    pub fn set(pointer: impl Into<String>, value: impl Into<Value>) -> Self {
        Self { pointer: pointer.into(), value: Some(value.into()), behind: None }
    }

    pub fn remove(pointer: impl Into<String>) -> Self {
        Self { pointer: pointer.into(), value: None, behind: None }
    }

    #[must_use]
    pub fn behind(mut self, key: &'static str) -> Self {
        self.behind = Some(key);
        self
    }
}

/// Why a value cannot be changed where it is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NotEditable {
    pub place: Span,
    /// The text has names for values, with `&` and `*`: a change would most likely change another place as well.
    pub is_shared: bool,
}

/// A part of the text, and what stands there afterwards.
type Edit = (Range<usize>, String);

/// The text of the spec with these changes. A change to what is said already changes nothing.
///
/// # Errors
/// Where a value cannot be changed where it stands, such as a list to which another place refers.
pub fn edited(document: &Document, source: &SourceFile, changes: &[Change]) -> Result<String, NotEditable> {
    // Every edit refers to the original text, so only the last change of a value can apply.
    let last: BTreeMap<&str, usize> = changes.iter().enumerate().map(|(index, change)| (change.pointer.as_str(), index)).collect();
    let indexes: Vec<usize> = last.into_values().collect::<BTreeSet<_>>().into_iter().collect();
    let up_to =
        |end: usize| with_changes(document, source, indexes.iter().filter(|index| **index <= end).filter_map(|index| changes.get(*index)));
    up_to(changes.len()).ok_or_else(|| {
        // Some edits fail only when the whole text is read again, so a binary search finds the change to report.
        let failed = indexes.get(indexes.partition_point(|end| up_to(*end).is_some())).and_then(|index| changes.get(*index));
        let place = failed.map(|change| document.key_place(&change.pointer).span).unwrap_or_default();
        NotEditable { place, is_shared: source.text().contains('&') && source.text().contains('*') }
    })
}

/// `None` unless the new text has exactly these changes.
fn with_changes<'c>(document: &Document, source: &SourceFile, changes: impl Iterator<Item = &'c Change>) -> Option<String> {
    let mut wanted = document.root.to_value();
    let mut edits: Vec<(usize, Edit)> = Vec::new();
    for change in changes {
        if wanted.pointer(&change.pointer) == change.value.as_ref() {
            continue;
        }
        let depth = change.pointer.matches('/').count();
        edits.extend(edits_of(document, source.text(), change)?.into_iter().map(|edit| (depth, edit)));
        apply(&mut wanted, change);
    }
    // Of what is inserted at one place, the end of an inner map comes before that of the outer one. A stable sort: of equals the order is kept.
    edits.sort_by_key(|(depth, (range, _))| (range.start, !range.is_empty(), Reverse(*depth)));
    let new = replaced(source.text(), &edits);
    let (root, _) = yaml::read(&SourceFile::new(source.name(), new.as_str())).ok()?;
    (root.to_value() == wanted).then_some(new)
}

fn replaced(text: &str, edits: &[(usize, Edit)]) -> String {
    let mut new = String::with_capacity(text.len() + 256);
    let mut at = 0;
    for (_, (range, put)) in edits {
        new.push_str(text.get(at..range.start).unwrap_or_default());
        new.push_str(put);
        at = range.end.max(at);
    }
    new.push_str(text.get(at..).unwrap_or_default());
    new
}

/// The same change of the value alone.
fn apply(root: &mut Value, change: &Change) {
    let Some((above, key)) = change.pointer.rsplit_once('/') else { return };
    let key = key.replace("~1", "/").replace("~0", "~");
    match (root.pointer_mut(above), &change.value) {
        (Some(Value::Object(map)), Some(value)) => drop(map.insert(key, value.clone())),
        (Some(Value::Object(map)), None) => drop(map.remove(&key)),
        (Some(Value::Array(list)), Some(value)) => {
            if let Some(item) = key.parse::<usize>().ok().and_then(|index| list.get_mut(index)) {
                *item = value.clone();
            }
        }
        (_, _) => {}
    }
}

fn edits_of(document: &Document, text: &str, change: &Change) -> Option<Vec<Edit>> {
    let found = document.root.find(&change.pointer);
    match (found, &change.value) {
        (Some((Some(key), node)), Some(value)) => set(text, key, node, value),
        (Some((None, node)), Some(value)) => Some(vec![(range(node.extent), flow(value))]),
        (Some((Some(key), node)), None) => remove(document, text, change, key, node),
        (None, Some(value)) => insert(document, text, &change.pointer, value, change.behind),
        (Some((None, _)) | None, None) => None,
    }
}

fn range(span: Span) -> Range<usize> {
    span.start..span.end
}

/// A value in one line, as YAML reads it back.
fn flow(value: &Value) -> String {
    match value {
        Value::String(text) => scalar_text(text),
        Value::Array(items) => format!("[{}]", items.iter().map(flow).collect::<Vec<_>>().join(", ")),
        Value::Object(entries) => {
            let entries = entries.iter().map(|(key, value)| format!("{}: {}", scalar_text(key), flow(value)));
            format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}

/// A name without quotes where it is text without them.
fn scalar_text(text: &str) -> String {
    let is_plain = text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && text.chars().all(|one| one.is_ascii_alphanumeric() || "._/-:".contains(one))
        && !text.ends_with(':')
        && matches!(scalar::resolve(text), Content::Text(_));
    if is_plain { text.to_owned() } else { Value::from(text).to_string() }
}

/// One item of a list, or one entry of a map: what it is known by, and where it stands.
struct Part<'a> {
    name: &'a str,
    span: Span,
}

/// Another value for a key that is there.
fn set(text: &str, key: Span, node: &Node, value: &Value) -> Option<Vec<Edit>> {
    let old = text.get(range(node.extent))?;
    if old.starts_with('*') {
        return Some(vec![(range(node.extent), flow(value))]);
    }
    let (parts, wanted) = match (&*node.content, value) {
        (Content::List(items), Value::Array(wanted)) => {
            let parts = items.iter().map(|item| Some(Part { name: name(item)?, span: item.extent })).collect::<Option<Vec<_>>>()?;
            let spans = parts.iter().map(|part| (part.name, part.span)).collect();
            let wanted = wanted
                .iter()
                .map(|item| Some(Wanted::item(text, &spans, item.get(ID).unwrap_or(item).as_str()?)))
                .collect::<Option<Vec<_>>>()?;
            (parts, wanted)
        }
        (Content::Map(entries), Value::Object(wanted)) => {
            let part = |(name, entry): (&'_ String, &Entry)| {
                (name.clone(), Span::new(entry.key.start, entry.value.extent.end), entry.value.to_value())
            };
            let old: Vec<_> = entries.iter().map(part).collect();
            let kept = old.iter().filter_map(|(name, span, value)| {
                let new = wanted.get(name)?;
                let text = if new == value { text.get(range(*span))?.to_owned() } else { format!("{}: {}", scalar_text(name), flow(new)) };
                Some(Wanted { name: name.clone(), text })
            });
            let new = wanted.iter().filter(|(name, _)| !entries.contains_key(*name));
            let new = new.map(|(name, value)| Wanted { name: name.clone(), text: format!("{}: {}", scalar_text(name), flow(value)) });
            let wanted: Vec<Wanted> = kept.chain(new).collect();
            let parts: Vec<Part<'_>> = entries.keys().zip(&old).map(|(name, (_, span, _))| Part { name, span: *span }).collect();
            (parts, wanted)
        }
        (Content::List(_) | Content::Map(_), _) if !old.starts_with(['[', '{']) => {
            return Some(vec![(after_colon(text, key)?.end..node.extent.end, format!(" {}", flow(value)))]);
        }
        (_, _) if old.is_empty() => return Some(vec![(after_colon(text, key)?, format!(" {}", flow(value)))]),
        (_, _) => return Some(vec![(range(node.extent), flow(value))]),
    };
    match old.chars().next() {
        Some('[') => in_brackets(text, node.extent, &parts, &wanted, ["[", "]"]),
        Some('{') => in_brackets(text, node.extent, &parts, &wanted, ["{", "}"]),
        Some(_) | None => {
            let is_list = matches!(*node.content, Content::List(_));
            in_lines(text, key, node.extent, &parts, &wanted, if is_list { " []" } else { " {}" })
        }
    }
}

/// A part as it shall be, and its text.
struct Wanted {
    name: String,
    text: String,
}

impl Wanted {
    /// An item that was there keeps its quotes; a new one gets those that it needs.
    fn item(text: &str, spans: &BTreeMap<&str, Span>, name: &str) -> Self {
        let old = spans.get(name).and_then(|span| text.get(range(*span)));
        let item = old.filter(|old| !old.starts_with('*')).map_or_else(|| scalar_text(name), str::to_owned);
        Self { name: name.to_owned(), text: item }
    }
}

/// The key that identifies a mapping in a list. Such an item can be kept or removed, but not changed or added.
const ID: &str = "id";

fn name(item: &Node) -> Option<&str> {
    match &*item.content {
        Content::Text(text) => Some(text),
        Content::Map(entries) => name(&entries.get(ID)?.value),
        Content::Null | Content::Bool(_) | Content::Number(_) | Content::List(_) => None,
    }
}

/// The place behind the colon of a key.
fn after_colon(text: &str, key: Span) -> Option<Range<usize>> {
    let at = key.end + text.get(key.end..)?.find(':')? + 1;
    Some(at..at)
}

/// `[a, b]`: those that go are cut out, those that come stand behind the others. In another order the whole is written anew, unless there are
/// comments in it.
fn in_brackets(text: &str, extent: Span, parts: &[Part<'_>], wanted: &[Wanted], [open, close]: [&str; 2]) -> Option<Vec<Edit>> {
    let names: BTreeSet<&str> = wanted.iter().map(|wanted| wanted.name.as_str()).collect();
    let stays = |part: &&Part<'_>| names.contains(part.name);
    let kept: Vec<_> = parts.iter().filter(stays).collect();
    let is_in_order = !kept.is_empty() && kept.iter().zip(wanted).all(|(part, wanted)| part.name == wanted.name);
    if !is_in_order {
        let is_plain = !text.get(range(extent))?.contains(['\n', '#']);
        let all = wanted.iter().map(|wanted| wanted.text.as_str()).collect::<Vec<_>>().join(", ");
        return is_plain.then(|| vec![(range(extent), format!("{open}{all}{close}"))]);
    }
    let last = kept.last()?.span;
    let mut edits: Vec<Edit> = kept.iter().zip(wanted).map(|(part, wanted)| (range(part.span), wanted.text.clone())).collect();
    for (index, part) in parts.iter().enumerate().filter(|(_, part)| !stays(part)) {
        // Up to the next one; behind the last that stays, from the end of the one before.
        let before = index.checked_sub(1).and_then(|before| parts.get(before));
        edits.push(match (parts.get(index + 1), before) {
            (Some(next), _) if part.span.start < last.start => (part.span.start..next.span.start, String::new()),
            (_, Some(before)) => (before.span.end..part.span.end, String::new()),
            (_, None) => return None,
        });
    }
    let new: String = wanted.iter().skip(kept.len()).map(|wanted| format!(", {}", wanted.text)).collect();
    edits.push((last.end..last.end, new));
    Some(edits)
}

/// One part a line: each keeps its line, with the comment behind it and those above it.
fn in_lines(text: &str, key: Span, extent: Span, parts: &[Part<'_>], wanted: &[Wanted], nothing: &str) -> Option<Vec<Edit>> {
    // The dash of an item may be on a line of its own. An extent that begins with an anchor begins on the line of the key.
    let begins_with_dash = text.get(range(extent))?.starts_with('-');
    let first = line_start(text, if begins_with_dash { extent.start } else { parts.first()?.span.start });
    let end = line_end(text, extent.end);
    if wanted.is_empty() {
        return Some(vec![(after_colon(text, key)?, nothing.to_owned()), (first..end, String::new())]);
    }
    let mut start = first;
    let mut lines: BTreeMap<&str, [&str; 2]> = BTreeMap::new();
    for part in parts {
        let next = line_end(text, part.span.end);
        lines.insert(part.name, [text.get(start..part.span.start)?, text.get(part.span.end..next)?]);
        start = next;
    }
    // With the dash of an item, where it is one.
    let before = text.get(first..parts.first()?.span.start)?;
    let indentation = before.get(..before.len() - before.trim_start_matches([' ', '-']).len())?;
    let ending = line_ending(text);
    let of_one = |wanted: &Wanted| match lines.get(wanted.name.as_str()) {
        Some([before, behind]) if behind.ends_with('\n') => format!("{before}{}{behind}", wanted.text),
        Some([before, behind]) => format!("{before}{}{behind}{ending}", wanted.text),
        None => format!("{indentation}{}{ending}", wanted.text),
    };
    let mut new: String = wanted.iter().map(of_one).collect();
    if !text.get(first..end)?.ends_with('\n') {
        new.truncate(new.trim_end_matches(['\r', '\n']).len());
    }
    Some(vec![(first..end, new)])
}

fn line_start(text: &str, at: usize) -> usize {
    text.get(..at).and_then(|before| before.rfind('\n')).map_or(0, |newline| newline + 1)
}

/// Behind the end of the line.
fn line_end(text: &str, at: usize) -> usize {
    text.get(at..).and_then(|rest| rest.find('\n')).map_or(text.len(), |newline| at + newline + 1)
}

fn line_ending(text: &str) -> &'static str {
    if text.lines().next().is_some_and(|first| text.get(first.len()..).is_some_and(|rest| rest.starts_with("\r\n"))) {
        "\r\n"
    } else {
        "\n"
    }
}

/// A key that was not there stands behind the others of its map. Where the map is not there, it comes with it.
fn insert(document: &Document, text: &str, pointer: &str, value: &Value, behind: Option<&str>) -> Option<Vec<Edit>> {
    let (above, key) = pointer.rsplit_once('/')?;
    let entry = format!("{}: {}", scalar_text(key), flow(value));
    let Some((_, map)) = document.root.find(above) else {
        let map = serde_json::Map::from_iter([(key.to_owned(), value.clone())]);
        return insert(document, text, above, &Value::Object(map), None);
    };
    let Content::Map(entries) = &*map.content else { return None };
    let old = text.get(range(map.extent))?;
    let Some(last) = behind.and_then(|key| entries.get(key)).or(entries.values().last()) else {
        return Some(vec![(range(map.extent), format!("{{{entry}}}"))]);
    };
    let end = last.value.extent.end.max(last.key.end);
    if old.starts_with('{') {
        return Some(vec![(end..end, format!(", {entry}"))]);
    }
    if old.starts_with('*') {
        return None;
    }
    let first = entries.first()?.1.key.start;
    let width = text.get(line_start(text, first)..first)?.chars().count();
    let (end, ending) = (line_end(text, end), line_ending(text));
    let line = format!("{}{entry}", " ".repeat(width));
    let is_whole = text.get(..end)?.ends_with('\n');
    Some(vec![(end..end, if is_whole { format!("{line}{ending}") } else { format!("{ending}{line}") })])
}

/// A key goes with its value, and with its line where it has one.
fn remove(document: &Document, text: &str, change: &Change, key: Span, node: &Node) -> Option<Vec<Edit>> {
    let (above, _) = change.pointer.rsplit_once('/')?;
    let (_, map) = document.root.find(above)?;
    let Content::Map(entries) = &*map.content else { return None };
    if !text.get(range(map.extent))?.starts_with('{') {
        return Some(vec![(line_start(text, key.start)..line_end(text, node.extent.end), String::new())]);
    }
    let index = entries.values().position(|entry| entry.key == key)?;
    let next = entries.get_index(index + 1).map(|(_, entry)| entry.key.start);
    let before = index.checked_sub(1).and_then(|before| entries.get_index(before)).map(|(_, entry)| entry.value.extent.end);
    let cut = match (next, before) {
        (Some(next), _) => key.start..next,
        (None, Some(before)) => before..node.extent.end,
        (None, None) => key.start..node.extent.end,
    };
    Some(vec![(cut, String::new())])
}
