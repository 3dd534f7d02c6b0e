//! The reference to a container image.

use super::NameError;

/// A repository of plain characters, with an optional tag or digest.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Image(String);

impl Image {
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let (named, digest) = text.split_once('@').map_or((text, None), |(named, digest)| (named, Some(digest)));
        let tagged = named.rsplit_once(':').is_some_and(|(name, tag)| is_repository(name) && is_tag(tag));
        if text.len() <= 512 && (is_repository(named) || tagged) && digest.is_none_or(is_digest) {
            return Ok(Self(text.to_owned()));
        }
        Err(NameError("expected a container image, such as ghcr.io/kubean-io/spray-job:v0.12.2".into()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The tag; none for a reference by digest alone, or without either.
    pub fn tag(&self) -> Option<&str> {
        let name = self.0.split_once('@').map_or(self.0.as_str(), |(name, _)| name);
        let last = name.rsplit_once('/').map_or(name, |(_, last)| last);
        last.split_once(':').map(|(_, tag)| tag)
    }

    /// Whether the same bytes are meant tomorrow: by digest, or by a tag that names a release.
    pub fn is_pinned(&self) -> bool {
        self.0.contains("@sha256:") || self.tag().is_some_and(|tag| tag != "latest")
    }
}

/// A registry with its port, and a path.
fn is_repository(text: &str) -> bool {
    plain(text, |byte| byte.is_ascii_lowercase() || byte.is_ascii_digit(), b".:/_-")
}

/// The operator refuses an image whose last character is no letter or digit (kubean v0.37, clusterops controller).
fn is_tag(text: &str) -> bool {
    plain(text, |byte| byte.is_ascii_alphanumeric(), b"._-")
}

/// Good at both ends; good or one of `between` inside.
fn plain(text: &str, good: impl Fn(u8) -> bool, between: &[u8]) -> bool {
    let ends = |byte: Option<u8>| byte.is_some_and(&good);
    ends(text.bytes().next()) && ends(text.bytes().last()) && text.bytes().all(|byte| good(byte) || between.contains(&byte))
}

fn is_digest(text: &str) -> bool {
    let hexadecimal = |byte: u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte);
    text.strip_prefix("sha256:").is_some_and(|digits| digits.len() == 64 && digits.bytes().all(hexadecimal))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_tag_that_names_a_release_or_a_digest_pins_an_image() {
        let pinned = |text: &str| Image::parse(text).is_ok_and(|image| image.is_pinned());
        assert!(pinned("ghcr.io/kubean-io/spray-job:v0.12.2"));
        assert!(pinned(&format!("10.6.0.5:5000/kubean-io/spray-job@sha256:{}", "0".repeat(64))));
        assert!(!pinned("ghcr.io/kubean-io/spray-job:latest") && !pinned("10.6.0.5:5000/kubean-io/spray-job"));
        assert!(Image::parse("a b").is_err() && Image::parse("-a").is_err() && Image::parse("a$(id)").is_err());
    }
}
