//! Holds what a new spec says of the cluster against what the simulation knows of it.
//!
//! A plan that is made for the new spec takes it at its word. So each difference either makes the new plan do more than it must, or is mended
//! because the spec says that the cluster is not settled, or is an obstacle: then nothing true can be said, and no spec is printed.

use std::collections::BTreeSet;

use super::Reached;
use crate::model::{JoinAddress, MachineName, Membership, Migration};
use crate::verify::scene::listed;
use crate::verify::state::{Certificate, Contents, State};

/// Something that is so, and that no spec can say.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Obstacle(pub String);

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Comparison {
    pub obstacles: Vec<Obstacle>,
    /// Whether somebody still goes by a list of machines of an earlier moment, or was not proved.
    pub is_unsettled: bool,
    /// Nodes that take no pods, and are not said to.
    pub cordoned: Vec<MachineName>,
}

impl Reached<'_> {
    /// What no spec could say. The machines `given_up` have left, and the new target does not list them.
    pub fn obstacles(&self, given_up: &[&MachineName]) -> Vec<Obstacle> {
        let obstacles = [
            self.between_leaving_and_joining(given_up),
            self.not_started(),
            self.between_endpoints(),
            self.endpoint_is_gone(),
            self.volumes_on_no_node(),
        ];
        obstacles.into_iter().flatten().map(Obstacle).collect()
    }

    /// What differs between the cluster and the source of this migration.
    pub fn compare(&self, described: &Migration) -> Comparison {
        let source = State::source(described);
        let obstacles = [
            self.dns(&source),
            self.endpoint_is_split(described),
            self.certificates(described, &source),
            self.volumes_that_heal(&source),
            self.pods(described, &source),
            self.clients(described),
        ];
        let cordoned = self.state.nodes.closed().filter(|name| !self.migration.is_failed(name)).cloned().collect();
        Comparison {
            obstacles: obstacles.into_iter().flatten().map(Obstacle).collect(),
            is_unsettled: self.goes_by_older_lists(&source) || self.is_unproved(described) || self.clients_wait(described),
            cordoned,
        }
    }

    /// A machine that has left to come back is like a new one only when it is reinstalled or cleaned up, and has its address.
    fn between_leaving_and_joining(&self, given_up: &[&MachineName]) -> Option<String> {
        let (migration, records) = (self.migration, &self.state.records);
        let purpose = |name: &MachineName| match migration.successor(name) {
            Some(successor) => (!records.readdressed.contains(successor))
                .then(|| format!("to give its address to {successor}, which does not have it yet")),
            None if migration.is_reinstalled(name) => {
                (!records.reinstalled.contains_key(name)).then(|| "to be reinstalled, and has not joined again".to_owned())
            }
            None if migration.changes_address(name) => {
                (!records.readdressed.contains(name)).then(|| "to get another address, and does not have it yet".to_owned())
            }
            None => {
                (migration.rejoins(name) && !records.cleaned.contains(name)).then(|| "to join again, and is not cleaned up yet".to_owned())
            }
        };
        let mut away = migration.machines.keys().filter(|name| self.state.role_of(name).is_none() && !given_up.contains(name));
        away.find_map(|name| Some(format!("{name} has left the cluster {}", purpose(name)?)))
    }

    /// A new plan repeats any other change of the endpoint from its first step.
    fn between_endpoints(&self) -> Option<String> {
        let is_half_done = self.migration.moves_virtual_ip() && !self.state.records.certified.is_empty() && !self.endpoint_is_changed();
        is_half_done.then(|| "the change of the endpoint and the certificates is half done".to_owned())
    }

    /// A spec can have the address of a failed machine as its endpoint only while that machine is a control plane.
    fn endpoint_is_gone(&self) -> Option<String> {
        let failed = self.migration.failed_endpoint().filter(|name| self.state.api.get(name).is_none())?;
        let is_used = self.state.is_used(&JoinAddress::FormerEndpoint) || self.state.is_used(&JoinAddress::Machine(failed.clone()));
        is_used.then(|| format!("clients still use the address of {failed}, which has left the cluster"))
    }

    /// The new plan must repoint all clients before a running machine leaves. It does so for a new endpoint, and for one that has failed.
    fn endpoint_is_split(&self, described: &Migration) -> Option<String> {
        let server = self.unfollowed_endpoint()?;
        let repoints_all = described.architecture().endpoint_change.is_some() || described.failed_endpoint().is_some();
        (!repoints_all).then(|| format!("the endpoint has moved to {server}, and not all clients have followed"))
    }

    fn not_started(&self) -> Option<String> {
        let writers = self.state.writers.as_ref()?;
        if let Some(installed) = writers.installed.keys().find(|name| !self.state.serves(name)) {
            return Some(format!("the control plane {installed} is installed and not started"));
        }
        writers.controllers.is_none().then(|| "no controller manager and no scheduler runs".to_owned())
    }

    fn dns(&self, source: &State) -> Option<String> {
        let (now, said) = (self.state.dns.as_ref()?, source.dns.as_ref()?);
        (now.server != said.server).then(|| format!("the DNS of the cluster still uses the API server of {}", now.server))
    }

    fn certificates(&self, described: &Migration, source: &State) -> Option<String> {
        let lacks = |name: &MachineName| self.state.api.get(name).is_some_and(|server| server.certificate == Certificate::WithoutVirtualIp);
        let said = source.api.iter().filter(|(_, server)| server.certificate == Certificate::CoversVirtualIp).map(|(name, _)| name);
        let without: Vec<_> = said.filter(|name| lacks(name) && !described.is_failed(name)).collect();
        (!without.is_empty()).then(|| format!("the certificate of {} does not include the virtual IP yet", listed(without)))
    }

    /// A spec can have a volume on a failed machine without a node, but not on one that runs again.
    fn volumes_on_no_node(&self) -> Option<String> {
        let is_lost = |on: &MachineName| self.migration.is_failed(on) && self.repaired().all(|name| name != on);
        let (application, claim, on) = self.volumes().find(|(_, _, on)| self.state.nodes.get(on).is_none() && !is_lost(on))?;
        Some(format!("the volume {claim} of {application} was on {on}, which has left the cluster, and was not recreated"))
    }

    fn volumes_that_heal(&self, source: &State) -> Option<String> {
        source.storage.iter().find_map(|(name, said)| {
            let now = self.state.storage.get(name)?;
            let (claim, _) = said.there().iter().find(|whole| !now.there().contains(whole))?;
            let is_empty = now.volume(claim).is_some_and(|volume| volume.contents == Contents::Gone);
            let what = if is_empty { "is gone, and was not recreated" } else { "was recreated, and is not known to be complete" };
            Some(format!("the volume {claim} of {name} {what}"))
        })
    }

    fn pods(&self, described: &Migration, source: &State) -> Option<String> {
        let differs = |name: &&MachineName| self.state.nodes.is_for_pods(name, self.migration) != source.nodes.is_for_pods(name, described);
        let name = running_servers(described).find(differs)?;
        Some(format!("some control planes take pods of everybody, and {name} does not"))
    }

    /// Whoever uses the target's address already is told of it again; any other address must be the one that the spec gives.
    fn clients(&self, described: &Migration) -> Option<String> {
        let (said, target) = (&described.source.join_address.value, &described.target.join_address.value);
        let is_known = |address: &&JoinAddress| *address == said || *address == target || **address == JoinAddress::OwnProxy;
        let mut used = self.used_addresses().filter(|_| self.state.moving_endpoint.is_none());
        used.find(|address| !is_known(address)).map(|_| "clients reach the API at more than one address".to_owned())
    }

    /// Whether clients that stay were to get another address, and a plan for the new spec has no reason to give it to them.
    fn clients_wait(&self, described: &Migration) -> bool {
        let differs = described.source.join_address.value != described.target.join_address.value;
        differs
            && self.migration.gives_clients_an_address()
            && !Migration { unsettled: false, ..described.clone() }.gives_clients_an_address()
    }

    fn goes_by_older_lists(&self, source: &State) -> bool {
        let set = |names: &[MachineName]| names.iter().cloned().collect::<BTreeSet<_>>();
        let differ = |one: &[MachineName], other: &[MachineName]| set(one) != set(other);
        let servers =
            source.api.iter().any(|(name, said)| self.state.api.get(name).is_some_and(|now| differ(&now.datastore, &said.datastore)));
        let balancers =
            source.balancers.iter().any(|(name, said)| self.state.balancers.upstreams(name).is_some_and(|now| differ(now, said)));
        let said: Vec<_> = source.network.lists().collect();
        let network = self.state.network.lists().any(|now| said.iter().any(|said| differ(now, said)));
        let dns = self.state.dns.as_ref().zip(source.dns.as_ref()).is_some_and(|(now, said)| differ(&now.datastore, &said.datastore));
        let (published, said) = (&self.state.published, &source.published);
        let published = differ(&published.servers, &said.servers) || differ(&published.datastore, &said.datastore);
        let proxies = self.state.installer.proxies.as_ref().zip(source.installer.proxies.as_ref());
        let proxies = proxies.is_some_and(|(now, said)| differ(now, said));
        let (now, said) = (&self.state.installer, &source.installer);
        let lists_former_machine = now.inventory.machines().any(|name| self.state.role_of(name).is_none());
        let installer = !now.is_applied || now.bootstrap != said.bootstrap || lists_former_machine;
        let awaited = self.state.awaited.as_ref().zip(source.awaited.as_ref()).is_some_and(|(now, said)| differ(now, said));
        servers || balancers || awaited || network || dns || published || proxies || installer
    }

    /// Whether members of etcd have changed without what follows: their units, and the proof that they hold the same data.
    fn is_unproved(&self, described: &Migration) -> bool {
        let records = &self.state.records;
        let travel = self.migration.architecture().membership();
        let is_told = |name: &MachineName| match travel {
            Membership::Separate => records.units_rewritten.contains(name),
            Membership::Stacked => self.finds_others(name),
            Membership::Inventory => true,
        };
        let all_are_told = described.source.etcd.iter().all(|role| is_told(&role.value));
        records.membership_changed && !(records.etcd_proved && all_are_told)
    }

    /// Whether a server that starts finds somebody who is there: one that joined, or was told, since others came.
    fn finds_others(&self, server: &MachineName) -> bool {
        let installs_all = self.migration.architecture().servers_find_each_other();
        let is_alone = self.migration.target.control_plane.len() == 1;
        installs_all || is_alone || !self.migration.loses_an_api_address() || self.state.records.servers_described.contains(server)
    }
}

/// Whoever has failed since leaves, whatever was still to be done there.
fn running_servers(described: &Migration) -> impl Iterator<Item = &MachineName> {
    described.source.control_plane.iter().map(|role| &role.value).filter(|name| !described.is_failed(name))
}
