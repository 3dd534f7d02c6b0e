//! A plan that goes on where another one stopped: on the hosts of the first one, after a machine has died there.
//!
//! The first plan is carried out up to a step and not judged: that is what a rehearsal of its own is for. What it leaves is the source of the
//! second one.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Instant;

use crate::format::PlanDocument;

use super::finding::{Kind, Result, Stop};
use super::options::{Event, Options};
use super::report::Report;
use super::stage::Stage;
use super::walk;
use super::witness::Witness;
use super::world::WORKSTATION;
use super::{runner, source};

/// The plan that was carried out in part.
#[derive(Debug, Clone, Copy)]
pub struct Earlier<'a> {
    pub directory: &'a Path,
    pub plan: &'a PlanDocument,
    /// The id of the last step that is carried out.
    pub last: &'a str,
    /// The machine that is switched off for good after that step.
    pub dies: &'a str,
}

/// Where the workstation keeps the directory of the earlier plan, while the new one lies where people work.
pub const EARLIER_PLAN: &str = "/root/earlier-plan";

/// Plays the plan of a directory after an earlier one. Writes that were acknowledged during the earlier plan must be there at the end as well.
///
/// # Errors
/// When this machine fails, or the earlier plan does.
pub fn rehearse_the_rest(
    earlier: &Earlier<'_>,
    directory: &Path,
    plan: &PlanDocument,
    options: &Options,
    tell: &mut dyn FnMut(&Event<'_>),
) -> std::result::Result<Report, String> {
    let mut first = earlier.plan.clone();
    // Machines that only the new plan knows stand in the rack already.
    for (name, machine) in &plan.machines {
        first.machines.entry(name.clone()).or_insert_with(|| machine.clone());
    }
    tell(&Event::Building { hosts: first.machines.len() });
    let began = Instant::now();
    let (stage, writer) = carried_out(earlier, &first, tell).map_err(walk::reason)?;
    let stage = handed_over(stage, directory, plan).map_err(walk::reason)?;
    walk::play(stage, writer, options, began, tell)
}

/// The hosts after the last step of the earlier plan, without the machine that died.
fn carried_out<'p>(earlier: &Earlier<'_>, plan: &'p PlanDocument, tell: &mut dyn FnMut(&Event<'_>)) -> Result<(Stage<'p>, Witness)> {
    let Some(last) = plan.steps.iter().position(|step| step.id == earlier.last) else {
        return Err(Stop::Machine(format!("the earlier plan has no step {}", earlier.last)));
    };
    let mut stage = Stage::open(earlier.directory, plan)?;
    source::build(&mut stage)?;
    let writer = Witness::writer(&stage)?;
    for (index, step) in plan.steps.iter().take(last + 1).enumerate() {
        tell(&Event::Begun { number: index + 1, of: last + 1, step: &step.id });
        runner::carry_out(&stage, step, Kind::Command)?;
    }
    source::switch_off(&stage, earlier.dies)?;
    Ok((stage, writer))
}

/// The same hosts, with the new plan on the workstation.
fn handed_over<'p>(stage: Stage<'_>, directory: &Path, plan: &'p PlanDocument) -> Result<Stage<'p>> {
    stage.shell(WORKSTATION, &format!("cp -a /plan {EARLIER_PLAN}\nfind /plan -mindepth 1 -delete"))?;
    stage.world.add_to_plan(&files(directory)?)?;
    let stage = stage.with(plan);
    source::hand_out(&stage)?;
    // People write the new spec in the meantime.
    source::wait_for_nodes(&stage)?;
    Ok(stage)
}

/// Every file of a plan directory, by path.
fn files(directory: &Path) -> Result<BTreeMap<String, String>> {
    let (mut found, mut folders) = (BTreeMap::new(), vec![directory.to_owned()]);
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder)? {
            let path = entry?.path();
            if path.is_dir() {
                folders.push(path);
            } else if let Ok(name) = path.strip_prefix(directory) {
                found.insert(name.to_string_lossy().into_owned(), std::fs::read_to_string(&path)?);
            }
        }
    }
    Ok(found)
}
