//! How long a migration takes: by the spec, by earlier runs, or by the test clusters.

use proptest::prelude::*;
use replank::page::{Record, RecordError};

use super::browser::Browser;
use super::{FLAGSHIP, html, plan, spec};

/// Two workers of another cluster: 10 and 20 minutes, the second in its second attempt, past midnight of a new year.
pub const STAGING: &str = "\
2026-12-31T22:00:00Z 60-add-workers/a: begun, by op on desk
    2026-12-31T22:00:01Z 60-add-workers/a: done, by a command that printed this
2026-12-31T22:10:00Z 60-add-workers/a: done, by op on desk
2026-12-31T22:10:00Z 60-add-workers/hook.slow: begun, by op on desk
2026-12-31T23:10:00Z 60-add-workers/hook.slow: done, by op on desk
2026-12-31T23:20:00Z 60-add-workers/b: begun, by op on desk
2026-12-31T23:50:00Z 60-add-workers/b: begun, by op on desk
2027-01-01T00:10:00Z 60-add-workers/b: done, by op on desk
";

pub fn as_windows_saves(text: &str) -> [Vec<u8>; 2] {
    let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    [text.encode_utf16().flat_map(u16::to_le_bytes).collect(), text.into_bytes()]
}

#[test]
fn the_page_adds_up_what_is_known_and_holds_it_against_the_window() {
    let staging = [Record::read(STAGING.as_bytes()).unwrap()];
    let estimates = "estimates: {default: 1m, add-workers: 5m, 60-add-workers/phy-6: 1h30m}";
    let mut browser = Browser::start();
    for (estimates, earlier_runs, said) in [
        ("", &[][..], &["more than ", " not counted", "as on small k3s test clusters", "Change window: 2 h"][..]),
        ("", &staging, &["more than ", "steps: 3 measured, ", "as on small k3s test clusters"]),
        (estimates, &[], &["2 h 22 min", "45 estimated", "It does not fit. Time is up in step 24"]),
        (estimates, &staging, &["1 h 27 min", "3 measured, 42 estimated", "rollback: 33 min"]),
    ] {
        let text = format!("{}  schedule:\n    changeWindow: {{duration: 2h}}\n    {estimates}\n", spec(FLAGSHIP));
        browser.open("plan.html", &html(&plan(&text), earlier_runs));
        browser.says("#duration", said);
        assert!(!estimates.is_empty() || !browser.text("#duration").contains("Left"), "nothing is promised while steps are unknown");
    }
}

#[test]
fn a_record_is_read_however_it_was_saved_and_never_that_of_a_rehearsal() {
    as_windows_saves(STAGING).iter().for_each(|bytes| assert_eq!(Record::read(bytes), Record::read(STAGING.as_bytes())));
    assert_eq!(Record::read(STAGING.replace("desk", "desk in a rehearsal").as_bytes()), Err(RecordError::Rehearsal));
    assert_eq!(Record::read(STAGING.replace("T22:10", "T25:10").as_bytes()), Err(RecordError::Time(3)));
    assert_eq!(Record::read(spec(FLAGSHIP).as_bytes()), Err(RecordError::NoStep));
}

proptest! {
    #![proptest_config(crate::properties::cases(500))]

    #[test]
    fn a_damaged_record_has_no_more_steps_than_the_whole_one(at in 0..STAGING.len(), bytes in any::<[u8; 3]>()) {
        let mut damaged = STAGING.as_bytes().to_vec();
        damaged.splice(at..=at, bytes);
        prop_assert!(Record::read(&damaged).map_or(0, |record| record.steps.len()) <= 3);
    }
}
