//! Membership changes on real etcd members, which listen on loopback addresses.

use std::net::TcpListener;
use std::process::{Child, Command, Stdio};

use super::Shell;

struct Cluster {
    shell: Shell,
    ports: [u16; 2],
    members: Vec<Child>,
}

impl Cluster {
    /// One member, on the machine `a`.
    fn new() -> Self {
        let listeners = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
        let ports = listeners.map(|listener| listener.local_addr().unwrap().port());
        let settings = format!(
            "PLAN_ETCD_BIN=$(dirname \"$(command -v etcdctl)\") PLAN_ETCD_CLIENT=etcd PLAN_ETCD_SCHEME=http PLAN_ETCD_CA='' PLAN_ETCD_DATA_DIR=$PWD/a\n\
             PLAN_ETCD_CLIENT_PORT={} PLAN_ETCD_PEER_PORT={}",
            ports[0], ports[1]
        );
        let mut cluster = Self { shell: Shell::new(&settings), ports, members: Vec::new() };
        cluster.start("new");
        cluster.eventually("etcd_assert_writable a");
        cluster
    }

    /// Starts the member on the next machine.
    fn start(&mut self, state: &str) {
        let url = |index: usize, port: u16| format!("http://127.0.0.{}:{port}", index + 1);
        let (index, names) = (self.members.len(), ["a", "b", "c"]);
        let list: Vec<String> = (0..=index).map(|other| format!("{}={}", names[other], url(other, self.ports[1]))).collect();
        let (client, peer) = (url(index, self.ports[0]), url(index, self.ports[1]));
        let mut etcd = Command::new("etcd");
        etcd.args(["--name", names[index], "--initial-cluster", &list.join(","), "--initial-cluster-state", state]);
        etcd.args(["--listen-client-urls", &client, "--advertise-client-urls", &client]);
        etcd.args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer]);
        self.members.push(etcd.current_dir(self.shell.path("")).stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap());
    }

    /// As a step repeats a check.
    #[track_caller]
    fn eventually(&self, call: &str) {
        self.shell.run(&format!("try() {{ bash -c \"$(link_call a {call})\"; }}; wait_until 120 1 try")).says(0, &[]);
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for member in &mut self.members {
            let _ = (member.kill(), member.wait());
        }
    }
}

#[test]
fn a_member_is_added_promoted_and_removed_and_every_call_can_be_repeated() {
    let mut cluster = Cluster::new();
    cluster.shell.run("etcd_assert_healthy a,b").says(97, &["found no member at http://127.0.0.2:"]);
    cluster.shell.run("for _ in 1 2; do etcd_add_member b a b --learner; done; etcd_assert_healthy a b").says(0, &[]);
    cluster.shell.run("etcd_assert_healthy a").says(97, &["found the unknown member "]);
    cluster.shell.run("etcd_assert_healthy a,b").says(97, &["the unstarted member "]);
    cluster.shell.run("etcd_assert_not_member b a").says(97, &["expected b not to be an etcd member"]);
    cluster.start("existing");
    cluster.shell.run("for _ in 1 2; do etcd_promote_member b a; done").says(0, &[]);
    cluster.eventually("etcd_assert_writable a,b");
    cluster.eventually("etcd_assert_same_data a,b");
    cluster.shell.run("for _ in 1 2; do etcd_move_leader a b b; done").says(0, &["the leader is http://127.0.0.2:"]);
    cluster.shell.run("for _ in 1 2; do etcd_remove_member a b; done; etcd_assert_not_member a b").says(0, &[]);
    cluster.eventually("etcd_assert_writable b");
}

#[test]
fn a_snapshot_is_checked_and_a_stopped_member_is_not_taken_for_a_removed_one() {
    let mut cluster = Cluster::new();
    cluster.shell.run("etcd_back_up; stat -L -c 'mode %a' backups/etcd-latest.db").says(0, &["TOTAL KEYS", "mode 600"]);
    cluster.shell.run("seq 9999 > damaged.db; etcd_assert_snapshot damaged.db").says(97, &["expected a valid snapshot in damaged.db"]);
    cluster.members[0].kill().unwrap();
    cluster.members[0].wait().unwrap();
    cluster.shell.run("etcd_assert_not_member b a").says(97, &[]);
}

/// As a pattern, `[fd00::1]` would match one character.
#[test]
fn urls_with_ipv6_addresses_are_compared_as_text() {
    let shell = Shell::new(
        "PLAN_MACHINES[a]='fd00::1 root@a 22' PLAN_MACHINES[b]='fd00::10 root@b 22'
         PLAN_ETCD_CLIENT=etcd PLAN_ETCD_SCHEME=https PLAN_ETCD_CLIENT_PORT=2379 PLAN_ETCD_PEER_PORT=2380
         etcd_members() { echo 'a1, started, a, https://[fd00::1]:2380, https://[fd00::1]:2379, false'; }
         control_plane_etcd_servers() { echo 'https://[fd00::1]:2379'; }
         kubespray_etcd_servers() { echo 'a https://[fd00::1]:2379'; }",
    );
    for check in
        ["etcd_assert_voters", "control_plane_assert_uses", "kubespray_assert_all_members_used", "kubespray_assert_only_members_used"]
    {
        shell.run(&format!("{check} a")).says(0, &[]);
        shell.run(&format!("{check} b")).says(97, &[]);
    }
    shell.run("etcd_assert_not_member b a; etcd_assert_not_member a a").says(97, &["expected a not to be an etcd member"]);
}
