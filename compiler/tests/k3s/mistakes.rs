//! What a document for replacing a dead server had wrong, or left to whoever reads it at night: what the plan does instead, mistake by
//! mistake.

use replank::render::is_artifact;
use serde_json::Value;

use super::node::Node;
use super::{DEAD, GROW, SWAP, edited};
use crate::failed::said::nobody_asks;
use crate::kubeadm::compiled::{Compiled, in_order, of};

const DIED: &str = "cloud-node";
const FENCE: &str = "25-recover-failed/cloud-node.fence";
const FORGET: &str = "25-recover-failed/cloud-node";
const NEWCOMER: &str = "40-add-control-plane/cloud-replacement";
const SURVIVORS: &str = "cloud-node-2,cloud-node-3";
const PARTS: [&str; 4] = ["preconditions", "run", "verify", "rollback"];

fn text(value: &Value, key: &str) -> String {
    value[key].as_str().unwrap_or_default().to_owned()
}

/// Each command with the machine on which it runs.
fn commands(plan: &Compiled) -> Vec<(String, String, String)> {
    let of_step = |step: &Value| {
        let all = PARTS.iter().flat_map(|part| step[*part].as_array().into_iter().flatten());
        all.map(|command| (text(step, "id"), text(command, "on"), text(command, "shell"))).collect::<Vec<_>>()
    };
    plan.steps().flat_map(of_step).collect()
}

/// A hand-written runbook drains the dead node, which waits for a kubelet that never answers, and ends that with Ctrl-C.
#[test]
fn a_dead_node_is_not_drained_but_deleted() {
    let plan = of(DEAD);
    let about_it = commands(&plan).into_iter().filter(|(id, _, _)| id.starts_with("25-recover-failed/") || id.ends_with(DIED));
    for (id, _, shell) in about_it {
        assert!(!shell.contains(" drain "), "{id}: {shell}");
    }
    assert!(plan.calls(FORGET, "run").contains("workstation: node_delete_with_password cloud-node\n"));
}

/// Whatever waits ends by itself: no step is one that a person has to interrupt.
#[test]
fn nothing_is_ended_by_a_person_at_the_keyboard() {
    for base in [DEAD, GROW, SWAP] {
        let plan = of(base);
        for step in plan.steps() {
            for command in PARTS.iter().flat_map(|part| step[*part].as_array().into_iter().flatten()) {
                if command["shell"].is_string() {
                    assert!(command["timeoutSeconds"].as_u64().is_some_and(|limit| limit > 0), "{}: {command}", step["id"]);
                }
            }
        }
        let everything = plan.everything().to_lowercase();
        assert!(!everything.contains("ctrl-c") && !everything.contains("ctrl+c"), "{everything}");
    }
}

