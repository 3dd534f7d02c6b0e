//! What an earlier run has made or kept counts for nothing in this one; and nothing goes before the cluster has proved that it does without it.

use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt;
use std::time::{Duration, SystemTime};

use super::machine::{Machine, commands, done, plan};
use crate::kubeadm::compiled::in_order;

const ADD: &str = "30-grow-etcd/d";
const UNIT: &str = "etc/systemd/system/etcd.service";

/// A machine on which a step of this name has started a member, and a run that has begun after that, or before.
fn with_member(begun_after: bool) -> Machine {
    let machine = Machine::new();
    let unit = machine.write(UNIT, &format!("# Made by replank 0.2.0 for step {ADD}.\n[Service]\n"));
    machine.write("var/lib/etcd/member/snap/db", "");
    let hour = Duration::from_secs(3600);
    let made = SystemTime::now() - hour;
    File::options().append(true).open(unit).unwrap().set_modified(made).unwrap();
    let run = File::options().append(true).open(machine.path("var/backups/replank/swap/run")).unwrap();
    run.set_modified(if begun_after { made + hour / 2 } else { made - hour }).unwrap();
    machine.write("state/MainPID", "0");
    machine
}

/// The way back on the machine itself, where the cluster says that it is no member.
fn undo(machine: &Machine) -> String {
    let etcdctl =
        machine.write("opt/etcd/etcdctl", "#!/bin/sh\necho 'a1, started, a, http://192.0.2.11:2380, http://192.0.2.11:2379, false'\n");
    fs::set_permissions(etcdctl, fs::Permissions::from_mode(0o755)).unwrap();
    done(&machine.run(&commands(&plan(&[]), ADD, "rollback", "Remove what this step created")))
}

#[test]
fn a_way_back_deletes_the_member_that_its_own_run_has_started() {
    let machine = with_member(false);
    undo(&machine);
    assert!(!machine.path(UNIT).exists() && !machine.path("var/lib/etcd/member").exists());
}

#[test]
fn a_member_of_an_earlier_run_is_not_deleted() {
    let machine = with_member(true);
    assert!(undo(&machine).contains("nothing is deleted"));
    assert!(machine.path(UNIT).exists() && machine.path("var/lib/etcd/member/snap/db").exists());
}

#[test]
fn a_member_of_an_earlier_run_does_not_pass_for_a_step_that_was_begun() {
    let question = commands(&plan(&[]), ADD, "preconditions", "The data directory of etcd is empty");
    for (begun_after, expected) in [(false, true), (true, false)] {
        let machine = with_member(begun_after);
        machine.write("state/MainPID", "1");
        assert_eq!(machine.run(&question).status.success(), expected);
    }
}

#[test]
fn the_final_unit_is_taken_back_once_and_kept_anew() {
    let plan = plan(&[]);
    let machine = with_member(false);
    let keep = commands(&plan, "87-settle-etcd/d", "run", "Back up the current unit");
    let back: Vec<String> = plan.step("87-settle-etcd/d")["rollback"]
        .as_array()
        .unwrap()
        .iter()
        .map(|command| command["shell"].as_str().unwrap().to_owned())
        .collect();
    let before = machine.read(UNIT);
    done(&machine.run(&keep));
    fs::write(machine.path(UNIT), "final").unwrap();
    done(&machine.run(&back));
    assert_eq!(machine.read(UNIT), before);
    // A person mends something, and the step is done again.
    fs::write(machine.path(UNIT), "mended").unwrap();
    done(&machine.run(&back));
    assert_eq!(machine.read(UNIT), "mended", "there is nothing to bring back");
    done(&machine.run(&keep));
    fs::write(machine.path(UNIT), "final").unwrap();
    done(&machine.run(&back));
    assert_eq!(machine.read(UNIT), "mended");
}

#[test]
fn data_goes_after_the_others_have_taken_a_write_without_it() {
    let v2 = crate::systemd::example();
    let v3 = plan(&[]);
    in_order(&v3.calls("80-swap-etcd/c", "run"), &["etcd_remove_member c ", "etcd_assert_writable a,b,d\n", "c: etcd_uninstall "]);
    in_order(&v3.calls(ADD, "rollback"), &["etcd_remove_member d ", "etcd_assert_writable a,b,c\n", "d: etcd_undo_start "]);
    let order = |last| ["etcd_remove_member ", "etcd2_assert_writable ", last];
    in_order(&v2.calls("80-swap-etcd/etcd-old-1", "run"), &order("etcd-old-1: etcd_uninstall "));
    in_order(&v2.calls("30-grow-etcd/etcd-new-1", "rollback"), &order("etcd-new-1: etcd_undo_start "));
}
