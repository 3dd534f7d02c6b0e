//! The priorities of keepalived when a successor replaces a candidate, and the loops of the planner.

use replank::ir::{Action, EndpointAction};
use replank::pipeline::judge;
use replank::source::SourceFile;

use crate::kubeadm::compiled::changed;

const SPEC: &str = include_str!("successor.yaml");

/// The new priorities, in the order of the steps, when control-4 replaces one of the three control planes.
fn reconfigured(replaced: usize, priorities: [u8; 3], position: usize) -> Vec<String> {
    let [first, second, third] = priorities;
    let mut target: Vec<_> = (1..=3).filter(|number| *number != replaced).map(|number| format!("control-{number}")).collect();
    target.insert(position, "control-4".into());
    let text = changed(
        SPEC,
        &[
            ("250, control-2: 200, control-3: 150", &format!("{first}, control-2: {second}, control-3: {third}")),
            ("control-4: {address: 10.40.0.11}", &format!("control-4: {{address: 10.40.0.1{replaced}}}")),
        ],
    )
    .replace("control-2, control-3, control-4", &target.join(", "));
    let judged = judge(&SourceFile::new("migration.yaml", &text)).unwrap_or_else(|refusal| panic!("{refusal:?}\n{text}"));
    let changes = judged.plan.steps.iter().filter_map(|step| match &step.action {
        Action::Endpoint(EndpointAction::ReconfigureVirtualIp { machine, priority }) => Some(format!("{machine} {priority}")),
        _ => None,
    });
    changes.collect()
}

#[test]
fn a_predecessor_is_lowered_only_if_another_candidate_needs_its_priority() {
    assert_eq!(reconfigured(1, [250, 200, 150], 2), ["control-1 100", "control-2 250", "control-3 200"]);
    assert_eq!(reconfigured(1, [200, 150, 100], 2), ["control-1 90", "control-2 250", "control-3 200"]);
    assert_eq!(reconfigured(3, [250, 200, 150], 2), ["control-1 250", "control-2 200"]);
}

#[test]
fn each_candidate_can_have_a_successor_in_every_order_of_priorities() {
    for values in [[250, 200, 150], [200, 150, 100]] {
        for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
            for (replaced, position) in (1..=3).flat_map(|replaced| (0..3).map(move |position| (replaced, position))) {
                let changes = reconfigured(replaced, order.map(|index| values[index]), position);
                assert!((2..=4).contains(&changes.len()), "{changes:?}");
            }
        }
    }
}

#[test]
fn every_open_loop_of_the_planner_ends_at_the_limit_of_steps() {
    let plan = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("compiler/plan");
    let entries = [plan.join("rule"), plan].into_iter().flat_map(|folder| std::fs::read_dir(folder).unwrap());
    for path in entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_file()) {
        for line in std::fs::read_to_string(&path).unwrap().lines().filter(|line| !line.trim_start().starts_with("//")) {
            let is_open = line.split_whitespace().any(|word| matches!(word, "while" | "loop"));
            assert!(!is_open || line.contains("while draft.has_room()"), "{}: {line}", path.display());
        }
    }
}
