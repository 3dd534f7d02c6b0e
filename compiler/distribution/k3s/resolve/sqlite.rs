//! A server on SQLite: whether the plan converts it to embedded etcd, and whether it can.

use super::K3S;
use crate::diag::{Code, Diagnostic};
use crate::distribution::k3s::model::K3sVersion;
use crate::distribution::k3s::releases::{CONVERSION_FAILS, CONVERSION_WORKS_AGAIN, CONVERTS_SQLITE};
use crate::model::resolve::context::Context;
use crate::spec::v1alpha1 as spec;

/// Whether the source has SQLite, and a server joins or leaves.
pub(super) fn is_converted(context: &Context<'_>) -> bool {
    let written = &context.document.migration.spec;
    let has_sqlite = written.cluster.distribution.k3s.as_ref().is_some_and(|k3s| k3s.datastore == spec::Datastore::Sqlite);
    has_sqlite && super::version::servers_change(written)
}

pub(super) fn check(context: &mut Context<'_>, version: &K3sVersion) {
    let written = &context.document.migration.spec;
    let has_failed = |name| written.machines.get(name).is_some_and(|machine| machine.state == spec::State::Failed);
    let (found, help) = match written.source.control_plane.as_slice() {
        [_, _, ..] => ("several servers", "write `embedded` or `external`: servers cannot share SQLite"),
        [server] if has_failed(server) => (
            "that it has failed",
            "restore /var/lib/rancher/k3s/server from a backup on a machine, start k3s there, and describe that machine",
        ),
        _ if written.cluster.virtual_ip.is_some() && !is_converted(context) => {
            ("a virtual IP in front of it", "leave the virtual IP out, or add servers: the plan then converts the datastore to etcd")
        }
        _ => return check_release(context, version),
    };
    let label = format!("expected one running server with SQLite, found {found}");
    context.find(Diagnostic::at(Code::M222, &context.place(&format!("{K3S}/datastore")), label).help(help));
}

fn check_release(context: &mut Context<'_>, version: &K3sVersion) {
    let (expected, why) = match (version.has(CONVERTS_SQLITE), version.has(CONVERSION_FAILS) && !version.has(CONVERSION_WORKS_AGAIN)) {
        _ if !is_converted(context) => return,
        (false, _) => (CONVERTS_SQLITE, "this release does not copy SQLite into etcd, and starts an empty cluster (k3s issue 3982)."),
        (true, true) => {
            (CONVERSION_WORKS_AGAIN, "this release fails to copy SQLite into etcd, and then starts an empty cluster (k3s issue 12478).")
        }
        (true, false) => return,
    };
    let label = format!("expected {expected} or later to convert SQLite, found {version}");
    let diagnostic = Diagnostic::at(Code::M203, &context.place(&format!("{K3S}/version")), label).why(why);
    context.find(diagnostic.help("upgrade k3s first, as a separate change"));
}
