//! The host and port at which every client reaches the API, and a change of them.
//!
//! Does not know who answers there.

use std::fmt;
use std::net::{IpAddr, SocketAddr};

use super::{Host, HostName, Machine, Port};
use crate::source::Place;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Endpoint {
    /// An address without brackets, or a DNS name.
    pub host: String,
    pub port: Port,
}

impl Endpoint {
    /// Without a port kubeadm takes that of the API server (`GetControlPlaneEndpoint` in cmd/kubeadm/app/util/endpoint.go).
    pub fn parse(text: &str, api_port: Port) -> Option<Self> {
        // 0.0.0.0 is where a load balancer listens, not where it is reached.
        let reachable = |address: IpAddr, port| (!address.is_unspecified()).then(|| Self { host: address.to_string(), port });
        if let Ok(address) = text.parse::<SocketAddr>() {
            return reachable(address.ip(), Port::new(address.port().into()).ok()?);
        }
        if let Ok(address) = text.parse() {
            return reachable(address, api_port);
        }
        let (host, port) = match text.split_once(':') {
            Some((host, port)) => (host, Port::new(port.parse().ok()?).ok()?),
            None => (text, api_port),
        };
        let is_a_mistyped_address = host.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
        HostName::parse(host).ok().filter(|_| !is_a_mistyped_address).map(|host| Self { host: host.as_str().to_owned(), port })
    }

    pub fn name(&self) -> Option<&str> {
        match Host::of(&self.host) {
            Host::Name(name) => Some(name),
            Host::Address(_) => None,
        }
    }

    /// Whether the host is the address or the name of this machine.
    pub fn is_at(&self, machine: &Machine) -> bool {
        Host::of(&self.host).is_of(machine)
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", Host::of(&self.host), self.port)
    }
}

/// Every API server gets a new certificate, and clients may get a new endpoint.
#[derive(Debug, Clone)]
pub struct EndpointChange {
    /// What clients use today. None: they keep it.
    pub former: Option<Endpoint>,
    /// The names that certificates cover afterwards, besides those of their machine and of the endpoint.
    pub names: Vec<String>,
    /// Those that they no longer cover.
    pub dropped: Vec<String>,
    pub place: Place,
}
