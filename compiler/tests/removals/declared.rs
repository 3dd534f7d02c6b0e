//! What the commands of a plan take from machines is what the compiler says that they take (`lower::removal`): by that it refuses plans without
//! writing a command down, and it would know nothing of a command that is not declared.

use std::collections::BTreeSet;

use replank::lower::removal::{Item, Part as Declared, Role};
use replank::model::MachineName;
use replank::pipeline::Compiled;

use super::acts::Act;
use super::losses::{Part, Taken};
use replank::distribution::Backend;
use replank::lower::shared::footprint::removals;

const OF_OCBOOT: [&str; 3] = ["calico.yaml", "traefik-config.yaml", "traefik-ds.yaml"];

/// Every thing that some role needs on its machine, that a command takes away, and that is declared nowhere.
pub fn missing(compiled: &Compiled, backend: &dyn Backend, taken: &[Taken]) -> BTreeSet<String> {
    let footprint = backend.footprint(&compiled.migration);
    let mut missing = BTreeSet::new();
    for Taken { step, part, on, act } in taken {
        let (Some(item), Ok(machine)) = (item(act), MachineName::parse(on)) else { continue };
        let is_needed = Role::ALL.iter().any(|role| footprint.needs(&machine, *role).iter().any(|need| item.touches(need)));
        let Some(step) = compiled.plan.steps.iter().find(|planned| planned.id.as_str() == step) else { continue };
        let is_of_part = |declared| match part {
            Part::Run | Part::Verify => matches!(declared, Declared::Run | Declared::Repeat),
            Part::Rollback => declared == Declared::Rollback,
            Part::Advice => true,
        };
        let removals = removals(&compiled.migration, &*footprint, &step.action).unwrap_or_default();
        let of_this = removals.iter().filter(|removal| removal.machine == machine && is_of_part(removal.part));
        if is_needed && !of_this.flat_map(|removal| &removal.items).any(|declared| declared.touches(&item)) {
            missing.insert(format!("{}, {part:?}: {}", step.action.verb(), item.name()));
        }
    }
    missing
}

fn item(act: &Act) -> Option<Item> {
    match act {
        // A file on its way to its place.
        Act::Removes(path) if path.ends_with(".replank-new") || path.ends_with(".part") => None,
        // What ocboot has written beside the files of a server: it was not there before, and a rollback takes it back.
        Act::Removes(path) if path.strip_prefix("/var/lib/rancher/k3s/server/manifests/").is_some_and(|name| OF_OCBOOT.contains(&name)) => {
            None
        }
        Act::Removes(path) => Some(Item::path(path.as_str())),
        Act::Stops(unit) | Act::Disables(unit) => Some(Item::unit(unit.trim_end_matches(".service"))),
        _ => None,
    }
}
