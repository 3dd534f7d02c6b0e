//! etcd members outside the distribution: what describes each at its moment, a unit or a pod, and the words of each change.
//!
//! The list in `--initial-cluster` is that of the moment: etcd refuses a joiner whose list has one entry too few or too many
//! (etcd 3.4 to 3.7, "member count is unequal"). Does not decide who joins when.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::etcd_flags::{self, Flag};
use super::static_pod;
use crate::ir::{Action, EtcdAction, HostAction, Phase, Step};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::{EtcdApi, EtcdJoin, EtcdProcess, EtcdSettings, EtcdTls, MachineName, Membership};

/// Where systemd looks first.
const UNIT: &str = "/etc/systemd/system/etcd.service";

pub fn back_up(moment: &Moment<'_>, member: &MachineName) -> Sheet {
    let mut context = moment.context();
    let (etcd, standing) = (&moment.migration.cluster.etcd, &moment.step.standing.etcd);
    let compared = |name| json!({ "machine": moment.machine(name), "flags": etcd_flags::further(moment, name) });
    // New members get their flags from the spec only where the plan itself starts them.
    let is_apart = moment.migration.architecture().membership() == Membership::Separate;
    context.insert("compared".into(), standing.iter().filter(|_| is_apart).map(compared).collect());
    // From where the data of a member is deleted when it leaves; a copy for the v2 API is made of a directory as well.
    let is_read = |name: &MachineName| etcd.api == EtcdApi::V2 && name == member;
    let leaving =
        standing.iter().filter(|name| is_read(name) || !moment.migration.target.is_etcd_member(name) || moment.migration.is_rebuilt(name));
    context.insert("leaving".into(), leaving.filter(|_| is_apart).map(|name| json!({ "machine": moment.machine(name) })).collect());
    context.insert("has_etcdctl".into(), json!(is_apart));
    context.insert("own_flags".into(), json!(etcd_flags::names(etcd)));
    Sheet::new(words(moment, ["etcd/back-up", "etcd-v2/back-up"]), context)
}

pub fn add(moment: &Moment<'_>, machine: &MachineName, join: EtcdJoin) -> Sheet {
    let mut members = moment.step.standing.etcd.clone();
    members.push(machine.clone());
    let mut context = moment.context();
    context.insert("joiner".into(), moment.member(machine));
    context.insert("joined".into(), moment.members(members.iter()));
    context.insert("learner".into(), json!(matches!(join, EtcdJoin::Learner)));
    Sheet::new(words(moment, ["etcd/add", "etcd-v2/add"]), context).with(process(moment, machine, &members))
}

pub fn remove(moment: &Moment<'_>, machine: &MachineName, leader_to: &MachineName) -> Sheet {
    let mut context = moment.context();
    context.insert("heir".into(), moment.member(leader_to));
    context.insert("has_failed".into(), json!(moment.migration.is_failed(machine)));
    context.insert("comes_back".into(), json!(moment.migration.rejoins(machine)));
    Sheet::new(words(moment, ["etcd/remove", "etcd-v2/remove"]), context)
}

pub fn rewrite_unit(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let mut context = moment.context();
    let members = &moment.step.standing.etcd;
    context.insert("member".into(), moment.member(machine));
    context.insert("initial_cluster".into(), json!(etcd_flags::initial_cluster(moment, members)));
    let has_joined = |step: &Step| matches!(&step.action, Action::Etcd(EtcdAction::AddMember { machine: joined, .. }) if joined == machine);
    let is_made_by_plan = moment.before.iter().any(has_joined);
    let is_pod = matches!(moment.migration.cluster.etcd.process, EtcdProcess::StaticPod(_));
    context.insert("ships_pod".into(), json!(is_pod && is_made_by_plan));
    context.insert("has_other_pods".into(), json!(is_pod && members.len() > 1));
    context.insert("keeps_manifest".into(), json!(is_pod && !is_made_by_plan));
    match (is_made_by_plan, is_pod) {
        (true, _) => {
            let sheet = Sheet::new("etcd/rewrite-unit", context).with(process(moment, machine, members));
            match moment.migration.cluster.etcd.api {
                EtcdApi::V3 => sheet,
                EtcdApi::V2 => sheet.join(Sheet::new("etcd-v2/rewrite-unit", Map::new())),
            }
        }
        // What a member runs with that was here before, the spec need not know: its own unit or manifest is kept, with another list.
        (false, true) => Sheet::new("etcd/rewrite-unit", context),
        (false, false) => Sheet::new("etcd/rewrite-list", context),
    }
}

pub fn prove(moment: &Moment<'_>, _member: &MachineName) -> Sheet {
    Sheet::new(words(moment, ["etcd/prove", "etcd-v2/prove"]), moment.context())
}

/// The words for the API in which the cluster keeps its data: that of today, or v2.
fn words(moment: &Moment<'_>, [of_v3, of_v2]: [&'static str; 2]) -> &'static str {
    match moment.migration.cluster.etcd.api {
        EtcdApi::V3 => of_v3,
        EtcdApi::V2 => of_v2,
    }
}

