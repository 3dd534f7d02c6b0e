//! The progress from the record of run.sh, with steps that are begun.

use std::fmt::Write;

use replank::continuation::{Impossible, Interrupted, NotResumed, Progress, Resumption};
use replank::format::{PlanDocument, StepDocument};
use replank::import::{Edit, NewMachine, Role};
use replank::pipeline::judge;
use serde_json::{Value, json};

use super::Example;

const NOW: &str = "2026-01-01T00:00:00Z";
const JOIN: &str = "40-add-control-plane/control-4";
const REMOVAL: &str = "75-swap-control-plane/control-1";

/// The files `steps-…` and `log`. `faults/failed-machine-is-named.sh` reads those of the real run.sh.
#[derive(Default)]
pub struct Record {
    pub states: String,
    pub log: String,
}

impl Record {
    /// All steps before this one are done.
    pub fn before(plan: &PlanDocument, next: usize) -> Self {
        plan.steps[..next].iter().fold(Self::default(), |record, step| record.state(step, "begun").state(step, "done"))
    }

    fn state(mut self, step: &StepDocument, state: &str) -> Self {
        writeln!(self.states, "{state} {} {NOW} by root on desk", step.id).unwrap();
        writeln!(self.log, "{NOW} {}: {state}, by root on desk", step.id).unwrap();
        self
    }

    /// So many commands succeed, and the next one is killed.
    pub fn attempt(self, step: &StepDocument, succeeded: usize) -> Self {
        let mut record = self.state(step, "begun");
        let parts = [("preconditions", &step.preconditions), ("run", &step.run), ("verify", &step.verify)];
        for (part, number) in
            parts.into_iter().flat_map(|(part, commands)| (1..=commands.len()).map(move |number| (part, number))).take(succeeded)
        {
            writeln!(record.log, "{NOW} {} {part}.{number} on a (x: y): done in 1 s, by root on desk\n    {NOW} output", step.id).unwrap();
        }
        record
    }

    pub fn progress(&self, plan: &PlanDocument) -> Progress {
        Progress::read(plan, &self.states, &self.log)
    }
}

fn failed(name: &str) -> Edit {
    Edit::Fail(name.to_owned())
}

fn new(name: &str) -> NewMachine {
    NewMachine { name: name.to_owned(), address: [10, 40, 0, 99].into() }
}

fn resume(example: &Example, id: &str, edits: &[Edit], then: impl Fn(Record, &StepDocument) -> Record) -> Result<Resumption, NotResumed> {
    let (plan, index) = (&example.plan, example.step(id));
    let record = then(Record::before(plan, index), &plan.steps[index]);
    Interrupted::read(&example.spec, plan, index).ok().unwrap().resume(&record.progress(plan), edits)
}

fn spec(resumption: &Resumption) -> Value {
    serde_yaml::from_str::<Value>(resumption.continuation.spec.text()).unwrap()["spec"].clone()
}

fn servers(resumption: &Resumption) -> usize {
    spec(resumption)["source"]["controlPlane"].as_array().unwrap().len()
}

fn readme() -> Example {
    Example::named("kubeadm-stacked-replace")
}

#[test]
fn a_control_plane_that_dies_just_after_a_join_leaves_the_new_one_without_a_load_balancer() {
    let rest = resume(&readme(), JOIN, &[failed("control-1")], |record, step| record.state(step, "done")).unwrap();
    assert_eq!(spec(&rest)["cluster"]["loadBalancer"]["sourceMachines"], json!(["control-1", "control-2", "control-3"]));
    let actions: Vec<String> = judge(&rest.continuation.spec).unwrap().plan.steps.iter().map(|step| step.action.to_string()).collect();
    let starts: Vec<_> = actions.iter().filter(|action| action.contains(".start(")).collect();
    assert!(starts.len() == 2 && starts.iter().all(|action| action.contains("(control-4")), "{actions:?}");
}

#[test]
fn the_log_decides_whether_a_begun_join_counts() {
    let after = |count: fn(&StepDocument) -> usize, machine: &str| {
        let rest = resume(&readme(), JOIN, &[failed(machine)], |record, step| record.attempt(step, count(step)).attempt(step, 0)).unwrap();
        (servers(&rest), rest.roll_back)
    };
    assert_eq!(after(|step| step.preconditions.len() - 1, "control-1"), (3, vec![]));
    assert_eq!(after(|step| step.preconditions.len(), "control-1"), (3, vec![JOIN.to_owned()]));
    assert_eq!(after(|step| step.preconditions.len(), "control-4"), (4, vec![]));
    assert_eq!(after(|step| step.preconditions.len() + step.run.len(), "control-1"), (4, vec![]));
}

