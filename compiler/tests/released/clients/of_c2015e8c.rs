//! A client of release c2015e8c: it calls the modules one by one, and matches groups of actions.

use replank::ir::{Action, NodeAction, Step, Workers};
use replank::model::Membership;
use replank::render::Language;
use replank::write::{self, Force, Outcome};
use replank::{distribution, lower, pipeline, plan, spec, verify};

use super::example;

fn removed_node(step: &Step) -> Option<&str> {
    let Step { id: _, phase: _, action, because: _, needs: _, standing: _, in_wave: _ } = step;
    if let Action::Node(NodeAction::Remove { machine, cordoned: _ }) = action { Some(machine.as_str()) } else { None }
}

#[test]
fn it_calls_each_module() {
    let document = spec::read(&example("c2015e8c", "kubeadm-workers")).unwrap();
    let (migration, backend, _) = distribution::resolve(&document).unwrap();
    assert_eq!(migration.architecture().membership(), Membership::Separate);
    let plan = plan::plan(&migration).unwrap();
    let (ledger, findings) = verify::judge(&migration, &plan);
    assert!(!findings.has_errors() && !lower::validate(&migration, &*backend, &plan, &ledger).unwrap().has_errors());
    assert!(lower::lower(&migration, &*backend, &plan, &ledger).sheet(0).is_some());
    assert_eq!(plan.steps.iter().filter_map(removed_node).collect::<Vec<_>>(), ["worker-1"]);
    let workers: Workers = plan.steps[0].standing.inventory.workers.clone();
    assert_eq!(workers, Workers::from(workers.to_vec()));
}

#[test]
fn it_writes_a_packed_plan() {
    let (_, rendered, _) = pipeline::compile_and_summarize(&example("c2015e8c", "kubeadm-workers"), &[Language::English]).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let plan = folder.path().join("plan");
    assert!(matches!(write::replace_each(&[(plan.clone(), &rendered)], Force::No)[..], [Ok(Outcome::Written(_))]));
    assert!(matches!(write::needed_force(&plan, &write::read_existing(&plan).unwrap(), &rendered), Force::No));
}
