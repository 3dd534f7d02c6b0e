//! What responded at the start must respond before a step without rollback, and a new node must reach another.

use super::names;
use crate::library::Shell;

/// `UP` has the addresses that respond, and `NOW` the entries of the Services.
const CLUSTER: &str =
    "PLAN_ACCEPTED_FINDINGS=''\ntcp_connects() { [[ \" $UP \" == *\" $1 \"* ]]; }\nservices_of_load_balancers() { echo \"$NOW\"; }";

#[test]
fn a_silent_address_is_a_problem_unless_it_has_left_with_its_node_or_never_responded() {
    let shell = Shell::new(CLUSTER);
    let before = "service/a/metal 1.1.1.1 80 -\nservice/a/klipper 2.2.2.1 80 old\nservice/a/far 3.3.3.3 80 -\nservice/a/dns 1.1.1.1 0 -";
    shell.run_with("NOW=$1 UP='1.1.1.1 2.2.2.1'; services_record", &[before]).says(0, &[]);
    let lost = |now: &str, up: &str| names(&shell.run_with("NOW=$1 UP=$2; services_lost", &[now, up]).says(0, &[]).out);
    let moved = before.replace("2.2.2.1 80 old", "2.2.2.2 80 new");
    assert!(lost(before, "1.1.1.1 2.2.2.1").is_empty() && lost(&moved, "1.1.1.1 2.2.2.2").is_empty());
    assert_eq!(lost(&moved, "2.2.2.2"), ["problem service/a/metal/80"]);
    assert_eq!(lost(&moved, "1.1.1.1"), ["problem service/a/klipper/80"]);
}

#[test]
fn the_ports_of_a_virtual_ip_are_those_of_the_team() {
    let shell = Shell::new("");
    let listeners =
        [("10.0.0.100:9000", "sshd"), ("0.0.0.0:22", "sshd"), ("*:443", "haproxy"), ("*:10250", "kubelet"), ("127.0.0.1:81", "nginx")];
    let lines = listeners.map(|(place, program)| format!("LISTEN 0 1 {place} *:* users:((\"{program}\",pid=1,fd=3))"));
    shell.program("ss", &format!("cat <<'END'\nState\n{}\nEND", lines.join("\n")));
    assert_eq!(shell.run("services_listeners 10.0.0.100").out, "9000 sshd\n443 haproxy\n");
}

#[test]
fn a_daemon_set_counts_unless_it_is_ready_nowhere() {
    let shell = Shell::new(
        "kube() { case $2 in
          pods) printf '%s\\n' 'DaemonSet|n|cni|cni-1||False' 'DaemonSet|n|broken|b-1||False' 'DaemonSet|n|up|u||True' 'Node|n|a|cache-a||' 'Job|n|j|j||False' ;;
          *) printf '%s\\n' 'n|cni|4|3' 'n|broken|4|0' ;; esac; }",
    );
    assert_eq!(names(&shell.run("node_unready_daemons a").out), ["problem daemonset/n/cni", "problem static-pod/cache-a"]);
}

#[test]
fn a_refused_connection_proves_the_pod_network_and_a_timeout_does_not() {
    let shell = Shell::new("pod_network_namespace() { echo /run/netns/x; }");
    shell.program("nsenter", "if [ \"${!#}\" = 10.244.1.5 ]; then echo 'bash: connect: Connection refused' >&2; fi; exit 124");
    assert_eq!(shell.run("pod_print_isolation 10.244.3.2 10.244.2.5 10.244.1.5").says(0, &[]).out, "");
    assert_eq!(names(&shell.run("pod_print_isolation 10.244.3.2 10.244.2.5").out), ["problem pod-network/a"]);
}

#[test]
fn only_addresses_of_services_are_deleted_and_only_where_kube_vip_has_run() {
    let shell =
        Shell::new(&format!("{CLUSTER}\nTHIS_ADDRESS=127.0.0.1\ninto_machine() {{ \"${{@:2}}\"; }}\nip() {{ echo \"$*\" >> calls; }}"));
    let release = "NOW=$1; : > calls; services_release_addresses a > /dev/null; cat calls";
    let entries = "service/a/vip 1.1.1.1 80 -\nservice/a/klipper 2.2.2.1 80 a\nservice/a/own 127.0.0.1 80 -";
    assert_eq!(shell.run_with(release, &[entries]).out, "");
    shell.run("save_output \"$(record_file a.kube-vip)\" true").says(0, &[]);
    assert_eq!(shell.run_with(release, &[entries]).out, "addr flush to 1.1.1.1\n");
}

#[test]
fn only_kube_vip_is_terminated() {
    let shell = Shell::new("");
    let ran = shell.run("process_ids() { printf '%s\\n' '/kube-vip manager' 'vi kube-vip manager' kube-vip-cloud-provider | grep -E \"$2\"; }; kube_vip_pids");
    assert_eq!(ran.out, "/kube-vip manager\n");
}

#[test]
fn only_the_leases_of_kube_vip_that_the_node_holds_are_moved() {
    let shell =
        Shell::new("kube() { printf '%s\\n' 'k plndr-cp-lock a' 'k plndr-svcs-lock b' 'k kube-scheduler a' 'shop kubevip-web a'; }");
    let ran = shell.run("kube_vip_held_leases a $'lease cp_enable plndr-cp-lock\\nlease svc_enable plndr-svcs-lock'");
    assert_eq!(ran.out, "k plndr-cp-lock cp_enable\nshop kubevip-web \n");
}

#[test]
fn a_node_is_excluded_only_for_announced_addresses_and_the_rollback_keeps_an_older_label() {
    let kube = "sleep() { :; }\nkube() { if [ \"$1\" = get ]; then echo \"$UNLABELLED\"; else echo \"${4##*balancers}\"; fi; }";
    let labels = |entries: &str, unlabelled: &str| {
        let script = "NOW=$1 UP='' UNLABELLED=$2; services_record > /dev/null; services_exclude_node a; services_include_node a";
        Shell::new(&format!("{CLUSTER}\n{kube}")).run_with(script, &[entries, unlabelled]).says(0, &[]).out.clone()
    };
    assert_eq!(labels("service/a/metal 1.1.1.1 80 -", "node/a"), "=\n-\n");
    assert_eq!(labels("service/a/metal 1.1.1.1 80 -", ""), "");
    assert_eq!(labels("service/a/klipper 2.2.2.1 80 a", "node/a"), "");
}
