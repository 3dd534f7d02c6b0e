//! The calls of kubespray's playbooks with which a step adds machines, removes them, or applies the inventory.

use std::collections::BTreeSet;

use super::arguments::{Arguments, limited, matching};
use super::playbook::{CLUSTER, Effect, Hosts, Playbook, REMOVE_NODE, SCALE, UPGRADE_CLUSTER, wants_odd_members};
use crate::diag::{Code, Diagnostic};
use crate::distribution::playbooks::installation::{EtcdDeployment, Installation};
use crate::ir::{Action, Inventory, InventoryAction, MachineRole, NodeAction, Phase, Step};
use crate::lower::moment::bracketed;
use crate::model::{MachineName, Migration, Topology};

/// Control planes and members of etcd; machines join both with one run.
const CORE: &str = "--limit=etcd,kube_control_plane";

/// The same without a drain. `upgrade-cluster.yml` drains with `--force`, which deletes pods without a controller, and stops at an exhausted
/// disruption budget. The Kubernetes release stays, and `cluster.yml` has just made the same changes without a drain.
/// As JSON, because kubespray takes any text for true (`roles/upgrade/pre-upgrade`, v2.16.0 to v2.31.0).
const CORE_UNDRAINED: &str = "--limit=etcd,kube_control_plane -e '{\"drain_nodes\": false}'";

/// Ansible changes so many hosts at a time (`DEFAULT_FORKS` in lib/ansible/config/base.yml), and the `ansible.cfg` of kubespray keeps that.
const DEFAULT_FORKS: usize = 5;

/// A playbook, and its arguments as a shell reads them.
pub type Call = (&'static str, String);

/// The part of an operation that is the same for all runners.
pub struct Calls<'a> {
    installation: &'a Installation,
    /// The inventory on which the playbooks run.
    pub inventory: Inventory,
    main: Call,
    /// Whether `upgrade-cluster.yml` must follow, to give the API servers the etcd members.
    updates_endpoints: bool,
}

impl<'a> Calls<'a> {
    /// `None` for a step without playbooks.
    pub fn of(migration: &Migration, installation: &'a Installation, step: &Step) -> Option<Self> {
        let machines = step.operated_machines();
        if machines.is_empty() && step.action != Action::Inventory(InventoryAction::Apply) {
            return None;
        }
        let (mut inventory, hosts) = (step.standing.inventory.clone(), host_pattern(&machines));
        let skipped = (!installation.skip_tags.is_empty()).then(|| format!("--skip-tags={}", installation.skip_tags.join(",")));
        let (playbook, arguments, skipped, changes_members) = if let Action::Node(NodeAction::Join { machine, roles, .. }) = &step.action {
            machines.iter().for_each(|machine| inventory.list(machine, roles));
            let is_listed = migration.source.is_etcd_member(machine) && !migration.changes_address(machine);
            let is_new_member = roles.contains(&MachineRole::EtcdMember) && !is_listed;
            let (playbook, limit) =
                if roles == &[MachineRole::Worker] { (SCALE, format!("--limit={hosts}")) } else { (CLUSTER, CORE.into()) };
            (playbook, limit, skipped, is_new_member)
        } else if let Action::Node(NodeAction::Leave { machine, .. }) = &step.action {
            (REMOVE_NODE, removal(migration, &inventory, machine, &hosts), None, false)
        } else {
            (CLUSTER, String::new(), skipped, settles_members(migration, step))
        };
        // `cluster.yml` does not rewrite `--etcd-servers` of API servers that run. With stacked etcd, each uses only its own member.
        let updates_endpoints = changes_members && installation.etcd_deployment == EtcdDeployment::Host;
        let mut calls = Self { installation, inventory, main: (playbook, String::new()), updates_endpoints };
        let forks = (machines.len() > DEFAULT_FORKS).then(|| format!("--forks={}", machines.len()));
        calls.main.1 = words([Some(calls.arguments(playbook, &arguments)), skipped, forks]);
        Some(calls)
    }

    pub fn main(&self) -> Call {
        self.main.clone()
    }

    pub fn upgrade(&self) -> Option<Call> {
        self.updates_endpoints.then(|| (UPGRADE_CLUSTER, self.arguments(UPGRADE_CLUSTER, CORE_UNDRAINED)))
    }

    /// The machines that `upgrade-cluster.yml` cordons, one at a time, if they are nodes.
    pub fn cordons(&self) -> BTreeSet<&MachineName> {
        self.inventory.control_plane.iter().chain(&self.inventory.etcd).filter(|_| self.updates_endpoints).collect()
    }

    /// Adds `ignore_assert_errors` where the playbook would stop at an even number of members, which a cluster has while it grows.
    pub fn arguments(&self, playbook: &str, arguments: &str) -> String {
        let stops = self.inventory.etcd.len().is_multiple_of(2) && wants_odd_members(playbook, self.installation.counts_members);
        words([Some(arguments.to_owned()), stops.then(|| "-e ignore_assert_errors=yes".to_owned())])
    }
}

