//! The API endpoint of clients in the source and in the target, as `host:port`.

use super::Cluster;
use crate::format::{EndpointChange, MachineDocument};

/// None if both are the same, or if nodes use a local proxy.
pub(super) fn change(cluster: Cluster<'_>) -> Option<EndpointChange> {
    let from = endpoint(cluster, &cluster.topology.source.api, |machine| &machine.address)?;
    let to = endpoint(cluster, &cluster.topology.target.api, |machine| machine.new_address.as_ref().unwrap_or(&machine.address))?;
    // The name stays, and its address changes.
    let moved =
        cluster.settings.virtual_ip.as_ref().and_then(|virtual_ip| Some([virtual_ip.former_address.as_ref()?, &virtual_ip.address]));
    match moved.filter(|_| from == to).map(|both| both.map(|network| network.split('/').next().unwrap_or_default())) {
        Some([old, new]) => Some(EndpointChange { from: format!("{from} ({old})"), to: format!("{to} ({new})") }),
        None => (from != to).then_some(EndpointChange { from, to }),
    }
}

/// `api` is the field of a topology: a keyword, or the name of a control plane.
fn endpoint(cluster: Cluster<'_>, api: &str, address: fn(&MachineDocument) -> &String) -> Option<String> {
    let (settings, distribution) = (cluster.settings, &cluster.settings.distribution);
    let (host, port) = match api {
        "formerEndpoint" if cluster.replaced_endpoint.is_some() => return cluster.replaced_endpoint.map(str::to_owned),
        "formerEndpoint" => distribution.former_endpoint()?,
        "loadBalancer" => {
            // It may be the address of a control plane that changes it in place.
            let (host, port) = distribution.unmanaged_endpoint()?;
            (cluster.machines.values().find(|machine| machine.address == host).map_or(host, |machine| address(machine)), port)
        }
        "virtualIp" => {
            let virtual_ip = settings.virtual_ip.as_ref()?;
            let host = virtual_ip.name.as_deref().or(virtual_ip.address.split('/').next())?;
            (host, settings.load_balancer.as_ref().map_or(settings.architecture().api_port, |balancer| balancer.port))
        }
        machine => (address(cluster.machines.get(machine)?).as_str(), settings.architecture().api_port),
    };
    Some(if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") })
}
