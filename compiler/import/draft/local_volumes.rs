//! `localVolumes`, from the volumes that `collect.sh` has saved.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexSet;
use serde_json::json;

use super::Cluster;
use super::edits::{Edit, label};
use super::outline::Outline;
use crate::import::evidence::{Configuration, Subject};

struct Volume<'e> {
    namespace: &'e str,
    claim: &'e str,
    node: &'e str,
    section: &'e Configuration,
}

impl<'e> Volume<'e> {
    fn read(section: &'e Configuration) -> Option<Self> {
        let (namespace, claim) = section.last("claim")?.value.split_once('/')?;
        Some(Self { namespace, claim, node: &section.last("node")?.value, section })
    }

    fn values(&self, key: &'e str) -> impl Iterator<Item = &'e str> + use<'e> {
        self.section.values(key).map(|found| found.value.as_str())
    }
}

/// All volumes that can be copied, so that the draft stays complete when its target is edited.
pub(super) fn outline(cluster: &mut Cluster<'_>, edits: &[Edit]) -> Outline {
    let sections = cluster.evidence.of(Subject::Volume).filter_map(Volume::read);
    let all: BTreeMap<_, Volume<'_>> = sections.map(|volume| ((volume.namespace, volume.claim), volume)).collect();
    let mut volumes = Vec::new();
    for volume in all.into_values() {
        match obstacle(&volume, edits) {
            None => volumes.push(volume),
            Some(remark) if edits.iter().any(|edit| affects(edit, volume.node)) => cluster.remarks.push(remark),
            Some(_) => {}
        }
    }
    let mut outline = Outline::default();
    for group in groups(&volumes) {
        add_entry(&mut outline, &group);
    }
    outline
}

fn affects(edit: &Edit, node: &str) -> bool {
    match edit {
        Edit::Replace { old, .. } | Edit::Remove(old) | Edit::Fail(old) => old == node,
        Edit::Add { .. } => false,
    }
}

fn obstacle(volume: &Volume<'_>, edits: &[Edit]) -> Option<String> {
    let has_failed = edits.iter().any(|edit| matches!(edit, Edit::Fail(name) if name == volume.node));
    let reason = volume.values("obstacle").next().or(has_failed.then_some("on a machine that has failed"))?;
    let Volume { namespace, claim, node, section } = volume;
    Some(format!(
        "{}: the volume of {namespace}/{claim} on {node} is {reason}, and is not copied; move it with your own tools, or declare it under \
         `storage` to have it recreated empty",
        section.origin
    ))
}

/// The volumes that pods connect: one that mounts two claims needs both on its node.
fn groups<'v, 'e>(volumes: &'v [Volume<'e>]) -> Vec<Vec<&'v Volume<'e>>> {
    let pods = |volume: &'v Volume<'e>| volume.values("pod").map(move |pod| (volume.namespace, volume.node, pod));
    let mut by_pod: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    volumes.iter().enumerate().for_each(|(index, volume)| pods(volume).for_each(|pod| by_pod.entry(pod).or_default().push(index)));
    let (mut seen, mut groups) = (BTreeSet::new(), Vec::new());
    for first in 0..volumes.len() {
        let (mut pending, mut group) = (vec![first], BTreeSet::new());
        while let Some(index) = pending.pop() {
            let Some(volume) = volumes.get(index).filter(|_| seen.insert(index)) else { continue };
            group.insert(index);
            pending.extend(pods(volume).filter_map(|pod| by_pod.remove(&pod)).flatten());
        }
        groups.push(group.into_iter().filter_map(|index| volumes.get(index)).collect());
    }
    groups
}

fn add_entry(outline: &mut Outline, group: &[&Volume<'_>]) {
    let Some(first) = group.first() else { return };
    let mut entry = Outline::default();
    entry.constant("namespace", first.namespace, "");
    entry.constant("claims", json!(group.iter().map(|volume| volume.claim).collect::<Vec<_>>()), &first.section.origin);
    entry.constant("on", first.node, "");
    let workloads: IndexSet<&str> = group.iter().flat_map(|volume| volume.values("workload")).collect();
    if !workloads.is_empty() {
        entry.constant("workloads", json!(workloads.into_iter().take(100).collect::<Vec<_>>()), "");
    }
    let sizes: Option<Vec<u64>> = group.iter().map(|volume| volume.values("kibibytes").next()?.parse().ok()).collect();
    sizes.into_iter().for_each(|sizes| entry.constant("size", quantity(sizes.into_iter().fold(0, u64::saturating_add)), ""));
    let whole = if first.namespace == "default" { first.claim.to_owned() } else { format!("{}-{}", first.namespace, first.claim) };
    let name = label(&whole);
    let mut names = std::iter::once(name.clone()).chain((2..=outline.0.len() + 1).map(|number| format!("{name}-{number}")));
    let unique = names.find(|name| !outline.0.contains_key(name)).unwrap_or_default();
    outline.nested(&unique, entry);
}

/// Rounded up, with at least two digits.
fn quantity(kibibytes: u64) -> String {
    let units = [("Ti", 30), ("Gi", 20), ("Mi", 10)];
    let (unit, shift) = units.into_iter().find(|(_, shift)| kibibytes >> shift >= 10).unwrap_or(("Ki", 0));
    format!("{}{unit}", kibibytes.div_ceil(1 << shift))
}
