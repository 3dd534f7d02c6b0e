//! k3s over an external etcd.

use super::said::{nobody_asks, order, tolerance};
use crate::kubeadm::compiled::{Compiled, changed, of};

/// Three machines are servers and members, two are workers; one of each is in reserve.
pub const SPEC: &str = "apiVersion: replank/v1alpha1
kind: Migration
metadata: {name: after-a-failure, title: Go on after a failure}
spec:
  cluster:
    name: edge
    distribution: {k3s: {version: v1.30.6+k3s1, datastore: external, token: {file: /etc/rancher/k3s/join-token}}}
    etcd: {tls: none, binaryDirectory: /opt/etcd}
    virtualIp: {address: 192.0.2.100/24, interface: eth0, routerId: 51, sourcePriorities: {a: 250, b: 200, c: 150}}
  machines:
    a: {address: 192.0.2.11}
    b: {address: 192.0.2.12}
    c: {address: 192.0.2.13}
    d: {address: 192.0.2.14}
    w-1: {address: 192.0.2.21}
    w-2: {address: 192.0.2.22}
    w-3: {address: 192.0.2.23}
  source: {controlPlane: [a, b, c], workers: [w-1, w-2], etcd: [a, b, c], virtualIp: [a, b, c], joinAddress: virtualIp}
  target: {controlPlane: [a, b, c, d], workers: [w-1, w-2, w-3], etcd: [a, b, c], virtualIp: [a, b, c]}
";

const TARGET: &str = "{controlPlane: [a, b, c, d], workers: [w-1, w-2, w-3], etcd: [a, b, c], virtualIp: [a, b, c]}";

/// These machines have failed, and this is the target.
pub fn spec(failed: &[&str], target: &str) -> String {
    let silent = failed.iter().map(|name| format!("    {name}: {{address: 192.0.2."));
    let text = silent.fold(changed(SPEC, &[(TARGET, target)]), |text, line| {
        let (before, after) = text.split_once(&line).unwrap();
        let (address, after) = after.split_once('}').unwrap();
        format!("{before}{line}{address}, state: failed}}{after}")
    });
    // Whoever has no role is not declared.
    let is_used = |name: &str| text.matches(&format!("{name},")).count() + text.matches(&format!("{name}]")).count() > 0;
    let unused: Vec<_> = ["d", "w-3"].into_iter().filter(|name| !is_used(name)).collect();
    text.lines()
        .filter(|line| !unused.iter().any(|name| line.starts_with(&format!("    {name}: "))))
        .map(|line| format!("{line}\n"))
        .collect()
}

fn plan(failed: &[&str], target: &str) -> Compiled {
    of(&spec(failed, target))
}

#[test]
fn a_worker_is_replaced() {
    let plan = plan(&["w-1"], "{controlPlane: [a, b, c], workers: [w-2, w-3], etcd: [a, b, c], virtualIp: [a, b, c]}");
    nobody_asks(&plan, "w-1", "192.0.2.21");
    order(
        &plan,
        &["20-back-up/etcd", "25-recover-failed/w-1.fence", "25-recover-failed/w-1.node", "60-add-workers/w-3", "90-clean-up/w-1"],
    );
    let removal = plan.calls("25-recover-failed/w-1.node", "run");
    assert_eq!(
        removal,
        "workstation: node_delete_with_password w-1\nworkstation: node_wait_deleted w-1\nworkstation: bootstrap_revoke_token w-1\n"
    );
    assert!(plan.steps().all(|step| step["id"] != "25-recover-failed/w-1"), "it was no member of etcd");
}

/// It was everything: the first server, the first member, and the holder of the virtual IP.
#[test]
fn the_first_of_three_is_replaced() {
    let plan = plan(&["a"], "{controlPlane: [b, c, d], workers: [w-1, w-2], etcd: [b, c, d], virtualIp: [b, c, d]}");
    nobody_asks(&plan, "a", "192.0.2.11");
    order(
        &plan,
        &[
            "20-back-up/etcd",
            "25-recover-failed/a.fence",
            "25-recover-failed/a",
            "25-recover-failed/a.node",
            "30-grow-etcd/d",
            "40-add-control-plane/d",
            "45-repoint-control-plane/b",
            "50-move-virtual-ip/d",
            "87-settle-etcd/etcd",
            "90-clean-up/a",
        ],
    );
    assert_eq!(["20-back-up/etcd", "25-recover-failed/a", "30-grow-etcd/d"].map(|step| tolerance(&plan, step)), [0, 0, 1]);
    // API servers that stay are told of members that run.
    assert!(
        plan.file("steps/45-repoint-control-plane/b/config.yaml")
            .contains("http://192.0.2.12:2379,http://192.0.2.13:2379,http://192.0.2.14:2379")
    );
    assert!(plan.calls("25-recover-failed/a", "preconditions").contains("workstation: fence_assert_off a\n"));
}

#[test]
fn one_of_three_is_given_up_while_the_others_stay() {
    let plan = plan(&["a"], "{controlPlane: [b, c], workers: [w-1, w-2, w-3], etcd: [b, c], virtualIp: [b, c]}");
    nobody_asks(&plan, "a", "192.0.2.11");
    order(&plan, &["25-recover-failed/a", "25-recover-failed/a.node", "45-repoint-control-plane/b", "60-add-workers/w-3"]);
}