/// What a machine needs before it can become a member.
pub fn prepare(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let mut context = Map::new();
    context.insert("joiner".into(), moment.member(machine));
    certificates(moment, machine, "member").join(Sheet::new("etcd/prepare", context))
}

/// What a machine needs whose API server uses its own client certificate.
pub fn prepare_client(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    certificates(moment, machine, "client")
}

/// The certificate of a member that keeps its disk is for its old address.
pub(super) fn at_new_address(moment: &Moment<'_>, machine: &MachineName) -> Sheet {
    let migration = moment.migration;
    let is_member = migration.architecture().membership() == Membership::Separate && migration.target.is_etcd_member(machine);
    if is_member { Sheet::new("etcd/at-new-address", Map::new()) } else { Sheet::default() }
}

/// Part of the first step: each machine that needs a new certificate after it has left, with the members that can still have the CA key then.
/// `is_client` selects the machines besides members that have certificates of their own.
pub(crate) fn check_signers(moment: &Moment<'_>, is_client: impl Fn(&MachineName) -> bool) -> Sheet {
    let migration = moment.migration;
    if migration.architecture().membership() != Membership::Separate || migration.cluster.etcd.tls == EtcdTls::None {
        return Sheet::default();
    }
    let (mut reinstalled, mut returning) = (BTreeSet::new(), Vec::new());
    for step in moment.later.iter().filter(|step| step.phase != Phase::Prepare) {
        match &step.action {
            Action::Host(HostAction::Reinstall { machine, .. }) => drop(reinstalled.insert(machine)),
            Action::Host(HostAction::PrepareMachine { machine }) if migration.target.is_etcd_member(machine) || is_client(machine) => {
                let is_intact = |name: &&MachineName| migration.source.is_etcd_member(name) && !reinstalled.contains(name);
                let signers: Vec<_> = step.standing.etcd.iter().filter(is_intact).collect();
                returning.push(json!({ "name": machine, "signers": moment.machines(signers) }));
            }
            _ => {}
        }
    }
    if returning.is_empty() { Sheet::default() } else { Sheet::new("etcd/check-signers", object(json!({ "returning": returning }))) }
}

fn certificates(moment: &Moment<'_>, machine: &MachineName, kind: &str) -> Sheet {
    let files = moment.migration.cluster.etcd.tls.files_of(machine.as_str());
    let paths = files.map(|files| vec![files.ca, files.certificate, files.key, files.client_certificate, files.client_key]);
    Sheet::new("etcd/certificates", object(json!({ "certificate_kind": kind, "certificate_files": paths.unwrap_or_default() })))
}

/// What runs a member whose list names these members, itself among them: the only place that decides between a unit and a pod.
fn process(moment: &Moment<'_>, machine: &MachineName, members: &[MachineName]) -> Artifact {
    let etcd = &moment.migration.cluster.etcd;
    let flags = etcd_flags::of(moment, machine, members);
    match &etcd.process {
        EtcdProcess::Service => unit(moment, machine, &flags),
        EtcdProcess::StaticPod(pod) => static_pod::artifact(etcd, pod, machine, &flags),
    }
}

fn unit(moment: &Moment<'_>, machine: &MachineName, flags: &[Flag]) -> Artifact {
    let etcd = &moment.migration.cluster.etcd;
    let lines: Vec<String> = flags.iter().map(Flag::line).collect();
    // systemd creates and owns what lies below /var/lib by itself; elsewhere the directory is made by a command.
    let state_directory = etcd.data_dir.as_str().strip_prefix("/var/lib/");
    let context = json!({
        "name": etcd.member_name(machine), "flags": lines,
        "architecture": etcd_flags::architecture(etcd), "bin": etcd.binary_directory, "data_dir": etcd.data_dir, "user": etcd.user, "state_directory": state_directory,
    });
    Artifact {
        name: "etcd.service",
        kind: ArtifactKind::SystemdUnit,
        destination: Destination::OnMachine { host: machine.clone(), path: UNIT.into(), owner: "root:root", mode: "0644" },
        body: Body::Template { template: "etcd.service", context: object(context) },
    }
}

/// The file that describes a member on its machine, and the pod, where it is one.
pub fn described(etcd: &EtcdSettings) -> (String, Value) {
    match &etcd.process {
        EtcdProcess::Service => (UNIT.to_owned(), Value::Null),
        EtcdProcess::StaticPod(pod) => (
            pod.manifest.to_string(),
            json!({ "manifest": pod.manifest, "staged": pod.staged(), "directory": pod.directory(), "image": pod.image.as_str() }),
        ),
    }
}

/// The fields of a JSON object; anything else has none.
pub fn object(value: Value) -> Map<String, Value> {
    match value {
        Value::Object(map) => map,
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => Map::new(),
    }
}
