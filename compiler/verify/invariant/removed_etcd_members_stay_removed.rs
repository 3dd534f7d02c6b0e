//! A member that is removed from etcd stays removed.
//!
//! etcd 3.5.0 can read an outdated list of members when it restarts (etcd issue 13196, fixed in 3.5.1). The risk belongs to the release and
//! not to one step, so it is reported once: at the backup that comes before the first change of members.

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, HostAction, MachineRole, NodeAction, Step};
use crate::model::Migration;
use crate::verify::scene::{Report, Whole};

pub fn check(whole: &Whole<'_>, report: &mut Report) {
    let steps = &whole.plan.steps;
    if !whole.migration.architecture().etcd_revives_members() || !steps.iter().any(|step| changes_members(step, whole.migration)) {
        return;
    }
    let Some((index, step)) = steps.iter().enumerate().find(|(_, step)| matches!(step.action, Action::Host(HostAction::BackUpEtcd { .. })))
    else {
        return;
    };
    let finding =
        Diagnostic::new(Code::V212, step.because.span, "expected etcd 3.5.1 or later before members change; this release contains 3.5.0")
            .chinese("变更成员之前 etcd 须为 3.5.1 或更新版本；该版本内置的是 3.5.0")
            .why("When it restarts, etcd 3.5.0 can bring removed members back. They count for quorum, and cannot always be removed again.")
            .help("Upgrade the cluster to the latest patch release of its minor version first, as a separate change.");
    report.at_index(index, "etcd release", finding.at_step(step.id.as_str()));
}

fn changes_members(step: &Step, migration: &Migration) -> bool {
    matches!(&step.action, Action::Node(NodeAction::Join { roles, .. }) if roles.contains(&MachineRole::EtcdMember))
        || matches!(&step.action, Action::Node(NodeAction::Leave { machine, .. }) if migration.source.is_etcd_member(machine))
}
