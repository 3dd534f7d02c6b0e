//! The files that a machine that joins gets from its model: those that the settings of its role name, and those in the configuration directories.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::etcd::object;
use crate::ir::Phase;
use crate::lower::moment::Moment;
use crate::lower::settings::Settings;
use crate::lower::sheet::Sheet;
use crate::model::{AbsolutePath, MachineName};

pub const KUBELET_PORT: u16 = 10250;

/// So many workers are searched for one that runs. Where a whole fleet is replaced, none stays.
const SEARCHED: usize = 64;

/// `lib/recipe.sh` describes each kind.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Entry {
    File(String),
    Optional(String),
    Own(String),
    Directory(String),
    Mount { inside: String, host: String },
}

#[derive(Default)]
pub struct Recipe {
    pub control_plane: BTreeSet<Entry>,
    pub worker: BTreeSet<Entry>,
    /// Files that the installer writes, besides those that the library knows.
    pub generated: Vec<String>,
}

/// The configuration directories of a distribution, as the kind of `lib/recipe.sh` and the path. The first kind of a file counts.
pub(crate) type Directories = Vec<(&'static str, String)>;

/// A recipe with the directories of each role.
pub(crate) struct Configuration {
    pub named: Recipe,
    pub control_plane: Directories,
    pub worker: Directories,
    /// The prefix of the function of the library that describes a model further.
    pub facts: &'static str,
}

/// Flags and settings whose path a program writes to, or creates itself.
const OUTPUTS: [&str; 6] = ["audit-log-path", "log", "log-file", "write-kubeconfig", "log-outputs", "private-registry"];

/// Flags and settings that name a directory with the data of one machine.
const DIRECTORIES: [&str; 10] = [
    "cert-dir",
    "data-dir",
    "default-local-storage-path",
    "etcd-snapshot-dir",
    "flex-volume-plugin-dir",
    "log-dir",
    "pod-manifest-path",
    "root-dir",
    "volume-plugin-dir",
    "wal-dir",
];

/// Flags of the kubelet whose value is a cgroup.
const CGROUPS: [&str; 2] = ["cgroup", "cgroups"];

impl Entry {
    /// For a flag or setting with this value, if that is a path.
    pub fn of(name: &str, value: &str) -> Option<Self> {
        let path = plain_path(value).filter(|_| !name.split('-').any(|word| CGROUPS.contains(&word)))?;
        if OUTPUTS.contains(&name) {
            let directory =
                path.rsplit_once('/').map(|(directory, _)| directory).filter(|_| name == "audit-log-path" && !path.starts_with("/dev/"));
            return directory.and_then(plain_path).map(Self::Directory);
        }
        Some(if DIRECTORIES.contains(&name) { Self::Directory(path) } else { Self::File(path) })
    }

    /// Each kubelet has its own serving certificate.
    pub fn of_kubelet(name: &str, value: &str) -> Option<Self> {
        if name.starts_with("tls-") { plain_path(value).map(Self::Own) } else { Self::of(name, value) }
    }

    /// The path that the plan may create.
    fn path(&self) -> Option<&str> {
        match self {
            Self::File(path) | Self::Optional(path) | Self::Directory(path) | Self::Mount { host: path, .. } => Some(path),
            Self::Own(_) => None,
        }
    }

    fn word(&self) -> String {
        match self {
            Self::File(path) => format!("file:{path}"),
            Self::Optional(path) => format!("optional:{path}"),
            Self::Own(path) => format!("own:{path}"),
            Self::Directory(path) => format!("directory:{path}"),
            Self::Mount { inside, host } => format!("mount:{inside}:{host}"),
        }
    }
}

/// Without a trailing slash. None for other text, and for a path with characters that have a meaning in a shell.
pub fn plain_path(text: &str) -> Option<String> {
    AbsolutePath::parse(text.trim_end_matches('/')).ok().map(|path| path.to_string())
}

impl Recipe {
    pub fn settings(&self) -> Settings {
        let words = |entries: &BTreeSet<Entry>| entries.iter().map(Entry::word).collect::<Vec<_>>().join(" ");
        vec![
            ("PLAN_RECIPE_CONTROL_PLANE", words(&self.control_plane)),
            ("PLAN_RECIPE_WORKER", words(&self.worker)),
            ("PLAN_RECIPE_GENERATED", self.generated.join(" ")),
        ]
    }

    /// `recipe` in the surroundings of a step.
    pub fn value(&self) -> Value {
        json!({ "control_plane": paths(&self.control_plane) })
    }

    /// For a machine that becomes a node, or a control plane. A control plane gets its files when it joins.
    pub fn prepare(&self, moment: &Moment<'_>, machine: &MachineName) -> Sheet {
        prepare(moment, machine, &paths(&self.worker))
    }
}

impl Configuration {
    pub(crate) fn settings(&self) -> Settings {
        let mut settings = self.named.settings();
        for ((_, words), directories) in settings.iter_mut().zip([&self.control_plane, &self.worker]) {
            let all = std::iter::once(words.clone()).chain(directories.iter().map(|(kind, path)| format!("{kind}:{path}")));
            *words = all.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        }
        settings.push(("PLAN_RECIPE_FACTS", self.facts.to_owned()));
        settings
    }

    /// `recipe` in the surroundings of a step.
    pub(crate) fn value(&self) -> Value {
        json!({ "control_plane": left_paths(&self.named.control_plane, &self.control_plane) })
    }

    pub(crate) fn prepare(&self, moment: &Moment<'_>, machine: &MachineName) -> Sheet {
        prepare_with_worker_files(moment, machine, &self.named.worker, &self.worker)
    }
}

/// `Configuration::prepare` without the rest of the configuration, which would be built again for each machine.
pub(crate) fn prepare_with_worker_files(
    moment: &Moment<'_>,
    machine: &MachineName,
    entries: &BTreeSet<Entry>,
    directories: &Directories,
) -> Sheet {
    prepare(moment, machine, &left_paths(entries, directories))
}

fn prepare(moment: &Moment<'_>, machine: &MachineName, paths_of_worker: &BTreeSet<&str>) -> Sheet {
    let is_server = moment.migration.becomes_control_plane(machine);
    let context = json!({
        "neighbor": neighbor(moment, machine), "role": super::models::role(is_server), "open_ports": open_ports(moment, machine),
        "recipe_paths": paths_of_worker, "copies_recipe": !is_server,
    });
    Sheet::new("machine/like-today", object(context))
}

/// Where copied files stay after a rollback.
fn left_paths<'a>(entries: &'a BTreeSet<Entry>, directories: &'a Directories) -> BTreeSet<&'a str> {
    let copied = directories.iter().filter(|(kind, _)| !["archived", "keys", "pod"].contains(kind)).map(|(_, path)| path.as_str());
    paths(entries).into_iter().chain(copied).collect()
}

fn paths(entries: &BTreeSet<Entry>) -> BTreeSet<&str> {
    entries.iter().filter_map(Entry::path).collect()
}

/// The node from which the network is tested: one of the same role, or else a control plane. In the first phase, the nodes that leave still run.
fn neighbor(moment: &Moment<'_>, machine: &MachineName) -> Value {
    let migration = moment.migration;
    let workers = migration.source.workers.iter().map(|role| &role.value).filter(|_| !migration.becomes_control_plane(machine));
    let stays = |name: &MachineName| migration.target.is_node(name) && !migration.rejoins(name);
    let runs = |name: &&MachineName| *name != machine && !migration.is_failed(name) && (moment.step.phase == Phase::Prepare || stays(name));
    let server = || moment.api().get("machine").cloned().unwrap_or_default();
    workers.take(SEARCHED).find(runs).map_or_else(server, |name| moment.machine(name))
}

fn open_ports(moment: &Moment<'_>, machine: &MachineName) -> BTreeSet<u16> {
    let (migration, etcd) = (moment.migration, &moment.migration.cluster.etcd);
    let ports = [
        (migration.becomes_control_plane(machine), migration.architecture().api_port),
        (migration.becomes_balancer(machine), migration.cluster.endpoint_port()),
        (migration.becomes_etcd_member(machine), etcd.client_port),
        (migration.becomes_etcd_member(machine), etcd.peer_port),
    ];
    ports.into_iter().filter_map(|(is_used, port)| is_used.then_some(port.get())).chain([KUBELET_PORT]).collect()
}
