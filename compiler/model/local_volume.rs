//! Volumes on the disk of one node, whose data the plan copies to another.
//!
//! Does not know when they move.

use indexmap::IndexMap;

use super::{Label, MachineName, Migration, ObjectName, PodsOnControlPlanes};
use crate::source::Located;

/// PVCs that move together.
#[derive(Debug, Clone)]
pub(crate) struct LocalVolume {
    pub namespace: Label,
    pub claims: Vec<ObjectName>,
    /// A running node of the source.
    pub on: Located<MachineName>,
    /// A node of the target.
    pub to: Option<MachineName>,
    /// Each as `kind/name`.
    pub workloads: Vec<String>,
    pub size: Option<String>,
}

impl Migration {
    pub(crate) fn local_volumes(&self) -> &IndexMap<Label, LocalVolume> {
        &self.source.local_volumes
    }

    /// The node that must have the volume at the end: the one that the spec names, or its own machine if that stays a node for the same
    /// pods, or the successor of that. `None` if any node will do.
    pub(crate) fn destination<'m>(&'m self, volume: &'m LocalVolume) -> Option<&'m MachineName> {
        let on = &volume.on.value;
        let own = self.successor(on).unwrap_or(on);
        let is_promoted = self.target.is_control_plane(own) && !self.source.is_control_plane(on);
        let keeps_its_pods = !is_promoted || self.architecture().pods_on_control_planes == PodsOnControlPlanes::Always;
        volume.to.as_ref().or((self.target.is_node(own) && keeps_its_pods).then_some(own))
    }

    /// Whether the spec sends a volume to another node.
    pub(crate) fn relocates_a_volume(&self) -> bool {
        self.local_volumes().values().any(|volume| volume.to.as_ref().is_some_and(|to| *to != volume.on.value))
    }
}
