//! What only a cluster has whose servers ocboot installs: its release, its stack, the database, the networks.
//!
//! The values are those of ocboot master-v3.11 to master-v4.0.

use std::fmt;

use indexmap::IndexMap;

use super::model::K3sVersion;
use crate::model::{AbsolutePath, Cidr, HostName, InterfaceName, MachineName, NameError, PlainWord, Port, Release, SecretReference};
use crate::source::{Located, Place};

/// ocboot, and what it must be told so that it changes nothing of what runs.
#[derive(Debug, Clone)]
pub struct Ocboot {
    pub release: Located<OcbootRelease>,
    pub directory: AbsolutePath,
    pub runner: Runner,
    pub stack: Stack,
    pub onecloud_version: Located<Release>,
    pub image_repository: ImageRepository,
    pub database: Database,
    pub enable_minio: bool,
    pub as_controller: bool,
    pub as_host: bool,
    /// The interface under `br0`, by machine.
    pub host_networks: IndexMap<MachineName, InterfaceName>,
    pub pods: Located<Cidr>,
    pub services: Located<Cidr>,
    pub domain: HostName,
    pub region: PlainWord,
    pub zone: PlainWord,
    pub place: Place,
}

/// Where ocboot runs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Runner {
    Workstation,
    Machine(Located<MachineName>),
}

/// A database that is no part of the cluster. ocboot is told of it, and never installs one.
#[derive(Debug, Clone)]
pub struct Database {
    pub host: Located<HostName>,
    pub port: Port,
    pub user: PlainWord,
    pub password: SecretReference,
}

/// What ocboot installs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stack {
    Full,
    Cmp,
    Virt,
    LightVirt,
    Ai,
}

impl Stack {
    /// The word that `run.py` takes.
    pub fn word(self) -> &'static str {
        match self {
            Stack::Full => "full",
            Stack::Cmp => "cmp",
            Stack::Virt => "virt",
            Stack::LightVirt => "light-virt",
            Stack::Ai => "ai",
        }
    }

    /// The same in its configuration. Where they differ, `run.py` rewrites the file and makes hosts of its machines.
    pub fn product_version(self) -> &'static str {
        match self {
            Stack::Full => "FullStack",
            Stack::Cmp => "CMP",
            Stack::Virt => "Edge",
            Stack::LightVirt => "LightEdge",
            Stack::Ai => "AI",
        }
    }

    /// Whether its hosts run containers, as ocboot must be told of those that do (`generate-ha-config.py`, master-v4.0.3-4).
    pub fn runs_containers(self) -> Option<bool> {
        (self == Stack::Ai).then_some(true)
    }

    /// Whether its servers can run virtual machines.
    pub fn has_hosts(self) -> bool {
        match self {
            Stack::Cmp => false,
            Stack::Full | Stack::Virt | Stack::LightVirt | Stack::Ai => true,
        }
    }
}

/// A release of ocboot, as its tag is called.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OcbootRelease {
    pub release: Release,
    pub build: Build,
}

/// Which of the tags of one release.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Build {
    /// `master-v4.0.3-4`.
    Master(u32),
    /// `v4.0.4-20260805.0`: a day, and a number on that day.
    Day(u32, u32),
    /// `v4.0.3`, the last of them.
    Last,
}

impl OcbootRelease {
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let read = || {
            let (release, build) = if let Some(master) = text.strip_prefix("master-") {
                let (release, build) = master.rsplit_once('-')?;
                (release, Build::Master(build.parse().ok()?))
            } else if let Some((release, build)) = text.split_once('-') {
                let (day, number) = build.split_once('.')?;
                (release, Build::Day(day.parse().ok()?, number.parse().ok()?))
            } else {
                (text, Build::Last)
            };
            let read = Self { release: Release::parse(release).ok()?, build };
            // What reads back otherwise was written in another way.
            (read.to_string() == text).then_some(read)
        };
        read().ok_or_else(|| NameError("expected the tag of a release of ocboot, such as master-v4.0.3-4 or v4.0.4-20260805.0".into()))
    }

    /// The k3s that it installs, where that is known: the tags of v3.11 that begin with `master-` (the others install no k3s) and all of
    /// v4.0 have the same (`lib/k3s.py`).
    pub fn k3s(self) -> Option<K3sVersion> {
        let known = match (self.release.major, self.release.minor) {
            (3, 11) => matches!(self.build, Build::Master(_)),
            (4, 0) => true,
            _ => false,
        };
        known.then_some(K3sVersion { major: 1, minor: 28, patch: 5, build: 1 })
    }

    /// Whether its `run.py` takes the word of a stack: `light-virt` since master-v3.11.9-2, `ai` since master-v4.0.2-0 and v4.0.2-20260320.0.
    pub fn knows(self, stack: Stack) -> bool {
        let since = |first: Release, master: u32, first_day: u32| {
            let is_late = match self.build {
                Build::Master(build) => build >= master,
                Build::Day(day, _) => day >= first_day,
                Build::Last => true,
            };
            self.release > first || (self.release == first && is_late)
        };
        match stack {
            Stack::Full | Stack::Cmp | Stack::Virt => true,
            Stack::LightVirt => since(Release::new(3, 11, 9), 2, 0),
            Stack::Ai => since(Release::new(4, 0, 2), 0, 20_260_320),
        }
    }
}

