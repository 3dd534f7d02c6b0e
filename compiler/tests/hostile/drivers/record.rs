//! Any bytes as the record of an earlier run.

use replank::page::Record;

pub fn run(bytes: &[u8]) {
    let Ok(record) = Record::read(bytes) else { return };
    let lines = bytes.split(|byte| *byte == b'\n').count();
    assert!((1..=lines / 2).contains(&record.steps.len()), "a step needs a line for its beginning and one for its end");
}
