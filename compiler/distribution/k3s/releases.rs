//! What came with which release of k3s, as far as plans and their checks depend on it.
//!
//! k3s brings a change to all its lines in the same month, to each with a patch release of its own. Releases are those of its release notes
//! (docs.k3s.io/release-notes) where nothing else is said. Does not know what follows from a change.

use std::fmt;

use super::model::K3sVersion;

/// The first release with a change, line by line, as minor and patch: older lines never had it, and newer ones have it from their beginning.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Since(pub &'static [(u32, u32)]);

/// k3s reads `config.yaml.d` (docs.k3s.io/installation/configuration, "Multiple Config Files").
pub const READS_DROP_INS: Since = Since(&[(21, 0)]);

/// Servers take a token in each of its two forms for the same one (pull request 3422).
pub const TOKENS_HAVE_TWO_FORMS: Since = Since(&[(19, 13), (20, 9), (21, 3)]);

/// Servers pass over keys of their configuration that they do not know; agents still refuse to start (pull request 4464, issue 6565).
pub const SERVERS_PASS_OVER_KEYS: Since = Since(&[(21, 7), (22, 4)]);

/// The embedded etcd is 3.5.1 or later. Commit c08d39499 was merged on 2022-01-14; these are the first releases after that day.
pub const ETCD_KEEPS_MEMBERS_REMOVED: Since = Since(&[(22, 6), (23, 2)]);

/// The etcd inside is 3.5.3 or later (issues 5449 and 5450).
pub const ETCD_IS_SOUND: Since = Since(&[(22, 9), (23, 6)]);

/// `k3s etcd-snapshot` asks a server, where it did the work itself; and agents look whether servers answer.
pub const SERVERS_ARE_ASKED: Since = Since(&[(27, 13), (28, 9), (29, 4), (30, 0)]);

/// `k3s etcd-snapshot` has a flag of its own for the server that it asks, and takes none from the configuration (pull request 10514); and agents
/// hang no more when a server leaves their list (issue 10506).
pub const SERVERS_ARE_ASKED_WELL: Since = Since(&[(27, 16), (28, 12), (29, 7), (30, 3)]);

/// A server that is started with `cluster-init` copies its SQLite into etcd. Earlier ones start an empty cluster (issue 3982).
pub const CONVERTS_SQLITE: Since = Since(&[(22, 2)]);

/// That copy fails in the releases of May 2025 (issue 12478), and works again in those of June (issues 12493 to 12496).
pub const CONVERSION_FAILS: Since = Since(&[(30, 13), (31, 9), (32, 5), (33, 1)]);
pub const CONVERSION_WORKS_AGAIN: Since = Since(&[(30, 14), (31, 10), (32, 6), (33, 2)]);

/// `k3s token create` (docs.k3s.io/cli/token, "Bootstrap").
pub(crate) const CREATES_TOKENS: Since = Since(&[(24, 11), (25, 7), (26, 2)]);

/// Servers do not get the label `node-role.kubernetes.io/master` (pull request 12395, merged after v1.33.1).
pub(crate) const HAS_NO_MASTER_LABEL: Since = Since(&[(34, 0)]);

/// The flags of these releases have not been read: the lists of keys end with v1.36.
pub(crate) const HAS_UNKNOWN_KEYS: Since = Since(&[(37, 0)]);

impl K3sVersion {
    /// Whether this release has a change.
    pub fn has(&self, change: Since) -> bool {
        let own_line = change.0.iter().find(|(minor, _)| *minor == self.minor);
        let is_newer = change.0.last().is_some_and(|(minor, _)| self.minor > *minor);
        self.major > 1 || own_line.map_or(is_newer, |(_, patch)| self.patch >= *patch)
    }
}

impl fmt::Display for Since {
    /// `v1.27.16, v1.28.12`, to be followed by "or later".
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let releases: Vec<String> = self.0.iter().map(|(minor, patch)| format!("v1.{minor}.{patch}")).collect();
        formatter.write_str(&releases.join(", "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_is_in_every_release_after_the_first_one_of_its_line() {
        let has = |text: &str| K3sVersion::parse(text).is_ok_and(|version| version.has(SERVERS_ARE_ASKED));
        for with in ["v1.27.13+k3s1", "v1.28.15+k3s1", "v1.30.0+k3s1", "v1.31.0+k3s1", "v2.0.0+k3s1"] {
            assert!(has(with), "{with}");
        }
        for without in ["v1.26.15+k3s1", "v1.27.12+k3s2", "v1.28.8+k3s1", "v1.29.3+k3s1"] {
            assert!(!has(without), "{without}");
        }
        assert_eq!(ETCD_IS_SOUND.to_string(), "v1.22.9, v1.23.6");
    }
}
