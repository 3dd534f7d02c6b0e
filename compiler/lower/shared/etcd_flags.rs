//! The flags of a member: one list, from which a unit and a pod are made alike, and which a step compares with what runs.
//!
//! Does not know where the flags are written.

use std::net::IpAddr;

use crate::lower::moment::{Moment, bracketed};
use crate::model::{EtcdProcess, EtcdSettings, EtcdTls, FlagName, MachineName, Port};

/// One flag of a command line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Flag {
    /// Set by the plan.
    Own(&'static str, String),
    /// Set by the plan, and true by being there.
    Switch(&'static str),
    /// Set by the spec. Its value may be `false`, which only `=` gives to a flag that is a switch.
    Further(String, String),
}

impl Flag {
    /// As a line of a unit.
    pub fn line(&self) -> String {
        match self {
            Flag::Own(name, value) => format!("--{name} {value}"),
            Flag::Switch(name) => format!("--{name}"),
            Flag::Further(name, value) => format!("--{name}={value}"),
        }
    }

    /// As one word of a command line.
    pub fn word(&self) -> String {
        match self {
            Flag::Own(name, value) => format!("--{name}={value}"),
            Flag::Switch(_) | Flag::Further(..) => self.line(),
        }
    }
}

/// What every member is given.
const OWN: &[&str] = &[
    "name",
    "data-dir",
    "listen-peer-urls",
    "listen-client-urls",
    "initial-advertise-peer-urls",
    "advertise-client-urls",
    "initial-cluster",
    "initial-cluster-state",
    "initial-cluster-token",
];

/// What a member is given where there are certificates.
const TLS: &[&str] = &[
    "cert-file",
    "key-file",
    "trusted-ca-file",
    "client-cert-auth",
    "peer-cert-file",
    "peer-key-file",
    "peer-trusted-ca-file",
    "peer-client-cert-auth",
];

/// What a member may run with while another does not: how it logs, what it checks as it starts, how it found the others when it was new, and where its
/// log of writes lies.
const HARMLESS: &[&str] = &[
    "config-file",
    "debug",
    "discovery",
    "discovery-fallback",
    "discovery-proxy",
    "discovery-srv",
    "discovery-srv-name",
    "enable-log-rotation",
    "experimental-initial-corrupt-check",
    "log-level",
    "log-output",
    "log-outputs",
    "log-package-levels",
    "log-rotation-config-json",
    "logger",
    "strict-reconfig-check",
    "wal-dir",
];

/// No flag, and only a variable: etcd before v3.5 does not start without it where its processor is none of the usual ones
/// (`checkSupportArch` in `etcdmain/etcd.go`).
const ARCHITECTURE: &str = "unsupported-arch";

/// Where a member tells of itself without a certificate.
const METRICS: &str = "listen-metrics-urls";

/// The flags that each member has for itself. All others are the same at every member, or some would serve what others do not.
pub fn own(etcd: &EtcdSettings) -> Vec<&'static str> {
    let tls = match &etcd.tls {
        EtcdTls::None => &[],
        EtcdTls::Files(_) => TLS,
    };
    OWN.iter().chain(tls).chain(HARMLESS).copied().collect()
}

/// The spec's flags with their values at this member, as a comparison takes them.
pub fn further(moment: &Moment<'_>, machine: &MachineName) -> Vec<String> {
    further_flags(moment, machine).map(|(name, value)| format!("{name}={value}")).collect()
}

/// The names of the spec's flags that stand on a command line.
pub fn names(etcd: &EtcdSettings) -> Vec<&str> {
    etcd.flags.keys().map(FlagName::as_str).filter(|name| *name != ARCHITECTURE).collect()
}

/// The variable that etcd needs on a processor that it does not support.
pub fn architecture(etcd: &EtcdSettings) -> Option<&str> {
    etcd.flags.iter().find(|(name, _)| name.as_str() == ARCHITECTURE).map(|(_, value)| value.as_str())
}

fn further_flags<'a>(moment: &'a Moment<'_>, machine: &'a MachineName) -> impl Iterator<Item = (&'a str, String)> {
    moment.migration.cluster.etcd.flags.iter().map(|(name, value)| (name.as_str(), at_member(moment, machine, value.as_str())))
}

