//! An operating system with its version, as far as plans depend on it.
//!
//! Does not know which machine runs it, nor where its packages are.

use std::fmt;

use super::NameError;

/// Families whose names, package formats and repositories are known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Family {
    AlmaLinux,
    Amazon,
    Centos,
    Debian,
    Fedora,
    Kylin,
    OpenEuler,
    OpenSuse,
    Oracle,
    Raspbian,
    Rhel,
    Rocky,
    Sles,
    Ubuntu,
}

impl Family {
    const ALL: &'static [Family] = &[
        Family::AlmaLinux,
        Family::Amazon,
        Family::Centos,
        Family::Debian,
        Family::Fedora,
        Family::Kylin,
        Family::OpenEuler,
        Family::OpenSuse,
        Family::Oracle,
        Family::Raspbian,
        Family::Rhel,
        Family::Rocky,
        Family::Sles,
        Family::Ubuntu,
    ];

    /// As the spec writes it.
    pub fn name(self) -> &'static str {
        match self {
            Family::AlmaLinux => "almalinux",
            Family::Amazon => "amazon",
            Family::Centos => "centos",
            Family::Debian => "debian",
            Family::Fedora => "fedora",
            Family::Kylin => "kylin",
            Family::OpenEuler => "openeuler",
            Family::OpenSuse => "opensuse",
            Family::Oracle => "oracle",
            Family::Raspbian => "raspbian",
            Family::Rhel => "rhel",
            Family::Rocky => "rocky",
            Family::Sles => "sles",
            Family::Ubuntu => "ubuntu",
        }
    }

    /// `ID` in `/etc/os-release`.
    pub fn os_release_id(self) -> &'static str {
        match self {
            Family::Amazon => "amzn",
            Family::OpenEuler => "openEuler",
            // Of Leap; Tumbleweed has no releases.
            Family::OpenSuse => "opensuse-leap",
            Family::Oracle => "ol",
            Family::AlmaLinux
            | Family::Centos
            | Family::Debian
            | Family::Fedora
            | Family::Kylin
            | Family::Raspbian
            | Family::Rhel
            | Family::Rocky
            | Family::Sles
            | Family::Ubuntu => self.name(),
        }
    }
}

/// In characters, as the schema says.
const LONGEST: usize = 40;

/// `ubuntu-22.04`: a family and a version.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct OperatingSystem {
    pub family: Family,
    version: String,
}

impl OperatingSystem {
    /// Checks and keeps the text; the error says what was expected.
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let known = || Family::ALL.iter().map(|family| family.name()).collect::<Vec<_>>().join(", ");
        let expected =
            || NameError(format!("expected an operating system with its version, such as ubuntu-22.04; supported are {}", known()));
        let (name, version) = text.split_once('-').ok_or_else(expected)?;
        let family = Family::ALL.iter().copied().find(|family| family.name() == name).ok_or_else(expected)?;
        let part = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit());
        if text.len() > LONGEST || !version.split(['.', '-']).all(part) {
            return Err(expected());
        }
        Ok(Self { family, version: version.to_owned() })
    }

    /// `22.04`, `7.9`, `v10-sp2`.
    pub fn version(&self) -> &str {
        &self.version
    }

    /// The first part of the version: `22`, `7`, `v10`.
    pub fn major(&self) -> &str {
        self.version.split(['.', '-']).next().unwrap_or_default()
    }

    /// As part of a step's name, where a dot would mean something: `ubuntu-22-04`.
    pub fn label(&self) -> String {
        self.to_string().replace('.', "-")
    }

    /// The name under which apt's repositories keep a release of Ubuntu, where packages are built for it.
    pub fn ubuntu_codename(&self) -> Option<&'static str> {
        match (self.family, self.version()) {
            (Family::Ubuntu, "20.04") => Some("focal"),
            (Family::Ubuntu, "22.04") => Some("jammy"),
            (Family::Ubuntu, "24.04") => Some("noble"),
            (_, _) => None,
        }
    }

    /// Whether kubean builds packages for machines without internet (kubean v0.12 to v0.37, `.github/workflows/os-pkgs-matrix.json`).
    pub fn has_kubean_packages(&self) -> bool {
        match self.family {
            Family::OpenEuler => self.version().split('-').next() == Some("22.03"),
            Family::Oracle | Family::Rocky => matches!(self.major(), "8" | "9"),
            Family::Rhel => matches!(self.major(), "7" | "8" | "9" | "10"),
            Family::AlmaLinux
            | Family::Amazon
            | Family::Centos
            | Family::Debian
            | Family::Fedora
            | Family::Kylin
            | Family::OpenSuse
            | Family::Raspbian
            | Family::Sles
            | Family::Ubuntu => self.has_kubean_folder(),
        }
    }

    /// Whether it is known where packages of this system lie that a team has built with kubean's scripts.
    pub fn has_kubean_folder(&self) -> bool {
        match self.family {
            Family::Centos => self.major() == "7",
            Family::AlmaLinux | Family::Amazon | Family::Debian | Family::Fedora | Family::OpenSuse | Family::Raspbian | Family::Sles => {
                false
            }
            Family::Kylin => matches!(self.version(), "v10-sp2" | "v10-sp3" | "v11" | "v11-2503"),
            Family::OpenEuler | Family::Oracle | Family::Rhel | Family::Rocky => true,
            Family::Ubuntu => self.ubuntu_codename().is_some(),
        }
    }

    /// The release of Red Hat's Enterprise Linux that this is, or that it is made from.
    pub fn enterprise_linux(&self) -> Option<u32> {
        let is_relative = matches!(self.family, Family::AlmaLinux | Family::Centos | Family::Oracle | Family::Rhel | Family::Rocky);
        if is_relative { self.major().parse().ok() } else { None }
    }
}

impl fmt::Display for OperatingSystem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}-{}", self.family.name(), self.version)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_operating_system_reads_back_as_it_was_written() {
        for text in ["ubuntu-22.04", "centos-7.9", "kylin-v10-sp2", "rocky-8", "openeuler-22.03", "sles-15.6", "amazon-2023"] {
            assert_eq!(OperatingSystem::parse(text).map(|os| os.to_string()), Ok(text.to_owned()));
        }
        for bad in ["ubuntu", "ubuntu-", "solaris-11", "ubuntu-22..04", "ubuntu-22.04 ", "Ubuntu-22.04", "ubuntu-2$"] {
            assert!(OperatingSystem::parse(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn relatives_of_red_hat_are_known_by_their_release() {
        let release = |text: &str| OperatingSystem::parse(text).unwrap().enterprise_linux();
        assert_eq!(["centos-7.9", "rhel-7.6", "oracle-7", "almalinux-8", "rhel-10.1"].map(release), [7, 7, 7, 8, 10].map(Some));
        assert_eq!(["ubuntu-22.04", "openeuler-22.03", "kylin-v10-sp2"].map(release), [None; 3]);
    }

    #[test]
    fn kubean_packs_some_releases_of_a_family_only() {
        let packs = |text: &str| OperatingSystem::parse(text).unwrap().has_kubean_packages();
        assert!(["oracle-9.4", "rocky-8.10", "rhel-7.9", "rhel-10", "openeuler-22.03-lts", "ubuntu-24.04"].into_iter().all(packs));
        assert!(!["oracle-7.9", "rocky-10", "openeuler-24.03", "rhel-6", "centos-8", "debian-12"].into_iter().any(packs));
    }
}
