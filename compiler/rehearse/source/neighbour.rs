//! Addresses of what a cluster uses and no plan manages: it answers from beside the hosts.

use std::net::IpAddr;

use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;
use crate::rehearse::together;
use crate::rehearse::world::WORKSTATION;

/// What names lead to: the bridge's own addresses, which are reserved for documentation.
const ADDRESS: &str = "192.0.2.254";
const ADDRESS_OF_IPV6: &str = "2001:db8:ffff::254";

/// An address or a name leads beside the hosts from now on.
pub fn appear(stage: &Stage<'_>, host: &str) -> Result<()> {
    if host.parse::<IpAddr>().is_ok() {
        return stage.world.must("ip", &["address", "replace", host, "dev", "br0", "nodad"], None);
    }
    let address = if stage.addresses.first().is_some_and(|(_, address)| address.is_ipv6()) { ADDRESS_OF_IPV6 } else { ADDRESS };
    name(stage, host, address)
}

/// Beside the hosts, /etc/hosts is this machine's own: it is covered by a copy, in the mount namespace of the rehearsal alone.
const NAME_BESIDE: &str = r#"[ -e names ] || { cp /etc/hosts names; mount --bind names /etc/hosts; }; echo "$1 $2" >>names"#;

/// A name leads to an address, on every host and beside them.
pub fn name(stage: &Stage<'_>, host: &str, address: &str) -> Result<()> {
    if host.parse::<IpAddr>().is_ok() {
        return Ok(());
    }
    stage.world.must("sh", &["-euc", NAME_BESIDE, "sh", address, host], None)?;
    let machines = stage.world.machines().chain([WORKSTATION]);
    together::each(machines, |machine| stage.shell(machine, &format!("echo '{address} {host}' >>/etc/hosts"))).map(|_| ())
}

/// Starts a stand-in that listens on every address: on the machine that has this one, on all for the virtual IP, and otherwise beside the hosts.
pub fn serve(stage: &Stage<'_>, host: &str, program: &str, arguments: &[String]) -> Result<()> {
    let has_it = |(_, address): &&(String, IpAddr)| host.parse() == Ok(*address) || stage.virtual_ip() == Some(host);
    let machines: Vec<_> = stage.addresses.iter().filter(has_it).collect();
    if machines.is_empty() {
        appear(stage, host)?;
        return stage.world.serve(program, arguments);
    }
    let script = format!("setsid -f /usr/bin/python3 -B /stand-ins/{program} {} >/dev/null 2>&1", arguments.join(" "));
    together::each(machines, |(machine, _)| stage.shell(machine, &script)).map(|_| ())
}
