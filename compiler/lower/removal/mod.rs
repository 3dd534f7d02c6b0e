//! Whether a step, or its rollback, takes something away that a role of the same machine still needs.
//!
//! Responsible for: holding what each backend says that its commands take away against what it says that roles need, at every step, without
//! writing a command down. Does not know any tool: what `kubeadm reset` or an uninstall script takes away stands beside the backend that calls
//! it, with its source. `tests/removals` reads the commands of compiled plans, and
//! holds them against lists of its own and against these.

mod roles;

use crate::diag::{Code, Diagnostic, Findings};
use crate::ir::{ConfigAction, CutoverAction, HostAction, InventoryAction, NodeAction, Plan, Step};
use crate::model::{MachineName, Migration};

pub use roles::Role;
use roles::{Roles, Set};

/// Something on a machine that a role needs, or that a command takes away.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    /// A file, or a directory with all below it.
    Path(String),
    /// A unit of systemd, that runs and starts at a boot.
    Unit(String),
}

impl Item {
    pub fn path(path: impl Into<String>) -> Self {
        Item::Path(path.into())
    }

    pub fn unit(unit: impl Into<String>) -> Self {
        Item::Unit(unit.into())
    }

    pub fn name(&self) -> &str {
        match self {
            Item::Path(name) | Item::Unit(name) => name,
        }
    }

    /// Whether who loses `self` loses `needed`, or a part of it.
    pub fn touches(&self, needed: &Item) -> bool {
        match (self, needed) {
            (Item::Path(taken), Item::Path(needed)) => is_within(needed, taken) || is_within(taken, needed),
            (Item::Unit(taken), Item::Unit(needed)) => taken == needed,
            (Item::Path(_), Item::Unit(_)) | (Item::Unit(_), Item::Path(_)) => false,
        }
    }
}

/// Whether a path is another one, or lies below it.
fn is_within(path: &str, directory: &str) -> bool {
    let directory = directory.trim_end_matches('/');
    path.strip_prefix(directory).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Which of a step's commands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    Run,
    /// Of a step that is done, half done or repeated.
    Rollback,
    /// What a step that failed half-way clears away when it is done again.
    Repeat,
}

/// What the commands of a step take away from one machine.
#[derive(Debug, Clone)]
pub struct Removal {
    pub machine: MachineName,
    pub part: Part,
    /// What takes it away, as people know it: `kubeadm reset`.
    pub by: &'static str,
    /// Roles that the same commands have ended before, and proved to be over.
    pub ended: &'static [Role],
    pub items: Vec<Item>,
}

/// Findings of different causes that are shown: who has read so many changes the spec, and asks again.
const MOST: usize = 20;

/// What the roles of a distribution need on a machine, and what the commands for each group of actions remove there. `None` stands for an
/// action that the distribution does not support.
pub trait Footprint {
    /// What the role needs on the machine, for as long as the machine has it.
    fn needs(&self, machine: &MachineName, role: Role) -> Vec<Item>;

    fn host(&self, action: &HostAction) -> Option<Vec<Removal>>;

    fn node(&self, action: &NodeAction) -> Option<Vec<Removal>>;

    fn config(&self, _action: &ConfigAction) -> Option<Vec<Removal>> {
        None
    }

    fn cutover(&self, _action: &CutoverAction) -> Option<Vec<Removal>> {
        None
    }

    fn inventory(&self, _action: &InventoryAction) -> Option<Vec<Removal>> {
        None
    }
}

/// A list of one removal.
pub fn removal(machine: &MachineName, part: Part, by: &'static str, ended: &'static [Role], items: Vec<Item>) -> Vec<Removal> {
    vec![Removal { machine: machine.clone(), part, by, ended, items }]
}