#[test]
fn a_rollback_ends_the_attempts_before_it_and_a_lost_log_proves_nothing() {
    let rolls_back = |then: fn(Record, &StepDocument) -> Record| !resume(&readme(), JOIN, &[], then).unwrap().roll_back.is_empty();
    assert!(!rolls_back(|record, step| record.attempt(step, 5).state(step, "undoing").state(step, "undone").attempt(step, 0)));
    assert!(rolls_back(|record, step| record.attempt(step, 0).state(step, "undoing")));
    assert!(rolls_back(|record, step| Record { log: String::new(), ..record.attempt(step, 0) }));
    assert!(rolls_back(|record, step| {
        let record = record.attempt(step, 5);
        Record { states: format!("{}done {} {NOW}", record.states, step.id), ..record }
    }));
}

#[test]
fn a_removal_counts_as_not_begun_up_to_its_drain() {
    let inside = |function: &'static str, machine: &str| {
        resume(&readme(), REMOVAL, &[failed(machine)], |record, step| {
            let index = step.run.iter().position(|command| command.call.as_ref().unwrap()[0] == function).unwrap();
            record.attempt(step, step.preconditions.len() + index)
        })
    };
    let drained = inside("node_drain", "control-2").unwrap();
    assert_eq!((servers(&drained), drained.continuation.cordoned[0].as_str()), (4, "control-1"));
    assert_eq!(servers(&inside("etcd_remove_member", "control-1").unwrap()), 4);
    let Err(NotResumed::Impossible(Impossible::Unsayable(obstacles))) = inside("etcd_remove_member", "control-2") else { panic!() };
    assert!(obstacles[0].0.contains("has removed control-1 in part"), "{obstacles:?}");
}

#[test]
fn a_machine_that_is_away_gets_its_address_from_the_old_plan_unless_it_has_failed() {
    let example = Example::compiled("moves", &crate::moves::Spec::k3s("embedded", "abc/uvw", "abc/uvw").moving("v").text());
    let away = |edits: &[Edit]| resume(&example, "62-rebuild-workers/m-v/clean-up", edits, |record, _| record).unwrap();
    let rest = away(&[failed("m-w")]);
    assert_eq!(rest.finish, ["62-rebuild-workers/m-v/clean-up", "62-rebuild-workers/m-v/address"]);
    assert_eq!(
        (&spec(&rest)["machines"]["m-v"]["address"], &spec(&rest)["source"]["workers"]),
        (&json!("10.41.0.32"), &json!(["m-u", "m-w"]))
    );
    let rest = away(&[failed("m-v")]);
    assert_eq!((rest.finish.len(), &spec(&rest)["target"]["workers"]), (0, &json!(["m-u", "m-w"])));
}

#[test]
fn edits_change_every_list_of_the_target() {
    let edited = |edits: &[Edit]| resume(&readme(), REMOVAL, edits, |record, _| record).map(|rest| spec(&rest));
    let replaced = edited(&[failed("control-2"), Edit::Replace { old: "control-2".to_owned(), new: new("control-5") }]).unwrap();
    assert_eq!(replaced["machines"]["control-5"], json!({"address": "10.40.0.99", "replaces": "control-2"}));
    let added =
        edited(&[Edit::Add { roles: vec![Role::ControlPlane], new: new("control-5") }, Edit::Remove("control-2".to_owned())]).unwrap();
    for (spec, list) in [&replaced, &added].into_iter().flat_map(|spec| ["controlPlane", "virtualIp"].map(|list| (spec, list))) {
        let names = spec["target"][list].as_array().unwrap();
        assert!(names.contains(&json!("control-5")) && !names.contains(&json!("control-2")), "{names:?}");
    }
    for (edit, message) in [
        (failed("control2"), "did you mean `control-2`?"),
        (Edit::Remove("control-1".to_owned()), "which leaves anyway"),
        (Edit::Replace { old: "control-2".to_owned(), new: new("worker-1") }, "expected a new name"),
        (
            Edit::Add { roles: vec![Role::Worker], new: NewMachine { address: [10, 40, 0, 11].into(), ..new("w") } },
            "belongs to `control-1`",
        ),
    ] {
        assert!(matches!(edited(&[edit]), Err(NotResumed::Edit(found)) if found.contains(message)), "{message}");
    }
    let same_name = edited(&[failed("control-2"), Edit::Replace { old: "control-2".to_owned(), new: new("control-2") }]);
    assert!(matches!(same_name, Err(NotResumed::Edit(found)) if found.contains("expected another name")));
}

