//! Random topologies of every distribution, played: what is deployed follows from the plan alone, and what holds for the examples holds for others.

use std::fmt::Write;

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use rayon::prelude::*;
use replank::pipeline::compile;
use replank::rehearse::{Options, Report, page, rehearse};
use replank::render::document::{DistributionDocument, PlanDocument};
use replank::source::SourceFile;
use serde_json::json;

use super::kubean::generate;
use super::rehearsing::{Plan, QUICK, SAMPLED, able};
use crate::properties::{embedded, generate::spec, safety::accepting, spec::Spec, systemd};

/// What is drawn: k3s with an etcd of its own or inside its servers, kubeadm, binaries, kubean.
const KINDS: [&str; 5] = ["k3s, external", "k3s, embedded", "kubeadm", "systemd", "kubean"];

/// A rehearsal of more takes long, and shows nothing else.
const MACHINES: usize = 12;

fn kind(plan: &PlanDocument) -> &'static str {
    match &plan.cluster.distribution {
        DistributionDocument::K3s(_) => KINDS[0],
        DistributionDocument::Kubeadm(_) => KINDS[2],
        DistributionDocument::Systemd(_) => KINDS[3],
        DistributionDocument::Kubean(_) => KINDS[4],
    }
}

/// The spec that a number stands for, always the same, and its plan: of its kind, with at most so many steps.
fn drawn(number: usize, most: usize) -> (String, Plan) {
    let wanted = KINDS[number % KINDS.len()];
    let mut seed = [7; 32];
    seed[..8].copy_from_slice(&(number as u64).to_le_bytes());
    let mut runner = TestRunner::new_with_rng(Config::default(), TestRng::from_seed(RngAlgorithm::ChaCha, &seed));
    loop {
        let text = match wanted {
            "kubean" => generate::spec((0..1000_usize).new_tree(&mut runner).unwrap().current()),
            "k3s, embedded" => embedded::draw().new_tree(&mut runner).unwrap().current().accepting(),
            _ => {
                let drawn = if wanted == "systemd" { binaries(&mut runner) } else { spec().new_tree(&mut runner).unwrap().current() };
                let Some(spec) = accepting(&drawn) else { continue };
                spec.text()
            }
        };
        let Ok(compiled) = compile(&SourceFile::new("migration.yaml", &text), &[]) else { continue };
        if (3..=most).contains(&compiled.plan.steps.len()) {
            let plan = Plan::compiled(&compiled);
            if plan.document.machines.len() <= MACHINES && (wanted == KINDS[1] || kind(&plan.document) == wanted) {
                return (text, plan);
            }
        }
    }
}

/// Such a cluster uses etcd's v2 API, which the etcd of this machine serves only when it is told to.
fn binaries(runner: &mut TestRunner) -> Spec {
    let (spec, drawn) = (spec(), systemd::drawn()).new_tree(runner).unwrap().current();
    let mut spec = systemd::of_binaries(spec, &drawn);
    spec.flags = vec![("enable-v2", json!(true))];
    spec
}

/// A row: what was moved, how long it took, and what was found.
fn row(number: usize, plan: &Plan, report: &Report) -> String {
    let document = &plan.document;
    let (source, target) = (&document.topology.source, &document.topology.target);
    let sizes = [(&source.control_plane, &target.control_plane), (&source.etcd, &target.etcd), (&source.workers, &target.workers)];
    let sizes: Vec<_> = sizes.iter().map(|(before, after)| format!("{}→{}", before.len(), after.len())).collect();
    let ledger = &report.ledger;
    let mut row = format!(
        "| {number} | {} | {} | {} | {:.0} | {} | {} of {} | {} of {} | ",
        KINDS[number % KINDS.len()],
        sizes.join(", "),
        report.steps.iter().filter(|step| step.played).count(),
        report.seconds,
        report.writes.lost,
        ledger.rows_agree,
        ledger.rows,
        ledger.pairs_agree,
        ledger.pairs,
    );
    report.findings.iter().for_each(|finding| write!(row, "{finding}; ").unwrap());
    row + "|"
}

/// Where spec and report of each number stay, for whoever wants to play it again.
fn keep(name: &str, text: &str) {
    let folder = crate::house::root().join("target/rehearsals");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join(name), text).unwrap();
}

/// Whether it passed, and its row.
fn played(number: usize, most: usize, options: &Options) -> (bool, String) {
    let (spec, plan) = drawn(number, most);
    keep(&format!("{number}.yaml"), &spec);
    if !able(&plan.document) {
        return (true, String::new());
    }
    let (passed, row, page) = match rehearse(&plan.directory(), &plan.document, options, &mut |_| ()) {
        Ok(report) => (report.passed, row(number, &plan, &report), page(&report).unwrap()),
        Err(reason) => (false, format!("| {number} | was not played |"), reason),
    };
    keep(&format!("{number}.md"), &page);
    eprintln!("{row}\n{}", if passed { "" } else { &page });
    (passed, row)
}

/// One of each kind in every run.
fn is_played_as_promised(number: usize) {
    let (passed, row) = played(number, 12, &QUICK);
    assert!(passed, "{row}");
}

#[test]
fn a_random_topology_of_k3s_is_played_as_promised() {
    is_played_as_promised(0);
}

#[test]
fn a_random_topology_of_k3s_with_embedded_etcd_is_played_as_promised() {
    is_played_as_promised(1);
}

#[test]
fn a_random_topology_of_kubeadm_is_played_as_promised() {
    is_played_as_promised(2);
}

#[test]
fn a_random_topology_of_binaries_is_played_as_promised() {
    is_played_as_promised(3);
}

#[test]
fn a_random_topology_of_kubean_is_played_as_promised() {
    is_played_as_promised(4);
}

/// `REPLANK_REHEARSALS=10-14` plays those alone. The table is in `target/rehearsals/table.md`.
#[test]
#[ignore = "an hour; before a release: cargo test --locked -- --ignored many_random_topologies"]
fn many_random_topologies_are_played_as_promised() {
    let asked = std::env::var("REPLANK_REHEARSALS").unwrap_or_else(|_| "5-34".to_owned());
    let (first, last) = asked.split_once('-').unwrap_or((&asked, &asked));
    let numbers: Vec<usize> = (first.parse().unwrap()..=last.parse().unwrap()).collect();
    let pool = rayon::ThreadPoolBuilder::new().num_threads(3).build().unwrap();
    let rows: Vec<_> = pool.install(|| numbers.par_iter().with_max_len(1).map(|number| played(*number, 26, &SAMPLED)).collect());
    let mut table =
        "| | distribution | control planes, etcd, workers | steps | seconds | writes lost | rows | hosts cut off | found |\n".to_owned();
    table.push_str("| --- | --- | --- | ---: | ---: | ---: | --- | --- | --- |\n");
    rows.iter().for_each(|(_, row)| writeln!(table, "{row}").unwrap());
    keep("table.md", &table);
    assert!(rows.iter().all(|(passed, _)| *passed), "{table}");
}