/// Every step whose commands would take away what a role needs.
///
/// # Errors
/// A step that the backend has no way to do: the planner's mistake, and never the spec's.
pub fn check(migration: &Migration, plan: &Plan, footprint: &dyn Footprint) -> Result<Findings, String> {
    let mut found: Vec<Found<'_>> = Vec::new();
    let mut roles = Roles::of(migration);
    for step in &plan.steps {
        let removals = super::shared::footprint::removals(migration, footprint, &step.action)
            .ok_or_else(|| format!("this distribution has no way to do step {}: {}", step.id, step.action))?;
        let had: Vec<Set> = removals.iter().map(|removal| roles.of_machine(&removal.machine)).collect();
        roles.change(&step.action, migration);
        for (removal, had) in removals.into_iter().zip(had) {
            let moment = Moment { had, has: roles.of_machine(&removal.machine) };
            let Some(loss) = moment.loss(&removal, footprint) else { continue };
            let count = found.len();
            match found.iter_mut().find(|other| other.is_like(&removal, &loss)) {
                Some(other) => other.further.push(removal.machine),
                None if count < MOST => found.push(Found { step, removal, loss, further: Vec::new() }),
                None => {}
            }
        }
    }
    let mut findings = Findings::default();
    found.iter().for_each(|found| findings.push(found.diagnostic()));
    Ok(findings)
}

/// A loss, and the machines at which the same is lost later: one cause is one finding.
struct Found<'p> {
    step: &'p Step,
    removal: Removal,
    loss: Loss,
    further: Vec<MachineName>,
}

/// The roles of one machine before a step and after it.
struct Moment {
    had: Set,
    has: Set,
}

#[derive(PartialEq)]
struct Loss {
    role: Role,
    taken: Item,
    needed: Item,
}

impl Moment {
    /// The first thing that is lost. A role is needed from the moment at which it is given, and until it has ended: a step may end only what
    /// the machine has no more afterwards, and a rollback, or a second attempt, only what the step has given.
    fn loss(&self, removal: &Removal, footprint: &dyn Footprint) -> Option<Loss> {
        let may_end = match removal.part {
            Part::Run => self.had.without(self.has),
            Part::Rollback | Part::Repeat => self.has.without(self.had),
        };
        let has_ended = |role: &Role| removal.ended.contains(role) && may_end.contains(*role);
        let needed = self.had.with(self.has).iter().filter(|role| !has_ended(role));
        let mut losses = needed.flat_map(|role| {
            let needs = footprint.needs(&removal.machine, role);
            needs.into_iter().filter_map(move |needed| {
                let taken = removal.items.iter().find(|taken| taken.touches(&needed))?;
                Some(Loss { role, taken: taken.clone(), needed })
            })
        });
        losses.next()
    }
}

impl Found<'_> {
    fn is_like(&self, removal: &Removal, loss: &Loss) -> bool {
        self.removal.part == removal.part && self.removal.by == removal.by && self.loss == *loss
    }

    fn diagnostic(&self) -> Diagnostic {
        let Removal { machine, by, part, .. } = &self.removal;
        let during = match part {
            Part::Run => "",
            Part::Rollback => "during the rollback, ",
            Part::Repeat => "when the step is repeated, ",
        };
        let (taken, needed, role) = (self.loss.taken.name(), self.loss.needed.name(), self.loss.role.words());
        let text = format!("{during}{by} removes `{taken}` from {machine}, which is {role} at that point and needs `{needed}`");
        let more = match self.further.as_slice() {
            [] => String::new(),
            [other] => format!(" The same happens to {other}."),
            [first, rest @ ..] => format!(" The same happens to {first} and {} more.", rest.len()),
        };
        let why = format!("The running process keeps working until its next restart, and then fails because this is missing.{more}");
        let diagnostic = Diagnostic::at(Code::L112, &self.step.because, text).at_step(self.step.id.as_str()).why(why);
        diagnostic.help("remove that role from the machine first, with a separate plan, or keep the files of the role in another place")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directory_takes_what_is_below_it_and_hurts_what_is_above_it() {
        let taken = Item::path("/etc/kubernetes/pki");
        assert!(taken.touches(&Item::path("/etc/kubernetes/pki/etcd/ca.crt")));
        assert!(taken.touches(&Item::path("/etc/kubernetes")));
        assert!(!taken.touches(&Item::path("/etc/kubernetes/pki2")));
        assert!(!taken.touches(&Item::unit("/etc/kubernetes/pki")));
        assert!(Item::path("/").touches(&Item::path("/var/lib/etcd")));
    }
}
