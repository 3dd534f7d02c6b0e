//! An authority of the rehearsal's own, and a certificate for every machine that serves and dials etcd.

use std::collections::BTreeSet;

use crate::format::TlsDocument;
use crate::rehearse::finding::{Result, Stop};
use crate::rehearse::stage::Stage;
use crate::rehearse::world::DESK;

const SCRIPT: &str = r#"
set -eu
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90 -subj /CN=rehearsal -keyout ca.key -out ca.crt
for machine; do
    name=${machine%%=*}
    openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj "/CN=$name" -keyout "$name.key" -out "$name.csr"
    printf 'subjectAltName=DNS:%s,IP:%s,IP:127.0.0.1,IP:::1\nextendedKeyUsage=serverAuth,clientAuth\n' "$name" "${machine#*=}" >"$name.ext"
    openssl x509 -req -in "$name.csr" -CA ca.crt -CAkey ca.key -CAcreateserial -days 90 -extfile "$name.ext" -out "$name.crt"
done
"#;

/// The client beside the hosts has an address that is reserved for documentation.
const OBSERVER: &str = "observer=192.0.2.254";

/// Makes them all, and puts a machine's files where the spec says that they lie. Where that is by machine, a control plane has its files under the
/// names of the others as well: kubeadm gives all API servers the path of one.
pub fn make(stage: &Stage<'_>) -> Result<()> {
    let with_tls = stage.addresses.iter().filter(|_| stage.cluster().etcd.tls.is_some());
    let machines: Vec<_> = with_tls.map(|(name, address)| format!("{name}={address}")).collect();
    sign(stage, &machines)?;
    let servers = &stage.plan.topology.source.control_plane;
    for (machine, _) in &stage.addresses {
        let named: BTreeSet<&String> = servers.iter().chain([machine]).collect();
        let places: BTreeSet<_> =
            named.into_iter().filter_map(|name| stage.etcd_files(name)).flat_map(|files| places(machine, files)).collect();
        places.iter().try_for_each(|(destination, name)| stage.world.install(machine, "0644", &format!("{DESK}/{name}"), destination))?;
    }
    Ok(())
}

/// Makes the authority and the certificate of the client beside the hosts, and answers the authority with its key.
pub fn make_authority(stage: &Stage<'_>) -> Result<[String; 2]> {
    sign(stage, &[])?;
    Ok([stage.world.observe("cat", &["ca.crt"])?.stdout, stage.world.observe("cat", &["ca.key"])?.stdout])
}

fn sign(stage: &Stage<'_>, machines: &[String]) -> Result<()> {
    let mut arguments = vec!["-c", SCRIPT, "sh", OBSERVER];
    arguments.extend(machines.iter().map(String::as_str));
    let outcome = stage.world.observe("sh", &arguments)?;
    if outcome.succeeded() { Ok(()) } else { Err(Stop::Machine(format!("openssl: {}", outcome.stderr))) }
}

/// Each path with the file beside the hosts that belongs there.
fn places(machine: &str, files: TlsDocument) -> [(String, String); 5] {
    let (certificate, key) = (format!("{machine}.crt"), format!("{machine}.key"));
    [
        (files.ca, "ca.crt".to_owned()),
        (files.certificate, certificate.clone()),
        (files.key, key.clone()),
        (files.client_certificate, certificate),
        (files.client_key, key),
    ]
}
