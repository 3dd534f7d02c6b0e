//! The effect of each action on machines and add-ons, by its verb in plan.json.

use std::collections::{BTreeMap, BTreeSet};

use super::Cluster;
use crate::format::{Component, DistributionDocument, Effect, InstallerKind};

/// The sum of the actions on one machine.
#[derive(Default)]
pub(super) struct Applied {
    pub effects: BTreeSet<Effect>,
    pub restarts: BTreeSet<Component>,
    pub is_reinstalled: bool,
    pub is_prepared: bool,
}

/// The sum of all actions.
#[derive(Default)]
pub(super) struct Outcome<'a> {
    pub machines: BTreeMap<&'a str, Applied>,
    pub restarted_addons: BTreeSet<Component>,
    pub recreated_volumes: BTreeMap<String, usize>,
    pub repoints_clients: bool,
    pub converts_datastore: bool,
    /// An installer has run on all control planes and etcd members.
    configures_control_plane: bool,
    /// An installer has run on all machines.
    configures_all: bool,
}

/// Verbs that only check, back up or update API objects, or whose effect is a change of roles. The review has a section for copied volumes.
const WITHOUT_EFFECT: &[&str] = &[
    "workstation.prepare",
    "machine.fence",
    "machine.change-address",
    "machine.take-over-address",
    "installer.prepare",
    "packages.import",
    "inventory.reorder",
    "virtual-ip.prove",
    "etcd.back-up",
    "etcd.add",
    "etcd.remove",
    "etcd.prove",
    "control-plane.back-up",
    "control-plane.install",
    "control-plane.hand-over",
    "control-plane.publish",
    "controllers.start",
    "load-balancer.await",
    "endpoint.publish",
    "endpoint.move",
    "bootstrap.repoint",
    "worker.add",
    "volume.move",
    "volume.delete-copy",
    "hook.run",
];

impl<'a> Outcome<'a> {
    pub(super) fn of(cluster: Cluster<'a>, actions: impl Iterator<Item = &'a str>) -> Self {
        let mut outcome = Self::default();
        for (verb, objects) in actions.filter_map(|action| action.strip_suffix(')')?.split_once('(')) {
            outcome.repoints_clients |= matches!(verb, "workstation.repoint" | "worker.repoint" | "nodes.repoint");
            outcome.apply(cluster, verb, &objects.split(", ").collect::<Vec<_>>());
        }
        outcome.apply_installer(cluster);
        outcome
    }

