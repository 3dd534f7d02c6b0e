//! How the workstation reaches the machines and the API: `ssh` and `kubeconfig` of the spec.

use super::context::Context;
use crate::model::Access;

/// The patterns of the schema have excluded every character with a meaning for a shell or for ssh.
pub fn resolve(context: &Context<'_>) -> Access {
    let spec = &context.document.migration.spec;
    Access {
        identity_file: spec.ssh.identity_file.as_ref().map(|path| path.0.clone()),
        proxy_jump: spec.ssh.proxy_jump.as_ref().map(|hosts| hosts.0.clone()),
        kubeconfig: spec.kubeconfig.file.as_ref().map(|path| path.0.clone()),
        context: spec.kubeconfig.context.as_ref().map(|name| name.0.clone()),
    }
}
