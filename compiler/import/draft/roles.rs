//! The roles of the machines: `source` from the files, which `target` starts as.

use std::collections::BTreeSet;

use indexmap::IndexSet;

use super::machines::{Id, Machines};
use super::outline::{Item, Outline};
use super::{Cluster, Edit, etcd, ocboot};
use crate::external::inventory::Inventory;
use crate::external::origin::Found;
use crate::import::evidence::Node;

/// The machines that have a role.
#[derive(Clone)]
pub enum Holders {
    Known(Found<IndexSet<Id>>),
    /// The text of the question.
    Open(String),
}

impl Holders {
    /// The order is that of the first list.
    pub fn settle(lists: Vec<Found<IndexSet<Id>>>, machines: &Machines) -> Option<Self> {
        let mut lists = lists.into_iter();
        let first = lists.next()?;
        let Some(other) = lists.find(|other| other.value != first.value) else { return Some(Self::Known(first)) };
        let only_in = |one: &Found<IndexSet<Id>>, other: &Found<IndexSet<Id>>| {
            let names: Vec<&str> = one.value.difference(&other.value).map(|id| machines.get(*id).name.as_str()).take(10).collect();
            (!names.is_empty()).then(|| format!(" Only {} has {}.", one.origin, names.join(", ")))
        };
        let differences: String = only_in(&first, &other).into_iter().chain(only_in(&other, &first)).collect();
        Some(Self::Open(format!("The lists in {} and {} differ.{differences} Write the right list.", first.origin, other.origin)))
    }
}

/// The machines of a role that is known, in their order.
pub fn ids(role: Option<&Holders>) -> Option<&IndexSet<Id>> {
    match role? {
        Holders::Known(list) => Some(&list.value),
        Holders::Open(_) => None,
    }
}

#[derive(Clone, Default)]
pub struct Topology {
    pub control_plane: Option<Holders>,
    pub workers: Option<Holders>,
    pub etcd: Option<Holders>,
    pub virtual_ip: Option<Holders>,
    pub join_address: Option<Item>,
    /// The members of a stacked etcd, if control planes that have failed are not among them any more.
    pub remaining_members: Option<Holders>,
}

