//! A load balancer in front of the API that the plan does not manage: a real nginx beside the hosts, which somebody else changes when the plan
//! asks for it.

use crate::rehearse::finding::{Result, Stop};
use crate::rehearse::stage::Stage;
use crate::rehearse::world::DESK;

const LOADS_OR_STARTS: &str = "PATH=$PATH:/usr/sbin:/sbin
if nginx -c \"$1\" -s reload 2>/dev/null; then exit 0; fi
exec nginx -c \"$1\" >\"$1.log\" 2>&1 </dev/null";

/// Host and port, if the plan has one.
pub fn place<'a>(stage: &Stage<'a>) -> Option<(&'a str, u16)> {
    stage.plan.cluster.distribution.unmanaged_endpoint()
}

/// The endpoints of before and after the plan, each with the address that a machine holds for it; none where this load balancer answers.
fn endpoints<'s>(stage: &'s Stage<'_>) -> Vec<(&'s str, u16, Option<&'s str>)> {
    let of_a_machine = |host| stage.plan.machines.values().map(|machine| machine.address.as_str()).find(|address| *address == host);
    let kube_vip = stage.kubeadm().and_then(|kubeadm| Some(kubeadm.kube_vip.as_ref()?.address.as_str()));
    let of_the_source = stage.virtual_ip().filter(|_| !stage.plan.topology.source.virtual_ip.is_empty()).or(kube_vip);
    let former = stage.cluster().distribution.former_endpoint().map(|(host, port)| {
        let may_be = |address: &&str| port == stage.endpoint_port() && (*address == host || host.parse::<std::net::IpAddr>().is_err());
        (host, port, of_a_machine(host).or(of_the_source.filter(may_be)))
    });
    let unmanaged = place(stage).map(|(host, port)| (host, port, of_a_machine(host).or(kube_vip)));
    let keepalived = stage.virtual_host().map(|host| (host, stage.endpoint_port(), stage.virtual_ip()));
    [former, unmanaged, keepalived].into_iter().flatten().collect()
}

/// It is there before the cluster, whose first server is told its address, and it routes to every server of the source.
pub fn start(stage: &Stage<'_>) -> Result<()> {
    for (host, _, held) in endpoints(stage) {
        held.map_or_else(|| super::neighbour::appear(stage, host), |address| super::neighbour::name(stage, host, address))?;
    }
    route_to(stage, &stage.plan.before.api_servers)
}

/// Who manages it has changed it: it routes to these servers alone, and skips one that does not accept connections.
pub fn route_to(stage: &Stage<'_>, servers: &[String]) -> Result<()> {
    let ports: std::collections::BTreeSet<u16> =
        endpoints(stage).into_iter().filter_map(|(_, port, held)| held.is_none().then_some(port)).collect();
    if ports.is_empty() || servers.is_empty() {
        return Ok(());
    }
    let listeners: String = ports.iter().map(|port| format!("    listen {port};\n    listen [::]:{port};\n")).collect();
    let mut upstreams = String::new();
    for machine in servers {
        let server = std::net::SocketAddr::new(stage.address(machine)?, stage.api_port());
        upstreams.push_str(&format!("    server {server} max_fails=1 fail_timeout=2s;\n"));
    }
    let configuration = format!(
        "include /etc/nginx/modules-enabled/*.conf;\npid {DESK}/balancer.pid;\nerror_log {DESK}/balancer.log;\nevents {{}}\nstream {{\n  upstream servers {{\n\
         {upstreams}  }}\n  server {{\n{listeners}    proxy_pass servers;\n    proxy_connect_timeout 1s;\n  }}\n}}\n"
    );
    let file = format!("{DESK}/balancer.conf");
    stage.world.observe_with("tee", &[&file], Some(&configuration))?;
    let started = stage.world.observe("sh", &["-c", LOADS_OR_STARTS, "sh", &file])?;
    if started.succeeded() {
        return Ok(());
    }
    let said = stage.world.observe("cat", &[&format!("{file}.log")])?;
    Err(Stop::Machine(format!("the load balancer in front of the API does not start: {}{}", said.stdout, started.stderr)))
}
