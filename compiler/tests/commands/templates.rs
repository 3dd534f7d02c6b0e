//! Calls of templates that no plan of the tests has: a template that is new comes with a plan in which it occurs.

use super::alike::Step;

/// A line of a template that calls kubectl.
pub struct Call {
    /// `FILE:LINE: TEXT`.
    pub place: String,
    pieces: Vec<String>,
}

impl Call {
    /// Whether a command of the step was made of it.
    pub fn is_in(&self, step: &Step) -> bool {
        step.commands.iter().flat_map(|command| command.shell.lines()).any(|line| has(line, &self.pieces))
    }
}

pub fn calls() -> Vec<Call> {
    let mut calls = Vec::new();
    for (path, text) in ["templates/steps", "templates/lib"].into_iter().flat_map(crate::house::files) {
        for (number, line) in text.lines().enumerate().filter(|(_, line)| is_call(line)) {
            calls.push(Call { place: format!("{path}:{}: {}", number + 1, line.trim()), pieces: pieces(line) });
        }
    }
    calls
}

/// Not what is said to people, nor what a team's own commands are wrapped in.
fn is_call(line: &str) -> bool {
    let names = ["kubectl }} ", "management }} ", "20s', '--request-timeout=0') }} "];
    let is_told = ["en: ", "zh: ", "#", "- {each:"].iter().any(|start| line.trim_start().starts_with(start)) || line.contains("{en: ");
    !is_told && (starts_kubectl(line) || names.iter().any(|name| line.contains(name)))
}

pub fn starts_kubectl(text: &str) -> bool {
    let starts = |word: &str| text.match_indices(word).any(|(at, _)| !text[..at].ends_with(|before: char| before.is_alphanumeric()));
    ["kubectl --", "kubectl config", "kubectl get", "kubectl version", "kubectl annotate", "kube ", "kube_at "].into_iter().any(starts)
}

/// What a line has for certain, whatever the values in it.
fn pieces(line: &str) -> Vec<String> {
    let mut pieces = Vec::new();
    let mut rest = line.trim();
    while let Some(start) = ["{{", "{%", "{#"].iter().filter_map(|open| rest.find(open)).min() {
        pieces.push(rest[..start].to_owned());
        let end = match &rest[start..start + 2] {
            "{{" => "}}",
            "{%" => "%}",
            _ => "#}",
        };
        rest = rest[start..].find(end).map_or("", |at| &rest[start + at + 2..]);
    }
    pieces.push(rest.to_owned());
    pieces.retain(|piece| !piece.trim().is_empty());
    pieces
}

/// Whether the pieces stand in the line, in their order.
fn has(line: &str, pieces: &[String]) -> bool {
    let mut rest = line;
    pieces.iter().all(|piece| {
        let found = rest.find(piece.as_str());
        rest = found.map_or("", |at| &rest[at + piece.len()..]);
        found.is_some()
    })
}
