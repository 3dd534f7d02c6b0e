//! What is checked before anything changes: the cluster against the spec, and each machine that gets a role.

use serde_json::{Value, json};

use super::{configuration, context, endpoint, flags, objects, stacked, workers};
use crate::ir::{Action, MachineRole, Step};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::Moment;
use crate::lower::shared;
use crate::lower::sheet::Sheet;
use crate::model::{Front, Kubeadm, MachineName};

/// The cluster's own configuration lies beside the commands that compare it with the cluster's.
pub fn workstation(moment: &Moment<'_>, kubeadm: &Kubeadm) -> Sheet {
    if kubeadm.workers_only {
        return shared::workstation::prepare(moment).join(workers::prove_cluster(moment, kubeadm));
    }
    let own = Artifact {
        name: "cluster-configuration.yaml",
        kind: ArtifactKind::KubeadmConfig,
        destination: Destination::InCluster { object: "configmaps/kubeadm-config".to_owned() },
        body: Body::Yaml(configuration::of_the_cluster(kubeadm)),
    };
    let mut context = context(moment);
    context.insert("daemon_sets".into(), daemon_sets(moment, kubeadm));
    let writes = |step: &Step| {
        matches!(step.action, Action::AddControlPlane { .. } | Action::RepointControlPlane { .. })
            || matches!(&step.action, Action::JoinCluster { roles, .. } if roles.contains(&MachineRole::ControlPlane))
    };
    let writes_manifests = moment.later.iter().any(writes);
    context.insert("writes_manifests".into(), json!(writes_manifests));
    context.insert("servers".into(), moment.machines(&moment.step.standing.api));
    let is_reconfigured = |name: &&MachineName| {
        let restarts = |step: &Step| matches!(step.action, Action::RepointControlPlane { .. } | Action::RepointWorker { .. });
        moment.later.iter().any(|step| restarts(step) && step.action.machine() == Some(*name))
    };
    context.insert("reconfigured_servers".into(), moment.machines(moment.step.standing.api.iter().filter(is_reconfigured)));
    let publishes = moment.later.iter().any(|step| matches!(step.action, Action::PublishControlPlane { .. }));
    context.insert("monitoring".into(), if publishes { objects::monitoring(moment, kubeadm, &[]) } else { json!([]) });
    let mut sheet = Sheet::new("kubeadm/prepare-workstation", context).with(own);
    if writes_manifests {
        sheet = sheet.with(shared::workstation::list("control-plane-flags", ArtifactKind::SettingList, &flags::expected(kubeadm)));
    }
    shared::workstation::prepare(moment)
        .join(sheet)
        .join(endpoint::prove(moment, kubeadm))
        .join(if kubeadm.is_stacked { stacked::prove(kubeadm) } else { Sheet::default() })
        .join(shared::load_balancer::prove(moment))
}

/// What later steps start anew on every node.
fn daemon_sets(moment: &Moment<'_>, kubeadm: &Kubeadm) -> Value {
    let mut found = Vec::new();
    for step in moment.later {
        match (&step.action, &kubeadm.calico) {
            (Action::RepointServiceProxies { .. }, _) => found.push(json!({ "namespace": "kube-system", "name": "kube-proxy" })),
            (Action::RepointNetwork { .. }, Some(calico)) => {
                found.push(json!({ "namespace": calico.namespace, "name": calico.node_daemon_set }));
            }
            (_, _) => {}
        }
    }
    found.dedup();
    found.into()
}

pub fn machine(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName) -> Sheet {
    let (migration, source) = (moment.migration, &moment.migration.source);
    let (is_anew, serves) = (shared::machine::is_installed_anew(moment, machine), migration.becomes_control_plane(machine));
    // One that is reinstalled later is looked at then.
    let becomes_node = (is_anew || !source.is_node(machine)) && (serves || migration.becomes_worker(machine));
    let becomes_server = (is_anew || !source.is_control_plane(machine)) && serves;
    let is_behind_others = kubeadm.workers_only || kubeadm.front == Front::Unmanaged && migration.facts().former_endpoint().is_none();
    let parts = [
        ("kubeadm/prepare-node", becomes_node),
        ("kubeadm/reach-endpoint", becomes_node && is_behind_others),
        ("kubeadm/prepare-control-plane", becomes_server),
        ("kubeadm-stacked/prepare", becomes_server && kubeadm.is_stacked),
        ("kube-vip/prepare", becomes_server && matches!(kubeadm.front, Front::KubeVip(_))),
    ];
    let mut sheet = shared::machine::prepare(moment, machine);
    sheet.words.extend(parts.into_iter().filter_map(|(words, applies)| applies.then_some(words)));
    // Only an older etcd is removed; an older node stops the step.
    if source.is_etcd_member(machine) || !migration.target.is_etcd_member(machine) {
        sheet.context.insert("remove_leftovers".into(), json!(false));
    }
    sheet
}