impl Topology {
    pub fn roles(&self) -> [(&'static str, Option<&Holders>); 4] {
        let Self { control_plane, workers, etcd, virtual_ip, join_address: _, remaining_members: _ } = self;
        [("controlPlane", control_plane), ("workers", workers), ("etcd", etcd), ("virtualIp", virtual_ip)]
            .map(|(key, role)| (key, role.as_ref()))
    }

    pub fn roles_mut(&mut self) -> [&mut Option<Holders>; 4] {
        [&mut self.control_plane, &mut self.workers, &mut self.etcd, &mut self.virtual_ip]
    }

    pub fn is_control_plane(&self, id: Id) -> bool {
        ids(self.control_plane.as_ref()).is_some_and(|ids| ids.contains(&id))
    }

    pub fn differs_only_in_workers(&self, other: &Self) -> bool {
        let changed = self.roles().into_iter().zip(other.roles()).filter(|((_, one), (_, other))| ids(*one) != ids(*other));
        changed.map(|((key, _), _)| key).eq(["workers"])
    }

    pub fn keep_nodes_only(&mut self) {
        (self.etcd, self.virtual_ip, self.join_address) = (None, None, None);
    }

    pub fn outline(&self, machines: &Machines, is_source: bool) -> Outline {
        let mut outline = Outline::default();
        let remaining = ("etcd", self.remaining_members.as_ref().filter(|_| is_source));
        for (key, role) in self.roles().into_iter().chain([remaining]) {
            match role {
                Some(Holders::Known(list)) if !list.value.is_empty() || key == "controlPlane" => {
                    let names: Vec<&str> = list.value.iter().map(|id| machines.get(*id).name.as_str()).collect();
                    outline.constant(key, names, if is_source { list.origin.to_string() } else { String::new() });
                }
                Some(Holders::Open(question)) if is_source => outline.question(key, question),
                Some(Holders::Open(_)) => outline.question(key, &format!("Copy `source.{key}`, and apply your changes to it.")),
                Some(Holders::Known(_)) | None => {}
            }
        }
        self.join_address.iter().for_each(|item| outline.insert("joinAddress", item.clone()));
        outline
    }
}

/// The machines that have a role, or may get one when a question is answered.
pub fn listed(count: usize, ends: [&Topology; 2]) -> BTreeSet<Id> {
    let roles = || ends.into_iter().flat_map(Topology::roles).filter_map(|(_, role)| role);
    if roles().any(|role| matches!(role, Holders::Open(_))) {
        return (0..count).collect();
    }
    roles().filter_map(|role| ids(Some(role))).flatten().copied().collect()
}

/// Inventories come first: kubespray treats the first host of a group specially.
pub fn source(cluster: &mut Cluster<'_>, edits: &[Edit]) -> Topology {
    let member_lists = etcd::member_lists(cluster);
    let (mut control_planes, mut workers, mut members) = (Vec::new(), Vec::new(), Vec::new());
    for inventory in &cluster.evidence.inventories {
        let [own_control_planes, own_workers, own_members] = of_inventory(&inventory.value, &cluster.machines);
        workers.extend(own_workers.or_else(|| Some(inventory.origin.with(IndexSet::new()))));
        control_planes.extend(own_control_planes);
        members.extend(own_members);
    }
    for configuration in &cluster.evidence.ocboot {
        let [servers, agents] = ocboot::roles(configuration, &cluster.machines);
        control_planes.push(servers);
        workers.push(agents);
    }
    for list in cluster.evidence.node_lists.iter().filter(|list| list.value.iter().any(Node::is_control_plane)) {
        let with_role = |is_control_plane: bool| {
            let nodes = list.value.iter().filter(|node| node.is_control_plane() == is_control_plane);
            list.origin.with(nodes.filter_map(|node| cluster.machines.id(&node.name.value)).collect())
        };
        control_planes.push(with_role(true));
        workers.push(with_role(false));
    }
    let is_failed = |id: &&Id| edits.iter().any(|edit| matches!(edit, Edit::Fail(name) if cluster.machines.id(name) == Some(**id)));
    let failed: Vec<Id> = control_planes.iter().take(1).flat_map(|list| &list.value).filter(is_failed).copied().collect();
    let with_failed = |list: &Found<IndexSet<Id>>| list.origin.with(list.value.iter().chain(&failed).copied().collect());
    let if_stacked: Vec<Found<IndexSet<Id>>> = member_lists.iter().map(with_failed).collect();
    let has_own_list = cluster.has_playbooks() || etcd::is_external(cluster, &member_lists, control_planes.first());
    let is_recovered = !has_own_list && member_lists.iter().any(|list| failed.iter().any(|id| !list.value.contains(id)));
    let remaining_members = Holders::settle(member_lists.clone(), &cluster.machines).filter(|_| is_recovered);
    if has_own_list {
        members.extend(member_lists)
    } else {
        control_planes.extend(if_stacked)
    }
    let open = |text: &str| Some(Holders::Open(text.to_owned()));
    let workers = Holders::settle(workers, &cluster.machines);
    let members = Holders::settle(members, &cluster.machines).filter(|_| has_own_list);
    Topology {
        control_plane: Holders::settle(control_planes, &cluster.machines)
            .or_else(|| open("No file shows which machines run an API server. List them.")),
        workers: workers.or_else(|| open("No file shows which machines are workers. List them, or remove this key.")),
        etcd: members.or_else(|| has_own_list.then(|| etcd::members_by_endpoints(cluster))),
        remaining_members,
        ..Topology::default()
    }
}

/// Control planes, workers and etcd members.
fn of_inventory(inventory: &Inventory, machines: &Machines) -> [Option<Found<IndexSet<Id>>>; 3] {
    let Some(installer) = inventory.installer() else { return [None, None, None] };
    let members = |groups: &[&str]| -> Option<Found<IndexSet<Id>>> {
        Some(inventory.members(groups)?.map(|hosts| hosts.iter().filter_map(|host| machines.id(host)).collect()))
    };
    let control_planes = members(installer.control_plane_groups());
    let is_worker = |id: &Id| !control_planes.as_ref().is_some_and(|list| list.value.contains(id));
    let workers = members(installer.node_groups()).map(|nodes| nodes.map(|ids| ids.iter().copied().filter(is_worker).collect()));
    [control_planes, workers, members(&["etcd"])]
}
