//! The source's servers where ocboot has installed them, with the database of Cloudpods beside them.
//!
//! `stand_ins/ocboot/deploy.py` sets them up, from what plan.json says; this file brings what it needs.

use serde_json::json;

use crate::format::{K3sDocument, OcbootDocument};
use crate::rehearse::finding::Result;
use crate::rehearse::stage::{DATABASE_PASSWORD, Stage};
use crate::rehearse::world::WORKSTATION;

use super::{deploy, embedded, k3s, neighbour};

/// ocboot wants 4 processors and 6 GB, however small this machine is.
const LARGE_ENOUGH: &str = r"
printf '#!/bin/sh\necho 4\n' | install -m 0755 /dev/stdin /usr/local/bin/nproc
said=$(sed 's/^MemTotal:.*/MemTotal: 8388608 kB/' /proc/meminfo)
cat <<< $said >/run/meminfo
mount --bind /run/meminfo /proc/meminfo
touch /etc/fstab";

pub fn start_servers(stage: &Stage<'_>, given: &K3sDocument, ocboot: &OcbootDocument) -> Result<()> {
    // The primary of the last run has the highest priority; where the spec names none, it is the first candidate.
    let priority = |machine: &&String| stage.cluster().virtual_ip.as_ref().and_then(|own| own.source_priorities.get(*machine));
    let primary = stage.plan.topology.source.virtual_ip.iter().rev().max_by_key(priority).map_or("", String::as_str);
    embedded::bring(stage, primary)?;
    stage.world.write(WORKSTATION, "/stand-ins/programs/k3s", "0755", &k3s::program(given))?;
    // Plans only look whether its port is open: any server does for that.
    neighbour::serve(stage, &ocboot.database_host, "kubean/repository.py", &[ocboot.database_port.to_string()])?;
    deploy(stage, "ocboot", &json!({ "plan": stage.plan, "primary": primary, "password": DATABASE_PASSWORD }))
}

pub fn make_fit(stage: &Stage<'_>, machine: &str) -> Result<()> {
    stage.shell(machine, LARGE_ENOUGH).map(|_| ())
}
