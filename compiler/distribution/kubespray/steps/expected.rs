//! The files with what `ansible-inventory` must report: the members of the groups, and the variables on which the plan relies.

use serde_json::Value;

use crate::distribution::kubespray::inventory::{Editor, Role};
use crate::distribution::kubespray::model::{Kubespray, changes_control_planes};
use crate::distribution::playbooks::installation::{Installation, relied_upon};
use crate::ir::Inventory;
use crate::lower::artifact::{Artifact, ArtifactKind};
use crate::lower::shared::workstation::list;
use crate::model::{Migration, Release};

/// The digests of the file before the step and while its playbooks run, and the groups at that time. Nodes are counted: they may be thousands.
pub fn groups(editor: &Editor<'_>, before: &Inventory, during: &Inventory) -> Artifact {
    let digests = [("before", before), ("during", during)].map(|(moment, list)| format!("{moment} {}", editor.version(list).digest()));
    let groups = editor.members(during).map(|(role, names)| match role {
        Role::ControlPlane | Role::Etcd => format!("{} {}", role.group(), names.join(" ")),
        Role::Node => format!("{} {}", role.group(), names.len()),
    });
    list("groups", ArtifactKind::SettingList, &digests.into_iter().chain(groups).collect::<Vec<_>>())
}

/// Lines of a variable, its value if the inventory does not set it, and a regular expression for the values that the plan is written for.
pub fn variables(kubespray: &Kubespray, migration: &Migration) -> Artifact {
    let installation = &kubespray.installation;
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let default_deployment = if installation.release.value < Release::new(2, 18, 0) { "docker" } else { "host" };
    let mut lines = vec![format!("etcd_deployment_type {default_deployment} {}", installation.etcd_deployment.name())];
    lines.extend(relied_upon().iter().map(|(name, default)| format!("{name} {0} {0}", text(default))));
    if changes_control_planes(migration) || migration.architecture().endpoint_change.is_some() {
        lines.extend(endpoint(installation));
    }
    // With discovery by file, no further control plane joins: the task that reads the kubeconfig is skipped (kubespray#11253, v2.25.0 to v2.31.0).
    if migration
        .target
        .control_plane
        .iter()
        .any(|role| !migration.source.is_control_plane(&role.value) || migration.is_rebuilt(&role.value))
    {
        lines.extend(["remove_anonymous_access", "kubeadm_use_file_discovery"].map(|name| format!("{name} false false")));
    }
    // Kubernetes v1.32 refuses the kernel of Enterprise Linux 8 (kubespray, docs/operations/kernel-requirements.md).
    let has_old_kernel =
        migration.machines.values().any(|machine| machine.os.target.as_ref().and_then(|os| os.enterprise_linux()) == Some(8));
    if has_old_kernel && installation.kube_version.release >= Release::new(1, 32, 0) {
        lines.push("kubeadm_ignore_preflight_errors unset .*(systemverification|all).*".to_owned());
    }
    list("variables", ArtifactKind::SettingList, &lines)
}

/// With a load balancer, the plan does not update the proxies on workers before a control plane leaves.
fn endpoint(installation: &Installation) -> Vec<String> {
    let balancer = installation.load_balancer.as_ref();
    let mut lines = vec![
        format!("loadbalancer_apiserver.address unset {}", balancer.map_or("unset".to_owned(), |balancer| balancer.address.to_string())),
        format!("loadbalancer_apiserver_localhost {0} {0}", balancer.is_none()),
        format!("kube_vip_controlplane_enabled false {}", installation.has_kube_vip),
    ];
    lines.extend(balancer.map(|balancer| format!("loadbalancer_apiserver.port 6443 {}", balancer.port)));
    lines
}
