//! Who has which role before the plan and after each of its steps, by the ledger's rows and by what the steps are called.

use std::collections::{BTreeMap, BTreeSet};

use replank::format::{DistributionDocument, FrameDocument, PlanDocument};

use super::needs::Role;

/// The roles of each machine that has one.
pub type Roles<'a> = BTreeMap<&'a str, BTreeSet<Role>>;

/// One more than there are steps.
pub fn of(plan: &PlanDocument) -> Vec<Roles<'_>> {
    let frames = std::iter::once(&plan.before).chain(plan.steps.iter().map(|step| &step.after));
    frames.zip(nodes(plan)).zip(controllers(plan)).map(|((frame, nodes), controllers)| roles(frame, &nodes, controllers)).collect()
}

fn roles<'a>(frame: &'a FrameDocument, nodes: &BTreeSet<&'a str>, controllers: Option<&'a str>) -> Roles<'a> {
    let candidates = frame.virtual_ip.iter().flat_map(|address| &address.candidates).map(|candidate| &candidate.machine);
    let all = [
        (Role::Member, frame.etcd.voters.iter().chain(&frame.etcd.learners).map(String::as_str).collect::<Vec<_>>()),
        (Role::Server, frame.api_servers.iter().map(String::as_str).collect()),
        (Role::Controller, controllers.into_iter().collect()),
        (Role::Node, nodes.iter().copied().collect()),
        (Role::Candidate, candidates.map(String::as_str).collect()),
    ];
    let mut roles = Roles::new();
    for (role, machines) in all {
        for machine in machines {
            roles.entry(machine).or_default().insert(role);
        }
    }
    roles
}

/// A step's verb, and what it acts on: `worker.add(w)`.
fn action(action: &str) -> (&str, &str) {
    action.trim_end_matches(')').split_once('(').unwrap_or((action, ""))
}

/// Who runs a kubelet that joins by itself. With kubeadm and kubespray control planes do as well.
fn nodes(plan: &PlanDocument) -> Vec<BTreeSet<&str>> {
    let servers_too = matches!(plan.cluster.distribution, DistributionDocument::Kubeadm(_) | DistributionDocument::Kubean(_));
    let of_end = |workers: &'_ [String], servers: &'_ [String]| -> BTreeSet<String> {
        workers.iter().chain(servers.iter().filter(|_| servers_too)).cloned().collect()
    };
    let (source, target) = (&plan.topology.source, &plan.topology.target);
    let mut joining = of_end(&target.workers, &target.control_plane);
    joining.extend(plan.topology.temporary.iter().flat_map(|end| of_end(&end.workers, &end.control_plane)));
    let first = of_end(&source.workers, &source.control_plane);
    let mut now: BTreeSet<&str> = plan.machines.keys().filter(|name| first.contains(*name)).map(String::as_str).collect();
    let mut all = vec![now.clone()];
    for step in &plan.steps {
        match action(&step.action) {
            ("worker.add" | "control-plane.add" | "cluster.join", machine) if joining.contains(machine) => drop(now.insert(machine)),
            ("node.remove" | "cluster.leave", machine) => drop(now.remove(machine)),
            _ => {}
        }
        all.push(now.clone());
    }
    all
}

/// Beside binaries under systemd controllers run at today's control plane until it hands over, and at the new one from when they are started there.
fn controllers(plan: &PlanDocument) -> Vec<Option<&str>> {
    let mut now = plan.topology.source.control_plane.first().map(String::as_str);
    let mut all = vec![now];
    for step in &plan.steps {
        now = match action(&step.action) {
            ("control-plane.hand-over", _) => None,
            ("controllers.start", machine) => Some(machine),
            _ => now,
        };
        all.push(now);
    }
    all
}
