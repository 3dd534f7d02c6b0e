//! Members of etcd that run as static pods: whether a pod can be made of the settings, and whether each member has a kubelet.
//!
//! Does not know the manifest; `lower` writes it.

use super::context::{Context, Machines};
use super::topology::Roles;
use crate::diag::{Code, Diagnostic};
use crate::model::{AbsolutePath, EtcdProcess, EtcdSettings, Image, MachineName, MachineState, StaticPod, Temporary};
use crate::source::{Located, Place};
use crate::spec::v1alpha1 as spec;

const ETCD: &str = "/spec/cluster/etcd";
const RUNS: &str = "/spec/cluster/etcd/runs";
const POD: &str = "/spec/cluster/etcd/runs/staticPod";

/// For every refusal of a cluster whose control planes cannot be planned.
pub const WORKERS_ONLY_HELP: &str = "workers alone can change with any etcd and any load balancer: keep `controlPlane` and `etcd` the same, and \
    leave out `virtualIp`, `loadBalancer` and `joinAddress`";

pub fn resolve(context: &mut Context<'_>, written: Option<&spec::EtcdRuns>) -> Option<EtcdProcess> {
    let Some(spec::EtcdRuns { static_pod: written }) = written else { return Some(EtcdProcess::Service) };
    let image = context.parse(&format!("{POD}/image"), &written.image.0, Image::parse);
    let manifest = context.parse(&format!("{POD}/manifest"), &written.manifest.0, AbsolutePath::parse);
    let spec::Spec { source, target, .. } = &context.document.migration.spec;
    let members: std::collections::BTreeSet<_> = source.etcd.iter().chain(&target.etcd).collect();
    let is_standalone =
        ![source, target].into_iter().flat_map(|end| end.control_plane.iter().chain(&end.workers)).any(|node| members.contains(node));
    Some(EtcdProcess::StaticPod(StaticPod { image: image?, manifest: manifest?, is_standalone }))
}

/// Static pods with a distribution whose kubelets the plan knows nothing of.
pub fn refuse(context: &mut Context<'_>) {
    if context.document.has(RUNS) {
        let label = "expected `runs` only with `kubeadm`, found it with another distribution";
        let diagnostic = Diagnostic::at(Code::M707, &context.key(RUNS), label).why(
            "a static pod is a manifest in a directory that the kubelet reads, and the plan knows this directory only for \
                  kubeadm's kubelets.",
        );
        context.find(diagnostic.help("remove `runs`: members then run as `etcd.service`"));
    }
}

/// What a pod and the rest of the spec must agree on.
pub fn check(context: &mut Context<'_>, etcd: &EtcdSettings, machines: &Machines, ends: [&Roles; 2], temporary: &Temporary) {
    match &etcd.process {
        EtcdProcess::Service => {}
        EtcdProcess::StaticPod(pod) => {
            if !pod.is_standalone {
                check_nodes(context, machines, ends, temporary);
            }
            check_pod(context, pod);
            check_settings(context, etcd);
        }
    }
}

/// Between its first and its last moment as a member a machine must have a kubelet: a machine that joins as a node later, or is reset
/// before it leaves etcd, would have none. Nodes at both ends always have one.
fn check_nodes(context: &mut Context<'_>, machines: &Machines, ends: [&Roles; 2], temporary: &Temporary) {
    let [source, target] = ends;
    let is_node = |end: &Roles, name: &MachineName| end.control_plane.iter().chain(&end.workers).any(|role| role.value == *name);
    let has_failed = |name: &MachineName| machines.get(name).is_some_and(|machine| machine.state == MachineState::Failed);
    let mut seen: Vec<&MachineName> = Vec::new();
    if let Some(role) = source.etcd.iter().find(|role| !is_node(source, &role.value)) {
        return refuse_own_kubelets(context, role);
    }
    for Located { value: name, place } in source.etcd.iter().chain(&target.etcd).chain(&temporary.etcd) {
        if seen.contains(&name) {
            continue;
        }
        seen.push(name);
        if !is_node(source, name) {
            let help = "make it a worker first, with a separate plan; then compile this one";
            no_kubelet(context, place, name, "is not a node in `source`", help);
        } else if !is_node(target, name) && !has_failed(name) {
            let help = "keep it as a worker in `target`, and remove it with a second plan";
            no_kubelet(context, place, name, "is not a node in `target`", help);
        }
    }
}

