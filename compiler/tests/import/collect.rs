//! The script of `replank collect`: its options and its filters. The scenarios of `e2e/` run it on real clusters.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use replank::render::starter::collect_script;

use super::Files;
use crate::cli::{Ran, replank_in, run};

/// Runs a function of the script as a filter.
fn filtered(call: &str, input: &str) -> String {
    let script = collect_script().unwrap().replace("main \"$@\"; exit\n", &format!("strict_mode; {call}"));
    let done = run(Command::new("bash").args(["-c", &script]), input.as_bytes());
    assert_eq!((done.exit, done.err.as_str()), (0, ""));
    assert!(!done.out.contains("hunter2"), "{}", done.out);
    done.out
}

#[test]
fn secrets_are_hidden_and_all_else_stays() {
    let pairs = [
        ("token=hunter2", "token=<secret>"),
        ("kube-apiserver-arg=oidc-client-secret=hunter2", "kube-apiserver-arg=oidc-client-secret=<secret>"),
        ("vpn-auth=name=tailscale,joinKey=hunter2", "vpn-auth=<secret>"),
        (
            "  a: {ip: 10.0.0.1, ansible_ssh_pass: 'hunter2, }', x_password: hunter2}",
            "  a: {ip: 10.0.0.1, ansible_ssh_pass: <secret>, x_password: <secret>}",
        ),
        ("proxy: http://ops:p@hunter2@proxy:3128", "proxy: http://<secret>@proxy:3128"),
        ("- password: |\n    hunter2\n\n    hunter2\n  user: ops", "- password: <secret>\n  user: ops"),
        ("join_token:\n- hunter2\nnext: 1", "join_token: <secret>\nnext: 1"),
        ("- name: DB_PASSWORD\n  value: hunter2\n- name: a\n  value: b", "- name: DB_PASSWORD\n  value: <secret>\n- name: a\n  value: b"),
        ("pem: |\n  -----BEGIN EC PRIVATE KEY-----\n  hunter2\n  -----END EC PRIVATE KEY-----", "pem: <secret>"),
        (
            "containerd_extra_args: |\n  [a]\n\n  x = \"hunter2\"\nkube_proxy_mode: ipvs",
            "containerd_extra_args: <secret>\nkube_proxy_mode: ipvs",
        ),
        ("kube_vip_bgppeers: [\"10.0.0.1:65000:hunter2:false\", 10.0.0.2]", "kube_vip_bgppeers: [<secret>, 10.0.0.2]"),
        ("alerts_url: https://chat.example/hooks/hunter2 # hunter2\npin: 98765432", "alerts_url: <secret>\npin: <secret>"),
        (
            "motto: one\n  hunter2\nours: 'a: b\n  hunter2'\nlist:\n- n: 1\n- x hunter2",
            "motto: one\n  <secret>\nours: <secret>\nlist:\n- n: 1\n- <secret>",
        ),
        (
            "m:\n- host: https://a.example\n  header: {Authorization: Basic hunter2}",
            "m:\n- host: https://a.example\n  header: {Authorization: <secret>}",
        ),
        ("{\"a\": {\n  \"ip\": \"fd00::1\",\n  \"mine\": \"hunter2\"}}", "{\"a\": {\n  \"ip\": \"fd00::1\",\n  \"mine\": <secret>}}"),
        ("apiServer:\n  extraEnvs:\n  - name: SEED\n    value: hunter2", "apiServer:\n  extraEnvs:\n  - name: SEED\n    value: <secret>"),
        (
            "downloads:\n  cni:\n    url: https://a.example/cni.tgz\n    owner: root\n    password: hunter2\n  runc:\n    url: https://a.example/r?sig=hunter2",
            "downloads:\n  cni:\n    url: https://a.example/cni.tgz\n    owner: root\n    password: <secret>\n  runc:\n    url: <secret>",
        ),
        ("# was: hunter2\na: b", "a: b"),
    ];
    for (input, output) in pairs {
        assert_eq!(filtered("collect_hide_secrets", input).trim_end(), output);
    }
    let harmless =
        "initial-cluster-token=shop\ntoken-auth-file=/etc/tokens\nkube_token_auth: false\ndb_password: \"{{ lookup('env', 'A') }}\"\n";
    assert_eq!(filtered("collect_hide_secrets", harmless), harmless);
    let variables = crate::house::files("e2e/guest").into_iter().find(|(path, _)| path.ends_with("kubespray.yaml")).unwrap().1;
    let read = |text: &str| serde_yaml::from_str::<serde_yaml::Value>(text).unwrap();
    assert_eq!(read(&filtered("collect_hide_secrets", &variables)), read(&variables));
}

