//! From what both ends share to its part of the document.
//!
//! Takes the model's types apart field by field: a new field of theirs does not compile until it is decided here whether a plan says it.

use crate::format::{
    ArchitectureDocument, ClusterDocument, DatastoreKind, DistributionDocument, EndpointKind, EtcdApiDocument, EtcdDocument, InstallerKind,
    LoadBalancerDocument, SecretDocument, StaticPodDocument, TlsDocument, VirtualIpDocument,
};
use crate::model::{
    Architecture, Balancer, BalancerConfiguration, BalancerProgram, Cluster, Datastore, EndpointProvider, EtcdApi, EtcdProcess,
    EtcdSettings, EtcdTls, Installer, MachineName, MachinePath, Migration, SecretReference, StaticPod, TlsFiles, VirtualIp,
};

pub fn cluster(migration: &Migration, distribution: DistributionDocument) -> ClusterDocument {
    let Cluster { name, architecture: built, etcd: settings, virtual_ip: address, balancer } = &migration.cluster;
    ClusterDocument {
        name: name.to_string(),
        distribution,
        architecture: Some(architecture(built)),
        etcd: etcd(migration, settings),
        virtual_ip: address.as_ref().map(|address| virtual_ip(migration, address)),
        load_balancer: balancer.as_ref().map(|balancer| load_balancer(migration, balancer)),
    }
}

fn architecture(architecture: &Architecture) -> ArchitectureDocument {
    ArchitectureDocument {
        api_port: architecture.api_port.get(),
        datastore: match architecture.datastore {
            Datastore::ExternalEtcd => DatastoreKind::ExternalEtcd,
            Datastore::Sqlite => DatastoreKind::Sqlite,
            Datastore::StackedEtcd { .. } => DatastoreKind::StackedEtcd,
            Datastore::NotDescribed { .. } => DatastoreKind::NotDescribed,
        },
        endpoint: match architecture.endpoint {
            EndpointProvider::Direct(None) | EndpointProvider::Moving { .. } => EndpointKind::ControlPlane,
            EndpointProvider::Keepalived { .. } => EndpointKind::Keepalived,
            EndpointProvider::KubeVip(_) => EndpointKind::KubeVip,
            EndpointProvider::Direct(Some(_)) | EndpointProvider::External(_) => EndpointKind::Unmanaged,
            EndpointProvider::LocalProxy => EndpointKind::LocalProxy,
        },
        installer: match architecture.installer {
            Installer::Token { .. } => InstallerKind::Token,
            Installer::Discovery { .. } => InstallerKind::Discovery,
            Installer::Inventory { .. } => InstallerKind::Inventory,
            Installer::Units { .. } => InstallerKind::Units,
        },
    }
}

fn load_balancer(migration: &Migration, balancer: &Balancer) -> LoadBalancerDocument {
    let Balancer { program, port, configuration, file, has_own_machines, manifest, place: _ } = balancer;
    let is_whole = match configuration {
        BalancerConfiguration::Whole => !migration.edits_load_balancer(),
        BalancerConfiguration::Included => false,
    };
    let program = (**program != BalancerProgram::NGINX).then(|| program.service.to_owned());
    let manifest = manifest.as_ref().map(ToString::to_string);
    LoadBalancerDocument { port: port.get(), program, has_own_machines: *has_own_machines, is_whole, file: file.to_string(), manifest }
}

fn etcd(migration: &Migration, etcd: &EtcdSettings) -> EtcdDocument {
    let EtcdSettings {
        api,
        process,
        client_port,
        peer_port,
        data_dir,
        binary_directory,
        cluster_token,
        user,
        tls,
        // Asked for below, with the names that are not declared.
        member_names: _,
        flags,
        place: _,
    } = etcd;
    let is_member = |machine: &&MachineName| migration.source.is_etcd_member(machine) || migration.target.is_etcd_member(machine);
    let members = migration.machines.keys().filter(is_member);
    EtcdDocument {
        api: match api {
            EtcdApi::V2 => EtcdApiDocument::V2,
            EtcdApi::V3 => EtcdApiDocument::V3,
        },
        client_port: client_port.get(),
        peer_port: peer_port.get(),
        data_dir: data_dir.to_string(),
        binary_directory: binary_directory.to_string(),
        cluster_token: cluster_token.to_string(),
        user: user.to_string(),
        tls: match tls {
            EtcdTls::None => None,
            EtcdTls::Files(files) => Some(certificates(files)),
        },
        member_names: members.map(|machine| (machine.to_string(), etcd.member_name(machine).to_owned())).collect(),
        flags: flags.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
        static_pod: match process {
            EtcdProcess::Service => None,
            EtcdProcess::StaticPod(StaticPod { image, manifest, is_standalone: _ }) => {
                Some(StaticPodDocument { image: image.as_str().to_owned(), manifest: manifest.to_string() })
            }
        },
    }
}

fn certificates(files: &TlsFiles<MachinePath>) -> TlsDocument {
    let TlsFiles { ca, certificate, key, client_certificate, client_key } = files;
    TlsDocument {
        ca: ca.to_string(),
        certificate: certificate.to_string(),
        key: key.to_string(),
        client_certificate: client_certificate.to_string(),
        client_key: client_key.to_string(),
    }
}

fn virtual_ip(migration: &Migration, virtual_ip: &VirtualIp) -> VirtualIpDocument {
    let VirtualIp { address, interface, instance, router_id, password, source_priorities, manifest, former, place: _ } = virtual_ip;
    // In the machines' order: that of the spec's keys has no meaning, and must change no byte.
    let priorities = migration.machines.keys().filter_map(|machine| Some((machine.to_string(), *source_priorities.get(machine)?)));
    VirtualIpDocument {
        address: address.value.to_string(),
        former_address: former.as_ref().map(|former| former.address.value.to_string()),
        name: migration.architecture().virtual_ip_name().map(str::to_owned),
        interface: interface.to_string(),
        router_id: router_id.get(),
        instance: instance.to_string(),
        password: password.as_ref().map(SecretDocument::from),
        source_priorities: priorities.collect(),
        manifest: manifest.as_ref().map(ToString::to_string),
    }
}

impl From<&SecretReference> for SecretDocument {
    fn from(reference: &SecretReference) -> Self {
        match reference {
            SecretReference::File(path) => Self::File(path.to_string()),
            SecretReference::Environment(name) => Self::Env(name.to_string()),
        }
    }
}
