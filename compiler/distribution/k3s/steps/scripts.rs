//! What the scripts of k3s' installation take away from a machine.
//!
//! `install.sh` writes them when it runs, so that they are as old as that run and not as the release (k3s-io/k3s, install.sh, v1.19.1 to 2026-06).
//! Listed is what any of them takes. Does not know who calls them.

use crate::distribution::k3s::model::DataDirs;
use crate::lower::removal::Item;

/// `k3s-killall.sh`: every unit of k3s, its containers and mounts. Scripts until 2024-08 also unmount /var/lib/rancher/k3s where that is a disk of
/// its own; nothing on it is deleted.
pub fn killall() -> Vec<Item> {
    let units = ["k3s", "k3s-agent"].map(Item::unit);
    let paths = ["/run/k3s", "/var/lib/cni", "/var/lib/kubelet/pods"].map(Item::path);
    units.into_iter().chain(paths).collect()
}

/// `k3s-uninstall.sh` and `k3s-agent-uninstall.sh`, and what `k3s_delete_data` takes from another data directory.
pub fn uninstall(data: &DataDirs) -> Vec<Item> {
    let paths = ["/etc/rancher/k3s", "/run/flannel", "/var/lib/rancher/k3s", "/var/lib/kubelet", "/usr/local/bin/k3s"].map(Item::path);
    let others = [&data.server, &data.agent].into_iter().filter(|directory| directory.as_str() != DataDirs::DEFAULT);
    let others = others.flat_map(|directory| DataDirs::PARTS.map(|part| Item::path(format!("{directory}/{part}"))));
    killall().into_iter().chain(paths).chain(others).collect()
}
