//! Plan directories of later releases: a new minor version of `plan.json` is read, and a new major version is refused.

use std::fs;

use replank::format::FORMAT_VERSION;

use super::replank_in;
use super::stale::Story;

const STEP: &str = "40-add-control-plane/phy-1";

/// A plan in the full form, whose `plan.json` differs from today's in its version alone.
fn with_version(version: &str) -> Story {
    let story = Story::new();
    story.edit("migration.yaml", "planFormat: compact", "planFormat: full");
    fs::remove_dir_all(story.path().join("plan")).unwrap();
    assert_eq!(replank_in(story.path(), &["compile", "migration.yaml", "-o", "plan"]).exit, 0);
    story.edit("plan/plan.json", &format!("{FORMAT_VERSION:?}"), &format!("{version:?}"));
    story.sign(&[]);
    story
}

#[test]
fn a_later_minor_version_is_read() {
    let ran = replank_in(with_version("1.999").path(), &["expand", "plan"]);
    assert!(ran.exit == 0 && ran.out.contains("phy-1"), "{}: {}", ran.exit, ran.err);
}

#[test]
fn a_later_major_version_is_refused_with_advice() {
    let story = with_version("3.0");
    let cases: [(&[&str], &str); 4] = [
        (&["continue", "migration.yaml", "--plan", "plan", "--after", STEP], "use the release of replank that compiled it"),
        (&["page", "plan", "-o", "-"], "unknown `formatVersion` \"3.0\""),
        (&["expand", "plan"], "unknown `formatVersion` \"3.0\""),
        (&["diff", "plan", "migration.yaml"], "unknown `formatVersion` \"3.0\""),
    ];
    for (arguments, message) in cases {
        let ran = replank_in(story.path(), arguments);
        assert!(ran.exit == 5 && ran.out.is_empty() && ran.err.contains(message), "{arguments:?}: {}: {}", ran.exit, ran.err);
    }
}
