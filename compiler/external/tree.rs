//! A YAML or JSON document of another program, with the line of each value.

use indexmap::IndexMap;
use serde_json::Value;

use super::origin::{Found, Origin};

/// Replaces a secret in the files of `collect.sh`, and a value that Ansible Vault has encrypted.
pub const HIDDEN: &str = "<secret>";

/// Deeper than any document of Kubernetes or Ansible.
pub const DEEPEST: usize = 64;

#[derive(Debug, Clone)]
pub struct Tree {
    /// For a value of a mapping, the line of its key.
    pub line: usize,
    pub content: Content,
}

#[derive(Debug, Clone)]
pub enum Content {
    Null,
    Text(Box<str>),
    /// Written without quotes: it may be a number or a Boolean.
    Plain(Box<str>),
    List(Vec<Tree>),
    /// A key may repeat; the last value counts, as in Ansible and Kubernetes.
    Map(Vec<(Box<str>, Tree)>),
}

impl Tree {
    pub fn get(&self, key: &str) -> Option<&Self> {
        let Content::Map(entries) = &self.content else { return None };
        entries.iter().rev().find(|(name, _)| **name == *key).map(|(_, value)| value)
    }

    /// The value below several keys, which are separated by `/`.
    pub fn at(&self, path: &str) -> Option<&Self> {
        path.split('/').try_fold(self, Self::get)
    }

    pub fn text(&self) -> Option<&str> {
        match &self.content {
            Content::Text(text) | Content::Plain(text) => Some(text),
            Content::Null | Content::List(_) | Content::Map(_) => None,
        }
    }

    pub fn text_at(&self, path: &str) -> Option<&str> {
        self.at(path)?.text()
    }

    /// The text below several keys, unless it is empty.
    pub fn found(&self, path: &str, file: &Origin) -> Option<Found<String>> {
        let tree = self.at(path)?;
        Some(file.at(tree.line).with(tree.text().filter(|text| !text.is_empty())?.to_owned()))
    }

    pub fn items(&self) -> &[Self] {
        match &self.content {
            Content::List(items) => items,
            Content::Null | Content::Text(_) | Content::Plain(_) | Content::Map(_) => &[],
        }
    }

    pub fn items_at(&self, path: &str) -> &[Self] {
        self.at(path).map_or(&[], Self::items)
    }

    pub fn entries(&self) -> IndexMap<&str, &Self> {
        match &self.content {
            Content::Map(entries) => entries.iter().map(|(key, value)| (&**key, value)).collect(),
            Content::Null | Content::Text(_) | Content::Plain(_) | Content::List(_) => IndexMap::new(),
        }
    }

    pub fn is_map(&self) -> bool {
        matches!(self.content, Content::Map(_))
    }

    pub fn is_null(&self) -> bool {
        matches!(self.content, Content::Null)
    }

    /// With the types of YAML 1.1, which Ansible and Kubernetes read.
    pub fn to_value(&self) -> Value {
        match &self.content {
            Content::Null => Value::Null,
            Content::Text(text) => Value::from(&**text),
            Content::Plain(word) => boolean(word).map(Value::from).or_else(|| number(word)).unwrap_or_else(|| Value::from(&**word)),
            Content::List(items) => items.iter().map(Self::to_value).collect(),
            Content::Map(entries) => Value::Object(entries.iter().map(|(key, value)| (key.to_string(), value.to_value())).collect()),
        }
    }
}

/// yaml.org/type/bool.html, without the single letters, as in PyYAML.
pub fn boolean(word: &str) -> Option<bool> {
    match word {
        "true" | "True" | "TRUE" | "yes" | "Yes" | "YES" | "on" | "On" | "ON" => Some(true),
        "false" | "False" | "FALSE" | "no" | "No" | "NO" | "off" | "Off" | "OFF" => Some(false),
        _ => None,
    }
}

/// A leading zero makes an integer octal (yaml.org/type/int.html).
pub fn number(word: &str) -> Option<Value> {
    let digits = word.strip_prefix(['-', '+']).unwrap_or(word);
    if !digits.starts_with(|first: char| first.is_ascii_digit()) || !digits.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        return None;
    }
    if digits.contains('.') {
        return serde_json::Number::from_f64(word.parse().ok()?).map(Value::Number);
    }
    i64::from_str_radix(word, if digits.starts_with('0') { 8 } else { 10 }).ok().map(Value::from)
}
