//! What other programs have to say about the sources. `./test` runs clippy before the tests, with the rehearsal and without it.

use std::process::Command;

use super::root;

fn run(program: &str, arguments: &[&str], mend: &str) {
    let done = Command::new(program).args(arguments).current_dir(root()).output();
    let done = done.unwrap_or_else(|error| panic!("cannot run `{program}`: {error}; ./test installs what the tests need"));
    let said = [done.stdout, done.stderr].concat();
    assert!(done.status.success(), "\n{}\nmend: {mend}\n", String::from_utf8_lossy(&said));
}

#[test]
fn the_sources_are_formatted() {
    run("cargo", &["fmt", "--all", "--check"], "cargo fmt --all");
}

#[test]
fn the_scripts_are_accepted_by_shellcheck() {
    run(
        "shellcheck",
        &[
            "test",
            ".ci/run",
            ".ci/optimize-library",
            "release/build",
            "release/check",
            "benches/run",
            "docs/make-picture",
            "fuzz/build",
            "fuzz/run",
            "fuzz/keep",
            "compiler/tests/commands/get-kubectl",
            "e2e/lab/hosts",
            "e2e/lab/debian-image",
        ],
        "do what it says, or disable the check in a comment that gives the reason",
    );
}
