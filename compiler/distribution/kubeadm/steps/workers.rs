//! The checks of a plan that changes only workers: what it takes for granted of a cluster that the spec does not describe.

use serde_json::json;

use crate::distribution::kubeadm::model::Kubeadm;
use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;

pub fn prove_cluster(moment: &Moment<'_>, kubeadm: &Kubeadm) -> Sheet {
    let source = &moment.migration.source;
    let is_apart = source.etcd.len() != source.control_plane.len() || source.etcd.iter().any(|role| !source.is_control_plane(&role.value));
    let mut context = moment.context();
    context.insert("servers".into(), json!(moment.step.standing.api));
    // Members that are listed and are the control planes may be of either kind.
    context.insert("etcd_kind".into(), json!(if kubeadm.is_stacked { Some("stacked") } else { is_apart.then_some("external") }));
    Sheet::new("kubeadm/prove-cluster", context)
}
