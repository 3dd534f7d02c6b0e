//! An operation shows its progress, and the cause of its failure.

use super::IN_PLACE;
use crate::kubeadm::compiled::of;
use crate::kubeadm::machine::Machine;

const STEP: &str = "62-rebuild-workers/worker/add";
const NAME: &str = "in-place-62-worker-add";

/// Whether the wait for a running attempt succeeds, and its output. The attempt has the status `end` after ten minutes.
fn wait(pods: &str, log: &str, end: &str) -> (bool, String) {
    let shell = of(IN_PLACE).script(STEP, "run", "workstation", "kubean_operate");
    let workstation = Machine::new();
    workstation.write("/log", log);
    workstation.program(
        "kubectl",
        &format!(
            r#"case $* in
              *'get pods'*) printf '{pods}' ;;
              *' logs '*) cat "$root/log" ;;
              *--ignore-not-found*) if [ -e "$root/ended" ]; then echo '{NAME} {end}'; else echo '{NAME} Running'; fi ;;
              *) echo '{NAME} centos Running' ;;
            esac"#
        ),
    );
    let clock = "sleep() { SECONDS=$((SECONDS + 60)); [ $SECONDS -lt 600 ] || : > ended; }";
    let ran = workstation.run(&format!("exec 2>&1\n{clock}\n{shell}"));
    (ran.status.success(), String::from_utf8(ran.stdout).unwrap())
}

#[test]
fn the_command_for_the_log_comes_first_and_then_the_last_task_each_minute() {
    let (succeeded, output) = wait("Running", "PLAY [all] ****\n\u{1b}[0mTASK [etcd : Install etcd] ****\nok: [a]\n", "Succeeded");
    assert!(succeeded && output.starts_with("to follow its log: kubectl "), "{output}");
    assert_eq!(output.matches(": TASK [etcd : Install etcd]\n").count(), 9, "{output}");
}

#[test]
fn a_pod_that_does_not_start_stops_the_wait_with_its_reason() {
    let (succeeded, output) = wait("Pending  0/1 nodes are available: 1 Insufficient cpu.", "", "Succeeded");
    assert!(!succeeded && output.contains("Insufficient cpu") && output.contains("to start within 5 minutes"), "{output}");
}

#[test]
fn a_failure_shows_its_task_however_long_the_recap_is() {
    let log = format!("TASK [Delete node] ****\nfatal: [m1]: FAILED! => refused\nPLAY RECAP\n{}", "host : ok=1 failed=0\n".repeat(200));
    let (succeeded, output) = wait("Failed", &log, "Failed");
    assert!(!succeeded && output.contains("TASK [Delete node] ****\nfatal: [m1]: FAILED! => refused\n"), "{output}");
    assert!(!output.contains("ok=1"), "{output}");
}

#[test]
fn a_failure_that_the_playbook_ignores_is_not_shown() {
    let ignored = "TASK [Get the version] ****\nfatal: [e4]: FAILED! => no such file\n...ignoring\n";
    let (_, output) = wait("Failed", &format!("{ignored}TASK [Upgrade] ****\nfatal: [m1]: FAILED! => refused\n"), "Failed");
    assert!(output.contains("TASK [Upgrade] ****\nfatal: [m1]: FAILED! => refused\n") && !output.contains("[e4]"), "{output}");
}

#[test]
fn a_control_plane_that_a_failed_attempt_has_cordoned_is_uncordoned_and_one_that_was_cordoned_before_is_not() {
    let spec = include_str!("../../../examples/kubean-replace-nodes/migration.yaml");
    let shell = of(spec).script("30-grow-etcd/etcd-4", "run", "workstation", "kubespray_undo_cordons");
    let workstation = Machine::new();
    workstation.write("/nodes", "master-1 Ready\nmaster-2 Ready,SchedulingDisabled\nmaster-3 Ready\nworker-1 Ready\n");
    let kubectl =
        r#"case $* in *'get nodes'*) cat "$root/nodes" ;; *uncordon*) echo "uncordoned ${*: -1}" ;; *) cat "$root/attempts" ;; esac"#;
    workstation.program("kubectl", kubectl);
    let run_after = |attempts: &str| {
        workstation.write("/attempts", attempts);
        let ran = workstation.run(&format!("REPLANK_RECORD=$PWD/record\n{shell}"));
        assert!(ran.status.success(), "{ran:?}");
        String::from_utf8(ran.stdout).unwrap()
    };
    assert_eq!(run_after(""), "");
    workstation.write("/nodes", "master-1 Ready,SchedulingDisabled\nmaster-2 Ready,SchedulingDisabled\nmaster-3 Ready\nworker-1 Ready\n");
    assert!(!run_after("new-racks-30-etcd-4 billing Running\n").contains("uncordoned"));
    assert_eq!(run_after("new-racks-30-etcd-4 billing Failed\n"), "uncordoned master-1\nuncordoned master-3\n");
}

#[test]
fn a_result_of_several_lines_is_shown_whole() {
    let failure = "TASK [Stop if even] ****\nfatal: [m1]: FAILED! => {\n    \"msg\": \"Assertion failed\"\n}\n";
    let (_, output) = wait("Failed", &format!("{failure}\nPLAY RECAP\n"), "Failed");
    assert!(output.contains(failure) && !output.contains("RECAP"), "{output}");
}

#[test]
fn the_attempt_after_a_failed_one_has_the_next_name_in_all_its_objects() {
    let plan = of(IN_PLACE);
    let files = ["gather-facts.yaml", "operation.yaml"].map(|file| format!("steps/{STEP}/{file}"));
    let run_after = |attempts: &str| {
        let workstation = Machine::new();
        files.iter().for_each(|path| workstation.write(path, plan.file(path)));
        workstation.write("/attempts", attempts);
        workstation.write("/made", "");
        workstation.program(
            "kubectl",
            r#"case $* in
              *' -f -') { echo "${*: -3:1}"; cat; } >> "$root/made" ;;
              *--ignore-not-found*) echo 'it Succeeded' ;;
              *) cat "$root/attempts" ;;
            esac"#,
        );
        (workstation.run(&plan.script(STEP, "run", "workstation", "kubean_operate")).status.success(), workstation.read("/made"))
    };
    let first = format!("apply\n{}create\n{}", plan.file(&files[0]), plan.file(&files[1]));
    assert_eq!(run_after("other elsewhere Running\nold centos Failed\n"), (true, first.clone()));
    assert_eq!(run_after(&format!("{NAME}-02 centos Failed\n{NAME} centos Failed\n")), (true, first.replace(NAME, &format!("{NAME}-03"))));
    assert_eq!(run_after(&format!("{NAME} centos Succeeded\n")), (true, String::new()));
    assert_eq!(run_after(&format!("{NAME}-09 centos Failed\n")), (false, String::new()));
    assert_eq!(run_after("other centos\n"), (false, String::new()));
}
