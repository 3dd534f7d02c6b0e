//! What a call of the library needs on each machine. It is read from the functions, so that no list can be out of date.
//!
//! All branches of a function count. Arguments are followed into other functions, and to the machines on which those run.

pub mod programs;
mod words;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use super::library::{API_SERVER, Function, functions};
use crate::format::{PlanDocument, Requirements};
use crate::lower::shared::provision;
use programs::Kind;
pub use words::simple_commands;

/// The value of `on` for a command that does not run on a machine.
pub const WORKSTATION: &str = "workstation";

/// In place of the name of a machine, in the function that `for_each_machine` calls.
const LISTED: &str = "*";

/// Programs that run the first of their arguments that is a program.
const STARTERS: [&str; 3] = ["env", "timeout", "xargs"];

/// The position of each program, which is its bit in a set of programs.
static BITS: LazyLock<BTreeMap<&str, u32>> = LazyLock::new(|| {
    programs::all().zip(0..).filter(|((_, _, kind), _)| *kind != Kind::Optional).map(|((name, ..), at)| (name, at)).collect()
});

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Needs {
    programs: u128,
    files: BTreeSet<String>,
    free_ports: BTreeSet<u16>,
    open_ports: BTreeSet<String>,
    variables: BTreeSet<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Place {
    /// A machine, or the workstation.
    Named(String),
    /// The machines that a file of the step lists.
    Listed,
}

#[derive(Debug, Default)]
pub struct Usage {
    pub needs: Vec<(Place, Needs)>,
    pub uses_api: bool,
}

/// What a command needs where it runs, and elsewhere.
#[derive(Default, Clone)]
struct Found {
    here: Needs,
    /// By a word that may be a list of machines, or an unknown variable.
    elsewhere: Vec<(String, Needs)>,
    uses_api: bool,
    depends_on_arguments: bool,
}

pub struct Reader<'a> {
    plan: &'a PlanDocument,
    /// Functions whose needs are the same for all arguments.
    known: BTreeMap<&'static str, Found>,
    /// The machines that the plan installs.
    blank: BTreeSet<&'a str>,
}

impl Needs {
    pub fn add(&mut self, other: &Self) {
        self.programs |= other.programs;
        self.files.extend(other.files.iter().cloned());
        self.free_ports.extend(&other.free_ports);
        self.open_ports.extend(other.open_ports.iter().cloned());
        self.variables.extend(other.variables.iter().cloned());
    }

    pub fn add_programs_of(&mut self, other: Option<&Self>) {
        self.programs |= other.map_or(0, |other| other.programs);
    }

    fn add_program(&mut self, name: &str) {
        self.programs |= Self::bit(name);
    }

    fn remove_program(&mut self, name: &str) {
        self.programs &= !Self::bit(name);
    }

    fn bit(program: &str) -> u128 {
        BITS.get(program).and_then(|at| 1_u128.checked_shl(*at)).unwrap_or(0)
    }

    pub fn document(&self, machines: Vec<String>, sudo: bool, plan: &PlanDocument) -> Requirements {
        let used = programs::all().zip(0..).filter(|(_, at)| self.programs.checked_shr(*at).is_some_and(|bits| bits & 1 == 1));
        Requirements {
            machines,
            sudo,
            programs: used.map(|(program, _)| programs::document(program, plan)).collect(),
            files: self.files.iter().cloned().collect(),
            free_ports: self.free_ports.iter().copied().collect(),
            open_ports: self.open_ports.iter().cloned().collect(),
            variables: self.variables.iter().cloned().collect(),
        }
    }
}

impl Found {
    fn add(&mut self, other: Self) {
        self.here.add(&other.here);
        self.elsewhere.extend(other.elsewhere);
        self.uses_api |= other.uses_api;
        self.depends_on_arguments |= other.depends_on_arguments;
    }
}