/// `--delete-local-data` is an unknown flag of kubectl since v1.31. What counts is the workstation's, and the first step asks for v1.20 or later.
#[test]
fn a_live_server_is_drained_in_words_that_every_kubectl_knows() {
    for version in ["v1.22.17+k3s1", "v1.31.4+k3s1"] {
        let plan = edited(SWAP, &[("v1.31.4+k3s1", version)]);
        let drain = plan.script("75-swap-control-plane/server-2", "run", "workstation", "node_drain");
        in_order(&drain, &[r#"drain "$1" --ignore-daemonsets --delete-emptydir-data --timeout="$2s""#, "\nnode_drain server-2"]);
    }
}

/// A hand-written runbook looks at the members by hand, and does not say what to do with what it sees.
#[test]
fn the_dead_member_is_removed_by_hand_only_if_it_stays() {
    let plan = of(DEAD);
    in_order(
        &plan.calls(FORGET, "run"),
        &["node_delete_with_password cloud-node\n", &format!("k3s_await_member_removal {DIED} {SURVIVORS}\n")],
    );
    let awaits = plan.script(FORGET, "run", "cloud-node-2", "k3s_await_member_removal");
    // k3s removes the member after two requests for the list, or never.
    for (lists, is_removed_by_plan) in [(2, false), (99, true)] {
        let node = Node::new();
        let member = "a1, started, old, https://192.168.0.254:2380, https://192.168.0.254:2379, false";
        let etcdctl = format!(
            "echo \"$*\" >> ROOT/asked; echo 'b2, started, own, , , false'\nif [ $(wc -l < ROOT/asked) -le {lists} ] && ! grep -q remove ROOT/asked; then echo '{member}'; fi"
        );
        node.executable("/usr/local/bin/etcdctl", &etcdctl);
        node.run(&awaits).unwrap();
        let asked = node.read("/asked").unwrap();
        assert_eq!(asked.contains("member remove a1\n"), is_removed_by_plan, "{asked}");
        assert!(asked.lines().all(|line| line.contains("--endpoints=https://192.168.0.244:2379,https://192.168.0.243:2379 ")), "{asked}");
    }
    in_order(
        &plan.calls(FORGET, "verify"),
        &[&format!("etcd_assert_not_member {DIED} {SURVIVORS}\n"), &format!("etcd_assert_writable {SURVIVORS} ")],
    );
}

/// Four voters of which one is dead need three: a hand-written runbook adds first.
#[test]
fn the_dead_member_is_gone_before_the_newcomer_joins() {
    let plan = of(DEAD);
    assert!(plan.place(FENCE) < plan.place(FORGET));
    assert!(plan.place(FORGET) < plan.place(NEWCOMER));
    assert!(plan.calls(NEWCOMER, "preconditions").contains(&format!("etcd_assert_healthy {SURVIVORS} cloud-replacement\n")));
}

/// The hash of a node's password outlives the node for a while, and shuts out another machine of its name.
#[test]
fn a_password_is_forgotten_with_its_node_and_for_no_other() {
    let (plan, node) = (of(DEAD), Node::new());
    node.program("kubectl", "echo \"$*\"");
    let asked = node.run(&plan.script(FORGET, "run", "workstation", "node_delete_with_password")).unwrap();
    in_order(&asked, &["delete node cloud-node --ignore-not-found", "delete secret cloud-node.node-password.k3s --ignore-not-found"]);
    for (id, _, shell) in commands(&plan).iter().filter(|(_, _, shell)| shell.contains("node-password")) {
        assert!(shell.ends_with(" cloud-node") || shell.ends_with(" cloud-replacement"), "{id}: {shell}");
    }
    assert!(plan.calls(NEWCOMER, "run").contains("k3s_free_node_name cloud-replacement\n"));
}

/// A hand-written runbook asks one survivor for the address, on an interface that may be another one there.
#[test]
fn every_survivor_is_asked_whether_it_holds_the_address() {
    let plan = of(DEAD);
    assert_eq!(plan.calls("10-prepare/virtual-ip", "run"), format!("workstation: vip_assert_holder {SURVIVORS}\n"));
    let looks = plan.part("10-prepare/virtual-ip", "run");
    assert!(looks.contains("PLAN_VIP=192.168.0.66\n") && !looks.contains("show dev"), "on whichever interface: {looks}");
}

/// A machine that does not answer is asked nothing: no command runs there, and nothing logs in there.
#[test]
fn no_step_asks_the_dead_machine() {
    let plan = of(DEAD);
    nobody_asks(&plan, DIED, "192.168.0.254");
    assert!(!plan.files.keys().any(|path| is_artifact(path) && path.contains(&format!("/{DIED}/"))), "{:?}", plan.files.keys());
}

/// That a machine is off a person has to see. A machine that comes up again would register itself anew.
#[test]
fn a_person_confirms_that_the_dead_machine_is_off() {
    let plan = of(DEAD);
    for (id, part, function) in [
        (FENCE, "run", "fence_wait_for_confirmation"),
        (FENCE, "verify", "fence_assert_silent"),
        (FORGET, "preconditions", "fence_assert_off"),
        ("90-clean-up/cloud-node", "run", "fence_assert_silent"),
    ] {
        assert!(plan.calls(id, part).starts_with(&format!("workstation: {function} {DIED}\n")), "{id}: {part}");
    }
}

/// A hand-written runbook prints the configuration, in which passwords stand.
#[test]
fn no_secret_is_printed() {
    for base in [DEAD, GROW, SWAP] {
        let plan = of(base);
        for (id, _, shell) in commands(&plan) {
            // These functions print a token, and are called only for a variable or by each other.
            let printers = ["k3s_print_token", "k3s_static_token", "k3s_own_token", "k3s_create_token"];
            let others =
                printers.iter().fold(shell.clone(), |text, name| text.replace(replank::render::library::functions()[name].definition, ""));
            let prints = |line: &&str| !line.starts_with('#') && printers.iter().any(|name| line.contains(name));
            assert!(others.lines().filter(prints).all(|line| line.contains("token=$(")), "{id}");
            for line in others.lines().filter(|line| line.contains("server/token") || line.contains("join-token")) {
                let is_shown = line.contains("cat ") && !line.trim_end().ends_with('|') && !line.contains("> ") && !line.contains("| ");
                assert!(!is_shown, "{id}: {line}");
            }
            assert!(!shell.contains("set -x") && !shell.contains("--token ") && !shell.contains("K3S_TOKEN="), "{id}: {shell}");
        }
        for (path, file) in plan.files.iter().filter(|(path, _)| path.ends_with("config.yaml") || path.ends_with("install.env")) {
            assert!(!file.lines().any(|line| line.starts_with("token:") || line.contains("K3S_TOKEN")), "{path}: {file}");
        }
    }
}

/// A hand-written runbook saves nothing before it changes the members.
#[test]
fn a_snapshot_and_the_token_are_kept_first() {
    for base in [DEAD, GROW, SWAP] {
        let plan = of(base);
        let first = plan.steps().position(|step| !text(step, "id").starts_with("10-") && !text(step, "id").starts_with("20-")).unwrap();
        assert!(plan.place("20-back-up/etcd") < first && plan.place("20-back-up/control-plane") < first);
        in_order(&plan.calls("20-back-up/etcd", "run"), &[": k3s_snapshot", "workstation: etcd_fetch_snapshot "]);
        in_order(&plan.part("20-back-up/etcd", "run"), &["k3s etcd-snapshot save", r#"etcd_assert_snapshot "$file""#]);
        let backup = plan.script("20-back-up/control-plane", "run", "workstation", "k3s_back_up");
        assert!(
            backup.contains(r#"recipe_archive "$PLAN_K3S_DATA_DIR"/server/{token,"#) && backup.contains("_DIR=/var/lib/rancher/k3s\n"),
            "{backup}"
        );
    }
    // Taken on one that answers.
    let plan = of(DEAD);
    assert!(commands(&plan).iter().filter(|(id, _, _)| id == "20-back-up/etcd").all(|(_, on, _)| on != DIED));
}

/// The first server's unit says that it founds the cluster, or others ask there for it: neither outlives the first server.
#[test]
fn nobody_founds_a_cluster_and_nobody_asks_the_first_one() {
    let plan = of(DEAD);
    for (path, file) in plan.files.iter().filter(|(path, _)| path.ends_with("config.yaml")) {
        assert!(file.contains("server: https://192.168.0.66:6443\n"), "{path}: {file}");
        assert!(!file.contains("cluster-init") && !file.contains("192.168.0.254"), "{path}: {file}");
    }
    for id in ["45-repoint-control-plane/cloud-node-2", "45-repoint-control-plane/cloud-node-3"] {
        assert!(plan.calls(id, "run").ends_with(": k3s_reconfigure_without_restart\n"), "{id}");
        let run = plan.part(id, "run");
        in_order(&run, &["  k3s_reconfigure k3s\n", "  k3s_assert_no_flags\n", "--(server|cluster-init|cluster-reset|token)"]);
        assert!(!run.contains("systemctl restart") && !run.contains("systemctl stop"), "{id}: {run}");
    }
    let joins = plan.script(NEWCOMER, "run", "cloud-replacement", "k3s_join_server");
    assert!(joins.contains("  k3s_write_unit k3s\n  k3s_assert_no_flags\n  systemctl restart"), "{joins}");
}

/// Where the first server grows into three, what it was begun with goes as well, and the others are asked at one that stays.
#[test]
fn the_first_of_three_is_begun_like_the_others() {
    let plan = of(GROW);
    for path in ["steps/40-add-control-plane/server-2/config.yaml", "steps/40-add-control-plane/server-3/config.yaml"] {
        assert!(plan.file(path).contains("server: https://10.30.0.11:6443\n"), "{}", plan.file(path));
    }
    let first = plan.file("steps/45-repoint-control-plane/server-1/config.yaml");
    assert!(
        first.contains("server: https://10.30.0.1") && !first.contains("10.30.0.11:6443") && !first.contains("cluster-init"),
        "{first}"
    );
}

/// k3s that is stopped first leaves its member behind, and the others without their quorum.
#[test]
fn a_live_server_leaves_etcd_before_it_stops() {
    let plan = of(SWAP);
    let calls = [
        "node_drain server-2\n",
        "etcd_snapshot\n",
        "etcd_remove_member server-2 ",
        "server-2: k3s_stop_server\n",
        "node_delete_with_password server-2\n",
    ];
    in_order(&plan.calls("75-swap-control-plane/server-2", "run"), &calls);
}

/// A machine that has data of a cluster goes on with them, whatever its configuration says.
#[test]
fn data_of_another_cluster_are_found_before_a_server_joins() {
    let (check, node) = (of(DEAD).script(NEWCOMER, "preconditions", "cloud-replacement", "k3s_assert_can_join"), Node::new());
    node.program("timeout", "exit 0");
    node.run(&check).unwrap();
    node.write("/var/lib/rancher/k3s/server/db/etcd/name", "");
    assert!(node.run(&check).unwrap_err().contains("found data of an older cluster"));
}

/// A hand-written runbook reuses the dead machine's name for another one; replank lets a new one come under its own, and the same one come back.
#[test]
fn the_same_machine_comes_back_under_its_name() {
    let plan = edited(
        DEAD,
        &[
            ("192.168.0.254, state: failed}", "192.168.0.254, state: failed, os: ubuntu-22.04}"),
            ("    cloud-replacement: {address: 192.168.0.239}\n", ""),
            (
                "    controlPlane: [cloud-node-2, cloud-node-3, cloud-replacement]\n",
                "    controlPlane: [cloud-node-2, cloud-node-3, cloud-node]\n",
            ),
            (
                "    virtualIp: [cloud-node-2, cloud-node-3, cloud-replacement]\n",
                "    virtualIp: [cloud-node-2, cloud-node-3, cloud-node]\n",
            ),
        ],
    );
    let steps = ["25-recover-failed/cloud-node.fence", "25-recover-failed/cloud-node", "25-recover-failed/cloud-node/reinstall"];
    let places = steps.map(|id| plan.place(id));
    assert!(places.is_sorted(), "{places:?}");
    assert!(plan.place("25-recover-failed/cloud-node/add") < plan.place("50-move-virtual-ip/cloud-node"));
    assert!(plan.files.contains_key("steps/50-move-virtual-ip/cloud-node/keepalived.conf"));
}

/// What counts the members says how many: an answer without the number would pass for any cluster.
#[test]
fn a_backup_asks_how_many_members_vote() {
    for (base, members) in [(DEAD, "cloud-node-2,cloud-node-3 cloud-node"), (GROW, "server-1"), (SWAP, "server-1,server-2,server-3")] {
        let before = of(base).calls("20-back-up/etcd", "preconditions");
        assert!(before.contains(&format!(": etcd_assert_healthy {members}\n")), "{before}");
    }
}
