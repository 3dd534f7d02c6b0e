//! Work on the workstation or on a machine that changes no role: preparation, backups, reinstallation, clean-up.

use crate::model::{JoinAddress, MachineName, OperatingSystem};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HostAction {
    /// Verifies that the workstation reaches every machine and the API.
    PrepareWorkstation,
    /// Makes a machine ready to join: name resolution, required files, no leftovers.
    PrepareMachine { machine: MachineName },
    /// Saves and verifies an etcd snapshot, on `member` and on the workstation.
    BackUpEtcd { member: MachineName },
    /// Saves what a restore needs besides the datastore: the join token and the certificate authority.
    BackUpControlPlane { machine: MachineName },
    /// Changes the server of the operator's kubeconfig to `join`.
    RepointWorkstation { join: JoinAddress },
    /// The operator installs another operating system on a machine that has no role at this point, with its new address if it gets one.
    Reinstall { machine: MachineName, os: OperatingSystem },
    /// The operator gives a machine that has no role at this point its new address.
    ChangeAddress { machine: MachineName },
    /// The operator gives a new machine the address of its predecessor, which has left.
    TakeOverAddress { machine: MachineName },
    /// Removes the files of a machine that has no role any more. There is no rollback.
    CleanUp { machine: MachineName },
}

impl HostAction {
    pub(super) fn machine(&self) -> Option<&MachineName> {
        match self {
            Self::PrepareMachine { machine }
            | Self::BackUpEtcd { member: machine }
            | Self::BackUpControlPlane { machine }
            | Self::Reinstall { machine, .. }
            | Self::ChangeAddress { machine }
            | Self::TakeOverAddress { machine }
            | Self::CleanUp { machine } => Some(machine),
            Self::PrepareWorkstation | Self::RepointWorkstation { .. } => None,
        }
    }

    pub(super) fn is_destructive(&self) -> bool {
        match self {
            Self::Reinstall { .. } | Self::CleanUp { .. } => true,
            Self::PrepareWorkstation
            | Self::PrepareMachine { .. }
            | Self::BackUpEtcd { .. }
            | Self::BackUpControlPlane { .. }
            | Self::ChangeAddress { .. }
            | Self::TakeOverAddress { .. }
            | Self::RepointWorkstation { .. } => false,
        }
    }

    pub(super) fn verb(&self) -> &'static str {
        match self {
            Self::PrepareWorkstation => "workstation.prepare",
            Self::PrepareMachine { .. } => "machine.prepare",
            Self::BackUpEtcd { .. } => "etcd.back-up",
            Self::BackUpControlPlane { .. } => "control-plane.back-up",
            Self::RepointWorkstation { .. } => "workstation.repoint",
            Self::Reinstall { .. } => "machine.reinstall",
            Self::ChangeAddress { .. } => "machine.change-address",
            Self::TakeOverAddress { .. } => "machine.take-over-address",
            Self::CleanUp { .. } => "machine.clean-up",
        }
    }
}