/// Whether the step applies the last inventory, and that has other members than the source: nothing else takes those that have left out of
/// the API servers and `kubeadm-config`. The members of an unsettled cluster may have changed in an earlier plan.
fn settles_members(migration: &Migration, step: &Step) -> bool {
    let members = |topology: &Topology| topology.etcd.iter().map(|role| role.value.clone()).collect::<BTreeSet<_>>();
    step.phase == Phase::SettleControlPlane && (migration.unsettled || members(&migration.source) != members(&migration.target))
}

/// The value of `--limit`, or of the variable `node` (kubespray, docs/getting_started/getting-started.md).
pub fn host_pattern(machines: &[&MachineName]) -> String {
    machines.iter().map(|name| name.as_str()).collect::<Vec<_>>().join(",")
}

/// `name` is the first of the `hosts`. A failed machine is removed alone.
fn removal(migration: &Migration, inventory: &Inventory, name: &MachineName, hosts: &str) -> String {
    if !migration.is_failed(name) {
        // The reset would end by restarting the network, which fails on Enterprise Linux 7 after everything is wiped. As JSON: before
        // v2.24.0 kubespray takes any text for true (`roles/reset`).
        return format!("-e node={hosts} -e '{{\"reset_restart_network\": false}}'");
    }
    // No pod of a dead node ends, so the drain always waits for its limit, by default six minutes (`roles/remove_node/pre_remove`).
    // From ansible-core 2.19 on, a condition refuses the text `true`, so the Boolean is JSON.
    let arguments = format!("-e node={name} -e reset_nodes=false -e '{{\"allow_ungraceful_removal\": true}}' -e drain_timeout=20s");
    // kubespray derives the peer URL from facts that it gathers only for a reset (issue 12986, since v2.29.1).
    let member = migration.machines.get(name).filter(|_| inventory.etcd.contains(name));
    let peer =
        member.map(|machine| format!("-e etcd_peer_url=https://{}:{}", bracketed(machine.address), migration.cluster.etcd.peer_port));
    words([Some(arguments), peer])
}

/// Joins the parts that are not empty.
pub fn words<const COUNT: usize>(parts: [Option<String>; COUNT]) -> String {
    parts.into_iter().flatten().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
}

/// The machines that a call changes, and those that it only reads.
pub struct Reach {
    pub changes: Vec<MachineName>,
    pub asks: Vec<MachineName>,
}

/// An unknown playbook changes all machines.
pub fn reach(installation: &Installation, inventory: &Inventory, known: Option<Playbook>, arguments: &str) -> Reach {
    let arguments = Arguments::read(arguments);
    let (hosts, effect) = known.map_or((Hosts::All, Effect::Changes), |known| (known.hosts, known.effect));
    let within = limited(arguments.limit.as_deref(), installation, inventory);
    let meant: Vec<&MachineName> = match hosts {
        Hosts::All => within,
        Hosts::FirstControlPlane => inventory.control_plane.first().into_iter().filter(|first| within.contains(first)).collect(),
        Hosts::Named => {
            arguments.node().unwrap_or_default().iter().filter_map(|name| matching(name, installation, inventory)).flatten().collect()
        }
    };
    // `remove-node.yml` gathers the facts of all machines, unless there is nothing to reset.
    let gathers = known.is_some_and(|known| known.name == REMOVE_NODE) && arguments.variable("reset_nodes") != Some("false");
    let others = inventory.machines().filter(|name| gathers && !meant.contains(name)).cloned().collect();
    let meant = meant.into_iter().cloned().collect();
    match effect {
        Effect::Asks => Reach { changes: Vec::new(), asks: meant },
        Effect::Changes => Reach { changes: meant, asks: others },
    }
}

/// One warning for all operations that run with `ignore_assert_errors`, each given with its number of etcd members.
pub fn without_checks(operations: &[(&Step, usize)]) -> Option<Diagnostic> {
    let (step, members) = operations.first()?;
    let text = match operations.len() {
        1 => format!("expected an odd number of etcd members in the inventory, found {members}"),
        count => format!("expected an odd number of etcd members in the inventory, found {members} here, the first of {count} operations"),
    };
    let finding = Diagnostic::at(Code::L103, &step.because, text).at_step(step.id.as_str()).why(CHECKS_THAT_ARE_OFF);
    Some(finding.help("compare the new machines with the existing ones by hand: release, memory, kernel"))
}

const CHECKS_THAT_ARE_OFF: &str = "kubespray stops at an even number of members, which some steps of this plan have: `ignore_assert_errors` \
    lets it continue. This also disables its other checks: of the operating system, the memory, the kernel, the network plugin, the pod \
    address range, and whether a machine has the address from the inventory.";
