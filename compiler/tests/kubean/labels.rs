//! A node that joins again gets the labels and taints that users had set.

use super::IN_PLACE;
use crate::kubeadm::compiled::of;
use crate::kubeadm::machine::Machine;

#[test]
fn labels_and_taints_of_users_are_restored_and_those_of_kubernetes_are_not() {
    let (plan, workstation) = (of(IN_PLACE), Machine::new());
    let script =
        |step: &str, part: &str, function: &str| plan.script(&format!("62-rebuild-workers/worker/{step}"), part, "workstation", function);
    workstation.program(
        "kubectl",
        r#"case $* in
          *--show-labels) echo "worker Ready <none> 1d v1.27.5 $(cat "$root/labels")" ;;
          *jsonpath=*) cat "$root/taints" ;;
          *'get nodes'*) echo worker ;;
          *) echo "${*:3}" ;;
        esac"#,
    );
    workstation.write("/labels", "beta.kubernetes.io/os=linux,feature.node.kubernetes.io/a=b,kubernetes.io/os=linux,rack=one,zone=a");
    workstation.write("/taints", "gpu=:NoSchedule\nnode.kubernetes.io/unschedulable=:NoSchedule\n");
    workstation.done(&script("remove", "run", "kubespray_save_labels"));
    let verify = script("add", "verify", "kubespray_assert_labels");
    workstation.done(&verify);
    workstation.write("/labels", "zone=b");
    workstation.write("/taints", "");
    assert!(!workstation.run(&verify).status.success());
    let restored = workstation.done(&script("add", "run", "kubespray_restore_labels"));
    assert_eq!(restored, "label node worker rack=one\ntaint node worker gpu=:NoSchedule --overwrite\n");
}
