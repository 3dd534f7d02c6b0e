//! What carries a plan out in a rehearsal: the playbook as well as `run.sh`, and a `run.sh` that is made for plans that are older than it.

use std::process::Command;

use replank::rehearse::{Extent, Options, Report, Through};

use super::rehearsing::{Plan, QUICK, require_rehearsal};

/// The first steps of an example, which stop before the target.
fn first_steps() -> Plan {
    let mut plan = Plan::of_example("k3s-replace-one");
    plan.document.steps.truncate(2);
    require_rehearsal(&plan.document);
    plan
}

fn carried_out(plan: &Plan, options: &Options) -> Report {
    let report = plan.rehearse(options);
    let found: Vec<_> = report.findings.iter().filter(|finding| finding.step != "(end)").collect();
    assert!(found.is_empty(), "{found:#?}");
    assert!(report.steps.iter().skip(1).all(|step| step.played), "{:?}", report.steps);
    report
}

#[test]
fn as_root_a_playbook_carries_steps_out_on_the_machines() {
    let plan = first_steps();
    plan.seal();
    let report = carried_out(&plan, &Options { through: Through::Ansible, ..QUICK });
    assert!(report.through.starts_with("Ansible, over "), "{}", report.through);
}

#[test]
fn as_root_a_plan_that_is_older_than_run_sh_is_given_one_and_stays_as_it_is() {
    let mut plan = first_steps();
    plan.document.scripts.clear();
    // Their first step kept no more than a log.
    plan.step("10-prepare/workstation").run.clear();
    let shell = |script: &str| {
        let output = Command::new("sh").args(["-euc", script]).current_dir(plan.directory()).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        output.stdout
    };
    shell("rm -r run.sh ansible lib settings.sh steps/index steps/help; find steps -name step.sh -delete");
    plan.seal_without_run_files();
    let before = shell("find . | sort; cat SHA256SUMS");
    carried_out(&plan, &Options { rollbacks: Extent::Sampled, ..QUICK });
    assert_eq!(shell("find . | sort; cat SHA256SUMS"), before);
}
