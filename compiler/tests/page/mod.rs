//! `replank page`, the timetable of the review, and what plan.json says for them.

mod browser;
mod command;
mod durations;
mod faithful;
mod impact;
pub mod progress;
mod using;

use std::sync::LazyLock;

use crate::fleet::{fleet, with_workers};
use crate::house::{root, with_inventories};
use replank::format::PlanDocument;
use replank::page::{Input, Record, page};
use replank::pipeline::compile;
use replank::render::Language;

const FLAGSHIP: &str = "k3s-external-etcd";
/// How many of `PLANS` are random: the last ones.
const RANDOM: usize = 25;
const PLAN_ID: &str = "0123456789ab";

fn spec(example: &str) -> String {
    std::fs::read_to_string(root().join(format!("examples/{example}/migration.yaml"))).unwrap()
}

fn plan(spec: &str) -> PlanDocument {
    compile(&with_inventories("migration.yaml", spec), &[]).unwrap_or_else(|refusal| panic!("{refusal:?}")).tree.document().unwrap()
}

pub fn html(plan: &PlanDocument, earlier_runs: &[Record]) -> String {
    page(&Input { plan, plan_id: PLAN_ID, language: Language::English, earlier_runs }).unwrap().html
}

/// Twelve workers that leave, are reinstalled and join, one after another.
fn rebuilt_fleet() -> PlanDocument {
    let lines: String =
        fleet(10).iter().map(|(name, address)| format!("    {name}: {{address: {address}, pods: {{movable: 5}}}}\n")).collect();
    let names: String = fleet(10).iter().map(|(name, _)| format!(", {name}")).collect();
    let text = spec("kubean-os-in-place").replacen("  machines:\n", &format!("  machines:\n{lines}"), 1);
    plan(&text.replace("centos-worker2]", &format!("centos-worker2{names}]")).replace("operationsLimit: 30", "operationsLimit: 99"))
}

/// A fleet whose steps follow no pattern: some of its machines lose an older installation.
fn irregular_fleet() -> PlanDocument {
    let some = (0..200_u32).filter(|number| number.count_ones() % 2 == 1);
    plan(
        &some.fold(with_workers(&fleet(200)), |text, n| {
            text.replace(&format!("\"w-{n}\": {{"), &format!("\"w-{n}\": {{leftovers: remove, "))
        }),
    )
}

/// The examples, fleets, and random plans of every distribution.
static PLANS: LazyLock<Vec<PlanDocument>> = LazyLock::new(|| {
    let examples = crate::house::files("examples").into_iter().filter(|(path, _)| path.ends_with("/migration.yaml"));
    let random = (100..100 + RANDOM).chain(1000..1005).map(|number| crate::properties::any::drawn(number, 80).1.tree.document().unwrap());
    examples.map(|(_, text)| plan(&text)).chain([rebuilt_fleet(), irregular_fleet()]).chain(random).collect()
});
