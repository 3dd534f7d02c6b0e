//! keepalived and a load balancer as static pods: their manifests, and where they cannot run that way.
//!
//! Does not know what is in a manifest; the first phase of the plan reads it.

use super::context::Context;
use crate::diag::{Code, Diagnostic};
use crate::model::{AbsolutePath, NameError};
use crate::spec::v1alpha1 as spec;

const MANIFESTS: &str = "/etc/kubernetes/manifests/";

/// The plan deletes this file on machines that leave: a slip must not reach the manifest of another program.
pub fn parse_manifest(text: &str, word: &str) -> Result<AbsolutePath, NameError> {
    match text.strip_prefix(MANIFESTS) {
        Some(name) if name.contains(word) && !name.contains('/') && !name.starts_with('.') => AbsolutePath::parse(text),
        Some(_) | None => Err(NameError(format!("expected a file in /etc/kubernetes/manifests with `{word}` in its name"))),
    }
}

/// The manifest that `runs` below `at` names. None where systemd runs the program, or where it is refused.
pub fn manifest(context: &mut Context<'_>, at: &str, written: Option<&spec::Runs>, program: &str) -> Option<AbsolutePath> {
    let text = written?.static_pod.manifest.as_ref().map_or_else(|| format!("{MANIFESTS}{program}.yaml"), |path| path.0.clone());
    if let Some(obstacle) = obstacle(context) {
        refuse(context, at, obstacle);
        return None;
    }
    context.parse(&format!("{at}/runs/staticPod/manifest"), &text, |text| parse_manifest(text, program))
}

fn obstacle(context: &Context<'_>) -> Option<&'static str> {
    let spec::Spec { source, .. } = &context.document.migration.spec;
    if !context.profile.allows_static_pods {
        Some("expected a cluster of `kubeadm`, found another distribution")
    } else if super::balancer::has_own_machines(context) {
        Some("expected control planes in `virtualIp`, found machines that are no nodes")
    } else if source.virtual_ip.is_empty() {
        Some("expected a machine in `source.virtualIp` whose manifest can be copied, found none")
    } else {
        None
    }
}

pub fn refuse(context: &mut Context<'_>, at: &str, label: &str) {
    let diagnostic = Diagnostic::at(Code::M717, &context.key(&format!("{at}/runs")), label);
    context.find(diagnostic.help("run it as a service of systemd, and remove `runs`"));
}
