//! A second look at every finished operation before it is printed: it is read as the operator and its shell will read it, and nothing that
//! `compose` meant is believed.
//!
//! Responsible for: findings `L…`. What one call may say is `call`; what an operation's objects may be named is `objects`. Does not know
//! which playbooks a step should run, nor whether the cluster bears them: the verifier has said that.

mod call;
mod objects;

use std::collections::BTreeMap;

use super::compose::Site;
use super::inventory;
use super::operation::{Operation, Origin};
use crate::diag::{Code, Diagnostic, Findings};
use crate::distribution::kubean::model::Kubean;
use crate::distribution::playbooks::steps::calls;
use crate::distribution::playbooks::steps::playbook::REMOVE_NODE;
use crate::ir::{Plan, Step};
use crate::model::Migration;

/// Everything that is wrong with the operations of a plan, and what a reader should know of them.
pub fn examine(migration: &Migration, kubean: &Kubean, plan: &Plan) -> Findings {
    let composed: Vec<(&Step, Operation)> =
        plan.steps.iter().filter_map(|step| Some((step, Site { migration, kubean, step }.operation()?))).collect();
    let mut report = Report { findings: Findings::default() };
    inventory_fits(migration, kubean, &composed, &mut report);
    if report.findings.has_errors() {
        return report.findings;
    }
    for (step, operation) in &composed {
        look_at(&Subject { kubean, step, operation }, &mut report);
    }
    look_at_all(kubean, &composed, &mut report);
    report.findings
}

/// One operation, and what its findings point at.
struct Subject<'a> {
    kubean: &'a Kubean,
    step: &'a Step,
    operation: &'a Operation,
}

impl Subject<'_> {
    /// A finding about a call: at the team's own line where it is theirs.
    fn finding(&self, code: Code, origin: &Origin, text: impl Into<String>) -> Diagnostic {
        match origin {
            Origin::Plan => Diagnostic::at(code, &self.step.because, text).at_step(self.step.id.as_str()),
            Origin::Team { place, .. } => Diagnostic::at(code, place, text),
        }
    }
}

/// What was found. A line of the spec that spoils every operation is reported once.
struct Report {
    findings: Findings,
}

impl Report {
    fn push(&mut self, finding: Diagnostic) {
        if !self.findings.iter().any(|known| *known == finding) {
            self.findings.push(finding);
        }
    }
}

fn look_at(subject: &Subject<'_>, report: &mut Report) {
    for part in &subject.operation.parts {
        call::look_at(subject, part, report);
    }
    removals(subject, report);
    objects::look_at(subject, report);
}

/// Etcd and the API bear one machine less, not two. Only the workers of a wave leave together.
fn removals(subject: &Subject<'_>, report: &mut Report) {
    let removals = subject.operation.parts.iter().filter(|part| part.call.action == REMOVE_NODE);
    let removed: Vec<String> = removals.flat_map(|part| call::meant(subject, &part.call)).collect();
    let wave = subject.step.wave().into_iter().flat_map(|wave| &wave.workers);
    if removed.len() > 1 && !wave.map(|name| name.as_str()).eq(&removed) {
        let text = format!("expected each operation to remove one machine, found {}", removed.join(", "));
        let why = "this plan is verified for removing one machine at a time, with checks of the cluster in between.";
        report.push(subject.finding(Code::L102, &Origin::Plan, text).why(why));
    }
}

/// Said once for the plan: a number that is even stays so for some steps.
fn checks_are_on(composed: &[(&Step, Operation)], report: &mut Report) {
    let without = composed.iter().filter(|(_, operation)| call::ignores_checks(operation));
    let without: Vec<_> = without.map(|(step, operation)| (*step, operation.inventory.etcd.len())).collect();
    calls::without_checks(&without).into_iter().for_each(|finding| report.push(finding));
}

/// The values of a ConfigMap have at most 1 MiB (Kubernetes, `ValidateConfigMap` in pkg/apis/core/validation). The rest is for comments and quotes.
const LARGEST_INVENTORY: usize = 1_000_000;

/// An inventory is largest at one end of the plan, or between the joins and the removals.
fn inventory_fits(migration: &Migration, kubean: &Kubean, composed: &[(&Step, Operation)], report: &mut Report) {
    let longest = composed.iter().rev().max_by_key(|(_, operation)| operation.inventory.workers.len());
    let candidates = [composed.first(), longest, composed.last()].into_iter().flatten();
    let mut sizes =
        candidates.map(|(step, operation)| (step, &operation.inventory, inventory::size(migration, kubean, &operation.inventory)));
    let Some((step, list, size)) = sizes.find(|(.., size)| *size > LARGEST_INVENTORY) else { return };
    let text = format!("expected a hosts.yml of at most {LARGEST_INVENTORY} bytes, found {size} for {} machines", list.machines().count());
    let finding = Diagnostic::at(Code::L114, &kubean.place, text)
        .at_step(step.id.as_str())
        .why("kubean keeps the inventory in a ConfigMap, and the API server refuses one of more than 1 MiB.")
        .help("replace the workers in several migrations, so that fewer old and new machines are listed together");
    report.push(finding);
}