/// kubeadm's guide for an external etcd runs members as pods of kubelets that belong to no cluster (kubernetes.io, "Set up a High Availability
/// etcd Cluster with kubeadm"). To make such a machine a node would end its kubelet and the member with it.
fn refuse_own_kubelets(context: &mut Context<'_>, role: &Located<MachineName>) {
    let label = format!("expected all members to be nodes, or none; found `{}`, which is not a node", role.value);
    let diagnostic = Diagnostic::at(Code::M711, &role.place, label)
        .why("its kubelet runs only etcd, as in kubeadm's guide for an external etcd, and another member is or becomes a node.");
    context.find(
        diagnostic
            .help("if the members run as `etcd.service` and not as pods, remove `runs`")
            .help("otherwise keep all members off the nodes; never join such a machine to the cluster: its etcd member would stop")
            .help(WORKERS_ONLY_HELP),
    );
}

fn no_kubelet(context: &mut Context<'_>, place: &Place, name: &MachineName, found: &str, help: &str) {
    let label = format!("expected a node of the cluster in both `source` and `target`, found `{name}`, which {found}");
    let diagnostic = Diagnostic::at(Code::M708, place, label).why(
        "its kubelet runs the member: without a kubelet the member never starts, and `kubeadm reset` would stop it before it is \
              removed from etcd.",
    );
    context.find(diagnostic.help(help));
}

fn check_pod(context: &mut Context<'_>, pod: &StaticPod) {
    let tag =
        pod.image.as_str().split('@').next().and_then(|image| image.rsplit_once(':')).map_or("", |(_, tag)| tag.trim_start_matches('v'));
    if ["2.", "3.0.", "3.1.", "3.2.", "3.3."].iter().any(|release| tag.starts_with(release)) {
        let label = format!("expected etcd 3.4 or later, found `{}`", pod.image.as_str());
        let why = "the plan reads which members are learners, and etcd has learners from 3.4 on.";
        impossible(context, &format!("{POD}/image"), label, why, "upgrade etcd first, as a separate change");
    }
    if !pod.image.is_pinned() {
        let label = format!("expected an image with the tag of a release, or with a digest, found `{}`", pod.image.as_str());
        let why = "new members must run the same etcd release as the others, and this name can mean a different release tomorrow.";
        impossible(context, &format!("{POD}/image"), label, why, "use the image that the members run: `crictl ps --name etcd` shows it");
    }
    if pod.directory().is_empty() || pod.file_name().starts_with('.') {
        let label = format!("expected a manifest in the kubelet's `staticPodPath`, found `{}`", pod.manifest);
        let why = "a kubelet reads every file of its directory whose name does not start with a dot.";
        impossible(context, &format!("{POD}/manifest"), label, why, "set it to the kubelet's `staticPodPath` followed by a file name");
    }
}

fn check_settings(context: &mut Context<'_>, etcd: &EtcdSettings) {
    if etcd.user.as_str() != "root" {
        let label = format!("expected `user: root` with static pods, found `{}`", etcd.user);
        let why = "a pod needs a numeric user ID, which the spec does not contain and which may differ between machines.";
        impossible(
            context,
            &format!("{ETCD}/user"),
            label,
            why,
            "remove `user`; if the data belongs to another user, change its owner to root first",
        );
    }
    for (field, path) in
        etcd.tls.files_of("").iter().flat_map(|files| [("ca", &files.ca), ("certificate", &files.certificate), ("key", &files.key)])
    {
        if path.as_str().rfind('/') == Some(0) {
            let label = format!("expected a file in a separate directory, found `{path}`");
            let why = "the pod mounts the whole directory, so that it sees renewed files.";
            impossible(
                context,
                &format!("{ETCD}/tls/{field}"),
                label,
                why,
                "put the certificates into a separate directory, such as \
                                                                             /etc/etcd/pki",
            );
        }
    }
    for (name, value) in &etcd.flags {
        if value.as_str().split([',', '=']).any(|part| part.starts_with('/')) {
            let label = format!("expected a value that does not refer to a file on the machine, found `{value}`");
            let why = "the pod mounts only etcd's data and certificates, and no other file of the machine.";
            impossible(context, &format!("{ETCD}/flags/{name}"), label, why, "remove the flag, or run members as `etcd.service`");
        }
    }
}

fn impossible(context: &mut Context<'_>, pointer: &str, label: String, why: &str, help: &str) {
    let diagnostic = Diagnostic::at(Code::M709, &context.place(pointer), label).why(why);
    context.find(diagnostic.help(help));
}
