//! The cluster before the plan, as people leave clusters: etcd from hand-written units, k3s configured by flags and the
//! environment, keepalived without a health check, remains of an older k3s on machines that are used again; all that kubespray sets up; static pods of
//! kubeadm behind a load balancer of somebody's own; or binaries under units that somebody's scripts wrote.
//!
//! It is built from what plan.json says of the source, and is not to be confused with what the plan makes of it.

pub mod balancer;
mod certificates;
mod embedded;
mod etcd;
mod failed;
mod k3s;
mod keepalived;
mod kubeadm;
mod kubean;
mod kubespray;
mod neighbour;
mod ocboot;
mod own_balancers;
mod static_pod;
mod systemd;

pub use failed::{switch_off, switch_on};
pub use keepalived::hand_out;

use std::time::Duration;

use serde_json::json;

use crate::format::{DatastoreDocument, DistributionDocument, SecretDocument, TopologyDocument};
use crate::render::library::{KUBE_CONTEXT, KUBECONFIG};

use super::finding::{Result, Stop};
use super::stage::{DATABASE_PASSWORD, Stage, TOKEN, VRRP_PASSWORD};
use super::world::WORKSTATION;
use super::{kubectl, login, together};

/// Brings everything up and waits until it is at rest.
pub fn build(stage: &mut Stage<'_>) -> Result<()> {
    stage.world.exported = exported(stage);
    let stage = &*stage;
    kubectl::bring(stage)?;
    stage.world.must("sh", &["-euc", PROGRAMS], None)?;
    together::each(stage.world.machines(), |machine| login::admit(stage, machine))?;
    balancer::start(stage)?;
    own_balancers::start(stage)?;
    match &stage.plan.cluster.distribution {
        DistributionDocument::K3s(k3s) => k3s::build(stage, k3s),
        DistributionDocument::Kubean(kubean) => kubean::build(stage, kubean),
        DistributionDocument::Kubespray(kubespray) => kubespray::build(stage, kubespray),
        DistributionDocument::Kubeadm(_) => kubeadm::build(stage),
        DistributionDocument::Systemd(_) => systemd::build(stage),
    }?;
    keepalived::wait(stage)?;
    failed::end(stage)?;
    wait_for_nodes(stage)?;
    if kubectl::is_real(stage.plan) {
        stage.shell(WORKSTATION, FORMATTED)?;
    }
    provide_chosen_kubeconfig(stage)
}

/// The file and the context that the spec names. The observers of the rehearsal keep using the same file at its usual path.
fn provide_chosen_kubeconfig(stage: &Stage<'_>) -> Result<()> {
    const RENAME: &str = r#"old=$(kubectl config current-context); [ "$old" = "$1" ] || kubectl config rename-context "$old" "$1""#;
    const LINK: &str =
        r#"file=${1/#\~/$HOME}; [ "$file" -ef /root/.kube/config ] || { mkdir -p "${file%/*}/"; ln -sf /root/.kube/config "$file"; }"#;
    for (setting, script) in [(KUBE_CONTEXT, RENAME), (KUBECONFIG, LINK)] {
        if let Some(value) = stage.plan.setting(setting) {
            stage.shell(WORKSTATION, &format!("set -- {}\n{script}", crate::render::filters::quoted(value)))?;
        }
    }
    Ok(())
}

/// The operator's kubeconfig as kubectl itself writes it, so that a change that is rolled back leaves the same bytes.
const FORMATTED: &str = "kubectl config view --raw >/run/kubeconfig\ncat /run/kubeconfig >/root/.kube/config\nrm /run/kubeconfig";

/// The stand-ins hand these out as images and downloads.
const PROGRAMS: &str = r#"programs=/run/rehearsal/stand-ins/programs
install -D -t $programs "$(command -v etcd)" "$(command -v etcdctl)"
ln -s etcd $programs/k3s-etcd"#;

/// Runs the installer of a distribution on the workstation. The order has `plan`, and what else it must know.
fn deploy(stage: &Stage<'_>, distribution: &str, order: &serde_json::Value) -> Result<()> {
    stage.world.write(WORKSTATION, "/run/deployment.json", "0600", &order.to_string())?;
    let done =
        stage.world.run(WORKSTATION, &format!("/usr/bin/python3 -B /stand-ins/{distribution}/deploy.py"), Duration::from_secs(300))?;
    if done.succeeded() {
        return Ok(());
    }
    Err(Stop::Machine(format!("the source cluster could not be deployed: {}{}\n{}", done.stdout, done.stderr, stage.logs())))
}

