//! The virtual IP has candidates: always one, and a second where both ends have one that runs.

use crate::diag::Code;
use crate::verify::scene::{Report, Scene, listed, listed_in_chinese};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let (state, migration) = (scene.state, scene.migration);
    let Some(candidates) = state.virtual_ips(migration).min_by_key(Vec::len) else { return };
    let running = candidates.len();
    let at_source = migration.source.virtual_ip.iter().filter(|role| !migration.is_failed(&role.value)).count();
    let needed = if at_source > 1 && migration.target.virtual_ip.len() > 1 { 2 } else { 1 };
    if running >= needed {
        return;
    }
    let found = listed(candidates.iter().copied());
    let finding = scene
        .finding(Code::V302, format!("expected at least {needed} running candidates; found {running}: {found}"))
        .chinese(format!(
            "虚拟 IP 至少需要 {needed} 个运行中的候选节点，目前 {running} 个：{}",
            listed_in_chinese(candidates.iter().copied())
        ))
        .why("With one candidate the virtual IP is lost when its machine fails; with none no machine holds it.")
        .help(if migration.moves_virtual_ip() {
            "Add a candidate in the new network: with fewer than four in all, one of the two addresses has a single one for a while."
        } else {
            "Start the candidates that stay before those that leave are stopped."
        });
    report.at(scene, "candidates", finding);
}
