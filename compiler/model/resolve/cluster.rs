//! What both ends share: the distribution, etcd's settings, and the names of etcd's members.
//!
//! The rules for the virtual IP and for the load balancer have their own files.

use indexmap::IndexMap;

use super::context::{Context, Machines};
use super::rules::{Resolved, Rules};
use super::topology::Roles;
use super::{balancer, changes, etcd_flags, etcd_pods, ports, virtual_ip};
use crate::diag::{Code, Diagnostic};
use crate::model::{
    AbsolutePath, Cluster, ClusterName, EndpointProvider, EnvironmentName, EtcdApi, EtcdSettings, EtcdTls, MachineName, MachinePath,
    MemberName, Port, SecretReference, TlsFiles, Token, UserName,
};
use crate::source::Place;
use crate::spec::v1alpha1 as spec;

pub fn resolve<D: Rules>(context: &mut Context<'_>, section: &D::Written, machines: &Machines) -> Option<(Cluster, D)> {
    let written = &context.document.migration.spec.cluster;
    let name = context.parse("/spec/cluster/name", &written.name.0, ClusterName::parse);
    let balancer = balancer::resolve(context);
    let distribution = D::resolve(context, section, machines);
    let reads_shared_keys = !context.profile.manages_etcd_and_endpoint;
    if reads_shared_keys && !context.profile.allows_etcd_v2 {
        refuse_etcd_v2(context);
    }
    if reads_shared_keys && !context.profile.allows_static_pods {
        etcd_pods::refuse(context);
    }
    let etcd = D::etcd(context, distribution.as_ref(), machines);
    let virtual_ip = match written.virtual_ip.as_ref().filter(|_| reads_shared_keys) {
        Some(written) => Some(virtual_ip::resolve(context, written, machines)?),
        None => None,
    };
    let distribution = distribution?;
    let mut architecture = distribution.architecture();
    if virtual_ip.is_some() && architecture.endpoint == EndpointProvider::Direct(None) {
        architecture.endpoint = EndpointProvider::Keepalived { name: None };
    }
    if architecture.has_inventory() {
        architecture.endpoint_change = super::new_load_balancer::change(context, machines, &architecture);
    }
    Some((Cluster { name: name?, architecture, etcd: etcd?, virtual_ip, balancer }, distribution))
}

/// Etcd's v2 API is for clusters whose data is there.
fn refuse_etcd_v2(context: &mut Context<'_>) {
    const API: &str = "/spec/cluster/etcd/api";
    if context.document.migration.spec.cluster.etcd.as_ref().is_some_and(|etcd| etcd.api == spec::EtcdApi::V2) {
        let place = context.place(API);
        let diagnostic = Diagnostic::at(Code::M807, &place, "expected `api: v3` with this distribution, found `v2`")
            .why("its API servers store their data in etcd's v3 API.");
        context.find(diagnostic.help("remove the line"));
    }
}

/// Checks the cluster's settings against both topologies.
pub fn compare(context: &mut Context<'_>, distribution: &impl Rules, resolved: &Resolved<'_>) {
    changes::check_supported(context, distribution, resolved);
    ports::check(context, distribution, resolved);
    distribution.check(context, resolved);
}

const ETCD: &str = "/spec/cluster/etcd";

/// The settings under `cluster.etcd`.
pub fn etcd(context: &mut Context<'_>, machines: &Machines) -> Option<EtcdSettings> {
    let default = spec::Etcd::default();
    let written = context.document.migration.spec.cluster.etcd.as_ref().unwrap_or(&default);
    let place = context.key(ETCD);
    let data_dir = context.parse(&format!("{ETCD}/dataDir"), &written.data_dir.0, AbsolutePath::parse);
    let binary_directory = context.parse(&format!("{ETCD}/binaryDirectory"), &written.binary_directory.0, AbsolutePath::parse);
    let cluster_token = context.parse(&format!("{ETCD}/clusterToken"), &written.cluster_token.0, Token::parse);
    let user = context.parse(&format!("{ETCD}/user"), &written.user.0, UserName::parse);
    let tls = tls(context, written.tls.as_ref(), &place);
    let flags = etcd_flags::resolve(context, &written.flags);
    let process = etcd_pods::resolve(context, written.runs.as_ref());
    let mut member_names = IndexMap::new();
    for (machine, name) in &written.member_names {
        let pointer = format!("{ETCD}/memberNames/{}", machine.0);
        let machine = context.machine_at(context.key(&pointer), &machine.0, machines);
        if let (Some(machine), Some(name)) = (machine, context.parse(&pointer, &name.0, MemberName::parse)) {
            member_names.insert(machine.value, name);
        }
    }
    Some(EtcdSettings {
        api: match written.api {
            spec::EtcdApi::V2 => EtcdApi::V2,
            spec::EtcdApi::V3 => EtcdApi::V3,
        },
        process: process?,
        client_port: Port::new(u64::from(written.client_port)).ok()?,
        peer_port: Port::new(u64::from(written.peer_port)).ok()?,
        data_dir: data_dir?,
        binary_directory: binary_directory?,
        cluster_token: cluster_token?,
        user: user?,
        tls: tls?,
        member_names,
        flags,
        place,
    })
}

