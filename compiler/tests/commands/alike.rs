//! The steps of plans in the names of one small cluster, so that steps which are alike are tried once, whatever their machines are called.

use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

use replank::format::{PlanDocument, StepDocument};
use replank::render::Tree;

/// The commands of a step that call one of the programs, with what they need.
#[derive(Debug, Clone)]
pub struct Step {
    /// Where the step occurs first.
    pub place: String,
    pub commands: Vec<Called>,
    /// Files of the plan that they name.
    pub files: BTreeMap<String, String>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Called {
    pub shell: String,
    pub expect: Option<String>,
}

pub const PROGRAMS: [&str; 3] = ["kubectl", "etcdctl", "openssl"];

/// Names of a plan, and what stands for them.
struct Names(Vec<(String, String)>);

impl Names {
    /// Machines are numbered as the step names them, from the one that it is about; addresses go with them, and others that are spoken to come
    /// after.
    fn of(plan: &PlanDocument, step: &StepDocument, text: &str) -> Self {
        let mut named: Vec<_> = plan
            .machines
            .iter()
            .filter_map(|(name, machine)| Some((at(text, name).or_else(|| at(text, &machine.address))?, name, machine)))
            .collect();
        named.sort_by_key(|(at, name, _)| (!step.id.ends_with(&format!("/{name}")), *at));
        let mut names = vec![(plan.migration.clone(), "migration".to_owned())];
        names.extend(step.operation.iter().map(|operation| (operation.name.clone(), "operation".to_owned())));
        for (index, (_, name, machine)) in named.into_iter().enumerate() {
            names.push((name.clone(), format!("node-{}", index + 1)));
            names.push((machine.address.clone(), format!("192.0.2.{}", index + 1)));
        }
        if let Some((host, _)) =
            plan.cluster.distribution.unmanaged_endpoint().filter(|(host, _)| host.parse::<std::net::IpAddr>().is_err())
        {
            names.push((host.to_owned(), "192.0.2.99".to_owned()));
        }
        let addresses = text.split(|next: char| !next.is_ascii_digit() && next != '.').filter(|word| word.parse::<Ipv4Addr>().is_ok());
        for address in addresses.filter(|address| !["0.0.0.0", "127.0.0.1"].contains(address)) {
            if names.iter().all(|(known, _)| known != address) {
                names.push((address.to_owned(), format!("192.0.2.{}", 100 + names.len())));
            }
        }
        names.sort_by_key(|(name, _)| std::cmp::Reverse(name.len()));
        Self(names)
    }

    fn replaced(&self, text: &str) -> String {
        let mut replaced = String::with_capacity(text.len());
        let mut rest = text;
        let mut before = ' ';
        while let Some(next) = rest.chars().next() {
            let found =
                self.0.iter().find(|(name, _)| !is_word(before) && rest.starts_with(name) && !rest[name.len()..].starts_with(is_word));
            let length = found.map_or(next.len_utf8(), |(name, _)| name.len());
            replaced.push_str(found.map_or(&rest[..length], |(_, other)| other));
            before = rest[..length].chars().next_back().unwrap_or(' ');
            rest = &rest[length..];
        }
        replaced
    }
}

fn is_word(character: char) -> bool {
    character.is_ascii_alphanumeric() || "-_".contains(character)
}

/// Where the name stands for itself.
fn at(text: &str, name: &str) -> Option<usize> {
    let ends = |at: usize| !text[..at].ends_with(is_word) && !text[at + name.len()..].starts_with(is_word);
    text.match_indices(name).map(|(at, _)| at).find(|at| ends(*at))
}

/// The words of a command: those that differ in how many machines they name have the same.
fn kind(shell: &str) -> String {
    let words: BTreeSet<&str> = shell.split(|next: char| !next.is_ascii_alphabetic()).collect();
    words.into_iter().collect::<Vec<_>>().join(" ")
}

/// What a plan has to try of which no kind was `seen` in another.
pub fn steps(name: &str, tree: &Tree, seen: &mut BTreeSet<String>) -> Vec<Step> {
    let plan = tree.document().unwrap();
    let mut found = Vec::new();
    // What a team adds of its own is the team's to try.
    for step in plan.steps.iter().filter(|step| !step.id.contains("/hook.")) {
        let parts =
            [(&step.checks, false), (&step.preconditions, false), (&step.run, true), (&step.verify, false), (&step.rollback, false)];
        let calls: Vec<_> = parts.iter().flat_map(|(part, runs)| part.iter().map(move |command| (command, *runs))).collect();
        let text: String = calls.iter().map(|(command, _)| format!("{}\n", command.shell)).collect();
        let names = Names::of(&plan, step, &text);
        let mut is_new = false;
        let mut commands = Vec::new();
        for (command, runs) in calls.into_iter().filter(|(command, _)| PROGRAMS.iter().any(|program| command.shell.contains(program))) {
            let called =
                Called { shell: names.replaced(&command.shell), expect: command.expect.as_deref().map(|words| names.replaced(words)) };
            let is_first = seen.insert(kind(&called.shell));
            is_new |= is_first;
            // Commands that only look leave nothing for the others.
            if is_first || runs {
                commands.push(called);
            }
        }
        if is_new {
            let is_named = |path: &&String| path.starts_with(&format!("steps/{}/", step.id)) || text.contains(path.as_str());
            let files = tree.files.keys().filter(is_named).map(|path| (names.replaced(path), names.replaced(&tree.files[path]))).collect();
            found.push(Step { place: format!("{name}, {}", step.id), commands, files });
        }
    }
    found
}
