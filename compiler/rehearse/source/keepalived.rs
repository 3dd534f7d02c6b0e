//! The source's virtual IP: keepalived as old documents configure it, its password in the file, no check of what it leads to.

use crate::format::{SecretDocument, VirtualIpDocument};
use crate::rehearse::compare::holders;
use crate::rehearse::finding::Result;
use crate::rehearse::stage::{Stage, VRRP_PASSWORD};

const CONFIGURATION: &str = "/etc/keepalived/keepalived.conf";
const CHECK: &str = "/etc/keepalived/check_apiserver.sh";

pub fn start(stage: &Stage<'_>) -> Result<()> {
    let Some(virtual_ip) = &stage.cluster().virtual_ip else { return Ok(()) };
    hand_out(stage)?;
    let candidates = &stage.plan.topology.source.virtual_ip;
    // kubeadm's guide has one MASTER, which takes the address back, and equal backups (kubernetes/kubeadm, docs/ha-considerations.md).
    let is_of_the_guide = stage.kubeadm().is_some_and(|kubeadm| kubeadm.is_stacked) && virtual_ip.source_priorities.is_empty();
    for (index, machine) in candidates.iter().enumerate() {
        let (usual, state) = match (is_of_the_guide, index) {
            (true, 0) => (101, "MASTER"),
            (true, _) => (100, "BACKUP"),
            (false, _) => (100_usize.saturating_sub(10 * index), "BACKUP\n    nopreempt"),
        };
        let priority = virtual_ip.source_priorities.get(machine).copied().map_or(usual, usize::from);
        stage.world.write(machine, CONFIGURATION, "0644", &configuration(stage, virtual_ip, priority, state))?;
        match &virtual_ip.manifest {
            Some(manifest) => start_pod(stage, machine, manifest)?,
            None => stage.shell(machine, "systemctl enable --now keepalived").map(|_| ())?,
        }
    }
    Ok(())
}

fn start_pod(stage: &Stage<'_>, machine: &str, manifest: &str) -> Result<()> {
    let check = format!("#!/bin/sh\nexec curl -sfk --max-time 2 -o /dev/null https://localhost:{}/healthz\n", stage.endpoint_port());
    stage.world.write(machine, CHECK, "0755", &check)?;
    let mounts = [(CONFIGURATION, "/usr/local/etc/keepalived/keepalived.conf"), (CHECK, CHECK)];
    super::static_pod::place(stage, machine, manifest, "osixia/keepalived:2.0.20", &mounts)
}

/// Candidates take some seconds to agree, in which the rest is built.
pub fn wait(stage: &Stage<'_>) -> Result<()> {
    let has_none = stage.plan.topology.source.virtual_ip.is_empty();
    stage.wait_until("one machine holds the virtual IP", || Ok(has_none || holders(stage)?.len() == 1))
}

/// Where the spec says that the password lies in a file, somebody has put it on every candidate before the plan.
pub fn hand_out(stage: &Stage<'_>) -> Result<()> {
    let password = stage.cluster().virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.password.as_ref());
    let Some(SecretDocument::File(path)) = password else { return Ok(()) };
    let topology = &stage.plan.topology;
    let mut candidates = topology.source.virtual_ip.iter().chain(&topology.target.virtual_ip);
    candidates.try_for_each(|machine| stage.world.write(machine, path, "0600", &format!("{VRRP_PASSWORD}\n")))
}

fn configuration(stage: &Stage<'_>, virtual_ip: &VirtualIpDocument, priority: usize, state: &str) -> String {
    let topology = &stage.plan.topology;
    // Where candidates stay, the spec names the instance as it is; otherwise nothing depends on its name.
    let stays = topology.source.virtual_ip.iter().any(|machine| topology.target.virtual_ip.contains(machine));
    let instance = if stays { virtual_ip.instance.as_str() } else { "VI_1" };
    let authentication = match &virtual_ip.password {
        Some(_) => format!("    authentication {{\n        auth_type PASS\n        auth_pass {VRRP_PASSWORD}\n    }}\n"),
        None => String::new(),
    };
    // Without `router_id`, keepalived first waits some seconds for a DNS that a rehearsal does not have.
    format!(
        "global_defs {{\n    router_id source\n}}\nvrrp_instance {instance} {{\n    state {state}\n    interface {interface}\n    \
         virtual_router_id {id}\n    priority {priority}\n    advert_int 1\n{authentication}    virtual_ipaddress {{\n        {address}\n    }}\n}}\n",
        interface = virtual_ip.interface,
        id = virtual_ip.router_id,
        // Without a prefix length, as keepalived's own examples have it.
        address =
            if virtual_ip.address.contains(':') { virtual_ip.address.split('/').next().unwrap_or_default() } else { &virtual_ip.address },
    )
}
