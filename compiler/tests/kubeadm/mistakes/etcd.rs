//! Mistakes about etcd and its disks: members, backups, file systems.

use crate::kubeadm::compiled::{NEW, OLD, example, in_order};

/// A hand-written runbook deletes a disk's content, mounts it by a name that changes, and never adds the line to /etc/fstab at which it looked.
#[test]
fn a_disk_is_looked_at_and_never_wiped_or_mounted() {
    let plan = example();
    for name in NEW {
        let id = format!("10-prepare/{name}");
        in_order(
            &plan.calls(&id, "preconditions"),
            &[&format!("{name}: etcd_assert_absent"), &format!("{name}: control_plane_assert_mounts")],
        );
        let mounts = plan.function(&id, "preconditions", "control_plane_assert_mounts");
        in_order(
            &mounts,
            &["findmnt --verify --tab-file /etc/fstab", "mountpoint -q \"$PLAN_ETCD_DATA_DIR\"", "findmnt -n --fstab --target"],
        );
        assert!(plan.function(&id, "preconditions", "etcd_assert_no_data").contains("$PLAN_ETCD_DATA_DIR"));
    }
    let everything = plan.everything();
    for word in ["/dev/sd", "umount", "mount /", "mkfs"] {
        assert!(!everything.contains(word), "{word}");
    }
}

/// A hand-written runbook adds members in the words of etcd 2.
#[test]
fn a_member_is_added_in_the_words_of_etcd_three() {
    let (plan, id) = (example(), "30-grow-etcd/master-1");
    assert!(plan.calls(id, "run").contains("etcd_add_member master-1 "));
    assert!(plan.function(id, "run", "etcd_ctl").contains("env -i \"${prefix}ETCDCTL_API=3"));
    in_order(&plan.function(id, "run", "etcd_add_member"), &["option=--peer-urls=", r#"add "${@:3}" "$option"#]);
}

/// A hand-written runbook lists three adds in a row.
#[test]
fn each_member_votes_before_the_next_is_added() {
    let plan = example();
    for (name, count) in NEW.iter().zip(4..) {
        let id = format!("30-grow-etcd/{name}");
        let members = [OLD, NEW].concat()[..count].join(",");
        assert!(plan.calls(&id, "verify").contains(&format!("etcd_assert_writable {members}\n")), "{id}");
        assert!(plan.function(&id, "verify", "etcd_assert_writable").contains("etcd_assert_healthy"));
        assert_eq!(plan.step(&id)["after"]["etcd"]["started"], count);
    }
    let needs = &plan.step("30-grow-etcd/master-3")["needs"];
    assert!(needs.as_array().unwrap().iter().any(|need| need == "30-grow-etcd/master-2"), "{needs}");
}

/// A hand-written runbook has six members for as long as it takes.
#[test]
fn one_member_may_fail_at_any_time_and_three_are_left() {
    let plan = example();
    for step in plan.steps() {
        assert!(step["after"]["etcd"]["tolerance"].as_i64().unwrap() >= 1, "{}", step["id"]);
    }
    assert_eq!(plan.steps().last().unwrap()["after"]["etcd"]["voters"], serde_json::json!(NEW));
}

/// An API server ends before the first member that it names.
#[test]
fn old_api_servers_end_before_the_members_that_they_name() {
    let plan = example();
    let last = OLD.map(|name| plan.place(&format!("72-demote-control-planes/{name}"))).into_iter().max();
    let first = OLD.map(|name| plan.place(&format!("80-swap-etcd/{name}"))).into_iter().min();
    assert!(last < first);
}

/// A hand-written runbook removes a member without checking which one is the leader, or whether the others are healthy.
#[test]
fn a_member_leaves_when_the_others_are_well_and_leads_no_more() {
    let plan = example();
    for (name, gone) in OLD.iter().zip(1..) {
        let id = format!("80-swap-etcd/{name}");
        let left = [OLD, NEW].concat()[gone..].join(",");
        assert!(plan.calls(&id, "preconditions").contains(&format!("etcd_assert_healthy {left} {name}\n")));
        in_order(&plan.calls(&id, "run"), &["etcd_snapshot", "etcd_move_leader", "etcd_remove_member", &format!("{name}: etcd_uninstall")]);
        assert!(plan.calls(&id, "verify").contains(&format!("etcd_assert_writable {left}\n")));
    }
}

/// A hand-written runbook changes `--initial-cluster` of members that run, as if it were read again.
#[test]
fn the_final_list_of_members_is_written_and_nothing_restarts_for_it() {
    let plan = example();
    for name in NEW {
        let id = format!("87-settle-etcd/{name}");
        assert!(!plan.part(&id, "run").contains("restart"));
        let unit = plan.file(&format!("steps/{id}/etcd.service"));
        assert!(unit.contains("--initial-cluster-state existing"));
        assert!(OLD.iter().all(|old| !unit.contains(&format!("{old}="))));
    }
}

/// A hand-written runbook has no backup of anything.
#[test]
fn data_keys_and_manifests_of_every_control_plane_are_kept_before_the_first_change() {
    let plan = example();
    assert!(plan.place("20-back-up/etcd") < plan.place("30-grow-etcd/master-1"));
    assert!(plan.place("20-back-up/control-plane") < plan.place("30-grow-etcd/master-1"));
    assert!(plan.calls("20-back-up/etcd", "run").contains("etcd_back_up"));
    let (run, verify) = (plan.calls("20-back-up/control-plane", "run"), plan.calls("20-back-up/control-plane", "verify"));
    for name in OLD {
        assert!(run.contains(&format!("control_plane_back_up {name}\n")), "{name}");
        assert!(verify.contains(&format!("control_plane_assert_backup {name}\n")), "{name}");
        // A way back brings back what its own step kept: what lay there by then.
        let id = format!("72-demote-control-planes/{name}");
        let saves =
            format!("workstation: configuration_save {name} control-plane\nworkstation: control_plane_backup_for_demotion {name}\n");
        assert!(plan.calls(&id, "run").starts_with(&saves));
        for (part, function) in [("run", "control_plane_backup_for_demotion"), ("rollback", "control_plane_undo_demotion")] {
            assert!(plan.function(&id, part, function).contains("$(record_file tar.gz)"));
        }
    }
    assert!(plan.function("20-back-up/control-plane", "run", "control_plane_back_up").contains("paths=(/etc/kubernetes)"));
}
