//! What lies beside k3s on a machine, or is expected of a machine that joins: commands of plans, carried out on machines that are folders.

use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

use super::node::{Node, outcome};
use super::{DEAD, SWAP};
use crate::kubeadm::compiled::{Compiled, of};

const SPEC: &str = include_str!("../../../examples/k3s-replace-one/migration.yaml");

static REPLACE_ONE: LazyLock<Compiled> = LazyLock::new(|| of(SPEC));
static REPLACE_ALL: LazyLock<Compiled> = LazyLock::new(|| of(SWAP));

/// The commands of a step that say this, one after the other.
#[track_caller]
fn run(node: &Node, plan: &Compiled, (id, part): (&str, &str), saying: &str) -> Result<String, String> {
    let commands = plan.step(id)[part].as_array().unwrap().iter().filter_map(|command| command["shell"].as_str());
    let chosen: Vec<String> =
        commands.filter(|shell| shell.contains(saying)).map(|shell| format!("(\n{shell}\n)\n[ $? = 0 ] || exit 1")).collect();
    assert!(!chosen.is_empty(), "no command of {id} says {saying}");
    outcome(&node.run(&chosen.join("\n"), &[], Path::new("/")))
}

/// k3s's data on a disk of its own, and the script as it was until August 2024.
fn with_disk() -> Node {
    let node = Node::new();
    node.write("/etc/fstab", "/dev/sdb1 /var/lib/rancher/k3s ext4 defaults 0 2\n#/dev/sdc1 /var/lib/rancher/k3s/old ext4 defaults 0 2\n");
    node.write("/mounted", "");
    node.program("mountpoint", "[ -e ROOT/mounted ]");
    node.program("mount", "[ \"$1\" = /var/lib/rancher/k3s ] && touch ROOT/mounted");
    node.program("mkdir", "");
    node.program("ps", "");
    let script = node.here("do_unmount_and_remove() { rm -f ROOT/mounted; }\ndo_unmount_and_remove '/var/lib/rancher/k3s'\nexit 1");
    node.executable("/usr/local/bin/k3s-killall.sh", &script);
    node
}

#[test]
fn a_disk_that_k3s_has_for_itself_is_mounted_again() {
    for (plan, id) in [(&*REPLACE_ONE, "70-remove-nodes/node-3"), (&*REPLACE_ALL, "75-swap-control-plane/server-2")] {
        let node = with_disk();
        let said = run(&node, plan, (id, "run"), "k3s-killall.sh");
        assert!(said.as_ref().is_ok_and(|said| said.contains("k3s is stopped")), "{id}: {said:?}");
        assert!(node.read("/mounted").is_some(), "{id}");
    }
    // Also where the machine was restarted, or the step broken off, before the way back.
    let node = with_disk();
    std::fs::remove_file(node.path("/mounted")).unwrap();
    run(&node, &REPLACE_ONE, ("70-remove-nodes/node-3", "rollback"), "systemctl enable k3s").unwrap();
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
    let said = run(&node, &REPLACE_ONE, step, "k3s alone is hit").unwrap_err();
    assert!(said.contains("nothing says how to mount it again"), "{said}");
    // A later script leaves disks alone.
    node.executable("/usr/local/bin/k3s-killall.sh", "do_unmount_and_remove '/run/k3s'");
    run(&node, &REPLACE_ONE, step, "k3s alone is hit").unwrap();
}

#[test]
fn a_script_that_would_hit_others_is_not_run() {
    let step = ("70-remove-nodes/node-3", "preconditions");
    let node = Node::new();
    let shim = "containerd-shim-runc-v2 -namespace";
    node.program("ps", &format!("echo '/var/lib/rancher/k3s/data/a/bin/{shim} k8s.io -address /run/k3s/containerd/containerd.sock'\necho '/usr/bin/{shim} moby -id b'"));
    node.unit("k3s", &[]);
    node.unit("k3s-edge", &[]);
    run(&node, &REPLACE_ONE, step, "k3s alone is hit").unwrap();
    node.write("/active", "k3s-edge.service\n");
    assert!(run(&node, &REPLACE_ONE, step, "k3s alone is hit").unwrap_err().contains("would stop k3s-edge.service as well"));
    node.write("/active", "k3s.service\n");
    node.program("ps", &format!("echo '/usr/bin/{shim} default -id c'"));
    assert!(run(&node, &REPLACE_ONE, step, "k3s alone is hit").unwrap_err().contains("-id c"));
    node.program("ps", "");
    std::fs::create_dir_all(node.path("/var/lib/rancher/k3s/etcd")).unwrap();
    std::os::unix::fs::symlink(node.path("/var/lib/rancher/k3s/etcd"), node.path("/var/lib/etcd")).unwrap();
    assert!(run(&node, &REPLACE_ONE, step, "k3s alone is hit").unwrap_err().contains("move the data of etcd first"));
}

/// A machine with an older k3s on its own disk keeps nothing of it, and what was laid ready is kept.
#[test]
fn leftovers_go_from_a_disk_as_well() {
    let plan = of(&SPEC.replacen("node-4: {address: 192.168.40.14}", "node-4: {address: 192.168.40.14, leftovers: remove}", 1));
    let node = Node::new();
    node.write("/var/lib/rancher/k3s/server/db/etcd/member/wal", "old");
    node.write("/etc/rancher/k3s/registries.yaml", "mirrors: {}\n");
    node.executable("/usr/local/bin/k3s-uninstall.sh", "rm -f \"$0\"");
    run(&node, &plan, ("10-prepare/node-4", "run"), "k3s-uninstall.sh").unwrap();
    assert!(!node.path("/var/lib/rancher/k3s/server").exists() && !node.path("/etc/rancher/k3s").exists());
    assert!(node.path("/var/backups/replank/replace-node-3/10-prepare.node-4.etc-rancher.tar.gz").exists());
}

