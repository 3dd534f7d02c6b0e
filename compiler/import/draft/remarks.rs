//! What the files contain and the draft does not use, and what will stop the first phase of its plan. Each remark has its remedy.

use std::collections::{BTreeMap, BTreeSet};

use super::edits::Edit;
use super::machines::Id;
use super::outline::as_text;
use super::roles::{Topology, ids};
use super::{Cluster, Distribution, endpoint, kubespray};
use crate::external::origin::Found;
use crate::external::words::host_and_port;
use crate::import::evidence::{Frontend, Subject};

/// Variables of a host that the plan writes itself.
const OF_ONE_HOST: [&str; 5] = ["ip", "ip6", "access_ip", "access_ip6", "etcd_member_name"];

pub struct Ends<'t> {
    pub source: &'t Topology,
    pub target: &'t Topology,
    /// Whether the draft describes keepalived.
    pub has_keepalived: bool,
}

impl Ends<'_> {
    fn leaves(&self, id: Id) -> bool {
        let has = |end: &Topology| end.roles().into_iter().any(|(_, role)| ids(role).is_some_and(|ids| ids.contains(&id)));
        has(self.source) && !has(self.target)
    }

    fn changes_control_planes(&self) -> bool {
        ids(self.source.control_plane.as_ref()) != ids(self.target.control_plane.as_ref())
    }
}

pub fn all(cluster: &Cluster<'_>, ends: &Ends<'_>, edits: &[Edit]) -> Vec<String> {
    let mut remarks = Vec::from_iter(unused_keepalived(cluster, ends));
    remarks.extend(unmanaged_balancer(cluster, ends));
    remarks.extend(stale_lists(cluster, ends));
    remarks.extend(other_frontends(cluster, ends));
    remarks.extend(unused_kube_vip(cluster));
    if cluster.has_playbooks() {
        remarks.extend(unsupported_variables(cluster, ends));
        remarks.extend(host_variables(cluster, edits));
    }
    remarks
}

fn unused_keepalived(cluster: &Cluster<'_>, ends: &Ends<'_>) -> Option<String> {
    let address = cluster.evidence.vrrp_instances.iter().find_map(|instance| instance.value.addresses.first())?;
    let remedy = "set it up on new machines yourself, and stop it on those that leave; a hook can do that at the right step";
    (!ends.has_keepalived)
        .then(|| format!("{}: the plan leaves keepalived and its address {} alone: {remedy}", address.origin, address.value))
}

/// The listeners for the API that are not on a worker.
pub fn balancers<'e>(cluster: &Cluster<'e>, source: &Topology) -> Vec<&'e Found<Frontend>> {
    let is_on_worker = |id: Id| ids(source.workers.as_ref()).is_some_and(|workers| workers.contains(&id));
    endpoint::frontends(cluster)
        .into_iter()
        .filter(|frontend| !cluster.machines.owner(&frontend.origin).is_some_and(is_on_worker))
        .collect()
}

fn unmanaged_balancer(cluster: &Cluster<'_>, ends: &Ends<'_>) -> Option<String> {
    let first = *balancers(cluster, ends.source).first().filter(|_| !ends.has_keepalived)?;
    let is_configured = !kubespray::variable(&kubespray::variable_sets(cluster), "loadbalancer_apiserver").is_empty();
    let text = if cluster.has_playbooks() && !is_configured {
        "the inventory has no `loadbalancer_apiserver`, so no step changes this load balancer or waits for it; change its servers with a hook"
    } else {
        "the plan does not change this load balancer. If it is the endpoint in the spec, steps wait until you have changed its servers"
    };
    Some(format!("{}: {text}", first.origin))
}

/// The list of a load balancer may be older than the cluster.
fn stale_lists(cluster: &Cluster<'_>, ends: &Ends<'_>) -> Vec<String> {
    let remark = |frontend: &Found<Frontend>| {
        let listed: BTreeSet<Id> = servers(cluster, frontend).into_iter().collect::<Option<_>>()?;
        let id = ids(ends.source.control_plane.as_ref())?.iter().find(|id| !listed.contains(id))?;
        Some(format!("{}: the load balancer does not list the control plane {}", frontend.origin, cluster.machines.get(*id).name))
    };
    endpoint::frontends(cluster).into_iter().filter_map(remark).collect()
}

