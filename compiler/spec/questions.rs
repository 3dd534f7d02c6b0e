//! Finds the questions that `replank import` has left in a draft.

use super::schema::MOST_SHOWN;
use super::tree::{Content, Node};
use super::violation::escape;
use crate::diag::{Code, Diagnostic, Findings};
use crate::source::{Place, Span};

/// Begins a text that stands in the place of a value or of a name.
pub const QUESTION: &str = "??? ";

/// The name of a machine is a key, and is reported there: not again in each list of roles.
pub(super) fn check(root: &Node, findings: &mut Findings) {
    check_below(root, "", findings);
}

fn check_below(node: &Node, pointer: &str, findings: &mut Findings) {
    match &*node.content {
        Content::Text(text) => report(text, pointer, node.span, "", findings),
        Content::List(_) if pointer.starts_with("/spec/source/") || pointer.starts_with("/spec/target/") => {}
        Content::List(items) => items.iter().enumerate().for_each(|(at, item)| check_below(item, &format!("{pointer}/{at}"), findings)),
        Content::Map(entries) => {
            for (key, entry) in entries {
                let pointer = format!("{pointer}/{}", escape(key));
                report(
                    key,
                    &pointer,
                    entry.key,
                    ". Replace this text wherever it occurs, or import `kubectl get nodes -o json` too.",
                    findings,
                );
                check_below(&entry.value, &pointer, findings);
            }
        }
        Content::Null | Content::Bool(_) | Content::Number(_) => {}
    }
}

fn report(text: &str, pointer: &str, span: Span, advice: &str, findings: &mut Findings) {
    let Some(question) = text.strip_prefix(QUESTION).filter(|_| findings.len() < MOST_SHOWN) else { return };
    let diagnostic = Diagnostic::at(Code::S114, &Place::new(pointer, span), "expected a value, found a question of `replank import`");
    let is_shown = !findings.concealed().contains(&span);
    findings.push(diagnostic.help(if is_shown {
        format!("{question}{advice}")
    } else {
        "write a reference to the secret, or remove the key".to_owned()
    }));
}
