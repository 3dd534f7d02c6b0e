//! `kubeadm reset` on machines where a member of etcd lives: the plan's own commands, with a kubeadm that takes away what the real one does.

use replank::pipeline::compile;
use replank::render::Language;
use replank::source::SourceFile;

use super::compiled::{Compiled, EXAMPLE, changed, edited};
use super::machine::Machine;

/// What `kubeadm reset` v1.26 and later takes away (cmd/kubeadm/app/cmd/phases/reset/{removeetcdmember,cleanupnode}.go), on a machine with two
/// container runtimes.
const KUBEADM: &str = r#"
[ "$1" = reset ] || exit 1
shift
certificates=$root/etc/kubernetes/pki data=$root/var/lib/etcd socket=
for word; do
  case $word in
    --force) ;;
    --skip-phases=remove-etcd-member) data= ;;
    --cert-dir=*) certificates=${word#*=} ;;
    --cri-socket=*) socket=${word#*=} ;;
    *) echo "unknown flag: $word" >&2; exit 1 ;;
  esac
done
[ "$socket" = unix:///run/cri-dockerd.sock ] || { echo 'found multiple CRI endpoints on the host' >&2; exit 1; }
for folder in $data "$certificates" "$root/etc/kubernetes/manifests" "$root/var/lib/kubelet"; do rm -rf "$folder"/*; done
if [ -e "$root/stops-here" ]; then rm "$root/stops-here"; exit 1; fi
rm -f "$root"/etc/kubernetes/*.conf
"#;

const TLS: &[(&str, &str)] = &[
    (
        "              caFile: \"\"\n              certFile: \"\"\n              keyFile: \"\"\n",
        "              caFile: /etc/kubernetes/pki/ca.crt\n              certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt\n              \
         keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key\n",
    ),
    ("http://10.200.20.11:2379", "https://10.200.20.11:2379"),
    ("http://10.200.20.12:2379", "https://10.200.20.12:2379"),
    ("http://10.200.20.13:2379", "https://10.200.20.13:2379"),
    (
        "      tls: none\n",
        "      tls:\n        ca: /etc/kubernetes/pki/ca.crt\n        certificate: /etc/kubernetes/pki/etcd/server.crt\n        \
         key: /etc/kubernetes/pki/etcd/server.key\n        clientCertificate: /etc/kubernetes/pki/apiserver-etcd-client.crt\n        \
         clientKey: /etc/kubernetes/pki/apiserver-etcd-client.key\n",
    ),
];
const OF_ETCD: &[&str] = &[
    "/var/lib/etcd/member/snap/db",
    "/etc/kubernetes/pki/ca.crt",
    "/etc/kubernetes/pki/etcd/server.crt",
    "/etc/kubernetes/pki/etcd/server.key",
    "/etc/kubernetes/pki/etcd/ca.key",
    "/etc/kubernetes/pki/apiserver-etcd-client.crt",
    "/etc/kubernetes/pki/apiserver-etcd-client.key",
];
const OF_THE_NODE: &[&str] = &[
    "/etc/kubernetes/kubelet.conf",
    "/etc/kubernetes/manifests/kube-apiserver.yaml",
    "/etc/kubernetes/pki/ca.key",
    "/etc/kubernetes/pki/sa.key",
    "/etc/kubernetes/pki/apiserver.key",
    "/var/lib/kubelet/config.yaml",
];

fn plan(edits: &[(&str, &str)]) -> Compiled {
    edited(&[TLS, edits].concat())
}

/// A machine that is a member and a node, and was begun to be one by `step`.
fn machine(step: &str) -> Machine {
    let machine = Machine::new();
    machine.program("kubeadm", KUBEADM);
    for path in OF_ETCD.iter().chain(OF_THE_NODE) {
        machine.write(path, "something");
    }
    machine.write(
        "/var/lib/kubelet/kubeadm-flags.env",
        "KUBELET_KUBEADM_ARGS=\"--container-runtime-endpoint=unix:///run/cri-dockerd.sock --v=2\"\n",
    );
    for file in ["kubeadm.yaml", "join.yaml"] {
        machine.write(&format!("/etc/kubernetes/replank/{file}"), &format!("# Made by replank 0.2.0 for step {step}.\n"));
    }
    machine
}

#[track_caller]
fn member_lives(machine: &Machine) {
    let gone: Vec<&&str> = OF_ETCD.iter().filter(|path| !machine.has(path)).collect();
    assert!(gone.is_empty(), "the member has lost {gone:?}");
}

#[track_caller]
fn node_is_gone(machine: &Machine) {
    let left: Vec<&&str> = OF_THE_NODE.iter().filter(|path| machine.has(path)).collect();
    assert!(left.is_empty(), "left of the node: {left:?}");
}

/// The commands of a part of a step that run on the machine itself.
#[track_caller]
pub fn on(plan: &Compiled, step: &str, part: &str, host: &str) -> String {
    let commands = plan.step(step)[part].as_array().unwrap().iter().filter(|command| command["on"] == host);
    // As a person runs them: one after the other, each until something fails.
    commands.map(|command| format!("(\n{}\n)\n[ $? = 0 ] || exit 1\n", command["shell"].as_str().unwrap())).collect()
}

const OLD_ONES_STAY_IN_ETCD: &[(&str, &str)] = &[
    ("    workers: [oldmaster-1, oldmaster-2, oldmaster-3, node-1, node-2]", "    workers: [node-1, node-2]"),
    ("    etcd: [master-1, master-2, master-3]", "    etcd: [oldmaster-1, oldmaster-2, oldmaster-3]"),
];

#[test]
fn a_node_that_leaves_takes_nothing_from_its_member_of_etcd() {
    let step = "70-remove-nodes/oldmaster-1";
    let (plan, machine) = (plan(OLD_ONES_STAY_IN_ETCD), machine(step));
    machine.done(&on(&plan, step, "run", "oldmaster-1"));
    member_lives(&machine);
    node_is_gone(&machine);
    machine.done(&on(&plan, step, "verify", "oldmaster-1"));
    std::fs::remove_file(machine.path("/etc/kubernetes/pki/etcd/server.key")).unwrap();
    assert!(!machine.run(&on(&plan, step, "verify", "oldmaster-1")).status.success());
}

#[test]
fn a_repeated_reset_is_told_the_same_container_runtime_again() {
    let step = "70-remove-nodes/oldmaster-1";
    let (plan, machine) = (plan(OLD_ONES_STAY_IN_ETCD), machine(step));
    machine.write("/stops-here", "");
    assert!(!machine.run(&on(&plan, step, "run", "oldmaster-1")).status.success());
    assert!(!machine.has("/var/lib/kubelet/kubeadm-flags.env") && machine.has("/etc/kubernetes/kubelet.conf"));
    machine.done(&on(&plan, step, "run", "oldmaster-1"));
    // Whoever is not sure that it ended runs it once more.
    machine.done(&on(&plan, step, "run", "oldmaster-1"));
    member_lives(&machine);
    node_is_gone(&machine);
}

#[test]
fn a_join_that_is_taken_back_takes_nothing_from_a_member_of_etcd() {
    // The new masters are members before they are nodes; so is node-1.
    let edits = &[
        ("    workers: [master-1, master-2, master-3, node-1, node-2]", "    workers: [node-2]"),
        ("    etcd: [master-1, master-2, master-3]", "    etcd: [master-1, master-2, node-1]"),
    ];
    let plan = plan(edits);
    for (step, host) in [("40-add-control-plane/master-1", "master-1"), ("60-add-workers/node-1", "node-1")] {
        let machine = machine(step);
        machine.done(&on(&plan, step, "rollback", host));
        member_lives(&machine);
        node_is_gone(&machine);
    }
}

#[test]
fn whoever_is_told_to_run_kubeadm_reset_is_told_of_etcd() {
    let plan =
        edited(&[("    workers: [master-1, master-2, master-3, node-1, node-2]", "    workers: [master-1, master-2, master-3, node-1]")]);
    for runbook in ["RUNBOOK.md", "RUNBOOK.zh.md"] {
        let lines: Vec<&str> = plan.file(runbook).lines().filter(|line| line.contains("kubeadm reset")).collect();
        assert!(!lines.is_empty());
        for line in lines {
            assert!(line.contains("--skip-phases=remove-etcd-member --cert-dir="), "{runbook}: {line}");
        }
    }
}

#[test]
fn a_directory_of_certificates_that_others_use_stays() {
    let plan =
        edited(&[("certificatesDir: /etc/kubernetes/pki", "certificatesDir: /etc/ssl"), ("    workers: [oldmaster-1, ", "    workers: [")]);
    let machine = machine("90-clean-up/oldmaster-1");
    machine.program("systemctl", "[ \"$1\" != is-active ] || exit 3");
    for file in ["openssl.cnf", "certs/ca-certificates.crt", "ca.key"] {
        machine.write(&format!("/etc/ssl/{file}"), "something");
    }
    machine.done(&on(&plan, "90-clean-up/oldmaster-1", "run", "oldmaster-1"));
    assert!(machine.has("/etc/ssl/openssl.cnf") && machine.has("/etc/ssl/certs/ca-certificates.crt"));
    assert!(!machine.has("/etc/ssl/ca.key") && !machine.has("/etc/kubernetes"));
}

#[test]
fn a_directory_in_which_no_certificate_can_stay_is_refused() {
    let refused = |directory: &str| {
        let text = changed(EXAMPLE, &[("certificatesDir: /etc/kubernetes/pki", &format!("certificatesDir: {directory}"))]);
        let compiled = compile(&SourceFile::new("migration.yaml", &text), &[Language::English]);
        compiled.is_err_and(|refusal| format!("{refusal:?}").contains("M702"))
    };
    for directory in ["/etc", "/var", "/tmp/pki", "/run/kubernetes", "/etc/kubernetes/manifests", "/var/lib/kubelet/pki"] {
        assert!(refused(directory), "{directory}");
    }
    for directory in ["/etc/kubernetes/ssl", "/etc/pki", "/etc/ssl/kubernetes", "/srv/kubernetes/pki", "/var/lib/kubelet-pki"] {
        assert!(!refused(directory), "{directory}");
    }
}
