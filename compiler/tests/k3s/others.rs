//! What lies beside k3s on a machine, or is expected of a machine that joins: commands of plans, carried out on machines that are folders.

use std::process::Command;
use std::sync::LazyLock;

use super::node::Node;
use super::{DEAD, SWAP};
use crate::calls::{commands, is_call_of};
use crate::kubeadm::compiled::{Compiled, in_order, of};

const SPEC: &str = include_str!("../../../examples/k3s-replace-one/migration.yaml");

static REPLACE_ONE: LazyLock<Compiled> = LazyLock::new(|| of(SPEC));
static REPLACE_ALL: LazyLock<Compiled> = LazyLock::new(|| of(SWAP));

/// Runs the call of a function in a step.
#[track_caller]
fn run(node: &Node, plan: &Compiled, (id, part): (&str, &str), function: &str) -> Result<String, String> {
    let found = commands(&plan.step(id)[part]).into_iter().find(|command| is_call_of(command, function));
    node.run(&found.unwrap_or_else(|| panic!("{id} does not call {function}")).shell)
}

/// k3s's data on a disk of its own, and the script as it was until August 2024.
fn with_disk() -> Node {
    let node = Node::new();
    node.write("/etc/fstab", "/dev/sdb1 /var/lib/rancher/k3s ext4 defaults 0 2\n#/dev/sdc1 /var/lib/rancher/k3s/old ext4 defaults 0 2\n");
    node.write("/mounted", "");
    node.program("mountpoint", "[ -e ROOT/mounted ]");
    node.program("mount", "[ \"$1\" = /var/lib/rancher/k3s ] && touch ROOT/mounted");
    node.program("mkdir", "");
    node.program("systemd-escape", "echo var-lib-rancher-k3s.mount");
    node.program("ps", "");
    let script = node.here("do_unmount_and_remove() { rm -f ROOT/mounted; }\ndo_unmount_and_remove '/var/lib/rancher/k3s'\nexit 1");
    node.executable("/usr/local/bin/k3s-killall.sh", &script);
    node
}

#[test]
fn a_disk_that_k3s_has_for_itself_is_mounted_again() {
    for (plan, id, stop) in
        [(&*REPLACE_ONE, "70-remove-nodes/node-3", "k3s_stop"), (&*REPLACE_ALL, "75-swap-control-plane/server-2", "k3s_stop_server")]
    {
        let node = with_disk();
        node.executable("/usr/local/bin/k3s-killall.sh", "rm ROOT/mounted; touch ROOT/killed; exit 1");
        run(&node, plan, (id, "run"), stop).unwrap();
        assert!(node.read("/killed").is_some(), "{id}");
        assert!(node.read("/mounted").is_some(), "{id}");
    }
    // Also where the machine was restarted, or the step broken off, before the way back.
    let node = with_disk();
    std::fs::remove_file(node.path("/mounted")).unwrap();
    run(&node, &REPLACE_ONE, ("70-remove-nodes/node-3", "rollback"), "k3s_undo_stop").unwrap();
    assert!(node.read("/mounted").is_some());
}

#[test]
fn a_disk_that_nobody_could_mount_again_stops_the_step() {
    let step = ("70-remove-nodes/node-3", "preconditions");
    let node = with_disk();
    node.write(
        "/proc/self/mounts",
        &node.here("/dev/sdb1 /var/lib/rancher/k3s ext4 rw 0 0\noverlay /var/lib/rancher/k3s/x overlay rw 0 0\n"),
    );
    node.write("/etc/fstab", "");
    let said = run(&node, &REPLACE_ONE, step, "k3s_assert_killall_is_safe").unwrap_err();
    assert!(said.contains("/etc/fstab for "), "{said}");
    // A later script leaves disks alone.
    node.executable("/usr/local/bin/k3s-killall.sh", "do_unmount_and_remove '/run/k3s'");
    run(&node, &REPLACE_ONE, step, "k3s_assert_killall_is_safe").unwrap();
}

