//! The two steps of a plan in which the only control plane, and any workers, change their addresses without leaving the cluster.

use serde_json::json;

use super::etcd::object;
use super::workstation;
use crate::ir::{Action, HostAction};
use crate::lower::artifact::{Artifact, ArtifactKind};
use crate::lower::moment::{Moment, row};
use crate::lower::sheet::Sheet;
use crate::model::{InPlace, Machine, Migration};

/// `None` for the steps of other plans, and for hooks.
pub(crate) fn step(moment: &Moment<'_>) -> Option<Sheet> {
    let migration = moment.migration;
    let has_changed = migration.in_place()? == InPlace::Changed;
    let sheet = match &moment.step.action {
        Action::Host(HostAction::PrepareWorkstation) => {
            let server = moment.machine(moment.step.standing.api.first()?);
            workstation::prepare(moment).join(Sheet::new("in-place/check", object(json!({ "server": server }))))
        }
        Action::Host(HostAction::ChangeAddress { .. }) => {
            let values = json!({
                "has_changed": has_changed,
                "count": migration.machines.values().filter(|machine| machine.new_address.is_some()).count(),
                "has_workers": !migration.source.workers.is_empty(),
                "has_configmaps": migration.architecture().control_planes_use_endpoint(),
            });
            Sheet::new("in-place/change-addresses", moment.context().into_iter().chain(object(values)).collect())
        }
        _ => return None,
    };
    let at_target = |machine: &Machine| machine.at_new_address().unwrap_or_else(|| machine.clone());
    Some(sheet.with(nodes(migration, "old-machines", Machine::clone)).with(nodes(migration, "new-machines", at_target)))
}

fn nodes(migration: &Migration, name: &'static str, located: impl Fn(&Machine) -> Machine) -> Artifact {
    let machines = migration.source.nodes().filter_map(|entry| migration.machines.get(&entry.value));
    let lines: Vec<String> = machines.map(|machine| format!("{} {}", machine.name, row(&located(machine)))).collect();
    workstation::list(name, ArtifactKind::MachineList, &lines)
}

/// The prefix of the functions in `lib/readdress-node.sh`.
pub(crate) fn functions(migration: &Migration) -> Option<&'static str> {
    migration.in_place().map(|_| if migration.architecture().control_planes_use_endpoint() { "readdress_kubeadm" } else { "readdress_k3s" })
}
