//! The kubectl calls of the library. Each must occur in a plan of the tests.

use super::alike::Step;

/// A line of the library that calls kubectl.
pub struct Call {
    /// `FILE:LINE: TEXT`.
    pub place: String,
    line: String,
}

impl Call {
    /// Whether a command of the step was made of it.
    pub fn is_in(&self, step: &Step) -> bool {
        step.commands.iter().flat_map(|command| command.shell.lines()).any(|line| line == self.line)
    }
}

pub fn calls() -> Vec<Call> {
    let mut calls = Vec::new();
    // No plan contains the functions of collect.sh. The scenarios of e2e/ run that script.
    for (path, text) in crate::house::files("templates/lib").into_iter().filter(|(path, _)| !path.starts_with("templates/lib/collect")) {
        for (number, line) in text.lines().enumerate().filter(|(_, line)| !line.starts_with('#') && starts_kubectl(line)) {
            calls.push(Call { place: format!("{path}:{}: {}", number + 1, line.trim()), line: line.to_owned() });
        }
    }
    calls
}

pub fn starts_kubectl(text: &str) -> bool {
    let starts = |word: &str| text.match_indices(word).any(|(at, _)| !text[..at].ends_with(|before: char| before.is_alphanumeric()));
    ["kubectl --", "kubectl config", "kubectl get", "kubectl version", "kubectl annotate", "kube ", "kube_at ", "kubean_kubectl "]
        .into_iter()
        .any(starts)
}
