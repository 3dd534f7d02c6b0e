//! Load balancers in front of the API: which runs where, and whom it leads to.
//!
//! They are found by asking every machine, not by believing the plan. Reads nginx's own dump of its configuration, and the files that HAProxy was started with.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use crate::format::FrameDocument;
use crate::rehearse::finding::Result;
use crate::rehearse::probe::READYZ;
use crate::rehearse::running::Outcome;
use crate::rehearse::stage::Stage;

use super::{haproxy, listed, nginx};

/// An nginx or HAProxy that leads to API servers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Balancer {
    pub program: &'static str,
    pub machine: String,
    /// Where clients reach the API through it.
    pub address: IpAddr,
    pub port: u16,
    /// Machines.
    pub upstreams: Vec<String>,
    /// The cluster's own load balancer, which clients reach at the virtual IP.
    pub is_behind_the_address: bool,
}

impl Balancer {
    pub fn name(&self) -> String {
        format!("{} on {}, port {}", self.program, self.machine, self.port)
    }

    /// Whether clients are given its own address. One behind the virtual IP is reached there alone: no certificate covers its machine's
    /// address for all the servers that it leads to.
    pub fn is_published(&self) -> bool {
        self.is_open() && !self.is_behind_the_address
    }

    /// Whether other machines reach it: one that listens on the loopback interface serves its own machine alone.
    pub fn is_open(&self) -> bool {
        !self.address.is_loopback()
    }
}

/// Every one that runs, with each listener that leads to API servers. Nobody asks a machine that has failed.
pub fn balancers(stage: &Stage<'_>) -> Result<Vec<Balancer>> {
    let mut found = Vec::new();
    for machine in with_the_program(stage)? {
        found.extend(of_machine(stage, machine, &dump(stage, machine)?.stdout)?);
    }
    Ok(found)
}

