//! What came of the commands, read from the notes of the sandbox, and what is wrong with it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use super::alike::Step;
use super::branches::{self, Part};

/// Of a command: the number of its step, and its own.
type Block = (usize, usize);

/// What one release made of the commands. Statements go by their command and their own number.
#[derive(Debug, Default)]
pub struct Outcome {
    /// How each call ended, and what it was.
    calls: BTreeMap<(Block, usize), Vec<(String, String)>>,
    /// What was said of calls that failed.
    errors: BTreeMap<(Block, usize), Vec<String>>,
    /// Statements that failed.
    ended: BTreeMap<(Block, usize), String>,
    /// Commands of which the last words are not those that the plan expects.
    unmet: BTreeSet<Block>,
    /// The last words, and what bash complained of.
    said: BTreeMap<Block, [String; 2]>,
}

impl Outcome {
    pub fn read(folder: &Path, steps: &[Step]) -> Self {
        let mut outcome = Self::default();
        let text = |name: &str| String::from_utf8_lossy(&fs::read(folder.join(name)).unwrap_or_default()).into_owned();
        let notes = |name: &str| -> Vec<((Block, usize), Vec<String>)> {
            text(name)
                .lines()
                .map(|line| line.splitn(4, '\t').map(str::to_owned).collect())
                .map(|line: Vec<_>| (place(&line), line))
                .collect()
        };
        for (place, line) in notes("calls") {
            outcome.calls.entry(place).or_default().push((line[2].clone(), line[3].clone()));
        }
        for (place, line) in notes("errors") {
            outcome.errors.entry(place).or_default().push(line[2].trim().to_owned());
        }
        outcome.ended.extend(notes("ended").into_iter().map(|(place, line)| (place, line[2].clone())));
        outcome.unmet.extend(text("unmet").lines().map(block));
        for (number, at) in steps.iter().enumerate().flat_map(|(number, step)| (0..step.commands.len()).map(move |at| (number, at))) {
            outcome.said.insert((number, at), ["said", "err"].map(|end| text(&format!("steps/{number}/{at:02}.{end}"))));
        }
        outcome
    }

    /// Why somebody who follows the plan would be stopped at this statement.
    fn fault(&self, part: &Part, place: (Block, usize)) -> Option<String> {
        let calls = self.calls.get(&place)?;
        let errors = self.errors.get(&place).map(Vec::as_slice).unwrap_or_default();
        if let Some(error) = errors.iter().find(|error| REFUSED.iter().any(|words| error.contains(words))) {
            return Some(format!("is refused: {error}"));
        }
        // The branch in which it is made anew has a cluster without it.
        if !errors.is_empty() && errors.iter().all(|error| error.contains("(AlreadyExists)")) {
            return None;
        }
        // Members and their numbers are not those of the plan: what filters make of etcdctl's answers is tried by rehearsals.
        let status = self.ended.get(&place).filter(|_| !part.is_tested && !calls.iter().any(|(_, words)| words.starts_with("etcdctl ")))?;
        Some(format!("ends with {status}: {}", errors.join("; ")))
    }
}

/// What programs say to words that they do not know, whatever the cluster is like.
const REFUSED: [&str; 8] = [
    "unknown flag",
    "unknown shorthand flag",
    "unknown command",
    "invalid argument",
    "error parsing jsonpath",
    "flag provided but not defined",
    "No help topic for",
    "Unknown option",
];

/// `STEP/COMMAND`.
fn block(text: &str) -> Block {
    let (step, command) = text.split_once('/').unwrap();
    (step.parse().unwrap(), command.parse().unwrap())
}

fn place(line: &[String]) -> (Block, usize) {
    (block(&line[0]), line[1].parse().unwrap())
}

/// Everything over which a reader of the plans would stumble, with where it stands. What several statements have alike is said once.
pub fn faults(steps: &[Step], releases: &[String], outcomes: &[Outcome]) -> Vec<String> {
    let mut faults: BTreeMap<(String, String), (BTreeSet<&str>, &str)> = BTreeMap::new();
    let mut reached: BTreeMap<String, Option<(String, &str)>> = BTreeMap::new();
    for (number, step) in steps.iter().enumerate() {
        for (at, command) in step.commands.iter().enumerate() {
            let (block, script) = ((number, at), branches::script(&command.shell));
            let mut found = Vec::new();
            for (release, outcome) in releases.iter().zip(outcomes) {
                for (number, part) in script.parts.iter().enumerate() {
                    let place = (block, number);
                    found.extend(outcome.fault(part, place).map(|fault| (release, part.text.clone(), fault)));
                    if calls_kubectl(&command.shell) && outcome.ended.get(&place) != outcomes[0].ended.get(&place) {
                        found.push((release, part.text.clone(), format!("ends otherwise than with {}", releases[0])));
                    }
                    if part.is_whole && starts_kubectl(&part.text) {
                        let is_called = outcome.calls.contains_key(&place);
                        let entry =
                            reached.entry(part.text.clone()).or_insert_with(|| Some((outcome.said[&block][1].clone(), &step.place)));
                        *entry = entry.take().filter(|_| !is_called);
                    }
                }
                // What the cluster is like decides in all releases alike; where they differ, it is their own words.
                if calls_kubectl(&command.shell)
                    && outcome.unmet.contains(&block)
                    && outcomes.iter().any(|other| !other.unmet.contains(&block))
                {
                    let said = outcome.said[&block][0].trim();
                    found.push((
                        release,
                        said.to_owned(),
                        format!("is not what the plan expects: {}", command.expect.as_deref().unwrap_or_default()),
                    ));
                }
            }
            for (release, text, fault) in found {
                faults.entry((text, fault)).or_insert_with(|| (BTreeSet::new(), &step.place)).0.insert(release);
            }
        }
    }
    let told = |((text, fault), (releases, place)): ((String, String), (BTreeSet<&str>, &str))| {
        format!("{place}, kubectl {}:\n    {text}\n  {fault}", releases.into_iter().collect::<Vec<_>>().join(", "))
    };
    let not_reached = reached.into_iter().filter_map(|(text, place)| {
        let (complaints, place) = place?;
        Some(format!("{place}:\n    {text}\n  was not reached; bash says:\n{complaints}"))
    });
    faults.into_iter().map(told).chain(not_reached).collect()
}

/// Commands that do not are tried with one release alone.
pub fn calls_kubectl(shell: &str) -> bool {
    shell.contains("kubectl")
}

/// Whether the statement itself starts kubectl, and does not only name it.
fn starts_kubectl(text: &str) -> bool {
    // A team's own commands are given a kubectl that knows whom to ask.
    let names = ["echo ", "fail ", "printf ", "#", "command kubectl"].iter().any(|word| text.trim_start().starts_with(word));
    let is_array = text.split_whitespace().next().is_some_and(|word| word.contains("=("));
    !names && !is_array && super::templates::starts_kubectl(text)
}
