//! Changes of the virtual IP and of the load balancers in front of the API servers.

use crate::model::MachineName;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EndpointAction {
    /// Verifies the keepalived configuration of the source. Priorities that the spec does not declare must be below `below`.
    VerifyVirtualIp { candidates: Vec<MachineName>, below: u8 },
    /// Starts keepalived. It does not take the address while another candidate holds it.
    StartVirtualIp { machine: MachineName, priority: u8 },
    /// Gives a running keepalived the plan's configuration and this priority.
    ReconfigureVirtualIp { machine: MachineName, priority: u8 },
    /// Stops keepalived on `leaving`, on the holder last. The remaining candidate with the highest priority takes the address.
    HandOverVirtualIp { leaving: Vec<MachineName> },
    /// Starts a load balancer in front of the API servers of `upstreams`.
    StartLoadBalancer { machine: MachineName, upstreams: Vec<MachineName> },
    /// Changes the upstreams of a running load balancer.
    ReconfigureLoadBalancer { machine: MachineName, upstreams: Vec<MachineName> },
    /// Waits until the operator has changed the upstreams of an external load balancer, and verifies them.
    AwaitLoadBalancer { upstreams: Vec<MachineName> },
}

impl EndpointAction {
    pub(super) fn machine(&self) -> Option<&MachineName> {
        match self {
            Self::StartVirtualIp { machine, .. }
            | Self::ReconfigureVirtualIp { machine, .. }
            | Self::StartLoadBalancer { machine, .. }
            | Self::ReconfigureLoadBalancer { machine, .. } => Some(machine),
            Self::VerifyVirtualIp { .. } | Self::HandOverVirtualIp { .. } | Self::AwaitLoadBalancer { .. } => None,
        }
    }

    pub(super) fn is_destructive(&self) -> bool {
        match self {
            Self::HandOverVirtualIp { .. } => true,
            Self::VerifyVirtualIp { .. }
            | Self::StartVirtualIp { .. }
            | Self::ReconfigureVirtualIp { .. }
            | Self::StartLoadBalancer { .. }
            | Self::ReconfigureLoadBalancer { .. }
            | Self::AwaitLoadBalancer { .. } => false,
        }
    }

    pub(super) fn verb(&self) -> &'static str {
        match self {
            Self::VerifyVirtualIp { .. } => "virtual-ip.prove",
            Self::StartVirtualIp { .. } => "virtual-ip.start",
            Self::ReconfigureVirtualIp { .. } => "virtual-ip.reconfigure",
            Self::HandOverVirtualIp { .. } => "virtual-ip.hand-over",
            Self::StartLoadBalancer { .. } => "load-balancer.start",
            Self::ReconfigureLoadBalancer { .. } => "load-balancer.reconfigure",
            Self::AwaitLoadBalancer { .. } => "load-balancer.await",
        }
    }
}
