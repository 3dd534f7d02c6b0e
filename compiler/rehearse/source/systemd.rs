//! The source's binaries: etcd and Kubernetes under units and files of flags as scripts of 2016 leave them.
//!
//! `stand_ins/binaries/deploy.py` sets the cluster up, from what plan.json says; this file brings what it cannot have by itself.

use serde_json::json;

use crate::rehearse::finding::{Result, Stop};
use crate::rehearse::stage::Stage;

use super::{certificates, deploy, etcd};

/// What the etcd of this machine must be told to serve the API that these clusters use; one of 2016 does it by itself.
const SERVES_V2: &str = "enable-v2";

pub fn build(stage: &Stage<'_>) -> Result<()> {
    if stage.etcd_api() == "v2" && stage.cluster().etcd.flags.get(SERVES_V2).map(String::as_str) != Some("true") {
        let reason = "the etcd of this machine is version 3, which serves the v2 API only with a flag\nhelp: for a rehearsal, add this to the spec's cluster.etcd and compile again:\n  flags: {enable-v2: true}";
        return Err(Stop::Machine(reason.to_owned()));
    }
    certificates::make(stage)?;
    for machine in &stage.plan.topology.source.etcd {
        etcd::bring_programs(stage, machine)?;
    }
    deploy(stage, "binaries", &json!({ "plan": stage.plan }))
}
