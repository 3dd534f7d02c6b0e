//! A command of a plan as a script in which every branch comes, one after the other, so that each program in it is called at least once.
//!
//! The text of each statement stays as it is written, for bash to read. What goes is what chooses between statements: conditions are asked and
//! not heeded, loops go round once unless they are over arguments, and nothing ends the script. Before each statement `at` is set to its number; after it, `ended` is told how
//! it ended. Library functions that lead to no call of a tried program stay as they are, and so do the wrappers of those programs.

use std::collections::BTreeSet;

use replank::render::library::functions;

use super::alike::PROGRAMS;
use crate::removals::shell::{Command, Joined, List, Redirect, Statement, parse};

/// A statement, or several in a pipeline.
#[derive(Debug, Clone)]
pub struct Part {
    pub text: String,
    /// Whether a failure is heeded in place, and does not end the command.
    pub is_tested: bool,
    /// Whether all of it runs under its own number.
    pub is_whole: bool,
}

#[derive(Debug, Clone)]
pub struct Script {
    pub text: String,
    /// In the order of their numbers.
    pub parts: Vec<Part>,
}

/// Functions that only add options to a program. A failure is judged where they are called.
const WRAPPERS: [&str; 6] = ["kube", "kube_at", "kubean_kubectl", "onecloud_kube", "etcd_ctl", "etcd2_ctl"];

/// Functions whose branches exclude each other: one would get the values of another, or read a record that does not exist.
const WHOLE: [&str; 4] = ["kubean_find_attempt", "volume_delete_workload", "cluster_assert_identity", "node_assert_identity"];

/// Functions that `before.sh` defines in its own way.
const REPLACED: [&str; 6] = ["strict_mode", "fail", "wait_until", "in_turn", "assert_host", "into_machine"];

/// The library functions that call one of the programs, directly or through others.
static CALLERS: std::sync::LazyLock<BTreeSet<&str>> = std::sync::LazyLock::new(|| {
    let mut found = BTreeSet::from(PROGRAMS);
    loop {
        // A word with a leading underscore ends the name of a function that a setting selects.
        let is_caller =
            |word: &str| found.contains(word) || (word.starts_with('_') && word.len() > 1 && found.iter().any(|name| name.ends_with(word)));
        let calls = |text: &str| text.split(|next: char| !next.is_ascii_alphanumeric() && next != '_').any(is_caller);
        let callers = functions().iter().filter(|(name, function)| !REPLACED.contains(name) && calls(function.definition));
        let more: Vec<&str> = callers.map(|(name, _)| *name).collect();
        let before = found.len();
        found.extend(more);
        if found.len() == before {
            return found;
        }
    }
});

/// What is printed for certain is kept; what only one branch prints is not, unless the command is done in one.
pub fn script(shell: &str) -> Script {
    let list = parse(shell);
    let mut writer = Writer::default();
    let mut text = "exec > \"$said\"\n".to_owned();
    let is_end = |statement: &Statement| matches!(&statement.command, Command::Simple(words) if leaves(words));
    let is_done_inside = list.last().is_some_and(is_end);
    let mut start = 0;
    while start < list.len() {
        let end = start + 1 + list[start + 1..].iter().take_while(|next| next.joined != Joined::Then).count();
        let chain = &list[start..end];
        let is_certain = chain.iter().all(|statement| {
            matches!(statement.joined, Joined::Then | Joined::Piped)
                && matches!(statement.command, Command::Simple(_) | Command::Function { .. })
        });
        let written = writer.list(chain, false);
        if is_certain || is_done_inside || end == list.len() {
            text += &written;
        } else {
            text += &format!("{{\n{written}:\n}} > /dev/null\n");
        }
        start = end;
    }
    Script { text, parts: writer.parts }
}

#[derive(Default)]
struct Writer {
    parts: Vec<Part>,
}

impl Writer {
    fn list(&mut self, list: &[Statement], is_tested: bool) -> String {
        let mut text = String::new();
        let mut start = 0;
        while start < list.len() {
            let more = list[start + 1..].iter().take_while(|next| next.joined == Joined::Piped).count();
            let end = start + more + 1;
            let is_heeded = list.get(end).is_some_and(|next| next.joined != Joined::Then);
            text += &self.pipeline(&list[start..end], is_tested || is_heeded);
            start = end;
        }
        text
    }

