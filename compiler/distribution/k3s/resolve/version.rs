//! Releases of k3s with which a plan would not end well, or not surely.
//!
//! Does not know keys of the configuration.

use super::{K3S, embedded, sqlite};
use crate::diag::{Code, Diagnostic};
use crate::distribution::k3s::model::K3sVersion;
use crate::distribution::k3s::releases::{
    ETCD_IS_SOUND, ETCD_KEEPS_MEMBERS_REMOVED, SERVERS_ARE_ASKED, SERVERS_ARE_ASKED_WELL, TOKENS_HAVE_TWO_FORMS,
};
use crate::model::resolve::context::Context;
use crate::spec::v1alpha1 as spec;

/// The first line of releases with an embedded etcd that all take `etcd-snapshot save`: it came during v1.21 (k3s pull request 3336), and
/// before that the command takes no arguments (k3s issue 3546).
const OLDEST_EMBEDDED: K3sVersion = K3sVersion { major: 1, minor: 22, patch: 0, build: 0 };

pub(super) fn check(context: &mut Context<'_>, version: &K3sVersion) {
    let place = context.place(&format!("{K3S}/version"));
    let written = &context.document.migration.spec;
    let is_embedded = embedded::is_written(context);
    let upgrade = "upgrade k3s first, as a separate change";
    if is_embedded && *version < OLDEST_EMBEDDED && !sqlite::is_converted(context) {
        let label = format!("expected v1.22.0 or later with an embedded datastore, found {version}");
        let diagnostic = Diagnostic::at(Code::M203, &place, label).why(
            "before v1.22 not every k3s release has `k3s etcd-snapshot save`, which the plan needs for its backup: it would stop \
                  there.",
        );
        return context.find(diagnostic.help(upgrade));
    }
    let is_external = written.cluster.distribution.k3s.as_ref().is_some_and(|k3s| k3s.datastore == spec::Datastore::External);
    if is_external && !version.has(TOKENS_HAVE_TWO_FORMS) {
        let label = format!("expected {TOKENS_HAVE_TWO_FORMS} or later, found {version}");
        let diagnostic = Diagnostic::at(Code::M203, &place, label).why(
            "in earlier releases a server that is given the cluster's token in its other form does not find the CA certificates in \
                  the datastore, and creates its own (k3s pull request 3422).",
        );
        return context.find(diagnostic.help(upgrade));
    }
    // For etcd 3.5.0 the verifier has a finding of its own, which a spec can accept.
    if is_embedded && version.has(ETCD_KEEPS_MEMBERS_REMOVED) && !version.has(ETCD_IS_SOUND) && servers_change(written) {
        let label = format!("expected {ETCD_IS_SOUND} or later, found {version}");
        let diagnostic = Diagnostic::at(Code::M215, &place, label)
            .why("the embedded etcd, 3.5.1 or 3.5.2, can lose writes when it is killed under load (etcd issue 13766).");
        context.find(diagnostic.help(upgrade));
    }
    let may_hang = version.has(SERVERS_ARE_ASKED) && !version.has(SERVERS_ARE_ASKED_WELL);
    if may_hang && a_server_leaves(written) && has_agents(written) {
        let label = format!("expected {SERVERS_ARE_ASKED_WELL} or later, found {version}");
        let diagnostic = Diagnostic::at(Code::M204, &place, label)
            .why("an agent's load balancer can deadlock when a server is removed from its list (k3s issue 10506).")
            .help("watch the nodes after each server is removed, and restart `k3s-agent` where one turns NotReady");
        context.find(diagnostic);
    }
}

fn has_agents(written: &spec::Spec) -> bool {
    let helps = written.temporary.as_ref().is_some_and(|temporary| !temporary.workers.is_empty());
    helps || !written.source.workers.is_empty() || !written.target.workers.is_empty()
}

pub(super) fn servers_change(written: &spec::Spec) -> bool {
    let joins = |name| !written.source.control_plane.contains(name);
    a_server_leaves(written) || written.target.control_plane.iter().any(joins)
}

/// For good, after it has helped out, or to join again.
fn a_server_leaves(written: &spec::Spec) -> bool {
    let helps = written.temporary.as_ref().is_some_and(|temporary| !temporary.control_plane.is_empty());
    helps || written.source.control_plane.iter().any(|name| written.control_plane_leaves(name))
}
