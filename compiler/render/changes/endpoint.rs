//! The API endpoint of clients in the source and in the target, as `host:port`.

use super::Cluster;
use crate::render::document::{DistributionDocument, EndpointChange};

/// None if both are the same, or if nodes use a local proxy.
pub(super) fn change(cluster: Cluster<'_>) -> Option<EndpointChange> {
    let (from, to) = (endpoint(cluster, &cluster.topology.source.api)?, endpoint(cluster, &cluster.topology.target.api)?);
    (from != to).then_some(EndpointChange { from, to })
}

/// `api` is the field of a topology: a keyword, or the name of a control plane.
fn endpoint(cluster: Cluster<'_>, api: &str) -> Option<String> {
    let (settings, distribution) = (cluster.settings, &cluster.settings.distribution);
    let (host, port) = match api {
        "formerEndpoint" => distribution.former_endpoint()?,
        "loadBalancer" => distribution.unmanaged_endpoint()?,
        "virtualIp" => {
            let virtual_ip = settings.virtual_ip.as_ref()?;
            let host = virtual_ip.name.as_deref().or(virtual_ip.address.split('/').next())?;
            (host, settings.load_balancer.as_ref().map_or(api_port(distribution), |balancer| balancer.port))
        }
        machine => (cluster.machines.get(machine)?.address.as_str(), api_port(distribution)),
    };
    Some(if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") })
}

fn api_port(distribution: &DistributionDocument) -> u16 {
    match distribution {
        DistributionDocument::K3s(k3s) => k3s.https_listen_port,
        DistributionDocument::Kubeadm(kubeadm) => kubeadm.api_server_port,
        DistributionDocument::Systemd(systemd) => systemd.api_server_port,
        // A spec with another `kube_apiserver_port` is refused.
        DistributionDocument::Kubean(_) => 6443,
    }
}