fn program(stage: &Stage<'_>) -> &'static str {
    stage.cluster().load_balancer.as_ref().map_or("nginx", |balancer| balancer.program())
}

fn with_the_program<'s>(stage: &'s Stage<'_>) -> Result<Vec<&'s str>> {
    let running = stage.world.machines_that_run(program(stage))?;
    Ok(running.into_iter().filter(|machine| !stage.has_failed(machine)).collect())
}

fn dump(stage: &Stage<'_>, machine: &str) -> Result<Outcome> {
    stage.world.run(machine, if program(stage) == "haproxy" { haproxy::DUMP } else { nginx::DUMP }, Duration::from_secs(10))
}

fn of_machine(stage: &Stage<'_>, machine: &str, dump: &str) -> Result<Vec<Balancer>> {
    let own = stage.address(machine)?;
    let mut found: Vec<Balancer> = Vec::new();
    let program = program(stage);
    let listeners = if program == "haproxy" { haproxy::listeners(dump) } else { nginx::listeners(dump) };
    for (listener, places) in listeners {
        let upstreams: Vec<String> = places.iter().filter_map(|place| machine_at(stage, place)).collect();
        let address = listener.address.filter(|address| !address.is_unspecified()).unwrap_or(own);
        // `listen 8443` beside `listen [::]:8443` is one place.
        let is_known = found.iter().any(|each| each.address == address && each.port == listener.port);
        if !upstreams.is_empty() && !is_known {
            let is_behind_the_address = stage.cluster().load_balancer.as_ref().is_some_and(|own| own.port == listener.port);
            found.push(Balancer { program, machine: machine.to_owned(), address, port: listener.port, upstreams, is_behind_the_address });
        }
    }
    Ok(found)
}

/// The machine whose API server an upstream names.
fn machine_at(stage: &Stage<'_>, place: &str) -> Option<String> {
    let (host, port) = place.rsplit_once(':')?;
    let host = host.trim_matches(['[', ']']);
    let is_api = port.parse() == Ok(stage.api_port());
    let is_meant = |(name, address): &&(String, IpAddr)| is_api && (host == name || host.parse() == Ok(*address));
    stage.addresses.iter().find(is_meant).map(|(name, _)| name.clone())
}

pub fn differences(stage: &Stage<'_>, row: &FrameDocument) -> Result<Vec<String>> {
    let (mut found, mut behind_the_address) = (Vec::new(), Vec::new());
    let wrong = |meant: &[Balancer]| wrong_upstreams(meant, &row.load_balancer_upstreams, |machine| stage.has_failed(machine));
    for machine in with_the_program(stage)? {
        let (program, dump) = (program(stage), dump(stage, machine)?);
        match dump.exit {
            Some(0) => {}
            Some(3) => found.push(format!("load balancer: {program} on {machine} was not reloaded since its configuration was written")),
            Some(_) | None => {
                let reason = dump.stdout.lines().next().unwrap_or_default();
                found.push(format!("load balancer: {program} runs on {machine}, but does not accept its configuration: {reason}"));
            }
        }
        for balancer in of_machine(stage, machine, &dump.stdout)? {
            // Whoever has failed is named until the step that tells this one; `named` looks again at the end.
            found.extend(gone(&balancer, row, |upstream| !stage.has_failed(upstream)));
            if balancer.is_behind_the_address {
                found.extend(silence(stage, &balancer)?);
            }
            match (is_meant(&balancer, row), balancer.is_behind_the_address) {
                (true, true) => behind_the_address.push(balancer),
                (true, false) if has_joined_since(&balancer, row) => {}
                (true, false) => found.extend(wrong(&[balancer])),
                (false, _) => {}
            }
        }
    }
    found.extend(wrong(&behind_the_address));
    Ok(found)
}

/// Load balancers that still lead to machines that have failed.
pub fn named(stage: &Stage<'_>, row: &FrameDocument) -> Result<Vec<String>> {
    Ok(balancers(stage)?.iter().flat_map(|balancer| gone(balancer, row, |upstream| stage.has_failed(upstream))).collect())
}

/// Upstreams of this kind that do not serve the API.
fn gone(balancer: &Balancer, row: &FrameDocument, is_asked_for: impl Fn(&str) -> bool) -> Vec<String> {
    // A worker's own proxy goes on to know who has left until it is told, and passes over who does not answer: the ledger says so.
    let is_foretold = |upstream: &String| !balancer.is_open() && row.load_balancer_upstreams.contains(upstream);
    let gone = balancer.upstreams.iter().filter(|upstream| !row.api_servers.contains(upstream) && !is_foretold(upstream));
    let name = balancer.name();
    gone.filter(|upstream| is_asked_for(upstream))
        .map(|gone| format!("load balancer: {name}, has the upstream {gone}, which does not serve the API"))
        .collect()
}

/// Where load balancers stand behind the virtual IP, the row tells of those that may hold it.
fn is_meant(balancer: &Balancer, row: &FrameDocument) -> bool {
    let holders = row.virtual_ip.as_ref().map(|virtual_ip| &virtual_ip.possible_holders);
    !row.load_balancer_upstreams.is_empty()
        && (!balancer.is_behind_the_address || holders.is_none_or(|holders| holders.contains(&balancer.machine)))
}

/// The row tells of the proxies of workers that were not told of new servers yet. A worker that has joined since knows all that serve.
fn has_joined_since(balancer: &Balancer, row: &FrameDocument) -> bool {
    !balancer.is_open() && row.api_servers.iter().all(|server| balancer.upstreams.contains(server))
}

/// While one after the other is told, the row has the upstreams of all: none has another, and each is that of one.
///
/// A machine that has failed may be missing. If an earlier plan added it, load balancers that leave were never configured with it.
fn wrong_upstreams(meant: &[Balancer], promised: &[String], has_failed: impl Fn(&str) -> bool) -> Vec<String> {
    let is_used = |machine: &String| meant.iter().any(|balancer| balancer.upstreams.contains(machine));
    let all_are_used = promised.iter().all(|machine| is_used(machine) || has_failed(machine));
    let wrong = meant.iter().filter(|balancer| !all_are_used || !balancer.upstreams.iter().all(|each| promised.contains(each)));
    wrong
        .map(|balancer| {
            let (promised, name, seen) = (listed(promised), balancer.name(), listed(&balancer.upstreams));
            format!("load balancer: according to the ledger its upstreams are {promised}; {name}, has {seen}")
        })
        .collect()
}

/// Whether the API answers through it to who came for the virtual IP, before the address comes as well as after.
fn silence(stage: &Stage<'_>, balancer: &Balancer) -> Result<Option<String>> {
    // Certificates get the name of a new endpoint in the course of the plan; every one has this.
    let Some(address) = stage.former_url().map(|_| "kubernetes").or(stage.virtual_host()) else { return Ok(None) };
    let place = SocketAddr::new(balancer.address, balancer.port).to_string();
    let host = if address.contains(':') { format!("[{address}]") } else { address.to_owned() };
    let (route, url) = (format!("{host}:{}:{place}", balancer.port), format!("https://{host}:{}{READYZ}", balancer.port));
    let authority = stage.api_authority().unwrap_or_default();
    let question = ["--silent", "--max-time", "5", "--noproxy", "*", "--cacert", &authority, "--connect-to", &route, &url];
    let answered = stage.world.observe("curl", &question)?.stdout == "ok";
    Ok((!answered).then(|| format!("load balancer: the API does not respond through {}", balancer.name())))
}

/// One `listen`; no address stands for all of the machine's.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Listener {
    pub address: Option<IpAddr>,
    pub port: u16,
}

impl Listener {
    /// Of `8443`, `10.0.0.1:8443`, `[::1]:8443` or `*:8443`. A socket in the file system is none.
    pub(super) fn of(place: &str) -> Option<Self> {
        let (address, port) = place.rsplit_once(':').map_or((None, place), |(address, port)| (Some(address), port));
        Some(Self { address: address.and_then(|address| address.trim_matches(['[', ']']).parse().ok()), port: port.parse().ok()? })
    }
}

#[cfg(test)]
mod tests {
    use super::{Balancer, wrong_upstreams};

    #[test]
    fn an_upstream_may_be_missing_only_if_it_has_failed_and_none_may_be_added() {
        let names = |text: &str| text.split(' ').map(str::to_owned).collect::<Vec<_>>();
        let address = [10, 0, 0, 1].into();
        let meant = [Balancer {
            program: "nginx",
            machine: "a".to_owned(),
            address,
            port: 443,
            upstreams: names("a b"),
            is_behind_the_address: true,
        }];
        for (promised, failed, findings) in [("a b", "", 0), ("a b c", "c", 0), ("a b c", "", 1), ("a", "b", 1)] {
            assert_eq!(wrong_upstreams(&meant, &names(promised), |machine| machine == failed).len(), findings, "{promised}; {failed}");
        }
    }
}
