//! A virtual IP follows its candidates to another network: each has the address of its own network, so both addresses respond for a while.
//!
//! Clients change to the new address when it has two candidates, or else before the old one loses its last. In the end no certificate has
//! the old address.

use super::change_the_endpoint_before_any_machine::{issue_certificates, repoint_clients};
use crate::ir::{Action, ConfigAction, Phase};
use crate::model::{JoinAddress, MachineName};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::front::Folder;

/// Whether the machine is in the old network after the steps so far.
pub fn is_former(change: &Change<'_>, draft: &Draft, machine: &MachineName) -> bool {
    change.migration.has_former_virtual_ip(machine, draft.has_joined(machine))
}

/// `leaving` are candidates in the old network.
pub fn before_they_stop(change: &Change<'_>, draft: &mut Draft, folder: &Folder<'_>, leaving: &[MachineName]) {
    let staying = draft.standing().virtual_ip.iter().filter(|name| !leaving.contains(name));
    let (old, new): (Vec<_>, Vec<_>) = staying.partition(|name| is_former(change, draft, name));
    if *draft.workstation() == JoinAddress::FormerEndpoint && (new.len() >= 2 || old.is_empty()) {
        let prefix = format!("{}/endpoint/", folder.name);
        issue_certificates(draft, folder.phase, &prefix, folder.because);
        repoint_clients(change, draft, folder.phase, &prefix, folder.because);
    }
}

pub fn settle(change: &Change<'_>, draft: &mut Draft) {
    let Some(virtual_ip) = change.migration.cluster.virtual_ip.as_ref().filter(|_| change.migration.moves_virtual_ip()) else { return };
    let (phase, because) = (Phase::SettleControlPlane, &virtual_ip.address.place);
    issue_certificates(draft, phase, "virtual-ip/", because);
    draft.then(phase, "virtual-ip/cluster", Action::Config(ConfigAction::PublishEndpoint), because);
}
