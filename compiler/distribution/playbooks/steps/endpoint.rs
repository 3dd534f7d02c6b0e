//! The steps that give the cluster a new load balancer. kubespray installs with kubeadm, so most are those of a kubeadm cluster.
//!
//! `cluster.yml` alone would repoint all workers at once, without a rollback, and leave `cluster-info` and `kubeadm-config` as they are.

use serde_json::{Map, Value, json};

use crate::ir::{Action, ConfigAction, HostAction};
use crate::lower::moment::Moment;
use crate::lower::settings::Settings;
use crate::lower::shared::etcd::object;
use crate::lower::sheet::Sheet;
use crate::model::{JoinAddress, MachineName};

/// `kube_cert_dir` of kubespray.
const CERTIFICATES: &str = "/etc/kubernetes/ssl";

pub(super) fn settings(moment: &Moment<'_>) -> Settings {
    let Some(former) = moment.migration.architecture().former_endpoint() else { return Settings::new() };
    vec![
        ("PLAN_REPLACED_ENDPOINT", former.to_string()),
        ("PLAN_KUBEADM_PKI", CERTIFICATES.to_owned()),
        ("PLAN_KUBEADM_CRI_SOCKET", String::new()),
        ("PLAN_KUBEADM_KNOWS_DOCKER", String::new()),
    ]
}

pub(crate) fn config_step(moment: &Moment<'_>, action: &ConfigAction) -> Option<Sheet> {
    let endpoint = &JoinAddress::LoadBalancer;
    Some(match action {
        ConfigAction::IssueCertificate { .. } => {
            let values = json!({ "names": [moment.join_host(endpoint)?], "dropped": [], "has_own_configuration": true });
            Sheet::new("kubeadm/issue-certificate", context(moment, endpoint, values))
        }
        ConfigAction::PublishEndpoint => {
            let values = json!({ "server": moment.step.standing.api.first()? });
            Sheet::new("playbooks/publish-endpoint", context(moment, endpoint, values))
        }
        ConfigAction::RepointKubeProxy { join } => Sheet::new("kubeadm/repoint-service-proxies", context(moment, join, json!({}))),
        ConfigAction::ConvertDatastore { .. }
        | ConfigAction::MoveEndpoint { .. }
        | ConfigAction::RepointNetwork { .. }
        | ConfigAction::PublishControlPlane { .. } => return None,
    })
}

pub(super) fn repoint_node(moment: &Moment<'_>, machine: &MachineName, join: &JoinAddress) -> Sheet {
    let own_url = moment.step.standing.api.contains(machine).then(|| moment.api_url(machine));
    let sheet = Sheet::new("kubeadm/repoint-worker", context(moment, join, json!({ "own_url": own_url })));
    if own_url.is_some() { sheet.join(Sheet::new("kubeadm/repoint-kubeconfigs", Map::new())) } else { sheet }
}

/// For the step that gives the workstation a new endpoint.
pub(super) fn other_clients(moment: &Moment<'_>) -> Sheet {
    let is_first = !moment.before.iter().any(|step| matches!(step.action, Action::Host(HostAction::RepointWorkstation { .. })));
    let former = moment.migration.architecture().former_endpoint().filter(|_| is_first);
    former.map_or_else(Sheet::default, |former| Sheet::new("playbooks/other-clients", object(json!({ "former": former.to_string() }))))
}

fn context(moment: &Moment<'_>, join: &JoinAddress, own: Value) -> Map<String, Value> {
    let shared = json!({ "join_url": moment.join_url(join), "kubeadm": { "certificates": CERTIFICATES } });
    moment.context().into_iter().chain(object(shared)).chain(object(own)).collect()
}
