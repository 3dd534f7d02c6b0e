//! What a plan takes from a machine that needs it at that moment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use replank::render::Tree;
use replank::render::document::{Command, PlanDocument, StepDocument};

use super::acts::{self, Act};
use super::guards::{self, Taken as Guarded};
use super::moments::{self, Roles};
use super::needs::{self, Role, Thing, covers};
use super::settings::Settings;
use super::walk::{Call, Known, SHIPPED, Site};
use super::words::{HELD_BY, UNKNOWN, is_open};

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Loss {
    pub step: String,
    pub part: Part,
    pub on: String,
    /// The program with its words.
    pub command: String,
    pub role: Role,
    pub when: When,
    pub thing: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    Run,
    Verify,
    Rollback,
    /// A command that the runbook tells people to run by hand.
    Advice,
}

/// Why a role counts at that moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum When {
    /// Before the step and after it.
    Stays,
    /// The step ends it, and has not yet.
    NotEnded,
    /// The step gives it, and may have done so at an earlier attempt.
    Given,
    /// The step that ended it is taken back.
    Before,
    /// A later step gives it.
    Later,
}

impl When {
    /// Why `machine` needs what `role` needs.
    pub fn told(self, machine: &str, role: &str) -> String {
        match self {
            When::Stays => format!("{machine} is {role} before this step and after it."),
            When::NotEnded => format!("{machine} still is {role}: this step ends that only later."),
            When::Given => format!("This step makes {machine} {role}, and an earlier attempt may have done so already."),
            When::Before => format!("{machine} was {role} before this step, and shall be again."),
            When::Later => format!("{machine} becomes {role} in a later step, with what people have laid ready there."),
        }
    }
}

/// All that the plan takes from machines that need it.
pub fn of(plan: &PlanDocument, tree: &Tree, known: &Known) -> Vec<Loss> {
    let files = tree.files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let machines = plan.machines.iter().map(|(name, machine)| (machine.address.as_str(), name.as_str())).collect();
    let site = Site { files, machines };
    let settings = Settings { plan };
    let roles = moments::of(plan);
    let mut losses = Vec::new();
    for (at, step) in plan.steps.iter().enumerate() {
        let moment = Moment { step, before: &roles[at], after: &roles[at + 1], later: &roles[at + 1..], settings: &settings };
        let read = |commands: &[Command]| moment.read(commands, &site, known);
        let run = read(&step.run);
        losses.extend(moment.losses(Part::Run, &run, &[]));
        losses.extend(moment.losses(Part::Verify, &read(&step.verify), &[]));
        losses.extend(moment.losses(Part::Rollback, &read(&step.rollback), &run));
        losses.extend(moment.losses(Part::Advice, &read(&advice(step)), &[]));
    }
    losses
}

/// Something that a command takes from a machine, whoever needs it, and that no later command of the same part brings back.
pub struct Taken {
    pub step: String,
    pub part: Part,
    pub on: String,
    pub act: Act,
}

pub fn taken(plan: &PlanDocument, tree: &Tree, known: &Known) -> Vec<Taken> {
    let files = tree.files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let machines = plan.machines.iter().map(|(name, machine)| (machine.address.as_str(), name.as_str())).collect();
    let (site, settings, roles) = (Site { files, machines }, Settings { plan }, moments::of(plan));
    let mut taken = Vec::new();
    for (at, step) in plan.steps.iter().enumerate() {
        let moment = Moment { step, before: &roles[at], after: &roles[at + 1], later: &roles[at + 1..], settings: &settings };
        let run = moment.read(&step.run, &site, known);
        let back = moment.read(&step.rollback, &site, known);
        for (part, done) in [(Part::Run, &run), (Part::Rollback, &back)] {
            let lasting = done.iter().enumerate().filter(|(at, (call, act))| !moment.is_made_good(call, act, &done[at + 1..], &run));
            taken.extend(lasting.map(|(_, (call, act))| Taken { step: step.id.clone(), part, on: call.on.clone(), act: act.clone() }));
        }
    }
    taken
}

/// The commands in a text, without those that it warns of.
fn advised(text: &str) -> Vec<&str> {
    let parts: Vec<&str> = text.split('`').collect();
    parts.chunks_exact(2).filter(|parts| !parts[0].ends_with("Never run ")).map(|parts| parts[1]).collect()
}

/// What takes something away among the commands that stand in the runbook's words.
fn advice(step: &StepDocument) -> Vec<Command> {
    let machine = step.action.trim_end_matches(')').split_once('(').map_or("", |(_, machine)| machine);
    let texts = step.words.trouble.iter().flat_map(|trouble| advised(&trouble.action.en));
    let takes = |text: &&str| ["kubeadm reset", "rm ", "systemctl ", "k3s-"].iter().any(|start| text.starts_with(start));
    let command = |text: &str| Command {
        on: machine.into(),
        call: None,
        note: None,
        shell: text.into(),
        expect: None,
        timeout_seconds: 0,
        retry_every_seconds: None,
    };
    texts.filter(takes).map(command).collect()
}

