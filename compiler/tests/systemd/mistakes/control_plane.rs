//! Mistakes about the control plane: what stops and how, what starts and when, what a new one overwrites.

use std::process::Command;

use crate::confined::Confined;
use crate::kubeadm::compiled::in_order;
use crate::systemd::{SERVER, edited, example};

const HAND_OVER: &str = "52-hand-over-control-plane/master-new";
const CONTROLLERS: &str = "66-start-controllers/master-new";
const NODES: &str = "\nl-33-39 Ready\nl-33-40 Ready\nl-33-41 Ready\n";
const UNITS: [&str; 5] = ["kube-apiserver", "kube-controller", "kube-scheduler", "kube-proxy", "flanneld"];

/// A hand-written runbook stops units that have no [Install]; they stay where anybody starts them again.
#[test]
fn the_units_of_the_old_master_are_put_aside_in_the_order_in_which_they_stop() {
    let run = [
        "master-old: binaries_retire kube-controller kube-scheduler kube-apiserver kube-proxy flanneld\n",
        &format!("master-new: binaries_start_api {SERVER} kube-apiserver flanneld\n"),
        "master-new: units_start kube-proxy\n",
    ];
    let plan = example();
    assert_eq!(plan.calls(HAND_OVER, "run"), run.concat());
    in_order(
        &plan.function(HAND_OVER, "run", "binaries_start_api"),
        &[r#"in "${@:3}" "$2"; do"#, "start --no-block", "binaries_wait_for_api"],
    );
}

#[test]
fn the_rollback_stops_the_new_api_server_before_the_old_one_starts() {
    let stop = "master-new: units_stop kube-proxy flanneld kube-apiserver\nmaster-new: assert_ports_free 8080\n";
    in_order(&example().calls(HAND_OVER, "rollback"), &[stop, "master-old: binaries_reinstate "]);
}

/// Two API servers that write at once undo each other's work.
#[test]
fn one_api_server_serves_at_every_step_and_none_while_it_moves() {
    let plan = example();
    for step in plan.steps() {
        assert_eq!(step["after"]["apiServers"].as_array().unwrap().len(), 1, "{}", step["id"]);
    }
    assert_eq!(plan.step(HAND_OVER)["during"]["apiServers"], 0);
    let moved = format!("binaries_assert_api_moved http://10.17.33.30:8080 {SERVER}\n");
    let stopped = "on_machines master-old,master-new units_assert_stopped kube-controller kube-scheduler\n";
    in_order(&plan.calls(HAND_OVER, "verify"), &[&moved, stopped]);
    assert!(plan.file(&format!("steps/{HAND_OVER}/nodes")).ends_with(NODES));
    assert_eq!(plan.calls("40-add-control-plane/master-new", "verify"), format!("master-new: units_assert_dormant {}\n", UNITS.join(" ")));
}

/// Nodes show Ready for as long as no controller looks: a hand-written runbook waits for what is already there.
#[test]
fn controllers_start_after_every_node_has_reported_anew() {
    let plan = example();
    for step in plan.steps().take(plan.place(CONTROLLERS)) {
        let run = plan.calls(step["id"].as_str().unwrap(), "run");
        assert!(!run.lines().any(|call| call.contains("_start") && call.contains("kube-controller")), "{run}");
    }
    assert_eq!(plan.calls(CONTROLLERS, "preconditions"), "workstation: binaries_wait_for_reports nodes status\n");
    assert!(plan.file(&format!("steps/{CONTROLLERS}/nodes")).ends_with(NODES));
    for batch in ["65-repoint-clients/l-33-39", "65-repoint-clients/l-33-41"] {
        assert!(plan.place(batch) < plan.place(CONTROLLERS));
        assert_eq!(plan.calls(batch, "verify"), "workstation: binaries_wait_for_reports machines status\n");
    }
}

/// Kubelets report their state every ten seconds, or every five minutes where they renew leases meanwhile.
#[test]
fn a_node_is_heard_of_by_what_its_release_writes_often() {
    // l-33-39 reports each time, l-33-40 is Ready with an old report, and l-33-41 reports that it is not Ready.
    let reports = r#"printf '%s\n' "l-33-39 True $SECONDS" 'l-33-40 True 0' "l-33-41 False $SECONDS""#;
    for (version, field) in [("v1.13.12", ".lastHeartbeatTime}"), ("v1.14.0", "{.spec.renewTime}")] {
        let plan = crate::systemd::at_release(version);
        let (folder, nodes) = (tempfile::tempdir().unwrap(), format!("steps/{CONTROLLERS}/nodes"));
        std::fs::create_dir_all(folder.path().join(&nodes).parent().unwrap()).unwrap();
        std::fs::write(folder.path().join(&nodes), plan.file(&nodes)).unwrap();
        let fakes = format!("sleep() {{ SECONDS=$((SECONDS + 150)); }}\ntimeout() {{ [[ $* == *'{field}'* ]] && {reports}; }}\n");
        let script = fakes + &plan.script(CONTROLLERS, "preconditions", "workstation", "binaries_wait_for_reports");
        let output = Command::new("bash").args(["-c", &script]).current_dir(folder.path()).confined_output();
        assert!(String::from_utf8_lossy(&output.stderr).ends_with("found none from l-33-40, l-33-41\n"), "{version}: {output:?}");
    }
}

/// How long somebody has once controllers run follows from flags, and is said with their values.
#[test]
fn the_deadline_of_an_eviction_is_that_of_the_flags() {
    let why = |plan: &crate::kubeadm::compiled::Compiled| plan.step(CONTROLLERS)["words"]["why"].to_string();
    let usual = why(&example());
    assert!(usual.contains("does not report for 40s") && usual.contains("its pods are evicted 5m0s later"), "{usual}");
    let unit = "          unit: kube-controller\n";
    let flags = format!("{unit}          flags: {{node-monitor-grace-period: 2m0s, pod-eviction-timeout: 30m0s}}\n");
    let other = edited(&[(unit, &flags)]);
    assert!(why(&other).contains("does not report for 2m0s") && why(&other).contains("30m0s later"));
    let trouble = other.step(CONTROLLERS)["words"]["trouble"].to_string();
    assert!(trouble.contains("evicted after 30m0s") && trouble.contains("再过 30m0s"), "{trouble}");
    let file = other.file("steps/40-add-control-plane/master-new/kube-controller-manager.service");
    in_order(file, &["--node-monitor-grace-period=2m0s", "--pod-eviction-timeout=30m0s"]);
}

/// The script for a new master writes flannel's network into etcd, and changes the name server, docker and the firewall of its machine.
#[test]
fn a_new_master_writes_nothing_into_etcd_and_nothing_outside_its_units() {
    let plan = example();
    for step in plan.steps() {
        for part in ["preconditions", "run", "verify", "rollback"] {
            let text = plan.part(step["id"].as_str().unwrap(), part);
            for word in ["network/config", "-X PUT", "resolv.conf", "firewalld", "docker.service", "restart docker", "chattr"] {
                assert!(!text.contains(word), "{}: {word}", step["id"]);
            }
        }
    }
    let flannel = plan.file("steps/40-add-control-plane/master-new/flanneld.service");
    in_order(flannel, &["flanneld \\", "--etcd-prefix=/flannel/network \\", "$FLANNEL_ETCD"]);
}

/// Flags that the spec gives wrongly, or not at all, would be lost with the old master.
#[test]
fn programs_flags_and_keys_are_those_of_the_master_that_runs() {
    let plan = example();
    let preconditions = plan.calls("10-prepare/master-new", "preconditions");
    for unit in UNITS {
        assert!(preconditions.contains(&format!("master-old: binaries_assert_flags {unit} moves ")), "{unit}");
    }
    assert!(preconditions.contains(" service-cluster-ip-range=172.16.0.0/13\n"));
    let copy = "binaries_copy master-old master-new 0755 /usr/sbin/domeos/k8s/current/kube-apiserver ";
    in_order(&plan.calls("10-prepare/master-new", "run"), &[copy, " /usr/sbin/domeos/flannel/current/flanneld\n"]);
    let keyed = edited(&[(
        "service-cluster-ip-range: 172.16.0.0/13}",
        "service-cluster-ip-range: 172.16.0.0/13, service-account-key-file: /etc/k8s/sa.key}",
    )]);
    assert!(keyed.calls("10-prepare/master-new", "run").contains("binaries_copy master-old master-new 0600 /etc/k8s/sa.key"));
    assert!(keyed.calls("20-back-up/control-plane", "run").contains(",flanneld /etc/k8s/sa.key\n"));
    assert!(keyed.calls("40-add-control-plane/master-new", "preconditions").contains("binaries_assert_readable /etc/k8s/sa.key"));
}

/// Each component says where the API server or etcd is in one file, and nowhere else.
#[test]
fn addresses_stand_in_the_files_that_units_read() {
    let plan = example();
    let folder = "steps/40-add-control-plane/master-new";
    for (name, line) in [
        ("kube-controller-manager", format!("KUBE_MASTER=--master={SERVER}")),
        ("kube-scheduler", format!("KUBE_MASTER=--master={SERVER}")),
        ("kube-proxy", format!("KUBE_MASTER=--master={SERVER}")),
        ("kube-apiserver", format!("ETCD_SERVERS=--etcd-servers={}", crate::systemd::MEMBERS)),
    ] {
        let environment = plan.file(&format!("{folder}/{name}.env"));
        assert_eq!(environment.lines().filter(|line| !line.starts_with('#')).collect::<Vec<_>>(), [line.as_str()]);
        assert!(!plan.file(&format!("{folder}/{name}.service")).contains("10.17.33."), "{name}");
    }
}
