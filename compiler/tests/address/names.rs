//! The plan changes no host name: a node is called what its own configuration says, and where the host name counts a person is asked.

use super::machine::Machine;
use super::{SWAP, script, step};

const EXAMPLES: [&str; 3] = [
    include_str!("../../../examples/k3s-external-etcd/migration.yaml"),
    include_str!("../../../examples/kubeadm-relocate-masters/migration.yaml"),
    include_str!("../../../examples/systemd-relocate-master/migration.yaml"),
];
const OCBOOT: &str = include_str!("../../../examples/k3s-replace-dead-server/migration.yaml");

#[test]
fn no_command_changes_a_host_name() {
    for spec in EXAMPLES.into_iter().chain([SWAP, OCBOOT]) {
        let plan = crate::compiled::document(&super::compiled(spec));
        for step in &plan.steps {
            for command in step.preconditions.iter().chain(&step.run).chain(&step.verify).chain(&step.rollback) {
                let asks = command.shell.lines().filter(|line| line.contains("set-hostname"));
                assert!(asks.clone().all(|line| line.contains("|| fail \"the host name $THIS_HOST\"")), "{}: {}", step.id, command.shell);
            }
        }
    }
}

#[test]
fn a_node_is_called_what_its_own_configuration_says() {
    let k3s = super::compiled(EXAMPLES[0]).tree.files["steps/60-add-workers/phy-6/config.yaml"].clone();
    assert!(k3s.contains("\nnode-name: phy-6\n"), "{k3s}");
    let kubeadm = super::compiled(SWAP).tree.files["steps/40-add-control-plane/d/join.yaml"].clone();
    assert!(kubeadm.contains("nodeRegistration:\n  name: d\n"), "{kubeadm}");
}

/// ocboot's nodes are called by their host names.
#[test]
fn a_person_is_asked_where_the_host_name_counts() {
    let step = step(OCBOOT, "10-prepare/cloud-replacement");
    let looks = script(&step.preconditions, "cloud-replacement", "assert_hostname");
    let machine = Machine::new();
    machine.program("hostname", "echo db-7.example.org");
    assert!(
        machine
            .fails(looks)
            .contains("found db-7.example.org; unless other services use it, run hostnamectl set-hostname cloud-replacement")
    );
    machine.program("hostname", "echo cloud-replacement");
    machine.succeeds(looks);
}
