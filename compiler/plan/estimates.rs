//! Finds estimates whose key names nothing: their steps would get the default without a word.
//!
//! Only warns, because the spec of `replank continue` keeps the estimates of steps that are done.

use std::collections::BTreeSet;

use super::hooks::{MOST_SUGGESTIONS, advised};
use crate::diag::{Code, Diagnostic, Findings};
use crate::ir::{Phase, Plan};
use crate::model::{Migration, Schedule};

pub fn unused_estimates(migration: &Migration, plan: &Plan) -> Findings {
    let (estimates, mut findings) = (&migration.schedule.estimates, Findings::default());
    let ids = Phase::ALL.iter().map(|phase| phase.folder()).chain(plan.steps.iter().map(|step| step.id.as_str()));
    let used: BTreeSet<&str> = ids.flat_map(Schedule::keys_of).filter(|key| estimates.contains_key(*key)).collect();
    for (key, estimate) in estimates.iter().filter(|(key, _)| !used.contains(key.as_str())) {
        let label = format!("expected `default`, a phase such as `grow-etcd`, or a step of this plan, found `{key}`");
        let finding = Diagnostic::at(Code::P102, &estimate.place, label);
        findings.push(if findings.len() < MOST_SUGGESTIONS { advised(finding, plan, key) } else { finding });
    }
    findings
}
