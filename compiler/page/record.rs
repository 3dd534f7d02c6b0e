//! How long the steps of an earlier run took, from the record that `run.sh` keeps: its `log`, or its `steps-<plan>`.
//!
//! A step counts from its last beginning to its end, so failed attempts and pauses between steps do not count. `templates/page/record.js`
//! reads the same files for the progress of a run.

use std::collections::BTreeMap;
use std::fmt;

/// How `run.sh` ends its lines on the workstation of `replank rehearse --hold`.
const REHEARSED: &str = " in a rehearsal";

#[derive(Debug, PartialEq, Eq)]
pub struct Record {
    /// The id and the seconds of each step that was begun and done.
    pub steps: Vec<(String, u64)>,
}

#[derive(Debug, PartialEq, Eq)]
pub enum RecordError {
    Rehearsal,
    NoStep,
    /// With the number of the line.
    Time(usize),
}

impl fmt::Display for RecordError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rehearsal => write!(formatter, "it is of a rehearsal, whose stand-ins take other times than real machines"),
            Self::NoStep => write!(formatter, "no step was begun and done in it; expected what `bash run.sh log` prints"),
            Self::Time(line) => write!(formatter, "line {line}: expected a time such as 2027-01-09T22:00:00Z"),
        }
    }
}

impl Record {
    /// # Errors
    /// Where the file is not the record of a real run.
    pub fn read(bytes: &[u8]) -> Result<Self, RecordError> {
        let text = decoded(bytes);
        if text.trim_start().starts_with('{') && text.contains("\"brokenOff\"") {
            return Err(RecordError::Rehearsal);
        }
        let (mut begun, mut steps) = (BTreeMap::new(), Vec::new());
        for (line, number) in text.lines().zip(1..) {
            let Some((what, id, time)) = event(line) else { continue };
            if line.trim_end().ends_with(REHEARSED) {
                return Err(RecordError::Rehearsal);
            }
            let time = humantime::parse_rfc3339(time).map_err(|_| RecordError::Time(number))?;
            match (what, begun.remove(id)) {
                ("begun", _) => drop(begun.insert(id, time)),
                // Nothing is known of a step during which the clock was set back.
                ("done", Some(since)) => steps.extend(time.duration_since(since).ok().map(|took| (id.to_owned(), took.as_secs()))),
                _ => {}
            }
        }
        if steps.is_empty() { Err(RecordError::NoStep) } else { Ok(Self { steps }) }
    }
}

/// What, id and time of `done ID TIME by WHO` or `TIME ID: done, by WHO`. What commands printed is indented.
fn event(line: &str) -> Option<(&str, &str, &str)> {
    let mut words = line.split_whitespace().filter(|_| !line.starts_with(char::is_whitespace));
    let (first, second, third) = (words.next()?, words.next()?, words.next()?);
    let event = match second.strip_suffix(':') {
        Some(id) => (third.strip_suffix(',')?, id, first),
        None => (first, second, third),
    };
    (["begun", "done", "undone"].contains(&event.0) && event.1.contains('/')).then_some(event)
}

/// Windows PowerShell saves what ssh prints as UTF-16. What commands printed may be in any encoding, and is not read.
fn decoded(bytes: &[u8]) -> String {
    let wide =
        |rest: &[u8], unit: fn([u8; 2]) -> u16| String::from_utf16_lossy(&rest.as_chunks().0.iter().copied().map(unit).collect::<Vec<_>>());
    match bytes {
        [0xff, 0xfe, rest @ ..] => wide(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => wide(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => String::from_utf8_lossy(rest).into_owned(),
    }
}
