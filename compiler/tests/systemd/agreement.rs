//! The comparison of running flags with the spec is run: a process of its own stands for the API server.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::{Command, Output};

use super::example;
use crate::confined::Confined;

/// What the first step asks of the API server, on a machine where it runs with these flags.
fn compared(flags: &[&str]) -> Output {
    let shell = example().script("10-prepare/master-new", "preconditions", "master-old", "binaries_assert_flags");
    let folder = tempfile::tempdir().unwrap();
    let line = ["kube-apiserver"].iter().chain(flags).map(|word| format!("{word}\0")).collect::<String>();
    fs::write(folder.path().join("cmdline"), line).unwrap();
    let systemctl = "#!/bin/sh\ncase $* in *MainPID*) echo MainPID=7 ;; *Fragment*) echo FragmentPath=/etc/systemd/system/kube-apiserver.service ;; esac\n";
    for (name, text) in [("systemctl", systemctl), ("ip", "#!/bin/sh\necho here\n")] {
        let path = folder.path().join(name);
        fs::write(&path, text).unwrap();
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }
    let shell = shell.replace("/proc/$1/cmdline", folder.path().join("cmdline").to_str().unwrap());
    let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap());
    Command::new("bash").arg("-c").arg(shell).env("PATH", path).confined_output()
}

#[track_caller]
fn says(flags: &[&str], expected: &str, is_well: bool) {
    let output = compared(flags);
    let said = format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    assert!(said.contains(expected) && output.status.success() == is_well, "{flags:?}: {said}");
}

const AGREED: [&str; 4] = [
    "--insecure-port=8080",
    "--insecure-bind-address=0.0.0.0",
    "--service-cluster-ip-range=172.16.0.0/13",
    "--etcd-servers=http://10.17.33.31:4012",
];

fn with(further: &[&'static str]) -> Vec<&'static str> {
    AGREED.iter().chain(further).copied().collect()
}

#[test]
fn one_flag_may_be_written_in_several_ways() {
    says(&AGREED, "", true);
    says(&AGREED[1..], "", true);
    let words =
        ["--insecure_bind_address", "0.0.0.0", "-service-cluster-ip-range=172.16.0.0/13", "--etcd_servers", "http://10.17.33.31:4012"];
    says(&words, "", true);
}

#[test]
fn a_flag_that_the_spec_does_not_know_or_sets_otherwise_is_named() {
    says(&with(&["--allow-privileged"]), "not in the spec: allow-privileged\n", false);
    says(&AGREED[..2], "only in the spec: service-cluster-ip-range=172.16.0.0/13", false);
    says(&["--insecure-port=8081", AGREED[1], AGREED[2]], "only in the spec: insecure-port=8080", false);
}

/// The old machine's own address would be wrong on the new one.
#[test]
fn what_names_the_old_machine_stays_behind_and_is_named() {
    says(&with(&["--advertise-address=10.17.33.30"]), "because it names this machine: advertise-address", true);
    says(&[AGREED[0], "--insecure-bind-address=10.17.33.30", AGREED[2]], "", true);
    says(&with(&["--advertise-address=10.17.33.99"]), "not in the spec: advertise-address\n", false);
}