    fn pipeline(&mut self, statements: &[Statement], is_tested: bool) -> String {
        if let [statement] = statements {
            match &statement.command {
                Command::Simple(words) if leaves(words) => return String::new(),
                Command::Simple(_) => {}
                _ => return self.compound(statement, is_tested),
            }
        }
        let number = self.parts.len();
        let written = statements.iter().map(|statement| statement.text.as_str()).collect::<Vec<_>>().join(" | ");
        let is_whole = statements.iter().all(|statement| matches!(statement.command, Command::Simple(_)));
        self.parts.push(Part { text: written, is_tested, is_whole });
        let mut documents = String::new();
        let each = statements.iter().map(|statement| match &statement.command {
            Command::Simple(_) => {
                documents += &here_documents(statement, &statement.text);
                statement.text.clone()
            }
            _ => self.compound(statement, is_tested).trim_end().to_owned(),
        });
        let text = each.collect::<Vec<_>>().join(" | ");
        format!("at={number}\n{text}\n{documents}ended {number} $?\n")
    }

    fn compound(&mut self, statement: &Statement, is_tested: bool) -> String {
        let (text, redirects) = match &statement.command {
            Command::Simple(_) => (String::new(), String::new()),
            Command::Function { name, .. } if REPLACED.contains(&name.as_str()) => return String::new(),
            Command::Function { name, .. } if is_kept(name) => return format!("{}\n", statement.text),
            Command::Function { name, body } => return format!("{name}() {{\n{}\n}}\n", self.body(body, is_tested)),
            Command::Group(body) if statement.text.starts_with('(') => {
                (format!("(\n{}\n)", self.body(body, is_tested)), after(statement, ")"))
            }
            Command::Group(body) => (self.group(&[(body, is_tested)]), after(statement, "}")),
            Command::If { branches, otherwise } => {
                let lists = branches.iter().flat_map(|(condition, body)| [(condition, true), (body, is_tested)]);
                (self.group(&lists.chain([(otherwise, is_tested)]).collect::<Vec<_>>()), after(statement, "fi"))
            }
            Command::Case { arms, .. } => {
                (self.group(&arms.iter().map(|(_, body)| (body, is_tested)).collect::<Vec<_>>()), after(statement, "esac"))
            }
            Command::For { name, words, body } => {
                let end = if words.iter().any(|word| word.starts_with("\"$@") || word.starts_with("\"${@")) { "" } else { "break\n" };
                let text = format!("for {name} in {}; do\n{}\n{end}done", words.join(" "), self.body(body, is_tested));
                (text, after(statement, "done"))
            }
            Command::While { condition, body } => {
                let reads = condition.iter().any(|first| first.text.split_whitespace().any(|word| word == "read"));
                let text = if reads {
                    let condition = condition.iter().map(|first| first.text.as_str()).collect::<Vec<_>>().join("; ");
                    format!("while {condition}; do\n{}\nbreak\ndone", self.body(body, is_tested))
                } else {
                    self.group(&[(condition, true), (body, is_tested)])
                };
                (text, after(statement, "done"))
            }
        };
        format!("{text}{redirects}\n{}", here_documents(statement, &redirects))
    }

    fn group(&mut self, lists: &[(&List, bool)]) -> String {
        let text: String = lists.iter().map(|(list, is_tested)| self.list(list, *is_tested)).collect();
        format!("{{\n{text}:\n}}")
    }

    /// Never empty, which bash would not read.
    fn body(&mut self, list: &List, is_tested: bool) -> String {
        format!("{}:", self.list(list, is_tested))
    }
}

fn is_kept(function: &str) -> bool {
    WRAPPERS.contains(&function) || WHOLE.contains(&function) || (functions().contains_key(function) && !CALLERS.contains(function))
}

/// Whether the statement only ends something, or would make a failure end the script.
fn leaves(words: &[String]) -> bool {
    words.first().is_some_and(|word| ["exit", "return", "break", "continue", "set"].contains(&word.as_str()))
}

/// What stands behind the word that closes a compound statement: its redirections.
fn after(statement: &Statement, closing: &str) -> String {
    if statement.redirects.is_empty() {
        return String::new();
    }
    let is_redirect = |rest: &str| rest.trim_start_matches(|next: char| next == ' ' || next.is_ascii_digit()).starts_with(['<', '>']);
    let ends = statement.text.match_indices(closing).map(|(at, _)| &statement.text[at + closing.len()..]);
    ends.filter(|rest| is_redirect(rest)).last().map_or_else(String::new, |rest| format!(" {}", rest.trim()))
}

/// The lines that follow the one in which the redirections stand.
fn here_documents(statement: &Statement, redirections: &str) -> String {
    let texts = statement.redirects.iter().filter_map(|redirect| match redirect {
        Redirect::HereDocument { text, .. } => Some(text),
        _ => None,
    });
    let names = redirections.replace("<<<", "").split("<<").skip(1).map(str::to_owned).collect::<Vec<_>>();
    let names = names.iter().map(|rest| rest.split(|next: char| next.is_whitespace() || ";|)".contains(next)).next().unwrap_or_default());
    texts.zip(names).map(|(text, name)| format!("{text}{}\n", name.trim_matches(['\'', '"']))).collect()
}
