//! What the README and the pages under `docs` show is what the program prints today.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

fn read(path: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()
}

/// The fenced block that begins with this text.
fn block(page: &str, begins: &str) -> String {
    let mut blocks = page.split("```").enumerate().filter(|(index, _)| index % 2 == 1).map(|(_, block)| block.trim());
    blocks.find(|block| block.starts_with(begins)).unwrap_or_else(|| panic!("no block that begins with `{begins}`")).to_owned()
}

#[test]
fn the_spec_of_the_readme_compiles_as_the_readme_shows() {
    let (folder, readme) = (tempfile::tempdir().unwrap(), read("README.md"));
    std::fs::write(folder.path().join("migration.yaml"), block(&readme, "yaml").trim_start_matches("yaml")).unwrap();
    let compiled = crate::cli::replank_in(folder.path(), &["compile", "migration.yaml", "-o", "plan"]);
    assert!(compiled.out.lines().count() >= 4 && readme.contains(&compiled.out), "README.md shows other output than {compiled:?}");
}

#[test]
fn translations_have_the_same_blocks_links_and_structure() {
    let structure = |path: String| {
        let page = read(&path);
        let blocks: Vec<String> = page.split("```").skip(1).step_by(2).map(str::to_owned).collect();
        let links = page.split("](").skip(2).filter_map(|rest| rest.split(')').next());
        let links: Vec<String> = links.map(|link| link.replace(".zh.md", ".md")).collect();
        (blocks, links, ["## ", "* ", "| "].map(|start| page.lines().filter(|line| line.starts_with(start)).count()))
    };
    for name in ["README", "docs/start/first-migration"] {
        assert_eq!(structure(format!("{name}.md")), structure(format!("{name}.zh.md")));
    }
}

#[test]
fn the_refusal_reads_as_the_pages_say() {
    let spec = read("examples/k3s-external-etcd/migration.yaml").replace("join: learner", "join: voter");
    let mut child = Command::new(env!("CARGO_BIN_EXE_replank"))
        .args(["check", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    child.stdin.take().unwrap().write_all(spec.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.code(), Some(4));
    let said = String::from_utf8(output.stderr).unwrap();
    let shown = block(&read("docs/reference/safety-model.md"), "error[V202]");
    assert!(said.contains(&shown), "docs/reference/safety-model.md shows\n{shown}\nthe program says\n{said}");
}

#[test]
fn a_stale_plan_reads_as_the_page_on_pull_requests_says() {
    let story = crate::cli::stale::Story::new();
    story.edit("migration.yaml", "10.20.0.26", "10.20.0.36");
    let refused = story.verify(&[]);
    let shown = block(&read("docs/integrations/pull-requests.md"), "error[W103]");
    assert!(refused.err.contains(&shown), "docs/integrations/pull-requests.md shows\n{shown}\nthe program says\n{}", refused.err);
}

#[test]
fn the_rows_of_the_ledger_are_those_of_the_example() {
    let review = read("examples/k3s-external-etcd/plan/REVIEW.md");
    let page = read("docs/reference/safety-model.md");
    let rows: Vec<&str> = page.lines().filter(|line| line.starts_with("|  | ") && line.contains("vm-1")).collect();
    assert!(rows.len() >= 4, "{rows:?}");
    for row in rows {
        // In the review a step leads to its commands.
        let step = row.split('`').nth(1).unwrap_or_default();
        let linked = row.replace(&format!("`{step}`"), &format!("[`{step}`](steps/{step}/step.sh)"));
        assert!(review.lines().any(|line| line == row || line == linked), "not a row of the example: {row}");
    }
}

#[test]
fn a_difference_reads_as_the_page_on_commands_says() {
    const SPEC: &str = "examples/k3s-external-etcd/migration.yaml";
    let folder = tempfile::tempdir().unwrap();
    let fewer = folder.path().join("migration.yaml");
    let edited = read(SPEC).replace("etcd: [phy-1, phy-2, phy-3, phy-4, phy-5]", "etcd: [phy-1, phy-2, phy-3]");
    std::fs::write(&fewer, edited).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_replank"));
    command.current_dir(env!("CARGO_MANIFEST_DIR")).args(["diff", SPEC]).arg(&fewer);
    let said = String::from_utf8(command.output().unwrap().stdout).unwrap();
    for line in block(&read("docs/reference/commands.md"), "uecm-tier-1:").lines().filter(|line| line.trim() != "…") {
        assert!(said.lines().any(|printed| printed == line), "docs/reference/commands.md shows\n{line}\nthe program says\n{said}");
    }
}
