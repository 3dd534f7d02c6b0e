//! A `plan.json` with changed lines, read as a large one is. The parts must agree with a parse of the whole file.

use std::sync::LazyLock;

use replank::format::{PlanDocument, StepDocument};
use replank::render::packed::{Packed, StepText};

use super::choices::Choices;

/// Three equal steps with one short command in each list, so that a run is quick.
static PLAN: LazyLock<String> = LazyLock::new(|| {
    let spec = replank::source::SourceFile::new("migration.yaml", include_str!("../../../../examples/kubeadm-workers/migration.yaml"));
    let mut plan: PlanDocument = replank::pipeline::compile(&spec, &[]).unwrap().tree.document().unwrap();
    let mut step = plan.steps.swap_remove(0).into_outline();
    for commands in step.parts_mut() {
        commands.truncate(1);
        commands.iter_mut().for_each(|command| command.shell = "true".into());
    }
    serde_json::to_string_pretty(&PlanDocument { steps: vec![step; 3], requirements: Vec::new(), ..plan }).unwrap()
});

const PIECES: &[&str] =
    &["\n", " ", ",", "\"", "\r", "},", "],", "\"other\": {", "\"other\": [", "\"steps\": [],", "\"noWayBack\": null,", "\"checks\": [],"];

fn changed(choices: &mut Choices<'_>) -> Vec<u8> {
    let mut lines: Vec<Vec<u8>> = PLAN.split_inclusive('\n').map(Vec::from).collect();
    while !choices.are_spent() {
        let (kind, at) = (choices.below(6), choices.below(lines.len()));
        match kind {
            0 => lines[at].clear(),
            1 => lines[at] = lines[at].trim_ascii().into(),
            2 => lines.insert(at, choices.of(PIECES).as_bytes().into()),
            3 => lines.insert(at, choices.of(&lines).clone()),
            4 => {
                let moved = lines.remove(at);
                lines.insert(choices.below(lines.len()), moved);
            }
            _ => {
                let column = choices.below(lines[at].len());
                lines[at].insert(column, choices.byte());
            }
        }
    }
    lines.concat()
}

fn without_commands(mut step: StepDocument) -> StepDocument {
    step.parts_mut().into_iter().for_each(Vec::clear);
    StepDocument { rollback_leaves: Vec::new(), ..step }
}

pub fn run(bytes: &[u8]) {
    let text = changed(&mut Choices::new(bytes));
    let packed = Packed::read(text.as_slice(), usize::MAX).unwrap();
    assert!(packed.bytes() == text && packed == Packed::of(&text));
    let parts = packed.steps();
    assert!(parts.is_some() || text != PLAN.as_bytes(), "the layout that replank writes is read in parts");
    let Some(parts) = parts else { return };
    let whole = serde_json::from_slice::<PlanDocument>(&text).ok();
    if let (Some(steps), Ok(head)) = (parts.map(StepText::whole), serde_json::from_slice(&parts.head)) {
        assert_eq!(Some(PlanDocument { steps, ..head }), whole);
    }
    if let (Some(steps), Some(whole)) = (parts.map(StepText::without_commands), whole) {
        assert_eq!(steps, whole.steps.into_iter().map(without_commands).collect::<Vec<_>>());
    }
}
