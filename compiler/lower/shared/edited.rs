//! keepalived and a load balancer whose configuration stays the team's: the values of the steps that copy and edit it.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::lower::moment::Moment;
use crate::lower::settings::Settings;
use crate::model::{Machine, MachineName, Migration};
use crate::source::Located;

/// Both are empty unless that program is edited.
pub(crate) fn settings(migration: &Migration) -> Settings {
    let (source, target) = (&migration.source, &migration.target);
    let servers = addresses(migration, &[&source.control_plane, &target.control_plane, &migration.temporary.control_plane]);
    let servers = servers.into_iter().filter(|_| migration.edits_load_balancer()).map(|(name, address)| format!("{name}={address}"));
    let peers = addresses(migration, &[&source.virtual_ip, &target.virtual_ip, &target.temporary_candidates]);
    let peers = peers.into_iter().filter(|_| migration.edits_keepalived()).map(|(_, address)| address);
    vec![("PLAN_BALANCER_SERVERS", Vec::from_iter(servers).join(" ")), ("PLAN_KEEPALIVED_PEERS", Vec::from_iter(peers).join(" "))]
}

/// Before and after a change of address.
fn addresses<'m>(migration: &'m Migration, lists: &[&[Located<MachineName>]]) -> BTreeSet<(&'m MachineName, String)> {
    let machines = lists.iter().copied().flatten().filter_map(|role| migration.machines.get(&role.value));
    let both = |machine: &'m Machine| [machine.address, machine.target_address()].map(|address| (&machine.name, address.to_string()));
    machines.flat_map(both).collect()
}

/// The `model` whose files the machine gets, and the `running` one from which they are read if the record has none. Each candidate runs both programs.
pub(super) fn copied(moment: &Moment<'_>, machine: &MachineName, had_it: impl Fn(&MachineName) -> bool) -> Value {
    let migration = moment.migration;
    let is_model = |name: &&MachineName| had_it(name) && !migration.is_failed(name);
    let model = Some(machine).filter(is_model).or_else(|| migration.replaced_by(machine).filter(is_model));
    let candidates = || moment.step.standing.virtual_ip.iter().filter(|name| *name != machine);
    let still_runs =
        |name: &&MachineName| candidates().any(|other| other == *name) || moment.step.standing.api.contains(name) && *name != machine;
    let is_stopped = |name: &&MachineName| migration.source.is_virtual_ip_candidate(name) && !candidates().any(|other| other == *name);
    let running = model.filter(still_runs).filter(|name| !is_stopped(name)).or_else(|| candidates().next());
    json!({ "model": model.or(running).map(|name| moment.machine(name)), "running": running.or(model).map(|name| moment.machine(name)) })
}

/// The programs whose files a hand-over saves.
pub(super) fn saved_programs(migration: &Migration) -> Value {
    let keepalived = migration.edits_keepalived().then(|| json!({ "program": "keepalived", "file": "" }));
    let balancer = migration.cluster.balancer.as_ref().filter(|_| migration.edits_load_balancer());
    keepalived.into_iter().chain(balancer.map(|balancer| json!({ "program": balancer.program.service, "file": balancer.file }))).collect()
}
