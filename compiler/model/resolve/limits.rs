//! Kinds of clusters that replank does not plan at all, whatever else their spec says.
//!
//! Whoever has such a cluster is told that, and nothing else: all other findings would ask for work that ends there. Does not know how a limit
//! is found.

use crate::diag::{Code, Diagnostic, Findings};

/// The first of them that was found is the one that is said.
const LIMITS: &[Code] = &[
    // kubeadm without its configuration; etcd that leaves the control planes; on kubelets of two kinds; a proxy on every node;
    // API servers without a port that the plan can use.
    Code::M713,
    Code::M705,
    Code::M711,
    Code::M710,
    Code::M801,
];

/// All that was found, or the first limit alone, once.
pub fn first_alone(findings: Findings) -> Findings {
    let is_found = |limit: &&Code| findings.iter().any(|finding| finding.code == **limit);
    let Some(limit) = LIMITS.iter().find(is_found) else { return findings };
    let mut is_said = false;
    findings.only(|finding: &Diagnostic| finding.code == *limit && !std::mem::replace(&mut is_said, true))
}
