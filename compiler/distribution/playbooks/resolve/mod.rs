//! The parts of a spec that mean the same for all distributions with kubespray.

pub mod checks;
pub mod systems;

use std::net::IpAddr;

use indexmap::IndexMap;

use super::installation::{EtcdDeployment, Installation, LoadBalancer};
use crate::diag::{Code, Diagnostic};
use crate::model::resolve::addresses::{check_usable, parse_address};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::rules::{Profile, WrittenEndpoint};
use crate::model::resolve::{ports, stacked_etcd};
use crate::model::{AbsolutePath, EtcdApi, EtcdJoin, EtcdProcess, EtcdSettings, EtcdTls, MachinePath, Port, TlsFiles, Token, UserName};
use crate::spec::v1alpha1 as spec;

const ETCD: &str = "/spec/cluster/etcd";

/// The section of a distribution in the spec, and the parts of findings that depend on it.
#[derive(Debug, Clone, Copy)]
pub struct Section {
    /// Its key under `cluster.distribution`.
    pub key: &'static str,
    /// The JSON pointer of `kubeletMaxPods`.
    pub max_pods: &'static str,
    /// What contains kubespray, with its article.
    pub container: &'static str,
    pub kube_vip_help: &'static str,
    /// The text to copy that makes control planes schedulable, if the spec has a key for that.
    pub takes_pods: Option<&'static str>,
}

impl Section {
    pub fn at(self, field: &str) -> String {
        format!("/spec/cluster/distribution/{}/{field}", self.key)
    }

    pub fn profile(self, context: &Context<'_>, kubelet_max_pods: u32, has_balancer: bool) -> Profile {
        Profile {
            manages_etcd_and_endpoint: true,
            endpoint: has_balancer.then(|| WrittenEndpoint {
                is_new: context.document.added.replaced_endpoint.is_some(),
                ..WrittenEndpoint::load_balancer(context.key(&self.at("loadBalancer")))
            }),
            // `checks` compares all roles of a machine, etcd included.
            allows_role_changes: true,
            max_pods: Some((kubelet_max_pods, self.max_pods)),
            ..Profile::default()
        }
    }
}

impl From<spec::EtcdDeployment> for EtcdDeployment {
    fn from(written: spec::EtcdDeployment) -> Self {
        match written {
            spec::EtcdDeployment::Host => Self::Host,
            spec::EtcdDeployment::Kubeadm => Self::Kubeadm,
        }
    }
}

pub fn ports(installation: &Installation, is_control_plane: bool) -> Vec<(u16, &'static str)> {
    let runs_etcd_pod = is_control_plane && installation.etcd_deployment == EtcdDeployment::Kubeadm;
    runs_etcd_pod.then_some((Port::ETCD_METRICS.get(), ports::METRICS)).into_iter().collect()
}

pub fn etcd_join(installation: &Installation) -> (EtcdJoin, &'static str) {
    match installation.etcd_deployment {
        EtcdDeployment::Host => (EtcdJoin::Voter, "every kubespray release adds each member as a voter."),
        EtcdDeployment::Kubeadm => stacked_etcd::join_by_kubeadm(installation.joins_as_learner()),
    }
}

/// What kubespray sets up by itself, or has variables for.
pub fn refuse_own_settings(context: &mut Context<'_>, section: Section) {
    let Section { key, kube_vip_help, .. } = section;
    if context.document.has(ETCD) {
        let diagnostic = Diagnostic::at(Code::M605, &context.key(ETCD), format!("expected no `cluster.etcd` with `{key}`, found settings"))
            .why("kubespray sets up etcd with its own ports, paths and certificates, which the plan knows.");
        context.find(diagnostic.help(format!("remove `etcd` here; set `etcdDeployment` under `{key}` to how it runs")));
    }
    for pointer in ["/spec/cluster/virtualIp", "/spec/source/virtualIp", "/spec/target/virtualIp"] {
        if context.document.has(pointer) {
            let diagnostic = Diagnostic::at(Code::M606, &context.key(pointer), format!("expected no `virtualIp` with `{key}`, found one"))
                .why(
                    "the plan can only move a virtual IP that keepalived manages; with kubespray, kube-vip or a load balancer has the \
                      address.",
                )
                .help(kube_vip_help);
            context.find(diagnostic);
        }
    }
}

pub fn load_balancer(
    context: &mut Context<'_>,
    section: Section,
    written: &spec::LoadBalancer,
    machines: &Machines,
) -> Option<LoadBalancer> {
    let pointer = section.at("loadBalancer/address");
    let address: IpAddr = context.parse_address(&pointer, &written.address.0, parse_address)?;
    let place = context.place(&pointer);
    check_usable(context, &place, address);
    if let Some(machine) = machines.values().find(|machine| machine.has_address(address)) {
        let there = context.place(&format!("/spec/machines/{}/address", machine.name));
        let label = format!("expected the address of a load balancer in front of the machines, found that of `{}`", machine.name);
        let diagnostic = Diagnostic::at(Code::M616, &place, label)
            .related(there.span, format!("`{}` has it", machine.name))
            .why("clients that use the address of one machine lose the API when that machine leaves.");
        context.find(diagnostic.help("remove `loadBalancer`: without it each worker has a proxy with every control plane as upstream"));
    }
    Some(LoadBalancer { address, port: Port::new(u64::from(written.port)).ok()? })
}

/// etcd as kubespray sets it up; it is the same in all releases (kubespray v2.23 to v2.31, `roles/etcd/defaults`).
pub fn etcd(context: &Context<'_>, section: Section, installation: &Installation) -> Option<EtcdSettings> {
    Some(EtcdSettings {
        api: EtcdApi::V3,
        // The installer runs its members by itself.
        process: EtcdProcess::Service,
        client_port: Port::new(2379).ok()?,
        peer_port: Port::new(2380).ok()?,
        data_dir: AbsolutePath::parse("/var/lib/etcd").ok()?,
        binary_directory: AbsolutePath::parse("/usr/local/bin").ok()?,
        cluster_token: Token::parse("k8s_etcd").ok()?,
        user: UserName::parse("root").ok()?,
        tls: EtcdTls::Files(certificates(installation.etcd_deployment)?),
        member_names: IndexMap::new(),
        flags: IndexMap::new(),
        place: context.key(&section.at("etcdDeployment")),
    })
}

/// Where kubespray puts them: by the machine's name, or where kubeadm does (kubespray v2.23 to v2.31: roles/etcd/tasks/join_etcd_member.yml,
/// roles/remove-node/remove-etcd-node).
fn certificates(deployment: EtcdDeployment) -> Option<TlsFiles<MachinePath>> {
    let (directory, [ca, certificate, key, client_certificate, client_key]) = match deployment {
        EtcdDeployment::Host => {
            let files = ["ca.pem", "member-{machine}.pem", "member-{machine}-key.pem", "admin-{machine}.pem", "admin-{machine}-key.pem"];
            ("/etc/ssl/etcd/ssl", files)
        }
        EtcdDeployment::Kubeadm => ("/etc/kubernetes/ssl/etcd", ["ca.crt", "server.crt", "server.key", "server.crt", "server.key"]),
    };
    let path = |name: &str| MachinePath::parse(&format!("{directory}/{name}")).ok();
    Some(TlsFiles {
        ca: path(ca)?,
        certificate: path(certificate)?,
        key: path(key)?,
        client_certificate: path(client_certificate)?,
        client_key: path(client_key)?,
    })
}