/// Workers were given the address of the dead server. k3s's agents know the others, and are told of one that stays.
#[test]
fn nobody_goes_by_the_dead_one_any_more() {
    let without = [
        ("    virtualIp: {address: 192.0.2.100/24, interface: eth0, routerId: 51, sourcePriorities: {a: 250, b: 200, c: 150}}\n", ""),
        (", virtualIp: [a, b, c], joinAddress: virtualIp}", ", joinAddress: a}"),
    ];
    let text = changed(&spec(&["a"], "{controlPlane: [b, c, d], workers: [w-1, w-2], etcd: [b, c, d]}"), &without);
    let plan = of(&text);
    nobody_asks(&plan, "a", "192.0.2.11");
    order(&plan, &["25-recover-failed/a.node", "40-add-control-plane/d", "65-repoint-clients/workstation", "65-repoint-clients/w-1"]);
    assert!(plan.file("steps/65-repoint-clients/w-1/config.yaml").contains("server: https://192.0.2.12:6443"));
}

/// The load balancer is somebody else's: it must lead to the others by itself, as it did since the failure.
#[test]
fn a_server_behind_a_load_balancer_of_others_is_replaced() {
    let behind = [
        ("    virtualIp: {address: 192.0.2.100/24, interface: eth0, routerId: 51, sourcePriorities: {a: 250, b: 200, c: 150}}\n", ""),
        (", virtualIp: [a, b, c], joinAddress: virtualIp}", "}"),
        ("datastore: external, ", "datastore: external, loadBalancer: {address: 192.0.2.200, port: 6443}, "),
    ];
    let text = changed(&spec(&["b"], "{controlPlane: [a, c, d], workers: [w-1, w-2], etcd: [a, c, d]}"), &behind);
    let plan = of(&text);
    nobody_asks(&plan, "b", "192.0.2.12");
    order(&plan, &["25-recover-failed/b.node", "40-add-control-plane/d"]);
}

#[test]
fn two_workers_are_fenced_before_anything_is_removed() {
    let plan = plan(&["w-1", "w-2"], "{controlPlane: [a, b, c], workers: [w-3], etcd: [a, b, c], virtualIp: [a, b, c]}");
    nobody_asks(&plan, "w-1", "192.0.2.21");
    nobody_asks(&plan, "w-2", "192.0.2.22");
    order(
        &plan,
        &[
            "25-recover-failed/w-1.fence",
            "25-recover-failed/w-2.fence",
            "25-recover-failed/w-1.node",
            "25-recover-failed/w-2.node",
            "60-add-workers/w-3",
        ],
    );
}

/// Of five members two are dead: each is removed while the other is still registered.
#[test]
fn two_members_of_five_go_one_after_the_other() {
    let five = changed(
        &spec(&["a", "w-1"], "{controlPlane: [b, c], workers: [w-2, w-3], etcd: [b, c, w-2], virtualIp: [b, c]}"),
        &[("etcd: [a, b, c]", "etcd: [a, b, c, w-1, w-2]")],
    );
    let plan = of(&five);
    nobody_asks(&plan, "a", "192.0.2.11");
    nobody_asks(&plan, "w-1", "192.0.2.21");
    assert_eq!(["20-back-up/etcd", "25-recover-failed/a", "25-recover-failed/w-1"].map(|step| tolerance(&plan, step)), [0, 0, 1]);
    let others = plan.calls("25-recover-failed/a", "preconditions");
    assert!(others.contains("etcd_assert_healthy b,c,w-2 a,w-1\n"), "{others}");
}

/// The old machines are replaced by new ones, and one of the old ones dies before its turn.
#[test]
fn one_dies_while_all_are_replaced() {
    let machines = (
        "    w-1: {address: 192.0.2.21}\n",
        "    e: {address: 192.0.2.15}\n    f: {address: 192.0.2.16}\n    w-1: {address: 192.0.2.21}\n",
    );
    let text = changed(&spec(&["b"], "{controlPlane: [d, e, f], workers: [w-1, w-2], etcd: [d, e, f], virtualIp: [d, e, f]}"), &[machines]);
    let plan = of(&text);
    nobody_asks(&plan, "b", "192.0.2.12");
    order(&plan, &["25-recover-failed/b.node", "30-grow-etcd/d", "50-move-virtual-ip/hand-over", "70-remove-nodes/a", "90-clean-up/b"]);
    assert!(plan.steps().all(|step| step["id"] != "70-remove-nodes/b" && step["id"] != "80-swap-etcd/b"));
}

/// Its volumes are made anew when others have come, and before anybody else leaves.
#[test]
fn volumes_of_a_dead_worker_are_recreated() {
    let store = "  storage:
    - name: cache
      namespace: shop
      owner: {statefulSet: cache}
      volumes: [{claim: data-cache-0, on: w-1}, {claim: data-cache-1, on: w-2}]
      data: disposable
  source: ";
    let text = spec(&["w-1"], "{controlPlane: [a, b, c], workers: [w-2, w-3], etcd: [a, b, c], virtualIp: [a, b, c]}");
    let plan = of(&changed(&text, &[("  source: ", store)]));
    nobody_asks(&plan, "w-1", "192.0.2.21");
    order(&plan, &["25-recover-failed/w-1.node", "60-add-workers/w-3", "61-recover-volumes/cache/data-cache-0"]);
    // It stands in nobody's way that the volume lay there.
    assert!(plan.calls("25-recover-failed/w-1.node", "preconditions").contains("node_assert_no_volumes w-1 shop/data-cache-0\n"));
}

/// The highest priority of all was that of the dead one, which is free for the next.
#[test]
fn the_next_candidate_takes_the_priority_of_the_dead_one() {
    let plan = plan(&["a"], "{controlPlane: [b, c, d], workers: [w-1, w-2], etcd: [b, c, d], virtualIp: [b, c, d]}");
    let keepalived = plan.file("steps/50-move-virtual-ip/b/keepalived.conf");
    assert!(keepalived.contains("priority 250"), "{keepalived}");
}
