//! Verdicts and messages for clusters at the edge of what plans support.

use replank::diag::Findings;
use replank::diag::render::{Format, Style, render};
use replank::pipeline::{Compiled, Refusal, compile};
use replank::render::Language;
use replank::source::SourceFile;

use crate::calls::is_call_of;
use crate::compiled::document;

fn spec(distribution: &str, rest: &str) -> String {
    let machines: Vec<String> = "abcdw".chars().zip(11..).map(|(name, last)| format!("{name}: {{address: 192.0.2.{last}}}")).collect();
    let head = "apiVersion: replank/v1alpha1\nkind: Migration\nmetadata: {name: edge}\nspec:";
    format!("{head}\n  cluster: {{name: lab, distribution: {distribution}}}\n  machines: {{{}}}\n  {rest}\n", machines.join(", "))
}

fn k3s(version: &str, more: &str, rest: &str) -> String {
    spec(&format!("{{k3s: {{version: {version}, datastore: embedded, token: {{file: /etc/rancher/k3s/join-token}}, {more}}}}}"), rest)
}

fn kubeadm(version: &str, more: &str, rest: &str) -> String {
    let head = format!("apiVersion: kubeadm.k8s.io/v1beta3, kind: ClusterConfiguration, kubernetesVersion: {version}");
    let configuration = format!("{{{head}, controlPlaneEndpoint: 'lb.example.org:6443', etcd: {{local: {{dataDir: /var/lib/etcd}}}}}}");
    spec(&format!("{{kubeadm: {{version: {version}, clusterConfiguration: {configuration}, {more}}}}}"), rest)
}

const REPLACE: &str = "source: {controlPlane: [a, b, c]}\n  target: {controlPlane: [a, b, d]}";

fn attempt(spec: &str) -> Result<Compiled, Findings> {
    compile(&SourceFile::new("migration.yaml", spec), &[Language::English, Language::Chinese]).map_err(|refusal| match refusal {
        Refusal::Spec(findings) | Refusal::Unsafe { findings, .. } => findings,
        Refusal::Bug(what) => panic!("{what}"),
    })
}

#[track_caller]
fn compiled(spec: &str) -> Compiled {
    attempt(spec).unwrap_or_else(|findings| panic!("{findings:#?}"))
}

/// The errors, each as its code and its step.
#[track_caller]
fn errors(spec: &str) -> Vec<String> {
    let findings = attempt(spec).expect_err("a refusal");
    let errors = findings.iter().filter(|finding| finding.code.severity() == replank::diag::Severity::Error);
    errors.map(|finding| format!("{} {}", finding.code.name(), finding.step.as_deref().unwrap_or_default()).trim().to_owned()).collect()
}

#[test]
fn a_k3s_server_without_one_of_its_components_is_refused() {
    for key in ["disable-apiserver", "disable-agent", "disable-controller-manager", "disable-scheduler"] {
        assert_eq!(errors(&k3s("v1.30.6+k3s1", &format!("machineConfig: {{d: {{{key}: true}}}}"), REPLACE)), ["M207"], "{key}");
        compiled(&k3s("v1.30.6+k3s1", &format!("machineConfig: {{d: {{{key}: false}}}}"), REPLACE));
    }
    assert_eq!(errors(&k3s("v1.30.6+k3s1", "serverConfig: {disable-apiserver: true}", REPLACE)), ["M207"]);
    compiled(&k3s("v1.30.6+k3s1", "serverConfig: {disable-scheduler: true}", REPLACE));
}

#[test]
fn an_endpoint_that_moves_to_one_machine_is_a_risk_from_its_first_client_on() {
    let same = "source: {controlPlane: [a, b, c], workers: [w]}\n  target: {controlPlane: [a, b, c], workers: [w]}";
    let moved = kubeadm("v1.30.6", "target: {controlPlaneEndpoint: '192.0.2.11:6443'}", same);
    let found = errors(&moved);
    assert!(found.len() == 1 && found[0].starts_with("V103 22-change-endpoint/"), "{found:?}");
    let accepted = compiled(&format!("{moved}  accept: [{{risk: api-no-redundancy, at: 22-change-endpoint, reason: a test cluster}}]\n"));
    let review = &accepted.tree.files["REVIEW.md"];
    assert!(review.contains("\n|  |  | (before) |") && review.contains("Today: none."), "{review}");
}

