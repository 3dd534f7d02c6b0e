//! Another container runtime.

use serde_json::json;

use super::{BALANCER, Spec, assert_can_be_continued, ids};
use crate::library::Shell;

const DOCKER: &str = "/var/run/dockershim.sock";
const CONTAINERD: &str = "/run/containerd/containerd.sock";

fn changing(spec: Spec) -> Spec {
    let change = |spec: Spec, letter| spec.with(&format!("machines/m-{letter}/criSocket"), json!({"source": DOCKER, "target": CONTAINERD}));
    "bw".chars().fold(spec, change)
}

#[test]
fn a_machine_leaves_with_the_old_socket_and_joins_with_the_new_one() {
    let spec = changing(Spec::kubeadm(BALANCER, "abc/vw", "abc/vw")).accepting();
    let plan = spec.plan();
    for folder in ["62-rebuild-workers/m-w/", "68-rebuild-control-plane/m-b/"] {
        let is_new = |id: &str| plan.step(id)["settings"]["PLAN_KUBEADM_CRI_SOCKET"] == format!("unix://{CONTAINERD}");
        let sockets: Vec<_> = ids(&plan).into_iter().filter(|id| id.starts_with(folder)).map(is_new).collect();
        assert_eq!(sockets, [false, false, true, true]);
        assert!(plan.calls(&format!("{folder}remove"), "preconditions").contains(&format!("cri_assert_kubelet_uses {DOCKER}")));
        assert!(plan.calls(&format!("{folder}prepare"), "preconditions").lines().next().unwrap().contains("cri_assert_replaced"));
    }
    assert_can_be_continued(&spec.text());
}

#[test]
fn other_distributions_refuse_it() {
    assert_eq!(changing(Spec::k3s("embedded", "abc/vw", "abc/vw")).codes(), "M213");
}

#[test]
fn the_socket_of_the_kubelet_is_compared_below_run_and_var_run() {
    let shell = Shell::new("cri_kubelet_socket() { echo unix:///var/run/containerd/containerd.sock; }");
    shell.run(&format!("cri_assert_kubelet_uses {CONTAINERD}")).says(0, &[]);
    assert_ne!(shell.run(&format!("cri_assert_kubelet_uses {DOCKER}")).status, 0);
}