impl fmt::Display for OcbootRelease {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.build {
            Build::Master(build) => write!(formatter, "master-{}-{build}", self.release),
            Build::Day(day, number) => write!(formatter, "{}-{day:08}.{number}", self.release),
            Build::Last => write!(formatter, "{}", self.release),
        }
    }
}

/// A registry with a path in it, without a tag.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct ImageRepository(String);

impl ImageRepository {
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let word = |text: &str| {
            let good = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
            !text.is_empty() && text.split(['.', '_', '-']).all(|part| !part.is_empty() && part.bytes().all(good))
        };
        let (host, path) = text.split_once('/').map_or((text, None), |(host, path)| (host, Some(path)));
        let (name, port) = host.split_once(':').map_or((host, None), |(name, port)| (name, Some(port)));
        let is_port = |port: &str| (1..=5).contains(&port.len()) && port.bytes().all(|byte| byte.is_ascii_digit());
        let good = word(name) && port.is_none_or(is_port) && path.is_none_or(|path| path.split('/').all(word)) && text.len() <= 256;
        if good {
            return Ok(Self(text.to_owned()));
        }
        Err(NameError("expected a registry with a path, such as registry.cn-beijing.aliyuncs.com/yunionio".into()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_reads_back_and_says_which_k3s_it_installs() {
        let k3s = |text: &str| OcbootRelease::parse(text).map(|release| release.k3s().map(|version| version.to_string())).ok();
        for text in ["master-v3.11.10-0", "master-v4.0.3-4", "v4.0.4-20260805.0", "v4.0.3"] {
            assert_eq!(OcbootRelease::parse(text).unwrap().to_string(), text);
            assert_eq!(k3s(text), Some(Some("v1.28.5+k3s1".into())));
        }
        for other in ["master-v5.0.0-0", "v3.11.10"] {
            assert_eq!(k3s(other), Some(None), "{other}");
        }
        let master = ["master-4.0.3-0", "master-v4.0.3", "master-v4.0.3-00", "master-v4.0.3-", "master-v4.0.3-1-2", "master-v4.0.3-+1"];
        let others = ["4.0.3", "v4.0.3-4", "v4.0.3-rc.8", "v4.0.4-2026085.0", "v4.0.4-20260805", "v4.0.4-20260805.00"];
        for bad in others.into_iter().chain(master) {
            assert_eq!(k3s(bad), None, "{bad}");
        }
    }

    /// `choices` of the tags' own `run.py`.
    #[test]
    fn a_stack_is_known_from_its_first_release_on() {
        for (stack, without, with) in [
            (Stack::LightVirt, ["master-v3.11.8-3", "master-v3.11.9-1"], ["master-v3.11.9-2", "v4.0.0-20250530.0"]),
            (Stack::Ai, ["master-v3.11.13-0", "v4.0.2-20260313.0"], ["master-v4.0.2-0", "v4.0.2-20260320.0"]),
            (Stack::Ai, ["v4.0.1-20251030.0", "master-v3.11.12-6"], ["v4.0.2", "v4.0.3-20260503.0"]),
        ] {
            let knows = |text: &str| OcbootRelease::parse(text).unwrap().knows(stack);
            assert_eq!((without.map(knows), with.map(knows)), ([false; 2], [true; 2]), "{stack:?}");
        }
    }

    /// ocboot v4.0.3, `run.py`.
    #[test]
    fn every_stack_has_a_word_and_a_product() {
        let stacks = [Stack::Full, Stack::Cmp, Stack::Virt, Stack::LightVirt, Stack::Ai];
        let named = stacks.map(|stack| format!("{}={}", stack.word(), stack.product_version()));
        assert_eq!(named.join(" "), "full=FullStack cmp=CMP virt=Edge light-virt=LightEdge ai=AI");
    }
}
