//! The playbooks that kubean's operator starts by name, each with the releases since which it is known.
//!
//! The list belongs to the operator's release and the files to the image's: both must know a playbook. Does not know on which
//! machines a playbook runs.

use crate::model::Release;

/// A name, and the releases since which the operator and the image have it.
#[derive(Debug)]
pub struct Playbook {
    pub name: &'static str,
    pub operator: Release,
    pub image: Release,
}

const fn since(name: &'static str, minor: u32, patch: u32) -> Playbook {
    Playbook { name, operator: Release::new(0, minor, patch), image: Release::new(0, minor, patch) }
}

/// Operators: kubean's `pkg/util/entrypoint/entrypoint.go`, images: its folder `playbooks`, as the tags v0.0.0 to v0.37.0 have them. Where
/// the two differ by a patch release, the later one.
pub const PLAYBOOKS: &[Playbook] = &[
    since("reset.yml", 0, 0),
    since("scale.yml", 0, 0),
    since("cluster.yml", 0, 0),
    since("remove-node.yml", 0, 0),
    since("upgrade-cluster.yml", 0, 0),
    since("ping.yml", 0, 0),
    since("disable-firewalld.yml", 0, 0),
    since("cluster-info.yml", 0, 0),
    since("enable-repo.yml", 1, 1),
    since("kubeconfig.yml", 3, 0),
    since("update-hosts.yml", 3, 2),
    since("remove-pkgs.yml", 4, 0),
    since("precheck.yml", 4, 5),
    since("renew-certs.yml", 7, 2),
    since("config-for-kube-vip.yml", 12, 1),
    since("config-insecure-registry.yml", 13, 6),
    since("enable-nf-conntrack.yml", 13, 6),
    since("mount-xfs-pquota.yml", 13, 10),
    since("set-containerd-registry-mirror.yml", 16, 1),
    since("disable-kernel-unattended-upgrade.yml", 16, 2),
    since("config-docker-cgroup-driver-for-kylinSP2.yml", 17, 3),
    // In the image since v0.22.2, where its imports lead nowhere until v0.28.3.
    Playbook { name: "facts.yml", operator: Release::new(0, 22, 2), image: Release::new(0, 28, 3) },
    since("ensure-kube-resolv-conf.yml", 23, 4),
    since("rh8-compat.yml", 27, 0),
    since("strip-kylin-version.yml", 27, 2),
];