impl<'a> Reader<'a> {
    pub fn new(plan: &'a PlanDocument) -> Self {
        let (target, nodes) = (&plan.topology.target, plan.nodes.iter().collect::<BTreeSet<_>>());
        let temporary = plan.topology.temporary.iter().flat_map(|machines| machines.control_plane.iter().chain(&machines.workers));
        let joining = target.control_plane.iter().chain(&target.workers).chain(temporary).filter(|name| !nodes.contains(name));
        Self {
            plan,
            known: BTreeMap::new(),
            blank: joining.filter(|_| plan.setting(provision::SETTING).is_some()).map(String::as_str).collect(),
        }
    }

    /// Files and ports count only in a check: other commands find what earlier steps have left.
    pub fn read(&mut self, on: &str, call: &[String], is_check: bool) -> Usage {
        let mut found = self.command("", call);
        if on != WORKSTATION {
            found.add(self.command("", &["assert_host".to_owned()]));
        }
        let mut usage = Usage { needs: Vec::new(), uses_api: found.uses_api };
        for (names, needs) in found.elsewhere.into_iter().chain([(on.to_owned(), found.here)]) {
            let needs = if is_check { needs } else { Needs { programs: needs.programs, variables: needs.variables, ..Needs::default() } };
            let place = |name: &str| if name == LISTED { Place::Listed } else { Place::Named(name.to_owned()) };
            usage.needs.extend(names.split(',').map(|name| (place(name), needs.clone())));
        }
        usage
    }

    /// Without the programs that an installer or the plan brings.
    pub fn of_machine(&self, name: &str, mut needs: Needs) -> Needs {
        if self.blank.contains(name) {
            let kept = programs::all().filter(|(name, _, kind)| *kind == Kind::Basic || ["ip", "tar"].contains(name));
            return Needs {
                programs: needs.programs & kept.fold(0, |bits, (name, ..)| bits | Needs::bit(name)),
                files: BTreeSet::new(),
                ..needs
            };
        }
        let mut brought = Needs::default();
        programs::all().filter(|(.., kind)| *kind == Kind::OfKubernetes).for_each(|(name, ..)| brought.add_program(name));
        if needs.programs & brought.programs != 0 && programs::are_installed_on(name, self.plan) {
            needs.programs &= !brought.programs;
        }
        needs
    }

    fn command(&mut self, caller: &str, words: &[String]) -> Found {
        let mut found = Found::default();
        let Some((name, arguments)) = words.split_first() else { return found };
        if let Some((name, function)) = functions().get_key_value(name.as_str()) {
            return self.special(name, arguments).unwrap_or_else(|| self.function(name, function, arguments));
        }
        if BITS.contains_key(name.as_str()) && programs::is_needed(caller, name, self.plan) {
            found.here.add_program(name);
        }
        if STARTERS.contains(&name.as_str()) {
            let start = arguments.iter().position(|word| BITS.contains_key(word.as_str()));
            found.add(self.command(caller, start.and_then(|start| arguments.get(start..)).unwrap_or_default()));
        }
        found
    }

    /// Functions whose arguments are machines, or requirements.
    fn special(&mut self, name: &str, arguments: &[String]) -> Option<Found> {
        let mut found = Found { depends_on_arguments: true, ..Found::default() };
        let (first, rest) = arguments.split_first().map_or((String::new(), arguments), |(first, rest)| (first.clone(), rest));
        let known = || arguments.iter().filter(|word| !word.is_empty() && !word.contains(['$', '{', '*'])).cloned();
        match name {
            "on_machine" if first == WORKSTATION => {}
            "on_machine" | "into_machine" | "stream_machine" | "on_machines" => {
                found.here.add_program("ssh");
                let mut there = self.command("", rest);
                there.add(self.command("", &["assert_host".to_owned()]));
                found.elsewhere.extend(there.elsewhere.into_iter().chain([(first, there.here)]));
            }
            "for_each_machine" => {
                let (function, more) = rest.split_first()?;
                found.add(self.command("", &[&[function.clone(), LISTED.to_owned()], more].concat()));
            }
            "assert_programs" => known().for_each(|word| {
                if word.starts_with('/') {
                    found.here.files.insert(word);
                } else {
                    found.here.add_program(&word)
                }
            }),
            "assert_files" => found.here.files.extend(known()),
            "assert_ports_free" => {
                found.here.add_program("ss");
                found.here.free_ports.extend(known().filter_map(|port| port.parse::<u16>().ok()));
            }
            "assert_variable" => found.here.variables.extend(Some(first).filter(|name| is_variable(name))),
            // Each way of importing has its own needs, which the runbook lists.
            "packages_assert_can_import" => found.here.add_program("curl"),
            "network_assert_open" => {
                let open_ports = known().skip(1).map(|port| format!("{port}/tcp")).collect();
                found.elsewhere.push((first, Needs { open_ports, ..Needs::default() }));
            }
            "network_check_vrrp" => found.here.open_ports.extend(["vrrp".to_owned()]),
            _ => return None,
        }
        Some(found)
    }