#[test]
fn no_data_is_deleted_while_the_volume_of_a_pod_is_mounted() {
    let node = Node::new();
    node.unit("k3s", &[]);
    node.program("ip", "if [ \"$2\" = addr ]; then echo held; fi");
    node.write("/var/lib/rancher/k3s/agent/kubelet/pods/0a-1/volumes/v/data", "of a volume");
    node.write("/proc/self/mounts", &node.here("/dev/sda1 /var/lib/rancher/k3s/agent/kubelet/pods/0a-1/volumes/v ext4 rw 0 0\n"));
    let said = run(&node, &REPLACE_ONE, ("90-clean-up/node-3", "run"), "k3s_clean_up").unwrap_err();
    assert!(said.contains("expected no mounted volume of a pod"), "{said}");
    assert!(node.read("/var/lib/rancher/k3s/agent/kubelet/pods/0a-1/volumes/v/data").is_some());
}

#[test]
fn a_script_that_would_hit_others_is_not_run() {
    let step = ("70-remove-nodes/node-3", "preconditions");
    let node = Node::new();
    let shim = "containerd-shim-runc-v2 -namespace";
    node.program("ps", &format!("echo '/var/lib/rancher/k3s/data/a/bin/{shim} k8s.io -address /run/k3s/containerd/containerd.sock'\necho '/usr/bin/{shim} moby -id b'"));
    node.unit("k3s", &[]);
    node.unit("k3s-edge", &[]);
    run(&node, &REPLACE_ONE, step, "k3s_assert_killall_is_safe").unwrap();
    node.write("/active", "k3s-edge.service\n");
    assert!(run(&node, &REPLACE_ONE, step, "k3s_assert_killall_is_safe").unwrap_err().contains("would stop, found k3s-edge.service"));
    node.write("/active", "k3s.service\n");
    node.program("ps", &format!("echo '/usr/bin/{shim} default -id c'"));
    assert!(run(&node, &REPLACE_ONE, step, "k3s_assert_killall_is_safe").unwrap_err().contains("-id c"));
    node.program("ps", "");
    std::fs::create_dir_all(node.path("/var/lib/rancher/k3s/etcd")).unwrap();
    std::os::unix::fs::symlink(node.path("/var/lib/rancher/k3s/etcd"), node.path("/var/lib/etcd")).unwrap();
    assert!(run(&node, &REPLACE_ONE, step, "k3s_assert_killall_is_safe").unwrap_err().contains("linked into it; move it first"));
}

/// A machine with an older k3s on its own disk keeps nothing of it, and what was laid ready is kept.
#[test]
fn leftovers_go_from_a_disk_as_well() {
    let plan = of(&SPEC.replacen("node-4: {address: 192.168.40.14}", "node-4: {address: 192.168.40.14, leftovers: remove}", 1));
    let node = Node::new();
    node.write("/var/lib/rancher/k3s/server/db/etcd/member/wal", "old");
    node.write("/etc/rancher/k3s/registries.yaml", "mirrors: {}\n");
    node.executable("/usr/local/bin/k3s-uninstall.sh", "rm -f \"$0\"");
    run(&node, &plan, ("10-prepare/node-4", "run"), "k3s_remove_leftovers").unwrap();
    assert!(!node.path("/var/lib/rancher/k3s/server").exists() && !node.path("/etc/rancher/k3s").exists());
    assert!(node.path("/var/backups/replank/replace-node-3/10-prepare.node-4.etc-rancher.tar.gz").exists());
}

/// Whoever is asked at the newcomer's address answers from a folder of its own.
fn two_machines() -> Node {
    let node = Node::new();
    node.program(
        "ssh",
        "for last; do :; done\nthere() { sed -u 's#ROOT/#ROOT/newcomer/#g'; }\n\
         case $* in *@192.168.40.14*) bash -c \"$(there <<< \"$last\")\" < <(there 2> /dev/null) ;; *) exec bash -c \"$last\" ;; esac",
    );
    std::fs::create_dir_all(node.path("/newcomer/etc/rancher/k3s")).unwrap();
    node
}

