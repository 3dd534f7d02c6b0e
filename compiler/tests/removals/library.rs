//! Calls into the bash library: its parsed functions, their local variables, and the functions that run a command on another machine.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use replank::render::library;

use super::expansion::ROW;
use super::flow::End;
use super::shell::{Command, List, parse};
use super::walk::{Scope, Walk};
use super::words::UNKNOWN;

static BODIES: LazyLock<BTreeMap<&str, List>> = LazyLock::new(|| {
    let body = |definition| match parse(definition).pop().map(|statement| statement.command) {
        Some(Command::Function { body, .. }) => body,
        _ => panic!("expected a function definition, found {definition}"),
    };
    library::functions().iter().map(|(name, function)| (*name, body(function.definition))).collect()
});

/// The assignments of settings before the first function of a linked script.
pub fn settings_of(script: &str) -> &str {
    let lines = script.split_inclusive('\n').take_while(|line| library::defined_name(line).is_none());
    &script[..lines.map(str::len).sum()]
}

impl Walk<'_> {
    /// Follows the call at the end of a linked script.
    pub fn linked(&mut self, on: &str, settings: &str, call: &[String]) {
        let mut scope = Scope::default();
        for line in parse(settings).iter().filter(|line| !line.text.starts_with("declare ")) {
            self.statement(line, &mut scope, None);
        }
        for (address, name) in &self.site.machines {
            scope.variables.insert(format!("{ROW}{name}"), (*address).to_owned());
        }
        scope.settings = Some(Arc::new(std::mem::take(&mut scope.variables)));
        let mut scope = self.scope_on(on, &scope);
        self.run(call.to_vec(), Vec::new(), &mut scope);
    }

    /// A new shell has the settings, and the variables that `assert_host` sets.
    fn scope_on(&self, on: &str, caller: &Scope) -> Scope {
        let address = self.site.address(on);
        let on = if address.is_some() || on == "workstation" { on } else { UNKNOWN };
        let variables = [("THIS_HOST", on), ("THIS_ADDRESS", address.unwrap_or(UNKNOWN))].map(|(name, value)| (name.into(), value.into()));
        Scope { on: on.to_owned(), variables: variables.into(), origins: BTreeMap::new(), locals: Vec::new(), ..caller.clone() }
    }

    pub fn is_library_function(name: &str, scope: &Scope) -> bool {
        scope.is_linked() && BODIES.contains_key(name)
    }

    /// `on_machine` and `on_machines` are read like any other function: they end in `into_machine`.
    pub fn library_function(&mut self, words: &[String], scope: &mut Scope) -> Option<Arc<str>> {
        match words[0].as_str() {
            "into_machine" => {
                let mut there = self.scope_on(&words[1], scope);
                let output = self.run(words[2..].to_vec(), Vec::new(), &mut there);
                (scope.passed, scope.status) = (there.passed, None);
                output
            }
            "for_each_machine" => {
                let rows = self.site.files.get(words[1].as_str()).copied().unwrap_or(UNKNOWN);
                for name in rows.lines().filter(|row| !row.starts_with('#')).filter_map(|row| row.split(' ').next()) {
                    let call = [words[2].clone(), name.to_owned()].into_iter().chain(words[3..].iter().cloned());
                    self.run(call.collect(), Vec::new(), &mut scope.clone());
                }
                None
            }
            name => self.function(&BODIES[name], words, scope),
        }
    }

    fn function(&mut self, body: &List, words: &[String], scope: &mut Scope) -> Option<Arc<str>> {
        let arguments = std::mem::replace(&mut scope.arguments, words[1..].to_vec());
        let (locals, first_return) = (std::mem::take(&mut scope.locals), scope.first_return.take());
        let origins = scope.origins.clone();
        let output = self.list(body, scope);
        // An assertion after a `return` may not have run, and the exit status is that of either path.
        if let Some(passed) = std::mem::replace(&mut scope.first_return, first_return) {
            scope.status = None;
            scope.forget_assertions(passed);
        }
        scope.end = scope.end.filter(|end| *end == End::Script);
        for (name, outer) in std::mem::replace(&mut scope.locals, locals).into_iter().rev() {
            match outer {
                Some(value) => scope.variables.insert(name, value),
                None => scope.variables.remove(&name),
            };
        }
        (scope.arguments, scope.origins) = (arguments, origins);
        if words[0].contains("assert_") {
            scope.passed.push(Arc::from(format!("passed on {}: {} ", scope.on, words.join(" "))));
        }
        output
    }
}
