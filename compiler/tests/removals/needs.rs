//! What each role needs on its machine: files, directories with all below them, services, pods.

use replank::format::{DistributionDocument, K3sDocument, SecretDocument};

use super::acts::Act;
use super::settings::Settings;
use super::words::known_start;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    Member,
    Server,
    /// Controllers run there. Where one API server writes at a time they start later than it.
    Controller,
    Node,
    Candidate,
}

impl Role {
    pub const ALL: [Role; 5] = [Role::Member, Role::Server, Role::Controller, Role::Node, Role::Candidate];

    pub fn called(self) -> &'static str {
        match self {
            Role::Member => "a member of etcd",
            Role::Server => "a control plane",
            Role::Controller => "the one where controllers run",
            Role::Node => "a node",
            Role::Candidate => "a candidate for the virtual IP",
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Thing {
    /// A file, or a directory with all below it.
    Path(String),
    Unit(String),
    Pods,
}

impl Thing {
    pub fn called(&self) -> String {
        match self {
            Thing::Path(path) => path.clone(),
            Thing::Unit(unit) => format!("{unit}.service"),
            Thing::Pods => "its pods".to_owned(),
        }
    }

    pub fn is_lost_by(&self, act: &Act) -> bool {
        match (self, act) {
            (Thing::Path(path), Act::Removes(gone)) => covers(gone, path) || covers(path, gone),
            (Thing::Path(path), Act::Replaces(file, _)) => {
                let start = known_start(file);
                covers(path, start) || (start.len() < file.len() && path.starts_with(start))
            }
            (Thing::Path(path), Act::Mounts(folder)) => covers(folder, path),
            (Thing::Unit(unit), Act::Stops(stopped) | Act::Disables(stopped)) => unit == stopped,
            (Thing::Pods, Act::EndsPods) => true,
            _ => false,
        }
    }
}

/// Whether `path` is `folder`, or lies below it.
pub fn covers(folder: &str, path: &str) -> bool {
    path.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn paths(folder: &str, names: &[&str]) -> Vec<Thing> {
    names.iter().map(|name| Thing::Path(format!("{folder}/{name}"))).collect()
}

/// A service with its file.
fn service(unit: &str) -> Vec<Thing> {
    vec![Thing::Unit(unit.to_owned()), Thing::Path(format!("/etc/systemd/system/{unit}.service"))]
}

/// All that `role` needs on `machine` while it has it.
pub fn of(role: Role, machine: &str, settings: &Settings<'_>) -> Vec<Thing> {
    match role {
        Role::Member => member(machine, settings),
        Role::Server => server(machine, settings),
        Role::Controller => controllers(settings),
        Role::Node => node(settings),
        Role::Candidate => candidate(settings),
    }
}

/// What people have laid ready on a machine that gets the role later: the plan uses it, and does not bring it.
pub fn laid_ready(role: Role, machine: &str, settings: &Settings<'_>) -> Vec<Thing> {
    match (&settings.cluster().distribution, role) {
        (DistributionDocument::K3s(k3s), Role::Server | Role::Node) => {
            let files = [&k3s.binary, &k3s.install_script].into_iter().chain(&k3s.images);
            files.map(|path| Thing::Path(path.clone())).collect()
        }
        (DistributionDocument::K3s(_) | DistributionDocument::Kubeadm(_), Role::Member)
            if !settings.is_embedded() && !settings.is_stacked() =>
        {
            certificates(machine, settings)
        }
        _ => Vec::new(),
    }
}

/// The files of `etcd.tls`: the member's own, and those with which the plan and API servers ask it.
fn certificates(machine: &str, settings: &Settings<'_>) -> Vec<Thing> {
    let files =
        settings.cluster().etcd.tls.iter().flat_map(|tls| [&tls.ca, &tls.certificate, &tls.key, &tls.client_certificate, &tls.client_key]);
    files.map(|path| Thing::Path(path.replace("{machine}", machine))).collect()
}

fn member(machine: &str, settings: &Settings<'_>) -> Vec<Thing> {
    if settings.is_embedded() {
        return [service("k3s"), paths("/var/lib/rancher/k3s/server", &["db/etcd", "tls"])].concat();
    }
    let etcd = &settings.cluster().etcd;
    let mut needs = certificates(machine, settings);
    needs.push(Thing::Path(format!("{}/member", etcd.data_dir)));
    match settings.static_pod() {
        Some(manifest) => {
            needs.extend([Thing::Path(manifest.to_owned()), Thing::Pods, Thing::Unit("kubelet".into())]);
            needs.extend(paths("/var/lib/kubelet", &["config.yaml"]));
        }
        None => {
            needs.extend(service("etcd"));
            needs.push(Thing::Path(format!("{}/etcd", etcd.binary_directory)));
        }
    }
    if matches!(settings.cluster().distribution, DistributionDocument::Kubean(_) | DistributionDocument::Kubespray(_))
        && settings.static_pod().is_none()
    {
        needs.push(Thing::Path("/etc/etcd.env".into()));
    }
    needs
}

fn server(machine: &str, settings: &Settings<'_>) -> Vec<Thing> {
    match &settings.cluster().distribution {
        DistributionDocument::K3s(k3s) => {
            [k3s_node("k3s", k3s), paths("/var/lib/rancher/k3s", &["server"]), certificates(machine, settings)].concat()
        }
        DistributionDocument::Systemd(systemd) => service(&systemd.api_server.unit),
        DistributionDocument::Kubeadm(_) | DistributionDocument::Kubean(_) | DistributionDocument::Kubespray(_) => {
            let keys = [
                "ca.crt",
                "ca.key",
                "sa.key",
                "sa.pub",
                "front-proxy-ca.crt",
                "front-proxy-ca.key",
                "apiserver.crt",
                "apiserver.key",
                "apiserver-kubelet-client.crt",
                "front-proxy-client.crt",
            ];
            let manifests = ["kube-apiserver.yaml", "kube-controller-manager.yaml", "kube-scheduler.yaml"];
            let client = settings.cluster().etcd.tls.iter().flat_map(|tls| [&tls.ca, &tls.client_certificate, &tls.client_key]);
            let client = client.map(|path| Thing::Path(path.replace("{machine}", machine))).collect();
            let configurations = paths("/etc/kubernetes", &["admin.conf", "controller-manager.conf", "scheduler.conf"]);
            let kube_vip = settings.cluster().distribution.kubeadm().and_then(|kubeadm| kubeadm.kube_vip.as_ref());
            let kube_vip = kube_vip.iter().map(|pod| Thing::Path(pod.manifest.clone())).collect();
            [paths("/etc/kubernetes/manifests", &manifests), configurations, paths(settings.certificates(), &keys), client, kube_vip]
                .concat()
        }
    }
}

fn controllers(settings: &Settings<'_>) -> Vec<Thing> {
    let DistributionDocument::Systemd(systemd) = &settings.cluster().distribution else { return Vec::new() };
    [&systemd.controller_manager, &systemd.scheduler].iter().flat_map(|component| service(&component.unit)).collect()
}

fn k3s_node(unit: &str, k3s: &K3sDocument) -> Vec<Thing> {
    let mut needs = [service(unit), paths("/var/lib/rancher/k3s", &["agent"]), paths("/etc/rancher/k3s", &["config.yaml"])].concat();
    needs.extend([Thing::Path("/usr/local/bin/k3s".into()), Thing::Pods]);
    if let SecretDocument::File(token) = &k3s.token {
        needs.push(Thing::Path(token.clone()));
    }
    needs
}

fn node(settings: &Settings<'_>) -> Vec<Thing> {
    match &settings.cluster().distribution {
        DistributionDocument::K3s(k3s) => k3s_node("k3s-agent", k3s),
        DistributionDocument::Systemd(systemd) => {
            let flannel = systemd.flannel.iter().map(|flannel| &flannel.setting);
            [&systemd.kubelet, &systemd.node_proxy]
                .into_iter()
                .chain(flannel)
                .flat_map(|setting| [Thing::Unit(setting.unit.clone()), Thing::Path(setting.file.clone())])
                .chain([Thing::Pods])
                .collect()
        }
        DistributionDocument::Kubeadm(_) | DistributionDocument::Kubean(_) | DistributionDocument::Kubespray(_) => {
            let files =
                [paths("/etc/kubernetes", &["kubelet.conf"]), paths("/var/lib", &["kubelet"]), paths(settings.certificates(), &["ca.crt"])];
            [files.concat(), vec![Thing::Unit("kubelet".into()), Thing::Pods]].concat()
        }
    }
}

/// keepalived, and what passes connections on behind the address.
fn candidate(settings: &Settings<'_>) -> Vec<Thing> {
    let mut needs = paths("/etc/keepalived", &["keepalived.conf", "check_apiserver.sh"]);
    needs.push(Thing::Unit("keepalived".into()));
    needs.extend(settings.cluster().virtual_ip.iter().filter_map(|address| address.manifest.clone()).map(Thing::Path));
    if settings.cluster().virtual_ip.as_ref().is_some_and(|address| address.password.is_some()) {
        needs.extend(paths("/etc/keepalived", &["auth.conf"]));
    }
    if let Some(balancer) = &settings.cluster().load_balancer {
        needs.extend([Thing::Unit(balancer.program().into()), Thing::Path(balancer.file.clone())]);
        needs.extend(balancer.manifest.clone().map(Thing::Path));
    }
    needs
}
