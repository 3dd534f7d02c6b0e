//! What random plans say about the API while an API server restarts.

use std::collections::BTreeSet;

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use replank::pipeline::compile;
use replank::source::SourceFile;

use super::generate::spec;
use super::safety::accepting;
use crate::compiled::document;

#[test]
fn a_step_says_that_the_api_is_unavailable_where_no_other_server_runs() {
    let mut runner = TestRunner::deterministic();
    let specs = std::iter::repeat_with(|| spec().new_tree(&mut runner).unwrap().current()).filter(|spec| spec.systemd.is_none());
    let mut seen = BTreeSet::new();
    for plan in specs.filter_map(|spec| compile(&SourceFile::new("migration.yaml", accepting(&spec)?.text()), &[]).ok()).take(40) {
        for step in document(&plan).steps.iter().filter(|step| step.action.starts_with("control-plane.repoint")) {
            let (is_alone, words) = (step.after.api_servers.len() == 1, format!("{:?}", step.words));
            assert_eq!(words.contains("so the API is unavailable"), is_alone, "{words}");
            seen.insert(is_alone);
        }
    }
    assert_eq!(seen.len(), 2);
}
