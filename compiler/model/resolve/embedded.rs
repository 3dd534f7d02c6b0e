//! etcd that comes with the control planes: its settings are the distribution's own, and every control plane is a member.
//!
//! Does not know when members join and leave; `plan` does.

use super::context::Context;
use super::etcd_flags;
use crate::diag::{Code, Diagnostic};
use crate::model::{
    AbsolutePath, Distribution, EtcdApi, EtcdProcess, EtcdSettings, EtcdTls, MachineName, MachinePath, Port, RoleTravel, TlsFiles, Token,
    UserName,
};
use crate::source::Located;
use crate::spec::v1alpha1 as spec;

const ETCD: &str = "/spec/cluster/etcd";

/// What a spec may say of an etcd that k3s sets up: where `etcdctl` lies, which k3s does not bring along.
const FREE: &str = "binaryDirectory";

/// Everything else that `cluster.etcd` knows.
const SET_BY_THE_DISTRIBUTION: &[&str] =
    &["api", "runs", "clientPort", "peerPort", "dataDir", "clusterToken", "user", "tls", "memberNames", "flags"];

pub(super) fn is_embedded(distribution: &Distribution) -> bool {
    distribution.facts().role_travel == RoleTravel::WithTheServer
}

/// The same of a spec whose distribution is not resolved yet.
pub(super) fn is_written(context: &Context<'_>) -> bool {
    let k3s = context.document.migration.spec.cluster.distribution.k3s.as_ref();
    k3s.is_some_and(|k3s| k3s.datastore == spec::Datastore::Embedded)
}

/// The etcd that every server of k3s runs (k3s v1.22 to v1.34, `pkg/etcd`): ports, directories and certificates are fixed.
pub(super) fn etcd(context: &mut Context<'_>, data_dir: &AbsolutePath) -> Option<EtcdSettings> {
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

pub(super) fn refuse_settings(context: &mut Context<'_>, who: &str, instead: &str) {
    for field in SET_BY_THE_DISTRIBUTION {
        let pointer = format!("{ETCD}/{field}");
        if context.document.has(&pointer) {
            let label = format!("expected only `{FREE}` with an embedded datastore, found `{field}`");
            let diagnostic = Diagnostic::at(Code::M214, &context.key(&pointer), label)
                .why(format!("{who} with its own ports, directories and certificates."));
            context.find(diagnostic.help(format!("remove the key; {instead}")));
        }
    }
}

/// `programs` is where `etcdctl` lies unless the spec says otherwise.
pub(super) fn settings(context: &mut Context<'_>, data_dir: AbsolutePath, tls: EtcdTls, programs: &str) -> Option<EtcdSettings> {
    let pointer = format!("{ETCD}/{FREE}");
    let written = context.document.migration.spec.cluster.etcd.as_ref().filter(|_| context.document.has(&pointer));
    Some(EtcdSettings {
        api: EtcdApi::V3,
        process: EtcdProcess::Service,
        client_port: Port::ETCD_CLIENT,
        peer_port: Port::ETCD_PEER,
        data_dir,
        binary_directory: context.parse(&pointer, written.map_or(programs, |etcd| &etcd.binary_directory.0), AbsolutePath::parse)?,
        cluster_token: Token::parse("etcd-cluster").ok()?,
        user: UserName::parse("root").ok()?,
        tls,
        member_names: indexmap::IndexMap::new(),
        flags: indexmap::IndexMap::new(),
        place: context.key(ETCD),
    })
}

/// The first flag under `etcd-arg` that k3s gives its etcd itself; k3s takes one or a list of them, with or without dashes.
pub(super) fn managed_flag<'v>(key: &str, value: &'v serde_json::Value) -> Option<&'v str> {
    let flags = value.as_array().map_or_else(|| std::slice::from_ref(value), Vec::as_slice);
    let names =
        flags.iter().filter_map(serde_json::Value::as_str).map(|flag| flag.split('=').next().unwrap_or(flag).trim_start_matches('-'));
    names.filter(|_| key == "etcd-arg").find(|name| etcd_flags::instead(name).is_some())
}

/// The members at one end, or among the machines that help out: the control planes, whether the spec lists them or not. `word` is the key of
/// the lists.
pub(super) fn members(
    context: &mut Context<'_>,
    word: &str,
    control_plane: &[Located<MachineName>],
    listed: Vec<Located<MachineName>>,
) -> Vec<Located<MachineName>> {
    let is_stacked = super::kubeadm_stacked::is_written(context);
    if !is_written(context) && !is_stacked {
        return listed;
    }
    let differs = |one: &[Located<MachineName>], other: &[Located<MachineName>]| {
        one.iter().find(|role| !other.iter().any(|there| there.value == role.value)).cloned()
    };
    if let Some(role) = differs(&listed, control_plane).or_else(|| differs(control_plane, &listed).filter(|_| !listed.is_empty())) {
        let label =
            format!("expected `{word}.etcd` to list the same machines as `{word}.controlPlane`; `{}` is only in one of them", role.value);
        let diagnostic = Diagnostic::at(if is_stacked { Code::M705 } else { Code::M214 }, &role.place, label)
            .why("with embedded or stacked etcd every control plane is a member, and no other machine can be one.");
        let diagnostic = diagnostic.help(format!("remove `etcd`: every machine of `{word}.controlPlane` is a member"));
        let instead = "kubeadm cannot make stacked etcd external; to give etcd better machines, replace the control planes";
        context.find(if is_stacked { diagnostic.help(instead) } else { diagnostic });
    }
    control_plane.to_vec()
}
