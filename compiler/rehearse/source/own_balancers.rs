//! The source's load balancers behind the virtual IP, as somebody wrote them by hand: with the timeouts of the program, and a weak check or none.

use std::net::SocketAddr;

use crate::format::{LoadBalancerDocument, StepDocument};
use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;
use crate::rehearse::together;

const NGINX: &str =
    "include /etc/nginx/modules-enabled/*.conf;\nworker_processes 1;\npid /run/nginx.pid;\nevents {\n    worker_connections 1024;\n}\n";
const HAPROXY: &str = "global\n    daemon\n    maxconn 1000\n\ndefaults\n    mode http\n    option redispatch\n    timeout connect 5s\n    timeout client 35s\n    timeout server 35s\n\n";
/// What else HAProxy serves where the API has a file of its own.
const STATISTICS: &str = "listen statistics\n    bind 127.0.0.1:1936\n    stats enable\n";

/// With `configuration: edited` the plan does not own the file, which may still be the only one.
fn is_main_file(balancer: &LoadBalancerDocument) -> bool {
    balancer.is_whole || ["/etc/haproxy/haproxy.cfg", "/etc/nginx/nginx.conf"].contains(&balancer.file.as_str())
}

pub fn start(stage: &Stage<'_>) -> Result<()> {
    let Some(balancer) = &stage.cluster().load_balancer else { return Ok(()) };
    let source = &stage.plan.topology.source;
    let servers = source.control_plane.iter().map(|machine| Ok((machine, SocketAddr::new(stage.address(machine)?, stage.api_port()))));
    let configuration = configuration(balancer, &servers.collect::<Result<Vec<_>>>()?);
    together::each(stage.world.machines(), |machine| install(stage, machine))?;
    let machines = if balancer.has_own_machines || source.virtual_ip.is_empty() { &source.virtual_ip } else { &source.control_plane };
    // With `sourceMachines`, the first step about the load balancer of a machine may start it.
    let lacks_one = |machine: &&String| {
        let own = |step: &&StepDocument| {
            step.id.ends_with(&format!("/{machine}.load-balancer")) || step.id.ends_with(&format!("/{machine}/remove"))
        };
        !source.virtual_ip.contains(machine) && stage.plan.steps.iter().find(own).is_some_and(|step| step.verb().ends_with(".start"))
    };
    let machines: Vec<String> = machines.iter().filter(|machine| !lacks_one(machine)).cloned().collect();
    let started = together::each(&machines, |machine| {
        stage.world.write(machine, &balancer.file, "0644", &configuration)?;
        let mounts = [(balancer.file.as_str(), "/usr/local/etc/haproxy/haproxy.cfg")];
        match &balancer.manifest {
            Some(manifest) => super::static_pod::place(stage, machine, manifest, "haproxy:2.8", &mounts),
            None => stage.shell(machine, &format!("systemctl enable --now {}", balancer.program())).map(|_| ()),
        }
    });
    started.map(|_| ())
}

/// What a machine has before anybody configures the API there.
pub fn install(stage: &Stage<'_>, machine: &str) -> Result<()> {
    let Some(balancer) = &stage.cluster().load_balancer else { return Ok(()) };
    let folder = balancer.file.rsplit_once('/').map_or("", |(folder, _)| folder);
    let write = |path, text: &str| stage.world.write(machine, path, "0644", text);
    match (balancer.program(), is_main_file(balancer)) {
        _ if balancer.manifest.is_some() => stage.shell(machine, "rm -rf /etc/haproxy").map(|_| ()),
        ("haproxy", true) => write("/etc/haproxy/haproxy.cfg", HAPROXY),
        ("haproxy", false) => {
            stage.shell(machine, &format!("mkdir -p {folder}"))?;
            write("/etc/default/haproxy", &format!("EXTRAOPTS=\"-f {folder}\"\n"))?;
            write("/etc/haproxy/haproxy.cfg", &format!("{HAPROXY}{STATISTICS}"))
        }
        (_, true) => write("/etc/nginx/nginx.conf", NGINX),
        (_, false) => write("/etc/nginx/nginx.conf", &format!("{NGINX}stream {{\n    include {folder}/*.conf;\n}}\n")),
    }
}

fn configuration(balancer: &LoadBalancerDocument, servers: &[(&String, SocketAddr)]) -> String {
    let (port, is_ipv6) = (balancer.port, servers.iter().any(|(_, place)| place.is_ipv6()));
    if balancer.program() == "haproxy" {
        let lines: String = servers.iter().map(|(name, place)| format!("    server {name} {place} check\n")).collect();
        let (head, any) = (if is_main_file(balancer) { HAPROXY } else { "" }, if is_ipv6 { "::" } else { "*" });
        return format!(
            "{head}frontend api\n    bind {any}:{port}\n    mode tcp\n    default_backend servers\n\nbackend servers\n    mode tcp\n{lines}"
        );
    }
    let lines: String = servers.iter().map(|(_, place)| format!("        server {place} max_fails=0;\n")).collect();
    let any = if is_ipv6 { "[::]:" } else { "" };
    let block = format!(
        "    upstream apiserver {{\n{lines}    }}\n    server {{\n        listen {any}{port};\n        proxy_pass apiserver;\n    }}\n"
    );
    if is_main_file(balancer) { format!("{NGINX}stream {{\n{block}}}\n") } else { block }
}
