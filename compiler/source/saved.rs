//! Files as people save them: in UTF-16 or UTF-32, or copied with a prompt or a code fence.

/// Where bytes are not text.
#[derive(Debug, PartialEq, Eq)]
pub struct NotText {
    /// The encoding that the bytes were read in.
    pub encoding: &'static str,
    pub line: usize,
    /// From 1.
    pub byte: usize,
}

/// The width of a code unit, and whether its first byte is the most significant. A file begins with a byte order mark or with an ASCII
/// character (YAML 1.2, section 5.2).
fn wide_encoding(bytes: &[u8]) -> Option<(usize, bool)> {
    match bytes {
        [0, 0, 0xfe, 0xff, ..] | [0, 0, 0, 9..=126, ..] => Some((4, true)),
        [0xff, 0xfe, 0, 0, ..] | [9..=126, 0, 0, 0, ..] => Some((4, false)),
        [0xfe, 0xff, ..] | [0, 9..=126, 0, 1..=255, ..] => Some((2, true)),
        [0xff, 0xfe, ..] | [9..=126, 0, 1..=255, 0, ..] => Some((2, false)),
        _ => None,
    }
}

/// Each character, or None for an invalid code unit. A byte order mark is dropped.
fn wide_characters(bytes: &[u8], width: usize, is_big_endian: bool) -> Vec<Option<char>> {
    let value = |unit: &[u8]| {
        let shifted = |value: u32, byte: &u8| value << 8 | u32::from(*byte);
        if is_big_endian { unit.iter().fold(0, shifted) } else { unit.iter().rev().fold(0, shifted) }
    };
    let units = bytes.chunks_exact(width).map(value).skip_while(|unit| *unit == 0xfeff);
    let incomplete = (!bytes.len().is_multiple_of(width)).then_some(None);
    if width == 4 {
        return units.map(char::from_u32).chain(incomplete).collect();
    }
    char::decode_utf16(units.filter_map(|unit| u16::try_from(unit).ok())).map(Result::ok).chain(incomplete).collect()
}

/// # Errors
/// At the first byte that is invalid in the encoding of the file.
pub fn decode(bytes: Vec<u8>) -> Result<String, NotText> {
    let Some((width, is_big_endian)) = wide_encoding(&bytes) else {
        return String::from_utf8(bytes).map_err(|error| {
            let valid = error.utf8_error().valid_up_to();
            NotText {
                encoding: "UTF-8",
                line: error.as_bytes().iter().take(valid).filter(|byte| **byte == b'\n').count() + 1,
                byte: valid + 1,
            }
        });
    };
    let characters = wide_characters(&bytes, width, is_big_endian);
    let text: String = characters.iter().map_while(|character| *character).collect();
    let valid = text.chars().count();
    if valid == characters.len() {
        return Ok(text);
    }
    Err(NotText { encoding: if width == 2 { "UTF-16" } else { "UTF-32" }, line: text.matches('\n').count() + 1, byte: valid * width + 1 })
}

/// Invalid bytes become U+FFFD: a comment in another encoding does no harm.
pub fn decode_lossy(bytes: Vec<u8>) -> String {
    match wide_encoding(&bytes) {
        Some((width, is_big_endian)) => {
            wide_characters(&bytes, width, is_big_endian).into_iter().map(|next| next.unwrap_or('\u{fffd}')).collect()
        }
        None => String::from_utf8(bytes).unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into_owned()),
    }
}

pub fn is_code_fence(line: &str) -> bool {
    line.starts_with("```") || line.starts_with("~~~")
}

/// `$ cat …`, `root@control-1:~# …`, `[ops@control-1 ~]$ …`, `PS C:\> …` and the like.
pub fn is_prompt(line: &str) -> bool {
    let first = line.split(' ').next().unwrap_or_default();
    let ends_prompt = line.split(' ').take(3).any(|word| word.ends_with(['$', '#', '%', '>']));
    let names_login = first.contains('@') && !first.contains(['=', '"']) && !first.ends_with(':') && !first.starts_with('#');
    ["$", "%", "❯", "➜", "λ"].contains(&first)
        || ends_prompt && (names_login || first == "PS" || first.starts_with("C:\\") || first.starts_with("bash-"))
}
