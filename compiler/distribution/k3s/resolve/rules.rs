//! The part of k3s in resolving a spec.

use std::net::SocketAddr;

use super::{K3S, embedded, ocboot_checks, paths};
use crate::diag::Code;
use crate::distribution::k3s::keepalived_pod::PRIORITIES;
use crate::distribution::k3s::model::{EtcdMode, K3s};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::rules::{BalancerPlacement, Profile, Resolved, Rules, StackedEtcd, WrittenEndpoint};
use crate::model::resolve::{cluster, virtual_ip};
use crate::model::{Architecture, Cluster, EtcdSettings, Machine, SecretReference};
use crate::spec::v1alpha1 as spec;

/// On every node of k3s: the load balancer of an agent or the inner API of a server.
const K3S_NODE: (u16, &str) = (6444, "k3s's inner API");

/// On servers of k3s.
const K3S_SERVER: (u16, &str) = (10258, "the cloud controller manager");

impl Rules for K3s {
    type Written = spec::K3s;

    fn profile(context: &Context<'_>, written: &spec::K3s) -> Profile {
        Profile {
            stacked_etcd: (written.datastore != spec::Datastore::External).then_some(StackedEtcd { code: Code::M214, help: None }),
            other_datastores: Some("for a single server without etcd, write `datastore: sqlite`; PostgreSQL and MySQL are not supported"),
            load_balancer: if written.ocboot.is_some() { BalancerPlacement::Nowhere } else { BalancerPlacement::OwnMachines },
            endpoint: written.load_balancer.as_ref().map(|_| WrittenEndpoint::load_balancer(context.key(&format!("{K3S}/loadBalancer")))),
            keepalived_priorities: written.ocboot.as_ref().map(|_| PRIORITIES),
            allows_role_changes: written.ocboot.is_none(),
            allows_dots_in_names: written.ocboot.is_none(),
            api_port_key: Some("/spec/cluster/distribution/k3s/httpsListenPort"),
            ..Profile::default()
        }
    }

    fn resolve(context: &mut Context<'_>, written: &spec::K3s, machines: &Machines) -> Option<Self> {
        super::resolve(context, written, machines)
    }

    fn etcd(context: &mut Context<'_>, resolved: Option<&Self>, machines: &Machines) -> Option<EtcdSettings> {
        match resolved {
            Some(k3s) if k3s.datastore != EtcdMode::External => embedded::etcd(context, &k3s.data_dirs.server),
            Some(_) | None => cluster::etcd(context, machines),
        }
    }

    fn architecture(&self) -> Architecture {
        Self::architecture(self)
    }

    fn check(&self, context: &mut Context<'_>, resolved: &Resolved<'_>) {
        let Resolved { cluster, machines, source, target, temporary } = *resolved;
        virtual_ip::compare(context, cluster.virtual_ip.as_ref(), source, target, machines);
        if self.datastore == EtcdMode::External {
            cluster::check_member_names(context, &cluster.etcd, source, target);
        }
        ocboot_checks::check(context, &ocboot_checks::Subject { cluster, k3s: self, machines, source, target, temporary });
        paths::check(context, self, &cluster.etcd, machines, source, target);
    }

    fn ports(&self, is_control_plane: bool) -> Vec<(u16, &'static str)> {
        if is_control_plane { vec![K3S_NODE, K3S_SERVER] } else { vec![K3S_NODE] }
    }

    fn first_server_command(&self, cluster: &Cluster, running: &[&Machine]) -> Option<String> {
        let etcd = &cluster.etcd;
        let url = |machine: &&Machine| format!("{}://{}", etcd.scheme(), SocketAddr::new(machine.address, etcd.client_port.get()));
        let endpoints = running.iter().map(url).collect::<Vec<_>>().join(",");
        let token = match &self.token {
            SecretReference::File(path) => format!("--token-file={path}"),
            SecretReference::Environment(name) => format!("--token=\"${name}\""),
        };
        let files = etcd.tls.files_of("MACHINE").map_or(String::new(), |files| {
            let (ca, certificate, key) = (files.ca, files.client_certificate, files.client_key);
            format!(" --datastore-cafile={ca} --datastore-certfile={certificate} --datastore-keyfile={key}")
        });
        Some(format!("k3s server --datastore-endpoint={endpoints}{files} {token}"))
    }
}
