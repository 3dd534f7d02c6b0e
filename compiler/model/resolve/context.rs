//! What every part of the resolving shares: the document, the findings, and the parsing of one word at its place.
//!
//! Does not know any part.

use super::rules::Profile;
use crate::diag::render::is_hidden;
use crate::diag::{Code, Diagnostic, Findings, Severity, suggest};
use crate::model::{Machine, MachineName, NameError};
use crate::source::{Located, Place};
use crate::spec::Document;

use indexmap::IndexMap;

pub type Machines = IndexMap<MachineName, Machine>;

/// How many names of machines are looked at for suggestions, in one spec: each suggestion looks at every machine. Ten thousand slips in one
/// file have one cause, and need no suggestion each.
const MOST_LOOKED_AT: usize = 20_000;

/// More findings than these in one spec have one cause. A list of a megabyte holds half a million machines that nobody declared, and what is
/// said of them would fill a disk.
const MOST_FOUND: usize = 20_000;

pub struct Context<'a> {
    pub document: &'a Document,
    pub profile: Profile,
    findings: Findings,
    has_errors: bool,
    looked_at: usize,
    is_in_place: bool,
}

impl<'a> Context<'a> {
    pub fn new(document: &'a Document) -> Self {
        let is_in_place = document.migration.spec.changes_addresses_in_place();
        Self { document, profile: Profile::default(), findings: document.concealed(), has_errors: false, looked_at: 0, is_in_place }
    }

    /// No machine leaves or joins then, and no step writes a setting of the spec to a machine.
    pub(crate) fn changes_addresses_in_place(&self) -> bool {
        self.is_in_place
    }

    pub fn into_findings(self) -> Findings {
        self.findings
    }

    pub fn find(&mut self, diagnostic: Diagnostic) {
        let is_first_error = diagnostic.severity() == Severity::Error && !self.has_errors;
        // However many warnings came before it, no error is overheard.
        if self.findings.len() < MOST_FOUND || is_first_error {
            self.has_errors |= is_first_error;
            self.findings.push(diagnostic);
        }
    }

    pub fn place(&self, pointer: &str) -> Place {
        self.document.place(pointer)
    }

    pub fn key(&self, pointer: &str) -> Place {
        self.document.key_place(pointer)
    }

    /// A word as its type. The schema has seen its form already, except what a pattern cannot say.
    pub fn parse<T>(&mut self, pointer: &str, text: &str, parse: impl Fn(&str) -> Result<T, NameError>) -> Option<T> {
        self.parse_as(Code::S205, pointer, text, parse)
    }

    /// The same for an address.
    pub fn parse_address<T>(&mut self, pointer: &str, text: &str, parse: impl Fn(&str) -> Result<T, NameError>) -> Option<T> {
        self.parse_as(Code::M107, pointer, text, parse)
    }

    fn parse_as<T>(&mut self, code: Code, pointer: &str, text: &str, parse: impl Fn(&str) -> Result<T, NameError>) -> Option<T> {
        match parse(text) {
            Ok(value) => Some(value),
            Err(NameError(expected)) => {
                self.find(Diagnostic::at(code, &self.place(pointer), format!("{expected}, found `{text}`")));
                None
            }
        }
    }

    /// A declared machine, or a finding with the nearest name.
    pub fn machine(&mut self, pointer: &str, name: &str, machines: &Machines) -> Option<Located<MachineName>> {
        let place = self.place(pointer);
        self.machine_at(place, name, machines)
    }

    /// The same for a name that stands at a place of its own, such as a key.
    pub fn machine_at(&mut self, place: Place, name: &str, machines: &Machines) -> Option<Located<MachineName>> {
        if let Ok(parsed) = MachineName::parse(name)
            && machines.contains_key(&parsed)
        {
            return Some(Located::new(parsed, place));
        }
        let diagnostic =
            Diagnostic::at(Code::M101, &place, format!("expected a machine of `spec.machines`, found `{}`", name.escape_debug()));
        let place_is_join_address = place.pointer.ends_with("/joinAddress");
        let names = machines.keys().map(MachineName::as_str);
        let host = name.rsplit("://").next().unwrap_or(name).trim_end_matches('/');
        let address = host.parse().ok().or_else(|| host.parse::<std::net::SocketAddr>().ok().map(|socket| socket.ip()));
        let near = match address {
            _ if self.looked_at > MOST_LOOKED_AT => None,
            Some(address) => machines.values().find(|machine| machine.address == address).map(|machine| machine.name.as_str()),
            None => suggest::nearest(host.split(':').next().unwrap_or(host), names),
        };
        self.looked_at += machines.len();
        self.find(match near {
            Some(near) if address.is_some() => diagnostic.help_copy("write the name of the machine with this address", near),
            Some(near) => diagnostic.help_copy("did you mean", near),
            None if address.is_some() && place_is_join_address => {
                diagnostic.help("no machine has this address: write `virtualIp` for that of keepalived, or describe it as `loadBalancer`")
            }
            None => diagnostic.help("declare it under `spec.machines`"),
        });
        None
    }

    /// Free text of one line.
    pub fn line(&mut self, pointer: &str, text: &str) -> String {
        self.free_text(pointer, text, |_| false)
    }

    /// A script: line ends and tabs belong to it.
    pub fn script(&mut self, pointer: &str, text: &str) -> String {
        self.free_text(pointer, text, |character| matches!(character, '\n' | '\t'))
    }

    fn free_text(&mut self, pointer: &str, text: &str, allowed: impl Fn(char) -> bool) -> String {
        if let Some(bad) = text.chars().find(|character| is_hidden(*character) && !allowed(*character)) {
            let label = format!("expected text without hidden characters, found U+{:04X}", u32::from(bad));
            self.find(
                Diagnostic::at(Code::M503, &self.place(pointer), label)
                    .help("write the text on one line, without control characters and invisible characters"),
            );
        }
        text.to_owned()
    }
}

/// One part of a JSON pointer.
pub fn escape(key: &str) -> String {
    key.replace('~', "~0").replace('/', "~1")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::{SourceFile, Span};

    #[test]
    fn no_error_is_overheard_however_many_warnings_came_before_it() {
        let least = SourceFile::new("least.yaml", include_str!("../../tests/front/least.yaml"));
        let document = crate::spec::read(&least).unwrap();
        let mut context = Context::new(&document);
        let mut say = |code, times| (0..times).for_each(|_| context.find(Diagnostic::new(code, Span::new(0, 0), "")));
        say(Code::M301, MOST_FOUND + 1);
        say(Code::M101, 2);
        let findings = context.into_findings();
        assert_eq!((findings.len(), findings.has_errors()), (MOST_FOUND + 1, true));
    }
}
