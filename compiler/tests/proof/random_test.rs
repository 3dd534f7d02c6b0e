//! Random topologies of every distribution, played: what is deployed follows from the plan alone, and what holds for the examples holds for others.

use std::fmt::Write;

use rayon::prelude::*;
use replank::rehearse::{Options, Report, page, rehearse};

use super::rehearsing::{Plan, QUICK, SAMPLED, require_rehearsal};
use crate::properties::any::{drawn, kind_of};

/// A row: what was moved, how long it took, and what was found.
fn row(number: usize, plan: &Plan, report: &Report) -> String {
    let document = &plan.document;
    let (source, target) = (&document.topology.source, &document.topology.target);
    let sizes = [(&source.control_plane, &target.control_plane), (&source.etcd, &target.etcd), (&source.workers, &target.workers)];
    let sizes: Vec<_> = sizes.iter().map(|(before, after)| format!("{}→{}", before.len(), after.len())).collect();
    let ledger = &report.ledger;
    let mut row = format!(
        "| {number} | {} | {} | {} | {:.0} | {} | {} of {} | {} of {} | ",
        kind_of(number),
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
    let (spec, compiled) = drawn(number, most);
    let plan = Plan::compiled(&compiled);
    keep(&format!("{number}.yaml"), &spec);
    require_rehearsal(&plan.document);
    let (passed, row, page) = match rehearse(&plan.directory(), &plan.document, options, &mut |_| ()) {
        Ok(report) => (report.passed, row(number, &plan, &report), page(&report).unwrap()),
        Err(reason) => (false, format!("| {number} | was not played |"), reason),
    };
    keep(&format!("{number}.md"), &page);
    eprintln!("{row}\n{}", if passed { "" } else { &page });
    (passed, row)
}

/// In every run. Embedded etcd and binaries have their examples played instead.
fn is_played_as_promised(number: usize) {
    let (passed, row) = played(number, 12, &QUICK);
    assert!(passed, "{row}");
}

#[test]
fn as_root_a_random_topology_of_k3s_is_played_as_promised() {
    is_played_as_promised(0);
}

#[test]
fn as_root_a_random_topology_of_kubeadm_is_played_as_promised() {
    is_played_as_promised(2);
}

#[test]
fn as_root_a_random_topology_of_kubean_is_played_as_promised() {
    is_played_as_promised(4);
}

/// `REPLANK_REHEARSALS=10-14` plays those alone. The table is in `target/rehearsals/table.md`.
#[test]
#[ignore = "two hours: ./test release"]
fn as_root_many_random_topologies_are_played_as_promised() {
    let asked = std::env::var("REPLANK_REHEARSALS").unwrap_or_else(|_| "5-34,1000-1011,2000-2005".to_owned());
    let ranges = asked.split(',').map(|range| range.split_once('-').unwrap_or((range, range)));
    let numbers: Vec<usize> = ranges.flat_map(|(first, last)| first.parse().unwrap()..=last.parse().unwrap()).collect();
    let pool = rayon::ThreadPoolBuilder::new().num_threads(3).build().unwrap();
    let rows: Vec<_> = pool.install(|| numbers.par_iter().with_max_len(1).map(|number| played(*number, 26, &SAMPLED)).collect());
    let mut table =
        "| | distribution | control planes, etcd, workers | steps | seconds | writes lost | rows | hosts cut off | found |\n".to_owned();
    table.push_str("| --- | --- | --- | ---: | ---: | ---: | --- | --- | --- |\n");
    rows.iter().for_each(|(_, row)| writeln!(table, "{row}").unwrap());
    keep("table.md", &table);
    assert!(rows.iter().all(|(passed, _)| *passed), "{table}");
}
