//! The workstation of a rehearsal in the hands of people: the source cluster stands, and nothing of the plan is carried out but by them.
//!
//! What people do in a machine room, the command `machine` asks for, and this file does it.

use std::io::IsTerminal;
use std::path::Path;
use std::time::Duration;

use serde_json::json;

use crate::format::PlanDocument;

use super::finding::{Result, Stop};
use super::stage::Stage;
use super::world::{Link, WORKSTATION};
use super::{chore, login, needs, source};

const A_LOOK: Duration = Duration::from_millis(100);

/// What people type; where the answer belongs.
const ASKED: &str = "/run/machine-asked";
const ANSWERED: &str = "/run/machine-answered";

/// What is there, in a few lines.
pub fn introduction(plan: &PlanDocument) -> std::result::Result<String, String> {
    let machines: Vec<&String> = plan.machines.keys().collect();
    let said = json!({ "title": plan.title, "machines": machines });
    crate::render::page("rehearsal/hold.txt.j2", &said).map_err(|error| error.0)
}

/// Builds the source cluster, and gives a shell on its workstation. Answers whether that ended well, which only a script can tell.
///
/// # Errors
/// When this machine fails.
pub fn hold(directory: &Path, plan: &PlanDocument, is_there: &mut dyn FnMut()) -> std::result::Result<bool, String> {
    held(directory, plan, is_there).map_err(|stop| match stop {
        Stop::Machine(reason) => reason,
        Stop::Plan(finding) => finding.to_string(),
    })
}

fn held(directory: &Path, plan: &PlanDocument, is_there: &mut dyn FnMut()) -> Result<bool> {
    let mut stage = Stage::open(directory, plan)?;
    source::build(&mut stage)?;
    // Whoever wants to try the playbook needs nothing more.
    if needs::without_ansible().is_none() {
        login::open(&mut stage)?;
    }
    is_there();
    let mut shell = stage.world.shell()?;
    loop {
        if let Some(status) = shell.try_wait()? {
            return Ok(status.success() || std::io::stdin().is_terminal());
        }
        let asked = stage.world.read(WORKSTATION, ASKED)?;
        if asked.is_empty() {
            std::thread::sleep(A_LOOK);
            continue;
        }
        stage.shell(WORKSTATION, &format!("rm -f {ASKED}"))?;
        let answer = match answer(&stage, asked.trim()) {
            Ok(answer) => answer,
            Err(Stop::Machine(reason)) => format!("stop: {reason}"),
            Err(Stop::Plan(finding)) => format!("stop: {finding}"),
        };
        stage.world.write(WORKSTATION, ANSWERED, "0600", &format!("{answer}\n"))?;
    }
}

fn answer(stage: &Stage<'_>, asked: &str) -> Result<String> {
    let (what, machine) = asked.split_once(' ').unwrap_or((asked, ""));
    let Some(document) = stage.plan.machines.get(machine) else {
        return Ok(format!("stop: the plan has no machine called {machine:?}"));
    };
    match what {
        "off" => source::switch_off(stage, machine)?,
        "on" => {
            source::switch_on(stage, machine)?;
            wait_for(stage, machine, &document.address)?;
        }
        "disconnect" => stage.world.set_link(machine, Link::Down)?,
        "connect" => {
            stage.world.set_link(machine, Link::Up)?;
            wait_for(stage, machine, &document.address)?;
        }
        "reinstall" => match document.target_os.as_ref().or(document.source_os.as_ref()) {
            Some(system) => chore::reinstall(stage, machine, system)?,
            None => return Ok(format!("stop: the spec names no operating system for {machine}")),
        },
        _ => return Ok(format!("stop: `machine` does not know {what:?}")),
    }
    Ok("done".to_owned())
}

/// A link that comes up takes a moment.
fn wait_for(stage: &Stage<'_>, machine: &str, address: &str) -> Result<()> {
    let question = format!("ping -q -c 1 -W 1 {address}");
    stage.wait_until(&format!("{machine} answers"), || Ok(stage.world.run(WORKSTATION, &question, Duration::from_secs(5))?.succeeded()))
}