fn look_at_all(kubean: &Kubean, composed: &[(&Step, Operation)], report: &mut Report) {
    objects::names_are_apart(composed, report);
    checks_are_on(composed, report);
    if !composed.is_empty() && !kubean.image.is_pinned() {
        let text = format!("expected an image with a release tag or a digest, found {}", kubean.image.as_str());
        let why = "if the image changes between two operations, another version of kubespray runs in the middle of the migration.";
        report.push(Diagnostic::at(Code::L104, &kubean.place, text).why(why).help("use the image with which the cluster was deployed"));
    }
    let (count, limit) = (composed.len(), kubean.operations_limit.value);
    if u32::try_from(count).is_ok_and(|count| count <= limit) {
        return;
    }
    let text = format!("expected at most {limit} operations, which is how many the operator keeps, found {count} in this plan");
    let finding = Diagnostic::at(Code::L110, &kubean.operations_limit.place, text)
        .why("the operator deletes older operations with their jobs and logs. If the file of a deleted operation is applied again, the operation runs a second time.")
        .help_copy(
            "raise the limit in the operator's chart for the duration of the migration",
            format!("kubeanOperator:\n  operationsBackendLimit: {}", roomy(count)),
        )
        .help_copy("and write the new limit into the spec", format!("operationsLimit: {}", roomy(count)));
    report.push(finding);
}

/// Room for the plan's operations and for a second attempt of each; the operator keeps at most 200.
fn roomy(count: usize) -> usize {
    (count * 2).min(200)
}

