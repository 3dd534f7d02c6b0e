//! kubectl on a control plane does not depend on a machine that leaves.

use replank::pipeline::compile;
use replank::source::SourceFile;

use crate::calls::is_call_of;
use crate::compiled::document;
use crate::kubeadm::machine::Machine;

#[test]
fn kubeconfigs_are_repointed_before_a_control_plane_is_removed() {
    let spec = include_str!("../../../examples/kubean-replace-nodes/migration.yaml");
    let plan = document(&compile(&SourceFile::new("migration.yaml", spec), &[]).unwrap());
    let step = plan.steps.iter().find(|step| step.id == "75-swap-control-plane/master-1").unwrap();
    let before = step.run.iter().take_while(|command| !is_call_of(command, "kubean_operate"));
    let repoints: Vec<_> = before.filter(|command| is_call_of(command, "kubespray_use_own_api_server")).collect();
    assert_eq!(repoints.iter().map(|command| command.on.as_str()).collect::<Vec<_>>(), ["master-3", "master-4", "master-5"]);

    let kubeconfig = |host: &str| format!("clusters:\n- cluster:\n    server: https://{host}:6443\n  name: cluster.local\n");
    for (before, after) in [("10.8.0.11", "10.8.0.13"), ("127.0.0.1", "127.0.0.1"), ("10.8.0.110", "10.8.0.110")] {
        let machine = Machine::new();
        machine.program("kubectl", "echo ok");
        machine.write("/etc/kubernetes/admin.conf", &kubeconfig(before));
        machine.done(&repoints[0].shell.replace(" /root/.kube/config", ""));
        assert_eq!(machine.read("/etc/kubernetes/admin.conf"), kubeconfig(after));
        assert_eq!(machine.has("/var/backups/replank"), before != after);
    }
}
