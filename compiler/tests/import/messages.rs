//! What the first mistakes in a spec, and on the command line, are answered with.

use std::process::Command;

use replank::render::starter;

use crate::cli::{Ran, replank, run};

fn check(from: &str, to: &str) -> Ran {
    let spec = starter::spec("k3s").unwrap();
    assert!(spec.contains(from), "{from}");
    run(Command::new(env!("CARGO_BIN_EXE_replank")).args(["check", "-"]), spec.replacen(from, to, 1).as_bytes())
}

fn with_hook(keys: &str) -> Ran {
    check("  source:", &format!("  hooks: [{{id: a, at: {{after: prepare}}, {keys}, run: [{{shell: date}}]}}]\n  source:"))
}

#[test]
fn a_refusal_names_the_key_or_the_value_that_was_meant() {
    let mistakes = [
        ("controlPlane:", "servers:", "write `controlPlane`"),
        ("workers:", "agents:", "write `workers`"),
        ("joinAddress: server-1", "joinAddress: https://10.0.0.12:6443", "with this address:\n          server-2"),
        ("joinAddress: server-1", "joinAddress: 10.0.0.99", "describe it as `loadBalancer`"),
        ("agent-1: {", "node/agent-1: {", "without `node/`"),
        ("[agent-1]", "[node/agent-1]", "without `node/`"),
        ("10.0.0.21}", "10.0.0.21, ssh: {keyPath: /a}}", "`identityFile` under `spec.ssh`"),
        ("{user: root}", "{bastion: b}", "`proxyJump` under `spec.ssh`"),
        ("  source:", "  accept: [{risk: api-outage, at: 10-prepare, reason: '...'}]\n  source:", "expected a reason, found only dots"),
    ];
    for (from, to, help) in mistakes {
        let refused = check(from, to);
        assert!(refused.exit == 3 && refused.err.contains(help), "{to}: {}", refused.err);
    }
    assert!(with_hook("true: workstation, title: A").err.contains("the key `on` of a hook"));
}

#[test]
fn one_title_is_enough_for_a_hook() {
    for title in ["Note", "{en: Note}", "{zh: 备注}"] {
        assert_eq!(with_hook(&format!("on: workstation, title: {title}")).exit, 0, "{title}");
    }
    assert!(with_hook("on: workstation, title: {}").err.contains("expected at least one of `en`, `zh`"));
}

#[test]
fn an_entry_of_accept_counts_once_however_many_steps_it_covers() {
    let spec = starter::spec("k3s").unwrap().replace("server-2, server-4]", "server-4, server-5]").replace("v1.33.5", "v1.22.4");
    let spec = spec.replace("    agent-1: {", "    server-5: {address: 10.0.0.15}\n    agent-1: {");
    let spec = format!("{spec}  policy: {{order: removeThenAdd}}\n  accept:\n");
    let check = |spec: &str| run(Command::new(env!("CARGO_BIN_EXE_replank")).args(["check", "-"]), spec.as_bytes());
    let refused = check(&spec.replace("  accept:\n", "")).err;
    let entries: Vec<String> =
        refused.lines().filter(|line| line.trim().starts_with("- {risk:")).map(|line| line.replace("...", "A test.")).collect();
    let accepted = check(&(spec + &entries.join("\n")));
    assert!(entries.iter().any(|entry| !entry.contains('/')), "no entry covers a phase: {refused}");
    assert!(accepted.out.contains(&format!("; {} accepted risk", entries.len())), "{accepted:?}");
}

#[test]
fn explain_knows_the_names_of_risks_and_lists_all_codes() {
    assert_eq!(replank(&["explain", "etcd-no-tolerance"]), replank(&["explain", "V202"]));
    let list = replank(&["explain"]).out;
    assert_eq!(list.lines().count(), replank::diag::Code::ALL.len());
    assert!(list.lines().any(|line| line.starts_with("V202") && line.ends_with("(risk: etcd-no-tolerance)")));
}

#[test]
fn the_commands_of_other_tools_lead_to_ours() {
    for (typed, ours) in [("plan", "replank compile"), ("validate", "replank check"), ("apply", "run.sh next")] {
        let refused = replank(&[typed]);
        assert!(refused.exit == 64 && refused.err.contains(ours), "{refused:?}");
    }
}

#[test]
fn etcd_without_kubernetes_gets_one_finding() {
    let spec = "{apiVersion: replank/v1, kind: Migration, metadata: {name: a}, spec: {cluster: {name: a, etcd: {tls: none}},
        machines: {a: {address: 10.0.0.1}}, source: {etcd: [a]}, target: {etcd: [a]}}}";
    let refused = run(Command::new(env!("CARGO_BIN_EXE_replank")).args(["check", "-"]), spec.as_bytes()).err;
    assert!(refused.contains("etcd without Kubernetes is not supported") && refused.ends_with("\n1 error\n"), "{refused}");
}
