//! An etcd that has nothing to do with the migration goes on with its program, its data and its unit.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use super::machine::{Machine, commands, done, plan, refused};

const PREPARE: &str = "10-prepare/d";

/// A program of its own, which can be told apart from another release.
fn program(machine: &Machine, name: &str) -> String {
    let from =
        std::env::var("PATH").unwrap().split(':').map(|folder| format!("{folder}/etcd")).find(|path| fs::metadata(path).is_ok()).unwrap();
    let to = machine.write(name, "");
    fs::copy(from, &to).unwrap();
    fs::set_permissions(&to, fs::Permissions::from_mode(0o755)).unwrap();
    to.to_str().unwrap().to_owned()
}

/// The member `a` has its programs in srv/etcd, and they are of another release.
fn with_member() -> Machine {
    let machine = Machine::new();
    machine.write(
        "bin/ssh",
        "#!/bin/bash\ncase $* in *@192.0.2.11*) exec < <(sed -u s,/opt/etcd,/srv/etcd,g 2> /dev/null) ;; esac\nbash -c \"${!#}\"\n",
    );
    for name in ["etcd", "etcdctl"] {
        machine.write(&format!("srv/etcd/{name}"), "of the cluster");
    }
    machine
}

#[test]
fn a_program_that_another_service_uses_is_not_replaced() {
    let question = commands(&plan(&[]), PREPARE, "preconditions", "uses the program that will be replaced");
    let look = |machine: &Machine| machine.run(&question);
    let mut machine = with_member();
    done(&look(&machine));
    let etcd = program(&machine, "opt/etcd/etcd");
    done(&look(&machine));
    let unit = machine.write("etc/systemd/system/etcd-events.service", &format!("[Service]\nExecStart={etcd} --name events\n"));
    refused(&look(&machine), "etcd-events.service");
    fs::rename(unit, machine.path("etc/systemd/system/etcd.service")).unwrap();
    done(&look(&machine));
    machine.start_etcd(&etcd, "var/lib/etcd-events", &[], &[]);
    refused(&look(&machine), "var/lib/etcd-events");
}

#[test]
fn an_idle_program_is_kept_and_comes_back() {
    let (plan, machine) = (plan(&[]), with_member());
    for name in ["etcd", "etcdctl"] {
        machine.write(&format!("opt/etcd/{name}"), "of before");
    }
    for _ in 0..2 {
        done(&machine.run(&commands(&plan, PREPARE, "run", "Copy the cluster's own")));
        assert_eq!(machine.read("opt/etcd/etcd"), "of the cluster");
    }
    done(&machine.run(&commands(&plan, PREPARE, "rollback", "programs")));
    assert_eq!([machine.read("opt/etcd/etcd"), machine.read("opt/etcd/etcdctl")], ["of before", "of before"]);
}

#[test]
fn a_unit_that_lies_there_is_named_and_so_is_what_would_add_to_the_new_one() {
    let question = commands(&plan(&[]), PREPARE, "preconditions", "No etcd runs here");
    let machine = Machine::new();
    done(&machine.run(&question));
    let file = machine.write("etc/systemd/system/etcd.service.d/limits.conf", "[Service]\nEnvironment=ETCD_NAME=x\n");
    refused(&machine.run(&question), "etcd.service.d/limits.conf");
    fs::remove_file(file).unwrap();
    machine.write("etc/systemd/system/etcd.service", "[Service]\nExecStart=/opt/other\n");
    refused(&machine.run(&question), "set leftovers: remove for d");
}

#[test]
fn data_that_another_etcd_works_on_is_not_moved_with_an_older_installation() {
    let plan = plan(&[("d: {address: 192.0.2.14}", "d: {address: 192.0.2.14, leftovers: remove}")]);
    let aside = commands(&plan, PREPARE, "run", "Stop and disable an old etcd");
    let mut machine = Machine::new();
    machine.write("etc/systemd/system/etcd.service", "[Service]\nExecStart=/opt/other\n");
    machine.start_etcd("etcd", "var/lib/etcd", &[], &[]);
    refused(&machine.run(&aside), "expected no process with data in");
    assert!(machine.path("var/lib/etcd/member/snap/db").exists());
    let mut machine = Machine::new();
    machine.write("etc/systemd/system/etcd.service", "[Service]\nExecStart=/opt/other\n");
    let pid = machine.start_etcd("etcd", "var/lib/etcd", &[], &[]);
    machine.is_service(pid);
    done(&machine.run(&aside));
    assert!(!machine.path("var/lib/etcd/member").exists() && !machine.path("etc/systemd/system/etcd.service").exists());
    assert!(machine.path("var/backups/replank/swap/etcd.service.before-replank").exists());
}
