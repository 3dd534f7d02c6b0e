//! `replank import`, `collect` and `init`. The fixtures in `files` contain the secret `hunter2`, which no draft may have.

mod access;
mod ansible;
mod collect;
mod command;
mod edits;
mod formats;
mod messages;
mod remarks;
mod saved;
mod volumes;

use replank::import::{self, Draft, Edit, Evidence, Unread};
use replank::pipeline;
use replank::source::SourceFile;
use serde_json::Value;

const FILES: &str = "compiler/tests/import/files";

/// Paths with their texts.
#[derive(Clone, Default)]
struct Files(Vec<(String, String)>);

impl Files {
    /// The fixtures whose paths begin with one of these.
    fn of(beginnings: &[&str]) -> Self {
        let all = crate::house::files(FILES).into_iter().map(|(path, text)| (path[FILES.len() + 1..].to_owned(), text));
        let files: Vec<_> = all.filter(|(path, _)| beginnings.iter().any(|beginning| path.starts_with(beginning))).collect();
        assert!(!files.is_empty(), "{beginnings:?}");
        Self(files)
    }

    fn with(mut self, path: &str, text: &str) -> Self {
        self.0.retain(|(other, _)| other != path);
        self.0.push((path.to_owned(), text.to_owned()));
        self
    }

    fn edited(mut self, path: &str, from: &str, to: &str) -> Self {
        let (_, text) = self.0.iter_mut().find(|(other, _)| other == path).unwrap();
        assert!(text.contains(from), "{path} lacks {from}");
        *text = text.replacen(from, to, 1);
        self
    }

    fn evidence(&self) -> Evidence {
        let mut evidence = Evidence::default();
        self.0.iter().for_each(|(path, text)| import::read(&mut evidence, path, text.clone().into_bytes()).unwrap());
        evidence
    }

    #[track_caller]
    fn draft(&self, edits: &[Edit]) -> Draft {
        let draft = import::draft(&self.evidence(), edits).unwrap();
        assert!(!format!("{}{:?}", draft.text, draft.remarks).contains("hunter2"), "{}", draft.text);
        draft
    }

    /// `spec` of the draft without edits.
    #[track_caller]
    fn spec(&self) -> Value {
        spec_of(&self.draft(&[]))
    }
}

fn spec_of(draft: &Draft) -> Value {
    serde_yaml::from_str::<Value>(&draft.text).unwrap()["spec"].clone()
}

fn replace(old: &str, name: &str, address: &str) -> Edit {
    Edit::Replace { old: old.to_owned(), new: import::NewMachine { name: name.to_owned(), address: address.parse().unwrap() } }
}

#[track_caller]
fn assert_has_plan(text: &str) {
    if let Err(refusal) = pipeline::judge(&SourceFile::new("migration.yaml", text)) {
        panic!("{refusal:?}\n{text}");
    }
}

/// The value is a question that contains all of these.
#[track_caller]
fn assert_asks(value: &Value, parts: &[&str]) {
    let text = value.as_str().unwrap_or_else(|| panic!("{value} is no question"));
    assert!(text.starts_with("??? ") && parts.iter().all(|part| text.contains(part)), "{text} lacks one of {parts:?}");
}

#[track_caller]
fn refusal(bytes: impl Into<Vec<u8>>) -> String {
    let (Unread::Unknown(message) | Unread::Malformed(message)) = import::read(&mut Evidence::default(), "file", bytes.into()).unwrap_err();
    assert!(!message.contains("hunter2"), "{message}");
    message
}