#[test]
fn a_time_without_quorum_is_not_shown_as_a_negative_number() {
    let grows = "source: {controlPlane: [a], workers: [w]}\n  target: {controlPlane: [a, b, c], workers: [w]}";
    let accept = "accept: [{risk: etcd-restart, at: 40-add-control-plane/b, reason: in a maintenance window}]";
    let plan = compiled(&kubeadm("v1.28.3", "", &format!("{grows}\n  {accept}")));
    for page in ["REVIEW.md", "REVIEW.zh.md", "RUNBOOK.md", "RUNBOOK.zh.md"] {
        assert!(!plan.tree.files[page].contains("**-1**") && !plan.tree.files[page].contains("(-1)"), "{page}");
    }
    assert!(plan.tree.files["REVIEW.md"].contains("**etcd has no quorum for a time** (first at `40-add-control-plane/b`"));
}

#[test]
fn tainted_control_planes_without_workers_need_no_room_for_ordinary_pods() {
    assert!(compiled(&kubeadm("v1.30.6", "", REPLACE)).ledger.accepted.is_empty());
    let last_worker = "source: {controlPlane: [a, b, c], workers: [w]}\n  target: {controlPlane: [a, b, c]}";
    assert_eq!(errors(&kubeadm("v1.30.6", "", last_worker)), ["V402 70-remove-nodes/w"]);
}

#[test]
fn an_sql_datastore_gets_one_finding() {
    let spec = k3s("v1.30.6+k3s1", "serverConfig: {datastore-endpoint: 'mysql://tcp(192.0.2.50:3306)/k3s'}", REPLACE);
    assert_eq!(
        attempt(&spec.replace("embedded", "external")).err().unwrap().iter().map(|finding| finding.code.name()).collect::<Vec<_>>(),
        ["M221"]
    );
}

#[test]
fn etcd_3_5_0_is_refused_by_the_compiler_or_accepted_by_name() {
    let spec = k3s("v1.22.4+k3s1", "", REPLACE);
    assert_eq!(errors(&spec), ["V212 20-back-up/etcd"]);
    let shown = render(&attempt(&spec).err().unwrap(), &SourceFile::new("migration.yaml", &spec), Format::Human, Style::Plain);
    crate::judge::show::keep("diagnostics", "V212-etcd-revives-members", &shown);
    let stops = |plan: &Compiled| {
        let step = document(plan).steps.iter().find(|step| step.id == "20-back-up/etcd").unwrap();
        let machine = crate::kubeadm::machine::Machine::new();
        machine.program("env", r#"echo '"Version" : "3.5.0"'"#);
        let check = step.preconditions.iter().find(|command| is_call_of(command, "etcd_assert_safe_version")).unwrap();
        !machine.run(&check.shell).status.success()
    };
    assert!(!stops(&compiled(&format!("{spec}  accept: [{{risk: etcd-revives-members, at: 20-back-up/etcd, reason: a test cluster}}]\n"))));
    assert!(stops(&compiled(&k3s("v1.22.6+k3s1", "", REPLACE))));
    compiled(&k3s("v1.22.4+k3s1", "", "source: {controlPlane: [a]}\n  target: {controlPlane: [a], workers: [w]}"));
}

#[test]
fn an_older_k3s_is_removed_only_from_a_machine_that_is_no_etcd_member() {
    for role in ["controlPlane: [a, b, c]", "controlPlane: [a], workers: [b]"] {
        let spec = k3s("v1.30.6+k3s1", "", &format!("source: {{controlPlane: [a]}}\n  target: {{{role}}}"));
        let plan = document(&compiled(&spec.replace("192.0.2.12}", "192.0.2.12, leftovers: remove}")));
        let step = plan.steps.iter().find(|step| step.id == "10-prepare/b").unwrap();
        let check = step.preconditions.iter().find(|command| is_call_of(command, "k3s_assert_not_member")).expect(role);
        assert_eq!(check.on, "a");
        for (peer, is_member) in [("192.0.2.12", true), ("192.0.2.120", false)] {
            let machine = crate::kubeadm::machine::Machine::new();
            machine
                .program("curl", &format!(r#"echo '[{{"peerURLs":["https://192.0.2.11:2380"]}},{{"peerURLs":["https://{peer}:2380"]}}]'"#));
            let ran = machine.run(&check.shell.replace("PLAN_ETCD_BIN=/", "PLAN_ETCD_BIN=/var/none/"));
            assert_eq!(String::from_utf8_lossy(&ran.stderr).contains("expected b not to be an etcd member"), is_member, "{ran:?}");
            assert_eq!(ran.status.success(), !is_member);
        }
    }
}