    /// Returns whether the verb is known. One of a later format has no effect.
    fn apply(&mut self, cluster: Cluster<'a>, verb: &str, objects: &[&'a str]) -> bool {
        let (settings, topology) = (cluster.settings, cluster.topology);
        let is_k3s = matches!(settings.distribution, DistributionDocument::K3s(_));
        let [api_server, kubelet] = if is_k3s { [Component::K3s; 2] } else { [Component::ApiServer, Component::Kubelet] };
        let flannel = has_flannel(&settings.distribution).then_some(Component::Flannel);
        match verb {
            "machine.clean-up" | "cluster.leave" => self.add(objects, Effect::Wiped),
            "machine.reinstall" => objects.iter().for_each(|name| self.machines.entry(name).or_default().is_reinstalled = true),
            "machine.prepare" => objects.iter().for_each(|name| self.machines.entry(name).or_default().is_prepared = true),
            "node.remove" => self.add(objects, Effect::Drained),
            "control-plane.add" => {
                self.add(objects, Effect::Drained);
                let workers = objects.iter().filter(|name| topology.source.workers.iter().any(|worker| worker == *name));
                self.restart(&workers.copied().collect::<Vec<_>>(), &[Some(kubelet)]);
            }
            "control-plane.repoint" => self.restart(objects, &[Some(api_server), flannel]),
            "datastore.convert" => {
                self.converts_datastore = true;
                let agents = topology.source.workers.iter().map(String::as_str);
                self.restart(&objects.iter().copied().chain(agents).collect::<Vec<_>>(), &[Some(kubelet)]);
            }
            // A machine that has not left changes its address in place.
            "machine.change-address" if objects.iter().all(|name| !self.machines.contains_key(name)) => {
                self.repoints_clients = true;
                self.restart(objects, &[Some(api_server), (!is_k3s).then_some(Component::Etcd)]);
                let nodes = topology.source.workers.iter().map(String::as_str).chain(objects.iter().copied());
                self.restart(&nodes.collect::<Vec<_>>(), &[Some(kubelet)]);
                self.restarted_addons.extend((!is_k3s).then_some(Component::KubeProxy));
            }
            "control-plane.demote" | "worker.repoint" => self.restart(objects, &[Some(kubelet)]),
            "nodes.repoint" => {
                let api_moves = topology.source.api != topology.target.api;
                let etcd_changes = BTreeSet::from_iter(&topology.source.etcd) != BTreeSet::from_iter(&topology.target.etcd);
                let [kubelet, proxy] = [kubelet, Component::KubeProxy].map(|component| api_moves.then_some(component));
                self.restart(objects, &[kubelet, proxy, flannel.filter(|_| etcd_changes || !api_moves)]);
            }
            "etcd.rewrite-unit" if settings.etcd.static_pod.is_some() => self.restart(objects, &[Some(Component::Etcd)]),
            "virtual-ip.hand-over" => self.hand_over(cluster, objects, is_k3s),
            "etcd.rewrite-unit"
            | "control-plane.describe"
            | "certificate.issue"
            | "load-balancer.start"
            | "load-balancer.reconfigure"
            | "virtual-ip.start"
            | "virtual-ip.reconfigure" => self.add(objects, Effect::Reconfigured),
            "cluster.join" => self.configures_control_plane |= objects.iter().any(|name| joins_control_plane(cluster, name)),
            "inventory.apply" => self.configures_all = true,
            "service-proxies.repoint" => self.restarted_addons.extend([Component::KubeProxy]),
            "network.repoint" => self.restarted_addons.extend([Component::Calico]),
            "dns.roll" => self.restarted_addons.extend([Component::Dns]),
            "volume.recover" => objects.iter().take(1).for_each(|name| *self.recreated_volumes.entry((*name).into()).or_default() += 1),
            _ => return verb == "workstation.repoint" || WITHOUT_EFFECT.contains(&verb),
        }
        true
    }

    fn add(&mut self, machines: &[&'a str], effect: Effect) {
        machines.iter().for_each(|name| self.machines.entry(name).or_default().effects.extend([effect]));
    }

    fn restart(&mut self, machines: &[&'a str], components: &[Option<Component>]) {
        machines.iter().for_each(|name| self.machines.entry(name).or_default().restarts.extend(components.iter().flatten()));
    }

    /// The service behind the virtual IP is restarted to close its connections, unless it is stopped for good.
    fn hand_over(&mut self, cluster: Cluster<'a>, leaving: &[&'a str], is_k3s: bool) {
        let target = &cluster.topology.target;
        let (service, stays_on) = match &cluster.settings.load_balancer {
            Some(balancer) if balancer.has_own_machines || target.virtual_ip.is_empty() => (Component::LoadBalancer, &target.virtual_ip),
            Some(_) => (Component::LoadBalancer, &target.control_plane),
            None if is_k3s => (Component::K3s, &target.control_plane),
            None => return,
        };
        let staying: Vec<&str> = leaving.iter().copied().filter(|name| stays_on.iter().any(|other| other == name)).collect();
        self.restart(&staying, &[Some(service)]);
    }

    /// kubespray and ocboot also configure the machines that are in the cluster already.
    fn apply_installer(&mut self, cluster: Cluster<'a>) {
        let target = &cluster.topology.target;
        let names = |lists: &[&'a Vec<String>]| lists.iter().copied().flatten().map(String::as_str).collect::<Vec<_>>();
        let has_inventory = cluster.settings.architecture().installer == InstallerKind::Inventory;
        match &cluster.settings.distribution {
            _ if has_inventory && self.configures_all => {
                self.add(&names(&[&target.control_plane, &target.etcd, &target.workers]), Effect::MayRestart);
            }
            _ if has_inventory && self.configures_control_plane => {
                self.add(&names(&[&target.control_plane, &target.etcd]), Effect::MayRestart);
            }
            DistributionDocument::K3s(k3s) if k3s.ocboot.is_some() && self.configures_control_plane => {
                self.add(&names(&[&target.control_plane]), Effect::Reconfigured);
                self.restarted_addons.insert(Component::Calico);
            }
            _ => {}
        }
    }
}

fn has_flannel(distribution: &DistributionDocument) -> bool {
    matches!(distribution, DistributionDocument::Systemd(systemd) if systemd.flannel.is_some())
}

/// Whether the machine joins as a control plane or an etcd member.
fn joins_control_plane(cluster: Cluster<'_>, machine: &str) -> bool {
    let target = &cluster.topology.target;
    let temporary = cluster.topology.temporary.iter().flat_map(|roles| roles.control_plane.iter().chain(&roles.etcd));
    target.control_plane.iter().chain(&target.etcd).chain(temporary).any(|name| name == machine)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::PlanDocument;

    #[test]
    fn every_action_has_a_declared_effect() {
        let spec = crate::source::SourceFile::new("migration.yaml", include_str!("../../../examples/kubeadm-workers/migration.yaml"));
        let plan: PlanDocument = crate::pipeline::compile(&spec, &[]).unwrap().tree.document().unwrap();
        let cluster = Cluster::of(&plan);
        let sources = [
            include_str!("../../ir/action/mod.rs"),
            include_str!("../../ir/action/config.rs"),
            include_str!("../../ir/action/cutover.rs"),
            include_str!("../../ir/action/endpoint.rs"),
            include_str!("../../ir/action/etcd.rs"),
            include_str!("../../ir/action/host.rs"),
            include_str!("../../ir/action/inventory.rs"),
            include_str!("../../ir/action/local_volume.rs"),
            include_str!("../../ir/action/node.rs"),
        ];
        let source = sources.concat();
        let verbs = source.lines().filter_map(|line| line.split_once("=> \"")?.1.strip_suffix("\","));
        assert!(verbs.clone().count() > 40);
        let unknown: Vec<&str> = verbs.filter(|verb| !Outcome::default().apply(cluster, verb, &[])).collect();
        assert!(unknown.is_empty(), "add these verbs to `Outcome::apply`: {unknown:?}");
    }
}
