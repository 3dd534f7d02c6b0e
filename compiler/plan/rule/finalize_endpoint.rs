//! Makes the changes of the endpoint that no join or removal has caused: other candidates, other priorities, other load balancers.

use crate::ir::Phase;
use crate::plan::change::{Change, names};
use crate::plan::draft::{Draft, StepGroup};
use crate::plan::{endpoint, keepalived};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if !change.updates_endpoint_per_machine() {
        return;
    }
    let (migration, target) = (change.migration, &change.migration.target);
    let group = StepGroup { phase: Phase::SettleControlPlane, name: "virtual-ip", because: &target.place };
    endpoint::update(change, draft, &group, &[]);
    if !migration.endpoint_follows_each_server() {
        return;
    }
    if names(&migration.source.virtual_ip) != names(&target.virtual_ip) {
        keepalived::assign_priorities(change, draft, group.phase, endpoint::PRIORITIES);
    }
    let leaving = draft.standing().virtual_ip.iter().filter(|name| !target.is_virtual_ip_candidate(name)).cloned().collect();
    endpoint::stop_candidates(change, draft, &group, leaving);
}
