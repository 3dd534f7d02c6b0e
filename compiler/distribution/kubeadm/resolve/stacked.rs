//! Stacked etcd: kubeadm runs a member on every control plane, with settings from the cluster's own configuration.
//!
//! Does not know when members join and leave; `plan` does.

use std::net::SocketAddr;

use super::{KUBEADM, arguments, contradiction, text};
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubeadm::model::Kubeadm;
use crate::model::resolve::context::Context;
use crate::model::resolve::stacked_etcd;
use crate::model::{AbsolutePath, EtcdSettings, EtcdTls, MachinePath, Release, TlsFiles};

/// Where the plan puts the `etcdctl` of the pod. /usr is read-only on some systems, and /var does not run programs on others.
const PROGRAMS: &str = "/opt/replank/bin";

/// The first patch releases after kubernetes/kubernetes#136014 was picked in February 2026 (#136366, #136365, #136364, #136348).
const WAITS_FOR_THE_LEARNER: &[Release] =
    &[Release::new(1, 32, 12), Release::new(1, 33, 8), Release::new(1, 34, 4), Release::new(1, 35, 1)];

/// Flags that kubeadm sets for each member itself, or that the plan relies on.
const OF_EACH_MEMBER: &[&str] = &[
    "name",
    "data-dir",
    "wal-dir",
    "advertise-client-urls",
    "initial-advertise-peer-urls",
    "initial-cluster",
    "initial-cluster-state",
    "force-new-cluster",
];

/// By the cluster's configuration, or because the spec lists no members.
pub(super) fn is_written(context: &Context<'_>) -> bool {
    let spec = &context.document.migration.spec;
    spec.cluster.distribution.kubeadm.as_ref().is_some_and(|kubeadm| match &kubeadm.cluster_configuration {
        Some(configuration) => configuration.get("etcd").and_then(|etcd| etcd.get("external")).is_none(),
        None => spec.source.etcd.is_empty(),
    })
}

/// As in cmd/kubeadm/app/phases/etcd/local.go.
pub(super) fn etcd(context: &mut Context<'_>, kubeadm: &Kubeadm) -> Option<EtcdSettings> {
    let directory = text(kubeadm, "/certificatesDir").filter(|text| AbsolutePath::parse(text).is_ok()).unwrap_or("/etc/kubernetes/pki");
    let file = |name: &str| MachinePath::parse(&format!("{directory}/etcd/{name}")).ok();
    let data = text(kubeadm, "/etcd/local/dataDir").filter(|text| !text.is_empty()).unwrap_or("/var/lib/etcd").trim_end_matches('/');
    let data = context.parse(&format!("{KUBEADM}/clusterConfiguration/etcd/local/dataDir"), data, AbsolutePath::parse)?;
    let tls = EtcdTls::Files(TlsFiles {
        ca: file("ca.crt")?,
        certificate: file("server.crt")?,
        key: file("server.key")?,
        client_certificate: file("healthcheck-client.crt")?,
        client_key: file("healthcheck-client.key")?,
    });
    stacked_etcd::refuse_settings(
        context,
        "kubeadm sets up stacked etcd",
        "its flags are `etcd.local.extraArgs` in `clusterConfiguration`",
    );
    stacked_etcd::settings(context, data, tls, PROGRAMS)
}

pub(super) fn check(context: &mut Context<'_>, kubeadm: &Kubeadm, a_member_joins: bool) {
    let version = &kubeadm.version;
    if version.value.minor == 16 {
        let diagnostic =
            Diagnostic::at(Code::M701, &version.place, format!("expected v1.17.0 or later with stacked etcd, found {}", version.value));
        context
            .find(diagnostic.why("it installs etcd 3.3, and the plan needs 3.4.").help("upgrade the cluster first, as a separate change"));
    }
    if kubeadm.calico.is_some() {
        let diagnostic =
            Diagnostic::at(Code::M213, &context.key(&format!("{KUBEADM}/calico")), "expected no `calico` with stacked etcd, found it");
        context.find(diagnostic.help("leave it out if Calico uses the Kubernetes API; otherwise migrate it to that datastore first"));
    }
    check_arguments(context, kubeadm);
    let a_member_joins = a_member_joins && !context.changes_addresses_in_place();
    let mended = WAITS_FOR_THE_LEARNER.iter().find(|mended| mended.minor >= version.value.minor);
    if let Some(mended) = mended.filter(|mended| version.value < **mended && a_member_joins && kubeadm.joins_as_learner()) {
        let diagnostic = Diagnostic::at(Code::M715, &version.place, format!("expected {mended} or later, found {}", version.value)).why(
            "this kubeadm does not wait for a learner to start before it tries to promote it, so that a join can fail on a slow machine.",
        );
        context.find(diagnostic.help("upgrade first, or run a failed step again: it removes what the failed join has left"));
    }
}

/// kubeadm gives the same `extraArgs` to every member.
fn check_arguments(context: &mut Context<'_>, kubeadm: &Kubeadm) {
    let is_own = |url: &str| {
        let place = url.rsplit('/').next().and_then(|place| place.parse::<SocketAddr>().ok());
        place.is_some_and(|place| !place.ip().is_loopback() && !place.ip().is_unspecified())
    };
    for (name, value) in kubeadm.configuration.pointer("/etcd/local/extraArgs").map(arguments::named).unwrap_or_default() {
        if OF_EACH_MEMBER.contains(&name) || name.starts_with("listen-") && value.split(',').any(is_own) {
            let label = format!("expected flags that fit every member, found `{}`", name.escape_debug());
            contradiction(
                context,
                "etcd/local/extraArgs",
                label,
                "remove it from the ConfigMap `kubeadm-config` first, and copy the configuration again",
            );
        }
    }
}
