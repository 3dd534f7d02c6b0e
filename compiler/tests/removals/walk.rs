//! Follows a command of a plan from the workstation over ssh to the machines, and lists every program that is called there, with its words as far
//! as they are known beforehand.
//!
//! `flow` follows conditions and loops, and `library` the calls of library functions. What a program does is not known here.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

use replank::render::document;

use super::expansion::{ELEMENT, alternatives};
use super::flow::End;
use super::shell::{Command, List, Redirect, Statement, parse};
use super::words::{self, UNKNOWN};
use super::{library, outside};

/// A program that is called.
#[derive(Debug, Clone)]
pub struct Call {
    /// The machine, or `workstation`; `UNKNOWN` where the command does not say it.
    pub on: String,
    pub words: Vec<String>,
    /// Files that its output replaces.
    pub writes: Vec<String>,
    /// What holds when it is called: conditions around it, and statements before it that would have ended the command.
    pub known: Vec<Arc<str>>,
}

/// What a command may look up.
#[derive(Default)]
pub struct Site<'a> {
    /// The plan's files.
    pub files: BTreeMap<&'a str, &'a str>,
    /// Machines by address.
    pub machines: BTreeMap<&'a str, &'a str>,
}

impl Site<'_> {
    pub fn address(&self, machine: &str) -> Option<&str> {
        self.machines.iter().find(|(_, name)| **name == machine).map(|(address, _)| *address)
    }
}

/// The source of a file that the workstation sends from the directory of a step.
pub const SHIPPED: &str = "replank-incoming";

#[derive(Clone, Default)]
pub struct Scope {
    pub on: String,
    pub variables: BTreeMap<String, String>,
    pub arguments: Vec<String>,
    pub functions: BTreeMap<String, Arc<List>>,
    pub known: Vec<Arc<str>>,
    /// Standard input, where it is known.
    pub input: Option<Arc<str>>,
    pub depth: usize,
    /// The settings of a library call. Inline shell has none.
    pub settings: Option<Arc<BTreeMap<String, String>>>,
    /// The local variables of the current function, with the values that they hide.
    pub locals: Vec<(String, Option<String>)>,
    /// For guards: the command substitution that a variable was assigned from.
    pub origins: BTreeMap<String, String>,
    /// The assertions and archive checks that have succeeded on every path to this point.
    pub passed: Vec<Arc<str>>,
    /// The length of `passed` at the first `return` of the current function.
    pub first_return: Option<usize>,
    /// Whether the last command has succeeded, if that is known.
    pub status: Option<bool>,
    pub end: Option<End>,
    /// Whether standard input is a file of the step.
    pub reads_step_file: bool,
    /// The file that the output of the current function is written to.
    pub output_file: Option<String>,
}

impl Scope {
    pub fn is_linked(&self) -> bool {
        self.settings.is_some()
    }

    pub fn variable(&self, name: &str) -> Option<&str> {
        self.variables.get(name).or_else(|| self.settings.as_ref()?.get(name)).map(String::as_str)
    }

    /// Drops the assertions after the first `kept` entries, because their failure may not have ended the script.
    pub fn forget_assertions(&mut self, kept: usize) {
        let later = self.passed.split_off(kept.min(self.passed.len()));
        self.passed.extend(later.into_iter().filter(|entry| entry.starts_with("tar ")));
    }
}

pub struct Walk<'a> {
    pub site: &'a Site<'a>,
    calls: Vec<Arc<Call>>,
    /// Values that may differ at run time.
    pub estimates: BTreeSet<String>,
}

/// Every program that a command calls on its machine, and from there.
fn calls(site: &Site<'_>, command: &document::Command) -> Vec<Arc<Call>> {
    let mut walk = Walk { site, calls: Vec::new(), estimates: BTreeSet::new() };
    match &command.call {
        Some(call) => walk.linked(&command.on, library::settings_of(&command.shell), call),
        None => drop(walk.list(&parse(&command.shell), &mut Scope { on: command.on.clone(), ..Scope::default() })),
    }
    walk.calls
}

/// Commands that were read before: the plans of one cluster share most of theirs.
#[derive(Default)]
pub struct Known(Mutex<Read>);

