//! The stand-in for `kubeadm reset` takes from a machine what kubeadm of the same release takes, and knows the flags that it knows.

use std::time::Duration;

use replank::rehearse::World;

use super::requirements::{HOSTS, require_root};
use super::stand_ins_test::{one_host, said};

/// A member of etcd that is no business of kubeadm's, with its certificates where kubeadm's documents put them.
const MEMBER: &str = "set -eu
rm -rf /var/lib/etcd /srv/etcd /etc/kubernetes
mkdir -p /var/lib/etcd/member /srv/etcd/member /etc/kubernetes/manifests /etc/kubernetes/pki/etcd /var/lib/cni/cache /tmp/empty
touch /etc/kubernetes/pki/etcd/server.crt /etc/kubernetes/admin.conf /etc/kubernetes/audit-policy.yaml";
const MANIFEST: &str = "cat >/etc/kubernetes/manifests/etcd.yaml <<'EOF'
{spec: {volumes: [{name: etcd-certs, hostPath: {path: /etc/kubernetes/pki/etcd}}, {name: etcd-data, hostPath: {path: /srv/etcd}}]}}
EOF";
const LEFT: &str =
    "ls -d /var/lib/etcd/member /srv/etcd/member /etc/kubernetes/*.* /etc/kubernetes/pki/etcd /var/lib/cni/cache 2>/dev/null || true";

fn left_by(world: &World, release: &str, prepared: &str, flags: &str) -> String {
    let reset = format!("KUBERNETES_VERSION={release} /usr/bin/python3 -B /stand-ins/kubeadm/kubeadm reset {flags} >/run/said 2>&1");
    said(world, "phy-1", &format!("{MEMBER}\n{prepared}\n{reset}\n{LEFT}")).replace('\n', " ")
}

#[test]
fn as_root_a_reset_takes_what_its_release_takes() {
    require_root("the stand-in for kubeadm", HOSTS);
    let (_plan, world) = one_host();
    let policy = "/etc/kubernetes/audit-policy.yaml";
    // Without a manifest etcd counts as external up to v1.25, and as a member in the default directory from then on.
    assert_eq!(left_by(&world, "v1.24.17", "", "--force"), format!("{policy} /srv/etcd/member /var/lib/etcd/member "));
    assert_eq!(left_by(&world, "v1.25.16", "", "-f"), format!("{policy} /srv/etcd/member /var/lib/cni/cache /var/lib/etcd/member "));
    assert_eq!(left_by(&world, "v1.26.0", "", "--force"), format!("{policy} /srv/etcd/member /var/lib/cni/cache "));
    assert_eq!(left_by(&world, "v1.25.16", MANIFEST, "--force"), format!("{policy} /var/lib/cni/cache /var/lib/etcd/member "));
    assert_eq!(left_by(&world, "v1.33.1", MANIFEST, "--force"), format!("{policy} /var/lib/cni/cache /var/lib/etcd/member "));
    let spared = left_by(&world, "v1.33.1", "", "--force --skip-phases=remove-etcd-member --cert-dir /tmp/empty");
    assert_eq!(spared, format!("{policy} /etc/kubernetes/pki/etcd /srv/etcd/member /var/lib/cni/cache /var/lib/etcd/member "));
}

#[test]
fn as_root_a_reset_that_its_release_does_not_know_takes_nothing() {
    require_root("the stand-in for kubeadm", HOSTS);
    let (_plan, world) = one_host();
    let refused = |release: &str, flags: &str| {
        let shell =
            format!("{MEMBER}\nKUBERNETES_VERSION={release} /usr/bin/python3 -B /stand-ins/kubeadm/kubeadm reset {flags} </dev/null");
        let outcome = world.run("phy-1", &shell, Duration::from_secs(20)).unwrap();
        assert_eq!(outcome.exit, Some(1), "{outcome:?}");
        assert!(said(&world, "phy-1", LEFT).contains("/etc/kubernetes/admin.conf"), "{flags}");
        outcome.stderr
    };
    assert_eq!(refused("v1.25.16", "--force --cleanup-tmp-dir"), "unknown flag: --cleanup-tmp-dir\n");
    assert_eq!(refused("v1.27.16", "--force --skip-phases=update-cluster-status"), "invalid phase name: update-cluster-status\n");
    assert!(refused("v1.27.16", "").contains("aborted reset operation"), "nobody has confirmed it");
}
