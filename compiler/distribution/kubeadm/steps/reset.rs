//! What `kubeadm reset` takes away from a machine, by release, as plans call it:
//! `--force --skip-phases=remove-etcd-member --cert-dir=<a directory that holds nothing>`.
//!
//! Without these options it also empties `/etc/kubernetes/pki` with everything in it, and from v1.26 on `/var/lib/etcd`, whoever's member that is
//! (kubernetes/kubernetes#110972, kubernetes/kubeadm#3225). Read in cmd/kubeadm/app/cmd/reset.go and cmd/kubeadm/app/cmd/phases/reset of releases
//! from v1.15.0 to v1.36. Does not know who calls it.

use crate::lower::removal::Item;
use crate::model::Release;

/// The files of `/etc/kubernetes` that go, besides those of static pods.
const KUBECONFIGS: &[&str] =
    &["admin.conf", "super-admin.conf", "kubelet.conf", "bootstrap-kubelet.conf", "controller-manager.conf", "scheduler.conf"];

/// The release is that of the program on the machine, which is the cluster's.
pub fn removes(release: Release) -> Vec<Item> {
    let mut items = vec![Item::unit("kubelet"), Item::path("/etc/kubernetes/manifests"), Item::path("/var/lib/kubelet")];
    items.extend(KUBECONFIGS.iter().map(|file| Item::path(format!("/etc/kubernetes/{file}"))));
    // Up to v1.24 (#110022); v1.15 and v1.16 emptied the configurations of the network as well (#83950).
    if release < Release::new(1, 25, 0) {
        items.push(Item::path("/var/lib/cni"));
    }
    if release < Release::new(1, 17, 0) {
        items.push(Item::path("/etc/cni/net.d"));
    }
    items
}
