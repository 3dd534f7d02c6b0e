//! Which nodes can hold a volume, and for how long.

use super::draft::Draft;
use crate::model::{MachineName, Migration, PodsOnControlPlanes};

/// How long a volume can stay on a node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lifetime {
    Permanent,
    /// The node is rebuilt, or gets another role, later in the plan.
    UntilRebuild,
    Temporary,
}

/// `None` for a node of the source that leaves.
pub fn lifetime(migration: &Migration, draft: &Draft, node: &MachineName) -> Option<Lifetime> {
    let is_rebuilt = migration.is_rebuilt(node) && !draft.machines().has_joined(node);
    let changes_role = migration.target.is_control_plane(node) != draft.standing().api.contains(node);
    let is_temporary = migration.temporary.roles().any(|entry| entry.value == *node);
    match (migration.target.is_node(node), is_temporary) {
        (true, _) if is_rebuilt || changes_role => Some(Lifetime::UntilRebuild),
        (true, _) => Some(Lifetime::Permanent),
        (false, true) => Some(Lifetime::Temporary),
        (false, false) => None,
    }
}

/// Whether pods without tolerations run on the node, now and at the end.
pub fn is_schedulable(migration: &Migration, draft: &Draft, node: &MachineName) -> bool {
    let is_control_plane = draft.standing().api.contains(node) || migration.becomes_control_plane(node);
    match migration.architecture().pods_on_control_planes {
        PodsOnControlPlanes::Always => true,
        PodsOnControlPlanes::Source => !is_control_plane || migration.source_takes_pods(node),
        PodsOnControlPlanes::Never => !is_control_plane,
    }
}
