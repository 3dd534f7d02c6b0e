//! The changes of the section `systemd` after a plan was carried out in part.

use super::model::Systemd;
use crate::spec::Change;
use crate::verify::Reached;

const DNS: &str = "/spec/cluster/distribution/systemd/dns";

/// The controllers were replaced by others, with the next version in their names. Those of before are gone, so that their version is free.
pub fn changes(systemd: &Systemd, reached: &Reached<'_>) -> Vec<Change> {
    let Some(dns) = systemd.dns.as_ref().filter(|_| reached.dns_is_rolled()) else { return Vec::new() };
    vec![
        Change::set(format!("{DNS}/version"), dns.next_version.as_str()),
        Change::set(format!("{DNS}/nextVersion"), dns.version.as_str()),
        Change::set(format!("{DNS}/kube2sky/replicationController"), dns.rolled(&dns.kube2sky)),
        Change::set(format!("{DNS}/skydns/replicationController"), dns.rolled(&dns.skydns)),
    ]
}
