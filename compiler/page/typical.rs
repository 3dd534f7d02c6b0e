//! How long each kind of step has taken on the test clusters. `python3 -m e2e.results` writes the table.

use std::collections::BTreeMap;

use crate::format::{DistributionDocument, PlanDocument, StepDocument};

/// Lines of installer, action, `operation` or `commands`, number of steps, and the 10th and the 90th percentile of their seconds.
const TABLE: &str = include_str!("step-times.tsv");

pub(super) struct Typical {
    /// The installer of the test clusters that are most like the cluster of the plan.
    pub installer: &'static str,
    /// By action, and by whether the step runs playbooks.
    seconds: BTreeMap<(&'static str, bool), [u64; 2]>,
}

impl Typical {
    pub fn of(plan: &PlanDocument) -> Self {
        let installer = match &plan.cluster.distribution {
            DistributionDocument::K3s(k3s) if k3s.ocboot.is_none() => "k3s",
            DistributionDocument::Kubeadm(_) | DistributionDocument::Systemd(_) => "kubeadm",
            DistributionDocument::K3s(_) | DistributionDocument::Kubean(_) | DistributionDocument::Kubespray(_) => "kubespray",
        };
        let row = |line: &'static str| {
            let [own, action, kind, _, low, high] = line.split('\t').collect::<Vec<_>>()[..] else { return None };
            (own == installer).then_some(((action, kind == "operation"), [low.parse().ok()?, high.parse().ok()?]))
        };
        Self { installer, seconds: TABLE.lines().filter_map(row).collect() }
    }

    /// The shorter and the longer time. The table has no hooks, and no steps that copy volumes.
    pub fn of_step(&self, step: &StepDocument) -> Option<[u64; 2]> {
        let row = self.seconds.iter().find(|(key, _)| **key == (step.verb(), step.operation.is_some()));
        row.filter(|_| !step.waits_for_a_person()).map(|(_, seconds)| *seconds)
    }
}
