//! The reader itself: each form in which a plan could take something away is found.

use std::collections::BTreeSet;

use replank::format::{PlanDocument, Text, Trouble};
use replank::render::Tree;

use super::effects::Known;
use super::library::settings_of;
use super::losses::{self, Part, inline};
use super::{accepting, spec_of, steps};

/// A plan whose own commands are put away, so that one of ours can take their place.
pub struct Stage {
    plan: PlanDocument,
    tree: Tree,
    /// The settings of all library calls of the plan.
    settings: String,
}

impl Stage {
    pub fn new(cluster: &str, combination: &str) -> Self {
        let tree = accepting(&mut spec_of(cluster, combination), steps).expect("a plan");
        let mut plan = tree.document().unwrap();
        let commands = plan.steps.iter().flat_map(|step| [&step.run, &step.verify, &step.rollback]).flatten();
        let calls = commands.filter(|command| command.call.is_some());
        let lines: BTreeSet<&str> = calls.flat_map(|command| settings_of(&command.shell).split_inclusive('\n')).collect();
        let settings = lines.into_iter().filter(|line| !line.starts_with("declare ")).collect();
        for step in &mut plan.steps {
            for commands in [&mut step.run, &mut step.verify, &mut step.rollback] {
                commands.clear();
            }
            step.words.trouble.clear();
        }
        Self { plan, tree, settings }
    }

    /// What is lost when people do what the runbook says where a step fails.
    pub fn lost_by_hand(&self, step: &str, advice: &str) -> Vec<String> {
        let mut plan = self.plan.clone();
        let text = |text: &str| Text { en: text.into(), zh: text.into() };
        let step = plan.steps.iter_mut().find(|known| known.id == step).unwrap_or_else(|| panic!("no step {step}"));
        step.words.trouble.push(Trouble { symptom: text("It fails"), action: text(advice) });
        losses::of(&plan, &self.tree, &Known::default()).into_iter().map(|loss| loss.thing).collect()
    }

    /// What is lost when the step runs `shell` on a machine, or does so when it is taken back.
    pub fn lost(&self, step: &str, part: Part, on: &str, shell: &str) -> Vec<String> {
        let mut plan = self.plan.clone();
        let step = plan.steps.iter_mut().find(|known| known.id == step).unwrap_or_else(|| panic!("no step {step}"));
        let commands = if part == Part::Rollback { &mut step.rollback } else { &mut step.run };
        commands.push(inline(
            on,
            &format!(
                "{}set -euo pipefail
{shell}",
                self.settings
            ),
        ));
        losses::of(&plan, &self.tree, &Known::default()).into_iter().map(|loss| loss.thing).collect()
    }

    #[track_caller]
    pub fn loses(&self, on: &str, shell: &str, thing: &str) {
        for part in [Part::Run, Part::Rollback] {
            let lost = self.lost("20-back-up/etcd", part, on, shell);
            assert!(lost.iter().any(|lost| lost.ends_with(thing)), "`{shell}` on {on} takes {thing} away, and the reader finds {lost:?}");
        }
    }

    #[track_caller]
    pub fn keeps(&self, on: &str, shell: &str) {
        let lost = self.lost("20-back-up/etcd", Part::Run, on, shell);
        assert!(lost.is_empty(), "`{shell}` on {on} takes nothing away, and the reader finds {lost:?}");
    }
}

