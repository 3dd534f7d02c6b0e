//! An operation shows its progress, and the cause of its failure.

use replank::pipeline::compile;
use replank::source::SourceFile;

use super::IN_PLACE;
use crate::compiled::document;
use crate::kubeadm::machine::Machine;

/// Whether the wait for a running attempt succeeds, and its output. The attempt has the status `end` after ten minutes.
fn wait(pods: &str, log: &str, end: &str) -> (bool, String) {
    let plan = document(&compile(&SourceFile::new("migration.yaml", IN_PLACE), &[]).unwrap());
    let step = plan.steps.iter().find(|step| step.id == "62-rebuild-workers/worker/add").unwrap();
    let shell = &step.run.iter().find(|command| command.shell.contains("has succeeded")).unwrap().shell;
    let (name, cluster) = (shell.split("attempt='").nth(1).unwrap(), shell.split("$2 == \"").nth(1).unwrap());
    let (name, cluster) = (name.split('\'').next().unwrap(), cluster.split('"').next().unwrap());
    let workstation = Machine::new();
    workstation.write("/log", log);
    workstation.program(
        "kubectl",
        &format!(
            r#"case $* in
              *'get pods'*) printf '{pods}' ;;
              *' logs '*) cat "$root/log" ;;
              *--ignore-not-found*) if [ -e "$root/ended" ]; then echo '{name} {end}'; else echo '{name} Running'; fi ;;
              *) echo '{name} {cluster} Running' ;;
            esac"#
        ),
    );
    let clock = "sleep() { SECONDS=$((SECONDS + 60)); [ $SECONDS -lt 600 ] || : > ended; }";
    let ran = workstation.run(&format!("exec 2>&1\n{clock}\n{shell}"));
    (ran.status.success(), String::from_utf8(ran.stdout).unwrap())
}

#[test]
fn the_command_for_the_log_comes_first_and_then_the_current_task_each_minute() {
    let (succeeded, output) = wait("Running", "PLAY [all] ****\n\u{1b}[0mTASK [etcd : Install etcd] ****\nok: [a]\n", "Succeeded");
    assert!(succeeded && output.starts_with("to follow its log: kubectl "), "{output}");
    assert_eq!(output.matches(": TASK [etcd : Install etcd]\n").count(), 9, "{output}");
}

#[test]
fn a_pod_that_does_not_start_stops_the_wait_with_its_reason() {
    let (succeeded, output) = wait("Pending  0/1 nodes are available: 1 Insufficient cpu.", "", "Succeeded");
    assert!(!succeeded && output.contains("Insufficient cpu") && output.contains("has not started within five minutes"), "{output}");
}

#[test]
fn a_failure_shows_its_task_however_long_the_recap_is() {
    let log = format!("TASK [Delete node] ****\nfatal: [m1]: FAILED! => refused\nPLAY RECAP\n{}", "host : ok=1 failed=0\n".repeat(200));
    let (succeeded, output) = wait("Failed", &log, "Failed");
    assert!(!succeeded && output.contains("TASK [Delete node] ****\nfatal: [m1]: FAILED! => refused\n"), "{output}");
    assert!(!output.contains("ok=1"), "{output}");
}