#[test]
fn filtered_configurations_give_the_same_draft() {
    let all = Files::of(&["kubeadm/n", "kubeadm/k", "kubeadm/c", "other/nginx.conf"]);
    let mut files = all.clone();
    for (path, text) in &mut files.0 {
        if path.ends_with("keepalived.conf") {
            *text = filtered(
                "collect_statements '' 'vrrp_instance|interface|virtual_router_id|priority|virtual_ipaddress|authentication|auth_type'",
                text,
            );
        } else if path.ends_with("nginx.conf") {
            *text = filtered("collect_statements ';' 'events|stream|upstream|server|listen|proxy_pass'", text);
        }
    }
    assert_eq!(files.spec(), all.spec());
}

#[test]
fn shellcheck_accepts_the_script() {
    let done = run(Command::new("shellcheck").args(["--norc", "--format=gcc", "-"]), collect_script().unwrap().as_bytes());
    assert_eq!((done.exit, done.out.as_str()), (0, ""));
}

/// Lists one node, to which ssh gets no connection.
const PROGRAMS: [(&str, &str); 2] = [
    (
        "kubectl",
        "case \"$*\" in *version*) echo v1.34.0 ;; *labels*) echo '- {metadata: {name: a}, status: {nodeInfo: {kubeletVersion: v1.34.0}}}' ;; *nodes*) echo a 192.0.2.1 ;; esac",
    ),
    ("ssh", "if [ \"$1\" = -G ]; then printf 'user me\\nport 22\\nhostname %s\\n' \"$2\"; else echo \"no route: $*\" >&2; exit 255; fi"),
];

fn collect(directory: &std::path::Path, words: &[&str]) -> Ran {
    for (name, text) in PROGRAMS {
        fs::write(directory.join(name), format!("#!/bin/sh\n{text}\n")).unwrap();
        fs::set_permissions(directory.join(name), fs::Permissions::from_mode(0o755)).unwrap();
    }
    fs::write(directory.join("collect.sh"), replank_in(directory, &["collect"]).out).unwrap();
    let path = format!("{}:{}", directory.display(), std::env::var("PATH").unwrap());
    run(Command::new("bash").arg("collect.sh").args(words).current_dir(directory).env("PATH", path), b"")
}

#[test]
fn a_machine_that_does_not_respond_is_noted_and_the_options_reach_the_draft() {
    let directory = tempfile::tempdir().unwrap();
    let done = collect(directory.path(), &["my cluster", "--user=ops", "--jump", "bastion", "--context", "shop"]);
    assert!(
        done.exit == 0 && done.err.starts_with("not read: a, as ops@192.0.2.1: no route:") && done.err.contains("-o ProxyJump=bastion"),
        "{done:?}"
    );
    assert!(fs::read_to_string(directory.path().join("my cluster/machines/a.txt")).unwrap().contains("# no route"));
    let draft = replank_in(directory.path(), &["import", "my cluster"]).out;
    assert!(draft.contains("ssh: {user: ops, proxyJump: bastion}") && draft.contains("kubeconfig: {context: shop}"), "{draft}");
    assert!(collect(directory.path(), &["my cluster"]).err.starts_with("expected a new or empty directory"));
    for wrong in [&[][..], &["other", "--user"], &["other", "--password", "a"], &["other", "lb"]] {
        assert_eq!(collect(directory.path(), wrong).exit, 64, "{wrong:?}");
    }
}
