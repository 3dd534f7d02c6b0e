//! The cluster as the verifier sees it at one moment.
//!
//! Responsible for: the facts that invariants ask about, starting from the source. Holds counts where a list would make a step
//! cost more in a larger cluster. Does not know what changes them: that is `effects`.

mod api;
mod balancers;
mod copies;
mod dns;
mod etcd;
mod installer;
mod network;
mod nodes;
mod published;
mod records;
mod storage;
mod virtual_ip;
mod writers;

pub use api::{ApiServer, ApiServers, Certificate, Serving};
pub use balancers::Balancers;
pub use dns::Dns;
pub use etcd::{Etcd, Member};
pub use installer::Installer;
pub use network::Network;
pub use nodes::{NodeRole, Nodes};
pub use published::Published;
pub use records::Records;
pub use storage::{Contents, Storage, StoredApplication, Volume};
pub use virtual_ip::{Candidate, Configuration, VirtualIpState, skew_milliseconds};
pub use writers::Writers;

use crate::model::{EndpointProvider, JoinAddress, MachineName, Migration};

#[derive(Debug, Clone)]
pub struct State {
    pub etcd: Etcd,
    pub api: ApiServers,
    pub virtual_ip: VirtualIpState,
    pub nodes: Nodes,
    pub installer: Installer,
    pub balancers: Balancers,
    /// Whom a load balancer that others manage leads to; `None` where the plan does not follow one, or it does not answer yet.
    pub awaited: Option<Vec<MachineName>>,
    pub network: Network,
    /// `None` where the cluster's DNS keeps nothing in etcd.
    pub dns: Option<Dns>,
    /// `None` where several API servers write side by side.
    pub writers: Option<Writers>,
    /// Where the service proxies of all nodes reach the API; `None` where they have no address of their own.
    pub service_proxies: Option<JoinAddress>,
    /// What the cluster says of itself: API servers, and members of etcd. Empty where it says nothing.
    pub published: Published,
    /// Where the operator's own commands reach the API.
    pub workstation: JoinAddress,
    /// The machine whose own address is the endpoint of all nodes: without it, no API server is reached.
    endpoint_machine: Option<MachineName>,
    /// The control plane at which machines join, where the endpoint moves and the cluster's configuration has one.
    pub moving_endpoint: Option<MachineName>,
    /// The endpoint of the target, if it is new. Its machine matters only once a client uses it.
    new_endpoint: Option<JoinAddress>,
    /// The same for those who still use the endpoint of before.
    former_endpoint_machine: Option<MachineName>,
    pub storage: Storage,
    pub records: Records,
}

impl State {
    /// The source at rest.
    pub fn source(migration: &Migration) -> Self {
        let (source, architecture) = (&migration.source, migration.architecture());
        let former = architecture.former_endpoint();
        let at_endpoint = migration.machines.values().find(|machine| architecture.is_endpoint(machine));
        Self {
            etcd: Etcd::of(migration),
            api: ApiServers::of(migration),
            virtual_ip: VirtualIpState::of(migration),
            nodes: Nodes::of(migration),
            installer: Installer::of(migration),
            balancers: Balancers::of(migration),
            awaited: (architecture.load_balancer_is_awaited() && former.is_none())
                .then(|| source.control_plane.iter().map(|role| role.value.clone()).collect()),
            former_endpoint_machine: former
                .and_then(|at| migration.machines.values().find(|machine| at.is_at(machine)))
                .map(|machine| machine.name.clone()),
            network: Network::of(migration),
            dns: Dns::of(migration),
            writers: Writers::of(migration),
            service_proxies: (architecture.publishes_control_plane() || former.is_some() || architecture.endpoint_moves())
                .then(|| source.join_address.value.clone()),
            published: Published::of(migration),
            workstation: source.join_address.value.clone(),
            endpoint_machine: at_endpoint.map(|machine| machine.name.clone()),
            moving_endpoint: migration
                .moving_endpoint()
                .filter(|_| architecture.endpoint == EndpointProvider::Moving { is_configured: true })
                .cloned(),
            new_endpoint: former.map(|_| migration.target.join_address.value.clone()),
            storage: Storage::of(migration),
            records: Records { membership_changed: migration.unsettled, ..Records::default() },
        }
    }

