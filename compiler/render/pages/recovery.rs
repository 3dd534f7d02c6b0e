//! The files of `run.sh recover`.

use std::collections::BTreeSet;

use serde_json::json;

use super::alike::Said;
use crate::format::{MachineDocument, PlanDocument};
use crate::render::engine::{Context, Engine};
use crate::render::{RenderError, library};

/// Lists the etcd members and API servers in the course of the plan.
pub const MEMBERS: &str = "steps/members";

/// The library functions that `recover.sh` calls through `call.sh`.
const FUNCTIONS: [&str; 3] = ["recovery_choose", "recovery_run", "recovery_survey"];
const WITH_OPERATIONS: [&str; 4] = ["operation_find_attempt", "recovery_choose", "recovery_run", "recovery_survey"];

fn has_operations(plan: &PlanDocument) -> bool {
    plan.setting("PLAN_RUNNER").is_some()
}

/// None where the plan has no recovery.
pub fn functions(plan: &PlanDocument) -> &'static [&'static str] {
    match plan.setting("PLAN_RECOVERY") {
        None => &[],
        Some(_) if has_operations(plan) => &WITH_OPERATIONS,
        Some(_) => &FUNCTIONS,
    }
}

pub fn render(engine: &Engine, plan: &PlanDocument, said: &[Said<'_>]) -> Result<Vec<(String, String)>, RenderError> {
    if functions(plan).is_empty() {
        return Ok(Vec::new());
    }
    let members = engine.render("run/members.j2", &Context::new(&json!({ "lines": lines(plan, said) })))?;
    let values = Context::new(&json!({ "generator": plan.generator, "has_operations": has_operations(plan) }));
    Ok(vec![("recover.sh".to_owned(), engine.render("run/recover.sh.j2", &values)?), (MEMBERS.to_owned(), members)])
}

fn lines(plan: &PlanDocument, said: &[Said<'_>]) -> Vec<String> {
    let (mut lines, mut moved, mut before) = (Vec::new(), BTreeSet::new(), None);
    for step in said.iter().map(|step| step.outline) {
        if matches!(step.verb(), "machine.change-address" | "machine.reinstall") {
            moved.extend(step.objects().next());
        }
        let (members, servers) = (&step.after.etcd.voters, &step.after.api_servers);
        if before.replace((members, servers)) == Some((members, servers)) {
            continue;
        }
        for name in members.iter().chain(servers).collect::<BTreeSet<_>>() {
            let Some(machine) = plan.machines.get(name) else { continue };
            let address = machine.new_address.as_ref().filter(|_| moved.contains(name.as_str())).unwrap_or(&machine.address);
            let row = library::machine_row(&MachineDocument { address: address.clone(), ..machine.clone() });
            let roles: Vec<&str> =
                [("etcd", members), ("api", servers)].into_iter().filter(|(_, list)| list.contains(name)).map(|(role, _)| role).collect();
            lines.push(format!("{} {name} {row} {}", step.id, roles.join(",")));
        }
    }
    lines
}
