//! Only workers change, and the spec describes neither etcd nor the load balancer.

use replank::pipeline::{Refusal, judge};
use replank::source::SourceFile;

use super::compiled::{Compiled, changed, of};
use super::machine::Machine;
use super::reset::on;

pub const SPEC: &str = include_str!("../../../examples/kubeadm-workers/migration.yaml");
pub const ENDPOINT: &str = ", controlPlaneEndpoint: \"api.shop.example:6443\"";

fn at(endpoint: &str) -> String {
    changed(SPEC, &[("api.shop.example:6443", endpoint)])
}

fn with_external_etcd() -> String {
    changed(SPEC, &[("  machines:\n", "  machines:\n    store: {address: 10.40.0.31}\n")])
        .replace("workers: [", "etcd: [store], workers: [")
}

pub fn codes(spec: &str) -> String {
    let findings = match judge(&SourceFile::new("migration.yaml", spec)) {
        Ok(judged) => judged.warnings,
        Err(Refusal::Spec(findings) | Refusal::Unsafe { findings, .. }) => findings,
        Err(Refusal::Bug(what)) => panic!("{what}"),
    };
    findings.iter().map(|finding| format!("{:?}", finding.code)).collect()
}

#[test]
fn no_command_asks_etcd_or_logs_in_to_its_machines() {
    let failed = changed(SPEC, &[("10.40.0.21}", "10.40.0.21, state: failed}")]);
    let own = "clusterConfiguration: {apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, kubernetesVersion: v1.33.5";
    let configured = changed(SPEC, &[(ENDPOINT, &format!(", {own}, etcd: {{local: {{}}}}{ENDPOINT}}}"))]);
    for spec in [SPEC, &with_external_etcd(), &failed, &configured] {
        let plan = of(spec);
        assert_eq!(codes(spec), "");
        assert!(!plan.everything().contains("etcdctl") && !plan.file("steps/10-prepare/workstation/machines").contains("store"));
    }
}

#[test]
fn workers_join_at_the_endpoint_however_it_is_written() {
    let alone = changed(SPEC, &[(ENDPOINT, "")]).replace(", control-2, control-3", "");
    for (spec, joined, asked) in [
        (at("api.shop.example"), "api.shop.example:6443", None),
        (at("10.40.0.100:443"), "10.40.0.100:443", None),
        (at("fd00::1"), "[fd00::1]:6443", None),
        (at("127.0.0.1:8443"), "127.0.0.1:8443", Some("10.40.0.11:6443")),
        (alone, "10.40.0.11:6443", None),
    ] {
        let plan = of(&spec);
        assert!(
            plan.part("60-add-workers/worker-3", "run")
                .lines()
                .any(|line| line.starts_with("PLAN_KUBEADM_ENDPOINT=")
                    && line.trim_end_matches('\'').ends_with(&format!("https://{joined}"))),
            "{joined}"
        );
        assert!(plan.part("60-add-workers/worker-3", "verify").contains(asked.unwrap_or(joined)), "{joined}");
    }
    for wrong in ["https://api.shop.example:6443", "api.shop.example:0", "$(id)", "", "10.40.0.21:8443", "worker-1:8443", "10.40.0.23"] {
        assert_eq!(codes(&at(wrong)), "M714", "{wrong}");
    }
}

#[test]
fn a_slip_in_an_address_or_a_name_is_reported_as_that() {
    for wrong in ["10.40.0.300:6443", "10.40.0:6443", "10.40.0.100.6443", "6443", "0.0.0.0:6443", "::"] {
        assert_eq!(codes(&at(wrong)), "M714", "{wrong}");
    }
    for end in ["source", "target"] {
        let [right, wrong] = ["control-1", "control1"].map(|name| format!("{end}: {{controlPlane: [{name}"));
        assert_eq!(codes(&changed(SPEC, &[(&right, &wrong)])), "M101", "{end}");
    }
}

#[test]
fn a_machine_whose_own_address_is_the_endpoint_must_not_fail() {
    for (endpoint, fatal) in [("10.40.0.100", &[][..]), ("10.40.0.11", &["control-1"]), ("worker-2:8443", &["worker-2"])] {
        assert!(of(&at(endpoint)).steps().all(|step| step["after"]["fatalHosts"] == serde_json::json!(fatal)), "{endpoint}");
    }
}

#[test]
fn whatever_changes_more_than_workers_is_refused() {
    assert_eq!(codes(&SPEC.replacen("control-3]", "worker-3]", 1)), "M713");
    assert_eq!(codes(&SPEC.replace("workers: [", "etcd: [worker-1], workers: [")), "M713");
    assert_eq!(codes(&format!("{SPEC}  unsettled: true\n")), "M713");
}

