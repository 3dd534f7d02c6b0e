//! What only k3s has: its version, its server settings, and the files that its installation needs.

use std::collections::BTreeSet;
use std::fmt;

use indexmap::IndexMap;

use super::ocboot::Ocboot;
use super::releases::ETCD_KEEPS_MEMBERS_REMOVED;
use crate::model::{
    AbsolutePath, ApiAccess, Architecture, Datastore, Endpoint, EndpointProvider, EtcdClients, HostName, Installer, MachineName, NameError,
    PodsOnControlPlanes, Port, SecretReference,
};
use crate::source::Located;

/// Keys of `/etc/rancher/k3s/config.yaml` with their values.
pub type ConfigKeys = IndexMap<String, serde_json::Value>;

/// A k3s cluster.
#[derive(Debug, Clone)]
pub struct K3s {
    pub version: Located<K3sVersion>,
    /// After the plan.
    pub datastore: EtcdMode,
    pub converts_sqlite: bool,
    pub runtime: Runtime,
    pub https_listen_port: Port,
    pub token: SecretReference,
    /// On every machine that joins: the k3s binary, the install script of the same release, image archives.
    pub binary: AbsolutePath,
    pub install_script: AbsolutePath,
    pub images: Vec<AbsolutePath>,
    /// Further keys of `/etc/rancher/k3s/config.yaml`, checked against those that k3s knows and replank leaves free.
    pub server_config: ConfigKeys,
    pub agent_config: ConfigKeys,
    /// Those of one machine, by its name. They stand in place of those of its role.
    pub machine_config: IndexMap<MachineName, ConfigKeys>,
    pub data_dirs: DataDirs,
    /// Without `.crt` and `.key`.
    pub admin_certificate: String,
    pub load_balancer: Option<K3sLoadBalancer>,
    /// Whoever installs servers; none where the plan does it itself.
    pub ocboot: Option<Ocboot>,
}

/// `data-dir` of each role.
#[derive(Debug, Clone)]
pub struct DataDirs {
    pub server: AbsolutePath,
    pub agent: AbsolutePath,
}

impl DataDirs {
    pub const DEFAULT: &str = "/var/lib/rancher/k3s";
    /// The directories that k3s creates there.
    pub const PARTS: [&str; 3] = ["agent", "data", "server"];

    pub fn of(&self, is_server: bool) -> &AbsolutePath {
        if is_server { &self.server } else { &self.agent }
    }
}

/// An address in front of all API servers that the plan does not manage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct K3sLoadBalancer {
    pub address: HostName,
    pub port: Port,
}

impl K3s {
    pub fn architecture(&self) -> Architecture {
        let balancer =
            self.load_balancer.as_ref().map(|balancer| Endpoint { host: balancer.address.as_str().to_owned(), port: balancer.port });
        Architecture {
            api_port: self.https_listen_port,
            // `anonymous-auth=false` (k3s, pkg/daemons/control/server.go).
            api_access: ApiAccess::ClientCertificate(self.admin_certificate.clone()),
            datastore: match self.datastore {
                EtcdMode::External => Datastore::ExternalEtcd,
                EtcdMode::Embedded => Datastore::StackedEtcd {
                    revives_members: !self.version.value.has(ETCD_KEEPS_MEMBERS_REMOVED),
                    is_converted: self.converts_sqlite,
                },
                EtcdMode::Sqlite => Datastore::Sqlite,
            },
            etcd_clients: EtcdClients::default(),
            endpoint: balancer.map_or(EndpointProvider::Direct(None), EndpointProvider::External),
            endpoint_change: None,
            installer: Installer::Token { keepalived: self.ocboot.as_ref().map(|_| super::keepalived_pod::PRIORITIES) },
            pods_on_control_planes: PodsOnControlPlanes::Always,
            tainted: BTreeSet::new(),
        }
    }

    /// Further keys of one server.
    pub fn config_of_server(&self, machine: &MachineName) -> ConfigKeys {
        self.config_of(machine, &self.server_config)
    }

    /// Further keys of one agent.
    pub fn config_of_agent(&self, machine: &MachineName) -> ConfigKeys {
        self.config_of(machine, &self.agent_config)
    }

    fn config_of(&self, machine: &MachineName, role: &ConfigKeys) -> ConfigKeys {
        let own = self.machine_config.get(machine).into_iter().flatten();
        let mut keys = role.clone();
        keys.extend(own.map(|(key, value)| (key.clone(), value.clone())));
        keys.sort_unstable_keys();
        keys
    }
}

/// Where k3s keeps the cluster's state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EtcdMode {
    /// An etcd that k3s is told of.
    External,
    /// Every server is a member of etcd, in the same process: it joins with the server, and leaves when the node is deleted.
    Embedded,
    /// No etcd: the only server has a file, and no step changes that server.
    Sqlite,
}

/// Which container runtime the kubelet uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Runtime {
    /// The one inside k3s. It imports image archives by itself.
    Containerd,
    /// A docker on the machine (`--docker`). Images must be loaded into it.
    Docker,
}

/// A k3s release: `v1.24.17+k3s1`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct K3sVersion {
    pub major: u32,
    pub minor: u32,
    pub patch: u32,
    pub build: u32,
}

impl K3sVersion {
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let read = || {
            let (numbers, build) = text.strip_prefix('v')?.split_once("+k3s")?;
            let mut numbers = numbers.split('.').map(decimal);
            let version = Self { major: numbers.next()??, minor: numbers.next()??, patch: numbers.next()??, build: decimal(build)? };
            numbers.next().is_none().then_some(version)
        };
        read().ok_or_else(|| NameError("expected a k3s release such as v1.24.17+k3s1".into()))
    }
}

/// A number as releases write it: digits only, no leading zero.
fn decimal(text: &str) -> Option<u32> {
    let plain = text.bytes().all(|byte| byte.is_ascii_digit()) && (text == "0" || !text.starts_with('0'));
    if plain { text.parse().ok() } else { None }
}

impl fmt::Display for K3sVersion {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "v{}.{}.{}+k3s{}", self.major, self.minor, self.patch, self.build)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_reads_back_as_it_was_written() {
        for text in ["v1.24.17+k3s1", "v1.30.3+k3s12"] {
            assert_eq!(K3sVersion::parse(text).map(|version| version.to_string()), Ok(text.to_owned()));
        }
        for bad in ["1.24.17+k3s1", "v1.24+k3s1", "v1.24.17", "v1.24.17+k3s", "v1.024.17+k3s1", "v1.24.17.1+k3s1", "v1.+2.1+k3s1"] {
            assert!(K3sVersion::parse(bad).is_err(), "{bad}");
        }
    }
}
