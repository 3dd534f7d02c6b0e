//! The stage: the world of hosts, with what the rehearsal knows of the cluster that stands in it.
//!
//! Answers questions that source, comparison and end share: URLs, etcd's own client, logs. Does not know steps.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::net::{IpAddr, SocketAddr};
use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use super::finding::{Result, Stop};
use super::login::Login;
use super::runner::Through;
use super::running::Outcome;
use super::world::{DESK, Host, Network, World};
use super::{healed, runnable};
use crate::format::{
    ClusterDocument, DistributionDocument, EtcdApiDocument, FrameDocument, InstallerKind, KubeadmDocument, LeftoversDocument,
    MachineDocument, OcbootDocument, PlanDocument, StateDocument, TlsDocument, TopologyDocument,
};
use std::path::PathBuf;

/// The cluster's secrets during a rehearsal. Letters and digits, as keepalived and k3s want them.
pub const TOKEN: &str = "S3cretJoinTokenOfTheCluster";
pub const VRRP_PASSWORD: &str = "Wanw0o9x";
pub const DATABASE_PASSWORD: &str = "S3cretOfTheDatabase";

pub struct Stage<'a> {
    pub world: World,
    pub plan: &'a PlanDocument,
    /// The absolute path of the plan with which the hosts were opened.
    pub directory: PathBuf,
    pub addresses: Vec<(String, IpAddr)>,
    /// What carries steps out.
    pub through: Through,
    /// How Ansible reaches the machines, once a way is open.
    pub login: Option<Login>,
    /// Machines that have got a new operating system.
    reinstalled: Mutex<BTreeSet<String>>,
}

impl<'a> Stage<'a> {
    pub fn open(directory: &Path, plan: &'a PlanDocument) -> Result<Self> {
        let mut hosts = Vec::new();
        for (name, machine) in &plan.machines {
            let address = machine
                .address
                .parse()
                .map_err(|_| Stop::Machine(format!("plan.json: {name}: `{}` is not an address", machine.address)))?;
            hosts.push(Host { name: name.clone(), address, ssh_port: machine.ssh.port, ssh_address: machine.ssh.address.clone() });
        }
        let virtual_ip = plan.cluster.virtual_ip.as_ref();
        let network = Network {
            interface: virtual_ip.map_or("eth0", |virtual_ip| &virtual_ip.interface).to_owned(),
            prefix: virtual_ip.and_then(|virtual_ip| virtual_ip.address.split_once('/')?.1.parse().ok()),
        };
        let mut absent: Vec<String> =
            plan.steps.iter().flat_map(|step| &step.artifacts).map(|artifact| artifact.destination.clone()).collect();
        // An object has no path.
        absent.retain(|destination| destination.starts_with('/'));
        absent.push(plan.cluster.etcd.data_dir.clone());
        absent.extend(["etcd", "etcdctl"].map(|program| format!("{}/{program}", plan.cluster.etcd.binary_directory)));
        absent.sort();
        absent.dedup();
        let world = World::open(directory, &hosts, &network, &absent)?;
        // Where the format of the plan is older than run.sh, the workstation's copy gets what carries a plan out.
        let carried_out = healed::taken_for_granted(plan);
        if plan.scripts.is_empty() || matches!(carried_out, Cow::Owned(_)) {
            world.add_to_plan(&runnable::files(directory, &carried_out)?)?;
        }
        let addresses = hosts.into_iter().map(|host| (host.name, host.address)).collect();
        Ok(Self {
            world,
            plan,
            directory: directory.canonicalize()?,
            addresses,
            through: Through::RunSh,
            login: None,
            reinstalled: Mutex::default(),
        })
    }