/// How often each text occurs.
fn counted<'t>(texts: impl Iterator<Item = &'t str>) -> BTreeMap<&'t str, usize> {
    texts.fold(BTreeMap::new(), |mut counts, text| {
        *counts.entry(text).or_default() += 1;
        counts
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diag::render::{Format, Style, render};
    use crate::distribution::kubean::steps::api::{Call, SourceReference};
    use crate::distribution::kubean::steps::fixture::{IN_PLACE, REPLACED, plan, resolved, step};
    use crate::distribution::kubean::steps::operation::Part;
    use crate::lower::sheet::LineMoment;
    use crate::source::SourceFile;

    const REMOVE: &str = "68-rebuild-control-plane/master-2/remove";
    const ADD: &str = "62-rebuild-workers/worker/add";

    fn shown(findings: &Findings, text: &str) -> String {
        render(findings, &SourceFile::new("migration.yaml", text), Format::Human, Style::Plain)
    }

    /// There is one finding, of this code; what is said is kept as a snapshot.
    fn exactly(code: Code, findings: &Findings, text: &str) {
        let shown = shown(findings, text);
        assert_eq!(findings.iter().map(|finding| finding.code).collect::<Vec<_>>(), [code], "{shown}");
        insta::with_settings!({ snapshot_path => "../../../../../snapshots/diagnostics", prepend_module_to_snapshot => false, omit_expression => true }, {
            insta::assert_snapshot!(format!("{}-{}", code.name(), code.slug()), shown);
        });
    }

    /// The operation of a step of the plan in place, with one thing changed.
    fn broken(id: &str, change: impl Fn(&mut Operation)) -> Findings {
        let (migration, section) = resolved(IN_PLACE);
        let (plan, kubean) = (plan(&migration), &section);
        let step = step(&plan, id);
        let mut operation = Site { migration: &migration, kubean, step }.operation().unwrap();
        change(&mut operation);
        let mut report = Report { findings: Findings::default() };
        look_at(&Subject { kubean, step, operation: &operation }, &mut report);
        report.findings
    }

    /// The call of a playbook, to be changed.
    fn call<'o>(operation: &'o mut Operation, playbook: &str) -> &'o mut Call {
        operation.parts.iter_mut().map(|part| &mut part.call).find(|call| call.action == playbook).unwrap()
    }

    fn whole(text: &str) -> Findings {
        let (migration, section) = resolved(text);
        examine(&migration, &section, &plan(&migration))
    }

    #[test]
    fn a_plan_of_our_own_is_clean() {
        assert_eq!(shown(&whole(IN_PLACE), IN_PLACE), "");
    }

    #[test]
    fn a_hook_that_takes_nothing_over_from_its_operation_says_whom_it_means() {
        let clean = broken(REMOVE, |operation| call(operation, "clean-kube-apiserver.yml").extra_args = None);
        exactly(Code::L101, &clean, IN_PLACE);
        let firewall = broken(ADD, |operation| call(operation, "disable-firewalld.yml").extra_args = None);
        assert_eq!(firewall.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::L101]);
        let hook = "hooks: [{around: add, moment: before, playbook: update-hosts.yml}]";
        let of_team = whole(&IN_PLACE.replace("hooks: []", hook));
        assert_eq!(of_team.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::L101], "once for all operations");
    }

    #[test]
    fn one_operation_removes_one_machine() {
        for two in ["-e node=master-2,worker", "-e node=etcd"] {
            let findings = broken(REMOVE, |operation| call(operation, "remove-node.yml").extra_args = Some(two.into()));
            assert_eq!(findings.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::L102], "{two}");
        }
        let two = broken(REMOVE, |operation| call(operation, "remove-node.yml").extra_args = Some("-e node=master-2,worker".into()));
        exactly(Code::L102, &two, IN_PLACE);
    }

    #[test]
    fn checks_are_off_only_while_the_number_of_members_is_even_and_that_is_said() {
        exactly(Code::L103, &whole(REPLACED), REPLACED);
    }

    #[test]
    fn an_inventory_above_the_limit_of_a_config_map_is_refused() {
        let with_workers = |count: usize| {
            let name = |number| format!("w-{number:060}");
            let machine = |number| {
                format!(
                    "    {}: {{address: 10.7.{}.{}, os: {{source: ubuntu-22.04, target: ubuntu-22.04}}}}\n",
                    name(number),
                    number / 250,
                    number % 250 + 1
                )
            };
            let (machines, names): (String, String) = (0..count).map(|number| (machine(number), name(number) + ", ")).unzip();
            IN_PLACE.replace("  machines:\n", &format!("  machines:\n{machines}")).replace("workers: [", &format!("workers: [{names}"))
        };
        assert_eq!(shown(&whole(&with_workers(3_500)), &with_workers(3_500)), "");
        exactly(Code::L114, &whole(&with_workers(3_800)), &with_workers(3_800));
    }

    #[test]
    fn an_image_that_may_change_is_found_once() {
        let (migration, section) = resolved(IN_PLACE);
        let mut kubean = section.clone();
        kubean.image = crate::model::Image::parse("ghcr.io/kubean-io/spray-job:latest").unwrap();
        exactly(Code::L104, &examine(&migration, &kubean, &plan(&migration)), IN_PLACE);
    }

    #[test]
    fn arguments_reach_the_playbook_as_they_are_written() {
        let folded = broken(ADD, |operation| call(operation, "scale.yml").extra_args = Some("--limit=worker\n-e a=b".into()));
        assert_eq!(folded.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::L105]);
        let expanded = broken(ADD, |operation| {
            let lines = "--limit=worker -e \"{repo_list: ['http://10.6.0.5:9000/kubean/centos/$releasever/os/$basearch']}\"";
            call(operation, "enable-repo.yml").extra_args = Some(lines.into());
        });
        exactly(Code::L105, &expanded, IN_PLACE);
    }

    #[test]
    fn an_operator_knows_the_playbooks_of_its_release() {
        let findings = broken(REMOVE, |operation| {
            let call = Call::builtin("facts.yml", "");
            operation.parts.insert(0, Part { moment: LineMoment::Before, call, origin: Origin::Plan });
        });
        exactly(Code::L106, &findings, IN_PLACE);
    }

    #[test]
    fn names_can_be_those_of_jobs_and_volumes() {
        let long = broken(ADD, |operation| operation.name = "a".repeat(49));
        exactly(Code::L107, &long, IN_PLACE);
        let reserved = broken(ADD, |operation| {
            operation.own[0].config_map = "hosts-conf".into();
            let reference = SourceReference { name: "hosts-conf".into(), namespace: "kubean-system".into() };
            call(operation, "gather-facts.yml").action_source_ref = Some(reference);
        });
        let missing = broken(ADD, |operation| operation.own.clear());
        let twice = broken(ADD, |operation| {
            let again = operation.parts.iter().find(|part| part.call.action_source.is_some()).unwrap().clone();
            operation.parts.push(Part { moment: LineMoment::After, ..again });
        });
        for findings in [reserved, missing, twice] {
            assert_eq!(findings.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::L107], "{}", shown(&findings, IN_PLACE));
        }
    }

    #[test]
    fn two_operations_never_share_a_name_nor_an_attempt() {
        let (migration, section) = resolved(IN_PLACE);
        let (plan, kubean) = (plan(&migration), &section);
        for name in ["one", "one-02"] {
            let mut composed: Vec<_> = [REMOVE, ADD]
                .map(|id| step(&plan, id))
                .map(|step| (step, Site { migration: &migration, kubean, step }.operation().unwrap()))
                .into();
            composed[0].1.name = "one".into();
            composed[1].1.name = name.into();
            let mut report = Report { findings: Findings::default() };
            objects::names_are_apart(&composed, &mut report);
            assert_eq!(report.findings.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::L107], "{name}");
        }
    }

    #[test]
    fn no_operation_resets_the_cluster() {
        let findings = broken(REMOVE, |operation| *call(operation, "remove-node.yml") = Call::builtin("reset.yml", ""));
        exactly(Code::L108, &findings, IN_PLACE);
    }

    #[test]
    fn whom_an_operation_names_stands_in_its_inventory() {
        let findings = broken(ADD, |operation| call(operation, "scale.yml").extra_args = Some("--limit=woker".into()));
        exactly(Code::L109, &findings, IN_PLACE);
    }

    #[test]
    fn more_operations_than_the_operator_keeps_are_pointed_out() {
        let text = IN_PLACE.replace("operationsLimit: 20", "operationsLimit: 5");
        exactly(Code::L110, &whole(&text), &text);
    }
}
