//! Plans built by hand, for the verifier alone.

use std::sync::Arc;

use indexmap::IndexMap;
use replank::ir::{
    Action, CutoverAction, EndpointAction, EtcdAction, Inventory, InventoryAction, MachineRole, NodeAction, Phase, Plan, Standing, Step,
    StepId,
};
use replank::model::{MachineName, Membership, Migration};
use replank::source::{Located, Place};

/// A step before it has a standing.
#[derive(Clone, Debug)]
pub struct Draft {
    pub phase: Phase,
    pub name: String,
    pub action: Action,
    pub needs: Vec<StepId>,
}

impl Draft {
    pub fn new(phase: Phase, name: impl Into<String>, action: Action, needs: &[&Draft]) -> Self {
        Self { phase, name: name.into(), action, needs: needs.iter().map(|draft| draft.id()).collect() }
    }

    pub fn id(&self) -> StepId {
        StepId::new(self.phase, &self.name)
    }
}

/// The plan of some drafts, each step made for its moment. Needs that are not in the plan are dropped, so that a draft can be
/// taken out without leaving traces.
pub fn plan(migration: &Migration, drafts: &[Draft]) -> Plan {
    let mut standing = at_source(migration);
    let places = places(migration);
    let has_inventory = migration.architecture().has_inventory();
    let ids: std::collections::BTreeSet<_> = drafts.iter().map(Draft::id).collect();
    let steps = drafts.iter().map(|draft| {
        let step = Step {
            id: draft.id(),
            phase: draft.phase,
            action: draft.action.clone(),
            because: draft.action.machine().and_then(|name| places.get(name)).unwrap_or(&migration.target.place).clone(),
            needs: draft.needs.iter().filter(|need| ids.contains(need)).cloned().collect(),
            standing: Arc::new(standing.clone()),
            in_wave: None,
        };
        advance(&mut standing, &draft.action, has_inventory);
        step
    });
    Plan { steps: steps.collect() }
}

/// The line of the target, or else of the source, that names the machine.
fn places(migration: &Migration) -> IndexMap<MachineName, Place> {
    let mut places = IndexMap::new();
    for end in [&migration.target, &migration.source] {
        for role in end.etcd.iter().chain(end.nodes()) {
            places.entry(role.value.clone()).or_insert_with(|| role.place.clone());
        }
    }
    places
}

/// The source as its steps find it.
fn at_source(migration: &Migration) -> Standing {
    let source = &migration.source;
    let names = |roles: &[Located<MachineName>]| roles.iter().map(|role| role.value.clone()).collect::<Vec<_>>();
    let alive = |roles| names(roles).into_iter().filter(|name| !migration.is_failed(name)).collect();
    let inventory = match migration.architecture().membership() {
        Membership::Separate | Membership::Stacked => Inventory::default(),
        Membership::Inventory => {
            Inventory { control_plane: names(&source.control_plane), workers: names(&source.workers).into(), etcd: names(&source.etcd) }
        }
    };
    Standing { etcd: alive(&source.etcd), api: alive(&source.control_plane), virtual_ip: alive(&source.virtual_ip), inventory }
}

fn advance(standing: &mut Standing, action: &Action, has_inventory: bool) {
    let add = |list: &mut Vec<MachineName>, name: &MachineName| {
        if !list.contains(name) {
            list.push(name.clone());
        }
    };
    match action {
        Action::Etcd(EtcdAction::AddMember { machine, .. }) => add(&mut standing.etcd, machine),
        Action::Etcd(EtcdAction::RemoveMember { machine, .. }) => standing.etcd.retain(|name| name != machine),
        Action::Node(NodeAction::AddControlPlane { machine, .. }) => add(&mut standing.api, machine),
        Action::Cutover(CutoverAction::HandOverControlPlane { from, to, .. }) => {
            standing.api.retain(|name| name != from);
            add(&mut standing.api, to);
        }
        Action::Endpoint(EndpointAction::StartVirtualIp { machine, .. }) => add(&mut standing.virtual_ip, machine),
        Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }) => standing.virtual_ip.retain(|name| !leaving.contains(name)),
        Action::Node(NodeAction::Remove { machine, .. } | NodeAction::DemoteControlPlane { machine }) => {
            standing.api.retain(|name| name != machine);
            standing.virtual_ip.retain(|name| name != machine);
        }
        Action::Node(NodeAction::Join { machine, roles, .. }) => {
            if has_inventory {
                standing.inventory.list(machine, roles);
            }
            roles.contains(&MachineRole::EtcdMember).then(|| add(&mut standing.etcd, machine));
            roles.contains(&MachineRole::ControlPlane).then(|| add(&mut standing.api, machine));
        }
        Action::Node(NodeAction::Leave { machine, unlisted, .. }) => {
            standing.etcd.retain(|name| name != machine);
            standing.api.retain(|name| name != machine);
            unlisted.iter().for_each(|name| standing.inventory.unlist(name));
        }
        Action::Inventory(InventoryAction::Reorder { control_plane, etcd }) => {
            standing.inventory.control_plane.clone_from(control_plane);
            standing.inventory.etcd.clone_from(etcd);
        }
        _ => {}
    }
}
