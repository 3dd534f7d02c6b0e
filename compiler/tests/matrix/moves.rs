//! The moves of the matrix, as edits of a spec.

use serde_json::{Value, json};

use super::clusters::{Cluster, Endpoint, address, declare};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    ControlPlane,
    Worker,
    /// Of an external etcd.
    Member,
}

/// What happens to one machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Replaced,
    Reinstalled,
    Readdressed,
    /// A successor takes over its address.
    Renamed,
    FailedAndReplaced,
    FailedAndReinstalled,
    /// Only its node has failed. Not with an installer, nor for a member of an external etcd.
    DroppedOut,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Move {
    Machine(Role, Fate),
    AddTwoControlPlanes,
    RemoveTwoControlPlanes,
    /// Of a control plane and a worker.
    ExchangeRoles,
    NewEndpoint(Endpoint),
}

/// A new endpoint is last, so that its candidates are the control planes of the target.
pub fn all() -> Vec<Move> {
    use Fate::{DroppedOut, FailedAndReinstalled, FailedAndReplaced, Readdressed, Reinstalled, Renamed, Replaced};
    let fates = [Replaced, Reinstalled, Readdressed, Renamed, FailedAndReplaced, FailedAndReinstalled, DroppedOut];
    let machines =
        [Role::ControlPlane, Role::Worker, Role::Member].into_iter().flat_map(|role| fates.map(|fate| Move::Machine(role, fate)));
    let endpoints = [Endpoint::Keepalived, Endpoint::Haproxy, Endpoint::LoadBalancer].map(Move::NewEndpoint);
    machines.chain([Move::AddTwoControlPlanes, Move::RemoveTwoControlPlanes, Move::ExchangeRoles]).chain(endpoints).collect()
}

/// A spec, and the machines that moves have changed.
pub struct Editor {
    cluster: Cluster,
    pub spec: Value,
    changed: Vec<String>,
}

impl Role {
    fn key(self) -> &'static str {
        match self {
            Self::ControlPlane => "controlPlane",
            Self::Worker => "workers",
            Self::Member => "etcd",
        }
    }
}

impl Editor {
    pub fn new(cluster: Cluster) -> Self {
        Self { cluster, spec: cluster.spec(), changed: Vec::new() }
    }

    /// `None` if the cluster has no machine for the move, or would have lost its API or its quorum already.
    pub fn apply(&mut self, change: Move) -> Option<()> {
        match change {
            Move::Machine(role, fate) => self.change_machine(role, fate)?,
            Move::AddTwoControlPlanes => {
                for name in ["c7", "c8"] {
                    declare(&mut self.spec, name);
                    self.lists_with("controlPlane", |list| list.push(json!(name)));
                }
            }
            Move::RemoveTwoControlPlanes => {
                let leaving = [self.take(Role::ControlPlane)?, self.take(Role::ControlPlane)?];
                self.lists_with("controlPlane", |list| list.retain(|name| !leaving.iter().any(|other| name == other)));
            }
            Move::ExchangeRoles => {
                let (server, worker) = (self.take(Role::ControlPlane)?, self.take(Role::Worker)?);
                self.replace(Role::ControlPlane, &server, &worker);
                self.replace(Role::Worker, &worker, &server);
            }
            Move::NewEndpoint(endpoint) => self.new_endpoint(endpoint)?,
        }
        Some(())
    }

    /// The first machine of the source with this role that no move has changed.
    fn take(&mut self, role: Role) -> Option<String> {
        let machines =
            self.spec["source"][role.key()].as_array().filter(|_| role != Role::Member || self.cluster.kind.has_external_etcd())?;
        let name = machines.iter().map(|name| name.as_str().unwrap().to_owned()).find(|name| !self.changed.contains(name))?;
        self.changed.push(name.clone());
        Some(name)
    }

    fn change_machine(&mut self, role: Role, fate: Fate) -> Option<()> {
        let name = self.take(role)?;
        if matches!(fate, Fate::FailedAndReplaced | Fate::FailedAndReinstalled | Fate::DroppedOut) {
            self.spec["machines"][&name]["state"] = json!("failed");
            let all = self.spec["source"][role.key()].as_array()?;
            let failed = all.iter().filter(|name| self.spec["machines"][name.as_str().unwrap()]["state"] == "failed").count();
            (role == Role::Worker || failed * 2 < all.len()).then_some(())?;
        }
        let new = format!("{}{}", &name[..1], name[1..].parse::<u8>().unwrap() + 3);
        match fate {
            Fate::Reinstalled | Fate::FailedAndReinstalled => {
                self.spec["machines"][&name]["os"] = json!({"source": "debian-12", "target": "debian-13"});
            }
            Fate::DroppedOut => {
                let is_member = self.spec["source"]["etcd"].as_array().is_some_and(|members| members.contains(&json!(name)));
                (role != Role::Member && !(is_member && self.cluster.kind.has_installer())).then_some(())?;
                self.spec["machines"][&name] = json!({"address": address(&name), "state": "failed", "leftovers": "remove"});
            }
            Fate::Readdressed => {
                self.spec["machines"][&name]["address"] =
                    json!({"source": address(&name), "target": address(&name).replace(".2.", ".2.1")});
            }
            Fate::Replaced | Fate::FailedAndReplaced | Fate::Renamed => {
                declare(&mut self.spec, &new);
                self.replace(role, &name, &new);
            }
        }
        if fate == Fate::Renamed {
            self.spec["machines"][&new]["address"] = json!(address(&name));
        }
        Some(())
    }

    fn replace(&mut self, role: Role, old: &str, new: &str) {
        self.lists_with(role.key(), |list| list.iter_mut().filter(|name| *name == old).for_each(|name| *name = json!(new)));
    }

    /// Edits a list of the target, and the lists that have the same machines: stacked members, and candidates for the virtual IP.
    fn lists_with(&mut self, key: &str, edit: impl Fn(&mut Vec<Value>)) {
        let before = self.spec["target"][key].clone();
        for list in self.spec["target"].as_object_mut().unwrap().values_mut().filter(|list| **list == before) {
            edit(list.as_array_mut().unwrap());
        }
    }

    /// Installers configure no keepalived.
    pub fn new_endpoint(&mut self, endpoint: Endpoint) -> Option<()> {
        let is_first = !self.changed.iter().any(|name| name == "endpoint") && self.cluster.endpoint == Endpoint::Direct;
        // The spec of an installer cannot describe keepalived or HAProxy.
        (is_first && (endpoint == Endpoint::LoadBalancer || !self.cluster.kind.has_installer())).then_some(())?;
        self.changed.push("endpoint".to_owned());
        let address = self.cluster.add_endpoint(&mut self.spec, "target", endpoint);
        if self.cluster.kind.section() == "kubeadm" {
            self.spec["cluster"]["distribution"]["kubeadm"]["target"] = json!({"controlPlaneEndpoint": address});
        } else if self.cluster.kind.has_installer() {
            self.spec["cluster"]["distribution"][self.cluster.kind.section()]["loadBalancer"]["replaces"] = json!("proxies");
        } else {
            self.spec["source"]["joinAddress"] = json!("c1");
            self.spec["target"]["joinAddress"] = json!(if endpoint == Endpoint::LoadBalancer { "loadBalancer" } else { "virtualIp" });
        }
        Some(())
    }

    /// The spare control plane that M126 asks for.
    pub fn add_spare(&mut self) {
        declare(&mut self.spec, "s1");
        self.spec["temporary"]["controlPlane"] = json!(["s1"]);
        if self.cluster.kind.has_installer() {
            self.spec["temporary"]["etcd"] = json!(["s1"]);
        }
    }
}