/// Whoever is asked at the newcomer's address answers from a folder of its own.
fn two_machines() -> Node {
    let node = Node::new();
    node.program(
        "ssh",
        "for last; do :; done\nthere() { sed 's#ROOT/#ROOT/newcomer/#g'; }\n\
         case $* in *@192.168.40.14*) there | bash -c \"$(there <<< \"$last\")\" ;; *) exec bash -c \"$last\" ;; esac",
    );
    std::fs::create_dir_all(node.path("/newcomer/etc/rancher/k3s")).unwrap();
    node
}

#[test]
fn a_server_that_joins_has_the_same_parts_switched_off() {
    let step = ("40-add-control-plane/node-4", "run");
    let node = two_machines();
    std::fs::create_dir_all(node.path("/var/lib/rancher/k3s/server")).unwrap();
    assert!(run(&node, &REPLACE_ONE, step, "*.skip").unwrap().contains("switched off by file: nothing"));
    assert!(!node.path("/newcomer/var").exists());
    let files = ["manifests/traefik.yaml.skip", "manifests/metrics-server/auth.yaml.skip"]
        .map(|file| format!("/var/lib/rancher/k3s/server/{file}"));
    files.iter().for_each(|file| node.write(file, ""));
    node.write("/var/lib/rancher/k3s/server/manifests/traefik.yaml", "");
    run(&node, &REPLACE_ONE, step, "*.skip").unwrap();
    assert!(files.iter().all(|file| node.path(&format!("/newcomer{file}")).exists()));
    assert!(!node.path("/newcomer/var/lib/rancher/k3s/server/manifests/traefik.yaml").exists());
    let install = REPLACE_ONE.part(step.0, step.1);
    assert!(install.find("*.skip") < install.find("systemctl restart --no-block k3s"), "{install}");
}

#[test]
fn a_machine_that_joins_gets_its_images_where_the_others_do() {
    let step = ("10-prepare/node-4", "run");
    let (registries, secret) = ("/etc/rancher/k3s/registries.yaml", "configs:\n  r:\n    auth: {password: geheim}\n");
    let node = two_machines();
    node.write(registries, secret);
    let said = run(&node, &REPLACE_ONE, step, "cat > /etc/rancher/k3s/registries").unwrap();
    assert!(!said.contains("geheim"), "{said}");
    let new = "/newcomer/etc/rancher/k3s/registries.replank-new";
    assert_eq!(node.read(new).as_deref(), Some(secret));
    // On the newcomer itself: taken, unless somebody has laid others ready.
    let newcomer = Node::new();
    newcomer.write("/etc/rancher/k3s/registries.replank-new", secret);
    run(&newcomer, &REPLACE_ONE, step, "images come from").unwrap();
    assert_eq!(newcomer.read(registries).as_deref(), Some(secret));
    newcomer.write("/etc/rancher/k3s/registries.replank-new", "mirrors: {}\n");
    run(&newcomer, &REPLACE_ONE, step, "images come from").unwrap();
    assert_eq!(newcomer.read(registries).as_deref(), Some(secret));
    newcomer.write(registries, "configs:\n  r:\n    tls:\n      ca_file: /nowhere/ca.crt\n");
    assert!(run(&newcomer, &REPLACE_ONE, step, "images come from").unwrap_err().contains("missing: /nowhere/ca.crt"));
}

#[test]
fn a_configuration_that_was_laid_ready_is_not_overwritten() {
    let step = ("10-prepare/node-4", "preconditions");
    let node = Node::new();
    run(&node, &REPLACE_ONE, step, "nothing is in the way").unwrap();
    node.write("/etc/rancher/k3s/config.yaml", "selinux: true\n");
    assert!(run(&node, &REPLACE_ONE, step, "nothing is in the way").unwrap_err().contains("copy its settings into the spec"));
}

/// Whoever answers at the address of a dead machine may be another one that was given it since.
#[test]
fn a_dead_machine_may_have_lost_its_address() {
    let plan = of(DEAD);
    let word = "/home/replank-backups/replace-dead-server/lzx-ha-env.is-off";
    let node = Node::new();
    // Everything answers.
    node.program("timeout", "exit 0");
    let steps = [("25-recover-failed/lzx-ha-env.fence", "verify"), ("25-recover-failed/lzx-ha-env", "preconditions")];
    for step in steps {
        node.write(word, "lzx-ha-env\n");
        assert!(run(&node, &plan, step, ".is-off").unwrap_err().contains("answers at port"), "{step:?}");
        node.write(word, "lzx-ha-env\nits address belongs to another machine\n");
        run(&node, &plan, step, ".is-off").unwrap();
    }
}

/// The word of a person is about one failure.
#[test]
fn a_machine_that_was_repaired_and_failed_again_is_asked_about_again() {
    let plan = of(DEAD);
    let word = "/home/replank-backups/replace-dead-server/lzx-ha-env.is-off";
    let node = Node::new();
    // Nobody waits for four hours here.
    node.program("sleep", "exit 1");
    let ask = || run(&node, &plan, ("25-recover-failed/lzx-ha-env.fence", "run"), "WHAT_TO_DO");
    let given = |when: &str| {
        node.write(word, "lzx-ha-env\n");
        assert!(Command::new("touch").args(["-d", when]).arg(node.path(word)).status().unwrap().success());
    };
    assert!(ask().is_err());
    given("1 minute ago");
    assert!(ask().unwrap().contains("a person says that lzx-ha-env is off"));
    given("1 hour ago");
    assert!(ask().is_err());
    let forget = plan.part("25-recover-failed/lzx-ha-env", "preconditions");
    assert!(forget.contains("nobody has confirmed within the last day"), "{forget}");
}
