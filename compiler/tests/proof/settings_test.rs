//! A setting that a running service has and the spec lacks stops the first phases, and is named there: on real etcd, keepalived and nginx, and
//! on the stand-ins for everything else.
//!
//! One rehearsal a distribution: each comparison is first asked while something is different, must refuse and name it, and must agree
//! when that is taken back. The cluster's DNS and containerd of kubean have theirs in `kubean::rewritten`.

use super::rehearsing::{Plan, QUICK, require_rehearsal};
use crate::run::site::told;

/// What somebody has changed by hand where a command runs, how it is taken back, and what the comparison must say.
struct Change<'a> {
    step: &'a str,
    /// A part of the comparison's note.
    compared: &'a str,
    /// The machine on which the change is made.
    on: &'a str,
    made: &'a str,
    undone: &'a str,
    named: &'a str,
}

impl Change<'_> {
    fn ask(&self, plan: &mut Plan) {
        let step = plan.step(self.step);
        let preconditions = &step.preconditions;
        let note = |at: usize| preconditions[at].note.as_ref().map_or("", |note| note.en.as_str());
        let at = (0..preconditions.len()).find(|at| note(*at).contains(self.compared)).unwrap_or_else(|| panic!("no {}", self.compared));
        let mut question = preconditions[at].clone();
        question.in_advance = false;
        let unchanged = question.clone();
        question.shell = format!(
            "said=$(\n(\n{}\n) 2>&1\n) && {{ echo \"not noticed: $said\" >&2; exit 1; }}\n\
             grep -qF -- '{}' <<< \"$said\" || {{ echo \"not named: $said\" >&2; exit 1; }}",
            question.shell, self.named
        );
        // Not among the preconditions: `run.sh check` runs those of the first phase in parallel.
        step.run.splice(..0, [told(self.on, self.made), question, told(self.on, self.undone), unchanged]);
    }
}

/// Only the steps at which something is compared.
fn every_difference_is_named(example: &str, changes: &[Change<'_>]) {
    let mut plan = Plan::of_example(example);
    require_rehearsal(&plan.document);
    plan.document.steps.retain(|step| step.id == "10-prepare/workstation" || changes.iter().any(|change| change.step == step.id));
    changes.iter().for_each(|change| change.ask(&mut plan));
    plan.seal();
    let report = plan.rehearse(&QUICK);
    let found: Vec<_> = report.findings.iter().filter(|finding| finding.step != "(end)").collect();
    assert!(found.is_empty(), "{found:#?}");
}

const ETCD: Change<'static> = Change {
    step: "20-back-up/etcd",
    compared: "runs with the flags",
    on: "node-1",
    made: "cp -p /etc/systemd/system/etcd.service /run/etcd.kept\n\
           sed -i 's/--data-dir/--quota-backend-bytes=4294967296 --data-dir/' /etc/systemd/system/etcd.service\n\
           systemctl daemon-reload; systemctl restart etcd",
    undone: "cp -p /run/etcd.kept /etc/systemd/system/etcd.service\nsystemctl daemon-reload; systemctl restart etcd",
    named: "quota-backend-bytes=4294967296 in /etc/systemd/system/etcd.service line ",
};

const KEEPALIVED: Change<'static> = Change {
    step: "10-prepare/virtual-ip",
    compared: "is configured as expected, and serves nothing else",
    on: "node-1",
    made: "cp -p /etc/keepalived/keepalived.conf /run/keepalived.kept\n\
           sed -i 's|virtual_ipaddress {|&\\n        192.0.2.200/24|' /etc/keepalived/keepalived.conf",
    undone: "cp -p /run/keepalived.kept /etc/keepalived/keepalived.conf",
    named: "192.0.2.200 in /etc/keepalived/keepalived.conf line ",
};

#[test]
fn as_root_k3s_its_etcd_and_its_keepalived_are_compared_before_anything_changes() {
    let k3s = Change {
        step: "20-back-up/control-plane",
        compared: "node-1 runs with exactly the settings",
        on: "node-1",
        made: "mkdir -p /etc/rancher/k3s/config.yaml.d; echo 'secrets-encryption: true' > /etc/rancher/k3s/config.yaml.d/10-site.yml",
        undone: "rm -r /etc/rancher/k3s/config.yaml.d",
        named: "secrets-encryption=true in /etc/rancher/k3s/config.yaml.d/10-site.yml line 1",
    };
    every_difference_is_named("k3s-replace-one", &[KEEPALIVED, ETCD, k3s]);
}

#[test]
#[ignore = "two minutes: ./test release"]
fn as_root_static_pods_and_nginx_of_kubeadm_are_compared_before_anything_changes() {
    let control_plane = Change {
        step: "10-prepare/workstation",
        compared: "The control plane of oldmaster-1 runs with the flags",
        on: "oldmaster-1",
        made: "manifest=/etc/kubernetes/manifests/kube-controller-manager.yaml\ncp -p $manifest /run/manifest.kept\n\
               sed -i 's/^\\( *- \\)--kubeconfig=/\\1--terminated-pod-gc-threshold=50\\n&/' $manifest\n\
               for _ in $(seq 120); do if pgrep -f '^([^ ]*/)?kube-controller-manager .*gc-threshold=50' > /dev/null; then break; fi; sleep 0.5; done",
        undone: "cp -p /run/manifest.kept /etc/kubernetes/manifests/kube-controller-manager.yaml\n\
                 for _ in $(seq 120); do\n\
                 if pgrep -f '^([^ ]*/)?kube-controller-manager ' > /dev/null && ! pgrep -f '^([^ ]*/)?kube-controller-manager .*gc-threshold=50' > /dev/null; then break; fi\n\
                 sleep 0.5\ndone",
        named: "terminated-pod-gc-threshold=50 in /etc/kubernetes/manifests/kube-controller-manager.yaml line ",
    };
    let nginx = Change {
        step: "10-prepare/virtual-ip",
        compared: "nginx on oldmaster-1",
        on: "oldmaster-1",
        made: "cp -p /etc/nginx/nginx.conf /run/nginx.kept\n\
               printf 'http { server { listen 8404; location / { proxy_pass http://192.0.2.9; } } }\\n' >> /etc/nginx/nginx.conf",
        undone: "cp -p /run/nginx.kept /etc/nginx/nginx.conf",
        named: "8404",
    };
    every_difference_is_named("kubeadm-relocate-masters", &[control_plane, nginx]);
}