#[test]
fn what_a_command_removes_moves_away_or_stops_is_found() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker");
    for (on, shell, thing) in [
        ("e1", "rm -rf -- '/var/lib/etcd/member'", "/var/lib/etcd/member"),
        ("e1", "rm -rf /var/lib", "/var/lib/etcd/member"),
        ("e1", "rm -f /etc/etcd/pki/*", "/etc/etcd/pki/server.key"),
        ("e1", "find /var/lib/etcd -mindepth 1 -delete", "/var/lib/etcd/member"),
        ("e1", "mv /etc/systemd/system/etcd.service /root/", "/etc/systemd/system/etcd.service"),
        ("e1", "systemctl stop etcd", "etcd.service"),
        ("e1", "systemctl disable etcd.service", "etcd.service"),
        ("e1", "systemctl mask --now etcd", "etcd.service"),
        ("e1", "kill -TERM \"$(systemctl show -p MainPID etcd | cut -d = -f 2-)\"", "etcd.service"),
        ("a", "rm -f /etc/kubernetes/manifests/kube-apiserver.yaml", "/etc/kubernetes/manifests/kube-apiserver.yaml"),
        ("a", "truncate -s 0 /etc/kubernetes/admin.conf", "/etc/kubernetes/admin.conf"),
        ("w1", "crictl ps -q | xargs -r crictl rm -f", "its pods"),
        ("w1", "wipe-this-machine --all", "cannot tell"),
        ("w1", "rm -rf \"$somewhere\"", "cannot tell"),
    ] {
        stage.loses(on, shell, thing);
    }
}

#[test]
fn a_node_that_is_deleted_is_found() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker");
    stage.loses("workstation", "kubectl --request-timeout=20s delete node 'w1' --ignore-not-found", "its node in the cluster");
    stage.keeps("workstation", "kubectl --request-timeout=20s delete node 'x' --ignore-not-found");
}

#[test]
fn a_configuration_that_is_overwritten_is_found() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker");
    for shell in [
        "install -m 0644 /root/other /etc/keepalived/keepalived.conf",
        "cp -p /root/other /etc/keepalived/keepalived.conf",
        "mv -f /etc/keepalived/keepalived.conf.before-replank /etc/keepalived/keepalived.conf",
        "echo 'vrrp_instance VI_1 {}' > /etc/keepalived/keepalived.conf",
        "echo 'vrrp_instance VI_1 {}' | tee /etc/keepalived/keepalived.conf",
    ] {
        stage.loses("a", shell, "/etc/keepalived/keepalived.conf");
    }
    stage.keeps("w1", "echo > /etc/keepalived/keepalived.conf");
    stage.keeps("a", "sed 's/100/90/' /etc/keepalived/keepalived.conf > /tmp/new\ncat /tmp/new > /etc/keepalived/keepalived.conf");
    stage.keeps("a", "cp -p /etc/keepalived/keepalived.conf /var/backups/replank/combination/kept\necho > /etc/keepalived/keepalived.conf");
}

#[test]
fn a_command_is_followed_to_the_machine_where_it_runs() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker");
    // The first member has the fourth address.
    for shell in [
        "ssh -o BatchMode=yes -p 22 root@192.0.2.14 'sudo -n rm -rf /var/lib/etcd'",
        "ssh root@192.0.2.14 'bash -s' <<'THERE'\nrm -rf /var/lib/etcd\nTHERE",
        "cat <(ssh root@192.0.2.14 'rm -rf /var/lib/etcd')",
        "found=$(ssh root@192.0.2.14 'for folder in cache lib; do rm -rf \"/var/$folder/etcd\"; done')",
        "trap \"ssh root@192.0.2.14 'rm -rf /var/lib/etcd'\" EXIT",
        "if false; then :; elif true; then { timeout 5 ssh root@192.0.2.14 'rm -rf /var/lib/etcd' || true; }; fi",
    ] {
        stage.loses("workstation", shell, "/var/lib/etcd/member");
        stage.keeps("workstation", &shell.replace("192.0.2.14", "192.0.2.17"));
    }
}

#[test]
fn a_command_may_run_anywhere_where_the_reader_cannot_tell() {
    let stage = Stage::new("kubeadm v1.27", "nothing → worker");
    stage.loses("workstation", "ssh \"root@$somebody\" 'rm -rf /var/lib/etcd'", "/var/lib/etcd/member");
    stage.loses("workstation", "$somehow 'rm -rf /var/lib/etcd'", "cannot tell");
    stage.keeps("workstation", "rm -rf \"$somewhere\"");
}

