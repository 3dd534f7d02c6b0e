//! k3s on SQLite.

use serde_json::json;

use super::{Spec, ids};

const CONVERSION: &str = "15-convert-datastore/m-a";

fn grown() -> Spec {
    Spec::k3s("sqlite", "a/w", "abc/w")
}

#[test]
fn agents_change_without_a_command_for_etcd_or_a_change_of_the_server() {
    let replaced = Spec::k3s("sqlite", "a/vw", "a/vx");
    let reinstalled = Spec::k3s("sqlite", "a/vw", "a/vw").with("machines/m-w/os", json!({"source": "debian-12", "target": "debian-13"}));
    let failed = replaced.clone().with("machines/m-w/state", json!("failed"));
    let leftovers = replaced.clone().with("machines/m-x/leftovers", json!("remove"));
    for spec in [replaced.clone().succeeding('x', 'w'), replaced, reinstalled.clone().moving("v"), reinstalled, failed, leftovers] {
        let plan = spec.plan();
        assert!(!plan.all_calls().contains("etcd"), "{}", plan.all_calls());
        assert!(!ids(&plan).iter().any(|id| id.contains("m-a")), "{:?}", ids(&plan));
        assert!(plan.file("steps/20-back-up/control-plane/k3s-settings").contains("\ndatastore sqlite\n"));
    }
}

#[test]
fn the_conversion_is_the_first_change_and_its_outage_must_be_accepted() {
    assert_eq!(grown().codes(), "V102");
    let plan = grown().accepting().plan();
    assert_eq!(ids(&plan).into_iter().find(|id| !id.starts_with("10-")), Some(CONVERSION));
    assert!(!plan.calls("10-prepare/m-b", "preconditions").contains("k3s_assert_not_member"));
    assert_eq!(plan.step(CONVERSION)["during"]["apiServers"], 0);
    assert!(plan.calls(CONVERSION, "rollback").contains("k3s_restore_sqlite"));
    assert!(plan.file("REVIEW.md").contains("datastore SQLite → embedded etcd"));
    assert!(grown().accepting().codes_without(CONVERSION).contains(&"V405"));
}

#[test]
fn the_review_and_the_page_show_the_datastore_before_and_after() {
    let with_agent = |datastore| Spec::k3s(datastore, "a/v", "a/vw");
    for (spec, expected) in [
        (with_agent("sqlite"), ["SQLite", "SQLite"]),
        (grown().accepting(), ["SQLite", "etcd"]),
        (with_agent("embedded"), ["etcd", "etcd"]),
    ] {
        let plan = spec.plan();
        let review = plan.file("REVIEW.md");
        let shown: Vec<_> = review.lines().filter_map(|line| line.strip_prefix("  subgraph etcd[\"")?.strip_suffix("\"]")).collect();
        assert_eq!(shown, expected);
        let page = crate::page::html(&serde_json::from_str(plan.file("plan.json")).unwrap(), &[]);
        for text in [review, &page] {
            assert_eq!(text.contains("The datastore is SQLite today."), expected.contains(&"SQLite"));
        }
    }
}

#[test]
fn every_change_of_the_server_converts_first() {
    for spec in
        [Spec::k3s("sqlite", "a/w", "b/w"), Spec::k3s("sqlite", "a/w", "a/w").moving("a").with_spare(), Spec::k3s("sqlite", "a/vw", "avw/")]
    {
        assert!(ids(&spec.accepting().plan()).contains(&CONVERSION));
    }
}

#[test]
fn releases_that_would_start_an_empty_cluster_are_refused() {
    let at = |spec: Spec, version: &str| spec.with("cluster/distribution/k3s/version", json!(format!("{version}+k3s1")));
    for version in ["v1.21.14", "v1.22.1", "v1.30.13", "v1.31.9", "v1.32.5", "v1.33.1"] {
        assert!(at(grown(), version).codes().contains("M203"), "{version}");
        assert_ne!(at(Spec::k3s("sqlite", "a/v", "a/vw"), version).plan().steps().count(), 0);
    }
    for version in ["v1.29.15", "v1.30.12", "v1.30.14", "v1.32.6", "v1.33.0", "v1.34.1"] {
        assert_eq!(at(grown(), version).codes(), "V102", "{version}");
    }
}

#[test]
fn sqlite_has_one_running_server() {
    assert_eq!(Spec::k3s("sqlite", "ab/w", "abc/w").codes(), "M222");
    assert!(Spec::k3s("sqlite", "a/w", "b/w").with("machines/m-a/state", json!("failed")).codes().contains("M222"));
}
