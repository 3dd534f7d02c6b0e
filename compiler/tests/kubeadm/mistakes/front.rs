//! Mistakes about what stands in front: nginx, and the address that moves.

use crate::kubeadm::compiled::{NEW, OLD, edited, example, in_order};
use crate::kubeadm::machine::Machine;

const INCLUDED: &str = "/etc/nginx/stream.d/kube-apiserver.conf";

/// A machine with a running nginx, which records its checks and changes in /calls.
fn with_nginx() -> Machine {
    let machine = Machine::new();
    machine.write(INCLUDED, "upstream");
    machine.program("nginx", r#"echo "nginx $1" >> "$root/calls""#);
    machine.program("systemctl", r#"case $* in 'is-active --quiet keepalived') exit 3 ;; is-*) echo active; echo enabled ;; cat*) ;; *) echo "$*" >> "$root/calls" ;; esac"#);
    machine.program("ss", "exit 0");
    machine
}

/// A hand-written runbook says `max_fails=0`: an API server that is gone gets its share of connections for ever.
#[test]
fn a_load_balancer_passes_over_an_api_server_that_is_gone() {
    let plan = example();
    for name in NEW {
        let nginx = plan.file(&format!("steps/47-start-load-balancers/{name}/nginx.conf"));
        let servers: Vec<_> =
            nginx.lines().filter_map(|line| line.trim().strip_prefix("server ").filter(|rest| rest.contains(':'))).collect();
        assert_eq!(servers.len(), 3, "{nginx}");
        for (server, address) in servers.iter().zip(["10.200.20.101", "10.200.20.102", "10.200.20.103"]) {
            assert_eq!(*server, format!("{address}:6443 max_fails=1 fail_timeout=10s;"));
        }
        assert!(nginx.contains("proxy_connect_timeout 1s;"), "the default is a minute");
        // Connections are passed on as they are: certificates of clients arrive.
        assert!(nginx.contains("stream {") && !nginx.contains("http {"));
    }
}

#[test]
fn nginx_that_serves_others_as_well_gets_one_file_and_no_more() {
    let plan = edited(&[("      port: 443\n", "      port: 443\n      configuration: included\n")]);
    let id = "47-start-load-balancers/master-1";
    let nginx = plan.file(&format!("steps/{id}/nginx.conf"));
    assert!(!nginx.contains("stream {") && !nginx.contains("events {") && nginx.contains("upstream kube_apiserver {"));
    assert_eq!(plan.step(id)["artifacts"][0]["destination"], "/etc/nginx/stream.d/kube-apiserver.conf");
    assert!(plan.function("10-prepare/master-1", "preconditions", "nginx_assert_usable").contains("stream"));
    let machine = with_nginx();
    for (part, function) in [("run", "balancer_backup"), ("run", "balancer_start"), ("rollback", "balancer_undo_start")] {
        machine.done(&plan.script(id, part, "master-1", function));
    }
    assert_eq!(machine.read("/calls"), "nginx -t\nenable nginx\nreload nginx\nnginx -t\nreload nginx\n");
}

#[test]
fn nginx_that_serves_others_as_well_goes_on_where_nobody_is_led_to_the_api_any_more() {
    let plan = edited(&[("      port: 443\n", "      port: 443\n      configuration: included\n")]);
    let (id, machine) = ("50-move-virtual-ip/hand-over", with_nginx());
    machine.done(&plan.script(id, "run", "oldmaster-1", "handover_stop_holder"));
    assert_eq!(machine.read(INCLUDED), "");
    machine.done(&plan.script(id, "rollback", "oldmaster-1", "balancer_undo_retire"));
    assert_eq!(machine.read(INCLUDED), "upstream");
    assert_eq!(machine.read("/calls"), "disable --now keepalived\nnginx -t\nrestart nginx\nnginx -t\nrestart nginx\n");
}

/// A hand-written runbook starts keepalived on the new machines and stops it on the old ones in one breath.
#[test]
fn new_candidates_wait_and_the_holder_stops_last() {
    let plan = example();
    let hand_over = plan.place("50-move-virtual-ip/hand-over");
    for name in NEW {
        let id = format!("50-move-virtual-ip/{name}");
        assert!(plan.place(&format!("47-start-load-balancers/{name}")) < plan.place(&id) && plan.place(&id) < hand_over);
        let conf = plan.file(&format!("steps/{id}/keepalived.conf"));
        in_order(conf, &["state BACKUP", "nopreempt", "virtual_router_id 241"]);
    }
    let id = "50-move-virtual-ip/hand-over";
    in_order(&plan.calls(id, "run"), &["oldmaster-3: handover_stop_backup", "oldmaster-1: handover_stop_holder"]);
    in_order(&plan.function(id, "run", "handover_stop_backup"), &["holds_address \"$PLAN_VIP\" ||"]);
    in_order(&plan.function(id, "run", "handover_release"), &["_kill\" \"$PLAN_BALANCER\"", "_stop\" keepalived"]);
    in_order(&plan.function(id, "run", "handover_stop_holder"), &["handover_release", "_disable\" keepalived"]);
    assert!(plan.calls(id, "verify").contains(&format!("vip_assert_holder {} {}\n", [OLD, NEW].concat().join(","), NEW.join(","))));
}

/// How long nobody holds the address follows from VRRP, and is said before it happens.
#[test]
fn the_gap_while_the_address_moves_is_predicted() {
    let plan = example();
    let step = plan.step("50-move-virtual-ip/hand-over");
    let gap = step["after"]["virtualIp"]["predictedGapMilliseconds"].as_u64().unwrap();
    assert!((1..1000).contains(&gap), "{gap}");
    assert!(step["words"]["risk"]["en"].as_str().unwrap().contains(&format!("about {gap} ms")));
}

/// At no moment a load balancer leads to a machine that does not serve.
#[test]
fn clients_are_led_to_api_servers_that_serve_at_every_step() {
    for step in example().steps() {
        let names = |list: &serde_json::Value| -> Vec<String> {
            list.as_array().unwrap().iter().map(|name| name.as_str().unwrap().to_owned()).collect()
        };
        let (led, serving) = (names(&step["after"]["loadBalancerUpstreams"]), names(&step["after"]["apiServers"]));
        assert!(!led.is_empty() && led.iter().all(|name| serving.contains(name)), "{}: {led:?} of {serving:?}", step["id"]);
    }
    assert_eq!(OLD.len(), NEW.len());
}
