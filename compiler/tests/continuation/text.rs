//! The user's own text: what is not about the cluster of today stays to the byte, however it is written.

use replank::continuation::{Impossible, Interrupted};
use replank::source::SourceFile;
use replank::spec::{self, Change, NotEditable};
use serde_json::json;

use super::Example;

/// What `replank continue` prints for a spec of the first example that says the same in another way.
fn continued(text: &str, after: &str) -> Result<String, Impossible> {
    let example = Example::named("k3s-external-etcd");
    let file = SourceFile::new("migration.yaml", text);
    let last = example.step(after);
    Interrupted::read(&file, &example.plan, last)?.after(last).map(|continuation| continuation.spec.text().to_owned())
}

fn text() -> String {
    Example::named("k3s-external-etcd").spec.text().to_owned()
}

const LISTS: &str = "\
    controlPlane: [vm-1, vm-2, vm-3]
    etcd: [vm-1, vm-2, vm-3]
    virtualIp: [vm-1, vm-2, vm-3]
";

#[test]
fn a_step_that_changes_nothing_changes_no_byte() {
    assert_eq!(continued(&text(), "20-back-up/control-plane").unwrap(), text());
}

#[test]
fn lists_of_lines_keep_their_comments_and_quotes() {
    let lines = "\
    controlPlane:   # the old rack
      # bought in 2019
      - 'vm-1'      # first
      - vm-2
      - vm-3
    etcd:
    - vm-1
    - \"vm-2\"  # slow disk
    - vm-3
    virtualIp: [vm-1, vm-2, vm-3]
";
    let new = continued(&text().replacen(LISTS, lines, 1), "70-remove-nodes/vm-1").unwrap();
    let expected = "\
    controlPlane:   # the old rack
      # bought in 2019
      - vm-2
      - vm-3
      - phy-1
      - phy-2
      - phy-3
    workers: [phy-4, phy-5, phy-6]
    etcd:
    - vm-1
    - \"vm-2\"  # slow disk
    - vm-3
    - phy-1
    - phy-2
    virtualIp: [phy-1, phy-2, phy-3]
";
    assert!(new.contains(expected), "{new}");
}

/// Every line of a draft of `replank import` has such a comment.
#[test]
fn a_comment_behind_each_bracket_stays() {
    let commented = |text: &str| text.replace("]\n", "]  # origin\n").replace("}\n", "}  # origin\n");
    let text = commented(&text());
    for step in ["30-grow-etcd/phy-1", "60-add-workers/phy-4", "70-remove-nodes/vm-1"] {
        let (new, usual) = (continued(&text, step).unwrap(), continued(&self::text(), step).unwrap());
        assert_eq!(new.replace("  # origin", ""), usual, "{step}");
        assert_eq!(new.matches("  # origin").count(), text.matches("  # origin").count(), "{step}");
    }
}

#[test]
fn line_ends_and_a_byte_order_mark_stay() {
    let windows = format!("\u{feff}{}", text().replace('\n', "\r\n"));
    let new = continued(&windows, "60-add-workers/phy-4").unwrap();
    assert!(new.starts_with('\u{feff}') && !new.replace("\r\n", "").contains('\n'), "{new:?}");
    assert_eq!(new.replace("\r\n", "\n").trim_start_matches('\u{feff}'), continued(&text(), "60-add-workers/phy-4").unwrap());
}

#[test]
fn a_list_of_lines_keeps_its_anchor() {
    let lines = "etcd: &members\n      - vm-1\n      - vm-2\n      - vm-3";
    let new = continued(&text().replacen("etcd: [vm-1, vm-2, vm-3]", lines, 1), "30-grow-etcd/phy-1").unwrap();
    assert!(new.contains(&format!("{lines}\n      - phy-1\n")), "{new}");
}

