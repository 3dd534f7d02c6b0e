//! keepalived and HAProxy as static pods: the plan works with the files that the pods see, and stops where they see others.

use std::os::unix::fs::MetadataExt;

use serde_json::json;

use super::clusters::{Cluster, Front, cluster};
use super::compiled::of;
use super::machine::Machine;
use super::workers::codes;

const MANIFEST: &str = "/etc/kubernetes/manifests/haproxy.yaml";
const FILE: &str = "/etc/haproxy/haproxy.cfg";
const MOUNTED: &str = "/proc/7/root/config/haproxy.cfg";

fn replaced() -> Cluster {
    cluster(Front::Haproxy, "abc", "bcd").in_pods()
}

/// Process 7 is the program of a pod. A second name for the file stands for its mount.
fn with_a_pod(file: &str) -> Machine {
    let machine = Machine::new();
    machine.write(MANIFEST, "spec:\r\n  containers:\r\n  # - image: haproxy:2.1\r\n  - image: 'haproxy:2.8'\r\n");
    machine.write(file, "listen api\n bind :8443\n");
    machine.write("/proc/7/cmdline", "program\0-W\0-f\0/config/haproxy.cfg\0");
    std::fs::create_dir_all(machine.path("/proc/7/root/config")).unwrap();
    std::fs::hard_link(machine.path(file), machine.path(MOUNTED)).unwrap();
    machine.program("pgrep", "echo 7");
    machine.program("systemctl", "exit 3");
    machine.program("kubectl", "");
    machine.program("env", "echo 'HAProxy version 2.8.1'");
    for tool in ["xargs", "date"] {
        machine.program(tool, &format!("exec /usr/bin/{tool} \"$@\""));
    }
    machine
}

#[test]
fn a_pod_that_the_plan_could_not_copy_or_reload_stops_the_first_phase() {
    let plan = of(&replaced().text());
    let looks = ["pod_assert_expected", "balancer_assert_only_api"]
        .map(|function| plan.script("10-prepare/virtual-ip", "preconditions", "m-a", function))
        .join("\n");
    with_a_pod(FILE).done(&looks);
    let replace = |machine: &Machine| {
        machine.write("/edited", "listen api\n bind :8443\n");
        std::fs::rename(machine.path("/edited"), machine.path(FILE)).unwrap();
    };
    let another = |machine: &Machine| {
        machine.write("/proc/9/root/other", "");
        machine.program("pgrep", "echo 7; [ \"$1\" = --oldest ] || echo 9");
    };
    let stops = |change: &dyn Fn(&Machine), said: &str| {
        let machine = with_a_pod(FILE);
        change(&machine);
        let output = machine.run(&looks);
        assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains(said), "{said}: {output:?}");
    };
    stops(&replace, "to mount");
    stops(&another, "another haproxy as process 9");
    stops(&|machine| machine.write(MANIFEST, r#"[{"image": "haproxy"}, {"image": "exporter"}]"#), "to have one container");
    stops(&|machine| machine.write(MANIFEST, "image: haproxy\nhost: 10.40.0.11\n"), "10.40.0.11 in its manifest");
    stops(&|machine| machine.program("systemctl", "exit 0"), "haproxy.service too");
    stops(&|machine| machine.program("env", "echo 'HA-Proxy version 1.8.30'"), "1.9");
}

#[test]
fn the_password_reaches_the_file_that_the_pod_has_mounted_and_only_root_reads_it() {
    let (step, file) = ("40-add-control-plane/virtual-ip/m-b", "/etc/keepalived/keepalived.conf");
    let (machine, plan) = (with_a_pod(file), of(&replaced().text()));
    for name in ["keepalived.conf", "check_apiserver.sh"] {
        machine.write(&format!("/etc/keepalived/{name}.replank"), plan.file(&format!("steps/{step}/{name}")));
    }
    machine.write("/etc/kubernetes/manifests/keepalived.yaml", "image: keepalived\n");
    machine.write("/etc/keepalived/auth.conf", "authentication {\n    auth_pass secret\n}\n");
    // The checks after the reload need a real keepalived.
    let apply = plan.script(step, "run", "m-b", "keepalived_apply").replace("\n  keepalived_settle\n  keepalived_assert_no_fault\n", "\n");
    machine.done(&format!("kill() {{ echo \"$*\" > signalled; }}\n{}", apply));
    let seen = machine.read(MOUNTED);
    assert!(seen.contains("priority 250") && seen.contains("auth_pass secret") && !seen.contains("include /"), "{seen}");
    assert_eq!(machine.path(file).metadata().unwrap().mode() & 0o777, 0o600);
    assert_eq!(machine.read("/signalled"), "-HUP 7\n");
}

#[test]
fn no_unit_of_either_program_is_started_stopped_or_reloaded() {
    let external = cluster(Front::Keepalived, "ab", "bc").external("g", "h").in_pods();
    for cluster in [replaced(), replaced().first_failed(), replaced().external("ghi", "ghi"), external] {
        let commands = of(&cluster.accepting()).everything();
        // These settings select the functions of a pod or of a unit.
        let has_haproxy = commands.contains("PLAN_BALANCER=haproxy");
        let selects = |line: &&str| line.starts_with("PLAN_KEEPALIVED_RUNNER=") || has_haproxy && line.starts_with("PLAN_BALANCER_RUNNER=");
        let runners: Vec<_> = commands.lines().filter(selects).collect();
        assert!(!runners.is_empty() && runners.iter().all(|line| line.contains("pod")), "{runners:?}");
        let is_about_them = |line: &&str| line.contains("systemctl") && (line.contains("keepalived") || line.contains("haproxy"));
        let acts: Vec<_> = commands.lines().filter(is_about_them).filter(|line| !line.contains("systemctl is-")).collect();
        assert_eq!(acts, [""; 0]);
    }
}

#[test]
fn pods_that_cannot_be_copied_or_told_apart_are_refused() {
    let with = |change: &dyn Fn(&mut serde_json::Value)| {
        let mut spec = replaced().spec();
        change(&mut spec["spec"]["cluster"]);
        codes(&spec.to_string())
    };
    let manifest = |name: &str| json!({"staticPod": {"manifest": format!("/etc/kubernetes/manifests/{name}.yaml")}});
    let both = |cluster: &mut serde_json::Value| {
        ["virtualIp", "loadBalancer"].into_iter().for_each(|key| cluster[key]["runs"] = manifest("keepalived-haproxy"));
    };
    assert_eq!(with(&both), "M717");
    assert_eq!(with(&|cluster| cluster["loadBalancer"]["configuration"] = json!("included")), "M717");
    assert_eq!(with(&|cluster| cluster["virtualIp"]["runs"] = manifest("etcd")), "S205");
    for cluster in [replaced().new_endpoint(), cluster(Front::OwnMachines("qr"), "abc", "bcd").in_pods()] {
        assert_eq!(codes(&cluster.text()), "M717M717");
    }
}
