//! What `kubeadm join` is given besides the cluster's configuration: flags of the kubelet, patches, and ignored preflight errors.

use std::collections::BTreeMap;

use indexmap::IndexMap;
use serde_json::Value;

use super::KUBEADM;
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubeadm::model::JoinSettings;
use crate::model::AbsolutePath;
use crate::model::resolve::context::Context;
use crate::spec::v1alpha1 as spec;

/// Flags whose value belongs to one machine.
const OF_ONE_MACHINE: [&str; 3] = ["hostname-override", "node-ip", "provider-id"];

pub(super) fn resolve(context: &mut Context<'_>, written: &spec::Kubeadm, configuration: &Value) -> JoinSettings {
    let pointer = format!("{KUBEADM}/patches");
    // The field `patches` came with v1beta3 (kubernetes.io, "kubeadm Configuration (v1beta3)").
    if written.patches.is_some() && configuration.get("apiVersion").and_then(Value::as_str) == Some("kubeadm.k8s.io/v1beta2") {
        let label = "expected a configuration of v1beta3 or later for `patches`, found v1beta2";
        let help = "upgrade the cluster to v1.22 or later first, or move the patches into `extraArgs` and `extraVolumes`";
        context.find(Diagnostic::at(Code::M701, &context.key(&pointer), label).help(help));
    }
    JoinSettings {
        control_plane_flags: flags(context, "controlPlane", &written.kubelet_extra_args.control_plane),
        worker_flags: flags(context, "workers", &written.kubelet_extra_args.workers),
        patches: written.patches.as_ref().and_then(|path| context.parse(&pointer, &path.0, AbsolutePath::parse)),
        ignored_preflight_errors: written.ignore_preflight_errors.iter().map(|name| name.0.clone()).collect(),
    }
}

fn flags(context: &mut Context<'_>, role: &str, written: &IndexMap<spec::word::FlagName, spec::FlagValue>) -> BTreeMap<String, String> {
    let mut flags = BTreeMap::new();
    for (name, value) in written {
        let pointer = format!("{KUBEADM}/kubeletExtraArgs/{role}/{}", name.0);
        if OF_ONE_MACHINE.contains(&name.0.as_str()) {
            let label = format!("expected a flag that is the same on all machines, found `{}`", name.0);
            let help = "remove it: the plan sets the name and the address of each node. A value of your own belongs in KUBELET_EXTRA_ARGS \
                        of /etc/default/kubelet or /etc/sysconfig/kubelet on that machine";
            context.find(Diagnostic::at(Code::M712, &context.key(&pointer), label).help(help));
        }
        flags.insert(name.0.clone(), context.line(&pointer, &value.to_string()));
    }
    flags
}
