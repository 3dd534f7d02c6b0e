//! The etcd that is embedded in every k3s server.

use crate::model::resolve::context::Context;
use crate::model::resolve::etcd_flags;
use crate::model::resolve::stacked_etcd::{refuse_settings, settings};
use crate::model::{AbsolutePath, EtcdSettings, EtcdTls, MachinePath, TlsFiles};
use crate::spec::v1alpha1 as spec;

/// Whether the spec has `datastore: embedded`, or SQLite that the plan converts.
pub fn is_written(context: &Context<'_>) -> bool {
    let k3s = context.document.migration.spec.cluster.distribution.k3s.as_ref();
    k3s.is_some_and(|k3s| k3s.datastore == spec::Datastore::Embedded) || super::sqlite::is_converted(context)
}

/// The etcd that every server of k3s runs (k3s v1.22 to v1.34, `pkg/etcd`): ports, directories and certificates are fixed.
pub fn etcd(context: &mut Context<'_>, data_dir: &AbsolutePath) -> Option<EtcdSettings> {
    refuse_settings(context, "k3s sets up its embedded etcd", "set flags of the embedded etcd in `serverConfig`, under `etcd-arg`");
    let file = |name: &str| MachinePath::parse(&format!("{data_dir}/server/tls/etcd/{name}")).ok();
    let tls = EtcdTls::Files(TlsFiles {
        ca: file("server-ca.crt")?,
        certificate: file("server-client.crt")?,
        key: file("server-client.key")?,
        client_certificate: file("client.crt")?,
        client_key: file("client.key")?,
    });
    settings(context, AbsolutePath::parse(&format!("{data_dir}/server/db/etcd")).ok()?, tls, &spec::Etcd::default().binary_directory.0)
}

/// The first flag under `etcd-arg` that k3s gives its etcd itself; k3s takes one or a list of them, with or without dashes.
pub fn managed_flag<'v>(key: &str, value: &'v serde_json::Value) -> Option<&'v str> {
    let flags = value.as_array().map_or_else(|| std::slice::from_ref(value), Vec::as_slice);
    let names =
        flags.iter().filter_map(serde_json::Value::as_str).map(|flag| flag.split('=').next().unwrap_or(flag).trim_start_matches('-'));
    names.filter(|_| key == "etcd-arg").find(|name| etcd_flags::instead(name).is_some())
}
