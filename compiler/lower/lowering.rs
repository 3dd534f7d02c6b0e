//! What `lower` needs from a distribution, and the dispatch of each group of actions.

use std::net::IpAddr;

use serde_json::{Map, Value};

use super::moment::Moment;
use super::removal::Footprint;
use super::settings::Settings;
use super::shared;
use super::sheet::Sheet;
use crate::diag::Findings;
use crate::ir::{Action, ConfigAction, CutoverAction, EndpointAction, EtcdAction, HostAction, InventoryAction, Ledger, NodeAction, Plan};
use crate::model::{Machine, MachineName, Migration};

/// The steps of a distribution. A method for a group of actions returns `None` for an action that the distribution does not support.
pub trait Lowering: Sync {
    fn host(&self, moment: &Moment<'_>, action: &HostAction) -> Option<Sheet>;

    fn node(&self, moment: &Moment<'_>, action: &NodeAction) -> Option<Sheet>;

    fn config(&self, _moment: &Moment<'_>, _action: &ConfigAction) -> Option<Sheet> {
        None
    }

    fn cutover(&self, _moment: &Moment<'_>, _action: &CutoverAction) -> Option<Sheet> {
        None
    }

    fn inventory(&self, _moment: &Moment<'_>, _action: &InventoryAction) -> Option<Sheet> {
        None
    }

    /// Values for the templates of every step.
    fn shared_context(&self, moment: &Moment<'_>) -> Map<String, Value>;

    /// Variables for the library. They may replace a shared one.
    fn settings(&self, _moment: &Moment<'_>) -> Settings {
        Vec::new()
    }

    /// Those of them that change in the course of the plan.
    fn step_settings(&self, _moment: &Moment<'_>) -> Settings {
        Vec::new()
    }

    fn footprint<'a>(&'a self, migration: &'a Migration) -> Box<dyn Footprint + 'a>;

    /// Reads the input for an installer again, with code that is independent of the code that wrote it.
    fn validate(&self, _migration: &Migration, _plan: &Plan, _ledger: &Ledger) -> Findings {
        Findings::default()
    }

    /// Replaced by a distribution that configures keepalived itself.
    fn verify_virtual_ip(&self, moment: &Moment<'_>, candidates: &[MachineName], below: u8) -> Sheet {
        shared::virtual_ip::prove(moment, candidates, below)
    }

    /// The unit that is restarted to close the API server's connections when the virtual IP leaves a machine.
    fn api_unit(&self) -> Option<&'static str> {
        None
    }

    /// The address under which the API server of a machine is listed in the Service `kubernetes`.
    fn advertised_address(&self, machine: &Machine) -> IpAddr {
        machine.address
    }
}

/// The step, with the marks by which a machine that leaves and returns is recognized.
pub(super) fn step(moment: &Moment<'_>, distribution: &dyn Lowering) -> Option<Sheet> {
    if let Some(sheet) = shared::in_place::step(moment) {
        return Some(sheet);
    }
    let marks = shared::machine::mark_installation(moment).join(shared::address::before_the_change(moment));
    let added = shared::machine::added(moment.migration, &moment.step.action);
    let unmark = added.map(|machine| shared::address::after_the_join(moment, machine)).unwrap_or_default();
    Some(action(moment, distribution)?.join(marks).join(unmark))
}

fn action(moment: &Moment<'_>, distribution: &dyn Lowering) -> Option<Sheet> {
    match &moment.step.action {
        Action::Etcd(action) => Some(etcd(moment, action)),
        Action::Endpoint(action) => Some(endpoint(moment, distribution, action)),
        Action::Host(HostAction::ChangeAddress { machine }) => Some(shared::address::change(moment, machine)),
        Action::Host(HostAction::TakeOverAddress { machine }) => Some(shared::address::take_over(moment, machine)),
        Action::Host(action) => distribution.host(moment, action),
        Action::Node(action) => distribution.node(moment, action),
        Action::Config(action) => distribution.config(moment, action),
        Action::Cutover(action) => distribution.cutover(moment, action),
        Action::Inventory(action) => distribution.inventory(moment, action),
        Action::FenceMachine { machine } => Some(shared::failed::fence(moment, machine)),
        Action::RecoverVolume { application, claim, from, to } => match moment.step.action.on_local_volume() {
            Some(action) => shared::local_volumes::step(moment, action),
            None => Some(shared::storage::recover(moment, application, claim, [from, to])),
        },
        Action::RunHook { hook } => Some(shared::hook::run(moment, hook)),
    }
}

fn etcd(moment: &Moment<'_>, action: &EtcdAction) -> Sheet {
    match action {
        EtcdAction::AddMember { machine, join } => shared::etcd::add(moment, machine, *join),
        EtcdAction::RemoveMember { machine, leader_to } => shared::etcd::remove(moment, machine, leader_to),
        EtcdAction::RewriteUnit { machine } => shared::etcd::rewrite_unit(moment, machine),
        EtcdAction::Verify { member } => shared::etcd::prove(moment, member),
    }
}

fn endpoint(moment: &Moment<'_>, distribution: &dyn Lowering, action: &EndpointAction) -> Sheet {
    match action {
        EndpointAction::VerifyVirtualIp { candidates, below } => distribution.verify_virtual_ip(moment, candidates, *below),
        EndpointAction::StartVirtualIp { machine, priority } => shared::virtual_ip::start(moment, machine, *priority),
        EndpointAction::ReconfigureVirtualIp { machine, priority } => shared::virtual_ip::reconfigure(moment, machine, *priority),
        EndpointAction::HandOverVirtualIp { leaving } => shared::virtual_ip::hand_over(moment, leaving, distribution.api_unit()),
        EndpointAction::StartLoadBalancer { machine, upstreams } => shared::load_balancer::start(moment, machine, upstreams),
        EndpointAction::ReconfigureLoadBalancer { machine, upstreams } => shared::load_balancer::reconfigure(moment, machine, upstreams),
        EndpointAction::AwaitLoadBalancer { upstreams } => {
            shared::unmanaged_balancer::awaited(moment, upstreams, |machine| distribution.advertised_address(machine))
        }
    }
}