/// URLs as one member has them, copied from there into the spec, are those of another with its address instead.
fn at_member(moment: &Moment<'_>, machine: &MachineName, urls: &str) -> String {
    if !urls.contains("://") {
        return urls.to_owned();
    }
    let host = |address: IpAddr| format!("://{}:", bracketed(address));
    let hosts: Vec<String> = moment.migration.machines.values().map(|machine| host(machine.address)).collect();
    let own = moment.address(machine).map(host).unwrap_or_default();
    let moved =
        |url: &str| hosts.iter().find(|host| url.contains(host.as_str())).map_or(url.to_owned(), |host| url.replacen(host, &own, 1));
    urls.split(',').map(moved).collect::<Vec<_>>().join(",")
}

/// The flags of a member at a moment with these members, itself among them.
pub fn of(moment: &Moment<'_>, machine: &MachineName, members: &[MachineName]) -> Vec<Flag> {
    let etcd = &moment.migration.cluster.etcd;
    let (peer, client) = (moment.peer_url(machine), moment.client_url(machine));
    let is_ipv6 = moment.address(machine).is_some_and(|address| address.is_ipv6());
    let loopback = format!("{}://{}:{}", etcd.scheme(), if is_ipv6 { "[::1]" } else { "127.0.0.1" }, etcd.client_port);
    let mut flags = vec![
        Flag::Own("name", etcd.member_name(machine).to_owned()),
        Flag::Own("data-dir", etcd.data_dir.to_string()),
        Flag::Own("listen-peer-urls", peer.clone()),
        Flag::Own("listen-client-urls", format!("{client},{loopback}")),
        Flag::Own("initial-advertise-peer-urls", peer),
        Flag::Own("advertise-client-urls", client),
    ];
    flags.extend(certificates(etcd, machine));
    let written = further_flags(moment, machine).filter(|(name, _)| *name != ARCHITECTURE);
    let (metrics, others): (Vec<_>, Vec<_>) = written.partition(|(name, _)| *name == METRICS);
    flags.extend(metrics_urls(&etcd.process, metrics.into_iter().next().map(|(_, urls)| urls)));
    flags.extend(others.into_iter().map(|(name, value)| Flag::Further(name.to_owned(), value)));
    flags.extend([
        Flag::Own("initial-cluster-token", etcd.cluster_token.to_string()),
        Flag::Own("initial-cluster", initial_cluster(moment, members)),
        Flag::Own("initial-cluster-state", "existing".to_owned()),
    ]);
    flags
}

/// The members of the moment, as `--initial-cluster` lists them.
pub fn initial_cluster(moment: &Moment<'_>, members: &[MachineName]) -> String {
    let entry = |name: &MachineName| format!("{}={}", moment.migration.cluster.etcd.member_name(name), moment.peer_url(name));
    members.iter().map(entry).collect::<Vec<_>>().join(",")
}

fn certificates(etcd: &EtcdSettings, machine: &MachineName) -> Vec<Flag> {
    let Some(files) = etcd.tls.files_of(machine.as_str()) else { return Vec::new() };
    let (ca, certificate, key) = (files.ca.to_string(), files.certificate.to_string(), files.key.to_string());
    vec![
        Flag::Own("cert-file", certificate.clone()),
        Flag::Own("key-file", key.clone()),
        Flag::Own("trusted-ca-file", ca.clone()),
        Flag::Switch("client-cert-auth"),
        Flag::Own("peer-cert-file", certificate),
        Flag::Own("peer-key-file", key),
        Flag::Own("peer-trusted-ca-file", ca),
        Flag::Switch("peer-client-cert-auth"),
    ]
}

/// A kubelet has no client certificate: it asks for the health of its pod without one, from the machine itself alone.
fn metrics_urls(process: &EtcdProcess, written: Option<String>) -> Option<Flag> {
    let for_the_kubelet = match process {
        EtcdProcess::Service => None,
        EtcdProcess::StaticPod(_) => Some(format!("http://127.0.0.1:{}", Port::ETCD_METRICS)),
    };
    let is_heard =
        |urls: &str| ["127.0.0.1", "0.0.0.0", "[::]"].iter().any(|host| urls.contains(&format!("{host}:{}", Port::ETCD_METRICS)));
    let urls = match (for_the_kubelet, written) {
        (Some(own), Some(written)) if !is_heard(&written) => format!("{own},{written}"),
        (own, written) => written.or(own)?,
    };
    Some(Flag::Own(METRICS, urls))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_switch_that_is_off_keeps_its_value_in_a_unit_and_in_a_pod() {
        let off = Flag::Further("pre-vote".into(), "false".into());
        assert_eq!([off.line(), off.word()], ["--pre-vote=false", "--pre-vote=false"]);
        let own = Flag::Own("name", "etcd-1".into());
        assert_eq!([own.line(), own.word()], ["--name etcd-1", "--name=etcd-1"]);
    }
}
