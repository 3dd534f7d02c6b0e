//! Follows a command of a plan from the workstation to the machines, and lists every program that is called there, with its words as far as they
//! are known beforehand.
//!
//! `flow` follows conditions and loops, and `library` the calls of functions. What a program takes away is not known here.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::effects::Site;
use super::expansion::{ELEMENT, UNKNOWN, guessed, is_certain, matches, plain, wildcards};
use super::flow::End;
use super::shell::{Command, List, Redirect, Statement, parse};
use super::{outside, words};

/// A program that is called.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Call {
    /// The machine, or `workstation`; `UNKNOWN` where the command does not name it.
    pub on: String,
    pub words: Vec<String>,
    /// Files that its output replaces.
    pub writes: Vec<String>,
}

/// An assumed result of a program or function. `command` is a pattern for `MACHINE: WORDS`, in which each test of a file is `test -e PATH`.
#[derive(Debug, Clone)]
pub struct Fact {
    pub command: String,
    pub answer: Answer,
}

#[derive(Debug, Clone)]
pub enum Answer {
    Succeeds,
    Prints(String),
    Fails,
    /// The connection to the machine is lost at this point.
    Disconnects,
}

/// The source of a file that the workstation sends from the directory of a step.
pub const SHIPPED: &str = "replank-incoming";

/// The state of one shell.
#[derive(Clone, Default)]
pub struct Scope {
    pub on: Rc<str>,
    pub variables: Rc<BTreeMap<String, String>>,
    pub arguments: Rc<[String]>,
    /// The function whose body this is.
    pub function: Option<String>,
    /// Those that the command defines itself.
    pub functions: Rc<BTreeMap<String, Rc<List>>>,
    pub input: Rc<str>,
    pub reads_step_file: bool,
    /// The file that standard output is written to.
    pub output_file: Option<String>,
    /// `set -e`.
    pub is_strict: bool,
    /// Whether this is part of a condition, which suspends `set -e`.
    pub is_tested: bool,
}

pub struct Walk<'a> {
    pub site: &'a Site<'a>,
    pub facts: &'a [Fact],
    /// How often a fact has applied.
    pub answers: usize,
    /// The assumed results of the first conditions that select what is printed or returned, and how many such conditions were met.
    pub choices: (&'a [bool], usize),
    pub calls: Vec<Call>,
    /// The paths that were looked up among the files of the plan.
    pub files: Vec<String>,
    pub scope: Scope,
    /// The local variables of all current functions, with the values that they hide.
    pub locals: Vec<(String, Option<String>)>,
    pub printed: String,
    /// Whether the last command has succeeded, if that is known.
    pub status: Option<bool>,
    /// Whether any path leads to this point.
    pub is_reached: bool,
    /// The paths that have left the current shell, function or loop early, with their status.
    pub ended: Vec<(End, Option<bool>)>,
}

