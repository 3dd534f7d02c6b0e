//! A machine: facts that a role does not change.
//!
//! Does not know which roles the machine plays; that is `topology`.

use std::collections::BTreeMap;
use std::fmt;
use std::net::IpAddr;

use super::{AbsolutePath, HostName, MachineName, NameError, OperatingSystem, Port, UserName};
use crate::source::{Located, Place};

#[derive(Debug, Clone)]
pub struct Machine {
    pub name: MachineName,
    /// Before the first step.
    pub address: IpAddr,
    /// The address with which it joins again, if that is another one.
    pub new_address: Option<Located<IpAddr>>,
    /// A machine that leaves, and whose address this one gets afterwards.
    pub predecessor: Option<MachineName>,
    /// The reverse.
    pub successor: Option<MachineName>,
    pub ssh: Ssh,
    pub leftovers: Leftovers,
    /// `None`: not declared; a precondition of the drain proves the room instead.
    pub pods: Option<Pods>,
    pub state: MachineState,
    pub os: OperatingSystems,
    /// Whether the spec asks for a reinstallation with the same operating system.
    pub reinstall: bool,
    pub cri_socket: Option<CriSocket>,
    pub zone: Option<String>,
    pub node: NodeMetadata,
    pub place: Place,
}

/// The socket of the container runtime before the first step, and the one with which the machine joins.
#[derive(Debug, Clone)]
pub struct CriSocket {
    pub source: AbsolutePath,
    pub target: AbsolutePath,
    pub place: Place,
}

/// What a Node object gets when its machine joins, sorted: labels as `key=value`, and taints as `kubectl taint` takes them.
#[derive(Debug, Clone, Default)]
pub struct NodeMetadata {
    pub labels: Vec<String>,
    pub annotations: BTreeMap<String, String>,
    pub taints: Vec<String>,
}

impl Machine {
    /// Where ssh reaches it, if that is not its address.
    pub fn login_elsewhere(&self) -> Option<String> {
        (self.ssh.address != SshAddress::Address(self.address)).then(|| self.ssh.address.to_string())
    }

    /// Its address after the last step.
    pub fn target_address(&self) -> IpAddr {
        self.new_address.as_ref().map_or(self.address, |address| address.value)
    }

    /// Whether it has the address at any time.
    pub fn has_address(&self, address: IpAddr) -> bool {
        self.address == address || self.target_address() == address
    }

    /// The machine when it has its new address. ssh follows, unless it has an address of its own.
    pub fn at_new_address(&self) -> Option<Self> {
        let address = self.new_address.as_ref()?.value;
        let reached = if self.login_elsewhere().is_some() { self.ssh.address.clone() } else { SshAddress::Address(address) };
        Some(Self { address, new_address: None, ssh: Ssh { address: reached, ..self.ssh.clone() }, ..self.clone() })
    }

    /// Whether it must leave and join again for a new installation, address or container runtime, if it has a role at both ends.
    pub fn is_rebuilt(&self) -> bool {
        self.is_installed_anew() || self.new_address.is_some() || self.new_runtime().is_some() || self.is_reset_after_failure()
    }

    /// Whether only its node has failed, so that the machine can be cleaned up and join again, if it has a role at both ends.
    pub(crate) fn is_reset_after_failure(&self) -> bool {
        self.state == MachineState::Failed && self.leftovers == Leftovers::Remove && !self.is_installed_anew()
    }

    /// Both sockets, if they differ.
    pub fn new_runtime(&self) -> Option<&CriSocket> {
        self.cri_socket.as_ref().filter(|sockets| sockets.source != sockets.target)
    }

    /// Whether somebody installs it anew in the course of the migration, if it has a role at both ends.
    pub fn is_installed_anew(&self) -> bool {
        self.os.differ() || ((self.reinstall || self.state == MachineState::Failed) && self.os.target.is_some())
    }
}

/// Whether a machine answers before the first step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MachineState {
    Running,
    /// It will not answer any more, and no step asks it to.
    Failed,
}

/// The operating system at each end, where the spec says it. A machine that has a role at one end only keeps the one that it has.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OperatingSystems {
    pub source: Option<OperatingSystem>,
    pub target: Option<OperatingSystem>,
    /// Where the target's is written.
    pub target_place: Option<Place>,
}

impl OperatingSystems {
    /// Whether both are known and differ.
    pub fn differ(&self) -> bool {
        self.source.is_some() && self.target.is_some() && self.source != self.target
    }

    /// Whether /etc/os-release may be the same for both: CentOS 7.6 and 7.9 both report the version 7.
    pub fn look_alike(&self) -> bool {
        let both = self.source.as_ref().zip(self.target.as_ref());
        both.is_some_and(|(source, target)| source.family == target.family && source.major() == target.major())
    }
}

/// How the workstation reaches the machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ssh {
    pub user: UserName,
    pub port: Port,
    pub address: SshAddress,
}

/// Where a login reaches a machine: the address that it has for the others, or one of its own.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum SshAddress {
    Address(IpAddr),
    Name(HostName),
}

impl SshAddress {
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let expected = |_| NameError("expected an address or a host's name, such as 192.0.2.11 or node-1.mgmt.example.org".into());
        text.parse().map(Self::Address).or_else(|_| HostName::parse(text).map(Self::Name).map_err(expected))
    }
}

impl fmt::Display for SshAddress {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Address(address) => address.fmt(formatter),
            Self::Name(name) => formatter.write_str(name.as_str()),
        }
    }
}

/// What to do about an older installation of Kubernetes found on a machine that joins.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Leftovers {
    /// Stop and say what was found (the default: removing it destroys whatever still runs there).
    Refuse,
    /// Remove the old installation and its own containers, and nobody else's.
    Remove,
}

/// Declared counts, for the proof that what is drained finds room.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pods {
    /// Pods on the machine that a drain would move (DaemonSets do not count).
    pub movable: u32,
    /// How many more than its DaemonSets the kubelet may run.
    pub capacity: u32,
}
