//! A load balancer leads to API servers that serve, and to more than one where there is more than one; in the end to all of the target.
//!
//! It passes over one that refuses a connection, and waits in vain for one whose machine is gone: nobody should be led there at rest. Where a
//! machine had failed before the first step, that is so already, and is asked at the end.

use std::collections::BTreeSet;

use crate::diag::Code;
use crate::model::MachineName;
use crate::verify::scene::{Report, Role, Scene, Whole, listed};

const UNMANAGED: &str = "the endpoint";

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let state = scene.state;
    let own = state.balancers.iter().map(|(machine, upstreams)| (machine.as_str(), upstreams));
    for (machine, upstreams) in own.chain(state.awaited.iter().map(|upstreams| (UNMANAGED, upstreams))) {
        let has_failed = |upstream: &MachineName| scene.migration.is_failed(upstream);
        let gone: Vec<_> = upstreams.iter().filter(|upstream| !state.serves(upstream) && !has_failed(upstream)).collect();
        if !gone.is_empty() || upstreams.is_empty() {
            let text = format!(
                "expected the load balancer on {machine} to have only running API servers as upstreams; it has {}, of which these are \
                 not running: {}",
                listed(upstreams),
                listed(gone)
            );
            let finding = scene.finding(Code::V104, text).why("Connections to a removed machine hang until they time out.");
            report.at(
                scene,
                machine,
                finding.help(
                    "Reconfigure it for the API servers that stay before the others are \
                                                             removed, or stop it first.",
                ),
            );
        }
    }
}

pub fn check_the_end(whole: &Whole<'_>, report: &mut Report) {
    let target = &whole.migration.target;
    let wanted: BTreeSet<_> = Role::ControlPlane.names(target).collect();
    let own = whole
        .migration
        .balancers(target)
        .iter()
        .map(|role| (Some(&role.value), whole.end.balancers.upstreams(&role.value).unwrap_or_default()));
    for (machine, found) in own.chain(whole.end.awaited.as_deref().map(|upstreams| (None, upstreams))) {
        let (name, found) = (machine.map_or(UNMANAGED, MachineName::as_str), BTreeSet::from_iter(found));
        if found != wanted {
            let text = format!(
                "expected the load balancer on {name} to have the upstreams {}; it has {}",
                listed(wanted.iter().copied()),
                listed(found)
            );
            report.whole(format!("load balancer on {name}"), Role::ControlPlane.finding(Code::V501, target, machine, text));
        }
    }
}