#[test]
fn programs_from_outside_take_what_their_release_takes() {
    let newer = Stage::new("kubeadm v1.27", "nothing → worker");
    newer.loses("e1", "kubeadm reset --force", "/var/lib/etcd/member");
    newer.loses("w1", "kubeadm reset --force", "/var/lib/kubelet");
    newer.loses("e1", "kubeadm reset --force --cert-dir=/run/none", "/var/lib/etcd/member");
    newer.keeps("e1", "kubeadm reset --force --skip-phases=remove-etcd-member --cert-dir=/run/none");
    let older = Stage::new("kubeadm v1.25, etcd's certificates in /etc/kubernetes/pki", "nothing → worker");
    older.loses("e1", "kubeadm reset --force --skip-phases=remove-etcd-member", "/etc/kubernetes/pki/etcd/server.key");
    older.keeps("e1", "kubeadm reset --force --cert-dir /run/none");
    let pods = Stage::new("kubeadm v1.27, etcd as static pods", "nothing → worker");
    pods.loses("e1", "kubeadm reset --force --skip-phases=remove-etcd-member --cert-dir=/run/none", "/etc/kubernetes/manifests/etcd.yaml");
    let k3s = Stage::new("k3s over an external etcd", "nothing → worker");
    k3s.loses("a", "/usr/local/bin/k3s-killall.sh", "k3s.service");
    k3s.loses(
        "a",
        "for script in /usr/local/bin/k3s-uninstall.sh; do if [ -x \"$script\" ]; then \"$script\"; fi; done",
        "/var/lib/rancher/k3s/server",
    );
    k3s.loses("w1", "/usr/local/bin/k3s-agent-uninstall.sh", "k3s-agent.service");
    k3s.keeps("e1", "/usr/local/bin/k3s-uninstall.sh");
}

#[test]
fn a_playbook_is_read_in_the_operation_that_runs_it() {
    let mut stage = Stage::new("kubean, etcd on machines of its own", "nothing → worker");
    let operation = |node: &str| {
        format!("kind: ClusterOperation\nspec:\n  action: remove-node.yml\n  extraArgs: -e node={node} -e reset_restart_network=false\n")
    };
    stage.tree.files.insert("steps/operation.yaml".into(), operation("w1"));
    let shell = "cat steps/operation.yaml | kubectl --kubeconfig=/root/.kube/management.yaml create -f -";
    stage.loses("workstation", shell, "/var/lib/kubelet");
    stage.tree.files.insert("steps/operation.yaml".into(), operation("x"));
    stage.keeps("workstation", shell);
}

#[test]
fn a_rollback_may_remove_what_it_brings_back_from_its_own_copy() {
    let stage = Stage::new("k3s over an external etcd", "nothing → worker");
    let archive = "archive=/var/backups/replank/combination/20-back-up.etcd.tar.gz";
    let proof = "tar -tzf \"$archive\" > /dev/null";
    let back = "rm -f /etc/rancher/k3s/config.yaml\ntar -C / -xzf \"$archive\"";
    let lost = |kept: &str, shell: &str| {
        let mut stage = Stage { plan: stage.plan.clone(), tree: stage.tree.clone(), settings: String::new() };
        let step = stage.plan.steps.iter_mut().find(|step| step.id == "20-back-up/etcd").unwrap();
        let shell_of_run = format!("{archive}\ntar -C / -czf \"$archive.part\" {kept}\nmv \"$archive.part\" \"$archive\"");
        step.run.push(inline("a", &shell_of_run));
        stage.lost("20-back-up/etcd", Part::Rollback, "a", shell)
    };
    assert_eq!(lost("etc/rancher", &format!("{archive}\n{proof}\n{back}")), [""; 0]);
    assert!(!lost("etc/rancher", &format!("{archive}\n{back}")).is_empty(), "nobody has looked whether the copy is whole");
    assert!(!lost("etc/rancher", &format!("{archive}\n{proof} || true\n{back}")).is_empty(), "a damaged copy is ignored");
    assert!(!lost("etc/hosts", &format!("{archive}\n{proof}\n{back}")).is_empty(), "the copy does not hold it");
    assert!(!lost("etc/rancher", &format!("archive=/root/older.tar.gz\n{proof}\n{back}")).is_empty(), "the copy is not of this run");
}
