//! Who holds the virtual IP, who may take it, and with which priority.

use std::net::IpAddr;

use crate::format::VirtualIpFrameDocument;
use crate::rehearse::finding::{Result, Stop};
use crate::rehearse::stage::Stage;

use super::listed;

/// The machines that hold the address, as their kernels say.
pub fn holders(stage: &Stage<'_>) -> Result<Vec<String>> {
    let Some(address) = stage.virtual_ip() else { return Ok(Vec::new()) };
    let Ok(address) = address.parse() else { return Err(Stop::Machine(format!("plan.json: `{address}` is not an address"))) };
    let mut found = Vec::new();
    for machine in stage.world.machines() {
        // `fib_trie` has a line with the address, then one for each route to it; `if_inet6` has 32 digits for each address.
        let holds = match address {
            IpAddr::V4(address) => {
                let routes = stage.world.read(machine, "/proc/1/net/fib_trie")?;
                routes.split("|-- ").any(|leaf| leaf.starts_with(&format!("{address}\n")) && leaf.contains("/32 host LOCAL"))
            }
            IpAddr::V6(address) => stage.world.read(machine, "/proc/1/net/if_inet6")?.contains(&format!("{:032x}", address.to_bits())),
        };
        found.extend(holds.then(|| machine.to_owned()));
    }
    Ok(found)
}

/// A machine on which keepalived runs, with the priority that its configuration gives; 100 is keepalived's own default.
struct Candidate {
    machine: String,
    priority: Option<u8>,
    /// The configuration was written after keepalived had read it.
    is_unread: bool,
}

/// A configuration that was written and not read is no configuration yet; the stand-in for systemd notes when it had it read.
const CANDIDATE: &str = r#"
file=/etc/keepalived/keepalived.conf
if [ ! -e "$file" ]; then file=/run/keepalived-pod/keepalived.conf; fi
awk '$1 == "priority" { own = $2 } END { print own ? own : 100 }' "$file"
if [ /etc/keepalived/keepalived.conf -nt /run/stand-in/keepalived.service.read ]; then echo unread; fi
"#;

/// The priority with which it runs, from its own dump (keepalived(8), SIGNALS).
const CANDIDATE_IN_A_POD: &str = r#"
pid=$(pgrep -o -x keepalived) && dump=/proc/$pid/root/tmp/keepalived.data && rm -f "$dump" && kill -USR1 "$pid" || exit 0
for _ in $(seq 50); do sed -n 's/^ *Priority = //p' "$dump" 2>/dev/null | grep . && break; sleep 0.1; done
"#;

fn candidates(stage: &Stage<'_>) -> Result<Vec<Candidate>> {
    let is_pod = stage.cluster().virtual_ip.as_ref().is_some_and(|virtual_ip| virtual_ip.manifest.is_some());
    let question = if is_pod { CANDIDATE_IN_A_POD } else { CANDIDATE };
    let mut found = Vec::new();
    for machine in stage.world.machines_that_run("keepalived")? {
        let said = stage.world.run(machine, question, std::time::Duration::from_secs(10))?.stdout;
        let mut lines = said.lines();
        if let Some(priority) = lines.next() {
            found.push(Candidate { machine: machine.to_owned(), priority: priority.parse().ok(), is_unread: lines.next().is_some() });
        }
    }
    Ok(found)
}

pub fn differences(stage: &Stage<'_>, row: Option<&VirtualIpFrameDocument>) -> Result<Vec<String>> {
    let Some(row) = row else {
        let holders = holders(stage)?;
        let text = || format!("virtual IP: the ledger has none; {} hold it", listed(&holders));
        return Ok(if holders.is_empty() { Vec::new() } else { vec![text()] });
    };
    let (mut found, seen, holders) = (Vec::new(), candidates(stage)?, holders(stage)?);
    let is_held_as_promised = match &holders[..] {
        [] => row.possible_holders.is_empty(),
        [one] => row.possible_holders.contains(one),
        [_, _, ..] => false,
    };
    if !is_held_as_promised {
        let possible = row.possible_holders.join(" or ");
        found.push(format!("virtual IP: according to the ledger {possible} holds it; {} hold it", listed(&holders)));
    }
    let promised: Vec<_> = row.candidates.iter().map(|candidate| &candidate.machine).collect();
    if seen.len() != promised.len() || !seen.iter().all(|each| promised.contains(&&each.machine)) {
        let running = listed(seen.iter().map(|each| &each.machine));
        found.push(format!("virtual IP: according to the ledger {} are candidates; keepalived runs on {running}", listed(promised)));
    }
    for candidate in &row.candidates {
        let own = seen.iter().find(|each| each.machine == candidate.machine).and_then(|each| each.priority);
        let (Some(own), Some(promised)) = (own, candidate.priority) else { continue };
        if own != promised {
            let machine = &candidate.machine;
            found.push(format!("virtual IP: the ledger gives {machine} the priority {promised}; its configuration says {own}"));
        }
    }
    let unread = seen.iter().filter(|each| each.is_unread);
    found.extend(
        unread.map(|each| format!("virtual IP: keepalived on {} was not reloaded since its configuration was written", each.machine)),
    );
    // ocboot gives all but one the same, and no plan can change that.
    // Nor does a plan answer for priorities that the spec does not declare.
    let is_known =
        |each: &Candidate| row.candidates.iter().any(|candidate| candidate.machine == each.machine && candidate.priority.is_some());
    let known: Vec<Candidate> = seen.into_iter().filter(is_known).collect();
    // With `configuration: edited`, a new candidate has the priority of the one that it replaces. Only those plans list the peers.
    let is_edited = stage.plan.setting("PLAN_KEEPALIVED_PEERS").is_some_and(|peers| !peers.is_empty());
    found.extend(equal_priorities(&known).filter(|_| stage.ocboot().is_none() && !is_edited));
    Ok(found)
}

/// Two that are equal both take the address when its holder is gone.
fn equal_priorities(seen: &[Candidate]) -> Option<String> {
    let mut sorted: Vec<_> = seen.iter().filter_map(|each| Some((each.priority?, &each.machine))).collect();
    sorted.sort();
    let pair = sorted.windows(2).find_map(|pair| match pair {
        [(one, first), (other, second)] if one == other => Some((one, first, second)),
        _ => None,
    });
    pair.map(|(priority, first, second)| {
        format!("virtual IP: {first} and {second} have the same priority {priority}: both take the address when its holder fails")
    })
}
