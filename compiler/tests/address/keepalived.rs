//! Candidates that stay and candidates that leave: keepalived may hold the cluster's address in any ordinary way, and must do nothing else.

use std::process::Command;

use super::machine::Machine;
use super::{SWAP, script, step};

/// As most instructions have it, with what people add.
const ORDINARY: &str = "! Configuration File for keepalived
global_defs {
   notification_email {
     root@localhost
   }
   smtp_server 127.0.0.1
   router_id   LVS_DEVEL   # by hand
   vrrp_garp_interval 0
}
vrrp_script chk_nginx {
    script \"killall -0 nginx\"   # { not a block
    interval 2
    weight -20
}
vrrp_instance VI_1
{
    state   MASTER
    interface eth0
    virtual_router_id 100
    priority 120
    advert_int 1
    authentication {
        auth_type PASS
        auth_pass 1111
    }
    virtual_ipaddress {
        192.0.2.100
    }
    track_script { chk_nginx }
}
";

/// The command that looks at a candidate: a stays, c leaves.
fn looks_at(machine: &str) -> &'static str {
    script(&step(SWAP, "10-prepare/virtual-ip").preconditions, machine, "keepalived_assert_settings")
}

fn with(conf: &str) -> Machine {
    let machine = Machine::new();
    machine.write("etc/keepalived/keepalived.conf", conf);
    machine
}

/// keepalived's own reader, in a network where the interface exists.
#[track_caller]
fn is_known_to_keepalived(machine: &Machine) {
    crate::proof::requirements::require_root("a network for keepalived", &[("keepalived", "keepalived"), ("ip", "iproute2")]);
    let script = "ip link add eth0 type bridge; ip link add eth1 type bridge; exec keepalived --config-test --use-file \"$1\"";
    let file = machine.path("etc/keepalived/keepalived.conf");
    let output = Command::new("unshare").args(["--net", "sh", "-c", script, "sh"]).arg(file).output().unwrap();
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(!said.to_lowercase().contains("unknown") && !said.contains("rror"), "{said}");
}

fn changed(from: &str, to: &str) -> String {
    assert_eq!(ORDINARY.matches(from).count(), 1, "{from}");
    ORDINARY.replacen(from, to, 1)
}

#[test]
fn as_root_an_ordinary_configuration_is_no_obstacle() {
    let address = "        192.0.2.100\n";
    let texts = [
        ORDINARY.to_owned(),
        changed("    advert_int 1\n", ""),
        changed("   MASTER", " BACKUP\n    nopreempt"),
        changed(address, "\t192.0.2.100/24   brd 192.0.2.255 dev eth0 label eth0:api # the API\n"),
        changed(
            "    track_script { chk_nginx }",
            "    track_interface {\n        eth0\n    }\n    mcast_src_ip 192.0.2.11\n    garp_master_delay 1",
        ),
        changed("vrrp_instance VI_1\n{", "vrrp_sync_group VG_1 {\n    group {\n        VI_1\n    }\n}\nvrrp_instance VI_1 {"),
    ];
    for text in texts {
        for name in ["a", "c"] {
            let machine = with(&text);
            is_known_to_keepalived(&machine);
            machine.succeeds(looks_at(name));
        }
    }
}

#[test]
fn as_root_included_files_count_as_if_they_stood_there() {
    let (head, instance) = ORDINARY.split_at(ORDINARY.find("vrrp_instance").unwrap());
    let machine = with(&format!("{head}include conf.d/*.conf\n"));
    machine.write("etc/keepalived/conf.d/api.conf", &instance.replace("    authentication", "    include ../more\n    authentication"));
    machine.write("etc/keepalived/more", "garp_master_delay 1");
    is_known_to_keepalived(&machine);
    machine.succeeds(looks_at("a"));
    machine.write("etc/keepalived/more", "virtual_ipaddress_excluded {\n 192.0.2.7\n}");
    is_known_to_keepalived(&machine);
    assert!(machine.fails(looks_at("a")).contains("virtual_ipaddress_excluded=192.0.2.7"));
}

#[test]
fn what_an_older_plan_has_written_is_no_obstacle() {
    let artifact = super::compiled(SWAP).tree.files["steps/50-move-virtual-ip/a/keepalived.conf"].replace("priority 250", "priority 110");
    for name in ["a", "c"] {
        let machine = with(&artifact);
        machine.write("etc/keepalived/auth.conf", "authentication {\n    auth_type PASS\n    auth_pass Ab3dEf7h\n}\n");
        machine.succeeds(looks_at(name));
    }
}

