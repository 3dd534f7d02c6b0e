//! `localVolumes`: each claim once, on a running node, and for a node of the target.

use std::collections::BTreeSet;

use indexmap::IndexMap;

use super::context::{Context, escape};
use crate::diag::{Code, Diagnostic};
use crate::model::{Label, LocalVolume, MachineName, Migration, ObjectName};
use crate::source::Located;
use crate::spec;

pub(super) fn resolve(context: &mut Context<'_>, migration: &Migration) -> IndexMap<Label, LocalVolume> {
    let document = context.document;
    let declared =
        migration.storage.iter().flat_map(|each| each.volumes.iter().map(|volume| (each.namespace.as_str(), volume.claim.as_str())));
    let mut claims: BTreeSet<(&str, &str)> = declared.collect();
    let applications: BTreeSet<&str> = migration.storage.iter().map(|application| application.name.as_str()).collect();
    let mut volumes = IndexMap::new();
    for (name, written) in &document.added.local_volumes {
        let pointer = format!("/spec/localVolumes/{}", escape(name));
        if applications.contains(name.as_str()) {
            let label = format!("expected a name only once, found `{name}` in `storage` too");
            context.find(Diagnostic::at(Code::M115, &context.key(&pointer), label).help("give one of them another name"));
        }
        for (index, claim) in written.claims.iter().enumerate().filter(|(_, claim)| !claims.insert((&written.namespace, claim))) {
            let label = format!("expected a claim only once in `localVolumes` and `storage`, found `{claim}` again");
            context
                .find(Diagnostic::at(Code::M115, &context.place(&format!("{pointer}/claims/{index}")), label).help("remove one of them"));
        }
        volumes.extend(context.parse(&pointer, name, Label::parse).zip(volume(context, migration, &pointer, written)));
    }
    volumes.sort_unstable_keys();
    volumes
}

fn volume(context: &mut Context<'_>, migration: &Migration, pointer: &str, written: &spec::LocalVolume) -> Option<LocalVolume> {
    let namespace = context.parse(&format!("{pointer}/namespace"), &written.namespace, Label::parse);
    let claim = |(index, claim): (usize, &String)| context.parse(&format!("{pointer}/claims/{index}"), claim, ObjectName::parse);
    let claims = written.claims.iter().enumerate().filter_map(claim).collect();
    let on = context.machine(&format!("{pointer}/on"), &written.on, &migration.machines)?;
    let to = written.to.as_ref().and_then(|to| context.machine(&format!("{pointer}/to"), to, &migration.machines));
    let findings = source_finding(migration, &on).into_iter().chain(to.as_ref().and_then(|to| target_finding(migration, &on, to)));
    findings.for_each(|finding| context.find(finding));
    let (workloads, size) = (written.workloads.clone(), written.size.clone());
    Some(LocalVolume { namespace: namespace?, claims, on, to: to.map(|to| to.value), workloads, size })
}

fn source_finding(migration: &Migration, on: &Located<MachineName>) -> Option<Diagnostic> {
    if migration.is_failed(&on.value) {
        let finding = Diagnostic::at(Code::M129, &on.place, format!("expected a running machine, found `{}`, which has failed", on.value))
            .why("the data is copied from the disk of that machine.")
            .help("repair the machine first; or remove this entry, and declare its PVCs under `storage` to have them recreated empty");
        return Some(finding);
    }
    let label = format!("expected a machine of `source.controlPlane` or `source.workers`, found `{}`", on.value);
    let help = "use the machine in the volume's node affinity, as `kubectl get pv -o yaml` shows it";
    (!migration.source.is_node(&on.value)).then(|| Diagnostic::at(Code::M119, &on.place, label).help(help))
}

fn target_finding(migration: &Migration, on: &Located<MachineName>, to: &Located<MachineName>) -> Option<Diagnostic> {
    let (label, help) = if !migration.target.is_node(&to.value) {
        (format!("expected a node of `target`, found `{}`", to.value), "name a node that stays or joins, or remove `to`")
    } else if to.value != on.value && migration.in_place().is_some() {
        ("expected no `to` while addresses change in place, found it".to_owned(), "move the volume with a second plan")
    } else if to.value != on.value && migration.architecture().has_single_api_server() {
        ("expected no `to` in a cluster of binaries, found it".to_owned(), "remove it: the nodes of such a cluster keep their volumes")
    } else {
        return None;
    };
    Some(Diagnostic::at(Code::M129, &to.place, label).help(help))
}
