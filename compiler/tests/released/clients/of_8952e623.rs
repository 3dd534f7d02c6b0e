//! A client of release 8952e623: a merge gate that inspects a plan and writes it.

use replank::ir::{Action, Phase, Step};
use replank::model::{self, Distribution, EtcdDeployment, Facts, Front, K3s, Kubean, MachineName, RoleTravel};
use replank::pipeline::{self, Compiled, Refusal};
use replank::render::{Language, digest};
use replank::source::SourceFile;
use replank::write::{self, Force, Outcome};

use super::{distribution, example};

#[test]
fn it_inspects_steps_and_their_workers() {
    let plan = pipeline::judge(&example("8952e623", "kubeadm-workers")).unwrap().plan;
    assert!(matches!(plan.steps[0].action, Action::PrepareWorkstation));
    let wiped = |step: &&Step| step.phase == Phase::CleanUp && step.action.is_destructive();
    assert_eq!(plan.steps.iter().find(wiped).unwrap().action.machine().map(MachineName::as_str), Some("worker-1"));
    let plan = pipeline::judge(&example("8952e623", "kubean-replace-nodes")).unwrap().plan;
    let inventory = &plan.steps[0].standing.inventory;
    let expected: Vec<_> = ["worker-1", "worker-2", "worker-3"].iter().map(|name| MachineName::parse(name).unwrap()).collect();
    assert_eq!(inventory.workers, expected);
    assert_eq!(expected, inventory.workers);
    assert_eq!(inventory.workers[0], expected[0]);
    assert_eq!(inventory.workers.iter().cycle().nth(5), expected.last());
    assert_eq!(serde_json::to_string(&inventory.workers).unwrap(), r#"["worker-1","worker-2","worker-3"]"#);
}

#[test]
fn it_resolves_a_spec_and_reads_its_facts() {
    let (migration, _) = model::resolve(&replank::spec::read(&example("8952e623", "kubeadm-workers")).unwrap()).unwrap();
    let facts: Facts<'_> = migration.facts();
    assert_eq!((facts.role_travel, facts.control_plane_is_described, facts.nodes_change_roles), (RoleTravel::Apart, false, false));
    assert_eq!(facts.unmanaged_endpoint.map(|(_, port)| port.get()), Some(6443));
}

#[test]
fn it_reads_the_settings_of_distributions() {
    let has_ocboot = |k3s: &K3s| k3s.ocboot.is_some() && k3s.facts().priorities_of_servers == Some(model::keepalived_pod::PRIORITIES);
    assert!(matches!(distribution(&example("8952e623", "k3s-replace-dead-server")), Distribution::K3s(k3s) if has_ocboot(&k3s)));
    let workers = distribution(&example("8952e623", "kubeadm-workers"));
    assert!(matches!(workers, Distribution::Kubeadm(kubeadm) if kubeadm.front == Front::Unmanaged));
    let is_consistent =
        |kubean: &Kubean| (kubean.etcd_deployment == EtcdDeployment::Kubeadm) == kubean.facts().api_server_uses_its_own_member;
    assert!(matches!(distribution(&example("8952e623", "kubean-replace-nodes")), Distribution::Kubean(kubean) if is_consistent(&kubean)));
}

#[test]
fn it_writes_a_plan() {
    let compiled = pipeline::compile(&example("8952e623", "kubeadm-workers"), &[Language::English]).unwrap();
    let Compiled { migration: _, plan: _, ledger: _, tree, warnings: _ } = compiled;
    let folder = tempfile::tempdir().unwrap();
    let plan = folder.path().join("plan");
    let nothing = write::read_existing(&plan).unwrap();
    assert_eq!(write::compare(&nothing, &tree).added, tree.files.len());
    assert!(matches!(write::needed_force(&plan, &nothing, &tree), Force::No));
    assert!(matches!(write::replace_each(&[(plan.clone(), &tree)], Force::No)[..], [Ok(Outcome::Written(_))]));
    assert!(matches!(write::replace(&plan, &tree, Force::No), Ok(Outcome::Unchanged)));
    assert!(write::differences(&write::read_existing(&plan).unwrap(), &tree).is_empty());
    // With the upgrade step for `end`, which had a parameter.
    assert_eq!(digest::Begun::with(b"plan").end(), digest::sha256(b"plan"));
}

#[test]
fn it_reports_a_refusal() {
    let codes = match pipeline::judge(&SourceFile::new("empty.yaml", "")).unwrap_err() {
        Refusal::Spec(findings) | Refusal::Unsafe { findings, ledger: _ } => findings.iter().map(|finding| finding.code.name()).collect(),
        Refusal::Bug(_) => Vec::new(),
    };
    assert_eq!(codes, ["S104"]);
}
