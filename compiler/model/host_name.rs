//! A DNS name or an IPv4 address.

use super::NameError;

/// A host's name, or its IPv4 address.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
pub struct HostName(String);

impl HostName {
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let good = |byte: u8| byte.is_ascii_alphanumeric();
        let part = |part: &str| {
            let ends = part.bytes().next().is_some_and(good) && part.bytes().last().is_some_and(good);
            ends && part.bytes().all(|byte| good(byte) || byte == b'-')
        };
        if text.split('.').all(part) && text.len() <= 253 {
            return Ok(Self(text.to_owned()));
        }
        Err(NameError("expected a host's name or its IPv4 address: words of letters, digits and `-`, with `.` between them".into()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_has_a_name_without_an_empty_part() {
        for good in ["cluster.local", "db-1.example.org", "192.168.0.252", "a"] {
            assert!(HostName::parse(good).is_ok(), "{good}");
        }
        for bad in ["a..b", ".local", "local.", "a.-b", "a-.b", ""] {
            assert!(HostName::parse(bad).is_err(), "{bad}");
        }
    }
}