/// What the spec says that lies on every machine, put there again by whoever has installed the machine anew.
pub fn supply(stage: &Stage<'_>, machine: &str) -> Result<()> {
    own_balancers::install(stage, machine)?;
    if stage.kubeadm().is_some() {
        return kubeadm::install(stage, machine);
    }
    let DistributionDocument::K3s(given) = &stage.cluster().distribution else { return Ok(()) };
    k3s::bring_media_to(stage, given, machine)?;
    match given.datastore {
        DatastoreDocument::External => etcd::bring_programs(stage, machine),
        DatastoreDocument::Embedded | DatastoreDocument::Sqlite => embedded::bring_client(stage, machine),
    }
}

/// What the operator exports before the plan: every secret that the spec takes from the environment.
fn exported(stage: &Stage<'_>) -> std::collections::BTreeMap<String, String> {
    let token = stage.cluster().distribution.k3s().map(|k3s| &k3s.token);
    let password = stage.cluster().virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.password.as_ref());
    let secrets = [(token, TOKEN), (password, VRRP_PASSWORD), (stage.ocboot().map(|ocboot| &ocboot.database_password), DATABASE_PASSWORD)];
    let variables = secrets.into_iter().filter_map(|(reference, value)| match reference? {
        SecretDocument::Env(name) => Some((name.clone(), value.to_owned())),
        SecretDocument::File(_) => None,
    });
    let has_checkout = matches!(stage.cluster().distribution, DistributionDocument::Kubespray(_));
    let of_checkout = kubespray::ENVIRONMENT.into_iter().filter(|_| has_checkout).map(|(name, value)| (name.to_owned(), value.to_owned()));
    variables.chain(of_checkout).collect()
}

/// The operator has the kubeconfig of a control plane, and reaches the API as the source's clients do.
fn set_up_workstation(stage: &Stage<'_>, kubeconfig: &str, server: &str) -> Result<()> {
    let line = |line: &str| match line.split_once("server: ") {
        Some((indentation, _)) => format!("{indentation}server: {server}\n"),
        None => format!("{line}\n"),
    };
    stage.world.write(WORKSTATION, "/root/.kube/config", "0600", &kubeconfig.lines().map(line).collect::<String>())
}

/// Who watches the API from beside the hosts knows the authority of its certificates.
fn trust(stage: &Stage<'_>, authority: &str) -> Result<()> {
    stage.world.must("tee", &[&stage.api_authority().unwrap_or_default()], Some(authority))
}

/// Where agents and the operator reach the API of the source.
fn join_url(stage: &Stage<'_>) -> Result<String> {
    if let Some(url) = stage.former_url() {
        return Ok(url);
    }
    Ok(match (stage.plan.topology.source.api.as_str(), balancer::place(stage), stage.virtual_host()) {
        ("loadBalancer", Some((host, port)), _) => stage.api_url(&host, port),
        ("virtualIp", _, Some(address)) => stage.api_url(&address, stage.endpoint_port()),
        (machine, _, _) => stage.api_url(&stage.address(machine)?, stage.api_port()),
    })
}

/// Until every node is ready but those that have failed.
pub fn wait_for_nodes(stage: &Stage<'_>) -> Result<()> {
    wait_for(stage, stage.nodes(&stage.plan.topology.source).filter(|node| !stage.has_failed(node)).count())
}

/// Until so many nodes are ready.
fn wait_for(stage: &Stage<'_>, nodes: usize) -> Result<()> {
    let question = format!("{} get nodes --no-headers | grep -c ' Ready '", stage.kubectl(&stage.plan.before)?);
    stage.wait_until("every node is ready", || {
        let ready = stage.world.run(WORKSTATION, &question, Duration::from_secs(30))?;
        Ok(ready.stdout.trim() == nodes.to_string())
    })
}

/// A team's own workloads, a volume on each node that stays as it is, and the applications of the spec.
fn seed(stage: &Stage<'_>) -> Result<()> {
    let topology = &stage.plan.topology;
    wait_for(stage, stage.nodes(&topology.source).count())?;
    // Who gets another role is drained, and must have none.
    let keeps_its_role = |node: &String| {
        let is_in_both =
            |role: fn(&TopologyDocument) -> &Vec<String>| role(&topology.source).contains(node) && role(&topology.target).contains(node);
        is_in_both(|end| &end.control_plane) || is_in_both(|end| &end.workers)
    };
    let stays = |node: &&String| keeps_its_role(node) && !stage.is_rebuilt(node) && !stage.has_failed(node);
    let keeping: Vec<&String> = stage.nodes(&topology.source).filter(stays).collect();
    let given = json!({ "nodes": keeping, "applications": stage.plan.storage });
    stage.world.write(WORKSTATION, "/run/workloads", "0600", &given.to_string())?;
    stage.shell(WORKSTATION, "/usr/bin/python3 -B /stand-ins/cluster/workloads.py </run/workloads").map(|_| ())
}
