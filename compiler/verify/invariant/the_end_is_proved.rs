//! The end is proved: a plan begins with a look at everything, saves what it may lose, and ends with proofs.
//!
//! None of these changes the cluster, so that no other invariant would miss them.

use std::collections::BTreeSet;

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, CutoverAction, HostAction, InventoryAction, NodeAction, Step};
use crate::model::{MachineName, Membership};
use crate::verify::scene::{Report, Role, Whole, listed};

pub fn check(whole: &Whole<'_>, report: &mut Report) {
    beginning(whole, report);
    backups(whole, report);
    virtual_ip(whole, report);
    etcd(whole, report);
    unsettled(whole, report);
}

/// Only hooks may come before the proof that the workstation reaches every machine.
fn beginning(whole: &Whole<'_>, report: &mut Report) {
    let first = whole.plan.steps.iter().find(|step| !matches!(step.action, Action::RunHook { .. }));
    if let Some(Step { because, id, .. }) = first.filter(|step| step.action != Action::Host(HostAction::PrepareWorkstation)) {
        let text = format!("expected the workstation to be prepared first; the first step is {id}");
        report.whole("workstation", Diagnostic::new(Code::V501, because.span, text));
    }
}

fn backups(whole: &Whole<'_>, report: &mut Report) {
    let (migration, records) = (whole.migration, &whole.end.records);
    let moves_clients = whole.plan.steps.iter().any(|step| matches!(step.action, Action::Host(HostAction::RepointWorkstation { .. })));
    if !whole.migration_changes_anything() && !moves_clients {
        return;
    }
    // No backup can be taken there. V207 still refuses every change of a member or a control plane without one.
    if !migration.architecture().control_plane_is_described() {
        return;
    }
    let taken = [
        ("etcd", records.etcd_backed_up || !migration.architecture().reaches_etcd()),
        ("the control plane", records.control_plane_backed_up),
    ];
    for (what, _) in taken.iter().filter(|(_, taken)| !taken) {
        let text = format!("expected a backup of {what} in a plan that changes the cluster; found none");
        report.whole(format!("backup of {what}"), Diagnostic::new(Code::V501, migration.target.place.span, text));
    }
}

/// Declared priorities or not: a hand-over relies on more, such as the router id and a keepalived that runs.
fn virtual_ip(whole: &Whole<'_>, report: &mut Report) {
    let proved = &whole.end.virtual_ip.proved;
    let source = &whole.migration.source;
    let is_silent = |name: &MachineName| whole.migration.is_failed(name);
    let unproved: Vec<_> = Role::VirtualIp.names(source).filter(|name| !proved.contains_key(*name) && !is_silent(name)).collect();
    if let Some(first) = unproved.first().filter(|_| whole.virtual_ip_changes()) {
        let text = format!(
            "expected a check of the configuration of each candidate of the source; not checked: {}",
            listed(unproved.iter().copied())
        );
        let why = "Moving the virtual IP relies on what runs today: the router id, the priorities, and a running keepalived.";
        report.whole("virtual IP", Role::VirtualIp.finding(Code::V501, source, Some(first), text).why(why));
    }
}

/// Where an earlier plan was carried out in part, nobody knows for which machines a control plane is configured.
fn unsettled(whole: &Whole<'_>, report: &mut Report) {
    let (migration, steps) = (whole.migration, &whole.plan.steps);
    let configured = |action: &Action| match action {
        Action::Node(NodeAction::RepointControlPlane { machine, .. } | NodeAction::AddControlPlane { machine, .. })
        | Action::Cutover(CutoverAction::HandOverControlPlane { to: machine, .. }) => Some(machine.clone()),
        _ => None,
    };
    let configured: BTreeSet<MachineName> = steps.iter().filter_map(|step| configured(&step.action)).collect();
    let all_are = steps.iter().any(|step| step.action == Action::Inventory(InventoryAction::Apply));
    // A server that is a member of etcd itself names one other server, which is asked elsewhere.
    let is_asked = migration.unsettled && migration.architecture().membership() != Membership::Stacked;
    let is_told = |server: &&MachineName| all_are || configured.contains(*server);
    let forgotten: Vec<_> = Role::ControlPlane.names(&migration.target).filter(|server| is_asked && !is_told(server)).collect();
    if let Some(first) = forgotten.first() {
        let text = format!(
            "expected each control plane of an unsettled cluster to be configured again; not configured: {}",
            listed(forgotten.iter().copied())
        );
        let finding = Role::ControlPlane.finding(Code::V501, &migration.target, Some(first), text);
        report.whole("unsettled", finding.why("It may still name members of etcd that have left."));
    }
}

fn etcd(whole: &Whole<'_>, report: &mut Report) {
    let (records, target) = (&whole.end.records, &whole.migration.target);
    if !records.membership_changed {
        return;
    }
    // An installer rewrites what it has written.
    let has_units = whole.migration.architecture().membership() == Membership::Separate;
    let stale: Vec<_> = Role::Etcd.names(target).filter(|name| has_units && !records.units_rewritten.contains(*name)).collect();
    if let Some(first) = stale.first() {
        let text = format!(
            "expected the unit of each member to be rewritten after the last change; not rewritten: {}",
            listed(stale.iter().copied())
        );
        let why = "A unit with an old list of members is misleading when etcd has to be restored.";
        report.whole("units", Role::Etcd.finding(Code::V501, target, Some(first), text).why(why));
    }
    if !records.etcd_proved {
        let text = "expected a check that all members have the same data after the last change; found none".to_owned();
        report.whole("proof", Role::Etcd.finding(Code::V501, target, None, text));
    }
}
