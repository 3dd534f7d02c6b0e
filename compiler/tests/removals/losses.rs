//! What a plan takes from a machine that needs it at that moment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use replank::format::{Command, PlanDocument, StepDocument};
use replank::render::Tree;

use super::acts::Act;
use super::effects::{Effect, Effects, Known, Site};
use super::expansion::UNKNOWN;
use super::guards::{self, Taken as Guarded};
use super::moments::{self, Roles};
use super::needs::{Role, Thing, covers};
use super::settings::Settings;
use super::walk::{Answer, Call, Fact, SHIPPED};
use super::words::{HELD_BY, is_open};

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

/// Calls `examine` for each step, and joins what it returns.
fn of_steps<T>(plan: &PlanDocument, tree: &Tree, known: &Known, examine: impl Fn(&Moment<'_>) -> Vec<T>) -> Vec<T> {
    let (site, settings, roles) = (&Site { plan, files: &tree.files, known }, &Settings { plan }, moments::of(plan));
    let moment = |(at, step)| Moment { step, before: &roles[at], after: &roles[at + 1], later: &roles[at + 1..], settings, site };
    plan.steps.iter().enumerate().flat_map(|step| examine(&moment(step))).collect()
}

/// All that the plan takes from machines that need it.
pub fn of(plan: &PlanDocument, tree: &Tree, known: &Known) -> Vec<Loss> {
    of_steps(plan, tree, known, |moment| {
        let (step, run) = (moment.step, moment.read(&moment.step.run));
        let mut losses = moment.losses(Part::Run, &run, &[]);
        losses.extend(moment.losses(Part::Verify, &moment.read(&step.verify), &[]));
        losses.extend(moment.losses(Part::Rollback, &moment.read(&step.rollback), &run));
        losses.extend(moment.losses(Part::Advice, &moment.read(&advice(step)), &[]));
        losses
    })
}

/// Something that a command takes from a machine, whoever needs it, and that no later command of the same part brings back.
pub struct Taken {
    pub step: String,
    pub part: Part,
    pub on: String,
    pub act: Act,
}

pub fn taken(plan: &PlanDocument, tree: &Tree, known: &Known) -> Vec<Taken> {
    of_steps(plan, tree, known, |moment| {
        let (step, run) = (moment.step, moment.read(&moment.step.run));
        let mut taken = Vec::new();
        for (part, done) in [(Part::Run, &run), (Part::Rollback, &moment.read(&step.rollback))] {
            let lasting = done.iter().enumerate().filter(|(at, effect)| !moment.is_made_good(effect, &done[at + 1..], &run));
            taken.extend(lasting.map(|(_, one)| Taken { step: step.id.clone(), part, on: one.call.on.clone(), act: one.act.clone() }));
        }
        taken
    })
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
    texts.filter(takes).map(|text| inline(machine, text)).collect()
}

pub fn inline(on: &str, shell: &str) -> Command {
    Command {
        on: on.into(),
        call: None,
        note: None,
        shell: shell.into(),
        expect: None,
        timeout_seconds: 0,
        retry_every_seconds: None,
        in_advance: false,
    }
}

/// Whether the reader cannot tell on which machine it runs, or whether it leads to one.
fn is_anywhere(call: &Call) -> bool {
    call.on == UNKNOWN || call.words.first().is_some_and(|program| program.contains(UNKNOWN))
}

type Done = [Arc<Effect>];

struct Moment<'a> {
    step: &'a StepDocument,
    before: &'a Roles<'a>,
    after: &'a Roles<'a>,
    later: &'a [Roles<'a>],
    settings: &'a Settings<'a>,
    site: &'a Site<'a>,
}

