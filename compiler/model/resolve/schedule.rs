//! The change window and the estimates, with their durations in seconds.

use super::context::{Context, escape};
use crate::model::{ChangeWindow, Schedule, Seconds};
use crate::source::Located;

pub fn resolve(context: &mut Context<'_>) -> Schedule {
    let Some(written) = &context.document.migration.spec.schedule else { return Schedule::default() };
    let change_window = written.change_window.as_ref().and_then(|window| {
        let begins = window.begins.as_ref().map(|text| context.line("/spec/schedule/changeWindow/begins", &text.0));
        Some(ChangeWindow { begins, duration: context.parse("/spec/schedule/changeWindow/duration", &window.duration.0, Seconds::parse)? })
    });
    let estimates = written.estimates.iter().filter_map(|(key, duration)| {
        let pointer = format!("/spec/schedule/estimates/{}", escape(&key.0));
        Some((key.0.clone(), Located::new(context.parse(&pointer, &duration.0, Seconds::parse)?, context.key(&pointer))))
    });
    Schedule { change_window, estimates: estimates.collect() }
}
