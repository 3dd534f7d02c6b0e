//! Changes of an etcd cluster whose members the plan runs itself.

use crate::model::{EtcdJoin, MachineName};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EtcdAction {
    /// Adds a member, and waits until it is a voter.
    AddMember { machine: MachineName, join: EtcdJoin },
    /// Removes a member. If it is the leader, the leadership moves to `leader_to` first. No command runs on a failed machine.
    RemoveMember { machine: MachineName, leader_to: MachineName },
    /// Writes the final member list into the unit of a member that stays.
    RewriteUnit { machine: MachineName },
    /// Verifies that all members have the same data, and none of the keys that the plan wrote.
    Verify { member: MachineName },
}

impl EtcdAction {
    pub(super) fn machine(&self) -> Option<&MachineName> {
        match self {
            Self::AddMember { machine, .. }
            | Self::RemoveMember { machine, .. }
            | Self::RewriteUnit { machine }
            | Self::Verify { member: machine } => Some(machine),
        }
    }

    pub(super) fn is_destructive(&self) -> bool {
        match self {
            Self::RemoveMember { .. } => true,
            Self::AddMember { .. } | Self::RewriteUnit { .. } | Self::Verify { .. } => false,
        }
    }

    pub(super) fn verb(&self) -> &'static str {
        match self {
            Self::AddMember { .. } => "etcd.add",
            Self::RemoveMember { .. } => "etcd.remove",
            Self::RewriteUnit { .. } => "etcd.rewrite-unit",
            Self::Verify { .. } => "etcd.prove",
        }
    }
}