fn tls(context: &mut Context<'_>, written: Option<&spec::Tls>, etcd: &Place) -> Option<EtcdTls> {
    let files = match written {
        Some(spec::Tls::Files(files)) => files,
        Some(spec::Tls::None(spec::NoTls::None)) => return Some(EtcdTls::None),
        // No command of such a plan talks to etcd.
        None if context.profile.etcd_is_unused => return Some(EtcdTls::None),
        None => {
            let diagnostic = Diagnostic::at(Code::M301, etcd, "expected `tls` in `cluster.etcd`, found none")
                .why("anyone who can reach the client port can read and write all data of the cluster, including Secrets.")
                .help_copy("give the certificates that the members use", TLS_EXAMPLE)
                .help_copy("or confirm that etcd uses plain HTTP", "tls: none");
            context.find(diagnostic);
            return Some(EtcdTls::None);
        }
    };
    let mut path = |field: &str, path: &spec::word::MachinePath| context.parse(&format!("{ETCD}/tls/{field}"), &path.0, MachinePath::parse);
    let (ca, certificate, key) = (path("ca", &files.ca), path("certificate", &files.certificate), path("key", &files.key));
    let (client_certificate, client_key) = (path("clientCertificate", &files.client_certificate), path("clientKey", &files.client_key));
    Some(EtcdTls::Files(TlsFiles {
        ca: ca?,
        certificate: certificate?,
        key: key?,
        client_certificate: client_certificate?,
        client_key: client_key?,
    }))
}

const TLS_EXAMPLE: &str = "tls:
  ca: /etc/etcd/pki/ca.crt
  certificate: /etc/etcd/pki/member.crt
  key: /etc/etcd/pki/member.key
  clientCertificate: /etc/etcd/pki/client.crt
  clientKey: /etc/etcd/pki/client.key";

/// A reference to a secret, as its types.
pub fn secret(context: &mut Context<'_>, pointer: &str, written: &spec::Secret) -> Option<SecretReference> {
    match (&written.file, &written.env) {
        (Some(file), _) => context.parse(&format!("{pointer}/file"), &file.0, AbsolutePath::parse).map(SecretReference::File),
        (None, Some(env)) => context.parse(&format!("{pointer}/env"), &env.0, EnvironmentName::parse).map(SecretReference::Environment),
        (None, None) => None,
    }
}

/// Members must have different names, defaults included; a name for no member is a slip.
pub fn check_member_names(context: &mut Context<'_>, etcd: &EtcdSettings, source: &Roles, target: &Roles) {
    let members: IndexMap<&MachineName, &Place> = source.etcd.iter().chain(&target.etcd).map(|role| (&role.value, &role.place)).collect();
    for machine in etcd.member_names.keys().filter(|machine| !members.contains_key(*machine)) {
        let place = context.key(&format!("{ETCD}/memberNames/{machine}"));
        let label = format!("expected a machine of `source.etcd` or `target.etcd`, found `{machine}`");
        context.find(Diagnostic::at(Code::M303, &place, label).help("remove the entry, or list the machine as a member"));
    }
    let mut owners: IndexMap<&str, &MachineName> = IndexMap::new();
    for (machine, role) in &members {
        let name = etcd.member_name(machine);
        let Some(other) = owners.insert(name, machine) else { continue };
        let place_of = |machine: &MachineName, role: &Place| {
            let pointer = format!("{ETCD}/memberNames/{machine}");
            if context.document.has(&pointer) { context.place(&pointer) } else { role.clone() }
        };
        let there = members.get(other).map_or_else(|| (*role).clone(), |role| place_of(other, role));
        let label = format!("expected another name for `{machine}` than `{name}`, which is the name of `{other}`");
        context.find(Diagnostic::at(Code::M302, &place_of(machine, role), label).related(there.span, format!("`{other}` has it")));
    }
}