#[test]
fn a_server_that_joins_has_the_same_parts_switched_off() {
    let step = ("40-add-control-plane/node-4", "run");
    let node = two_machines();
    std::fs::create_dir_all(node.path("/var/lib/rancher/k3s/server")).unwrap();
    run(&node, &REPLACE_ONE, step, "k3s_copy_skip_files").unwrap();
    assert!(!node.path("/newcomer/var").exists());
    let files = ["manifests/traefik.yaml.skip", "manifests/metrics-server/auth.yaml.skip"]
        .map(|file| format!("/var/lib/rancher/k3s/server/{file}"));
    files.iter().for_each(|file| node.write(file, ""));
    node.write("/var/lib/rancher/k3s/server/manifests/traefik.yaml", "");
    run(&node, &REPLACE_ONE, step, "k3s_copy_skip_files").unwrap();
    assert!(files.iter().all(|file| node.path(&format!("/newcomer{file}")).exists()));
    assert!(!node.path("/newcomer/var/lib/rancher/k3s/server/manifests/traefik.yaml").exists());
    in_order(&REPLACE_ONE.calls(step.0, step.1), &["k3s_copy_skip_files node-1 node-4\n", "node-4: k3s_start k3s "]);
}

#[test]
fn a_machine_that_joins_gets_its_images_where_the_others_do() {
    let step = "40-add-control-plane/node-4";
    let registries = "/etc/rancher/k3s/registries.yaml";
    in_order(&REPLACE_ONE.calls(step, "run"), &["recipe_copy node-4 control-plane ", "k3s_start k3s "]);
    in_order(&REPLACE_ONE.script(step, "run", "workstation", "recipe_copy"), &[&format!("shared:{registries} ")]);
    let node = Node::new();
    node.write(registries, "configs:\n  r:\n    tls:\n      ca_file: /nowhere/ca.crt\n");
    assert!(run(&node, &REPLACE_ONE, (step, "run"), "k3s_start").unwrap_err().contains("expected the file /nowhere/ca.crt"));
}

#[test]
fn a_configuration_that_was_laid_ready_is_not_overwritten() {
    let step = ("10-prepare/node-4", "preconditions");
    let node = Node::new();
    run(&node, &REPLACE_ONE, step, "k3s_assert_absent").unwrap();
    node.write("/etc/rancher/k3s/config.yaml", "selinux: true\n");
    assert!(run(&node, &REPLACE_ONE, step, "k3s_assert_absent").unwrap_err().contains("copy its settings into the spec"));
}

/// Whoever answers at the address of a dead machine may be another one that was given it since.
#[test]
fn a_dead_machine_may_have_lost_its_address() {
    let plan = of(DEAD);
    let word = "/home/replank-backups/replace-dead-server/cloud-node.is-off";
    let node = Node::new();
    // Everything answers.
    node.program("timeout", "exit 0");
    let (fence, forget) = (("25-recover-failed/cloud-node.fence", "verify"), ("25-recover-failed/cloud-node", "preconditions"));
    for (step, function) in [(fence, "fence_assert_silent"), (forget, "fence_assert_off")] {
        node.write(word, "cloud-node\n");
        assert!(run(&node, &plan, step, function).unwrap_err().contains("a response from 192.168.0.254 at port"), "{step:?}");
        node.write(word, "cloud-node\nits address belongs to another machine\n");
        run(&node, &plan, step, function).unwrap();
    }
}

/// The word of a person is about one failure.
#[test]
fn a_machine_that_was_repaired_and_failed_again_is_asked_about_again() {
    let plan = of(DEAD);
    let word = "/home/replank-backups/replace-dead-server/cloud-node.is-off";
    let node = Node::new();
    let waits = plan.script("25-recover-failed/cloud-node.fence", "run", "workstation", "fence_wait_for_confirmation");
    let ask = || node.run(&format!("sleep() {{ SECONDS=$((SECONDS + 3600)); }}\n{waits}"));
    let given = |when: &str| {
        node.write(word, "cloud-node\n");
        assert!(Command::new("touch").args(["-d", when]).arg(node.path(word)).status().unwrap().success());
    };
    assert!(ask().unwrap_err().contains("expected a confirmation within 4 hours"));
    given("1 minute ago");
    ask().unwrap();
    given("1 hour ago");
    assert!(ask().unwrap_err().contains("expected a confirmation within 4 hours"));
    given("25 hours ago");
    let refusal = run(&node, &plan, ("25-recover-failed/cloud-node", "preconditions"), "fence_assert_off").unwrap_err();
    assert!(refusal.contains("expected a confirmation from the last 24 hours"), "{refusal}");
}
