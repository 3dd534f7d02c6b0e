//! The operator's kubectl: the real one of this machine, unless the cluster is older than any that can be had.
//!
//! Knows which it is and whether the plan allows it, and nothing of what it is asked.

use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use crate::format::{DistributionDocument, PlanDocument};

use super::finding::{Result, Stop};
use super::stage::Stage;
use super::world::WORKSTATION;
use crate::render::library::{KUBE_CONTEXT, KUBECONFIG};

/// Names another one than the first on `PATH`.
const VARIABLE: &str = "REPLANK_KUBECTL";

/// Since this minor release of a cluster, its kubectl understands what later ones are told.
const FIRST_WITH_A_REAL_ONE: u32 = 16;

const HELP: &str = "help: install it (https://kubernetes.io/docs/tasks/tools/), or name the file in REPLANK_KUBECTL";

const BRING: &str = r#"install -D -m 0755 "$1" /run/rehearsal/stand-ins/programs/kubectl"#;

/// Its commands are those of 2016, `rolling-update` among them.
const BRING_THE_STAND_IN: &str = "cp /run/rehearsal/stand-ins/binaries/kubectl.py /run/rehearsal/stand-ins/workstation/kubectl";

/// Whether the plan is rehearsed with a real kubectl.
pub fn is_real(plan: &PlanDocument) -> bool {
    let DistributionDocument::Systemd(systemd) = &plan.cluster.distribution else { return true };
    let minor = systemd.version.split('.').nth(1).and_then(|minor| minor.parse().ok());
    minor.is_none_or(|minor: u32| minor >= FIRST_WITH_A_REAL_ONE)
}

/// The file, or why there is none.
pub fn file() -> std::result::Result<PathBuf, String> {
    let named = std::env::var_os(VARIABLE).map(PathBuf::from);
    let on_path = || std::env::split_paths(&std::env::var_os("PATH")?).map(|folder| folder.join("kubectl")).find(|file| file.is_file());
    match named {
        Some(file) if file.is_file() => Ok(file),
        Some(file) => Err(format!("{VARIABLE} names {}, which is no file", file.display())),
        None => on_path().ok_or_else(|| {
            format!("kubectl is missing on this machine: the plan is rehearsed with the one that will carry it out\n{HELP}")
        }),
    }
}

/// Its release, as it says itself.
pub fn version() -> Option<String> {
    let output = Command::new(file().ok()?).args(["version", "--client"]).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let release =
        |word: &str| word.split_once('.').is_some_and(|(major, _)| major == "v1").then(|| word.trim_start_matches('v').to_owned());
    text.split(['"', ' ', '\n', ',']).find_map(release)
}

/// Gives the workstation its kubectl, and asks the plan about it before anything is built.
pub fn bring(stage: &Stage<'_>) -> Result<()> {
    let brought = if is_real(stage.plan) {
        let file = file().map_err(Stop::Machine)?.canonicalize()?;
        stage.world.observe("sh", &["-euc", BRING, "sh", &file.to_string_lossy()])?
    } else {
        stage.world.observe("sh", &["-euc", BRING_THE_STAND_IN])?
    };
    if !brought.succeeded() {
        return Err(Stop::Machine(format!("kubectl cannot be brought to the workstation: {}", brought.stderr)));
    }
    // Every command of such a plan needs the kubeconfig, which does not exist yet. The first step checks kubectl.
    if [KUBECONFIG, KUBE_CONTEXT].iter().any(|name| stage.plan.setting(name).is_some()) {
        return Ok(());
    }
    let mut checks = stage.plan.steps.iter().flat_map(|step| &step.preconditions);
    let Some(check) = checks.find(|command| command.on == WORKSTATION && command.shell.contains("kubectl version --client")) else {
        return Ok(());
    };
    let asked = stage.world.run(WORKSTATION, &check.shell, Duration::from_secs(30))?;
    if asked.succeeded() {
        return Ok(());
    }
    Err(Stop::Machine(format!("the plan does not allow the kubectl of this machine: {}{}", asked.stdout, asked.stderr)))
}
