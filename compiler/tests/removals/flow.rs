//! Control flow: lists, conditions and loops.
//!
//! In a library call, a condition on known values selects one branch, and `return` or `exit` ends a path. Otherwise every branch is followed.

use std::sync::Arc;

use super::expansion::{matches, pattern};
use super::shell::{Command, Joined, List, Statement};
use super::walk::{Scope, Walk};
use super::words::{self, UNKNOWN};

/// What a statement has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    Iteration,
    Return,
    Script,
}

type Output = Option<Arc<str>>;

impl Walk<'_> {
    pub fn list(&mut self, list: &List, scope: &mut Scope) -> Output {
        let around = scope.known.len();
        let (mut output, mut may_have_printed) = (None, false);
        for chain in list.chunk_by(|_, next| next.joined != Joined::Then) {
            if scope.end.is_some() {
                break;
            }
            output = self.chain(chain, scope);
            if may_have_printed {
                output = self.estimated(output, scope);
            }
            may_have_printed |= !chain.iter().all(is_silent);
            if chain.iter().any(may_end) {
                scope.known.push(Arc::from(words::filled(&written(chain), scope)));
            }
        }
        scope.known.truncate(around);
        output
    }

    /// Pipelines that are joined by `&&` and `||`.
    fn chain(&mut self, chain: &[Statement], scope: &mut Scope) -> Output {
        let (held, passed) = (scope.known.len(), scope.passed.len());
        let (mut output, mut previous): (Output, &str) = (None, "");
        for pipeline in chain.chunk_by(|_, next| next.joined == Joined::Piped) {
            let joined = pipeline[0].joined;
            let needs = joined == Joined::IfDone;
            if joined == Joined::Then || scope.status == Some(needs) {
                output = self.pipeline(pipeline, scope);
            } else if scope.status.is_none() {
                scope.known.push(Arc::from(format!("{}{}", if needs { "" } else { "not: " }, words::filled(previous, scope))));
                let before = output.take().filter(|_| !needs);
                output = self.possibly(scope, |walk, scope| walk.pipeline(pipeline, scope)).or(before);
                output = self.estimated(output, scope);
            }
            previous = &pipeline[pipeline.len() - 1].text;
            if scope.end.is_some() {
                break;
            }
        }
        scope.known.truncate(held);
        if chain.len() > 1 {
            scope.forget_assertions(passed);
        }
        output
    }

    fn pipeline(&mut self, pipeline: &[Statement], scope: &mut Scope) -> Output {
        let mut output = scope.input.clone();
        for statement in pipeline {
            scope.status = None;
            output = self.statement(statement, scope, output);
            if pipeline.len() > 1 || statement.text.starts_with('(') {
                (scope.end, scope.status) = (None, None);
            }
        }
        if pipeline[0].text.starts_with("! ") {
            scope.status = scope.status.map(|status| !status);
        }
        output
    }

    /// Follows code that may not run. Afterwards, the variables that it has changed are unknown.
    pub fn possibly(&mut self, scope: &mut Scope, follow: impl FnOnce(&mut Self, &mut Scope) -> Output) -> Output {
        if !scope.is_linked() {
            return follow(self, scope);
        }
        let (before, passed) = (scope.variables.clone(), scope.passed.len());
        let output = follow(self, scope);
        if scope.end.take() == Some(End::Script) {
            scope.variables = before;
        } else {
            for (_, value) in scope.variables.iter_mut().filter(|(name, value)| before.get(*name) != Some(value)) {
                UNKNOWN.clone_into(value);
            }
        }
        scope.passed.truncate(passed);
        scope.status = None;
        output
    }

    fn under(&mut self, condition: String, list: &List, scope: &mut Scope) -> Output {
        scope.known.push(Arc::from(condition));
        let output = self.possibly(scope, |walk, scope| walk.list(list, scope));
        scope.known.pop();
        output
    }

    pub fn compound(&mut self, command: &Command, scope: &mut Scope) -> Output {
        let output = match command {
            Command::Simple(_) => None,
            Command::Group(body) => self.list(body, scope),
            Command::Function { name, body } => scope.functions.insert(name.clone(), Arc::new(body.clone())).and(None),
            Command::If { branches, otherwise } => self.branches(branches, otherwise, scope),
            Command::Case { word, arms } => self.case(word, arms, scope),
            Command::For { name, words, body } => self.each(name, words, body, scope),
            Command::While { condition, body } => self.repeated(condition, body, scope),
        };
        scope.status = None;
        output.filter(|_| scope.is_linked())
    }

    fn branches(&mut self, branches: &[(List, List)], otherwise: &List, scope: &mut Scope) -> Output {
        let depth = scope.known.len();
        let (mut outputs, mut last) = (Vec::new(), otherwise);
        for (condition, body) in branches {
            let passed = scope.passed.len();
            self.list(condition, scope);
            scope.forget_assertions(passed);
            if scope.status == Some(true) {
                last = body;
                break;
            }
            if scope.status.is_none() {
                let text = words::filled(&written(condition), scope);
                outputs.push(self.under(text.clone(), body, scope));
                scope.known.push(Arc::from(format!("not: {text}")));
            }
        }
        let output = if outputs.is_empty() {
            self.list(last, scope)
        } else {
            self.possibly(scope, |walk, scope| walk.list(last, scope));
            let only = outputs.pop().flatten().filter(|_| outputs.is_empty() && last.is_empty());
            self.estimated(only, scope)
        };
        scope.known.truncate(depth);
        output
    }

    fn case(&mut self, word: &str, arms: &[(String, List)], scope: &mut Scope) -> Output {
        let value = if scope.is_linked() { self.text(word, scope) } else { UNKNOWN.to_owned() };
        let mut is_decided = self.is_certain(&value);
        for (patterns, body) in arms {
            is_decided &= !patterns.contains(['$', '[', '\\']);
            if !is_decided {
                self.under(format!("case {} in {patterns}", words::filled(word, scope)), body, scope);
            } else if patterns.split('|').any(|one| matches(&pattern(one.trim()), &value)) {
                return self.list(body, scope);
            }
        }
        None
    }

    fn each(&mut self, name: &str, words: &[String], body: &List, scope: &mut Scope) -> Output {
        let values: Vec<String> = words.iter().flat_map(|word| self.fields(word, scope)).collect();
        let may_skip = body.iter().any(|statement| ["continue", "break"].iter().any(|word| statement.text.contains(word)));
        let mut printed = Some(String::new());
        for value in values {
            let is_certain = !may_skip && self.is_certain(&value);
            scope.variables.insert(name.to_owned(), value);
            let output = if is_certain { self.list(body, scope) } else { self.possibly(scope, |walk, scope| walk.list(body, scope)) };
            printed = printed.zip(output).map(|(printed, output)| format!("{printed}{output}\n"));
            if scope.end.is_some() {
                return None;
            }
        }
        self.estimated(printed.map(Arc::from), scope)
    }

    /// `while read` iterates over known lines. Any other loop is followed once, and again if that has changed a variable.
    fn repeated(&mut self, condition: &List, body: &List, scope: &mut Scope) -> Output {
        let names = match condition.first().map(|first| &first.command) {
            Some(Command::Simple(words)) => words::read_into(words),
            _ => None,
        };
        let lines = scope.input.take();
        if let Some((names, lines)) = names.zip(lines) {
            for line in lines.lines() {
                words::read(&names, line, scope);
                self.possibly(scope, |walk, scope| walk.list(body, scope));
            }
            return None;
        }
        for _ in 0..2 {
            let before = scope.variables.clone();
            self.possibly(scope, |walk, scope| {
                walk.list(condition, scope);
                walk.list(body, scope)
            });
            if !scope.is_linked() || before == scope.variables {
                break;
            }
        }
        None
    }

    /// Marks output that may differ at run time. It can name a file or a member, but does not decide a condition.
    pub fn estimated(&mut self, output: Output, scope: &Scope) -> Output {
        if !scope.is_linked() {
            return output;
        }
        let output = output.filter(|text| !text.trim().is_empty())?;
        self.estimates.insert(output.trim().to_owned());
        Some(output)
    }

    pub fn is_certain(&self, value: &str) -> bool {
        // The placeholder of a process contains the name of its program, which is known.
        let is_estimated = |estimate: &String| (estimate.contains(value) && !estimate.starts_with("process:")) || value.contains(estimate);
        value.is_empty() || !(value.contains(UNKNOWN) || value.contains(['*', '?']) || self.estimates.iter().any(is_estimated))
    }

    /// The result of `[ … ]` or `[[ … ]]`, if it depends only on known values.
    pub fn test(&self, words: &[String]) -> Option<bool> {
        let words: Vec<&str> = words[1..words.len() - 1].iter().map(String::as_str).collect();
        match words[..] {
            ["-n", value] if self.is_certain(value) => Some(!value.is_empty()),
            ["-z", value] if self.is_certain(value) => Some(value.is_empty()),
            [left, operator, right] if self.is_certain(left) && self.is_certain(right) && !right.contains('[') => match operator {
                "=" | "==" => Some(left == right),
                "!=" => Some(left != right),
                "-gt" => Some(left.parse::<i64>().ok()? > right.parse().ok()?),
                _ => None,
            },
            _ => None,
        }
    }
}

fn is_silent(statement: &Statement) -> bool {
    matches!(&statement.command, Command::Simple(words) if words.first().is_some_and(|word| word == "local")
        || words.iter().all(|word| words::assignment(word).is_some()))
}

/// Whether the statements after this one run only under a condition. A function definition ends nothing.
fn may_end(statement: &Statement) -> bool {
    if matches!(statement.command, Command::Function { .. }) {
        return false;
    }
    ["exit", "return", "fail "].iter().any(|word| statement.text.contains(word)) || statement.text.starts_with("tar -t")
}

fn written(list: &[Statement]) -> String {
    let join = |statement: &Statement| match statement.joined {
        Joined::Then => "; ",
        Joined::IfDone => " && ",
        Joined::IfFailed => " || ",
        Joined::Piped => " | ",
    };
    let text: String = list.iter().map(|statement| format!("{}{}", join(statement), statement.text)).collect();
    text.trim_start_matches("; ").to_owned()
}
