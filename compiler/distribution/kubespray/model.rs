//! A checkout of kubespray, and the inventory with which it is run.

use super::inventory::InventoryFile;
use crate::distribution::playbooks::installation::Installation;
use crate::model::Migration;
use crate::source::Located;

#[derive(Debug, Clone)]
pub struct Kubespray {
    pub installation: Installation,
    /// On the workstation. It may begin with `~/`, as `virtual_env` may.
    pub checkout: String,
    pub virtual_env: Option<String>,
    /// Relative to the spec.
    pub inventory_path: Located<String>,
    pub inventory: InventoryFile,
    pub arguments: Arguments,
}

#[derive(Debug, Clone, Default)]
pub struct Arguments {
    pub of_playbooks: Vec<String>,
    /// Those that `ansible-inventory` needs too.
    pub of_inventory: Vec<String>,
}

/// Whether a control plane joins, leaves, is reinstalled, or gets another place in the inventory.
pub fn changes_control_planes(migration: &Migration) -> bool {
    let [source, target] = [&migration.source, &migration.target].map(|end| end.control_plane.iter().map(|role| &role.value));
    source.clone().any(|name| migration.is_rebuilt(name)) || !source.eq(target) || !migration.temporary.control_plane.is_empty()
}
