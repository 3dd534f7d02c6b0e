//! kubespray's playbooks and those of a plan: which machines they change, and what they check first.

use crate::distribution::playbooks::installation::CountsMembers;

pub const CLUSTER: &str = "cluster.yml";
pub const FACTS: &str = "facts.yml";
pub const REMOVE_NODE: &str = "remove-node.yml";
pub const SCALE: &str = "scale.yml";
pub const UPGRADE_CLUSTER: &str = "upgrade-cluster.yml";

/// Playbooks of a plan's own.
pub const CLEAN: &str = "clean-kube-apiserver.yml";
pub const GATHER_FACTS: &str = "gather-facts.yml";
pub const GATHER_SERVICES: &str = "gather-services.yml";

#[derive(Debug, Clone, Copy)]
pub struct Playbook {
    pub name: &'static str,
    pub hosts: Hosts,
    pub effect: Effect,
    pub scope: Scope,
}

/// The `hosts` of a playbook before any `--limit`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hosts {
    /// Every machine of the inventory.
    All,
    FirstControlPlane,
    /// The machine that the variable `node` names; the others are asked about it.
    Named,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    Asks,
    Changes,
}

/// What a call must say about machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// Nothing: it is meant for all.
    Free,
    /// `--limit`: it is meant for one machine, and is given values that are wrong for others.
    Limited,
    /// The variable `node`: without it all nodes are meant.
    Node,
}

pub const fn playbook(name: &'static str, hosts: Hosts, effect: Effect, scope: Scope) -> Playbook {
    Playbook { name, hosts, effect, scope }
}

const OF_KUBESPRAY: &[Playbook] = &[
    playbook(CLUSTER, Hosts::All, Effect::Changes, Scope::Free),
    playbook(FACTS, Hosts::All, Effect::Asks, Scope::Free),
    playbook(REMOVE_NODE, Hosts::Named, Effect::Changes, Scope::Node),
    playbook(SCALE, Hosts::All, Effect::Changes, Scope::Limited),
    playbook(UPGRADE_CLUSTER, Hosts::All, Effect::Changes, Scope::Free),
];

pub const OWN: &[Playbook] = &[
    playbook(CLEAN, Hosts::Named, Effect::Changes, Scope::Node),
    playbook(GATHER_FACTS, Hosts::All, Effect::Asks, Scope::Free),
    playbook(GATHER_SERVICES, Hosts::Named, Effect::Asks, Scope::Node),
];

pub fn of_kubespray(name: &str) -> Option<Playbook> {
    OF_KUBESPRAY.iter().find(|playbook| playbook.name == name).copied()
}

/// A playbook that a plan brings.
pub fn own(name: &str) -> Option<Playbook> {
    OWN.iter().find(|playbook| playbook.name == name).copied()
}

/// Whether a playbook stops at an even number of etcd members in the inventory, unless it is told to ignore its checks.
pub fn wants_odd_members(name: &str, counts: CountsMembers) -> bool {
    match name {
        CLUSTER | UPGRADE_CLUSTER => true,
        SCALE | REMOVE_NODE => counts >= CountsMembers::AddingAndRemoving,
        FACTS | GATHER_FACTS => counts >= CountsMembers::GatheringFacts,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn later_releases_count_members_more_often() {
        let [old, new, newer] = [CountsMembers::Configuring, CountsMembers::AddingAndRemoving, CountsMembers::GatheringFacts];
        assert!(wants_odd_members(CLUSTER, old) && !wants_odd_members(REMOVE_NODE, old));
        assert!(wants_odd_members(REMOVE_NODE, new) && !wants_odd_members(FACTS, new));
        assert!(wants_odd_members(GATHER_FACTS, newer) && !wants_odd_members(CLEAN, newer));
    }
}
