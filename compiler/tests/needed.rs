//! What a machine still needs is not taken from it: plans in which exactly one thing is wrong are refused, without a command being written.

use replank::diag::render::{Format, Style, render};
use replank::diag::{Code, Findings};
use replank::ir::{Action, NodeAction, Plan, Step};
use replank::lower;
use replank::model::{MachineName, Migration};
use replank::pipeline::{Refusal, judge};
use replank::source::SourceFile;

use crate::front::base::backend;

const K3S: &str = include_str!("../../examples/k3s-external-etcd/migration.yaml");
const EMBEDDED: &str = include_str!("../../examples/k3s-embedded-grow/migration.yaml");
const KUBEADM: &str = include_str!("../../examples/kubeadm-relocate-masters/migration.yaml");
const KUBEAN: &str = include_str!("../../examples/kubean-os-in-place/migration.yaml");
const SYSTEMD: &str = include_str!("../../examples/systemd-relocate-master/migration.yaml");

fn planned(spec: &str) -> (Migration, Plan) {
    let judged = judge(&SourceFile::new("migration.yaml", spec)).unwrap_or_else(|refusal| panic!("{refusal:?}"));
    (judged.migration, judged.plan)
}

fn examined(spec: &str, migration: &Migration, plan: &Plan) -> Findings {
    let (ledger, _) = replank::verify::judge(migration, plan);
    lower::validate(migration, &*backend(spec), plan, &ledger).unwrap()
}

/// The first thing that is said of a plan after the step `late` was moved before the step `early`.
#[track_caller]
fn moved(spec: &str, late: &str, early: &str) -> String {
    let (migration, mut plan) = planned(spec);
    let at = |plan: &Plan, id: &str| plan.steps.iter().position(|step| step.id.as_str() == id).unwrap_or_else(|| panic!("no step {id}"));
    let step = plan.steps.remove(at(&plan, late));
    let place = at(&plan, early);
    plan.steps.insert(place, step);
    let found = examined(spec, &migration, &plan);
    let of_this = found.iter().find(|finding| finding.code == Code::L112).unwrap_or_else(|| panic!("nothing was found: {found:?}"));
    assert_eq!(of_this.step.as_deref(), Some(late));
    of_this.label.text.clone()
}

#[test]
fn a_machine_is_not_cleaned_up_while_it_is_a_member() {
    let said = moved(K3S, "90-clean-up/vm-1", "80-swap-etcd/vm-1");
    assert_eq!(said, "cleaning up removes `etcd` from vm-1, which is an etcd member at that point and needs `etcd`");
}

#[test]
fn units_stay_while_their_control_plane_serves() {
    let said = moved(SYSTEMD, "90-clean-up/master-old", "52-hand-over-control-plane/master-new");
    assert!(said.starts_with("cleaning up removes `kube-apiserver` from master-old, which is a control plane at that point"), "{said}");
}

#[test]
fn a_machine_is_not_installed_anew_before_it_has_left() {
    let said = moved(KUBEAN, "62-rebuild-workers/centos-worker1/reinstall", "62-rebuild-workers/centos-worker1/remove");
    assert!(said.starts_with("reinstalling it removes `/` from centos-worker1, which is a node at that point"), "{said}");
}

/// The members of etcd are on the old masters to the end; only the masters leave as nodes.
const MEMBERS_STAY: &[(&str, &str)] = &[
    ("    workers: [oldmaster-1, oldmaster-2, oldmaster-3, node-1, node-2]\n", "    workers: [node-1, node-2]\n"),
    ("    etcd: [master-1, master-2, master-3]\n", "    etcd: [oldmaster-1, oldmaster-2, oldmaster-3]\n"),
];

fn edited(edits: &[(&str, &str)]) -> String {
    edits.iter().fold(KUBEADM.to_owned(), |text, (from, to)| {
        assert_eq!(text.matches(from).count(), 1, "`{from}` must be in the spec once");
        text.replacen(from, to, 1)
    })
}

#[test]
fn nodes_leave_machines_that_stay_members() {
    let (_, plan) = planned(&edited(MEMBERS_STAY));
    assert_eq!(plan.steps.iter().filter(|step| matches!(step.action, Action::Node(NodeAction::Remove { .. }))).count(), 3);
}

#[test]
fn a_member_whose_data_a_reset_would_take_is_refused() {
    let data = ("\n    etcd:\n", "\n    etcd:\n      dataDir: /var/lib/kubelet/etcd\n");
    let spec = edited(&[MEMBERS_STAY, &[data]].concat());
    let Err(Refusal::Unsafe { findings, .. }) = judge(&SourceFile::new("migration.yaml", &spec)) else { panic!("it was not refused") };
    assert_eq!(findings.iter().filter(|finding| finding.code == Code::L112).count(), 1, "one cause is one finding: {findings:?}");
    let shown = render(&findings, &SourceFile::new("migration.yaml", &spec), Format::Human, Style::Plain);
    insta::with_settings!({
        snapshot_path => "../../snapshots/diagnostics",
        prepend_module_to_snapshot => false,
        omit_expression => true,
    }, {
        insta::assert_snapshot!(format!("L112-{}", Code::L112.slug()), shown);
    });
}

#[test]
fn a_step_that_the_distribution_cannot_do_is_a_mistake_of_ours() {
    let (migration, mut plan) = planned(EMBEDDED);
    let first: &Step = &plan.steps[0];
    let machine = MachineName::parse("server-1").unwrap();
    let foreign = Step { action: Action::Node(NodeAction::DemoteControlPlane { machine }), ..first.clone() };
    plan.steps.push(foreign);
    let (ledger, _) = replank::verify::judge(&migration, &plan);
    let said = lower::validate(&migration, &*backend(EMBEDDED), &plan, &ledger).unwrap_err();
    assert!(said.starts_with("this distribution has no way to do step "), "{said}");
}
