//! The source's kubeadm: static pods on control planes over stacked or external etcd.
//!
//! `stand_ins/kubeadm/deploy.py` sets the cluster up, from what plan.json says; this file brings up what stands around it.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::json;

use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;
use crate::rehearse::world::WORKSTATION;

use super::{certificates, deploy, etcd, join_url, keepalived, seed, trust};

pub fn build(stage: &Stage<'_>) -> Result<()> {
    keepalived::start(stage)?;
    let authority = if stage.kubeadm().is_some_and(|kubeadm| kubeadm.is_stacked) {
        Some(certificates::make_authority(stage)?)
    } else {
        certificates::make(stage)?;
        etcd::start(stage)?;
        None
    };
    let members = stage.plan.topology.source.etcd.iter().map(|machine| Ok((machine, etcd::flags(stage, machine)?)));
    let members = members.collect::<Result<BTreeMap<_, _>>>()?;
    deploy(stage, "kubeadm", &json!({ "plan": stage.plan, "members": members, "etcdAuthority": authority, "server": join_url(stage)? }))?;
    trust(stage, &stage.world.read(WORKSTATION, "/run/authority/ca.crt")?)?;
    // A node that has failed keeps its pods, and they are never ready again: so they are waited for while everybody runs.
    seed(stage)?;
    wait_for_pods(stage)
}

/// Every node has the pods of its DaemonSets.
fn wait_for_pods(stage: &Stage<'_>) -> Result<()> {
    let question = "kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=1s";
    stage.wait_until("kube-proxy runs on every node", || Ok(stage.world.run(WORKSTATION, question, Duration::from_secs(30))?.succeeded()))
}

/// The packages alone, on a machine that was installed anew.
pub fn install(stage: &Stage<'_>, machine: &str) -> Result<()> {
    deploy(stage, "kubeadm", &json!({ "plan": stage.plan, "server": join_url(stage)?, "reinstalled": machine }))
}
