//! The source's kubean: a cluster as kubespray leaves it, and a management cluster whose operator knows it.
//!
//! `stand_ins/kubean/deploy.py` sets both up, from what plan.json says; this file brings what it needs.

use serde_json::json;

use crate::format::KubeanDocument;
use crate::rehearse::finding::{Result, Stop};
use crate::rehearse::stage::Stage;

use super::{certificates, deploy, join_url, neighbour, seed, set_up_workstation, trust};

pub fn build(stage: &Stage<'_>, kubean: &KubeanDocument) -> Result<()> {
    serve_packages(stage, kubean)?;
    install(stage, "kubean")
}

/// Runs `deploy.py` of a folder of the stand-ins, which leaves a cluster of kubespray.
pub fn install(stage: &Stage<'_>, folder: &str) -> Result<()> {
    deploy(stage, folder, &json!({"plan": stage.plan, "authority": certificates::make_authority(stage)?}))?;
    let first = stage.plan.topology.source.control_plane.first().map_or("", String::as_str);
    trust(stage, &stage.shell(first, "cat /etc/kubernetes/ssl/ca.crt")?)?;
    set_up_workstation(stage, &stage.shell(first, "cat /etc/kubernetes/admin.conf")?, &join_url(stage)?)?;
    seed(stage)
}

/// The object store answers from beside the hosts, and has the packages of the systems that the machines have today.
fn serve_packages(stage: &Stage<'_>, kubean: &KubeanDocument) -> Result<()> {
    let Some(repository) = &kubean.repository else { return Ok(()) };
    let Some(place) = repository.strip_prefix("http://").filter(|place| !place.contains('/')) else {
        return Err(Stop::Machine(format!("the packages are at {repository}; a rehearsal serves them at http://HOST or http://HOST:PORT")));
    };
    let (host, port) = place.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok()).unwrap_or((place, "80"));
    let mut arguments = vec![port.to_owned()];
    let mut systems: Vec<_> = stage.plan.machines.values().filter_map(|machine| machine.source_os.as_deref()).collect();
    systems.sort_unstable();
    systems.dedup();
    arguments.extend(systems.into_iter().map(str::to_owned));
    neighbour::serve(stage, host.trim_matches(['[', ']']), "kubean/repository.py", &arguments)
}
