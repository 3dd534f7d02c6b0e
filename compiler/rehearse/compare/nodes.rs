//! How many nodes take pods, and which are marked as control planes.

use std::time::Duration;

use crate::format::FrameDocument;
use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;
use crate::rehearse::world::WORKSTATION;

use super::listed;

pub fn differences(stage: &Stage<'_>, row: &FrameDocument) -> Result<Vec<String>> {
    match stage.cluster().distribution.taints_control_planes() {
        Some(taints) => in_the_table(stage, row, taints),
        None => in_full(stage, row),
    }
}

/// The table of `kubectl get nodes` does not show taints.
fn in_the_table(stage: &Stage<'_>, row: &FrameDocument, taints_control_planes: bool) -> Result<Vec<String>> {
    let question = format!("{} get nodes --no-headers", stage.kubectl(row)?);
    let outcome = stage.world.run(WORKSTATION, &question, Duration::from_secs(20))?;
    if !outcome.succeeded() {
        return Ok(vec![no_answer(&outcome.stderr)]);
    }
    let is_tainted = |line: &str| taints_control_planes && line.split_whitespace().nth(2).is_some_and(names_a_control_plane);
    let takes_pods = |line: &&str| line.split_whitespace().nth(1) == Some("Ready") && !is_tainted(line);
    let seen: Vec<_> = outcome.stdout.lines().filter(takes_pods).filter_map(|line| line.split_whitespace().next()).collect();
    Ok(wrong_number(row.schedulable_nodes, &seen).into_iter().collect())
}

/// The column ROLES. Before v1.20 kubeadm sets the label `master` alone, and until v1.24 both (kubeadm's KEP 2067).
fn names_a_control_plane(roles: &str) -> bool {
    roles.split(',').any(|role| matches!(role, "control-plane" | "master"))
}

fn no_answer(reason: &str) -> String {
    format!("nodes: the workstation's kubectl gets no response: {}", reason.trim())
}

fn wrong_number(promised: usize, seen: &[&str]) -> Option<String> {
    (seen.len() != promised)
        .then(|| format!("nodes: according to the ledger {promised} are schedulable; those that are: {}", seen.join(" ")))
}

/// Name, whether it is ready, whether it is closed, the effects of its taints: a line a node. Then its name and its roles.
const IN_FULL: &str = r#"
set -e
kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name}|{.status.conditions[?(@.type=="Ready")].status}|{.spec.unschedulable}|{.spec.taints[*].effect}|{"\n"}{end}'
kubectl get nodes --no-headers | awk '{ print $1 "|" $3 }'
"#;

/// Where control planes of the source take pods and those of the target do not, each node's own taints count. A node is marked as a
/// control plane exactly when it serves.
fn in_full(stage: &Stage<'_>, row: &FrameDocument) -> Result<Vec<String>> {
    let question = IN_FULL.replace("kubectl", &stage.kubectl(row)?);
    let outcome = stage.world.run(WORKSTATION, &question, Duration::from_secs(20))?;
    if !outcome.succeeded() {
        return Ok(vec![no_answer(&outcome.stderr)]);
    }
    let (mut open, mut marked) = (Vec::new(), Vec::new());
    for line in outcome.stdout.lines() {
        let columns: Vec<_> = line.split('|').collect();
        match columns[..] {
            [name, "True", "" | "false", effects, _] if !effects.contains("NoSchedule") && !effects.contains("NoExecute") => {
                open.push(name)
            }
            [name, roles] if names_a_control_plane(roles) => marked.push(name.to_owned()),
            _ => {}
        }
    }
    // The node of a machine that has failed is there until the step that removes it.
    marked.retain(|name| !stage.has_failed(name));
    let mut found: Vec<String> = wrong_number(row.schedulable_nodes, &open).into_iter().collect();
    if marked.len() != row.api_servers.len() || !marked.iter().all(|name| row.api_servers.contains(name)) {
        found.push(format!(
            "nodes: according to the ledger {} serve; labelled as control planes are {}",
            listed(&row.api_servers),
            listed(&marked)
        ));
    }
    Ok(found)
}
