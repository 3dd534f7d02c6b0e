//! The flags of running control planes and those of the spec: the plan's own command, on command lines that kubeadm of several releases writes.

use super::compiled::{Compiled, at_release, edited};
use super::machine::Machine;

/// As `cmd/kubeadm/app/phases/controlplane/manifests.go` of each release gives them for the example's configuration.
const RELEASES: [(&str, &str, &str); 4] = [
    ("v1.16.15", "v1beta2", include_str!("command_lines/v1.16.15.txt")),
    ("v1.21.14", "v1beta2", include_str!("command_lines/v1.21.14.txt")),
    ("v1.27.16", "v1beta3", include_str!("command_lines/v1.27.16.txt")),
    ("v1.33.1", "v1beta4", include_str!("command_lines/v1.33.1.txt")),
];

/// A machine on which these command lines run.
fn running(command_lines: &str) -> Machine {
    let machine = Machine::new();
    for (index, line) in command_lines.lines().enumerate() {
        machine.write(&format!("/proc/{}/cmdline", 100 + index), &format!("{}\0", line.replace(' ', "\0")));
    }
    let pgrep = "for last; do :; done\nfor file in \"$root\"/proc/*/cmdline; do\n  if tr '\\0' ' ' < \"$file\" | grep -qE -e \"$last\"; then\n    \
                 file=${file%/cmdline}; echo \"${file##*/}\"; exit 0\n  fi\ndone\nexit 1";
    machine.program("pgrep", pgrep);
    machine
}

/// What the first step says to a control plane of the source: whether it may go on, and the words.
fn compared(plan: &Compiled, command_lines: &str) -> (bool, String) {
    let step = "10-prepare/workstation";
    let command = plan.script(step, "preconditions", "workstation", "control_plane_assert_flags");
    let (machine, flags) = (running(command_lines), format!("steps/{step}/control-plane-flags"));
    machine.write(&flags, plan.file(&flags));
    machine.program("ssh", "exec bash -c \"${!#}\"");
    // The paths among the flags are text.
    let output = machine.run_as_it_is(&command.replace("\"/proc/", "\"$ROOT/proc/"));
    (output.status.success(), String::from_utf8_lossy(&output.stderr).into_owned())
}

#[test]
fn a_control_plane_as_kubeadm_made_it_is_no_reason_to_stop() {
    for (release, schema, lines) in RELEASES {
        assert_eq!(compared(&at_release(release, schema), lines), (true, String::new()), "{release}");
    }
}

#[test]
fn what_differs_by_machine_by_patch_release_or_in_logging_is_no_reason_to_stop() {
    let (release, schema, lines) = RELEASES[1];
    let plan = at_release(release, schema);
    for (from, to) in [
        ("--advertise-address=10.200.20.11", "--advertise-address=192.0.2.7"),
        ("--etcd-servers=http://10.200.20.11:2379,", "--etcd-servers="),
        (" --port=0", ""),
        ("kube-scheduler ", "kube-scheduler --v=4 "),
        ("kube-apiserver ", "/usr/local/bin/kube-apiserver "),
        ("--cluster-signing-key-file=/etc/kubernetes/pki/ca.key", "--cluster-signing-key-file="),
        ("--allow-privileged=true", "--allow-privileged true"),
    ] {
        assert!(lines.contains(from));
        assert_eq!(compared(&plan, &lines.replace(from, to)), (true, String::new()), "{from} -> {to}");
    }
}

#[test]
fn a_flag_that_was_written_into_a_manifest_by_hand_stops_the_plan_with_the_key_to_write() {
    for (release, schema, lines) in RELEASES {
        let plan = at_release(release, schema);
        for (part, own, flag) in [
            ("kube-apiserver", "apiServer", "encryption-provider-config=/etc/kubernetes/enc/enc.yaml"),
            ("kube-apiserver", "apiServer", "audit-log-maxage=30"),
            ("kube-apiserver", "apiServer", "service-account-issuer=https://issuer.example.org"),
            ("kube-controller-manager", "controllerManager", "terminated-pod-gc-threshold=10"),
            ("kube-scheduler", "scheduler", "profiling=false"),
        ] {
            let (goes_on, said) = compared(&plan, &lines.replace(part, &format!("{part} --{flag}")));
            assert!(!goes_on && said.contains("correct cluster.distribution.kubeadm.clusterConfiguration "), "{release} {flag}: {said}");
            assert!(said.lines().any(|line| line.starts_with(&format!("not in the spec: {own}.extraArgs: {flag}"))), "{said}");
        }
        let other = lines.replace("=NodeRestriction", "=NodeRestriction,PodSecurityPolicy");
        assert!(compared(&plan, &other).1.contains("apiServer.extraArgs: enable-admission-plugins=NodeRestriction,PodSec"));
    }
}

#[test]
fn a_flag_of_the_configuration_runs_with_its_value_and_may_hold_any_text() {
    let arguments = "              authorization-mode: Node,RBAC\n";
    let more = format!("{arguments}              audit-log-maxage: '30'\n              oidc-groups-prefix: \"it's $(id) \\\\ `id`\"\n");
    let plan = edited(&[(arguments, &more)]);
    let lines = RELEASES[2].2;
    let (goes_on, said) = compared(&plan, lines);
    assert!(!goes_on && said.contains("only in the spec: apiServer.extraArgs: audit-log-maxage=30\n"), "{said}");
    assert!(said.contains("apiServer.extraArgs: oidc-groups-prefix=it's $(id) \\ `id`\n"), "{said}");
    let (goes_on, said) = compared(&plan, &lines.replace("kube-apiserver ", "kube-apiserver --audit-log-maxage=7 "));
    assert!(!goes_on && said.contains("audit-log-maxage=7") && said.contains("audit-log-maxage=30"), "{said}");
}

#[test]
fn nobody_is_asked_for_flags_where_no_manifest_is_written() {
    let plan = edited(&[
        ("    controlPlane: [master-1, master-2, master-3]", "    controlPlane: [oldmaster-1, oldmaster-2, oldmaster-3]"),
        ("    workers: [oldmaster-1, oldmaster-2, oldmaster-3, node-1, node-2]", "    workers: [master-1, master-2, master-3, node-1]"),
        ("    etcd: [master-1, master-2, master-3]", "    etcd: [oldmaster-1, oldmaster-2, oldmaster-3]"),
        ("    virtualIp: [master-1, master-2, master-3]", "    virtualIp: [oldmaster-1, oldmaster-2, oldmaster-3]"),
    ]);
    assert!(!plan.calls("10-prepare/workstation", "preconditions").contains("control_plane_assert_flags"));
}