fn servers(cluster: &Cluster<'_>, frontend: &Found<Frontend>) -> Vec<Option<Id>> {
    frontend.value.servers.iter().map(|server| cluster.machines.id_of_host(host_and_port(&server.value).0)).collect()
}

/// One remark for each port, although every candidate has the file.
fn other_frontends(cluster: &Cluster<'_>, ends: &Ends<'_>) -> Vec<String> {
    let of_api = endpoint::frontends(cluster);
    let is_copied = ends.has_keepalived && !of_api.is_empty();
    let mut remarks = BTreeMap::new();
    for frontend in cluster.evidence.frontends.iter().filter(|frontend| !of_api.iter().any(|other| std::ptr::eq(*other, *frontend))) {
        let (Some(port), servers) = (frontend.value.ports.first(), servers(cluster, frontend)) else { continue };
        let leaving: Vec<&str> =
            servers.iter().flatten().filter(|id| ends.leaves(**id)).map(|id| cluster.machines.get(*id).name.as_str()).collect();
        let text = if !leaving.is_empty() {
            let stops = if leaving.len() == servers.len() { "; it has no other server, so `run.sh check` stops" } else { "" };
            format!("forwards to {}, and the plan edits only the servers of the API{stops}. Add the new machines to it", leaving.join(", "))
        } else if !is_copied {
            "is not for the API, and new machines do not get it. Set it up on those that need it".to_owned()
        } else {
            continue;
        };
        remarks.entry(port.value).or_insert_with(|| format!("{}: port {} {text}", frontend.origin, port.value));
    }
    remarks.into_values().collect()
}

fn unused_kube_vip(cluster: &Cluster<'_>) -> Option<String> {
    let address = cluster.evidence.values(Subject::Machine, "kube-vip-address").into_iter().next()?;
    let is_enabled = !kubespray::variable(&kubespray::variable_sets(cluster), "kube_vip_controlplane_enabled").is_empty();
    let is_static = !cluster.evidence.values(Subject::Machine, "kube-vip").is_empty();
    let text = "has no `kube_vip_controlplane_enabled`, so new control planes do not get this static pod; copy it with a hook";
    (cluster.has_playbooks() && is_static && !is_enabled)
        .then(|| format!("{}: kube-vip holds {}, and the inventory {text}", address.origin, address.value))
}

/// `kubespray_assert_variables` refuses these.
fn unsupported_variables(cluster: &Cluster<'_>, ends: &Ends<'_>) -> Vec<String> {
    if cluster.distribution != Some(Distribution::Kubespray) || !ends.changes_control_planes() {
        return Vec::new();
    }
    let sets = kubespray::variable_sets(cluster);
    let has_balancer = !kubespray::variable(&sets, "loadbalancer_apiserver").is_empty();
    let expected =
        [("loadbalancer_apiserver_localhost", !has_balancer), ("remove_anonymous_access", false), ("kubeadm_use_file_discovery", false)];
    let remark = |(name, expected): (&str, bool)| {
        let Found { value, origin } = as_text(kubespray::variable(&sets, name).first()?);
        let remedy = format!("set it to {expected}, and run cluster.yml before the migration");
        (value.to_lowercase().parse() == Ok(!expected)).then(|| format!("{origin}: with `{name}: {value}` the first phase stops; {remedy}"))
    };
    expected.into_iter().filter_map(remark).collect()
}

fn host_variables(cluster: &Cluster<'_>, edits: &[Edit]) -> Vec<String> {
    let remark = |edit: &Edit| {
        let Edit::Replace { old, new } = edit else { return None };
        let variables = cluster.variables.iter().flat_map(|variables| variables.all_of_host(old));
        let is_lost = |name: &str| !OF_ONE_HOST.contains(&name) && !name.starts_with("ansible_");
        let (names, found): (Vec<&str>, Vec<_>) =
            variables.filter(|(name, found)| is_lost(name) && found.origin.file.path.contains("host_vars/")).unzip();
        let origin = &found.first().filter(|_| *old != new.name)?.origin;
        Some(format!("{origin}: {old} has {}; copy that to host_vars/{}.yml, or `run.sh check` stops", names.join(", "), new.name))
    };
    edits.iter().filter_map(remark).collect()
}
