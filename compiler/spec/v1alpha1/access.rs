//! How the workstation reaches all machines and the API, as written.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::word;

const KEY: &str = "write the key as `identityFile` under `spec.ssh`, or name it in ~/.ssh/config";
const JUMP: &str = "write the jump host as `proxyJump` under `spec.ssh`, or name it in ~/.ssh/config";
const PASSWORD: &str = "ssh must log in without a password: use a key, and name it as `identityFile` under `spec.ssh`";

/// Advice for the names that other tools have for these settings.
pub(super) fn other_names() -> serde_json::Value {
    let keys = ["identityfile", "key", "keypath", "keyfile", "privatekey", "privatekeyfile", "sshkey"].map(|name| (name, KEY));
    let jumps = ["proxyjump", "bastion", "jump", "jumphost", "proxy", "proxycommand"].map(|name| (name, JUMP));
    keys.into_iter().chain(jumps).chain([("password", PASSWORD)]).collect()
}

/// How the workstation logs in to every machine. Your ~/.ssh/config applies too; ssh is called with the address of a machine.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
#[schemars(extend("x-instead" = other_names()))]
pub struct SshDefaults {
    /// The user on each machine that has no `ssh.user` of its own. Another user than `root` needs sudo without a password. Default: `root`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub user: Option<word::UserName>,
    /// The port of each machine that has no `ssh.port` of its own. Default: 22.
    #[schemars(range(min = 1, max = 65535))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub port: Option<u16>,
    /// The private key on the workstation, as for `ssh -i`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub identity_file: Option<word::WorkstationPath>,
    /// The jump host, as for `ssh -J`, such as `ops@bastion.example.org`. Its key must be in your ssh agent or in ~/.ssh/config. It may be one of
    /// the machines. kubectl does not use it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxy_jump: Option<word::JumpHosts>,
}

/// The kubeconfig of an administrator on the workstation. Commands replace its server with the address of an API server of the plan.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
pub struct Kubeconfig {
    /// The file. Default: `KUBECONFIG`, or ~/.kube/config.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<word::WorkstationPath>,
    /// The context. Default: the current one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub context: Option<word::ContextName>,
}
