//! `replaces` and `configuration: edited`: which machine takes the place of which, and what stays the team's.

use std::collections::{BTreeMap, BTreeSet};

use super::context::{Context, escape};
use crate::diag::{Code, Diagnostic};
use crate::model::inheritance::Inheritance;
use crate::model::{MachineName, Migration, Topology};
use crate::source::Located;

type Pairs = BTreeMap<MachineName, MachineName>;
type HasRole = fn(&Topology, &MachineName) -> bool;

pub(super) fn resolve(context: &mut Context<'_>, migration: &Migration) -> Inheritance {
    let added = &context.document.added;
    let (edits_keepalived, edits_load_balancer) = (added.edits_keepalived, added.edits_load_balancer);
    let (source, target) = (&migration.source, &migration.target);
    let mut replaced = declared(context, migration);
    pair(migration, [&source.control_plane, &target.control_plane], Topology::is_control_plane, &mut replaced);
    pair(migration, [&source.workers, &target.workers], Topology::is_worker, &mut replaced);
    pair(migration, [&source.virtual_ip, &target.virtual_ip], Topology::is_virtual_ip_candidate, &mut replaced);
    for (key, _) in [("virtualIp", edits_keepalived), ("loadBalancer", edits_load_balancer)].into_iter().filter(|(_, is_edited)| *is_edited)
    {
        check_edited(context, migration, key);
    }
    Inheritance { models: models(migration, &replaced), replaced, edits_keepalived, edits_load_balancer }
}

/// After a part of a plan, the new machine may be in the source already, and the old one may have left it.
fn declared(context: &mut Context<'_>, migration: &Migration) -> Pairs {
    let mut pairs = Pairs::new();
    for (name, old) in &context.document.added.replaces {
        let pointer = format!("/spec/machines/{}/replaces", escape(name));
        let Some((new, old)) = MachineName::parse(name).ok().zip(context.machine(&pointer, old, &migration.machines)) else { continue };
        let (source, target) = (&migration.source, &migration.target);
        let passes = |has: HasRole| has(source, &old.value) && !has(target, &old.value) && has(target, &new) && !has(source, &new);
        let is_node = source.is_node(&old.value) && target.is_node(&new);
        let roles: &[HasRole] = if is_node {
            &[Topology::is_control_plane, Topology::is_worker]
        } else {
            &[Topology::is_etcd_member, Topology::is_virtual_ip_candidate]
        };
        if old.value != new && (roles.iter().copied().any(passes) || !source.has_role(&old.value)) {
            pairs.insert(new, old.value);
        } else if old.value == new || !source.has_role(&new) && target.has_role(&new) {
            let label = format!("expected a machine that gives up the role that `{new}` gets, found `{}`", old.value);
            let diagnostic = Diagnostic::at(Code::M127, &old.place, label)
                .why("a machine gets the files and credentials of the one that it replaces, so both need the same role.");
            context.find(diagnostic.help("name a machine of that role that `target` does not list in it, or remove `replaces`"));
        }
    }
    pairs
}

/// A successor replaces the machine whose address it gets. The others are paired in the order of their lists.
fn pair(migration: &Migration, [before, after]: [&[Located<MachineName>]; 2], has: HasRole, replaced: &mut Pairs) {
    let joining: Vec<&MachineName> = after.iter().map(|role| &role.value).filter(|name| !has(&migration.source, name)).collect();
    for new in &joining {
        if let Some(old) = migration.predecessor(new).filter(|old| has(&migration.source, old)) {
            replaced.entry((*new).clone()).or_insert_with(|| old.clone());
        }
    }
    let taken: BTreeSet<&MachineName> = joining.iter().filter_map(|new| replaced.get(*new)).collect();
    let leaving = before.iter().map(|role| &role.value).filter(|name| !has(&migration.target, name) && !taken.contains(name));
    let open = joining.iter().filter(|new| !replaced.contains_key(**new));
    let pairs: Vec<_> = open.zip(leaving).map(|(new, old)| ((*new).clone(), old.clone())).collect();
    replaced.extend(pairs);
}

fn models(migration: &Migration, replaced: &Pairs) -> Pairs {
    let (source, target, temporary) = (&migration.source, &migration.target, &migration.temporary);
    let roles: [(_, [&[Located<MachineName>]; 2], HasRole); 2] = [
        (&source.control_plane, [&target.control_plane, &temporary.control_plane], Topology::is_control_plane),
        (&source.workers, [&target.workers, &temporary.workers], Topology::is_worker),
    ];
    let mut models = Pairs::new();
    for (before, after, has) in roles {
        let runs = |name: &&MachineName| has(source, name) && !migration.is_failed(name);
        let running = || before.iter().map(|role| &role.value).filter(runs);
        let any = running().find(|name| has(target, name) && !migration.rejoins(name)).or_else(|| running().next());
        for name in after.into_iter().flatten().map(|role| &role.value).filter(|name| !has(source, name) || migration.rejoins(name)) {
            let model = Some(name).filter(runs).or_else(|| replaced.get(name).filter(runs)).or(any);
            models.extend(model.map(|model| (name.clone(), model.clone())));
        }
    }
    models
}

/// `key` is `virtualIp` or `loadBalancer`.
fn check_edited(context: &mut Context<'_>, migration: &Migration, key: &str) {
    let mut running = migration.source.virtual_ip.iter().map(|role| &role.value).filter(|name| !migration.is_failed(name)).peekable();
    let is_declared =
        |name: &&MachineName| migration.cluster.virtual_ip.as_ref().is_some_and(|ip| ip.source_priorities.contains_key(*name));
    let (label, help) = if running.peek().is_none() {
        (
            "expected a running machine in `source.virtualIp` whose configuration can be copied, found none".to_owned(),
            "remove `configuration`",
        )
    } else if key == "virtualIp" && migration.architecture().virtual_ip_comes_with_servers() {
        ("expected a keepalived that the team configures, found that of the installer".to_owned(), "remove `configuration`")
    } else if key == "virtualIp" && migration.moves_virtual_ip() {
        (
            "expected a virtual IP that stays in its network, found `target`".to_owned(),
            "remove `configuration`, and describe the `password`",
        )
    } else if let Some(name) = running.find(|name| key == "virtualIp" && !is_declared(name)) {
        (format!("expected the priority of every running candidate, found none for `{name}`"), "write it under `sourcePriorities`")
    } else {
        return;
    };
    context.find(Diagnostic::at(Code::M718, &context.place(&format!("/spec/cluster/{key}/configuration")), label).help(help));
}