#[test]
fn the_machines_of_a_load_balancer_are_checked() {
    let codes = |names: &str| {
        crate::kubeadm::workers::codes(&readme().spec.text().replace("port: 8443}", &format!("port: 8443, sourceMachines: [{names}]}}")))
    };
    assert_eq!(codes("control-1, control-2, control-3"), "");
    assert_eq!(codes("control-1, control-2"), "M706");
    assert_eq!(codes("control-1, control-2, control-3, worker-1"), "M706");
    assert_eq!(codes("control-1, control-2, control-3, control-9"), "M101");
}

#[test]
fn after_a_recovery_the_lost_control_planes_are_nodes_without_members() {
    let (example, failures) = (readme(), [failed("control-1"), failed("control-2")]);
    let index = example.step(JOIN);
    let progress = Record::before(&example.plan, index).attempt(&example.plan.steps[index], 5).progress(&example.plan);
    let interrupted = Interrupted::read(&example.spec, &example.plan, index).ok().unwrap();
    assert!(format!("{:?}", interrupted.resume(&progress, &failures).unwrap_err()).contains("V201"));
    let progress = progress.recovered("lost control-1\nlost control-2\nmember control-3  \nmember control-4  \n");
    let rest = interrupted.resume(&progress, &[]).unwrap();
    assert_eq!((servers(&rest), &spec(&rest)["source"]["etcd"], rest.roll_back.len()), (4, &json!(["control-3", "control-4"]), 0));
    let running = rest.continuation.spec.text().replacen(", state: failed", "", 1);
    assert!(crate::kubeadm::workers::codes(&running).contains("M705"), "{running}");
}

#[test]
fn a_failed_candidate_leaves_without_a_replacement_also_where_keepalived_is_edited() {
    let priorities = "configuration: edited\n      sourcePriorities: {control-1: 120, control-2: 110, control-3: 100}\n      routerId:";
    let example = Example::compiled("edited", &readme().spec.text().replace("routerId:", priorities));
    let rest = resume(&example, "90-clean-up/control-1", &[failed("control-2")], |record, _| record).unwrap();
    assert_eq!(spec(&rest)["target"]["virtualIp"].as_array().unwrap().len(), 2);
}

#[test]
fn a_begun_join_of_an_installer_is_named_because_it_has_no_rollback() {
    let (example, join) = (Example::named("kubean-replace-nodes"), "40-add-control-plane/master-4");
    let rest = resume(&example, join, &[], |record, step| record.attempt(step, step.preconditions.len())).unwrap();
    assert_eq!((rest.partial_joins, rest.roll_back), (vec![join.to_owned()], vec![]));
}

#[test]
fn a_cut_over_is_left_in_the_direction_that_does_not_need_the_failed_machine() {
    let example = Example::named("systemd-relocate-master");
    let phases = |steps: &[String]| steps.iter().map(|step| &step[..2]).collect::<Vec<_>>().join(" ");
    let before = |step: &str, machine: &str| {
        let spare = (machine == "master-new").then(|| Edit::Replace { old: machine.to_owned(), new: new("spare") });
        let rest = match resume(&example, step, &Vec::from_iter(spare.into_iter().chain([failed(machine)])), |record, _| record) {
            Err(NotResumed::Draft(draft, _)) => *draft,
            other => other.unwrap(),
        };
        (phases(&rest.roll_back), phases(&rest.finish), spec(&rest)["source"]["controlPlane"][0].as_str().unwrap().to_owned())
    };
    let back = |steps: &str| (steps.to_owned(), String::new(), "master-old".to_owned());
    let forward = |steps: &str| (String::new(), steps.to_owned(), "master-new".to_owned());
    let second_batch = "65-repoint-clients/l-33-41";
    assert_eq!(before("52-hand-over-control-plane/master-new", "etcd-old-1"), back("40"));
    assert_eq!(before(second_batch, "etcd-old-1"), forward("65 66 69"));
    assert_eq!(before(second_batch, "master-old"), forward("65 66 69"));
    assert_eq!(before(second_batch, "l-33-39"), forward("65 66 69"));
    assert_eq!(before(second_batch, "l-33-41"), back("65 65 52 40"));
    assert_eq!(before(second_batch, "master-new"), back("65 65 52"));
}

#[test]
fn a_volume_of_a_failed_machine_is_recreated_after_its_node_is_deleted() {
    let rest =
        resume(&Example::named("k3s-replace-dead-server"), "40-add-control-plane/cloud-replacement", &[], |record, _| record).unwrap();
    assert_eq!(spec(&rest)["source"]["controlPlane"], json!(["cloud-node-2", "cloud-node-3"]));
    let actions: Vec<String> = judge(&rest.continuation.spec).unwrap().plan.steps.iter().map(|step| step.action.to_string()).collect();
    assert_eq!(actions.iter().filter(|action| action.starts_with("volume.")).count(), 3, "{actions:?}");
}
