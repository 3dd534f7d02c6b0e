//! The actions on an entry of `localVolumes`.
//!
//! The released `Action` cannot get a variant (docs/reference/library.md). These are an `Action::RecoverVolume` with the claim `*`, for all claims
//! of the entry; only this file knows that.

use super::Action;
use crate::model::{Label, MachineName, ObjectName};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum VolumeAction<'a> {
    /// Copies the data, and binds the claims to the copy. The old copy stays.
    Move {
        volume: &'a Label,
        from: &'a MachineName,
        to: &'a MachineName,
    },
    DeleteCopy {
        volume: &'a Label,
        on: &'a MachineName,
    },
}

impl From<VolumeAction<'_>> for Action {
    fn from(action: VolumeAction<'_>) -> Self {
        let (volume, from, to) = match action {
            VolumeAction::Move { volume, from, to } => (volume, from, to),
            VolumeAction::DeleteCopy { volume, on } => (volume, on, on),
        };
        Self::RecoverVolume { application: volume.clone(), claim: ObjectName::all(), from: from.clone(), to: to.clone() }
    }
}

impl Action {
    pub(crate) fn on_local_volume(&self) -> Option<VolumeAction<'_>> {
        let Self::RecoverVolume { application: volume, claim, from, to } = self else { return None };
        claim.is_all().then_some(if from == to {
            VolumeAction::DeleteCopy { volume, on: from }
        } else {
            VolumeAction::Move { volume, from, to }
        })
    }
}

impl<'a> VolumeAction<'a> {
    pub(crate) fn volume(self) -> &'a Label {
        match self {
            Self::Move { volume, .. } | Self::DeleteCopy { volume, .. } => volume,
        }
    }

    /// The machine that the action changes, if it is exactly one.
    pub(super) fn machine(self) -> Option<&'a MachineName> {
        match self {
            Self::Move { .. } => None,
            Self::DeleteCopy { on, .. } => Some(on),
        }
    }

    pub(super) fn machines(self) -> Vec<&'a MachineName> {
        match self {
            Self::Move { from, to, .. } => vec![from, to],
            Self::DeleteCopy { on, .. } => vec![on],
        }
    }

    pub(super) fn is_destructive(self) -> bool {
        match self {
            Self::Move { .. } => false,
            Self::DeleteCopy { .. } => true,
        }
    }

    pub(super) fn verb(self) -> &'static str {
        match self {
            Self::Move { .. } => "volume.move",
            Self::DeleteCopy { .. } => "volume.delete-copy",
        }
    }
}
