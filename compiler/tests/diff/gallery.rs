//! For each example a dozen edits, each compared with the oracle. `snapshots/diffs` has the comment that a pull request would get for one
//! edit of each kind; `REPLANK_UPDATE=1` writes those.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;

use replank::diff::DiffDocument;
use replank::diff::document::Fate;
use replank::diff::show::markdown;

use super::oracle::faults;
use super::{compare, example, root, side};

type Stories = BTreeMap<String, BTreeMap<String, Vec<(String, String)>>>;

/// All edits of this example have a snapshot.
const COMPLETE: &str = "k3s-replace-one";

/// Kinds of edit that `COMPLETE` does not have.
const OTHER_KINDS: [&str; 10] = [
    "k3s-embedded-grow/a-hook-added",
    "k3s-external-etcd/a-hook-moved",
    "k3s-external-etcd/a-lower-tolerance-and-members-that-vote-at-once",
    "k3s-external-etcd/two-addresses-swapped",
    "k3s-replace-dead-server/a-volume-more",
    "kubeadm-workers/the-old-one-has-failed",
    "kubeadm-workers/a-change-window-added",
    "kubean-os-in-place/a-reason-reworded",
    "kubespray-first-master/an-argument-less",
    "systemd-relocate-master/bigger-batches",
];

fn stories() -> Stories {
    serde_yaml::from_str(include_str!("stories.yaml")).unwrap()
}

/// The spec after a story's edits.
fn edited(base: &str, edits: &[(String, String)]) -> String {
    edits.iter().fold(base.to_owned(), |text, (from, to)| {
        assert!(text.contains(from.as_str()), "the spec does not hold `{from}`");
        text.replace(from.as_str(), to)
    })
}

fn has_snapshot(story: &str) -> bool {
    story.split('/').next() == Some(COMPLETE) || OTHER_KINDS.contains(&story)
}

/// Compares each selected story with the oracle. Returns its name, its difference and its comment.
fn compared(is_selected: impl Fn(&str) -> bool) -> Vec<(String, DiffDocument, String)> {
    let mut results = Vec::new();
    for (name, stories) in stories() {
        let base = example(&name);
        let before = LazyCell::new(|| side("migration.yaml", &base));
        for (story, edits) in
            stories.iter().map(|(story, edits)| (format!("{name}/{story}"), edits)).filter(|(story, _)| is_selected(story))
        {
            let after = side("migration.yaml", &edited(&base, edits));
            let found = compare(&before, &after);
            assert_eq!(faults(&before, &after, &found), Vec::<String>::new(), "{story}");
            let comment = markdown::comment(&found, markdown::BUDGET, "replank diff git:main:migration.yaml migration.yaml");
            check(&story, &found, &comment);
            results.push((story, found, comment));
        }
    }
    results
}

/// The expected files, by their paths below `snapshots/diffs`.
fn painted() -> BTreeMap<String, String> {
    let mut files = BTreeMap::new();
    let mut index = String::from(
        "# What a reviewer is shown\n\nOne edit of the spec of an example, and the comment that `replank diff --format markdown` makes of it. Written by \
         `compiler/tests/diff/gallery.rs`.\n\n| edit | steps that differ | the same but for a name or address |\n| --- | ---: | ---: |\n",
    );
    for (story, found, comment) in compared(has_snapshot) {
        let renamed = found.steps.iter().filter(|step| step.fate == Fate::Renamed).count();
        let _ = writeln!(index, "| [{story}]({story}.md) | {} | {renamed} |", found.steps.len() - renamed);
        files.insert(format!("{story}.md"), comment);
    }
    assert_eq!(files.len(), 12 + OTHER_KINDS.len(), "an entry of OTHER_KINDS is not in stories.yaml");
    files.insert("README.md".to_owned(), index);
    files
}

#[test]
#[ignore = "takes a minute: ./test release"]
fn the_stories_without_a_snapshot_agree_with_the_oracle() {
    assert!(compared(|story| !has_snapshot(story)).len() > 100);
}

/// What holds for every story.
fn check(story: &str, found: &DiffDocument, comment: &str) {
    assert!(comment.len() <= markdown::BUDGET, "{story}: {} bytes", comment.len());
    let edits = found.edits.as_ref().unwrap();
    for step in &found.steps {
        assert!(!step.edits.is_empty(), "{story}: no edit is named for {}", step.id);
    }
    if story.ends_with("a-comment-added") {
        assert!(found.is_nothing() && edits.is_empty(), "{story}: a comment of the spec changes no step");
    }
}

#[test]
fn the_gallery_shows_what_a_reviewer_is_shown() {
    let folder = root().join("snapshots/diffs");
    let pictures = painted();
    if std::env::var_os("REPLANK_UPDATE").is_some() {
        let _ = fs::remove_dir_all(&folder);
        for (path, text) in &pictures {
            let path = folder.join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
    }
    for (path, text) in &pictures {
        let found = fs::read_to_string(folder.join(path)).unwrap_or_default();
        assert!(found == *text, "snapshots/diffs/{path} is not what a reviewer is shown today: paint it anew with REPLANK_UPDATE=1");
    }
    let hung = crate::house::files("snapshots/diffs").into_iter().map(|(path, _)| path.replace("snapshots/diffs/", "")).collect::<Vec<_>>();
    assert_eq!(hung, pictures.keys().cloned().collect::<Vec<_>>(), "a picture without its story");
}

#[test]
fn each_example_has_a_dozen_stories() {
    for (name, stories) in stories() {
        assert_eq!(stories.len(), 12, "{name}");
    }
    let examples = fs::read_dir(root().join("examples")).unwrap().filter(|entry| entry.as_ref().unwrap().path().is_dir()).count();
    assert_eq!(stories().len(), examples);
}