impl Moment<'_> {
    fn read(&self, commands: &[Command]) -> Effects {
        commands.iter().flat_map(|command| self.site.effects(command)).collect()
    }

    /// `run` is what the step has done before it is taken back.
    fn losses(&self, part: Part, done: &Done, run: &Done) -> Vec<Loss> {
        let mut losses = Vec::new();
        let mut ended: BTreeSet<(String, Role)> = BTreeSet::new();
        for (at, effect) in done.iter().enumerate() {
            let Effect { call, act, .. } = &**effect;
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
                _ if self.is_made_good(effect, &done[at + 1..], run) || self.is_known_text(call, act, &done[..at]) => {}
                _ if is_anywhere(call) => {
                    for machine in self.settings.plan.machines.keys() {
                        losses.extend(self.lost(part, machine, effect, &ended));
                    }
                }
                _ => losses.extend(self.lost(part, &call.on, effect, &ended)),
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
    fn is_made_good(&self, effect: &Effect, later: &Done, run: &Done) -> bool {
        later.iter().filter(|next| next.call.on == effect.call.on).any(|next| match (&effect.act, &next.act) {
            (Act::Stops(unit), Act::Starts(again)) | (Act::Disables(unit), Act::Enables(again)) => unit == again,
            (Act::Removes(path), Act::Makes(again) | Act::Replaces(again, _)) => path == again,
            (Act::Removes(path), Act::Unpacks(archive)) => self.is_kept(path, archive, effect, run),
            _ => false,
        })
    }

    /// Whether the archive is one that this step has made in this run, has the path in it, and is proved to be whole before the removal.
    fn is_kept(&self, path: &str, archive: &str, removal: &Effect, run: &Done) -> bool {
        let damaged = Fact { command: format!("{}: tar -tz* {archive}", removal.call.on), answer: Answer::Fails };
        let mut holds: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (from, to) in run.iter().filter(|before| before.call.on == removal.call.on).filter_map(|before| match &before.act {
            Act::Copies(from, to) => Some((from.as_str(), to.as_str())),
            _ => None,
        }) {
            let inside = holds.get(from).cloned().unwrap_or_else(|| from.split(' ').collect());
            holds.entry(to).or_default().extend(inside);
        }
        archive.starts_with(&self.kept())
            && holds.get(archive).is_some_and(|paths| paths.iter().any(|kept| covers(kept, path)))
            && self.site.prevents(&[damaged], removal)
    }

    /// Where everything lies that this run keeps on a machine.
    fn kept(&self) -> String {
        format!("/var/backups/replank/{}/", self.settings.plan.migration)
    }

    /// Whether it is known what a file holds afterwards, or what it held before: this step brings it for this machine; it is the file itself
    /// with another value; it is what this run has kept; or there is a copy of the old one.
    fn is_known_text(&self, call: &Call, act: &Act, earlier: &Done) -> bool {
        let Act::Replaces(path, from) = act else { return false };
        let is_brought = |path: &str| self.step.artifacts.iter().any(|artifact| artifact.host == call.on && artifact.destination == path);
        let (mut origin, mut is_copied) = (from, false);
        for before in earlier.iter().rev().filter(|before| before.call.on == call.on) {
            match &before.act {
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

    /// The roles of a machine that count at this moment.
    fn needed(&self, part: Part, machine: &str, ended: &BTreeSet<(String, Role)>) -> Vec<(Role, When)> {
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
                (_, false, _) if self.later.iter().any(|roles| has(roles, role)) => Some(When::Later),
                _ => None,
            };
            needed.extend(when.map(|when| (role, when)));
        }
        needed
    }

    fn lost(&self, part: Part, on: &str, effect: &Effect, ended: &BTreeSet<(String, Role)>) -> Vec<Loss> {
        let (mut losses, Effect { call, act, .. }) = (Vec::new(), effect);
        for (role, when) in self.needed(part, on, ended) {
            let things = self.site.needs(role, when == When::Later, on);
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
            if lost.is_empty() || guards::protects(&Guarded { site: self.site, effect, on, role }) {
                continue;
            }
            losses.extend(lost.into_iter().map(|thing| self.loss(part, call, on, role, when, thing)));
        }
        losses
    }
}
