//! Programs that use the library as each release offered it. They are frozen: if one no longer compiles, fix the library.

#![allow(deprecated, reason = "earlier releases have these names")]

mod of_8952e623;
mod of_aa7f2a0;
mod of_c2015e8c;

use std::collections::BTreeSet;

use replank::ir::Workers;
use replank::model::{Distribution, MachineName};
use replank::source::SourceFile;

use super::{examples, spec};
use crate::house::root;

fn example(release: &str, name: &str) -> SourceFile {
    spec(&root().join("released").join(release).join("examples").join(name))
}

/// The upgrade step for `migration.cluster.distribution`.
fn distribution(source: &SourceFile) -> Distribution {
    Distribution::resolve(&replank::spec::read(source).unwrap()).unwrap()
}

#[test]
fn a_distribution_and_its_migration_have_the_same_facts() {
    let mut kinds = BTreeSet::new();
    for example in examples(&root().join("released/8952e623")) {
        let source = spec(&example);
        let (distribution, (migration, _)) =
            (distribution(&source), replank::model::resolve(&replank::spec::read(&source).unwrap()).unwrap());
        let shown =
            [distribution.facts(), migration.facts()].map(|facts| format!("{facts:?}").split(", imports:").next().unwrap().to_owned());
        assert_eq!(shown[0], shown[1], "{}", example.display());
        for os in migration.machines.values().filter_map(|machine| machine.os.target.as_ref()) {
            assert_eq!(distribution.facts().imports_packages_of(os), migration.facts().imports_packages_of(os));
        }
        kinds.insert(format!("{distribution:?}").split('(').next().unwrap().to_owned());
    }
    assert_eq!(kinds.len(), 4);
    let later = replank::spec::read(&example("c2015e8c", "kubespray-first-master")).unwrap();
    assert!(Distribution::resolve(&later).is_err());
}

#[test]
fn a_clone_of_an_iterator_over_workers_continues_at_both_ends() {
    let workers: Workers = ["worker-1", "worker-2", "a", "b"].iter().map(|name| MachineName::parse(name).unwrap()).collect();
    let mut names = workers.iter();
    let ends = (names.next().map(MachineName::as_str), names.next_back().map(MachineName::as_str));
    assert_eq!(ends, (Some("worker-1"), Some("b")));
    assert_eq!(names.clone().map(MachineName::as_str).collect::<Vec<_>>(), ["worker-2", "a"]);
    assert_eq!(names.by_ref().count(), 2);
    assert_eq!(names.clone().count(), 0);
}
