//! SHA-256 as text.

use std::io::{self, Read};

use sha2::{Digest, Sha256};

/// The SHA-256 of `bytes` in lower-case hexadecimal digits.
pub fn sha256(bytes: &[u8]) -> String {
    hexadecimal(&Sha256::digest(bytes))
}

/// A digest of which the last bytes are not known yet.
#[derive(Default)]
pub struct Begun(Sha256);

impl Begun {
    #[deprecated(note = "use `default` and `add`")]
    pub fn with(bytes: &[u8]) -> Self {
        Self(Sha256::new_with_prefix(bytes))
    }

    pub fn add(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    pub fn end(self) -> String {
        hexadecimal(&self.0.finalize())
    }
}

/// The same of a text that people write. Their editors, and git on some systems, end its lines in another way, and begin it with a mark.
pub fn of_text(text: &str) -> String {
    sha256(text.trim_start_matches('\u{feff}').replace("\r\n", "\n").as_bytes())
}

/// The same of what a reader gives, piece by piece: a runbook of a fleet has fifty megabytes.
///
/// # Errors
/// Those of the reader.
pub fn sha256_of(reader: &mut impl Read) -> io::Result<String> {
    let mut hash = Sha256::new();
    let mut piece = vec![0; 1 << 16];
    loop {
        match reader.read(&mut piece)? {
            0 => return Ok(hexadecimal(&hash.finalize())),
            length => hash.update(piece.get(..length).unwrap_or(&piece)),
        }
    }
}

fn hexadecimal(digest: &[u8]) -> String {
    let mut text = String::with_capacity(64);
    text.extend(digest.iter().flat_map(|byte| [byte >> 4, byte & 15]).filter_map(|digit| char::from_digit(digit.into(), 16)));
    text
}