/// By machine and text.
type Read = BTreeMap<(String, String), Arc<Vec<Arc<Call>>>>;

impl Known {
    pub fn calls(&self, site: &Site<'_>, command: &document::Command) -> Arc<Vec<Arc<Call>>> {
        let linked = command.call.as_ref().map(|call| format!("{}{call:?}", library::settings_of(&command.shell)));
        let (on, shell) = (command.on.as_str(), linked.as_deref().unwrap_or(&command.shell));
        // What a command does may stand in files of its plan.
        let words = shell.split(|character: char| character.is_whitespace() || "'\"=".contains(character));
        let files = words.filter(|word| word.contains('/')).filter_map(|name| site.files.get(name).copied());
        let step = shell.lines().find_map(|line| line.strip_prefix("PLAN_STEP="));
        let files = files.chain(step.and_then(|id| site.files.get(format!("steps/{}/machines", id.trim_matches('\'')).as_str()).copied()));
        let key = (on.to_owned(), std::iter::once(shell).chain(files).collect());
        let known = self.0.lock().unwrap_or_else(PoisonError::into_inner).get(&key).cloned();
        known.unwrap_or_else(|| {
            let found = Arc::new(calls(site, command));
            self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(key, found.clone());
            found
        })
    }
}

impl Walk<'_> {
    /// What the statement prints, where that is known.
    pub fn statement(&mut self, statement: &Statement, scope: &mut Scope, input: Option<Arc<str>>) -> Option<Arc<str>> {
        let before = std::mem::replace(&mut scope.input, input);
        let (mut writes, read_step_file) = (Vec::new(), scope.reads_step_file);
        for redirect in &statement.redirects {
            match redirect {
                Redirect::Write(word) => writes.push(self.text(word, scope)),
                Redirect::Append => {}
                Redirect::Read(word) => {
                    let path = self.text(word, scope);
                    scope.input = self.site.files.get(path.as_str()).map(|text| Arc::from(*text));
                    scope.reads_step_file = scope.is_linked() && path.starts_with("steps/");
                }
                Redirect::HereString(word) => scope.input = Some(Arc::from(self.text(word, scope))),
                Redirect::HereDocument { text, expands } => {
                    scope.input = Some(Arc::from(if *expands { words::filled(text, scope) } else { text.clone() }));
                }
            }
        }
        let output = match &statement.command {
            Command::Simple(words) => self.simple(words, writes, scope),
            Command::Group(body) if writes.is_empty() => self.list(body, scope),
            other => {
                if !writes.is_empty() {
                    self.call(vec!["{}".into()], writes, scope);
                }
                self.compound(other, scope)
            }
        };
        (scope.input, scope.reads_step_file) = (before, read_step_file);
        output
    }

    fn simple(&mut self, written: &[String], writes: Vec<String>, scope: &mut Scope) -> Option<Arc<str>> {
        let assigned = written.iter().take_while(|word| words::assignment(word).is_some()).count();
        if assigned == written.len() {
            for word in written {
                self.assign(word, scope);
            }
            if !writes.is_empty() {
                self.call(vec![":".into()], writes, scope);
            }
            return None;
        }
        if written[0] == "local" {
            for word in written[1..].iter().filter(|word| !word.starts_with('-')) {
                let name = words::assignment(word).map_or(word.as_str(), |(name, _)| name);
                scope.locals.push((name.to_owned(), scope.variables.get(name).cloned()));
                if name == word {
                    scope.variables.insert(name.to_owned(), UNKNOWN.to_owned());
                }
                self.assign(word, scope);
            }
            return None;
        }
        let splits = written[0] != "[[";
        let words = written[assigned..]
            .iter()
            .flat_map(|word| if splits { self.fields(word, scope) } else { vec![self.text(word, scope)] })
            .collect();
        scope.status = None;
        self.run(words, writes, scope)
    }

    fn assign(&mut self, word: &str, scope: &mut Scope) {
        let Some((name, written)) = words::assignment(word) else { return };
        let is_array = written.starts_with('(');
        let mut value = if is_array { self.fields(written, scope).join(ELEMENT) } else { self.text(written, scope) };
        if word[name.len()..].starts_with('+') {
            let start = scope.variable(name).unwrap_or(UNKNOWN);
            value = format!("{start}{}{value}", if is_array && !start.is_empty() { ELEMENT } else { "" });
        }
        scope.origins.remove(name);
        if scope.is_linked() && written.starts_with("$(") && !self.is_certain(&value) {
            scope.origins.insert(name.to_owned(), words::filled(written, scope));
        }
        scope.variables.insert(name.to_owned(), value);
        scope.status = None;
    }

    fn call(&mut self, words: Vec<String>, writes: Vec<String>, scope: &Scope) {
        let known = [scope.known.as_slice(), &scope.passed].concat();
        self.calls.push(Arc::new(Call { on: scope.on.clone(), words, writes, known }));
    }

    /// Applies what a program means for the rest of a library call, and names the files behind its standard input and output.
    fn in_library(&self, program: &str, words: &mut Vec<String>, scope: &mut Scope) {
        match program {
            "[" | "[[" => scope.status = self.test(words),
            "exit" => scope.end = Some(End::Script),
            "continue" | "break" => scope.end = Some(End::Iteration),
            "return" => (scope.end, scope.first_return) = (Some(End::Return), scope.first_return.or(Some(scope.passed.len()))),
            "cat" if words.len() == 1 && scope.reads_step_file => words.push(SHIPPED.to_owned()),
            "tar" if words.get(1).is_some_and(|option| option == "-tzf") => scope.passed.push(Arc::from(words.join(" "))),
            "tar" if words.ends_with(&["-czf", "-", "-T", "-"].map(String::from)) => {
                words.truncate(words.len() - 3);
                words.push(scope.output_file.clone().unwrap_or_else(|| "-".to_owned()));
                words.extend(scope.input.as_deref().unwrap_or(UNKNOWN).lines().map(str::to_owned));
            }
            _ => {}
        }
    }

    /// Past programs that only start others, up to the one that does something.
    pub fn run(&mut self, words: Vec<String>, writes: Vec<String>, scope: &mut Scope) -> Option<Arc<str>> {
        assert!(scope.depth < 50, "commands that call one another: {words:?}");
        scope.depth += 1;
        let output = self.started(words, writes, scope);
        scope.depth -= 1;
        output
    }

    fn started(&mut self, mut words: Vec<String>, writes: Vec<String>, scope: &mut Scope) -> Option<Arc<str>> {
        if let Some(body) = scope.functions.get(words.first()?).cloned() {
            if !writes.is_empty() {
                let named = std::iter::once("{}".to_owned()).chain(words[1..].iter().cloned()).collect();
                self.call(named, writes, scope);
            }
            let arguments = std::mem::replace(&mut scope.arguments, words.split_off(1));
            let output = self.list(&body, scope);
            scope.arguments = arguments;
            return output;
        }
        if Self::is_library_function(&words[0], scope) {
            let outer = scope.output_file.clone();
            if let Some(file) = writes.first() {
                scope.output_file = Some(file.clone());
                self.call(std::iter::once("{}".to_owned()).chain(words[1..].iter().cloned()).collect(), writes, scope);
            }
            let output = self.library_function(&words, scope);
            scope.output_file = outer;
            return output;
        }
        self.program(words, writes, scope)
    }

    /// A program, and no function of the same name.
    fn program(&mut self, mut words: Vec<String>, writes: Vec<String>, scope: &mut Scope) -> Option<Arc<str>> {
        let program = words.first()?.rsplit('/').next().unwrap_or_default().to_owned();
        if let Some(rest) = words::past_starter(&program, &words) {
            if !writes.is_empty() {
                self.call(vec![program], writes, scope);
            }
            return self.program(rest, Vec::new(), scope);
        }
        if scope.is_linked() {
            self.in_library(&program, &mut words, scope);
        }
        match program.as_str() {
            "sh" | "bash" => self.script(&words, scope),
            "ssh" => return self.elsewhere(&words, scope),
            "xargs" => self.for_each(&words, scope),
            "trap" => {
                let handler = parse(words.get(1).filter(|text| *text != "-").map_or("", String::as_str));
                self.possibly(scope, |walk, scope| walk.list(&handler, scope));
            }
            "kubectl" if scope.input.as_ref().is_some_and(|text| text.contains("kind: ClusterOperation")) => {
                let text = scope.input.take().unwrap_or_default();
                for (on, words) in outside::playbooks(&text) {
                    self.calls.push(Arc::new(Call { on, words, writes: Vec::new(), known: scope.known.clone() }));
                }
            }
            "shift" => drop(scope.arguments.drain(..words.get(1).map_or(1, |count| count.parse().unwrap_or(1)).min(scope.arguments.len()))),
            "read" => words::read(&words::read_into(&words).unwrap_or_default(), &scope.input.clone().unwrap_or(Arc::from(UNKNOWN)), scope),
            "export" | "readonly" => {
                for (name, value) in words.iter().filter_map(|word| words::assignment(word)) {
                    scope.variables.insert(name.to_owned(), value.to_owned());
                }
            }
            _ => {
                let output = words::output(&program, &words, self.site, scope.input.as_deref());
                let is_exact = program == "echo" || words.last().is_some_and(|last| last == "s/.*:.*/[&]/");
                self.call(words, writes, scope);
                return if is_exact { output.map(Arc::from) } else { self.estimated(output.map(Arc::from), scope) };
            }
        }
        None
    }

    /// `sh -c TEXT`, `bash -s`, or the name of a script.
    fn script(&mut self, words: &[String], scope: &mut Scope) {
        let Some(option) = words.get(1).filter(|word| word.starts_with('-')) else {
            return self.call(words[1..].to_vec(), Vec::new(), scope);
        };
        let (text, arguments) = if option.contains('c') {
            (words.get(2).cloned(), words.get(4..).unwrap_or_default())
        } else {
            let arguments = words[2..].iter().position(|word| word == "--").map_or(&words[2..], |at| &words[at + 3..]);
            (scope.input.take().map(|text| text.to_string()), arguments)
        };
        let Some(text) = text.filter(|text| text != UNKNOWN) else {
            return self.call(vec!["a text that is not known".into()], Vec::new(), scope);
        };
        let arguments = std::mem::replace(&mut scope.arguments, arguments.to_vec());
        self.possibly(scope, |walk, scope| walk.list(&parse(&text), scope));
        scope.arguments = arguments;
    }

    /// Over ssh: a shell of its own on the machine that has the address.
    fn elsewhere(&mut self, words: &[String], scope: &mut Scope) -> Option<Arc<str>> {
        let (host, text) = words::ssh(words);
        let host = host.rsplit('@').next().unwrap_or_default().trim_matches(['[', ']']).to_owned();
        let on = (*self.site.machines.get(host.as_str()).unwrap_or(&UNKNOWN)).to_owned();
        let mut there = Scope { on, known: scope.known.clone(), input: scope.input.take(), depth: scope.depth, ..Scope::default() };
        self.list(&parse(&text), &mut there)
    }

    fn for_each(&mut self, words: &[String], scope: &mut Scope) {
        let (command, a_line_each) = words::xargs(words);
        let input = scope.input.take().unwrap_or(Arc::from(UNKNOWN));
        let lines: Vec<&str> = if a_line_each { input.lines().collect() } else { vec![&*input] };
        for line in lines {
            let arguments = line.split_whitespace().map(str::to_owned);
            self.run(command.iter().cloned().chain(arguments).collect(), Vec::new(), scope);
        }
    }

    /// The value of one word, as one text.
    pub fn text(&mut self, word: &str, scope: &mut Scope) -> String {
        words::fields(word, false, scope, &mut |text, scope| self.substituted(text, scope)).join(" ").replace(ELEMENT, " ")
    }

    pub fn fields(&mut self, word: &str, scope: &mut Scope) -> Vec<String> {
        alternatives(word)
            .iter()
            .flat_map(|word| words::fields(word, true, scope, &mut |text, scope| self.substituted(text, scope)))
            .collect()
    }

    /// What stands for `$(…)`: its commands are followed as well.
    fn substituted(&mut self, text: &str, scope: &mut Scope) -> String {
        let output = self.list(&parse(text), &mut scope.clone());
        output.map_or_else(|| UNKNOWN.to_owned(), |text| text.trim_end().to_owned())
    }
}