#[test]
fn whatever_else_keepalived_does_is_found_before_anything_changes() {
    let address = "        192.0.2.100\n";
    let end = "    track_script { chk_nginx }\n";
    let cases = [
        (changed(address, "        192.0.2.100\n        192.0.2.101/24\n"), "virtual_ipaddress=192.0.2.101"),
        (changed(end, "    virtual_ipaddress_excluded {\n        192.0.2.102\n    }\n"), "virtual_ipaddress_excluded=192.0.2.102"),
        (
            changed(end, "    virtual_routes {\n        198.51.100.0/24 via 192.0.2.1 dev eth0\n    }\n"),
            "virtual_routes=198.51.100.0/24 via",
        ),
        (changed(end, "    notify_master \"/bin/true master\"\n"), "notify_master=/bin/true master"),
        (changed(end, "    track_interface {\n        eth1\n    }\n"), "track_interface=eth1"),
        (changed(end, "    unicast_peer {\n        192.0.2.12\n    }\n"), "unicast_peer=192.0.2.12"),
        (changed("advert_int 1", "advert_int 2"), "advert_int=2"),
        (changed("virtual_router_id 100", "virtual_router_id 99"), "virtual_router_id=99"),
        (changed("interface eth0", "interface eth1"), "interface=eth1"),
        (changed("auth_type PASS", "auth_type AH"), "auth_type=AH"),
        (changed("   vrrp_garp_interval 0", "   vrrp_strict"), "auth_type=none"),
        (changed("   vrrp_garp_interval 0", "   vrrp_version 3"), "global_defs vrrp_version=3"),
        (
            format!(
                "{ORDINARY}vrrp_instance VI_2 {{\n  interface eth0\n  virtual_router_id 7\n  virtual_ipaddress {{\n    192.0.2.103\n  }}\n}}\n"
            ),
            "another vrrp_instance=VI_2 with 192.0.2.103",
        ),
        (
            format!(
                "{ORDINARY}virtual_server 192.0.2.100 5432 {{\n  lvs_sched rr\n  real_server 192.0.2.9 5432 {{\n    weight 1\n  }}\n}}\n"
            ),
            "virtual_server=192.0.2.100 5432",
        ),
    ];
    assert!(with(&changed("priority 120", "priority 150")).fails(looks_at("a")).contains("expected a priority below 150, found 150"));
    for (text, found) in cases {
        for name in ["a", "c"] {
            let said = with(&text).fails(looks_at(name));
            assert!(said.contains(&format!("not in the spec: {found}")), "{name}: {found}: {said}");
            assert!(!said.contains("1111"), "a password is printed: {said}");
        }
    }
}

#[test]
fn keepalived_that_reads_another_file_is_found() {
    let machine = with(ORDINARY);
    machine.write("proc/7/cmdline", "/usr/sbin/keepalived\0-D\0-f\0/srv/keepalived.conf\0");
    assert!(machine.fails(looks_at("c")).contains("found /srv/keepalived.conf"));
}

#[test]
fn a_password_that_would_part_the_candidates_is_found() {
    let machine = with(ORDINARY);
    machine.write("etc/keepalived/vrrp-password", "1111\n");
    machine.succeeds(looks_at("a"));
    machine.write("etc/keepalived/vrrp-password", "2222\n");
    assert!(machine.fails(looks_at("a")).contains("the password in /etc/keepalived/vrrp-password, found another one"));
}

/// Debian 10 and 11, Ubuntu 20.04 and Enterprise Linux 8 have releases from 2.0.10 to 2.1.5.
#[test]
fn the_keepalived_of_an_older_system_is_no_obstacle() {
    let looks = |version: &str| {
        let machine = with(ORDINARY);
        machine.program("keepalived", &format!("echo 'Keepalived v{version} (01/01,2020)' >&2"));
        machine
    };
    for version in ["2.0.10", "2.0.20", "2.1.5", "2.2.4"] {
        looks(version).succeeds(looks_at("a"));
    }
    assert!(looks("1.3.5").fails(looks_at("a")).contains("expected keepalived 2.0.10 or later, found 1.3.5\n"));
}

#[test]
fn keepalived_in_a_pod_is_said_to_be_one() {
    let machine = with(ORDINARY);
    machine.write("units/keepalived", "");
    assert!(machine.fails(looks_at("a")).contains("found keepalived in a pod"));
    machine.remove("proc/7/comm");
    assert!(machine.fails(looks_at("a")).contains("found no keepalived"));
}

/// What a package brings is no obstacle to a newcomer, and what somebody uses is.
#[test]
fn a_newcomer_must_have_no_keepalived_that_somebody_uses() {
    let prepare = script(&step(SWAP, "10-prepare/d").preconditions, "d", "keepalived_assert_unused");
    let machine = with(ORDINARY);
    assert!(machine.fails(prepare).contains("found one that runs"));
    machine.write("units/keepalived", "enabled\n");
    assert!(machine.fails(prepare).contains("found one that runs"), "in a pod, which reads the same file");
    machine.remove("proc/7/comm");
    assert!(machine.fails(prepare).contains("found one that starts at boot"));
    machine.write("units/keepalived", "");
    machine.succeeds(prepare);
    machine.write("units/keepalived", "enabled\n");
    machine.remove("etc/keepalived/keepalived.conf");
    machine.succeeds(prepare);
}