    /// The same hosts with another plan for them.
    pub fn with<'b>(self, plan: &'b PlanDocument) -> Stage<'b> {
        let Self { world, directory, addresses, through, login, .. } = self;
        Stage { world, plan, directory, addresses, through, login, reinstalled: Mutex::default() }
    }

    pub fn cluster(&self) -> &ClusterDocument {
        &self.plan.cluster
    }

    pub fn address(&self, machine: &str) -> Result<IpAddr> {
        let found = self.addresses.iter().find(|(name, _)| name == machine);
        found.map(|(_, address)| *address).ok_or_else(|| Stop::Machine(format!("plan.json has no machine {machine}")))
    }

    /// Where every API server listens.
    pub fn api_port(&self) -> u16 {
        self.cluster().architecture().api_port
    }

    /// Of the API at an address or a name.
    pub fn api_url(&self, host: &dyn std::fmt::Display, port: u16) -> String {
        let scheme = if self.api_authority().is_some() { "https" } else { "http" };
        if host.to_string().contains(':') { format!("{scheme}://[{host}]:{port}") } else { format!("{scheme}://{host}:{port}") }
    }

    /// Where ocboot installs the servers.
    pub fn ocboot(&self) -> Option<&'a OcbootDocument> {
        self.plan.cluster.distribution.k3s()?.ocboot.as_deref()
    }

    pub fn kubeadm(&self) -> Option<&'a KubeadmDocument> {
        self.plan.cluster.distribution.kubeadm()
    }

    /// The virtual IP as clients know it: by its name, where it has one.
    pub fn virtual_host(&self) -> Option<&str> {
        self.cluster().virtual_ip.as_ref()?.name.as_deref().or(self.virtual_ip())
    }

    /// Where the clients of a kubeadm cluster reach the API without keepalived.
    pub fn endpoint_url(&self) -> Option<String> {
        Some(format!("https://{}", self.kubeadm()?.load_balancer.as_ref()?))
    }

    /// Where they do before the plan gives them another endpoint.
    pub fn former_url(&self) -> Option<String> {
        Some(format!("https://{}", self.kubeadm()?.former_endpoint.as_ref()?))
    }

    /// Where clients reach the API at the virtual IP: a load balancer in front of the API servers has a port of its own.
    pub fn endpoint_port(&self) -> u16 {
        self.cluster().load_balancer.as_ref().map_or_else(|| self.api_port(), |balancer| balancer.port)
    }

    /// Where a machine has its certificates for etcd; none for plain HTTP.
    pub fn etcd_files(&self, machine: &str) -> Option<TlsDocument> {
        let TlsDocument { ca, certificate, key, client_certificate, client_key } = self.cluster().etcd.tls.clone()?;
        let [ca, certificate, key, client_certificate, client_key] =
            [ca, certificate, key, client_certificate, client_key].map(|path| path.replace("{machine}", machine));
        Some(TlsDocument { ca, certificate, key, client_certificate, client_key })
    }

    /// Whether a machine does not answer, from before the first step until somebody installs it anew.
    pub fn has_failed(&self, machine: &str) -> bool {
        let failed = self.plan.machines.get(machine).is_some_and(|machine| matches!(machine.state, StateDocument::Failed));
        failed && !self.is_reinstalled(machine)
    }

    pub(super) fn is_reinstalled(&self, machine: &str) -> bool {
        self.reinstalled.lock().unwrap_or_else(PoisonError::into_inner).contains(machine)
    }

    /// A machine that had failed responds again from now on.
    pub fn is_repaired(&self, machine: &str) {
        self.reinstalled.lock().unwrap_or_else(PoisonError::into_inner).insert(machine.to_owned());
    }

    /// Whether something of an older k3s lies on a machine, which the plan is to remove: on one that joins. Elsewhere plans refuse what they find.
    pub fn has_remains(&self, machine: &str) -> bool {
        let removes = self.plan.machines.get(machine).is_some_and(|machine| matches!(machine.leftovers, LeftoversDocument::Remove));
        let TopologyDocument { control_plane, etcd, workers, virtual_ip, .. } = &self.plan.topology.source;
        let belongs = [control_plane, etcd, workers, virtual_ip].into_iter().flatten().any(|name| name == machine);
        removes && !belongs && matches!(self.cluster().distribution, DistributionDocument::K3s(_))
    }

    /// Whether the machine gets another operating system, or a step reinstalls it with the same one. A plan may be cut to some of its steps.
    pub fn is_rebuilt(&self, machine: &str) -> bool {
        let action = format!("machine.reinstall({machine})");
        let differ = |machine: &MachineDocument| machine.target_os.is_some() && machine.source_os != machine.target_os;
        self.plan.machines.get(machine).is_some_and(differ) || self.plan.steps.iter().any(|step| step.action == action)
    }

    /// The virtual IP without its prefix.
    pub fn virtual_ip(&self) -> Option<&str> {
        self.cluster().virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.address.split('/').next())
    }

    pub fn client_url(&self, machine: &str) -> Result<String> {
        self.url(machine, self.cluster().etcd.client_port)
    }

    pub fn peer_url(&self, machine: &str) -> Result<String> {
        self.url(machine, self.cluster().etcd.peer_port)
    }

    pub fn client_urls(&self, machines: &[String]) -> Result<Vec<String>> {
        machines.iter().map(|machine| self.client_url(machine)).collect()
    }

    fn url(&self, machine: &str, port: u16) -> Result<String> {
        Ok(format!("{}://{}", self.etcd_scheme(), SocketAddr::new(self.address(machine)?, port)))
    }

    pub fn etcd_scheme(&self) -> &'static str {
        if self.cluster().etcd.tls.is_some() { "https" } else { "http" }
    }

    /// etcd's own client, from beside the hosts.
    pub fn etcdctl(&self, endpoints: &[String], arguments: &[&str]) -> Result<Outcome> {
        let endpoints = format!("--endpoints={}", endpoints.join(","));
        let mut all = vec!["ETCDCTL_API=3", "etcdctl", endpoints.as_str(), "--command-timeout=5s", "--dial-timeout=2s"];
        if self.cluster().etcd.tls.is_some() {
            all.extend(["--cacert", "ca.crt", "--cert", "observer.crt", "--key", "observer.key"]);
        }
        all.extend(arguments);
        self.world.observe("env", &all)
    }

    /// Whether a write reaches a quorum.
    pub fn takes_a_write(&self, endpoints: &[String]) -> Result<bool> {
        Ok(self.etcdctl(endpoints, &["put", "replank-rehearsal-looked", "written"])?.succeeded())
    }

    /// Authority, certificate and key of a client of etcd, as files beside the hosts.
    pub fn observer_files() -> [String; 3] {
        ["ca.crt", "observer.crt", "observer.key"].map(|name| format!("{DESK}/{name}"))
    }

    /// The authority of the API's certificates, as a file beside the hosts; none where the API is plain HTTP.
    pub fn api_authority(&self) -> Option<String> {
        (self.cluster().architecture().installer != InstallerKind::Units).then(|| format!("{DESK}/api-ca.crt"))
    }

    /// The version of etcd's API that the cluster's clients speak.
    pub fn etcd_api(&self) -> &'static str {
        match self.cluster().etcd.api {
            EtcdApiDocument::V2 => "v2",
            EtcdApiDocument::V3 => "v3",
        }
    }

    /// The operator's kubectl. Where API servers have no address in common, or the operator's own has failed, it is told the row's: the operator
    /// follows a step later.
    pub fn kubectl(&self, row: &FrameDocument) -> Result<String> {
        let source = &self.plan.topology.source;
        let scheme = match self.cluster().architecture().installer {
            InstallerKind::Token | InstallerKind::Inventory => self.has_failed(&source.api).then_some("https"),
            // A load balancer of the team may keep sending every third connection to the failed machine, for a minute each.
            InstallerKind::Discovery => source.control_plane.iter().any(|machine| self.has_failed(machine)).then_some("https"),
            InstallerKind::Units => Some("http"),
        };
        let Some((scheme, machine)) = scheme.zip(row.api_servers.first()) else { return Ok("kubectl".to_owned()) };
        Ok(format!("kubectl --server={scheme}://{}", SocketAddr::new(self.address(machine)?, self.api_port())))
    }

    /// The machines that are nodes of the cluster: control planes of binaries run no kubelet.
    pub fn nodes<'t>(&self, topology: &'t TopologyDocument) -> impl Iterator<Item = &'t String> {
        let serving: &[String] = if self.cluster().architecture().control_planes_are_nodes() { &topology.control_plane } else { &[] };
        serving.iter().chain(&topology.workers)
    }

    /// Runs a script that belongs to the rehearsal and not to the plan.
    pub fn shell(&self, host: &str, script: &str) -> Result<String> {
        let outcome = self.world.run(host, &format!("set -eu\n{script}"), Duration::from_secs(120))?;
        if outcome.succeeded() {
            return Ok(outcome.stdout);
        }
        Err(Stop::Machine(format!("{host}: {script}\n{}{}\n{}", outcome.stdout, outcome.stderr, self.logs())))
    }

    /// Waits for something that the rehearsal itself brings about.
    pub fn wait_until(&self, what: &str, mut done: impl FnMut() -> Result<bool>) -> Result<()> {
        let deadline = Instant::now() + Duration::from_secs(60);
        while !done()? {
            if Instant::now() > deadline {
                return Err(Stop::Machine(format!("did not happen within a minute: {what}\n{}", self.logs())));
            }
            std::thread::sleep(Duration::from_millis(200));
        }
        Ok(())
    }

    /// Which secret a text shows, if any.
    pub fn printed_secret(text: &str) -> Option<&'static str> {
        [(TOKEN, "the cluster's token"), (VRRP_PASSWORD, "the VRRP password"), (DATABASE_PASSWORD, "the password of the database")]
            .into_iter()
            .find(|(secret, _)| text.contains(secret))
            .map(|(_, name)| name)
    }

    /// The last words of every service that a migration touches.
    pub fn logs(&self) -> String {
        let script = "for log in /run/stand-in/*.service.log; do unit=$(basename \"$log\" .service.log)\n\
                      if [ -s \"$log\" ]; then echo \"--- $unit on $machine\"; journalctl -u $unit -n 4; fi\ndone\n\
                      for pod in /run/stand-in/pods/*.log /var/log/k3s-etcd-of-the-rehearsal.log; do if [ -s \"$pod\" ]; then echo \"--- $pod on $machine\"; tail -n 4 \"$pod\"; fi; done";
        let machines = self.world.machines();
        let said = machines.filter_map(|machine| {
            self.world.run(machine, &format!("machine={}\n{script}", crate::render::filters::quoted(machine)), Duration::from_secs(5)).ok()
        });
        said.map(|outcome| outcome.stdout).collect()
    }
}
