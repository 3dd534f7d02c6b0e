//! Who votes and who learns, as every voter itself says it, and whether the members have their data.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::format::EtcdFrame;
use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;

use super::listed;

const A_WHILE: Duration = Duration::from_secs(20);

#[derive(Debug, Default, PartialEq, Eq)]
struct Membership {
    voters: BTreeSet<String>,
    learners: BTreeSet<String>,
}

pub fn differences(stage: &Stage<'_>, row: &EtcdFrame) -> Result<Vec<String>> {
    let promised = Membership { voters: row.voters.iter().cloned().collect(), learners: row.learners.iter().cloned().collect() };
    let mut found = Vec::new();
    found.extend(lost_data(stage, row)?);
    // One that has failed answers nobody; what the others say of it counts.
    for machine in row.voters.iter().filter(|machine| !stage.has_failed(machine)) {
        match membership_at(stage, &stage.client_url(machine)?)? {
            Ok(seen) if seen == promised => {}
            Ok(seen) => found.push(format!(
                "etcd: according to the ledger {} are voters and {} learners; according to {machine} {} are voters and {} learners",
                listed(&promised.voters),
                listed(&promised.learners),
                listed(&seen.voters),
                listed(&seen.learners)
            )),
            Err(reason) => found.push(format!("etcd: according to the ledger {machine} is a voter; {reason}")),
        }
    }
    if found.is_empty() && !stage.takes_a_write(&stage.client_urls(&row.voters)?)? {
        found.push("etcd: every voter agrees, but a write fails: there is no quorum".to_owned());
    }
    Ok(found)
}

/// The first member that has lost its data, if any. The disk is looked at, since a question to etcd proves nothing: a member whose data were deleted
/// under it answers and takes writes for up to half a minute, until it looks for old files (`purgeFile` in etcd's server.go).
pub fn lost_data(stage: &Stage<'_>, row: &EtcdFrame) -> Result<Option<String>> {
    // A member that starts without its data makes a new database and ends; it makes no log.
    let log = format!("{}/member/wal", stage.cluster().etcd.data_dir);
    for machine in row.voters.iter().chain(&row.learners).filter(|machine| !stage.has_failed(machine)) {
        let has_log = stage.world.names(machine, &log)?.iter().any(|name| name.ends_with(".wal"));
        if !has_log && !stage.world.run(machine, &format!("ls '{log}'/*.wal"), A_WHILE)?.succeeded() {
            return Ok(Some(format!(
                "etcd: according to the ledger {machine} is a member, but its data is gone: there is no WAL in {log}. It may still \
                 respond from memory, but will not start again"
            )));
        }
    }
    Ok(None)
}

/// What one member says about the cluster, by machine. Err: it does not answer, or what it says is not at rest.
fn membership_at(stage: &Stage<'_>, endpoint: &str) -> Result<std::result::Result<Membership, String>> {
    let outcome = stage.etcdctl(&[endpoint.to_owned()], &["member", "list"])?;
    if !outcome.succeeded() {
        return Ok(Err("it does not respond".to_owned()));
    }
    let mut membership = Membership::default();
    for line in outcome.stdout.lines() {
        let columns: Vec<_> = line.split(", ").collect();
        let [_, state, _, peer, _, learner] = columns[..] else { return Ok(Err(format!("it lists: {line}"))) };
        let machine = stage.addresses.iter().map(|(name, _)| name).find(|name| stage.peer_url(name).is_ok_and(|url| url == peer));
        let Some(machine) = machine else { return Ok(Err(format!("it lists a peer URL that belongs to no machine: {line}"))) };
        if state != "started" {
            return Ok(Err(format!("it lists {machine} as not started")));
        }
        if learner == "true" { &mut membership.learners } else { &mut membership.voters }.insert(machine.clone());
    }
    Ok(Ok(membership))
}
