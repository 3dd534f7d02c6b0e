//! Runs the commands of the README, of `docs/start` and of `docs/guides`, and keeps the manual short.

use std::fs;
use std::path::Path;
use std::process::Command;

use replank::diag::Code;
use serde_json::Value;

use crate::house::{files, root};

/// `collect.sh` only reads its arguments, and a collected cluster takes its place. `run.sh` makes a dry run, and may refuse a step that is not due.
/// Only `take-over` reads from the machines in a dry run.
const WITHOUT_A_CLUSTER: &str = r#"set -e
kubectl() { echo 'no cluster' >&2; return 1; }
ssh() { return 255; }
export -f kubectl ssh
sudo() { "$@" --help > /dev/null; }
bash() {
  local expected='not begun|the next step is|no cluster'
  if [ "${2:-}" = take-over ]; then expected='expected an ssh connection'; fi
  case $1 in
    collect.sh) command bash "$@" --help > /dev/null ;;
    *) command bash "$@" --dry-run 2> refusal || { cat refusal >&2; grep -qE "$expected" refusal; } ;;
  esac
}
"#;

/// What each page starts from.
const FIRST_PLAN: &str = r#"cp -r "$REPOSITORY/compiler/tests/import/files/collected" cluster
replank import cluster/ --replace control-1=control-4:10.40.0.14 -o migration.yaml
replank compile migration.yaml -o plan"#;

fn run(page: &str, directory: &Path, script: &str) -> String {
    let programs = Path::new(env!("CARGO_BIN_EXE_replank")).parent().unwrap().display();
    let mut bash = Command::new("bash");
    bash.args(["-c", &format!("{WITHOUT_A_CLUSTER}{script}")]).current_dir(directory).env("HOME", directory).env("REPOSITORY", root());
    let done = bash.env("PATH", format!("{programs}:{}", std::env::var("PATH").unwrap())).env_remove("KUBECONFIG").output().unwrap();
    assert!(done.status.success(), "{page}:\n{script}\n{}", String::from_utf8_lossy(&done.stderr));
    String::from_utf8(done.stdout).unwrap()
}

fn merge(into: &mut Value, patch: Value) {
    match (into, patch) {
        (Value::Object(into), Value::Object(patch)) => {
            patch.into_iter().for_each(|(key, value)| merge(into.entry(key).or_insert(Value::Null), value));
        }
        (into, patch) => *into = patch,
    }
}

/// A block with `apiVersion` is a whole spec. Any other one is added to the spec.
fn edit_spec(path: &Path, block: &str) {
    let mut spec =
        if block.contains("apiVersion") { Value::Null } else { serde_yaml::from_str(&fs::read_to_string(path).unwrap()).unwrap() };
    merge(&mut spec, serde_yaml::from_str(block).unwrap());
    fs::write(path, serde_yaml::to_string(&spec).unwrap()).unwrap();
}

/// Returns the number of blocks that have run.
fn follow(page: &str, text: &str, first: &Path) -> usize {
    let (folder, mut output) = (tempfile::tempdir().unwrap(), String::new());
    let directory = folder.path();
    run(page, directory, &format!("cp -r '{}'/. .", first.display()));
    let blocks = text.split("```").skip(1).step_by(2).filter_map(|block| block.split_once('\n'));
    let followed = blocks.filter(|&(language, block)| {
        match language {
            "sh" if block.contains("-o migration.yaml") => output = run(page, directory, &format!("rm -f migration.yaml\n{block}")),
            "sh" if text.contains("\ncd plan\n") => output = run(page, &directory.join("plan"), block.trim_start_matches("cd plan\n")),
            "sh" => output = run(page, directory, block),
            "text" => assert!(output.contains(block), "{page} shows\n{block}\nand the command prints\n{output}"),
            "yaml" => {
                edit_spec(&directory.join("migration.yaml"), block);
                run(page, directory, "replank check migration.yaml");
            }
            _ => return false,
        }
        true
    });
    followed.count()
}

fn start_and_guides() -> Vec<(String, String)> {
    let readme = ("README.md".to_owned(), fs::read_to_string(root().join("README.md")).unwrap());
    files("docs/start").into_iter().chain(files("docs/guides")).chain([readme]).filter(|(path, _)| !path.ends_with(".zh.md")).collect()
}

#[test]
fn the_commands_and_specs_of_the_guides_work() {
    let first = tempfile::tempdir().unwrap();
    run("the first plan", first.path(), FIRST_PLAN);
    let count: usize = start_and_guides().iter().map(|(page, text)| follow(page, text, first.path())).sum();
    assert!(count >= 35, "only {count} blocks have a language that this test runs");
}

#[test]
fn the_manual_keeps_within_its_word_limits() {
    let words = |pages: Vec<(String, String)>| pages.iter().map(|(_, text)| text.split_whitespace().count()).sum::<usize>();
    let is_written = |path: &str| path.ends_with(".md") && !path.contains("/diagnostics/") && !path.ends_with("/spec.md");
    let at_the_top = ["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "CHANGELOG.md"];
    let at_the_top = at_the_top.map(|path| (path.to_owned(), fs::read_to_string(root().join(path)).unwrap()));
    let all = words(files("docs").into_iter().filter(|(path, _)| is_written(path)).chain(at_the_top).collect());
    assert!(words(start_and_guides()) <= 12_000 && all <= 35_000, "{} and {all} words", words(start_and_guides()));
}

#[test]
fn the_index_lists_every_diagnostic() {
    let path = root().join("docs/diagnostics/README.md");
    let page = fs::read_to_string(&path).unwrap();
    let head = page.split_inclusive("| --- | --- |\n").next().unwrap();
    let rows = Code::ALL.iter().map(|code| format!("| [{0}]({0}.md) | {1} |\n", code.name(), code.headline()));
    let expected = format!("{head}{}", rows.collect::<String>());
    if std::env::var_os("REPLANK_UPDATE").is_some() {
        fs::write(&path, &expected).unwrap();
    }
    assert!(fs::read_to_string(&path).unwrap() == expected, "the index is out of date: run REPLANK_UPDATE=1 ./test manual::");
}
