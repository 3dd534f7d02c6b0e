//! etcd that comes with the control planes: its settings are the distribution's own, and every control plane is a member.
//!
//! Does not know when members join and leave; `plan` does.

use super::context::Context;
use crate::diag::{Code, Diagnostic};
use crate::model::{AbsolutePath, EtcdApi, EtcdJoin, EtcdProcess, EtcdSettings, EtcdTls, MachineName, Port, Token, UserName};
use crate::source::Located;

const ETCD: &str = "/spec/cluster/etcd";

/// What a spec may say of an etcd that k3s sets up: where `etcdctl` lies, which k3s does not bring along.
const FREE: &str = "binaryDirectory";

/// Everything else that `cluster.etcd` knows.
const SET_BY_THE_DISTRIBUTION: &[&str] =
    &["api", "runs", "clientPort", "peerPort", "dataDir", "clusterToken", "user", "tls", "memberNames", "flags"];

pub fn refuse_settings(context: &mut Context<'_>, who: &str, instead: &str) {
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
pub fn settings(context: &mut Context<'_>, data_dir: AbsolutePath, tls: EtcdTls, programs: &str) -> Option<EtcdSettings> {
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

/// The members at one end, or among the machines that help out: the control planes, whether the spec lists them or not. `word` is the key of
/// the lists. After a recovery, the list of the source lacks the control planes that have failed.
pub fn members(
    context: &mut Context<'_>,
    word: &str,
    control_plane: &[Located<MachineName>],
    listed: Vec<Located<MachineName>>,
) -> Vec<Located<MachineName>> {
    let Some(stacked) = context.profile.stacked_etcd else { return listed };
    let differs = |one: &[Located<MachineName>], other: &[Located<MachineName>]| {
        one.iter().find(|role| !other.iter().any(|there| there.value == role.value)).cloned()
    };
    let is_removed = |role: &Located<MachineName>| {
        word == "source" && context.document.is_failed(role.value.as_str()) && listed.iter().all(|other| other.value != role.value)
    };
    let members: Vec<_> = control_plane.iter().filter(|role| listed.is_empty() || !is_removed(role)).cloned().collect();
    if let Some(role) = differs(&listed, &members).or_else(|| differs(&members, &listed).filter(|_| !listed.is_empty())) {
        let label =
            format!("expected `{word}.etcd` to list the same machines as `{word}.controlPlane`; `{}` is only in one of them", role.value);
        let diagnostic = Diagnostic::at(stacked.code, &role.place, label)
            .why("with embedded or stacked etcd every control plane is a member, and no other machine can be one.");
        let diagnostic = diagnostic.help(format!("remove `etcd`: every machine of `{word}.controlPlane` is a member"));
        context.find(stacked.help.into_iter().fold(diagnostic, Diagnostic::help));
    }
    members
}

/// For `Rules::etcd_join`, where kubeadm adds the members.
pub fn join_by_kubeadm(is_learner: bool) -> (EtcdJoin, &'static str) {
    let why = "kubeadm adds each member as a learner from Kubernetes v1.29 on, and as a voter before.";
    (if is_learner { EtcdJoin::Learner } else { EtcdJoin::Voter }, why)
}
