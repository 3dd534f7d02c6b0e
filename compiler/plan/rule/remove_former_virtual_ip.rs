//! After the virtual IP has moved to another network, removes its former address from the certificates and the cluster's configuration.

use crate::ir::{Action, ConfigAction, Phase};
use crate::plan::change::Change;
use crate::plan::clients;
use crate::plan::draft::{Draft, StepGroup};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let Some(virtual_ip) = change.migration.cluster.virtual_ip.as_ref().filter(|_| change.migration.moves_virtual_ip()) else { return };
    let group = StepGroup { phase: Phase::SettleControlPlane, name: "virtual-ip", because: &virtual_ip.address.place };
    clients::issue_certificates(draft, &group);
    group.then(draft, "cluster", Action::Config(ConfigAction::PublishEndpoint));
}
