//! Work of an installer that configures machines from an inventory.

use crate::model::{MachineName, OperatingSystem};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InventoryAction {
    /// Verifies that the installer's versions and inventory match the spec.
    PrepareInstaller,
    /// Uploads the packages of an operating system to the offline repository.
    ImportPackages { os: OperatingSystem },
    /// Changes the order of control planes and etcd members in the inventory.
    Reorder { control_plane: Vec<MachineName>, etcd: Vec<MachineName> },
    /// Runs the installer on all machines, which updates API servers and the proxies on workers.
    Apply,
    /// Makes this control plane the one through which machines join.
    RepointBootstrap { to: MachineName },
}

impl InventoryAction {
    pub(super) fn verb(&self) -> &'static str {
        match self {
            Self::PrepareInstaller => "installer.prepare",
            Self::ImportPackages { .. } => "packages.import",
            Self::Reorder { .. } => "inventory.reorder",
            Self::Apply => "inventory.apply",
            Self::RepointBootstrap { .. } => "bootstrap.repoint",
        }
    }
}
