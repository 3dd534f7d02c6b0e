//! The end: the target and nothing else, on every machine, and after a restart still.

use std::time::{Duration, Instant};

use super::compare;
use super::cut::bring_the_address_home;
use super::finding::{Kind, Result, Stop};
use super::stage::Stage;
use super::world::WORKSTATION;
use crate::format::{DatastoreKind, DistributionDocument, FrameDocument, TopologyDocument};

const A_WHILE: Duration = Duration::from_secs(30);

const A_RESTART: Duration = Duration::from_secs(120);

/// An etcd that led when another machine vanished without a word does not end when it is told to (etcd 3.4, `monitorVersions`): systemd and the
/// kubelet use force after a while, and so do these, sooner.
const UNIT: &str = "systemctl daemon-reload && systemctl is-enabled etcd || exit
timeout 8 systemctl stop etcd || systemctl kill -s KILL etcd
systemctl restart etcd";
const POD: &str = "systemctl daemon-reload && systemctl is-enabled kubelet && pid=$(pgrep -x etcd) && kill $pid || exit
timeout 8 tail --pid=$pid -s 0.2 -f /dev/null || kill -KILL $pid";

/// Everything at the end that is not as the target has it.
fn differences(stage: &Stage<'_>, row: &FrameDocument, known: &[String]) -> Result<Vec<String>> {
    let mut found = nodes(stage)?;
    found.extend(voters(stage, row));
    found.extend(compare::named(stage, row)?);
    for machine in stage.world.machines().filter(|machine| !stage.has_failed(machine)) {
        found.extend(remains(stage, machine)?);
    }
    if found.is_empty() {
        found.extend(equal_data(stage)?);
        found.extend(restarts(stage, row, known)?);
    }
    Ok(found)
}

fn voters(stage: &Stage<'_>, row: &FrameDocument) -> Option<String> {
    let target = &stage.plan.topology.target.etcd;
    let equal = target.len() == row.etcd.voters.len() && target.iter().all(|machine| row.etcd.voters.contains(machine));
    (!equal).then(|| format!("etcd: the target has {}; the last row has {}", target.join(" "), row.etcd.voters.join(" ")))
}

fn nodes(stage: &Stage<'_>) -> Result<Vec<String>> {
    let target = &stage.plan.topology.target;
    let mut expected: Vec<_> = stage.nodes(target).map(|name| format!("{name} Ready")).collect();
    expected.sort();
    let seen = stage.world.run(WORKSTATION, "kubectl get nodes --no-headers | awk '{ print $1, $2 }' | LC_ALL=C sort", A_WHILE)?;
    let seen: Vec<_> = seen.stdout.lines().map(str::to_owned).collect();
    let text = || format!("nodes: the target has {}; the cluster has {}", expected.join(", "), seen.join(", "));
    Ok(if seen == expected { Vec::new() } else { vec![text()] })
}

