//! What a person does by hand in the middle of a plan, while a command waits for it: another operating system on a machine, or a look
//! whether a dead machine is off.
//!
//! Does not know why the plan asks for it, nor how long a person takes: here it is seconds.

use std::time::Duration;

use crate::format::StepDocument;

use super::finding::Result;
use super::login;
use super::source::{self, balancer};
use super::stage::Stage;
use super::world::{Link, WORKSTATION};

/// Until the person has read what to do, and how long the machine is away.
const A_MOMENT: Duration = Duration::from_secs(1);

/// What a step leaves to a person.
#[derive(Debug)]
pub enum Chore {
    /// The machine is to run another system.
    Reinstall { machine: String, system: String },
    /// Somebody has seen that the machine is off, and says so in a file of the workstation.
    Confirm { machine: String },
    /// The load balancer that the plan does not manage is to route to these API servers alone, before one leaves: k3s and kubean in plans up to 1.10.
    Route { servers: Vec<String> },
    /// The same in a step of its own, whose rollback asks for the list of before.
    Reroute { before: Vec<String>, after: Vec<String> },
}

impl Chore {
    /// What a step leaves to a person, if anything.
    pub fn of(stage: &Stage<'_>, step: &StepDocument) -> Option<Self> {
        let machine_of = |action: &str| step.action.strip_prefix(action)?.strip_prefix('(')?.strip_suffix(')').map(str::to_owned);
        if let Some(machine) = machine_of("machine.fence") {
            return Some(Self::Confirm { machine });
        }
        if let Some(machine) = machine_of("machine.reinstall") {
            let system = stage.plan.machines.get(&machine)?.target_os.clone()?;
            return Some(Self::Reinstall { machine, system });
        }
        balancer::place(stage)?;
        let index = stage.plan.steps.iter().position(|each| each.id == step.id)?;
        let before = index.checked_sub(1).and_then(|index| stage.plan.steps.get(index)).map_or(&stage.plan.before, |step| &step.after);
        if stage.kubeadm().is_some() || !stage.plan.before.load_balancer_upstreams.is_empty() {
            let [before, after] = [before, &step.after].map(|row| row.load_balancer_upstreams.clone());
            return machine_of("load-balancer.await").map(|_| Self::Reroute { before, after });
        }
        let goes_on = |server: &&String| step.after.api_servers.contains(server);
        let servers: Vec<String> = before.api_servers.iter().filter(goes_on).cloned().collect();
        (servers.len() < before.api_servers.len()).then_some(Self::Route { servers })
    }

    /// After how many lines of the record the person is asked: the first check waits for the load balancer, and the first command for the others.
    pub fn comes_after(&self, step: &StepDocument) -> usize {
        match self {
            Self::Reinstall { .. } | Self::Confirm { .. } | Self::Reroute { .. } => step.preconditions.len() + 1,
            Self::Route { .. } => 1,
        }
    }

    /// Whether a machine that does not respond is waited for, and so connected to in vain.
    pub fn waits_for_a_machine(&self) -> bool {
        match self {
            Self::Reinstall { .. } | Self::Confirm { .. } => true,
            Self::Route { .. } | Self::Reroute { .. } => false,
        }
    }

    /// Before the rollback of its step.
    pub fn undone(&self, stage: &Stage<'_>) -> Result<()> {
        match self {
            Self::Reroute { before, .. } => balancer::route_to(stage, before),
            Self::Reinstall { .. } | Self::Confirm { .. } | Self::Route { .. } => Ok(()),
        }
    }

    pub fn done(&self, stage: &Stage<'_>) -> Result<()> {
        std::thread::sleep(A_MOMENT);
        match self {
            // A step that is repeated finds the new system, and does not wait.
            Self::Reinstall { machine, .. } if stage.is_reinstalled(machine) => Ok(()),
            Self::Reinstall { machine, system } => reinstall(stage, machine, system),
            Self::Confirm { machine } => confirm(stage, machine),
            Self::Route { servers } | Self::Reroute { after: servers, .. } => balancer::route_to(stage, servers),
        }
    }
}

/// Its disk is wiped and its processes end; its name and address stay. What the spec says that lies on machines is there again.
pub fn reinstall(stage: &Stage<'_>, machine: &str, system: &str) -> Result<()> {
    stage.world.set_link(machine, Link::Down)?;
    stage.world.reinstall(machine, system)?;
    login::admit(stage, machine)?;
    source::supply(stage, machine)?;
    login::start(stage, machine)?;
    std::thread::sleep(A_MOMENT);
    stage.is_repaired(machine);
    stage.world.set_link(machine, Link::Up)
}

/// Only who is dead is said to be off: the plan waits for ever for a machine that runs.
fn confirm(stage: &Stage<'_>, machine: &str) -> Result<()> {
    if !stage.has_failed(machine) {
        return Ok(());
    }
    let directory = format!("\"${{REPLANK_RECORD:-$HOME/replank-backups}}\"/{}", stage.plan.migration);
    stage.shell(WORKSTATION, &format!("mkdir -p {directory}\necho {machine} >{directory}/{machine}.is-off")).map(|_| ())
}
