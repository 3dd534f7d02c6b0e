//! Control flow: lists, conditions, loops and `set -e`.
//!
//! A condition on known values selects one branch; otherwise every branch is followed. A statement that no path reaches is not read.

use std::rc::Rc;

use super::expansion::{ELEMENT, UNKNOWN, guessed, is_certain, is_match};
use super::shell::{Command, Joined, List, Statement};
use super::walk::{Scope, Walk};

/// How a path ends early.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    Continue,
    Break,
    Return,
    Exit,
}

/// The status of each path that leads to one point.
type Paths = Vec<Option<bool>>;

impl Walk<'_> {
    pub fn end(&mut self, kind: End, status: Option<bool>) {
        self.ended.push((kind, status));
        self.is_reached = false;
    }

    fn join(&mut self, paths: &Paths) {
        self.is_reached = !paths.is_empty();
        self.status = paths.first().copied().flatten().filter(|first| paths.iter().all(|path| *path == Some(*first)));
    }

    /// Follows code, and continues with the paths that reach its end or leave it as `kind`.
    pub fn catch(&mut self, kind: End, follow: impl FnOnce(&mut Self)) {
        let (first, before) = (self.ended.len(), self.scope.clone());
        follow(self);
        if self.ended.len() > first {
            let mut paths: Paths = self.ended.extract_if(first.., |end| end.0 == kind).map(|end| end.1).collect();
            paths.extend(self.is_reached.then_some(self.status));
            if paths.len() > 1 {
                self.merge(&before, true);
            }
            self.join(&paths);
        }
    }

    /// Returns what a subshell prints. It changes nothing in this shell but the status.
    pub fn subshell(&mut self, follow: impl FnOnce(&mut Self)) -> String {
        let outer = (self.scope.clone(), std::mem::take(&mut self.printed), std::mem::take(&mut self.ended));
        let locals = self.locals.len();
        follow(self);
        self.join(&self.ended.iter().map(|end| end.1).chain(self.is_reached.then_some(self.status)).collect());
        let output = std::mem::take(&mut self.printed);
        self.locals.truncate(locals);
        ((self.scope, self.printed, self.ended), self.is_reached) = (outer, true);
        output
    }

    /// Follows code that may not run, and adds its path to `paths` unless it ends early.
    fn possibly(&mut self, paths: &mut Paths, follow: impl FnOnce(&mut Self)) {
        let (before, printed, ended) = (self.scope.clone(), self.printed.len(), self.ended.len());
        follow(self);
        if !self.is_reached && self.ended[ended..].iter().all(|end| *end == (End::Exit, Some(false))) {
            self.scope = before;
            self.printed.truncate(printed);
        } else {
            self.merge(&before, true);
            let output = guessed(&self.printed.split_off(printed));
            self.printed += &output;
        }
        paths.extend(self.is_reached.then_some(self.status));
        self.is_reached = true;
    }

    /// A variable that may have changed is unknown. With `guesses`, one that was empty or has got more words keeps them as guesses.
    fn merge(&mut self, before: &Scope, guesses: bool) {
        self.scope.is_strict &= before.is_strict;
        if guesses && before.arguments != self.scope.arguments {
            self.scope.arguments = Rc::from([UNKNOWN.to_owned()]);
        }
        if Rc::ptr_eq(&before.variables, &self.scope.variables) || before.variables == self.scope.variables {
            return;
        }
        for (name, value) in Rc::make_mut(&mut self.scope.variables) {
            let old = before.variables.get(name).map_or("", String::as_str);
            if old != value {
                let added = value.strip_prefix(old).filter(|added| old.is_empty() || added.starts_with(' ') || added.starts_with(ELEMENT));
                *value = added.filter(|_| guesses).map_or_else(|| UNKNOWN.to_owned(), |added| format!("{old}{}", guessed(added)));
            }
        }
    }

    fn tested(&mut self, follow: impl FnOnce(&mut Self)) {
        let outer = std::mem::replace(&mut self.scope.is_tested, true);
        follow(self);
        self.scope.is_tested = outer;
    }

    pub fn list(&mut self, list: &[Statement]) {
        let mut start = 0;
        while start < list.len() && self.is_reached {
            let end = start + 1 + list[start + 1..].iter().take_while(|next| next.joined == Joined::Piped).count();
            let (pipeline, is_last) = (&list[start..end], list.get(end).is_none_or(|next| next.joined == Joined::Then));
            let needs = pipeline[0].joined == Joined::IfDone;
            if pipeline[0].joined == Joined::Then || self.status == Some(needs) {
                self.pipeline(pipeline, is_last);
            } else if self.status.is_none() {
                let mut paths = vec![Some(!needs)];
                self.possibly(&mut paths, |walk| walk.pipeline(pipeline, is_last));
                self.join(&paths);
            }
            start = end;
        }
    }

    /// `is_last` is false before `&&` and `||`.
    fn pipeline(&mut self, pipeline: &[Statement], is_last: bool) {
        let first = &pipeline[0];
        if first.text.starts_with("! ") {
            self.tested(|walk| walk.piped(pipeline));
            self.status = self.status.map(|status| !status);
        } else if is_last {
            self.piped(pipeline);
            if pipeline.len() > 1 || matches!(first.command, Command::Simple(_)) || first.text.starts_with('(') {
                self.exit_on_failure();
            }
        } else {
            self.tested(|walk| walk.piped(pipeline));
        }
    }

    pub fn exit_on_failure(&mut self) {
        if self.is_reached && self.scope.is_strict && !self.scope.is_tested && self.status != Some(true) {
            if self.ended.last() != Some(&(End::Exit, Some(false))) || self.status.is_some() {
                self.ended.push((End::Exit, Some(false)));
            }
            (self.is_reached, self.status) = (self.status.is_none(), Some(true));
        }
    }

    /// Every strict command has `pipefail`.
    fn piped(&mut self, pipeline: &[Statement]) {
        let [first, between @ .., last] = pipeline else { return self.statement(&pipeline[0]) };
        let mut output = self.subshell(|walk| walk.statement(first));
        let mut status = self.status;
        for statement in between.iter().chain([last]) {
            output = self.subshell(|walk| {
                (walk.scope.input, walk.scope.reads_step_file) = (output.into(), false);
                walk.statement(statement);
            });
            status = if self.scope.is_strict { both(status, self.status) } else { self.status };
        }
        self.printed_by(|walk| walk.printed = output);
        self.status = status;
    }

    pub fn compound(&mut self, statement: &Statement) {
        match &statement.command {
            Command::Simple(_) => {}
            Command::Group(body) if statement.text.trim_start_matches("! ").starts_with('(') => self.printed_by(|walk| walk.list(body)),
            Command::Group(body) => self.list(body),
            Command::Function { name, body } => {
                Rc::make_mut(&mut self.scope.functions).insert(name.clone(), Rc::new(body.clone()));
                self.status = Some(true);
            }
            Command::If { branches, otherwise } => self.choose(branches, otherwise, |walk, condition| {
                walk.tested(|walk| walk.list(condition));
                walk.status
            }),
            Command::Case { word, arms } => {
                let value = self.text(word);
                self.choose(arms, &[], |walk, patterns| is_match(&walk.pattern(patterns), &value));
            }
            Command::For { name, words, body } => self.catch(End::Break, |walk| walk.each(name, words, body)),
            Command::While { condition, body } => {
                self.catch(End::Break, |walk| walk.repeat(condition, statement.text.starts_with("until"), body));
            }
        }
    }

    /// Follows every branch that may be the first one whose condition holds.
    fn choose<T>(&mut self, branches: &[(T, List)], otherwise: &[Statement], holds: impl Fn(&mut Self, &T) -> Option<bool>) {
        let (mut paths, mut last) = (Paths::new(), otherwise);
        for (condition, body) in branches {
            match holds(self, condition).or_else(|| self.choice(body)) {
                _ if !self.is_reached => return self.join(&paths),
                Some(true) => {
                    last = body;
                    break;
                }
                Some(false) => {}
                None => self.possibly(&mut paths, |walk| walk.branch(body)),
            }
        }
        if paths.is_empty() {
            return self.branch(last);
        }
        self.possibly(&mut paths, |walk| walk.branch(last));
        self.join(&paths);
    }

    /// What such a branch prints may decide a later condition, so it can be followed alone.
    fn choice(&mut self, body: &List) -> Option<bool> {
        body.last().filter(|last| last.text.starts_with("echo ") || last.text.starts_with("return"))?;
        self.choices.1 += 1;
        self.choices.0.get(self.choices.1 - 1).copied()
    }

    fn branch(&mut self, body: &[Statement]) {
        self.status = Some(true);
        self.list(body);
    }

    fn each(&mut self, name: &str, words: &[String], body: &List) {
        let values: Vec<String> = words.iter().flat_map(|word| self.fields(word)).collect();
        self.status = Some(true);
        for value in values {
            let iterate = |walk: &mut Self| walk.catch(End::Continue, |walk| walk.list(body));
            self.set(name, value.clone());
            if is_certain(&value) {
                iterate(self);
            } else if self.is_reached {
                let mut paths = vec![Some(true)];
                self.possibly(&mut paths, iterate);
                self.join(&paths);
            }
        }
    }

    /// Follows the loop until another iteration would begin in the same state.
    fn repeat(&mut self, condition: &List, is_until: bool, body: &List) {
        while self.is_reached {
            let before = self.scope.clone();
            self.tested(|walk| walk.list(condition));
            if self.is_reached && self.status != Some(!is_until) {
                self.ended.push((End::Break, Some(true)));
                self.is_reached = self.status.is_none();
            }
            self.catch(End::Continue, |walk| walk.list(body));
            self.merge(&before, false);
            let now = &self.scope;
            self.is_reached &= (&before.variables, &before.arguments, &before.input) != (&now.variables, &now.arguments, &now.input);
        }
    }

    /// The result of `[ … ]` or `[[ … ]]`, if it depends only on known values and on facts. The parser splits `||` and `&&` in two.
    pub fn test(&mut self, words: &[String]) -> Option<bool> {
        let at = |operator: &str| words.windows(2).position(|pair| pair == [operator; 2]).filter(|_| !words.iter().any(|word| word == "("));
        if let Some(at) = at("|") {
            return both(self.test(&words[..at]).map(|holds| !holds), self.test(&words[at + 2..]).map(|holds| !holds))
                .map(|neither| !neither);
        }
        if let Some(at) = at("&") {
            return both(self.test(&words[..at]), self.test(&words[at + 2..]));
        }
        match words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["!", _, _] => self.test(&words[1..]).map(|holds| !holds),
            ["-n", value] => is_match("", value).map(|is_empty| !is_empty),
            ["-z", value] => is_match("", value),
            ["-e" | "-s" | "-f", path] => self.is_answered(&["test", "-e", path].map(String::from)).then_some(self.status).flatten(),
            [left, "=" | "==", right] => is_match(right, left),
            [left, "!=", right] => is_match(right, left).map(|is_equal| !is_equal),
            [left, "-gt", right] => Some(left.parse::<i64>().ok()? > right.parse().ok()?),
            _ => None,
        }
    }
}

fn both(left: Option<bool>, right: Option<bool>) -> Option<bool> {
    if left == Some(false) || right == Some(false) { Some(false) } else { left.and(right) }
}