#[test]
fn a_title_names_leftovers_only_if_the_step_removes_them() {
    let removing = changed(SPEC, &[("10.40.0.23}", "10.40.0.23, leftovers: remove}")]);
    for (spec, removes) in [(SPEC, false), (&removing, true)] {
        let plan = of(spec);
        let title = plan.step("10-prepare/worker-3")["title"]["en"].to_string();
        assert_eq!(title.contains("remove its older installation"), removes, "{title}");
        assert_eq!(plan.part("10-prepare/worker-3", "run").contains("kubeadm_remove_leftovers"), removes);
    }
}

#[test]
fn the_rollback_of_a_join_and_no_other_asks_for_a_drain_first() {
    let plan = of(SPEC);
    let asking: Vec<_> = plan.file("RUNBOOK.md").lines().filter(|line| line.contains("does not drain the new node")).collect();
    assert!(matches!(asking[..], [line] if line.contains("back 60-add-workers/worker-3") && line.contains("kubectl drain worker-3 ")));
}

/// What stops the commands; nothing where they succeed.
fn complaint(machine: &Machine, shell: &str, run: fn(&Machine, &str) -> std::process::Output) -> Option<String> {
    let output = run(machine, shell);
    (!output.status.success()).then(|| String::from_utf8_lossy(&output.stderr).into_owned())
}

#[test]
fn a_worker_that_is_more_than_the_spec_says_is_not_drained() {
    let shell = on(&of(SPEC), "70-remove-nodes/worker-1", "preconditions", "worker-1");
    for (file, text, said) in [
        ("/etc/kubernetes/manifests/logs.yaml", "image: fluentd", None),
        ("/etc/keepalived/keepalived.conf", "10.40.0.100/24", None),
        ("/etc/kubernetes/manifests/store.yaml", "image: registry.k8s.io/etcd:3.5.21-0", Some("store.yaml")),
        ("/etc/keepalived/keepalived.conf", "10.40.0.10/24", Some("/etc/keepalived")),
        ("/listening", "State\nLISTEN *:2380\n", Some("peer port")),
        ("/held", "2: eth0 inet 10.40.0.10/32\n", Some("found 10.40.0.10")),
    ] {
        let machine = Machine::new();
        machine.program("getent", "echo '10.40.0.10 STREAM api.shop.example'");
        machine.program("ss", "cat \"$root/listening\" 2> /dev/null || true");
        machine.program("ip", "case $* in *10.40.0.21*) echo '2: eth0 inet' ;; *) cat \"$root/held\" 2> /dev/null || true ;; esac");
        machine.write(file, text);
        let found = complaint(&machine, &shell, Machine::run);
        assert_eq!(found.as_ref().map(|found| said.is_some_and(|said| found.contains(said))), said.map(|_| true), "{text}: {found:?}");
    }
}

#[test]
fn a_cluster_that_differs_from_the_spec_stops_the_first_step() {
    const CLUSTER: &str = r"case $* in
      *control-plane*) printf '%s v1.33.5\n' control-1 control-2 control-3 ;;
      *cluster-info*) printf -- '- cluster:\n    server: https://api.shop.example:6443\n' ;;
      *kubeadm-config*) printf 'certificatesDir: /etc/kubernetes/pki\netcd:\n  local:\n    dataDir: /var/lib/etcd\nkind: ClusterConfiguration\n' ;;
    esac";
    let stops = |plan: &Compiled, from: &str, to: &str| {
        let machine = Machine::new();
        machine.program("kubectl", &CLUSTER.replace(from, to));
        let mut own = plan.step("10-prepare/workstation")["preconditions"].as_array().unwrap().iter().rev().take(3);
        own.find_map(|command| complaint(&machine, command["shell"].as_str().unwrap(), Machine::run_as_it_is))
    };
    let (stacked, external) = (of(SPEC), of(&with_external_etcd()));
    assert_eq!((stops(&stacked, "control-plane*", "master*"), stops(&external, "local:", "external:")), (None, None));
    assert!(stops(&external, "", "").unwrap().contains("found stacked"));
    for (from, to, said) in [
        ("control-3", "control-3 worker-1", "the control planes as in the plan"),
        ("v1.33.5", "v1.33.6", "the control planes as in the plan"),
        (":6443", ":443", "in cluster-info, found"),
        ("local:", "external:", "found external"),
        ("/etc/kubernetes/pki", "/etc/kubernetes/ssl", "found /etc/kubernetes/ssl"),
    ] {
        assert!(stops(&stacked, from, to).unwrap().contains(said), "{to}");
    }
}
