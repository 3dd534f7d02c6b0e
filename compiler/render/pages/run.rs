//! What carries the plan out: `run.sh`, a `step.sh` for each step or batch, and the playbooks of Ansible.
//!
//! Commands are copied word for word. Does not know what any command does.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use rayon::prelude::*;
use serde_json::{Map, Value, json};

use super::advance::Advance;
use super::alike::Said;
use super::sections::Section;
use super::step_script::{self, Script};
use super::{recovery, waves};
use crate::format::{MachineDocument, PlanDocument, StepDocument, WavePlace};
use crate::render::artifacts::NOT_FOR_ARGO_CD;
use crate::render::engine::{Context, Engine};
use crate::render::{RenderError, compact, library, yaml};

/// Templates that only need to know who made them.
const WHOLE: &[(&str, &str)] = &[
    ("run.sh", "run/run.sh.j2"),
    ("check.sh", "run/check.sh.j2"),
    ("pipeline.sh", "run/pipeline.sh.j2"),
    ("ansible/setup.yml", "run/setup.yml.j2"),
    ("ansible/check.yml", "run/check.yml.j2"),
    ("ansible/back.yml", "run/back.yml.j2"),
    (PLAYBOOK, "run/plan.yml.j2"),
    ("ansible/step.yml", "run/step.yml.j2"),
    ("ansible/command.yml", "run/command.yml.j2"),
];

/// The same, for plans with waves. `wave-step.yml` is `step.yml` without the prompt and the lock, which belong to the whole wave.
const WITH_WAVES: &[(&str, &str)] = &[
    ("waves.sh", "run/waves.sh.j2"),
    ("ansible/steps.yml", "run/steps.yml.j2"),
    ("ansible/wave.yml", "run/wave.yml.j2"),
    ("ansible/wave-prompt.yml", "run/wave-prompt.yml.j2"),
    ("ansible/wave-step.yml", "run/wave-step.yml.j2"),
];

const PLAYBOOK: &str = "ansible/plan.yml";

const INVENTORY: &str = "ansible/inventory.yml";

/// Lists the steps for run.sh.
const INDEX: &str = "steps/index";

/// What run.sh prints when a step fails.
const HELP: &str = "steps/help";

/// Lists the commands of `run.sh check`.
const CHECKS: &str = "steps/checks";

/// Lists the programs that the first step looks for on each machine.
const PROGRAMS: &str = "steps/programs";

const KUBE_CONTEXT: &str = "kube-context.yaml";

const SETTINGS: &str = "settings.sh";

/// Runs library functions for run.sh.
const CALLER: &str = "call.sh";

/// How the file with the commands of a step is called.
const SCRIPT: &str = "step.sh";

/// The file with the commands of each step, by the step's id. Steps of a batch share that of the first.
pub fn scripts(steps: &[StepDocument], sections: &[Section]) -> IndexMap<String, String> {
    let alike = |section: &Section| steps.get(section.range()).unwrap_or_default();
    let script = |alike: &[StepDocument]| alike.first().map(|first| format!("steps/{}/{SCRIPT}", first.id)).unwrap_or_default();
    sections.iter().map(alike).flat_map(|alike| alike.iter().map(move |step| (step.id.clone(), script(alike)))).collect()
}

/// Whether a file below `steps/` is one that a step installs or applies: those that carry the plan out are made from plan.json.
pub fn is_artifact(path: &str) -> bool {
    path.starts_with("steps/") && ![INDEX, HELP, CHECKS, PROGRAMS, recovery::MEMBERS].contains(&path) && !path.ends_with("/step.sh")
}

