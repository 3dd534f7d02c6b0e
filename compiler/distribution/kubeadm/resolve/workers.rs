//! A kubeadm cluster of which only workers change: its etcd and its load balancer may be of any kind, and need no description.
//!
//! Decides from what is written, because the lists of roles are resolved before the cluster. Does not know the steps.

use std::collections::BTreeSet;

use crate::diag::{Code, Diagnostic};
use crate::model::resolve::context::Context;
use crate::model::resolve::etcd_pods::WORKERS_ONLY_HELP;
use crate::spec::v1alpha1 as spec;

/// Keys that only a plan for control planes uses.
const OF_OTHER_PLANS: &[&str] = &[
    "cluster/loadBalancer",
    "cluster/virtualIp",
    "source/virtualIp",
    "target/virtualIp",
    "source/joinAddress",
    "target/joinAddress",
    "cluster/distribution/kubeadm/target",
    "cluster/distribution/kubeadm/kubeVip",
];

/// The kubeadm block, if the spec is of this kind.
pub(super) fn written<'a>(context: &Context<'a>) -> Option<&'a spec::Kubeadm> {
    context.document.migration.spec.cluster.distribution.kubeadm.as_ref().filter(|_| more_than_workers(context).is_none())
}

/// The first key below `spec` that asks for more, and what it asks for.
fn more_than_workers(context: &Context<'_>) -> Option<(&'static str, &'static str)> {
    let spec::Spec { machines, source, target, unsettled, .. } = &context.document.migration.spec;
    // A misspelt name is no change: M101 says what was meant.
    let differ = |one: &[spec::word::MachineName], other: &[spec::word::MachineName]| {
        BTreeSet::from_iter(one) != BTreeSet::from_iter(other) && one.iter().chain(other).all(|name| machines.contains_key(name))
    };
    let [before, after] = [source, target].map(|end| BTreeSet::from_iter(&end.workers));
    let is_stacked = super::stacked::is_written(context);
    let changes = [
        (differ(&source.control_plane, &target.control_plane), "target/controlPlane", "other control planes"),
        (differ(&source.etcd, &target.etcd), "target/etcd", "other etcd members"),
        (source.etcd.iter().any(|name| before.contains(name) != after.contains(name)), "target/workers", "a worker that is an etcd member"),
        (reinstalls(context), "machines", "a machine that is reinstalled"),
        (failed_node_joins_again(context), "machines", "a failed node that joins again"),
        (changes_addresses(context), "machines", "an address that changes its machine"),
        (is_stacked && machines.values().any(|machine| machine.cri_socket.is_some()), "machines", "a machine with its own `criSocket`"),
        (context.document.has("/spec/temporary"), "temporary", "temporary machines"),
        (*unsettled, "unsettled", "control planes that must be configured again"),
    ];
    let keys =
        OF_OTHER_PLANS.iter().map(|key| (context.document.has(&format!("/spec/{key}")), *key, "a key that such a plan does not use"));
    changes.into_iter().chain(keys).find_map(|(holds, key, what)| holds.then_some((key, what)))
}

fn failed_node_joins_again(context: &Context<'_>) -> bool {
    let spec::Spec { machines, target, .. } = &context.document.migration.spec;
    machines.iter().filter(|(_, machine)| machine.state == spec::State::Failed).any(|(name, machine)| {
        target.workers.contains(name) || (machine.leftovers == spec::Leftovers::Remove && target.control_plane.contains(name))
    })
}

/// Whether a machine gets another address, or shares one with its successor.
fn changes_addresses(context: &Context<'_>) -> bool {
    let mut seen = BTreeSet::new();
    context.document.migration.spec.machines.values().any(|machine| match &machine.address {
        spec::MachineAddress::Same(address) => !seen.insert(&address.0),
        both @ spec::MachineAddress::Changed(_) => both.changes(),
    })
}

/// Whether a node or an etcd member of both ends is reinstalled.
fn reinstalls(context: &Context<'_>) -> bool {
    let spec::Spec { machines, source, target, .. } = &context.document.migration.spec;
    let [before, after] =
        [source, target].map(|end| end.control_plane.iter().chain(&end.workers).chain(&end.etcd).collect::<BTreeSet<_>>());
    before.intersection(&after).filter_map(|name| machines.get(*name)).any(|machine| machine.is_reinstalled([source, target]))
}

/// Whether the spec is of this kind. Any other needs the cluster's own configuration.
pub(super) fn resolve(context: &mut Context<'_>, written: &spec::Kubeadm) -> bool {
    let Some((key, what)) = more_than_workers(context) else { return true };
    // After an address has changed, the API cannot supply the configuration. M128 reports what such a spec cannot ask for.
    let is_in_place = context.changes_addresses_in_place() || !context.document.added.changed_addresses.is_empty();
    if written.cluster_configuration.is_none() && !is_in_place {
        let diagnostic =
            Diagnostic::at(Code::M713, &context.key(&format!("/spec/{key}")), format!("expected changes to workers only, found {what}"));
        let prints = "kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}'";
        context.find(
            diagnostic.help_copy("for other changes, copy what this prints into `clusterConfiguration`", prints).help(WORKERS_ONLY_HELP),
        );
    }
    false
}
