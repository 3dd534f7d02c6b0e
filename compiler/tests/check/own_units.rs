//! k3s that its install script has not set up: other units, and another data directory.

use std::fs;

use super::example;
use crate::library::Shell;

const SERVER: &str = "[Service]\n# ExecStart=/usr/local/bin/k3s agent\nExecStartPre=-/sbin/modprobe overlay\nExecStart=/usr/local/bin/k3s \\\n    server \\\n# a comment\n\t'--cluster-init' \\\n\nRestart=always\n";
const AGENT: &str = "[Service]\nExecStart=/usr/local/bin/k3s agent --server https://a:6443 --node-label 'role=a server here'\n";

fn with_units(units: &[(&str, &str)]) -> Shell {
    let shell = Shell::new("k3s_unit_files() { printf '%s\\n' \"$PWD\"/*.service; }");
    for (name, text) in units {
        fs::write(shell.path(&format!("{name}.service")), text).unwrap();
    }
    shell
}

#[test]
fn the_unit_is_found_by_its_command() {
    let backup = "[Service]\nExecStart=/usr/local/bin/k3s etcd-snapshot save --name server-1\n";
    for (units, expected) in [
        (&[][..], "k3s k3s-agent"),
        (&[("k3s-server", SERVER), ("k3s-backup", backup)], "k3s-server k3s-agent"),
        (&[("kube-node", AGENT)], "k3s kube-node"),
        (&[("k3s", AGENT)], "k3s k3s"),
        (&[("a", SERVER), ("k3s", SERVER), ("z", SERVER)], "k3s k3s-agent"),
    ] {
        assert_eq!(with_units(units).run("echo \"$(k3s_unit k3s) $(k3s_unit k3s-agent)\"").out.trim(), expected);
    }
}

#[test]
fn a_second_unit_that_runs_is_refused_and_an_alias_is_not() {
    let shell = with_units(&[("k3s-node", AGENT)]);
    shell.program("systemctl", "true");
    shell.run("ln -s k3s-node.service node.service; k3s_assert_unit k3s-agent").says(0, &[]);
    shell.run("cp k3s-node.service k3s-agent.service; k3s_assert_unit k3s-agent").says(97, &["found k3s-agent and k3s-node"]);
}

#[test]
fn a_unit_with_another_name_loses_its_flags_and_nothing_else() {
    let shell = with_units(&[("k3s-server", SERVER)]);
    shell.program("systemctl", "true");
    shell.run("PLAN_K3S_TOKEN_FILE=k3s-server.service; k3s_write_unit k3s; k3s_write_unit k3s").says(0, &[]);
    let (head, _) = SERVER.split_once(" \\\n").unwrap();
    assert_eq!(fs::read_to_string(shell.path("k3s-server.service")).unwrap(), format!("{head} server\nRestart=always\n"));
}

#[test]
fn only_the_directories_of_k3s_are_deleted_from_a_data_directory() {
    let shell = Shell::new("");
    let files =
        "mkdir -p {used,foreign}/{agent,data,server/db,other}; touch used/{data/.lock,server/token} {used,foreign}/{server/db,other}/file";
    let ran = shell
        .run(&format!("{files}; for d in \"$PWD/used\" \"$PWD/foreign\" '' /; do k3s_delete_data \"$d\"; done; echo used/* foreign/*/*"));
    assert_eq!(ran.out, "used/other foreign/other/file foreign/server/db\n");
}

#[test]
fn every_path_of_a_server_is_in_its_data_directory() {
    let tree = example("k3s-replace-one", &[("k3s:", "k3s:\n        serverConfig: {data-dir: /srv/k3s/}")]);
    assert_eq!(tree.document().unwrap().settings["PLAN_K3S_DATA_DIR"], "/srv/k3s");
    let stale: Vec<_> = tree.files.iter().filter(|(_, text)| text.contains("/var/lib/rancher/k3s/server")).map(|(path, _)| path).collect();
    assert_eq!(stale, Vec::<&String>::new());
    assert!(tree.files.values().any(|text| text.contains("/srv/k3s/server/tls/client-admin")));
}
