//! What the commands of a plan do, with and without assumed facts. Each distinct command is read once.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use replank::format::{Command, PlanDocument};

use super::acts::{self, Act};
use super::library::settings_of;
use super::needs::{self, Role, Thing};
use super::settings::Settings;
use super::walk::{Answer, Call, Fact, Walk};

pub struct Effect {
    pub command: Arc<Command>,
    pub call: Call,
    pub act: Act,
}

pub type Effects = Vec<Arc<Effect>>;

/// What was found out before. The plans that share it must describe the same cluster and the same machines.
#[derive(Default)]
pub struct Known {
    commands: Mutex<BTreeMap<String, Vec<Read>>>,
    needs: Mutex<Needs>,
}

type Needs = BTreeMap<(Role, bool, String), Arc<[Thing]>>;

struct Read {
    /// Path and text of the files of the plan that the command reads.
    files: Vec<(String, String)>,
    result: (Effects, usize),
}

/// What a command may look up.
pub struct Site<'a> {
    pub plan: &'a PlanDocument,
    pub files: &'a BTreeMap<String, String>,
    pub known: &'a Known,
}

impl Site<'_> {
    /// What a machine needs for a role that it has, or that it gets later.
    pub fn needs(&self, role: Role, is_later: bool, machine: &str) -> Arc<[Thing]> {
        let of = if is_later { needs::laid_ready } else { needs::of };
        let find = || of(role, machine, &Settings { plan: self.plan }).into();
        self.known.needs.lock().unwrap().entry((role, is_later, machine.to_owned())).or_insert_with(find).clone()
    }

    pub fn effects(&self, command: &Command) -> Effects {
        self.read(command, &[], &[]).0
    }

    /// The effects, and the number of conditions for which a choice is possible. No choice helps where no fact applies.
    fn read(&self, command: &Command, facts: &[Fact], choices: &[bool]) -> (Effects, usize) {
        let text = command.call.as_ref().map_or_else(|| command.shell.clone(), |call| call.join("\0") + settings_of(&command.shell));
        let key = format!("{text}\0{}{facts:?}{choices:?}", command.on);
        let is_same = |read: &&Read| read.files.iter().all(|(path, text)| self.files.get(path) == Some(text));
        if let Some(read) = self.known.commands.lock().unwrap().get(&key).and_then(|all| all.iter().find(is_same)) {
            return read.result.clone();
        }
        let (walk, shared) = (Walk::of(command, self, facts, choices), Arc::new(command.clone()));
        let mut effects = Effects::new();
        for call in &walk.calls {
            let acts =
                if self.kills_pods(command, facts, call) { vec![Act::EndsPods] } else { acts::of(call, &Settings { plan: self.plan }) };
            effects.extend(acts.into_iter().map(|act| Arc::new(Effect { command: shared.clone(), call: call.clone(), act })));
        }
        let result = (effects, if walk.answers > 0 { walk.choices.1 } else { 0 });
        let files = walk.files.iter().map(|path| (path.clone(), self.files[path].clone())).collect();
        self.known.commands.lock().unwrap().entry(key).or_default().push(Read { files, result: result.clone() });
        result
    }

    /// Whether the call kills processes of /proc, and none whose cgroup is not that of a pod.
    fn kills_pods(&self, command: &Command, facts: &[Fact], call: &Call) -> bool {
        const IN_POD: &str = "*: grep -qs kubepods /proc/[0-9]*/cgroup";
        let others = || self.read(command, &[Fact { command: IN_POD.into(), answer: Answer::Fails }], &[]).0;
        let is_first_reading = || facts.iter().all(|fact| fact.command != IN_POD);
        call.words == ["kill", "-9", "[0-9]*"] && is_first_reading() && others().iter().all(|effect| effect.call != *call)
    }

    /// Whether the command does not have this effect where the facts hold, nor a new one in its place.
    pub fn prevents(&self, facts: &[Fact], effect: &Effect) -> bool {
        self.prevents_after(facts, &[], effect)
    }

    /// Where reading all branches together leaves that open, it must hold for both results of the next condition.
    fn prevents_after(&self, facts: &[Fact], choices: &[bool], effect: &Effect) -> bool {
        let is_same = |one: &Effect, other: &Effect| one.call.on == other.call.on && one.act == other.act;
        let (usual, (left, conditions)) = (self.effects(&effect.command), self.read(&effect.command, facts, choices));
        let after = |choice| self.prevents_after(facts, &[choices, &[choice]].concat(), effect);
        left.iter().all(|left| !is_same(left, effect) && usual.iter().any(|usual| is_same(left, usual)))
            || (choices.len() < conditions.min(8) && after(false) && after(true))
    }
}
