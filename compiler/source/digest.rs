//! SHA-256 as text.

use std::fmt::Write;
use std::io::{self, Read};

use sha2::{Digest, Sha256};

/// The SHA-256 of `bytes` in lower-case hexadecimal digits.
pub fn sha256(bytes: &[u8]) -> String {
    hexadecimal(&Sha256::digest(bytes))
}

/// A digest of which the last bytes are not known yet.
pub struct Begun(Sha256);

impl Begun {
    pub fn with(bytes: &[u8]) -> Self {
        Self(Sha256::new_with_prefix(bytes))
    }

    pub fn end(self, rest: &[u8]) -> String {
        hexadecimal(&self.0.chain_update(rest).finalize())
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
    digest.iter().fold(String::with_capacity(64), |mut text, byte| {
        // Writing into a `String` cannot fail.
        let _ = write!(text, "{byte:02x}");
        text
    })
}
