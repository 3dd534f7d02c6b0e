//! What both ends of the migration share.
//!
//! Does not know the roles of the machines. The settings of a distribution are in its own folder.

use indexmap::IndexMap;

use super::{
    AbsolutePath, Architecture, Balancer, Cidr, ClusterName, EtcdProcess, FlagName, FlagValue, InterfaceName, MachineName, MachinePath,
    MemberName, Port, RouterId, SecretReference, Token, UserName,
};
use crate::source::{Located, Place};

#[derive(Debug, Clone)]
pub struct Cluster {
    pub name: ClusterName,
    pub architecture: Architecture,
    pub etcd: EtcdSettings,
    pub virtual_ip: Option<VirtualIp>,
    /// Behind the virtual IP, in front of all API servers.
    pub balancer: Option<Balancer>,
}

impl Cluster {
    /// The port at which clients reach the API on a control plane, or at the virtual IP: through the load balancer, where there is one.
    pub fn endpoint_port(&self) -> Port {
        self.balancer.as_ref().map_or(self.architecture.api_port, |balancer| balancer.port)
    }
}

/// The etcd behind the API: members that the plan runs itself, or what the distribution sets up.
#[derive(Debug, Clone)]
pub struct EtcdSettings {
    pub api: EtcdApi,
    pub process: EtcdProcess,
    pub client_port: Port,
    pub peer_port: Port,
    pub data_dir: AbsolutePath,
    /// The directory of `etcd` and `etcdctl` on every member.
    pub binary_directory: AbsolutePath,
    pub cluster_token: Token,
    /// The user who runs etcd on every member.
    pub user: UserName,
    pub tls: EtcdTls,
    /// Only members whose `--name` is not the machine's name.
    pub member_names: IndexMap<MachineName, MemberName>,
    /// Further flags of every member, by name: the order of flags has no meaning, and must change no byte.
    pub flags: IndexMap<FlagName, FlagValue>,
    pub place: Place,
}

impl EtcdSettings {
    /// The member's `--name`.
    pub fn member_name<'a>(&'a self, machine: &'a MachineName) -> &'a str {
        self.member_names.get(machine).map_or(machine.as_str(), MemberName::as_str)
    }

    /// `http` or `https`, for clients and peers alike.
    pub fn scheme(&self) -> &'static str {
        match self.tls {
            EtcdTls::None => "http",
            EtcdTls::Files(_) => "https",
        }
    }
}

/// One of etcd's two APIs. What is kept in one is not seen through the other, and only v3 knows learners and a move of the lead.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EtcdApi {
    V2,
    V3,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EtcdTls {
    /// Plain HTTP, for clients and peers.
    None,
    /// As the spec has them, or whoever sets etcd up.
    Files(TlsFiles<MachinePath>),
}

impl EtcdTls {
    /// The files on one machine; none for plain HTTP.
    pub fn files_of(&self, machine: &str) -> Option<TlsFiles> {
        match self {
            EtcdTls::None => None,
            EtcdTls::Files(files) => Some(files.on(machine)),
        }
    }
}

/// Where the certificates lie, each machine its own files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TlsFiles<Path = AbsolutePath> {
    pub ca: Path,
    /// Serves clients and peers, and is the client certificate towards peers.
    pub certificate: Path,
    pub key: Path,
    /// For API servers and etcdctl.
    pub client_certificate: Path,
    pub client_key: Path,
}

impl TlsFiles<MachinePath> {
    fn on(&self, machine: &str) -> TlsFiles {
        TlsFiles {
            ca: self.ca.on(machine),
            certificate: self.certificate.on(machine),
            key: self.key.on(machine),
            client_certificate: self.client_certificate.on(machine),
            client_key: self.client_key.on(machine),
        }
    }
}

/// An address that keepalived moves between machines (VRRP version 2).
#[derive(Debug, Clone)]
pub struct VirtualIp {
    pub address: Located<Cidr>,
    pub interface: InterfaceName,
    /// The name of keepalived's `vrrp_instance`. Candidates that run keep theirs: a reload under another name drops the address.
    pub instance: Token,
    pub router_id: RouterId,
    /// `None`: no authentication, as today. An IPv6 address speaks VRRP version 3, which has none (keepalived 2.2.7: exit 5).
    pub password: Option<SecretReference>,
    /// Priorities of the machines that may hold it today, where declared. The others are assumed, and proved by a
    /// precondition, to lie below every priority that the plan gives.
    pub source_priorities: IndexMap<MachineName, u8>,
    /// Where keepalived runs as a static pod.
    pub manifest: Option<AbsolutePath>,
    /// The virtual IP of the source, if that is in another network. Candidates in that network have this one.
    pub former: Option<Box<VirtualIp>>,
    pub place: Place,
}