    /// An API server answers only with an etcd member behind it that runs.
    pub fn serves(&self, machine: &MachineName) -> bool {
        self.api.get(machine).is_some_and(|server| server.serving == Serving::Up)
    }

    /// Whether a client that comes to this machine at the published port gets an answer: from its load balancer, where there are any.
    pub fn answers(&self, machine: &MachineName, migration: &Migration) -> bool {
        if migration.cluster.balancer.is_none() {
            return self.serves(machine);
        }
        self.balancers.upstreams(machine).is_some_and(|upstreams| upstreams.iter().any(|upstream| self.serves(upstream)))
    }

    /// The API servers that serve and that clients know of.
    pub fn reachable(&self) -> impl Iterator<Item = &MachineName> {
        self.api.serving().filter(|name| self.installer.proxies.as_ref().or(self.awaited.as_ref()).is_none_or(|known| known.contains(name)))
    }

    /// The machines at whose own addresses clients reach the API.
    pub fn endpoint_machines(&self) -> impl Iterator<Item = &MachineName> {
        let former = self.former_endpoint_machine.iter().filter(|_| self.is_used(&JoinAddress::FormerEndpoint));
        former
            .chain(&self.moving_endpoint)
            .chain(self.endpoint_machine.iter().filter(|_| self.new_endpoint.as_ref().is_none_or(|endpoint| self.is_used(endpoint))))
    }

    /// Whether kubelets or service proxies connect to the API server of this machine and to no other. With a token, the address only
    /// serves to join: the node's own load balancer then has all servers. With an inventory, nodes use a local proxy or a load balancer.
    pub fn is_only_api_address(&self, machine: &MachineName, migration: &Migration) -> bool {
        let is_its_address = |address: &JoinAddress| matches!(address, JoinAddress::Machine(name) if name == machine);
        migration.architecture().control_planes_use_endpoint() && self.nodes.addresses().chain(&self.service_proxies).any(is_its_address)
    }

    /// Whether the machine plays any role at this moment.
    pub fn role_of(&self, machine: &MachineName) -> Option<&'static str> {
        if self.etcd.member(machine).is_some() {
            Some("an etcd member")
        } else if self.virtual_ip.candidates.contains_key(machine) {
            Some("a candidate for the virtual IP")
        } else if self.api.get(machine).is_some_and(|server| server.serving != Serving::Stopped) {
            Some("a control plane")
        } else if self.nodes.get(machine).is_some() {
            Some("a worker")
        } else {
            None
        }
    }

    /// Whether a worker or the workstation is given this address.
    pub fn is_used(&self, address: &JoinAddress) -> bool {
        self.workstation == *address || self.service_proxies.as_ref() == Some(address) || self.nodes.addresses().any(|used| used == address)
    }

    /// The candidates of each address of the virtual IP that clients depend on: two lists while they change to another network.
    pub fn virtual_ips(&self, migration: &Migration) -> impl Iterator<Item = Vec<&MachineName>> {
        let is_needed = if migration.moves_virtual_ip() {
            [self.records.endpoint_published || self.is_used(&JoinAddress::VirtualIp), self.is_used(&JoinAddress::FormerEndpoint)]
        } else {
            [self.virtual_ip_is_published(migration), false]
        };
        let needed = [false, true].into_iter().zip(is_needed).filter(|(_, is_needed)| *is_needed);
        needed.map(|(is_former, _)| self.virtual_ip.group(is_former).collect())
    }

    /// The virtual IP counts from the first candidate on. When the target drops it, it counts until the last candidate has
    /// stopped and the last client has left.
    pub fn virtual_ip_is_published(&self, migration: &Migration) -> bool {
        self.virtual_ip.exists
            && (!migration.target.virtual_ip.is_empty() || !self.virtual_ip.candidates.is_empty() || self.is_used(&JoinAddress::VirtualIp))
    }
}
