//! The summary as lines of plain text, with the words of `templates/changes.yaml`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::LazyLock;

use serde::Serialize;

use crate::format::{ChangeKind, Changes, MachineChange, MachineGroup, Role, Text};
use crate::render::filters::thousands;
use crate::render::{Language, catalog, yaml};

const PATH: &str = "changes.yaml";

/// A group of more machines is one line, which names the first `NAMED`.
const LISTED: usize = 9;
const NAMED: usize = 3;

static WORDS: LazyLock<BTreeMap<String, Text>> =
    LazyLock::new(|| catalog::text(PATH).and_then(|text| yaml::read(PATH, text)).unwrap_or_default());

/// `+ server-4 (control plane, etcd)`. The text has no control characters, and is not escaped for any markup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Line {
    pub kind: ChangeKind,
    pub sign: &'static str,
    pub text: String,
}

impl Line {
    fn new(kind: ChangeKind, text: &str) -> Self {
        let sign = match kind {
            ChangeKind::Added => "+",
            ChangeKind::Removed => "-",
            ChangeKind::Temporary => "+/-",
            ChangeKind::Changed => "~",
        };
        Self { kind, sign, text: text.replace(char::is_control, " ") }
    }
}

impl fmt::Display for Line {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", self.sign, self.text)
    }
}

impl Changes {
    /// A line for each machine, or for each large group of machines; then the changes to the whole cluster.
    pub fn lines(&self, language: Language) -> Vec<Line> {
        self.lines_listing(language, LISTED)
    }

    /// The same with one line for each group.
    pub fn short_lines(&self, language: Language) -> Vec<Line> {
        self.lines_listing(language, 1)
    }

    fn lines_listing(&self, language: Language, listed: usize) -> Vec<Line> {
        let words = Words(language);
        let endpoint = self.endpoint.iter().map(|endpoint| words.fill("endpoint", &[&endpoint.from, &endpoint.to]));
        let addons = self.restarted_addons.iter().map(|addon| words.fill("addon", &[&words.name(addon)]));
        let volumes = self
            .recreated_volumes
            .iter()
            .map(|(application, count)| words.fill(if *count == 1 { "volume" } else { "volumes" }, &[application, &thousands(*count)]));
        let datastore = self.converts_datastore.then(|| words.fill("datastore", &[]));
        let cluster = endpoint.chain(datastore).chain(addons).chain(volumes).map(|text| Line::new(ChangeKind::Changed, &text));
        self.machines.iter().flat_map(|group| words.group(group, listed)).chain(cluster).collect()
    }
}

#[derive(Clone, Copy)]
struct Words(Language);

impl Words {
    fn get(self, key: &str) -> &str {
        WORDS.get(key).map_or(key, |text| text.get(self.0))
    }

    /// The text with a value in the place of each `{}`.
    fn fill(self, key: &str, values: &[&str]) -> String {
        let values = values.iter().copied().chain(std::iter::repeat(""));
        self.get(key).split("{}").zip(values).flat_map(<[&str; 2]>::from).collect()
    }

    /// The word for an enum value, whose key is its name in plan.json.
    fn name(self, value: &impl Serialize) -> String {
        self.get(serde_json::to_value(value).unwrap_or_default().as_str().unwrap_or_default()).to_owned()
    }

    fn list(self, values: &BTreeSet<impl Serialize>) -> String {
        values.iter().map(|value| self.name(value)).collect::<Vec<_>>().join(self.get("comma"))
    }

    fn group(self, MachineGroup { names, change }: &MachineGroup, listed: usize) -> Vec<Line> {
        let details = self.details(change);
        let line = |subject: &String| Line::new(change.kind, &self.fill("machine", &[subject, &details]));
        if names.len() <= listed {
            return names.iter().map(line).collect();
        }
        let subject = match names.split_at_checked(NAMED).filter(|_| names.len() > LISTED) {
            Some((named, rest)) => self.fill("more", &[&named.join(self.get("comma")), &thousands(rest.len())]),
            None => names.join(self.get("comma")),
        };
        vec![line(&subject)]
    }

    fn details(self, change: &MachineChange) -> String {
        let MachineChange { kind, roles_before, roles_after, effects, reinstalled_with, address, predecessor, cri_socket, restarts } =
            change;
        let list = |roles: &BTreeSet<Role>| self.list(roles);
        let roles = match kind {
            ChangeKind::Added => Some(list(roles_after)),
            ChangeKind::Removed => Some(list(roles_before)),
            ChangeKind::Temporary => Some(self.fill("temporary", &[&list(roles_after)])),
            ChangeKind::Changed => (roles_before != roles_after).then(|| format!("{} → {}", list(roles_before), list(roles_after))),
        };
        let reinstalled = reinstalled_with.iter().map(|os| self.fill("reinstalled", &[os]));
        let address = address.iter().map(|address| self.fill("address", &[&address.from, &address.to]));
        let address = address.chain(predecessor.iter().map(|name| self.fill("predecessor", &[name])));
        let address = address.chain(cri_socket.iter().map(|socket| self.fill("runtime", &[socket])));
        let restarted = (!restarts.is_empty()).then(|| self.fill("restarted", &[&self.list(restarts)]));
        let details =
            roles.into_iter().chain(effects.iter().map(|effect| self.name(effect))).chain(reinstalled).chain(address).chain(restarted);
        details.collect::<Vec<_>>().join(self.get("semicolon"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_role_effect_and_component_has_a_word() {
        let schema = crate::format::schema();
        for name in ["Role", "Effect", "Component"] {
            let variants = schema.pointer(&format!("/$defs/{name}/oneOf")).and_then(|variants| variants.as_array()).unwrap();
            let plain = variants.iter().filter_map(|variant| variant.get("enum")?.as_array()).flatten();
            for key in plain.chain(variants.iter().filter_map(|variant| variant.get("const"))) {
                assert!(WORDS.contains_key(key.as_str().unwrap()), "{PATH} has no {key}");
            }
        }
    }
}
