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

/// The same, unless it is the address of a control plane's own API server.
fn own_place<'a>(stage: &Stage<'a>) -> Option<(&'a str, u16)> {
    place(stage).filter(|(host, _)| stage.plan.machines.values().all(|machine| machine.address != *host))
}

/// It is there before the cluster, whose first server is told its address, and it routes to every server of the source.
pub fn start(stage: &Stage<'_>) -> Result<()> {
    let Some((host, _)) = own_place(stage) else { return Ok(()) };
    super::neighbour::appear(stage, host)?;
    route_to(stage, &stage.plan.before.api_servers)
}

/// Who manages it has changed it: it routes to these servers alone, and skips one that does not accept connections.
pub fn route_to(stage: &Stage<'_>, servers: &[String]) -> Result<()> {
    let Some((_, port)) = own_place(stage) else { return Ok(()) };
    let mut upstreams = String::new();
    for machine in servers {
        let server = std::net::SocketAddr::new(stage.address(machine)?, stage.api_port());
        upstreams.push_str(&format!("    server {server} max_fails=1 fail_timeout=2s;\n"));
    }
    let configuration = format!(
        "include /etc/nginx/modules-enabled/*.conf;\npid {DESK}/balancer.pid;\nerror_log {DESK}/balancer.log;\nevents {{}}\nstream {{\n  upstream servers {{\n\
         {upstreams}  }}\n  server {{\n    listen {port};\n    listen [::]:{port};\n    proxy_pass servers;\n    proxy_connect_timeout 1s;\n  }}\n}}\n"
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
