//! Every server finds others when it starts: what it reads then names somebody who is there in the end.
//!
//! A server whose data are gone asks there for the cluster. Where nobody answers any more it waits for ever, or founds a cluster of its
//! own beside the old one. Asked when a server has left its address, and where servers look for one another by themselves.

use crate::diag::Code;
use crate::model::{MachineName, Membership};
use crate::verify::scene::{Report, Role, Whole, listed};

pub fn check(whole: &Whole<'_>, report: &mut Report) {
    let (migration, target) = (whole.migration, &whole.migration.target);
    let is_told = migration.architecture().servers_find_each_other();
    let look_for_others = migration.architecture().membership() == Membership::Stacked && !is_told;
    let is_alone = target.control_plane.len() == 1;
    if !look_for_others || !migration.loses_an_api_address() || is_alone {
        return;
    }
    let described = &whole.end.records.servers_described;
    let serves = |name: &&MachineName| whole.end.serves(name);
    let lost: Vec<_> = Role::ControlPlane.names(target).filter(serves).filter(|name| !described.contains(*name)).collect();
    if let Some(first) = lost.first() {
        let text = format!(
            "expected the join address of each server to be one that stays; these may use a server that is removed: {}",
            listed(lost.iter().copied())
        );
        let why = "A server that has lost its data joins the cluster through this address. If there is no response, it waits forever or \
                   creates a new cluster.";
        report.whole("servers that find others", Role::ControlPlane.finding(Code::V501, target, Some(first), text).why(why));
    }
}