/// Whether the reader cannot tell on which machine it runs, or whether it leads to one.
fn is_anywhere(call: &Call) -> bool {
    call.on == UNKNOWN || call.words.first().is_some_and(|program| program.contains(UNKNOWN))
}

type Done = [(Arc<Call>, Act)];

struct Moment<'a> {
    step: &'a StepDocument,
    before: &'a Roles<'a>,
    after: &'a Roles<'a>,
    later: &'a [Roles<'a>],
    settings: &'a Settings<'a>,
}

impl Moment<'_> {
    fn read(&self, commands: &[Command], site: &Site<'_>, known: &Known) -> Vec<(Arc<Call>, Act)> {
        let mut done = Vec::new();
        for command in commands {
            for call in known.calls(site, command).iter() {
                done.extend(acts::of(call, self.settings).into_iter().map(|act| (call.clone(), act)));
            }
        }
        done
    }

    /// `run` is what the step has done before it is taken back.
    fn losses(&self, part: Part, done: &Done, run: &Done) -> Vec<Loss> {
        let mut losses = Vec::new();
        let mut ended: BTreeSet<(String, Role)> = BTreeSet::new();
        for (at, (call, act)) in done.iter().enumerate() {
            match act {
                Act::RemovesMember(url) => {
                    let machine = self.machine_at(url);
                    losses.extend(machine.iter().filter_map(|machine| self.forgotten(part, call, machine, Role::Member)));
                    ended.extend(machine.map(|machine| (machine, Role::Member)));
                }
                Act::DeletesNode(node) => {
                    losses.extend([Role::Node, Role::Server].into_iter().find_map(|role| self.forgotten(part, call, node, role)))
                }
                Act::Drains(node) => drop(ended.insert((node.clone(), Role::Node))),
                Act::Copies(..) | Act::Unpacks(_) | Act::Starts(_) | Act::Enables(_) | Act::Makes(_) => {}
                _ if self.is_made_good(call, act, &done[at + 1..], run) || self.is_known_text(call, act, &done[..at]) => {}
                _ if is_anywhere(call) => {
                    for machine in self.settings.plan.machines.keys() {
                        losses.extend(self.lost(part, &Call { on: machine.clone(), ..Call::clone(call) }, act, &ended));
                    }
                }
                _ => losses.extend(self.lost(part, call, act, &ended)),
            }
        }
        losses
    }

    fn machine_at(&self, url: &str) -> Option<String> {
        let host = url.split("//").nth(1)?.rsplit_once(':')?.0.trim_matches(['[', ']']);
        self.settings.plan.machines.iter().find(|(_, machine)| machine.address == host).map(|(name, _)| name.clone())
    }

    /// A machine is taken off a list of the cluster, and keeps the role for which it stands there.
    fn forgotten(&self, part: Part, call: &Call, machine: &str, role: Role) -> Option<Loss> {
        let has = |roles: &Roles<'_>| roles.get(machine).is_some_and(|roles| roles.contains(&role));
        let when = if has(self.after) { When::Stays } else { When::Before };
        let is_kept = has(self.before) && (when == When::Stays || part == Part::Rollback);
        let thing = if role == Role::Member { "its entry in the list of members" } else { "its node in the cluster" };
        is_kept.then(|| self.loss(part, call, machine, role, when, thing.to_owned()))
    }

    fn loss(&self, part: Part, call: &Call, machine: &str, role: Role, when: When, thing: String) -> Loss {
        let command = call.words.join(" ").replace(UNKNOWN, "…");
        Loss { step: self.step.id.clone(), part, on: machine.to_owned(), command, role, when, thing }
    }

    /// Whether a later command of the same part brings back what is taken.
    fn is_made_good(&self, call: &Call, act: &Act, later: &[(Arc<Call>, Act)], run: &Done) -> bool {
        later.iter().filter(|(then, _)| then.on == call.on).any(|(then, next)| match (act, next) {
            (Act::Stops(unit), Act::Starts(again)) | (Act::Disables(unit), Act::Enables(again)) => unit == again,
            (Act::Removes(path), Act::Makes(again) | Act::Replaces(again, _)) => path == again,
            (Act::Removes(path), Act::Unpacks(archive)) => self.is_kept(path, archive, then, run),
            _ => false,
        })
    }

    /// Whether the archive is one that this step has made in this run, has the path in it, and was proved to be whole before.
    fn is_kept(&self, path: &str, archive: &str, then: &Call, run: &Done) -> bool {
        let is_proved = then.known.iter().any(|known| known.starts_with("tar -tz") && known.contains(archive));
        let mut holds: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (from, to) in run.iter().filter(|(before, _)| before.on == then.on).filter_map(|(_, act)| match act {
            Act::Copies(from, to) => Some((from.as_str(), to.as_str())),
            _ => None,
        }) {
            let inside = holds.get(from).cloned().unwrap_or_else(|| from.split(' ').collect());
            holds.entry(to).or_default().extend(inside);
        }
        archive.starts_with(&self.kept())
            && is_proved
            && holds.get(archive).is_some_and(|paths| paths.iter().any(|kept| covers(kept, path)))
    }

    /// Where everything lies that this run keeps on a machine.
    fn kept(&self) -> String {
        format!("/var/backups/replank/{}/", self.settings.plan.migration)
    }

    /// Whether it is known what a file holds afterwards, or what it held before: this step brings it for this machine; it is the file itself
    /// with another value; it is what this run has kept; or there is a copy of the old one.
    fn is_known_text(&self, call: &Call, act: &Act, earlier: &[(Arc<Call>, Act)]) -> bool {
        let Act::Replaces(path, from) = act else { return false };
        let is_brought = |path: &str| self.step.artifacts.iter().any(|artifact| artifact.host == call.on && artifact.destination == path);
        let (mut origin, mut is_copied) = (from, false);
        for (_, act) in earlier.iter().rev().filter(|(before, _)| before.on == call.on) {
            match act {
                Act::Replaces(to, from) if to == origin && !from.is_empty() && !is_brought(origin) => origin = from,
                Act::Copies(from, to) if to.starts_with(&self.kept()) => is_copied |= from.split(' ').any(|from| covers(from, path)),
                _ => {}
            }
        }
        let is_shipped = is_brought(origin) || (is_brought(path) && origin == SHIPPED);
        let is_held = path.trim_start_matches('/').strip_prefix(HELD_BY).is_some_and(|archive| archive.starts_with(&self.kept()));
        let is_itself = origin == path && !is_open(path);
        is_copied || is_held || is_shipped || is_itself || origin.starts_with(&self.kept())
    }

    /// The roles of a machine that count at this moment, with what each needs.
    fn needed(&self, part: Part, machine: &str, ended: &BTreeSet<(String, Role)>) -> Vec<(Role, When, Vec<Thing>)> {
        let has = |roles: &Roles<'_>, role| roles.get(machine).is_some_and(|roles| roles.contains(&role));
        let mut needed = Vec::new();
        for role in Role::ALL {
            let is_ended = ended.contains(&(machine.to_owned(), role));
            // Whatever ends an API server or keepalived is the end of that role; a member and a node are taken out first.
            let is_taken_out = matches!(role, Role::Member | Role::Node);
            let when = match (part, has(self.before, role), has(self.after, role)) {
                (_, true, true) => Some(When::Stays),
                (Part::Rollback, true, false) => Some(When::Before),
                (Part::Run, true, false) if is_taken_out && !is_ended => Some(When::NotEnded),
                (Part::Run | Part::Verify, false, true) if !is_ended => Some(When::Given),
                _ => None,
            };
            if let Some(when) = when {
                needed.push((role, when, needs::of(role, machine, self.settings)));
            } else if !has(self.before, role) && self.later.iter().any(|roles| has(roles, role)) {
                needed.push((role, When::Later, needs::laid_ready(role, machine, self.settings)));
            }
        }
        needed
    }

    fn lost(&self, part: Part, call: &Call, act: &Act, ended: &BTreeSet<(String, Role)>) -> Vec<Loss> {
        let mut losses = Vec::new();
        for (role, when, things) in self.needed(part, &call.on, ended) {
            let lost: Vec<String> = match act {
                Act::Unclear if when == When::Later => Vec::new(),
                Act::Unclear => vec!["something that this test cannot tell".into()],
                // It runs on until this step ends it, and shall not start again meanwhile.
                Act::Disables(_) if when == When::NotEnded => Vec::new(),
                Act::Replaces(..) => {
                    things.iter().filter(|thing| thing.is_lost_by(act)).map(|thing| format!("what stands in {}", thing.called())).collect()
                }
                _ => things.iter().filter(|thing| thing.is_lost_by(act)).map(Thing::called).collect(),
            };
            if lost.is_empty() || guards::protects(&Guarded { settings: self.settings, call, role, act }) {
                continue;
            }
            losses.extend(lost.into_iter().map(|thing| self.loss(part, call, &call.on, role, when, thing)));
        }
        losses
    }
}