#[test]
fn a_list_that_another_place_refers_to_is_not_changed_behind_its_back() {
    let shared = LISTS.replace("controlPlane: [", "controlPlane: &old [").replace("etcd: [vm-1, vm-2, vm-3]", "etcd: *old");
    let new = continued(&text().replacen(LISTS, &shared, 1), "30-grow-etcd/phy-1").unwrap();
    assert!(new.contains("controlPlane: &old [vm-1, vm-2, vm-3]\n    etcd: [vm-1, vm-2, vm-3, phy-1]\n"), "{new}");
    let shared = LISTS.replace("controlPlane: [", "controlPlane: &old [").replace("virtualIp: [vm-1, vm-2, vm-3]", "virtualIp: *old");
    let refused = continued(&text().replacen(LISTS, &shared, 1), "40-add-control-plane/phy-1");
    assert!(matches!(refused, Err(Impossible::NotEditable(NotEditable { is_shared: true, .. }))), "{refused:?}");
}

#[test]
fn who_has_begun_to_edit_the_target_or_the_state_of_a_machine_may_go_on() {
    let edited = text().replace("etcd: [phy-1, phy-2, phy-3, phy-4, phy-5]", "etcd: [phy-1, phy-2, phy-3]");
    let new = continued(&edited, "30-grow-etcd/phy-2").unwrap();
    assert!(new.contains("    etcd: [vm-1, vm-2, vm-3, phy-1, phy-2]\n") && new.contains("    etcd: [phy-1, phy-2, phy-3]\n"), "{new}");
    // It was a member before it failed, and the new plan has to know that.
    let failed = text().replace("phy-1: {address: 10.20.0.21, ", "phy-1: {address: 10.20.0.21, state: failed, ");
    let failed = failed.replace("[phy-1, phy-2, phy-3", "[phy-2, phy-3").replace("phy-4, phy-5]", "phy-4]");
    let new = continued(&failed, "30-grow-etcd/phy-2").unwrap();
    assert!(new.contains("    etcd: [vm-1, vm-2, vm-3, phy-1, phy-2]\n") && new.contains("state: failed"), "{new}");
}

#[test]
fn a_spec_of_another_cluster_is_no_spec_of_this_plan() {
    let other = text().replace("phy-1", "phy-9");
    let Err(Impossible::AnotherSpec(why)) = continued(&other, "30-grow-etcd/phy-1") else { panic!("it was taken for the same") };
    assert!(why.starts_with("the plan was compiled from another spec"), "{why}");
}

/// Every kind of change in every kind of place, read back by the same reader.
#[test]
fn a_value_is_changed_where_it_stands() {
    let edited = |from: &str, to: &str, change: Change| {
        let text = text();
        assert!(text.contains(from) || from.is_empty());
        let file = SourceFile::new("migration.yaml", text.replacen(from, to, 1));
        let document = spec::read(&file).unwrap();
        spec::edited(&document, &file, &[change]).unwrap()
    };
    let list = "/spec/source/controlPlane";
    let of = |names: &[&str]| Change::set(list, json!(names));
    let cases = [
        (LISTS, LISTS, of(&["vm-2"]), "controlPlane: [vm-2]\n"),
        (LISTS, LISTS, of(&["vm-3", "vm-1"]), "controlPlane: [vm-3, vm-1]\n"),
        (LISTS, LISTS, of(&["vm-1", "123"]), "controlPlane: [vm-1, \"123\"]\n"),
        ("[vm-1, vm-2, vm-3]", "[vm-1,  # a\n      vm-2,  # b\n      vm-3]", of(&["vm-2", "vm-9"]), "[vm-2, vm-9]"),
        ("", "", Change::set("/spec/policy/order", "removeThenAdd"), "order: removeThenAdd\n"),
        ("", "", Change::remove("/spec/policy/order"), "  policy:\n    etcd:"),
        ("", "", Change::remove("/spec/machines/phy-1/leftovers"), "phy-1: {address: 10.20.0.21, ssh: {port: 2222}}\n"),
        ("", "", Change::remove("/spec/machines/phy-1/ssh"), "phy-1: {address: 10.20.0.21, leftovers: remove}\n"),
        ("", "", Change::set("/spec/machines/vm-1/state", "failed"), "vm-1: {address: 10.20.0.11, state: failed}\n"),
    ];
    for (from, to, change, expected) in cases {
        let new = edited(from, to, change);
        assert!(new.contains(expected), "`{expected}` is missing in\n{new}");
    }
}