/// What is left of the cluster on a machine that has left.
const GONE: &str = r#"
for program in etcd keepalived k3s kube-apiserver kube-vip; do if pgrep -x "$program" >/dev/null; then echo "$program runs"; fi; done
for path in /usr/local/bin/k3s /var/lib/rancher/k3s /etc/rancher/k3s /etc/systemd/system/k3s.service /etc/systemd/system/k3s-agent.service /etc/systemd/system/etcd.service /etc/kubernetes /etc/systemd/system/kubelet.service /etc/systemd/system/*-by-replank /usr/lib/systemd/system/*-by-replank; do
    if [ -e "$path" ]; then echo "$path is left"; fi
done
# `kubeadm reset` empties it.
if [ -n "$(ls -A /var/lib/kubelet 2>/dev/null)" ]; then echo "/var/lib/kubelet is not empty: $(ls -A /var/lib/kubelet | xargs)"; fi
find /var/backups/replank -name '*.db' -printf 'the snapshot %p is left\n' 2>/dev/null || true
if grep -q replank /etc/hosts; then echo 'a block in /etc/hosts is left'; fi
"#;

/// What is left of a control plane on a machine that is a mere node now.
const DEMOTED: &str = r#"
for program in kube-apiserver kube-controller kube-scheduler; do if pgrep -x "$program" >/dev/null; then echo "$program runs"; fi; done
for path in /etc/kubernetes/manifests/kube-*.yaml /etc/kubernetes/admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf /etc/kubernetes/pki/*.key; do
    if [ -e "$path" ]; then echo "$path is left"; fi
done
"#;

/// What is left of an older installation on a machine that was to be freed of it, and what was taken that belonged to others.
const FREED: &str = r#"
containers=$(cat /var/lib/docker-of-the-rehearsal.json)
case $containers in *k8s_*) echo "containers of the older cluster are left" ;; esac
case $containers in *somebodys_database*) ;; *) echo "a container of somebody else is gone" ;; esac
"#;

fn remains(stage: &Stage<'_>, machine: &str) -> Result<Vec<String>> {
    let target = &stage.plan.topology.target;
    let mut roles = target.control_plane.iter().chain(&target.workers).chain(&target.etcd).chain(&target.virtual_ip);
    let has_left = !roles.any(|name| name == machine);
    let serves = |topology: &TopologyDocument| topology.control_plane.iter().any(|name| name == machine);
    let is_kubeadm = matches!(stage.cluster().distribution, DistributionDocument::Kubeadm(_));
    let is_demoted = is_kubeadm && !has_left && serves(&stage.plan.topology.source) && !serves(target);
    let mut found = Vec::new();
    for (asked, script) in [(has_left, GONE), (is_demoted, DEMOTED), (stage.has_remains(machine), FREED)] {
        if asked {
            found.extend(stage.shell(machine, script)?.lines().map(|line| format!("{machine}: {line}")));
        }
    }
    let data = format!("{}/member", stage.cluster().etcd.data_dir);
    let keeps_data = is_kubeadm && target.etcd.iter().any(|name| name == machine);
    if (has_left || is_demoted && !keeps_data) && stage.world.run(machine, &format!("test -e {data}"), A_WHILE)?.succeeded() {
        found.push(format!("{machine}: {data} is left"));
    }
    Ok(found)
}

/// Every member holds the same data at the same revision, within a while.
fn equal_data(stage: &Stage<'_>) -> Result<Option<String>> {
    let endpoints = stage.client_urls(&stage.plan.topology.target.etcd)?;
    // Who does not answer takes several seconds for each question.
    let deadline = Instant::now() + Duration::from_secs(20);
    while Instant::now() < deadline {
        let outcome = stage.etcdctl(&endpoints, &["endpoint", "hashkv"])?;
        let hashes: Vec<_> = outcome.stdout.lines().filter_map(|line| line.split(", ").nth(1)).collect();
        if hashes.len() == endpoints.len() && hashes.windows(2).all(|pair| pair.first() == pair.last()) {
            return Ok(None);
        }
        std::thread::sleep(Duration::from_millis(250));
    }
    Ok(Some("etcd: the members do not hold the same data".to_owned()))
}

/// Every member comes back from its unit, one after the other.
fn restarts(stage: &Stage<'_>, row: &FrameDocument, known: &[String]) -> Result<Vec<String>> {
    for machine in &stage.plan.topology.target.etcd {
        if !stage.world.run(machine, restart(stage), A_RESTART)?.succeeded() {
            return Ok(vec![format!("etcd: {machine} does not start again by itself\n{}", stage.logs())]);
        }
        // A server that restarts lets go of the address, and nobody gives it back by himself.
        bring_the_address_home(stage, row)?;
        let mut different = compare::differences(stage, row, known)?;
        if !different.is_empty() {
            // A health check notices the restart some seconds late.
            bring_the_address_home(stage, row)?;
            different = compare::differences(stage, row, known)?;
        }
        different.retain(|each| !known.contains(each));
        if !different.is_empty() {
            return Ok(different.into_iter().map(|text| format!("after etcd on {machine} was restarted: {text}")).collect());
        }
    }
    Ok(Vec::new())
}

/// From its unit, or with the server that it is a part of; a static pod ends, and its kubelet, which is enabled, starts it again.
fn restart(stage: &Stage<'_>) -> &'static str {
    let cluster = stage.cluster();
    match (cluster.architecture().datastore == DatastoreKind::StackedEtcd, cluster.distribution.k3s()) {
        (true, Some(_)) => "systemctl daemon-reload && systemctl is-enabled k3s && systemctl restart k3s",
        (true, None) => POD,
        (false, _) if cluster.etcd.static_pod.is_some() => POD,
        (false, _) => UNIT,
    }
}

/// The end as a finding, when it is not the target. What is `known` to differ stands at its step already.
pub fn prove(stage: &Stage<'_>, row: &FrameDocument, known: &[String]) -> Result<()> {
    let found = differences(stage, row, known)?;
    match found.first() {
        None => Ok(()),
        Some(first) => Err(Stop::plan("(end)", Kind::End, first.lines().next().unwrap_or_default(), found.join("\n"))),
    }
}
