//! What must be in place before the first step, and the findings of `run.sh check` that are accepted.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What the steps and their rollbacks need on each of these machines. A machine that is reinstalled, or changed by a hook, has only what the
/// steps before that need.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Requirements {
    /// Names of machines, or `workstation` alone.
    pub machines: Vec<String>,
    /// Whether the login is not root, and needs sudo without a password.
    pub sudo: bool,
    pub programs: Vec<Program>,
    pub files: Vec<String>,
    /// TCP ports on which nothing may listen yet.
    pub free_ports: Vec<u16>,
    /// Ports that the firewall must open for the other machines, such as `6443/tcp`, and `vrrp`.
    pub open_ports: Vec<String>,
    /// Environment variables that contain secrets.
    pub variables: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Program {
    pub name: String,
    /// The package that usually contains it.
    pub package: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minimum_version: Option<String>,
    /// Whether nearly every Linux system has it, so that the runbook does not list it.
    pub is_basic: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AcceptedFinding {
    /// The name of a finding, or its beginning up to a slash.
    pub name: String,
    pub reason: String,
}
