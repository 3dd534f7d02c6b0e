//! Masters that move behind a load balancer and a virtual IP: the example passes, and nobody who is connected through the address hangs.

use super::rehearsing::{Plan, QUICK, plays_as_promised, whole};
use crate::kubeadm::clusters::{Front, cluster};
use replank::rehearse::Report;

const EXAMPLE: &str = "kubeadm-relocate-masters";
const HAND_OVER: &str = "50-move-virtual-ip/hand-over";
/// How long clients at the address may wait while it moves. Alone on an idle machine it is some 0.15 s; tests share two cores with three
/// others, and a busy machine answers later by as much. What this bound finds is an address that nobody lets go of: candidates wait for
/// three advertisements and their skew then.
const LONGEST_GAP_SECONDS: f64 = 3.0;
/// A stream that ends is begun again, if need be by a second attempt after one second. One that hangs is silent for 26 s and more.
const LONGEST_SILENCE_SECONDS: f64 = 5.0;

#[test]
fn as_root_the_address_moves_to_a_new_master_and_clients_hardly_notice() {
    let plan = Plan::of_text(&cluster(Front::Nginx, "a", "b").external("g", "g").text());
    let report = whole(&plan, &QUICK);
    hardly_notices(&report);
}

#[test]
#[ignore = "five minutes: ./test release"]
fn as_root_three_masters_move_and_clients_at_the_virtual_ip_hardly_notice() {
    // Cuts, rollbacks and interruptions are sampled by hand (compiler/rehearse/notes/kubeadm.md): they would take several times as long.
    let report = plays_as_promised(EXAMPLE, &QUICK);
    let without = report.virtual_ip.longest_without.as_ref().map_or(0.0, |gap| gap.seconds);
    assert!(without <= LONGEST_GAP_SECONDS, "{:?}", report.virtual_ip);
    hardly_notices(&report);
}

/// With a login and a kubeconfig that are not the defaults.
#[test]
fn as_root_a_worker_is_replaced_behind_a_load_balancer_of_others() {
    let access = "\nspec:\n  ssh: {user: ops, port: 2222}\n  kubeconfig: {file: /root/shop.yaml, context: shop-admin}\n";
    let plan = Plan::of_text(&include_str!("../../../examples/kubeadm-workers/migration.yaml").replace("\nspec:\n", access));
    assert_eq!(plan.document.setting("PLAN_KUBE_CONTEXT"), Some("shop-admin"));
    whole(&plan, &QUICK);
}

fn hardly_notices(report: &Report) {
    let step = report.steps.iter().find(|step| step.id == HAND_OVER).unwrap();
    assert!(step.virtual_ip_gap.is_some_and(|gap| gap <= LONGEST_GAP_SECONDS), "{step:?}");
    assert!(step.stream_gap.is_some_and(|silence| silence <= LONGEST_SILENCE_SECONDS), "{step:?}");
    assert!(report.streams.iter().all(|stream| stream.events > 500 && stream.hung == 0), "{:?}", report.streams);
}
