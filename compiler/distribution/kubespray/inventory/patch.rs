//! The difference between two versions of the inventory, as a unified diff without context. `kubespray_patched` of the library applies it.

use std::collections::BTreeSet;

use similar::{Algorithm, DiffTag};

use super::edit::{Row, Version};
use super::{InventoryFile, Syntax};
use crate::diag::render::is_hidden;
use crate::spec::assigns_a_secret;

impl Version<'_> {
    /// The lines of the diff. Its header has both digests.
    pub fn diff(&self, after: &Version<'_>, name: &str) -> Vec<String> {
        let mut lines = vec![format!("--- {name}\tsha256:{}", self.digest()), format!("+++ {name}\tsha256:{}", after.digest())];
        let (file, private) = (self.file, private_lines(self.file));
        for operation in similar::capture_diff_slices(Algorithm::Myers, &self.rows, &after.rows) {
            let (tag, old, new) = operation.as_tag_tuple();
            if tag == DiffTag::Equal {
                continue;
            }
            // An empty range is given by the line before it.
            let range = |range: &std::ops::Range<usize>| format!("{},{}", range.start + usize::from(!range.is_empty()), range.len());
            let near = self.rows.iter().take(old.start + usize::from(!old.is_empty())).rev().find_map(original);
            let group = near.and_then(|index| group_at(file, index)).map(|group| format!(" {}", group.escape_debug())).unwrap_or_default();
            lines.push(format!("@@ -{} +{} @@{group}", range(&old), range(&new)));
            for (sign, rows) in [('-', self.rows.get(old)), ('+', after.rows.get(new))] {
                lines.extend(rows.into_iter().flatten().map(|row| format!("{sign}{}", shown(file, &private, row))));
            }
        }
        lines
    }

    /// Whether a new line would bring a secret of the original into the plan.
    pub(super) fn copies_secret(&self) -> bool {
        self.rows.iter().any(|row| matches!(row, Row::New(text) if is_secret_or_unprintable(text)))
    }
}

fn original(row: &Row) -> Option<usize> {
    match row {
        Row::Original(index) => Some(*index),
        Row::New(_) => None,
    }
}

fn group_at(file: &InventoryFile, index: usize) -> Option<&str> {
    let of_entry = file.entries.iter().find(|entry| entry.lines.contains(&index)).map(|entry| entry.group.as_str());
    of_entry.or_else(|| file.headings.iter().find(|(_, line)| **line == index).map(|(group, _)| group.as_str()))
}

fn is_secret_or_unprintable(text: &str) -> bool {
    assigns_a_secret(text) || text.chars().any(|character| character != '\t' && is_hidden(character))
}

/// A line of the original may also end with the name of a secret, or be in another encoding.
fn is_private(line: &[u8]) -> bool {
    std::str::from_utf8(line).map_or(true, |text| is_secret_or_unprintable(&format!("{text} …")))
}

/// In YAML, the value of a secret may be on the following lines of its host.
fn private_lines(file: &InventoryFile) -> BTreeSet<usize> {
    let from_secret = |lines: std::ops::Range<usize>| lines.skip_while(|index| !is_private(file.line(*index)));
    let private = file.entries.iter().flat_map(|entry| from_secret(entry.lines.clone()));
    private.chain(file.headings.values().copied().filter(|index| is_private(file.line(*index)))).collect()
}

/// The plan is committed, so it refers to a private line by its number.
fn shown(file: &InventoryFile, private: &BTreeSet<usize>, row: &Row) -> String {
    match row {
        Row::Original(index) if private.contains(index) => {
            let host = file.entries.iter().find(|entry| entry.lines.contains(index)).filter(|_| file.syntax == Syntax::Ini);
            let host = host.map(|entry| format!(" ({})", entry.pattern.escape_debug())).unwrap_or_default();
            format!("# not shown: line {} of the original{host}", index + 1)
        }
        Row::Original(index) => String::from_utf8_lossy(file.line(*index)).into_owned(),
        Row::New(text) => text.clone(),
    }
}
