//! An endpoint that the old plan would have moved once more.
//!
//! A plan moves the endpoint only if its control plane leaves. The new spec does not ask for the last move: its destination may be the
//! machine that has failed, and each move restarts every kubelet.

use std::net::SocketAddr;

use crate::model::{EndpointProvider, JoinAddress, MachineName, Migration};

/// The endpoint stays at another control plane than the one at which the old plan ends.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeptEndpoint {
    /// The control plane that has the endpoint, now and after the new plan.
    pub at: MachineName,
    /// The control plane of the old plan, which is still in the target.
    pub planned: MachineName,
    /// The endpoint at that control plane.
    pub planned_address: SocketAddr,
}

pub(super) fn kept(old: &Migration, new: &Migration) -> Option<KeptEndpoint> {
    let (true, JoinAddress::Machine(planned)) = (old.architecture().endpoint_moves(), &old.target.join_address.value) else { return None };
    let EndpointProvider::Direct(Some(endpoint)) = &new.architecture().endpoint else { return None };
    let servers = || new.target.control_plane.iter().filter_map(|role| new.machines.get(&role.value));
    let at = servers().find(|machine| endpoint.is_at(machine) && machine.name != *planned)?;
    let address = servers().find(|machine| machine.name == *planned)?.target_address();
    Some(KeptEndpoint { at: at.name.clone(), planned: planned.clone(), planned_address: SocketAddr::new(address, endpoint.port.get()) })
}
