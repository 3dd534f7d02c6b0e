//! What a step writes over lies under its run first, and a rollback brings back what this run has found, whatever an earlier migration has left.

use std::fs::File;
use std::time::{Duration, SystemTime};

use super::machine::Machine;
use super::{SWAP, compiled, script, step};
use crate::calls::is_call_of;

/// The file that a step ships, in its place.
fn ship(machine: &Machine, step: &str, file: &str, place: &str) {
    machine.write(place, &compiled(SWAP).tree.files[&format!("steps/{step}/{file}")]);
}

/// Written before this run was begun.
fn write_before_the_run(machine: &Machine, path: &str, text: &str) {
    machine.write(path, text);
    File::options().write(true).open(machine.path(path)).unwrap().set_modified(SystemTime::now() - Duration::from_secs(3600)).unwrap();
}

#[test]
fn as_root_nginx_goes_back_to_what_an_earlier_migration_has_made() {
    let conf = "etc/nginx/nginx.conf";
    for (id, undo) in [("47-start-load-balancers/a", "balancer_restore"), ("47-start-load-balancers/d", "balancer_undo_start")] {
        let (step, name) = (step(SWAP, id), &id[id.len() - 1..]);
        let earlier = format!("# Made by replank 0.1.0 for step {id}.\nevents {{}}\n");
        let machine = Machine::new();
        machine.write("units/nginx", "active\nenabled\n");
        write_before_the_run(&machine, conf, &earlier);
        // What that migration has kept, and no other may touch.
        write_before_the_run(&machine, "etc/nginx/nginx.conf.before-replank", "of the distribution");
        for again in ["once", "and when it is done again"] {
            machine.succeeds(script(&step.run, name, "balancer_backup"));
            ship(&machine, id, "nginx.conf", conf);
            // Interrupted, and repeated.
            machine.succeeds(script(&step.run, name, "balancer_backup"));
            machine.succeeds(script(&step.rollback, name, undo));
            assert_eq!(machine.read(conf), earlier, "{id}, {again}");
        }
        assert!(!machine.read("asked").contains("disable"), "it ran before");
    }
}

#[test]
fn a_load_balancer_that_was_not_there_is_gone_after_the_rollback() {
    let id = "47-start-load-balancers/d";
    let (step, machine) = (step(SWAP, id), Machine::new());
    machine.succeeds(script(&step.run, "d", "balancer_backup"));
    ship(&machine, id, "nginx.conf", "etc/nginx/nginx.conf");
    machine.succeeds(script(&step.rollback, "d", "balancer_undo_start"));
    assert!(!machine.path("etc/nginx/nginx.conf").exists());
    assert_eq!(machine.read("asked"), "stop nginx\ndisable nginx\n");
    machine.succeeds(script(&step.rollback, "d", "balancer_undo_start"));
}

#[test]
fn keepalived_goes_back_with_its_password() {
    let (conf, auth) = ("etc/keepalived/keepalived.conf", "etc/keepalived/auth.conf");
    for (id, undo) in [("50-move-virtual-ip/a", "keepalived_restore"), ("50-move-virtual-ip/d", "keepalived_undo_start")] {
        let (step, name) = (step(SWAP, id), &id[id.len() - 1..]);
        let machine = Machine::new();
        machine.write(conf, "of before");
        machine.write(auth, "the password of before");
        machine.write("etc/keepalived/vrrp-password", "Ab3dEf7h\n");
        for _ in 0..2 {
            let first_of_all =
                step.run.iter().take_while(|command| !is_call_of(command, "install_file")).filter(|command| command.on == name);
            first_of_all.for_each(|command| drop(machine.succeeds(&command.shell)));
            ship(&machine, id, "keepalived.conf", conf);
            ship(&machine, id, "check_apiserver.sh", "etc/keepalived/check_apiserver.sh");
            machine.succeeds(script(&step.rollback, name, undo));
            assert_eq!([machine.read(conf), machine.read(auth)], ["of before", "the password of before"], "{id}");
            assert!(!machine.path("etc/keepalived/check_apiserver.sh").exists());
        }
    }
}

#[test]
fn a_newcomer_gets_its_own_password_back() {
    let (step, machine) = (step(SWAP, "10-prepare/d"), Machine::new());
    machine.write("etc/keepalived/auth.conf", "of before");
    machine.succeeds(script(&step.run, "d", "keepalived_backup"));
    machine.write("etc/keepalived/vrrp-password", "Ab3dEf7h\n");
    machine.succeeds(script(&step.run, "d", "keepalived_write_authentication"));
    assert!(machine.read("etc/keepalived/auth.conf").contains("auth_pass Ab3dEf7h"));
    machine.succeeds(script(&step.rollback, "d", "keepalived_restore_files"));
    assert_eq!(machine.read("etc/keepalived/auth.conf"), "of before");
}

#[test]
fn a_clean_up_keeps_what_it_deletes_and_leaves_what_is_not_the_clusters() {
    let clean_up = script(&step(SWAP, "90-clean-up/c").run, "c", "keepalived_clean_up");
    let conf = "etc/keepalived/keepalived.conf";
    let hosts = "127.0.0.1 localhost\n";
    let with = |address: &str, unit: &str| {
        let machine = Machine::new();
        machine.write("etc/hosts", hosts);
        machine.write(conf, &format!("virtual_ipaddress {{\n  {address}\n}}\n"));
        machine.write("units/keepalived", unit);
        machine
    };
    let own = with("192.0.2.100/24", "");
    own.remove("proc/7/comm");
    own.succeeds(clean_up);
    assert!(!own.path(conf).exists());
    own.succeeds("tar -tzf /var/backups/replank/swap/90-clean-up.c.keepalived.tar.gz | grep 'keepalived/keepalived.conf$'");
    let in_a_pod = with("192.0.2.100/24", "");
    in_a_pod.succeeds(clean_up);
    assert!(in_a_pod.path(conf).exists(), "which may read it");
    let of_others = with("192.0.2.10", "active\nenabled\n");
    of_others.succeeds(clean_up);
    assert!(of_others.path(conf).exists());
    assert!(with("192.0.2.100", "active\n").fails(clean_up).contains("expected keepalived to be stopped"));
}

/// A server lets go of the address while it restarts. Whoever stopped there and never went on must not make it a candidate in another migration.
#[test]
fn keepalived_is_started_again_by_the_run_that_has_stopped_it_and_by_no_other() {
    let spec = include_str!("../../../examples/k3s-replace-one/migration.yaml");
    let again = script(&step(spec, "45-repoint-control-plane/node-1").run, "node-1", "keepalived_resume");
    let machine = Machine::new();
    machine.write("run/replank-let-go", "");
    machine.succeeds(again);
    assert_eq!(machine.read("asked"), "start keepalived\n");
    write_before_the_run(&machine, "run/replank-let-go", "");
    machine.succeeds(again);
    assert_eq!(machine.read("asked"), "start keepalived\n");
    assert!(!machine.path("run/replank-let-go").exists());
}
