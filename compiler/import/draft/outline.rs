//! The keys of a draft. A value gets in only if all files that have it agree, and if it is no secret and no template.

use indexmap::{IndexMap, IndexSet};
use serde_json::Value;

use crate::external::origin::{Found, Origin};
use crate::import::secrets::is_secret;
use crate::spec::QUESTION;

#[derive(Default, Clone)]
pub struct Outline(pub IndexMap<String, Item>);

#[derive(Clone)]
pub enum Item {
    Value { value: Value, comment: String },
    Map(Outline),
}

impl Item {
    pub fn question(text: &str) -> Self {
        Self::Value { value: question(text), comment: String::new() }
    }

    /// The value as it is, with a question in the place of each secret. It may contain templates.
    pub fn verbatim(key: &str, found: &Found<Value>) -> Self {
        Self::Value { value: without_secrets(key, &found.value, &found.origin), comment: found.origin.to_string() }
    }

    pub fn is(&self, other: impl Into<Value>) -> bool {
        matches!(self, Self::Value { value, .. } if *value == other.into())
    }

    fn is_question(&self) -> bool {
        match self {
            Self::Value { value, .. } => has_question(value),
            Self::Map(outline) => outline.0.values().any(Self::is_question),
        }
    }
}

pub fn question(text: &str) -> Value {
    Value::from(format!("{QUESTION}{text}"))
}

pub fn has_question(value: &Value) -> bool {
    any_text(value, &|text| text.starts_with(QUESTION))
}

fn any_text(value: &Value, holds: &dyn Fn(&str) -> bool) -> bool {
    match value {
        Value::String(text) => holds(text),
        Value::Array(items) => items.iter().any(|item| any_text(item, holds)),
        Value::Object(fields) => fields.iter().any(|(key, field)| holds(key) || any_text(field, holds)),
        Value::Null | Value::Bool(_) | Value::Number(_) => false,
    }
}

fn without_secrets(key: &str, value: &Value, origin: &Origin) -> Value {
    let hidden = || {
        question(&format!(
            "The value in {origin} is a secret, or collect.sh does not know its key. Write a reference to a secret, or the value; or remove it."
        ))
    };
    match value {
        Value::String(text) if is_secret(key, text) => hidden(),
        Value::String(text) if text.contains('\u{fffd}') => question(&format!("The value in {origin} is not UTF-8. Write it here.")),
        Value::Number(number) if is_secret(key, &number.to_string()) => hidden(),
        Value::Array(items) => items.iter().map(|item| without_secrets(key, item, origin)).collect(),
        Value::Object(fields) => {
            // `{name: DB_PASSWORD, value: …}` is a variable, and the fields below a secret key are secrets too.
            let outer = fields.get("name").and_then(Value::as_str).filter(|_| fields.contains_key("value")).unwrap_or(key);
            let key_of = |name: &'_ str| if name != "name" && is_secret(outer, "?") { outer.to_owned() } else { name.to_owned() };
            Value::Object(fields.iter().map(|(name, field)| (name.clone(), without_secrets(&key_of(name), field, origin))).collect())
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.clone(),
    }
}

/// A template of Ansible, a variable of the shell, or a placeholder such as `<IP1>`.
pub fn is_template(text: &str) -> bool {
    text.contains("{{") || text.contains("${") || text.starts_with('$') || text.starts_with('<') && text.ends_with('>')
}

/// The value on which the claims agree, or a question. Templates and secrets count only where there is no other claim.
pub fn settle<T: Into<Value> + Clone>(key: &str, claims: &[Found<T>]) -> Option<Item> {
    let claims: Vec<Found<Value>> =
        claims.iter().map(|claim| claim.map(|value| without_secrets(key, &value.clone().into(), &claim.origin))).collect();
    let is_unreadable = |value: &Value| any_text(value, &is_template) || value.is_string() && has_question(value);
    let mut readable = claims.iter().filter(|claim| !is_unreadable(&claim.value));
    let Some(first) = readable.next() else {
        let Found { value, origin } = claims.into_iter().next()?;
        let text = format!("The value in {origin} is a template or a placeholder. Write what it stands for.");
        return Some(if has_question(&value) { Item::Value { value, comment: String::new() } } else { Item::question(&text) });
    };
    Some(match readable.find(|claim| claim.value != first.value) {
        None => Item::Value { value: first.value.clone(), comment: first.origin.to_string() },
        Some(other) => Item::question(&format!("The files differ: {}, and {}. Write the right value.", shown(first), shown(other))),
    })
}

fn shown(claim: &Found<Value>) -> String {
    let text = claim.value.as_str().map_or_else(|| claim.value.to_string().replace('"', ""), str::to_owned);
    if text.len() > 200 || claim.value.is_object() {
        format!("one value in {}", claim.origin)
    } else {
        format!("{text} in {}", claim.origin)
    }
}

/// Whole numbers and Booleans as YAML has them.
pub fn typed(text: &Found<String>) -> Found<Value> {
    text.map(|text| match (text.parse::<i64>(), text.parse::<bool>()) {
        (Ok(number), _) if number.to_string() == *text => Value::from(number),
        (_, Ok(truth)) => Value::from(truth),
        (Ok(_) | Err(_), Err(_)) => Value::from(text.as_str()),
    })
}

/// The text of a scalar.
pub fn as_text(value: &Found<Value>) -> Found<String> {
    value.map(|value| value.as_str().map_or_else(|| value.to_string(), str::to_owned))
}

impl Outline {
    pub fn of(key: &str, below: Self) -> Self {
        Self(IndexMap::from([(key.to_owned(), Item::Map(below))]))
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn insert(&mut self, key: &str, item: Item) {
        self.0.insert(key.to_owned(), item);
    }

    pub fn constant(&mut self, key: &str, value: impl Into<Value>, comment: impl ToString) {
        self.insert(key, Item::Value { value: value.into(), comment: comment.to_string() });
    }

    pub fn question(&mut self, key: &str, text: &str) {
        self.insert(key, Item::question(text));
    }

    /// Nothing is written for an empty mapping.
    pub fn nested(&mut self, key: &str, below: Self) {
        if !below.is_empty() {
            self.insert(key, Item::Map(below));
        }
    }

    /// A mapping on one line, with the comments of its values. One with a question keeps its lines.
    pub fn compact(&mut self, key: &str, below: Self) {
        if below.is_empty() || below.0.values().any(Item::is_question) {
            return self.nested(key, below);
        }
        let mut comments = IndexSet::new();
        let value = below.into_value(&mut comments);
        self.constant(key, value, comments.into_iter().filter(|comment| !comment.is_empty()).collect::<Vec<_>>().join(", "));
    }

    fn into_value(self, comments: &mut IndexSet<String>) -> Value {
        let field = |(key, item)| match item {
            Item::Map(below) => (key, below.into_value(comments)),
            Item::Value { value, comment } => {
                comments.insert(comment);
                (key, value)
            }
        };
        Value::Object(self.0.into_iter().map(field).collect())
    }

    pub fn required<T: Into<Value> + Clone>(&mut self, key: &str, claims: &[Found<T>], question: &str) {
        self.insert(key, settle(key, claims).unwrap_or_else(|| Item::question(question)));
    }

    /// Nothing is written without a claim, or for the default of the spec.
    pub fn optional<T: Into<Value> + Clone>(&mut self, key: &str, claims: &[Found<T>], default: impl Into<Value>) {
        if let Some(item) = settle(key, claims).filter(|item| !item.is(default)) {
            self.insert(key, item);
        }
    }
}
