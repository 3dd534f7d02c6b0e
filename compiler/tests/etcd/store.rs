//! What the first steps ask of etcd before anything changes: its release, whether its members agree, and whether a snapshot can be read back. And who
//! leads, where the API of old is used.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use super::machine::{Machine, commands, done, plan, refused};
use crate::kubeadm::compiled::Compiled;

fn program(machine: &Machine, path: &str, text: &str) {
    let path = machine.write(path, &format!("#!/bin/bash\n{text}\n"));
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
}

/// An etcd beside its servers, and one inside them.
fn both() -> [Compiled; 2] {
    let embedded = [
        ("datastore: external", "datastore: embedded"),
        ("tls: none, ", ""),
        ("target: {controlPlane: [a, b, c], etcd: [a, b, d]}", "target: {controlPlane: [a, b, d]}"),
    ];
    [plan(&[]), plan(&embedded)]
}

/// `endpoint status` and `endpoint hashkv` of three members.
fn members(machine: &Machine, releases: [&str; 3], hashes: [u32; 3]) {
    let status = releases.map(|release| format!("\"Revision\" : 7\n\"Version\" : \"{release}\"\n\"Endpoint\" : \"x\"\n"));
    machine.write("status", &status.concat());
    machine.write("hashes", &hashes.map(|hash| format!("http://x:2379, {hash}\n")).concat());
    let text = "case \"$*\" in *'endpoint status'*) cat ROOT/status ;; *hashkv*) cat ROOT/hashes ;; esac";
    program(machine, "opt/etcd/etcdctl", &text.replace("ROOT/", machine.path("").to_str().unwrap()));
}

#[test]
fn a_release_that_brings_removed_members_back_is_found_before_anything_changes() {
    for plan in both() {
        let asks = commands(&plan, "20-back-up/etcd", "preconditions", "can change members safely");
        let machine = Machine::new();
        for (releases, refusal, said) in [
            (["3.4.23", "3.5.3", "3.5.10"], None, "upgrade etcd 3.5.10 to 3.5.26"),
            (["3.5.1", "3.5.2", "3.5.2"], None, "etcd 3.5.2 may lose writes"),
            (["3.5.1", "3.5.0", "3.5.1"], Some("does not revive removed members, found 3.5.0"), ""),
        ] {
            members(&machine, releases, [1, 1, 1]);
            match refusal {
                None => assert!(done(&machine.run(&asks)).contains(said)),
                Some(refusal) => refused(&machine.run(&asks), refusal),
            }
        }
        let compares = commands(&plan, "20-back-up/etcd", "preconditions", "hold the same data");
        done(&machine.run(&compares));
        members(&machine, ["3.5.1"; 3], [1, 2, 1]);
        // A new member copies the data from any of them.
        refused(&machine.run(&compares), "expected one hash of all etcd members at revision 7");
    }
}

/// The help of etcdctl names the command up to v3.5 (seen with 3.4.23 and 3.5.16), and from v3.6 on there is none.
#[test]
fn a_snapshot_that_could_not_be_read_back_is_found_before_it_is_taken() {
    for plan in both() {
        let asks = commands(&plan, "20-back-up/etcd", "preconditions", "can check a snapshot");
        let machine = Machine::new();
        program(&machine, "opt/etcd/etcdctl", "printf '\\t%s\\n' 'snapshot save' 'snapshot status'");
        done(&machine.run(&asks));
        program(&machine, "opt/etcd/etcdctl", "printf '\\t%s\\n' 'snapshot save'");
        refused(&machine.run(&asks), "put etcdutl of the running etcd release into");
        program(&machine, "opt/etcd/etcdutl", "exit 0");
        done(&machine.run(&asks));
    }
}

/// `member list` of etcd 2.2 says nothing of who leads. A real etcd answers for one member, and nobody for the others.
#[test]
fn who_leads_behind_the_v2_api_says_so_itself() {
    let plan = crate::systemd::example();
    let give_away = commands(&plan, "80-swap-etcd/etcd-old-1", "run", "Restart the etcd member if it is the leader");
    let mut machine = Machine::new();
    let pid = machine.start_etcd("etcd", "data", &["--enable-v2"], &[]);
    machine.is_service(pid);
    let client = machine.read("state/client");
    let curl = format!(
        "url=${{@: -1}}\ncase $url in http://10.17.33.22:4012/*) exec /usr/bin/curl --silent '{client}'/\"${{url#http://*/}}\" ;; esac\nexit 7"
    );
    program(&machine, "bin/curl", &curl);
    assert!(done(&machine.run(&give_away)).contains("the leader is etcd-new-2"));
}
