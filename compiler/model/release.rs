//! The version of Kubernetes, of an installer or of an add-on.

use std::fmt;

use super::NameError;

/// `major.minor.patch`, as operators, images and Kubernetes count.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Release {
    pub major: u32,
    pub minor: u32,
    pub patch: u32,
}

impl Release {
    pub const fn new(major: u32, minor: u32, patch: u32) -> Self {
        Self { major, minor, patch }
    }

    /// Reads `v1.2.3` and `1.2.3`.
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let read = || {
            let mut numbers = text.strip_prefix('v').unwrap_or(text).split('.').map(decimal);
            let release = Self { major: numbers.next()??, minor: numbers.next()??, patch: numbers.next()?? };
            numbers.next().is_none().then_some(release)
        };
        read().ok_or_else(|| NameError("expected a release of three numbers, such as v1.32.8".into()))
    }
}

/// A number as releases write it: digits only, no leading zero.
fn decimal(text: &str) -> Option<u32> {
    let plain = text.bytes().all(|byte| byte.is_ascii_digit()) && (text == "0" || !text.starts_with('0'));
    if plain { text.parse().ok() } else { None }
}

impl fmt::Display for Release {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "v{}.{}.{}", self.major, self.minor, self.patch)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_is_read_with_and_without_its_letter() {
        assert_eq!(Release::parse("v0.12.2"), Ok(Release::new(0, 12, 2)));
        assert_eq!(Release::parse("1.31.6"), Ok(Release::new(1, 31, 6)));
        for bad in ["", "v1.2", "1.2.3.4", "v1.02.3", "v1.2.3-rc.1", "vv1.2.3"] {
            assert!(Release::parse(bad).is_err(), "{bad}");
        }
    }
}