impl Walk<'_> {
    pub fn set(&mut self, name: &str, value: String) {
        Rc::make_mut(&mut self.scope.variables).insert(name.to_owned(), value);
    }

    pub fn file(&mut self, path: &str) -> Option<String> {
        let text = self.site.files.get(path)?;
        self.files.push(path.to_owned());
        Some(text.clone())
    }

    /// After an early end that is no failure, the text may not be printed.
    fn print(&mut self, text: &str) {
        let is_sure = self.ended.iter().all(|end| *end == (End::Exit, Some(false)));
        self.printed += &if is_sure { text.to_owned() } else { guessed(text) };
    }

    pub fn statement(&mut self, statement: &Statement) {
        if statement.redirects.is_empty() && statement.prints {
            return self.command(statement, Vec::new());
        }
        let (mut writes, mut input, mut is_step_file) = (Vec::new(), None, false);
        for redirect in &statement.redirects {
            match redirect {
                Redirect::Write(word) => writes.push(plain(&self.text(word))),
                Redirect::Append => {}
                Redirect::Read(word) => {
                    let path = self.fields(word).concat();
                    (input, is_step_file) = (Some(self.file(&path).unwrap_or_else(|| UNKNOWN.into())), path.starts_with("steps/"));
                }
                Redirect::HereString(word) => input = Some(self.text(word) + "\n"),
                Redirect::HereDocument { text, expands } => input = Some(if *expands { UNKNOWN.into() } else { text.clone() }),
            }
        }
        let (outer, printed) = (self.scope.clone(), self.printed.len());
        if let Some(input) = &input {
            (self.scope.input, self.scope.reads_step_file) = (Rc::from(input.as_str()), is_step_file);
        }
        if !statement.prints {
            self.scope.output_file = writes.first().cloned();
        }
        self.command(statement, writes);
        if input.is_some() {
            (self.scope.input, self.scope.reads_step_file) = (outer.input, outer.reads_step_file);
        }
        self.scope.output_file = outer.output_file;
        if !statement.prints {
            self.printed.truncate(printed);
        }
    }

    fn command(&mut self, statement: &Statement, writes: Vec<String>) {
        let Command::Simple(written) = &statement.command else {
            self.redirected("{}", &[], writes);
            return self.compound(statement);
        };
        let assigned = written.iter().take_while(|word| words::assignment(word).is_some()).count();
        self.status = Some(true);
        match written.get(assigned).map(String::as_str) {
            None => {
                for word in written {
                    self.assign(word);
                }
                self.redirected(":", &[], writes);
            }
            Some(keyword @ ("local" | "export" | "readonly")) => {
                for word in written[1..].iter().filter(|word| !word.starts_with('-')) {
                    let name = words::assignment(word).map_or(word.as_str(), |(name, _)| name);
                    if keyword == "local" {
                        self.locals.push((name.to_owned(), self.scope.variables.get(name).cloned()));
                    }
                    if keyword == "local" && name == word { self.set(name, String::new()) } else { self.assign(word) }
                }
                self.status = Some(true);
            }
            Some("[[") => {
                let is_pattern = |at: usize| ["=", "==", "!="].contains(&written[at - 1].as_str());
                let word = |at| if is_pattern(at) { self.pattern(&written[at]) } else { self.text(&written[at]) };
                let words: Vec<String> = (1..written.len() - 1).map(word).collect();
                self.status = self.test(&words);
            }
            Some(first) => {
                // `read` is followed only with the usual separators.
                if first == "read" && assigned > 0 && written[0] != "IFS=" {
                    self.scope.input = UNKNOWN.into();
                }
                let words: Vec<String> = written[assigned..].iter().flat_map(|word| self.fields(word)).collect();
                self.run(&words, writes);
            }
        }
    }

    fn assign(&mut self, word: &str) {
        let Some((name, written)) = words::assignment(word) else { return };
        let is_array = written.starts_with('(');
        let mut value = if is_array { self.fields(written).join(ELEMENT) } else { self.text(written) };
        if word[name.len()..].starts_with('+') {
            let start = self.value(name);
            value = format!("{start}{}{value}", if is_array && !start.is_empty() { ELEMENT } else { "" });
        }
        self.set(name, value);
    }

    fn call(&mut self, words: Vec<String>, writes: Vec<String>) {
        self.calls.push(Call { on: self.scope.on.to_string(), words, writes });
    }

    /// Records the files that the output of a function or a builtin replaces.
    pub fn redirected(&mut self, name: &str, arguments: &[String], writes: Vec<String>) {
        if writes.iter().any(|path| path != "/dev/null") {
            self.call(std::iter::once(name.to_owned()).chain(arguments.iter().map(|word| plain(word))).collect(), writes);
        }
    }

    /// Applies the fact about this command, if there is one.
    pub fn is_answered(&mut self, words: &[String]) -> bool {
        let is_about = |fact: &&Fact| matches(&wildcards(&fact.command), &plain(&format!("{}: {}", self.scope.on, words.join(" "))));
        let Some(fact) = self.facts.iter().find(is_about) else { return false };
        self.answers += 1;
        self.status = Some(matches!(fact.answer, Answer::Succeeds | Answer::Prints(_)));
        match &fact.answer {
            Answer::Prints(text) => self.print(text),
            Answer::Disconnects => self.end(End::Exit, Some(false)),
            Answer::Succeeds | Answer::Fails => {}
        }
        true
    }

    /// A builtin or a program, and no function of the same name.
    pub fn program(&mut self, words: &[String], writes: Vec<String>) {
        let (path, rest) = (plain(&words[0]), &words[1..]);
        let program = path.rsplit('/').next().unwrap_or_default();
        if let Some(started) = words::past_starter(program, words) {
            self.redirected(":", &[], writes);
            return self.program(started, Vec::new());
        }
        let last = self.status.replace(true);
        let code = || rest.first().map_or(last, |code| is_certain(code).then(|| code == "0"));
        match program {
            ":" | "true" => {}
            "false" => self.status = Some(false),
            "[" => self.status = self.test(&rest[..rest.len() - 1]),
            "test" => self.status = self.test(rest),
            "exit" => self.end(End::Exit, code()),
            "return" => self.end(End::Return, code()),
            "break" => self.end(End::Break, Some(true)),
            "continue" => self.end(End::Continue, Some(true)),
            "set" if rest.first().is_some_and(|options| options.contains('e')) => self.scope.is_strict = rest[0].starts_with('-'),
            "shift" => self.shift(rest.first().map_or(1, |count| count.parse().expect("a number"))),
            "read" => self.read(rest),
            "mapfile" => self.set(&rest[rest.len() - 1], self.scope.input.lines().collect::<Vec<_>>().join(ELEMENT)),
            "echo" => self.print(&(rest.join(" ") + "\n")),
            "trap" => {
                self.subshell(|walk| walk.list(&parse(rest.first().filter(|text| *text != "-").map_or("", String::as_str))));
                self.status = Some(true);
            }
            "sh" | "bash" => self.script(rest),
            "ssh" => self.ssh(words),
            "xargs" => {
                let arguments = self.scope.input.split_whitespace().map(str::to_owned);
                self.program(&words::xargs(words).iter().cloned().chain(arguments).collect::<Vec<_>>(), Vec::new());
                self.status = None;
            }
            _ => return self.external(program, words, writes),
        }
        self.redirected(":", &[], writes);
    }

    fn external(&mut self, program: &str, written: &[String], writes: Vec<String>) {
        let mut words: Vec<String> = written.iter().map(|word| plain(word)).collect();
        if !self.is_answered(&words) {
            let (output, status) = words::output(program, written, self);
            self.print(&output);
            self.status = status;
        }
        match program {
            "kubectl" if plain(&self.scope.input).contains("kind: ClusterOperation") => {
                let playbooks = outside::playbooks(&plain(&self.scope.input));
                self.calls.extend(playbooks.into_iter().map(|(on, words)| Call { on, words, writes: Vec::new() }));
            }
            // The detached process of a step for a checkout of kubespray runs this file.
            "setsid" => {
                let step = self.scope.variables.get("PLAN_STEP").map(|step| plain(step)).unwrap_or_default();
                let playbooks =
                    outside::playbooks_of_script(&self.file(&format!("steps/{step}/playbooks.sh")).expect("the playbooks of the step"));
                return self.calls.extend(playbooks.into_iter().map(|(on, words)| Call { on, words, writes: Vec::new() }));
            }
            "cat" if words.len() == 1 && self.scope.reads_step_file => words.push(SHIPPED.to_owned()),
            "tar" if words.ends_with(&["-czf", "-", "-T", "-"].map(String::from)) => {
                words.truncate(words.len() - 3);
                words.push(self.scope.output_file.clone().unwrap_or_else(|| "-".to_owned()));
                words.extend(self.scope.input.lines().map(plain));
            }
            _ => {}
        }
        self.call(words, writes);
    }

    /// An unknown last argument may stand for several.
    fn shift(&mut self, count: usize) {
        let arguments = &self.scope.arguments;
        let known = arguments.len() - usize::from(arguments.last().is_some_and(|last| last == UNKNOWN));
        self.scope.arguments = arguments[count.min(known)..].into();
    }

    /// Takes one line from the input. The last name gets what is left of it.
    fn read(&mut self, words: &[String]) {
        let input = self.scope.input.clone();
        let (line, later) = input.split_once('\n').unwrap_or((&input, ""));
        let names: Vec<&String> = words.iter().filter(|word| !word.starts_with('-') && !word.is_empty()).collect();
        let mut rest = line.trim();
        if words.iter().any(|word| word == "-a") {
            self.status = None;
            return self.set(names[0], rest.split_whitespace().collect::<Vec<_>>().join(ELEMENT));
        }
        for (at, name) in names.iter().enumerate() {
            let (word, after) = rest.split_once(char::is_whitespace).filter(|_| at + 1 < names.len()).unwrap_or((rest, ""));
            self.set(name, if word.is_empty() && line.contains(UNKNOWN) { UNKNOWN } else { word }.to_owned());
            rest = after.trim_start();
        }
        self.status = is_certain(line).then(|| !input.is_empty());
        self.scope.input = if later.is_empty() && line.contains(UNKNOWN) { UNKNOWN } else { later }.into();
    }

    /// `sh -c TEXT`, `bash -s`, or the name of a script.
    fn script(&mut self, words: &[String]) {
        let (text, arguments) = match words.first().map(String::as_str) {
            Some("-c") => (plain(&words[1]), words.get(3..).unwrap_or_default()),
            Some("-n") => (String::new(), words),
            Some("-s") => (plain(&self.scope.input), words[1..].strip_prefix(&["--".to_owned()]).unwrap_or(&words[1..])),
            Some(_) => return self.program(words, Vec::new()),
            None => (plain(&self.scope.input), words),
        };
        self.printed_by(|walk| {
            (walk.scope.arguments, walk.scope.is_strict, walk.scope.is_tested) = (arguments.into(), false, false);
            walk.list(&parse(&text));
        });
        self.status = self.status.filter(|_| !text.is_empty());
    }

    /// A shell of its own on the machine that has the address.
    fn ssh(&mut self, words: &[String]) {
        let words: Vec<String> = words.iter().map(|word| plain(word)).collect();
        let (host, text) = words::ssh(&words);
        let host = host.rsplit('@').next().unwrap_or_default().trim_matches(['[', ']']);
        let machine = self.site.plan.machines.iter().find(|(_, machine)| machine.address == host);
        self.on_machine(machine.map_or(UNKNOWN, |(name, _)| name), false, |walk| walk.list(&parse(&text)));
    }

    /// A subshell whose output is that of this shell.
    pub fn printed_by(&mut self, follow: impl FnOnce(&mut Self)) {
        let output = self.subshell(follow);
        self.print(&output);
    }
}
