//! HAProxy that leads to the API: whatever else it serves stops the plan before anything changes.

use super::machine::Machine;
use super::{SWAP, script, step};

const API: &str = "defaults\n\tmode tcp\nfrontend api  # ours\n\tbind *:443\n\tdefault_backend servers\nbackend servers\n\tserver a 192.0.2.11:6443 check\n";

fn with(text: &str) -> Machine {
    let machine = Machine::new();
    machine.write("etc/haproxy/haproxy.cfg", text);
    machine.write("proc/7/cmdline", "haproxy\0-Ws\0-f\0/etc/haproxy/haproxy.cfg\0-f\0/etc/haproxy/conf.d\0");
    machine.write("etc/haproxy/conf.d/README", "listen carefully");
    machine.write("units/haproxy", "active\nenabled\n");
    machine
}

fn looks() -> &'static str {
    let spec = SWAP.replace("{port: 443}", "{program: haproxy, port: 443}");
    script(&step(&spec, "10-prepare/virtual-ip").preconditions, "a", "balancer_assert_only_api")
}

#[test]
fn the_api_alone_is_no_obstacle_however_it_is_written() {
    let looks = looks();
    for text in [API, &API.replace('\n', "\r\n"), &API.replace("*:443", "\"0.0.0.0:443,:::443\""), "listen api\nbind :443\nserver a a:6443"]
    {
        with(text).succeeds(looks);
    }
}

#[test]
fn whatever_else_it_serves_and_rules_about_who_may_come_are_found() {
    let looks = looks();
    for (text, found) in [
        (format!("{API}listen stats\n bind :9000\n"), "listen stats"),
        (API.replace("*:443", "*:443,*:80"), "frontend api bind"),
        (API.replace("*:443", "*:443 ssl crt x"), "frontend api bind"),
        (format!("{API} tcp-request content reject\n"), "backend servers tcp-request"),
    ] {
        assert!(with(&text).fails(looks).contains(found), "{found}");
    }
    let machine = with(API);
    machine.write("etc/haproxy/conf.d/ingress.cfg", "frontend ingress\n bind :80\n");
    assert!(machine.fails(looks).contains("frontend ingress"));
}

#[test]
fn a_reload_is_done_only_when_a_new_worker_runs() {
    let spec = SWAP.replace("{port: 443}", "{program: haproxy, port: 443}");
    let reloads = script(&step(&spec, "47-start-load-balancers/a").run, "a", "balancer_apply");
    for (ignored, is_done) in [(0, true), (1, true), (3, false)] {
        let machine = with(API);
        machine.write("asked", "");
        machine.program("haproxy", "");
        machine.program("pgrep", &format!("echo 8; [ \"$(wc -l < asked)\" -le {ignored} ] || echo 9"));
        assert_eq!((machine.run(reloads).status.success(), machine.read("asked").lines().count()), (is_done, 3.min(ignored + 1)));
    }
}