    fn function(&mut self, name: &'static str, function: &'static Function, arguments: &[String]) -> Found {
        if let Some(found) = self.known.get(name) {
            return found.clone();
        }
        // A function that calls itself needs nothing more for that.
        self.known.insert(name, Found::default());
        let mut found = Found { uses_api: function.definition.contains(API_SERVER), ..Found::default() };
        for written in function.simple_commands() {
            let Some(first) = written.first() else { continue };
            let is_argument = position(first).is_some();
            if is_argument || first.starts_with('$') || BITS.contains_key(first.as_str()) || functions().contains_key(first.as_str()) {
                let words: Vec<String> = written.iter().flat_map(|word| self.expand(word, arguments)).collect();
                found.add(self.command(name, &words));
                found.depends_on_arguments |= is_argument;
            }
        }
        programs::looked_for(function).chain(programs::not_needed(name, self.plan)).for_each(|program| found.here.remove_program(program));
        // A variable for a machine holds one of those in the arguments.
        let is_machine = |word: &&str| *word == LISTED || self.plan.machines.contains_key(*word);
        for (names, _) in found.elsewhere.iter_mut().filter(|(names, _)| names.contains('$')) {
            let named: Vec<&str> = arguments.iter().flat_map(|word| word.split(',')).filter(is_machine).collect();
            if !named.is_empty() {
                *names = named.join(",");
            }
        }
        if found.depends_on_arguments {
            self.known.remove(name)
        } else {
            self.known.insert(name, found.clone())
        };
        found
    }

    /// Replaces arguments and settings. Other variables stay as they are.
    fn expand(&self, word: &str, arguments: &[String]) -> Vec<String> {
        if let Some((start, is_list)) = position(word) {
            return arguments.iter().skip(start.saturating_sub(1)).take(if is_list { usize::MAX } else { 1 }).cloned().collect();
        }
        let setting = word.strip_prefix('$').map(|rest| rest.trim_start_matches('{')).and_then(|rest| {
            let (name, suffix) = rest.split_at(
                rest.find(|next: char| !next.is_ascii_uppercase() && !next.is_ascii_digit() && next != '_').unwrap_or(rest.len()),
            );
            Some(format!("{}{}", self.plan.settings.get(name)?, suffix.trim_start_matches('}')))
        });
        vec![setting.unwrap_or_else(|| word.to_owned())]
    }
}

fn is_variable(word: &str) -> bool {
    !word.is_empty() && word.chars().all(|one| one.is_ascii_alphanumeric() || one == '_')
}

/// For `$2`, `$@` and `${@:3}`: the number of the first argument, and whether all later ones follow.
fn position(word: &str) -> Option<(usize, bool)> {
    match word.strip_prefix('$')? {
        "@" => Some((1, true)),
        rest => match rest.strip_prefix("{@:") {
            Some(start) => start.trim_end_matches('}').parse().ok().map(|start| (start, true)),
            None => rest.parse().ok().map(|number| (number, false)),
        },
    }
}
