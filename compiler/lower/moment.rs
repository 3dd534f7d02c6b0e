//! The moment at which a step happens, as values for its words: who can be asked, at which addresses.
//!
//! Everything here is derived from the step's standing, which the verifier has confirmed. Does not know what the step does.

use std::net::{IpAddr, Ipv4Addr};

use serde_json::{Map, Value, json};

use super::moves::Moved;
use super::shared;
use crate::ir::{Row, Step};
use crate::model::{EtcdApi, Host, JoinAddress, Machine, MachineName, Migration, Port};

pub struct Moment<'a> {
    pub migration: &'a Migration,
    pub step: &'a Step,
    /// The cluster right before the step.
    pub row_before: &'a Row,
    pub row: &'a Row,
    /// The steps before this one.
    pub before: &'a [Step],
    /// The steps after this one.
    pub later: &'a [Step],
    /// The control plane at which a moving endpoint is after this step.
    pub endpoint: Option<&'a MachineName>,
    /// Whether clients still use the old address of a virtual IP that moves to another network.
    pub uses_former_virtual_ip: bool,
    pub moved: Moved,
}

impl Moment<'_> {
    /// What all words may use, beside the surroundings: the step, the cluster, the machine that is acted upon.
    pub fn context(&self) -> Map<String, Value> {
        let mut context = Map::new();
        context.insert("step".into(), json!(self.step.id.as_str()));
        context.insert("migration".into(), json!(self.migration.name.as_str()));
        context.insert("cluster".into(), json!(self.migration.cluster.name.as_str()));
        context.insert("wave".into(), shared::wave::values(self));
        // The further time for a list of all pods: a minute for each hundred machines.
        context.insert("list_seconds".into(), json!(self.migration.machines.len() / 100 * 60));
        if let Some(machine) = self.step.action.machine() {
            context.insert("here".into(), self.machine(machine));
            context.insert("certificates".into(), self.certificates(machine.as_str()));
        }
        context
    }

    /// What all words may use of the others: who is asked, at which addresses.
    pub fn surroundings(&self) -> Map<String, Value> {
        [("api".to_owned(), self.api()), ("etcd".to_owned(), self.etcd())].into_iter().collect()
    }

    /// Whether two steps have the same surroundings: the same machines serve, and neither acts upon one of them.
    pub fn shares_surroundings(&self, other: &Moment<'_>) -> bool {
        let acts_upon_one = |moment: &Moment<'_>| {
            let standing = &moment.step.standing;
            moment.step.action.machine().is_some_and(|machine| standing.api.contains(machine) || standing.etcd.contains(machine))
        };
        let (own, others) = (&self.step.standing, &other.step.standing);
        let has_same_endpoint = self.endpoint == other.endpoint && self.uses_former_virtual_ip == other.uses_former_virtual_ip;
        has_same_endpoint && own.api == others.api && own.etcd == others.etcd && !acts_upon_one(self) && !acts_upon_one(other)
    }

    /// The machine with the address that it has in this step.
    pub fn located(&self, name: &MachineName) -> Option<&Machine> {
        self.moved.get(name.as_str()).or_else(|| self.migration.machines.get(name))
    }

    /// A machine's names and addresses, and how the workstation reaches it.
    pub fn machine(&self, name: &MachineName) -> Value {
        self.located(name).map_or(Value::Null, machine_value)
    }

    /// The files with which a machine serves etcd and reaches it; null for plain HTTP.
    fn certificates(&self, machine: &str) -> Value {
        let files = self.migration.cluster.etcd.tls.files_of(machine);
        files.map_or(Value::Null, |files| {
            json!({
                "ca": files.ca, "certificate": files.certificate, "key": files.key,
                "client_certificate": files.client_certificate, "client_key": files.client_key,
            })
        })
    }

    pub fn machines<'n>(&self, names: impl IntoIterator<Item = &'n MachineName>) -> Value {
        names.into_iter().map(|name| self.machine(name)).collect()
    }

    pub fn address(&self, name: &MachineName) -> Option<IpAddr> {
        self.located(name).map(|machine| machine.address)
    }

    /// `https://host:port` of a control plane's own API server.
    pub fn api_url(&self, name: &MachineName) -> String {
        let host = self.address(name).map(bracketed).unwrap_or_default();
        let architecture = self.migration.architecture();
        format!("{}://{host}:{}", architecture.api_scheme(), architecture.api_port)
    }

    /// Where a machine joins in this step.
    pub fn join_address(&self) -> JoinAddress {
        match self.endpoint {
            Some(server) => JoinAddress::Machine(server.clone()),
            None if self.uses_former_virtual_ip => JoinAddress::FormerEndpoint,
            None => self.migration.target.join_address.value.clone(),
        }
    }

    /// `https://host:port` of the address that clients are given.
    pub fn join_url(&self, join: &JoinAddress) -> String {
        let (port, published) = (self.migration.architecture().api_port, self.migration.cluster.endpoint_port());
        match (join, &self.migration.cluster.virtual_ip) {
            (JoinAddress::VirtualIp, Some(virtual_ip)) => {
                let host =
                    self.migration.architecture().virtual_ip_name().map_or(Host::Address(virtual_ip.address.value.address), Host::Name);
                format!("https://{host}:{published}")
            }
            (JoinAddress::FormerEndpoint, _) => {
                self.migration.architecture().former_endpoint().map_or(String::new(), |at| format!("https://{at}"))
            }
            (JoinAddress::VirtualIp, None) => String::new(),
            (JoinAddress::Machine(name), _) => self.api_url(name),
            (JoinAddress::LoadBalancer, _) => self.load_balancer().map_or(String::new(), |(host, port)| format!("https://{host}:{port}")),
            // On the machine itself; nobody else is given this address.
            (JoinAddress::OwnProxy, _) => format!("https://127.0.0.1:{port}"),
        }
    }

    /// The bare address that clients are given, for commands that open a connection.
    pub fn join_host(&self, join: &JoinAddress) -> Option<String> {
        let address = match join {
            JoinAddress::VirtualIp => self.migration.cluster.virtual_ip.as_ref().map(|virtual_ip| virtual_ip.address.value.address),
            JoinAddress::Machine(name) => self.address(name),
            JoinAddress::FormerEndpoint => return self.migration.architecture().former_endpoint().map(|at| at.host.clone()),
            JoinAddress::LoadBalancer => return self.load_balancer().map(|(host, _)| host.trim_matches(['[', ']']).to_owned()),
            JoinAddress::OwnProxy => Some(IpAddr::V4(Ipv4Addr::LOCALHOST)),
        };
        address.map(|address| address.to_string())
    }

    /// The port at that address.
    pub fn join_port(&self, join: &JoinAddress) -> Port {
        match join {
            JoinAddress::LoadBalancer => self.load_balancer().map(|(_, port)| port),
            JoinAddress::VirtualIp => Some(self.migration.cluster.endpoint_port()),
            JoinAddress::FormerEndpoint => self.migration.architecture().former_endpoint().map(|at| at.port),
            JoinAddress::Machine(_) | JoinAddress::OwnProxy => None,
        }
        .unwrap_or(self.migration.architecture().api_port)
    }

    /// The address in front of the API that the plan does not manage, as a URL has it, and its port.
    pub fn load_balancer(&self) -> Option<(String, Port)> {
        self.migration.architecture().unmanaged_endpoint().map(|(host, port)| (host.to_string(), port))
    }

    pub fn client_url(&self, name: &MachineName) -> String {
        let etcd = &self.migration.cluster.etcd;
        format!("{}://{}:{}", etcd.scheme(), self.address(name).map(bracketed).unwrap_or_default(), etcd.client_port)
    }

    pub fn peer_url(&self, name: &MachineName) -> String {
        let etcd = &self.migration.cluster.etcd;
        format!("{}://{}:{}", etcd.scheme(), self.address(name).map(bracketed).unwrap_or_default(), etcd.peer_port)
    }

    /// The API server that commands of this step use: one that stays if there is one, never the machine that is acted upon.
    pub fn api(&self) -> Value {
        let serving = &self.step.standing.api;
        let acted_on = self.step.action.machine();
        let stays = |name: &&MachineName| self.migration.target.is_control_plane(name);
        let others = || serving.iter().filter(|name| Some(*name) != acted_on);
        let Some(server) = others().find(stays).or(others().next()).or(serving.first()) else {
            return Value::Null;
        };
        // An endpoint that no step changes is the better choice: the operator's kubeconfig has it, and may reach nothing else.
        let architecture = self.migration.architecture();
        let has_endpoint =
            !architecture.control_plane_is_described() && architecture.unmanaged_endpoint().is_some_and(|(host, _)| !host.is_loopback());
        let url = if has_endpoint { self.join_url(&JoinAddress::LoadBalancer) } else { self.api_url(server) };
        json!({
            "machine": self.machine(server),
            "url": url,
            "port": self.migration.architecture().api_port,
            "kubectl": self.kubectl(&url),
            "refuses_anonymous": architecture.health_check_certificate().is_some(),
        })
    }

    /// kubectl with its server, and never waiting for ever: old ones know no limit of their own (`--request-timeout` came with v1.5).
    pub fn kubectl(&self, url: &str) -> String {
        // The brackets of an IPv6 address are a pattern to a shell.
        let url = if url.contains('[') { format!("'{url}'") } else { url.to_owned() };
        if self.migration.architecture().supports_current_kubectl() {
            format!("kubectl --server={url} --request-timeout=20s")
        } else {
            format!("timeout 60 kubectl --server={url}")
        }
    }

    /// The member that is asked about the others: one that stays if there is one, never the one that is acted upon.
    pub fn etcd_witness(&self) -> Option<&MachineName> {
        self.etcd_witness_of(self.step)
    }

    pub(crate) fn etcd_witness_of<'s>(&self, step: &'s Step) -> Option<&'s MachineName> {
        let standing = &step.standing.etcd;
        let acted_on = step.action.machine();
        let others = || standing.iter().filter(|name| Some(*name) != acted_on);
        others().find(|name| self.migration.target.is_etcd_member(name)).or(others().next()).or(standing.first())
    }

    fn etcd(&self) -> Value {
        let etcd = &self.migration.cluster.etcd;
        let standing = &self.step.standing.etcd;
        let acted_on = self.step.action.machine();
        let others: Vec<&MachineName> = standing.iter().filter(|name| Some(*name) != acted_on).collect();
        let failed = || self.migration.source.etcd.iter().map(|role| &role.value).filter(|name| self.migration.is_failed(name));
        let witness = self.etcd_witness();
        let asked = witness.map_or("", |name| name.as_str());
        let (file, pod) = shared::etcd::described(etcd);
        json!({
            "ctl": self.etcdctl(asked),
            "bin": etcd.binary_directory.as_str(),
            // Learners came with etcd 3.4; of releases before 2.2 it is not known how their `member list` looks.
            "oldest": if etcd.api == EtcdApi::V2 { "2.2.0" } else { "3.4.0" },
            "file": file,
            "pod": pod,
            "data_dir": etcd.data_dir.as_str(),
            "user": etcd.user.as_str(),
            "has_own_user": etcd.user.as_str() != "root",
            "client_port": etcd.client_port,
            "peer_port": etcd.peer_port,
            // Those of the witness; the step's own machine has `certificates`.
            "tls": self.certificates(asked),
            "witness": witness.map_or(Value::Null, |name| self.machine(name)),
            "witness_url": witness.map_or(String::new(), |name| self.client_url(name)),
            "has_one_member": standing.len() == 1,
            "voters": self.members(standing.iter()),
            "others": self.members(others.iter().copied()),
            // Members that do not answer, and may still be registered.
            "failed": self.members(failed()),
        })
    }

    /// Members for use in words: their machines, names and URLs, and all client URLs as etcdctl takes them.
    pub fn members<'n>(&self, names: impl Iterator<Item = &'n MachineName> + Clone) -> Value {
        let endpoints: Vec<String> = names.clone().map(|name| self.client_url(name)).collect();
        let list: Vec<Value> = names.map(|name| self.member(name)).collect();
        json!({ "count": list.len(), "endpoints": endpoints.join(","), "list": list })
    }

    pub fn member(&self, name: &MachineName) -> Value {
        json!({
            "machine": self.machine(name),
            "name": self.migration.cluster.etcd.member_name(name),
            "peer_url": self.peer_url(name),
        })
    }

    /// etcdctl on one machine with everything but endpoints, in an environment of its own: it refuses a value that stands in a variable
    /// and in a flag.
    pub fn etcdctl(&self, machine: &str) -> String {
        let etcd = &self.migration.cluster.etcd;
        let program = match etcd.api {
            // Its own limits are other flags in other releases.
            EtcdApi::V2 => format!("timeout 30 env -i ETCDCTL_API=2 {}/etcdctl", etcd.binary_directory),
            EtcdApi::V3 => format!("env -i ETCDCTL_API=3 {}/etcdctl --command-timeout=10s", etcd.binary_directory),
        };
        match etcd.tls.files_of(machine) {
            None => program,
            Some(files) => format!("{program} --cacert={} --cert={} --key={}", files.ca, files.client_certificate, files.client_key),
        }
    }
}

/// The row of a machine in the table of the library: address, ssh login and ssh port.
pub fn row(machine: &Machine) -> String {
    format!("{} {}@{} {}", machine.address, machine.ssh.user, machine.ssh.address, machine.ssh.port)
}

fn machine_value(machine: &Machine) -> Value {
    let host = bracketed(machine.address);
    let (user, port) = (machine.ssh.user.as_str(), machine.ssh.port);
    let annotations: Vec<&String> = machine.node.annotations.iter().flat_map(|(key, value)| [key, value]).collect();
    json!({
        "name": machine.name.as_str(),
        "address": machine.address.to_string(),
        "host": host,
        "user": user,
        "port": port,
        "row": row(machine),
        "node": { "labels": machine.node.labels, "annotations": annotations, "taints": machine.node.taints },
        "sudo": if user == "root" { "" } else { "sudo -n " },
    })
}

/// An address as URLs and scp want it: IPv6 in brackets.
pub fn bracketed(address: IpAddr) -> String {
    Host::Address(address).to_string()
}
