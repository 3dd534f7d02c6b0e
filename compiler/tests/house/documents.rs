//! The documents at the top of the repository, and the one command that tests everything.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt;

use super::{assert_none, files, root};

const COMMAND: &str = "./test";

#[test]
fn the_documents_that_a_newcomer_looks_for_are_there() {
    let expected = ["README.md", "README.zh.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "CHANGELOG.md"];
    let findings: Vec<_> = expected.iter().filter(|path| !root().join(path).is_file()).map(|path| format!("{path}: is missing")).collect();
    assert_none(&findings, "each answers a question that people come with", "write it");
}

#[test]
fn what_runs_in_ci_is_what_the_readme_says() {
    let read = |path: &str| fs::read_to_string(root().join(path)).unwrap_or_default();
    let ci = read(".ci/run");
    let levels: Vec<&str> =
        ci.lines().filter_map(|line| line.strip_prefix(COMMAND)).map(|rest| rest.split(' ').nth(1).unwrap_or("")).collect();
    assert_eq!(levels, ["", "e2e"]);
    assert!(read("README.md").contains(COMMAND), "README.md does not say that `{COMMAND}` runs the tests");
    for path in [".ci/run", "test"] {
        let mode = fs::metadata(root().join(path)).unwrap().permissions().mode();
        assert_eq!(mode & 0o111, 0o111, "{path} is not executable: chmod +x {path}");
    }
}

/// What stands in backticks in the first column of each table that is headed `program`, in one page.
fn described_programs(page: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut is_inside = false;
    for line in page.lines() {
        let first = line.strip_prefix('|').and_then(|row| row.split('|').next()).map(str::trim);
        is_inside = first.is_some_and(|cell| is_inside || cell == "program");
        found.extend(first.filter(|_| is_inside).into_iter().flat_map(|cell| cell.split('`').skip(1).step_by(2)).map(str::to_owned));
    }
    found
}

#[test]
fn every_program_of_a_rehearsal_has_its_place_on_a_page_and_no_page_tells_of_one_that_is_gone() {
    const FOLDER: &str = "compiler/rehearse/stand_ins/";
    let programs: BTreeSet<String> =
        files(FOLDER).into_iter().filter_map(|(path, _)| Some(path.strip_prefix(FOLDER)?.to_owned())).collect();
    let described: BTreeSet<String> = files("compiler/rehearse/notes").iter().flat_map(|(_, page)| described_programs(page)).collect();
    let missing = programs.difference(&described).map(|path| format!("{FOLDER}{path}: is described on no page"));
    let gone = described.difference(&programs).map(|path| format!("compiler/rehearse/notes: describes `{path}`, which is not there"));
    let reason = "a rehearsal proves as much as its stand-ins are true, and a reader must be able to look that up";
    assert_none(
        &missing.chain(gone).collect::<Vec<_>>(),
        reason,
        "name it in a table headed `program` in compiler/rehearse/notes, and say what it models",
    );
}

#[test]
fn programs_are_read_from_the_tables_that_are_headed_so_alone() {
    let page = "| program | is |\n| --- | --- |\n| `a/b` and `c` | `d` |\n\n| call | |\n| --- | --- |\n| `e` | |\n";
    assert_eq!(described_programs(page), BTreeSet::from(["a/b".to_owned(), "c".to_owned()]));
}

#[test]
fn every_ignored_test_is_run_by_the_release_level_or_by_another_test() {
    let script = fs::read_to_string(root().join("test")).unwrap();
    let mut findings = Vec::new();
    for (path, text) in files("compiler") {
        for ignored in text.split("\n#[ignore").skip(1) {
            let name = ignored.split_once("\nfn ").and_then(|(_, rest)| rest.split('(').next()).unwrap_or_default();
            let is_long = ignored.lines().next().is_some_and(|line| line.ends_with(": ./test release\"]"));
            findings.extend((is_long == script.contains(name)).then(|| format!("{path}: {name}")));
        }
    }
    let mend = "end its reason with `: ./test release`; if another test starts it, name it under `helpers` in ./test instead";
    assert_none(&findings, "a test that no command runs is not a test", mend);
}
