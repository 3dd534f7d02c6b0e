//! What kubespray's reset leaves on a machine is removed by the clean-up.

use replank::pipeline::compile;
use replank::source::SourceFile;

use crate::calls::is_call_of;
use crate::compiled::document;
use crate::kubeadm::machine::Machine;

const SPEC: &str = include_str!("../../../examples/kubean-replace-nodes/migration.yaml");
const BACKUP: &str = "etcd-2026-03-01_02:15:00/snapshot.db";

/// The script of a call in the clean-up of a machine.
fn command(spec: &str, machine: &str, function: &str) -> Option<&'static str> {
    let plan = document(&compile(&SourceFile::new("migration.yaml", spec), &[]).unwrap());
    let step = plan.steps.iter().find(|step| step.id == format!("90-clean-up/{machine}")).unwrap();
    step.run.iter().find(|command| is_call_of(command, function)).map(|command| command.shell.as_str())
}

fn machine_with(file_system: &str, files: &[&str]) -> Machine {
    let (machine, temporary) = (Machine::new(), std::env::temp_dir().display().to_string());
    machine.write(
        "/proc/self/mountinfo",
        &format!("1 1 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 8:2 / {temporary} rw - {file_system} /dev/sdb1 rw\n"),
    );
    for file in files {
        machine.write(file, "data");
    }
    machine
}

#[test]
fn snapshots_of_kubespray_are_deleted_from_a_local_disk_and_other_backups_stay() {
    let shell = command(SPEC, "etcd-1", "kubespray_delete_snapshots").unwrap();
    let files = [&format!("/var/backups/{BACKUP}"), "/var/backups/etcd-before-upgrade/snapshot.db", "/var/backups/dpkg.status.0"];
    for (file_system, is_kept) in [("ext4", false), ("xfs", false), ("nfs", true), ("fuseblk", true)] {
        let machine = machine_with(file_system, &files);
        assert_eq!(machine.done(shell).contains("is not deleted"), is_kept);
        assert_eq!(files.map(|file| machine.has(file)), [is_kept, true, true], "{file_system}");
    }
    assert_eq!(machine_with("xfs", &[]).done(shell), "");
    assert_eq!(command(SPEC, "worker-1", "kubespray_delete_snapshots"), None);
}

#[test]
fn the_directory_of_the_snapshots_is_taken_from_the_variables() {
    for (prefix, directory) in [("/var/it's $(here)", "/var/it's $(here)"), ("{{ data }}/backups", "/var/backups")] {
        let spec = SPEC.replacen("        variables:\n", &format!("        variables:\n          etcd_backup_prefix: \"{prefix}\"\n"), 1);
        assert_ne!(spec, SPEC);
        let file = format!("{directory}/{BACKUP}");
        let machine = machine_with("xfs", &[&file]);
        machine.done(command(&spec, "etcd-1", "kubespray_delete_snapshots").unwrap());
        assert!(!machine.has(&file), "{prefix}");
    }
}

#[test]
fn interfaces_of_the_pod_network_are_deleted() {
    let machine = Machine::new();
    let links = "1: lo: <UP>\n2: eth0@if9: <UP>\n3: cni0: <UP>\n4: docker0: <UP>";
    machine.program("ip", &format!("case $* in 'link delete '*) echo \"$3\" >> \"$root/deleted\" ;; *) echo '{links}' ;; esac"));
    machine.done(command(SPEC, "worker-1", "kubespray_stop_leftovers").unwrap());
    assert_eq!(machine.read("/deleted"), "cni0\n");
}