/// Every file, by path.
pub fn render(
    engine: &Engine,
    plan: &PlanDocument,
    said: &[Said<'_>],
    sections: &[Section],
    advance: &Advance,
) -> Result<BTreeMap<String, String>, RenderError> {
    let ssh_options = plan.setting(library::SSH_OPTIONS).unwrap_or_default();
    let (jump_host, ssh_options_of_jump_host) = last_jump_host(ssh_options).unwrap_or_default();
    let head = Context::new(&json!({
        "generator": plan.generator, "migration": plan.migration, "title": plan.title,
        "ssh_options": ssh_options, "jump_host": jump_host, "ssh_options_of_jump_host": ssh_options_of_jump_host,
        "has_waves": !plan.waves.is_empty(), "api_server": first_api_server(said),
    }));
    let script = |section: &Section| step_script::render(engine, plan, said.get(section.range()).unwrap_or_default(), &head);
    let scripts = || sections.par_iter().map(script).collect::<Result<Vec<_>, RenderError>>();
    let (scripts, lists) = rayon::join(scripts, || machine_lists(engine, plan, advance, &head));
    let scripts = scripts?;
    let caller = step_script::render_caller(engine, plan, &head)?;
    let all: Vec<&Script> = scripts.iter().chain([&caller]).collect();
    let mut files = if step_script::loads_library(plan) { shared(engine, plan, &all, &head)? } else { BTreeMap::new() };
    files.insert(CALLER.to_owned(), caller.text);
    files.extend(scripts.into_iter().map(|script| (format!("steps/{}/{SCRIPT}", script.first), script.text)));
    for (path, template) in WHOLE.iter().chain(WITH_WAVES.iter().filter(|_| !plan.waves.is_empty())) {
        files.insert((*path).to_owned(), engine.render(template, &head)?);
    }
    let places = plan.places_in_waves(said.iter().map(|step| step.outline));
    if let Some(playbook) = files.get_mut(PLAYBOOK).filter(|_| !plan.waves.is_empty()) {
        playbook.push_str(&yaml::write(&waves::playbook(&places))?);
    }
    files.insert(
        INDEX.to_owned(),
        engine.render("run/index.j2", &Context::new(&json!({ "lines": index(said, sections, &places) })).over(&head))?,
    );
    files.extend(recovery::render(engine, plan, said)?);
    if let Some(context) = plan.setting(library::KUBE_CONTEXT) {
        let config = yaml::write(&json!({ "apiVersion": "v1", "kind": "Config", "current-context": context }))?;
        files.insert(KUBE_CONTEXT.to_owned(), engine.render("run/kube-context.yaml.j2", &head)? + &config + NOT_FOR_ARGO_CD);
    }
    files.extend(lists?.map(|(path, text)| (path.to_owned(), text)));
    Ok(files)
}

/// The files that have entries for every machine, and do not depend on the scripts.
fn machine_lists(
    engine: &Engine,
    plan: &PlanDocument,
    advance: &Advance,
    head: &Context,
) -> Result<[(&'static str, String); 3], RenderError> {
    let of_advance = || {
        let advance = Context::new(advance);
        ["run/checks.j2", "run/programs.j2"].map(|template| engine.render(template, &advance))
    };
    let ([checks, programs], inventory) = rayon::join(of_advance, || inventory(engine, plan, head));
    Ok([(CHECKS, checks?), (PROGRAMS, programs?), (INVENTORY, inventory?)])
}

/// The API server of the first step that has one. Hooks may come before it.
fn first_api_server(said: &[Said<'_>]) -> String {
    let server = |step: &Said<'_>| step.whole()?.settings.get(library::API_SERVER).cloned();
    said.iter().find_map(server).unwrap_or_default()
}

/// A line for each step.
fn index(said: &[Said<'_>], sections: &[Section], places: &[Option<WavePlace<'_>>]) -> Vec<Value> {
    let scripts = sections.iter().flat_map(|section| section.range().map(|_| said.get(section.first()).map(|first| &first.outline.id)));
    let lines = said.iter().zip(scripts).zip(places).map(|((step, script), place)| {
        let wave = place.map(|place| json!([place.label(), place.worker, place.wave.pauses_before && place.part == 1]));
        json!([step.outline.id, script, wave])
    });
    lines.collect()
}

/// What the short scripts load: the library files that they use, the settings that those read, and the help texts.
fn shared(engine: &Engine, plan: &PlanDocument, scripts: &[&Script], head: &Context) -> Result<BTreeMap<String, String>, RenderError> {
    let linked = scripts.iter().flat_map(|script| &script.functions).filter(|_| !plan.is_compact());
    let mut used: BTreeSet<&str> = linked.map(|function| function.file).chain([library::RUNNER]).collect();
    let read: BTreeSet<&str> = scripts.iter().flat_map(|script| &script.settings).copied().collect();
    let mut files = BTreeMap::new();
    for name in used.iter().copied().chain([library::LOADER]) {
        let (path, text) = library::file(name)?;
        files.insert(path, text.to_owned());
    }
    if plan.is_compact() {
        used.insert(library::FUNCTIONS_FILE);
        files.insert(compact::FUNCTIONS.to_owned(), engine.render("run/functions.sh.j2", &Context::new(&functions(scripts)).over(head))?);
    }
    let machines: IndexMap<&String, String> = plan.machines.iter().map(|(name, machine)| (name, library::machine_row(machine))).collect();
    let values = json!({ "files": used, "settings": step_script::settings(plan, |name| read.contains(name)), "machines": machines });
    files.insert(SETTINGS.to_owned(), engine.render("run/settings.sh.j2", &Context::new(&values).over(head))?);
    let lines: Vec<&String> = scripts.iter().flat_map(|script| &script.help).collect();
    files.insert(HELP.to_owned(), engine.render("run/help.j2", &Context::new(&json!({ "lines": lines })))?);
    Ok(files)
}

/// The functions of a compact plan. Those that a step calls keep their comment, which explains the arguments.
fn functions(scripts: &[&Script]) -> Value {
    let called: BTreeSet<&str> = scripts.iter().flat_map(|script| &script.words).map(String::as_str).collect();
    let linked = scripts.iter().flat_map(|script| &script.functions);
    let by_name: BTreeMap<&str, _> = linked.filter_map(|function| Some((library::defined_name(function.definition)?, function))).collect();
    let texts = by_name
        .iter()
        .map(|(name, function)| [if called.contains(name) { function.documentation } else { "" }, function.definition].concat());
    json!({ "functions": texts.collect::<Vec<_>>() })
}

/// The last jump host, and the options that reach it. `ssh_options_for` in `templates/lib/ssh.sh` has the same rule.
fn last_jump_host(options: &str) -> Option<(&str, String)> {
    let (others, hops) = options.rsplit_once("ProxyJump=")?;
    let (before, last) = hops.rsplit_once(',').unwrap_or(("none", hops));
    let host = last.rsplit('@').next()?.split(':').next()?;
    Some((host, format!("{others}ProxyJump={before}")))
}

/// Every machine of the plan, and the workstation, which is where the playbook runs.
fn inventory(engine: &Engine, plan: &PlanDocument, head: &Context) -> Result<String, RenderError> {
    let mut hosts = Map::new();
    hosts.insert("workstation".into(), json!({ "ansible_connection": "local", "ansible_become": false }));
    for (name, machine) in &plan.machines {
        let mut own = host(plan, machine, machine.ssh.address.as_ref().unwrap_or(&machine.address));
        // `command.yml` selects the second host by the login that the step lists for a command.
        let moved = machine.new_address.as_ref().filter(|_| machine.ssh.address.is_none());
        own.extend(moved.map(|address| ("replank_moved".into(), format!("{}@{address} {}", machine.ssh.user, machine.ssh.port).into())));
        hosts.insert(name.clone(), own.into());
        hosts.extend(moved.map(|address| (format!("{name}.moved"), host(plan, machine, address).into())));
    }
    let text = engine.render("run/inventory.yml.j2", head)?;
    Ok(text + &yaml::write(&json!({ "all": { "hosts": hosts } }))?)
}

fn host(plan: &PlanDocument, machine: &MachineDocument, address: &str) -> Map<String, Value> {
    let (user, port) = (machine.ssh.user.as_str(), machine.ssh.port);
    let login = [
        ("ansible_host", json!(address)),
        ("ansible_user", json!(user)),
        ("ansible_port", json!(port)),
        ("ansible_become", json!(user != "root")),
    ];
    let options = plan.setting(library::SSH_OPTIONS).map(|options| {
        let own = last_jump_host(options).filter(|(jump_host, _)| *jump_host == address);
        ("ansible_ssh_common_args", own.map_or_else(|| options.to_owned(), |(_, own)| own).into())
    });
    login.into_iter().chain(options).map(|(key, value)| (key.to_owned(), value)).collect()
}
