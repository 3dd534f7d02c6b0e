//! The plan relies on what the installer does, which is known only up to some release.

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, InventoryAction};
use crate::verify::scene::{Report, Scene};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let is_first_use = scene.step.action == Action::Inventory(InventoryAction::PrepareInstaller);
    let Some(unknown) = scene.migration.architecture().unknown_release().filter(|_| is_first_use) else { return };
    let (found, known) = (unknown.found.value, unknown.last_known);
    let known = format!("v{}.{}", known.major, known.minor);
    let finding =
        Diagnostic::new(Code::V213, unknown.found.place.span, format!("expected a release of the installer up to {known}, found {found}"))
            .at_step(scene.step.id.as_str())
            .chinese(format!("安装程序的版本应不高于 {known}，实际为 {found}"))
            .why(format!("The plan is written for {known}. A later release may add and remove machines in another way."))
            .help("Use a later replank. Or read the release notes, and try the plan on a test cluster.");
    report.at(scene, "unknown release", finding);
}
