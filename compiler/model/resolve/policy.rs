//! Policy and accepted risks, with the place that asked for each, default or not.
//!
//! Does not know whether a risk's name exists; the verifier does.

use super::context::Context;
use super::rules::Rules;
use crate::diag::{Code, Diagnostic};
use crate::model::{Acceptance, AcceptanceScope, Cluster, EtcdApi, EtcdJoin, Order, Policy};
use crate::source::{Located, Place};
use crate::spec::v1alpha1 as spec;

pub fn resolve(context: &mut Context<'_>, cluster: Option<&(Cluster, impl Rules)>) -> Policy {
    let written = context.document.migration.spec.policy.clone().unwrap_or_default();
    let order = match written.order {
        spec::Order::AddThenRemove => Order::AddThenRemove,
        spec::Order::RemoveThenAdd => Order::RemoveThenAdd,
    };
    let join = match written.etcd.join {
        spec::EtcdJoin::Learner => EtcdJoin::Learner,
        spec::EtcdJoin::Voter => EtcdJoin::Voter,
    };
    let ends = &context.document.migration.spec;
    let max_surge = wave_size(written.max_surge.as_ref(), |percent| (percent * ends.target.workers.len()).div_ceil(100));
    let max_unavailable = wave_size(written.max_unavailable.as_ref(), |percent| percent * ends.source.workers.len() / 100);
    Policy {
        max_surge,
        max_unavailable,
        order: Located::new(order, place(context, "/spec/policy/order")),
        etcd_join: etcd_join(context, join, cluster),
        minimum_etcd_tolerance: Located::new(written.minimum_etcd_tolerance, place(context, "/spec/policy/minimumEtcdTolerance")),
    }
}

/// Percentages are rounded as for a Deployment (kubernetes/kubernetes, `ResolveFenceposts` in pkg/controller/deployment/util).
fn wave_size(written: Option<&spec::WaveSize>, share: impl Fn(usize) -> usize) -> usize {
    let size = match written {
        None => 1,
        Some(spec::WaveSize::Count(count)) => usize::try_from(*count).unwrap_or(usize::MAX),
        Some(spec::WaveSize::Percentage(text)) => text.0.trim_end_matches('%').parse().map_or(1, share),
    };
    size.clamp(1, Policy::LARGEST_WAVE)
}

/// Where the installer decides, its way; a policy that asks for the other is refused.
fn etcd_join(context: &mut Context<'_>, written: EtcdJoin, cluster: Option<&(Cluster, impl Rules)>) -> Located<EtcdJoin> {
    let pointer = "/spec/policy/etcd/join";
    let at = place(context, pointer);
    if cluster.is_some_and(|(cluster, _)| cluster.etcd.api == EtcdApi::V2) {
        if context.document.has(pointer) && written == EtcdJoin::Learner {
            let diagnostic = Diagnostic::at(Code::M612, &at, "expected `voter`, because etcd's v2 API has no learners; found `learner`")
                .why("only the v3 API has learners, from etcd v3.4 on.");
            context.find(diagnostic.help_copy("set this value, or remove the key", "join: voter"));
        }
        return Located::new(EtcdJoin::Voter, at);
    }
    let Some((join, why)) = cluster.and_then(|(_, distribution)| distribution.etcd_join()) else { return Located::new(written, at) };
    let word = match join {
        EtcdJoin::Learner => "learner",
        EtcdJoin::Voter => "voter",
    };
    if join != written && context.document.has(pointer) {
        let diagnostic =
            Diagnostic::at(Code::M612, &at, format!("expected `{word}`, which this installer uses; found the other value")).why(why);
        context.find(diagnostic.help_copy("set this value, or remove the key", format!("join: {word}")));
    }
    Located::new(join, at)
}

/// A default stands where the policy stands, or where it would stand.
fn place(context: &Context<'_>, pointer: &str) -> Place {
    if context.document.has(pointer) {
        return context.place(pointer);
    }
    let holder = if context.document.has("/spec/policy") { "/spec/policy" } else { "/spec" };
    context.key(holder)
}

pub fn acceptances(context: &mut Context<'_>) -> Vec<Acceptance> {
    let document = context.document;
    let mut acceptances = Vec::new();
    for (index, written) in document.migration.spec.accept.iter().enumerate() {
        let pointer = format!("/spec/accept/{index}");
        acceptances.push(Acceptance {
            risk: Located::new(written.risk.0.clone(), context.place(&format!("{pointer}/risk"))),
            at: AcceptanceScope(written.at.0.clone()),
            reason: reason(context, &format!("{pointer}/reason"), &written.reason.0),
            place: context.place(&pointer),
        });
    }
    acceptances
}

/// The entry that a refusal prints has dots in the place of the reason. Saved specs of v1alpha1 may have them, and must still compile.
fn reason(context: &mut Context<'_>, pointer: &str, text: &str) -> String {
    let is_v1 = context.document.migration.api_version == spec::ApiVersion::V1;
    if is_v1 && text.chars().all(|character| matches!(character, '.' | '…' | ' ')) {
        let diagnostic = Diagnostic::at(Code::S205, &context.place(pointer), "expected a reason, found only dots");
        context.find(diagnostic.help("write why the risk is acceptable: reviewers read it in the plan"));
    }
    context.line(pointer, text)
}

pub fn accepted_findings(context: &mut Context<'_>) -> std::collections::BTreeMap<String, String> {
    let written = context.document.migration.spec.accept_findings.iter().enumerate();
    written
        .map(|(index, each)| (each.name.0.clone(), reason(context, &format!("/spec/acceptFindings/{index}/reason"), &each.reason.0)))
        .collect()
}
