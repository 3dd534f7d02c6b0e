//! A machine dies in the middle of a plan. `replank continue` prints the spec for the rest, another machine takes the place of the dead one, and the
//! new plan is carried out on the hosts that the old one has left. And a machine that had failed before the first plan.

use std::path::{Path, PathBuf};
use std::process::Command;

use replank::format::Command as Told;
use replank::rehearse::{self, EARLIER_PLAN, Earlier, Report};

use super::rehearsing::{Plan, QUICK, play, require_rehearsal};

/// What happens in a night.
struct Night {
    spec: PathBuf,
    /// The last step that is carried out before the machine dies.
    last: &'static str,
    dies: &'static str,
    /// What the operator changes in the spec for the rest: each text stands there once.
    edits: &'static [(&'static str, &'static str)],
}

fn of_tests(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("compiler/tests/proof").join(name)
}

/// The plan for the rest, from the spec that `replank continue` prints.
fn rest(night: &Night, first: &Plan) -> Plan {
    let mut command = Command::new(env!("CARGO_BIN_EXE_replank"));
    let output =
        command.arg("continue").arg(&night.spec).arg("--plan").arg(first.directory()).args(["--after", night.last]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let mut text = String::from_utf8(output.stdout).unwrap();
    for (old, new) in night.edits {
        assert_eq!(text.matches(old).count(), 1, "{old} in {text}");
        text = text.replace(old, new);
    }
    let place = tempfile::tempdir().unwrap();
    let spec = place.path().join("rest.yaml");
    std::fs::write(&spec, text).unwrap();
    Plan::of(&spec)
}

/// Whoever comes back to the old directory is told so, and nothing is done.
fn old_plan_is_over(first: &Plan, last: &str) -> Told {
    let next = first.document.steps.iter().skip_while(|step| step.id != last).nth(1).unwrap();
    // The old plan looks for its record on the dead machine as well. In the new plan, that connection would be a finding.
    let shell = format!(
        "touch /run/unreached\ntrap \"truncate -s $(wc -c < /run/unreached) /run/unreached\" EXIT\n\
         cd {EARLIER_PLAN}\nif bash run.sh next || bash run.sh {} --yes; then exit 1; fi 2>&1\nbash run.sh | grep 'Another plan of this migration was begun'",
        next.id
    );
    let expect = Some(format!("10-prepare/workstation comes before {}, and is not done", next.id));
    Told {
        on: "workstation".into(),
        note: None,
        call: None,
        shell,
        expect,
        timeout_seconds: 60,
        retry_every_seconds: None,
        in_advance: false,
    }
}

fn goes_on(night: &Night) -> Option<Report> {
    let first = Plan::of(&night.spec);
    let mut second = rest(night, &first);
    require_rehearsal(&second.document);
    second.document.steps.last_mut().unwrap().verify.push(old_plan_is_over(&first, night.last));
    second.seal();
    let earlier = Earlier { directory: &first.directory(), plan: &first.document, last: night.last, dies: night.dies };
    let report = play(|tell| rehearse::rehearse_the_rest(&earlier, &second.directory(), &second.document, &QUICK, tell));
    eprintln!("{}", rehearse::page(&report).unwrap());
    assert!(report.passed, "{:#?}", report.findings);
    assert!(report.steps.iter().skip(1).all(|step| step.played), "{:?}", report.steps);
    assert_eq!(report.ledger.rows, report.ledger.rows_agree);
    Some(report)
}

#[test]
#[ignore = "three minutes: ./test release"]
fn as_root_a_new_worker_dies_and_another_one_takes_its_place() {
    goes_on(&Night {
        spec: of_tests("one_worker.yaml"),
        last: "60-add-workers/new",
        dies: "new",
        edits: &[
            ("    new: {address: 10.30.0.12}\n", "    new: {address: 10.30.0.12, state: failed}\n    newer: {address: 10.30.0.13}\n"),
            ("workers: [new]", "workers: [newer]"),
        ],
    });
}

#[test]
#[ignore = "several minutes: ./test release"]
fn as_root_a_new_server_dies_and_another_one_takes_its_place() {
    goes_on(&Night {
        spec: of_tests("two_of_three.yaml"),
        last: "40-add-control-plane/new-1",
        dies: "new-1",
        edits: &[
            ("new-1: {address: 10.30.0.11}", "new-1: {address: 10.30.0.11, state: failed}\n    new-3: {address: 10.30.0.13}"),
            ("    controlPlane: [old-1, new-1, new-2]\n", "    controlPlane: [old-1, new-2, new-3]\n"),
            ("    etcd: [old-1, new-1, new-2]\n", "    etcd: [old-1, new-2, new-3]\n"),
            ("    virtualIp: [old-1, new-1, new-2]\n", "    virtualIp: [old-1, new-2, new-3]\n"),
        ],
    });
}

/// The nginx and the API server of every master that stays name the new one when it dies.
#[test]
#[ignore = "several minutes: ./test release"]
fn as_root_a_new_master_dies_and_another_one_takes_its_place() {
    goes_on(&Night {
        spec: of_tests("one_master_of_three.yaml"),
        last: "47-start-load-balancers/old-2",
        dies: "new-1",
        edits: &[
            ("new-1: {address: 10.30.0.11}", "new-1: {address: 10.30.0.11, state: failed}\n    new-2: {address: 10.30.0.12}"),
            ("    controlPlane: [old-1, old-2, new-1]\n", "    controlPlane: [old-1, old-2, new-2]\n"),
            ("    etcd: [old-1, old-2, new-1]\n", "    etcd: [old-1, old-2, new-2]\n"),
            ("    virtualIp: [old-1, old-2, new-1]\n", "    virtualIp: [old-1, old-2, new-2]\n"),
        ],
    });
}

/// A spec with one machine that has failed already: control plane, member of etcd and candidate for the virtual IP.
fn removes_the_failed(spec: &Path, machine: &str) {
    let text = std::fs::read_to_string(spec).unwrap();
    assert_eq!(text.matches(machine).count(), 1, "{machine} in {text}");
    let place = tempfile::tempdir().unwrap();
    let failed = place.path().join("failed.yaml");
    std::fs::write(&failed, text.replace(machine, &machine.replace('}', ", state: failed}"))).unwrap();
    let plan = Plan::of(&failed);
    require_rehearsal(&plan.document);
    let report = plan.rehearse(&QUICK);
    assert!(report.passed, "{:#?}", report.findings);
}

#[test]
#[ignore = "several minutes: ./test release"]
fn as_root_a_server_that_had_failed_is_replaced() {
    let example = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/k3s-replace-one/migration.yaml");
    removes_the_failed(&example, "node-3: {address: 192.168.40.13}");
}

#[test]
#[ignore = "several minutes: ./test release"]
fn as_root_a_master_that_had_failed_is_replaced() {
    removes_the_failed(&of_tests("one_master_of_three.yaml"), "old-3: {address: 10.30.0.3}");
}
