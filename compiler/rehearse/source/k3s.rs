//! The source's k3s: servers and agents installed by the script, with flags in the unit and the rest in the environment.

use indexmap::IndexMap;
use serde_json::{Value, json};

use crate::format::{DatastoreDocument, K3sDocument, RuntimeDocument};
use crate::rehearse::finding::{Result, Stop};
use crate::rehearse::stage::{Stage, TOKEN};
use crate::rehearse::{stand_ins, together};

use super::{certificates, embedded, etcd, join_url, keepalived, ocboot, seed, set_up_workstation, trust};

/// Keys of config.yaml.
type Settings = IndexMap<String, Value>;

fn k3s<'a>(stage: &Stage<'a>) -> Result<&'a K3sDocument> {
    stage.plan.cluster.distribution.k3s().ok_or_else(|| Stop::Machine("the cluster is not a k3s cluster".to_owned()))
}

/// Of the servers.
pub fn data_dir<'a>(stage: &Stage<'a>) -> Result<&'a str> {
    Ok(k3s(stage)?.server_config.get("data-dir").and_then(Value::as_str).unwrap_or("/var/lib/rancher/k3s").trim_end_matches('/'))
}

pub fn build(stage: &Stage<'_>, given: &K3sDocument) -> Result<()> {
    let first = stage.plan.topology.source.control_plane.first().map_or("", String::as_str);
    if given.ocboot.is_none() {
        keepalived::start(stage)?;
    }
    if given.datastore == DatastoreDocument::External {
        certificates::make(stage)?;
        etcd::start(stage)?;
    }
    together::each(stage.world.machines(), |machine| prepare(stage, given, machine))?;
    match (&given.ocboot, given.datastore) {
        (Some(ocboot), _) => ocboot::start_servers(stage, given, ocboot)?,
        (None, DatastoreDocument::External) => start_servers(stage)?,
        (None, DatastoreDocument::Embedded | DatastoreDocument::Sqlite) => {
            embedded::bring(stage, first).and_then(|()| embedded::start_servers(stage, given))?
        }
    }
    set_up_workstation(stage, &stage.shell(first, "cat /etc/rancher/k3s/k3s.yaml")?, &join_url(stage)?)?;
    trust(stage, &stage.shell(first, &format!("cat {}/server/tls/server-ca.crt", data_dir(stage)?))?)?;
    let token = stage.shell(first, &format!("cat {}/server/token", data_dir(stage)?))?;
    start_agents(stage, token.trim().rsplit(':').next().unwrap_or_default())?;
    remove_install_scripts(stage, given)?;
    seed(stage)
}

/// The machines on which a user puts the files that a plan needs: those of `joining` that are no nodes yet, or else one server that runs.
/// ocboot's plans copy nothing, and need them everywhere.
pub fn given_files<'a>(stage: &'a Stage<'_>, joining: &'a [String]) -> Vec<&'a String> {
    let source = &stage.plan.topology.source;
    if k3s(stage).is_ok_and(|k3s| k3s.ocboot.is_some()) {
        return source.control_plane.iter().chain(&source.workers).chain(joining).collect();
    }
    let new: Vec<_> = joining.iter().filter(|name| !source.control_plane.contains(name) && !source.workers.contains(name)).collect();
    if new.is_empty() { source.control_plane.iter().filter(|name| !stage.has_failed(name)).take(1).collect() } else { new }
}

/// `curl … | sh` leaves no install script on a machine.
fn remove_install_scripts(stage: &Stage<'_>, k3s: &K3sDocument) -> Result<()> {
    let topology = &stage.plan.topology;
    let nodes = [topology.target.control_plane.as_slice(), &topology.target.workers].concat();
    let keeping = given_files(stage, &nodes);
    let mut others = stage.nodes(&topology.source).filter(|name| !keeping.iter().any(|kept| kept == name));
    others.try_for_each(|machine| stage.shell(machine, &format!("rm -f {}", k3s.install_script)).map(|_| ()))
}

/// The release is on every machine, and installed on those that run it already.
fn prepare(stage: &Stage<'_>, k3s: &K3sDocument, machine: &str) -> Result<()> {
    bring_media_to(stage, k3s, machine)?;
    if stage.nodes(&stage.plan.topology.source).any(|node| node == machine) {
        stage.world.write(machine, "/usr/local/bin/k3s", "0755", &program(k3s))?;
    } else if k3s.ocboot.is_none() {
        stage.shell(machine, "hostname fresh-from-the-vendor")?;
    }
    if stage.has_remains(machine) { leave_remains(stage, machine) } else { Ok(()) }
}

/// The stand-in for this release, which knows the keys of the spec.
pub fn program(k3s: &K3sDocument) -> String {
    let keys = |role: &Settings| k3s.machine_config.values().chain([role]).flat_map(IndexMap::keys).cloned().collect::<Vec<_>>().join(" ");
    let text = stand_ins::text("media/k3s").replace("@VERSION@", &k3s.version);
    text.replace("@SERVER_KEYS@", &keys(&k3s.server_config)).replace("@AGENT_KEYS@", &keys(&k3s.agent_config))
}

/// The release, its install script and its images.
pub fn bring_media_to(stage: &Stage<'_>, k3s: &K3sDocument, machine: &str) -> Result<()> {
    if k3s.ocboot.is_some() {
        ocboot::make_fit(stage, machine)?;
    }
    stage.world.write(machine, &k3s.binary, "0755", &program(k3s))?;
    stage.world.write(machine, &k3s.install_script, "0755", stand_ins::text("media/install-k3s.sh"))?;
    k3s.images.iter().try_for_each(|image| stage.world.write(machine, image, "0644", "an image archive of the rehearsal\n"))
}

/// An older k3s that was never taken away, an etcd that still runs, and a container of somebody else.
fn leave_remains(stage: &Stage<'_>, machine: &str) -> Result<()> {
    let containers = json!({"containers": {"aaa111": "k8s_POD_coredns", "bbb222": "somebodys_database"}, "images": []});
    let script = format!(
        "cp {binary} /usr/local/bin/k3s\n\
         INSTALL_K3S_SKIP_DOWNLOAD=true INSTALL_K3S_SKIP_START=true INSTALL_K3S_EXEC='server --cluster-cidr 10.1.0.0/16' \
         K3S_DATASTORE_ENDPOINT=http://192.0.2.1:2379 sh {script} >/dev/null 2>&1\n\
         mkdir -p /var/lib/rancher/k3s/server/db/etcd /etc/rancher/k3s/config.yaml.d\n\
         echo 'old-key: 1' >/etc/rancher/k3s/config.yaml.d/old.yaml\n\
         mkdir -p {data}/member\necho old >{data}/member/wal\n\
         echo wrong-token >/etc/rancher/k3s/join-token\n\
         cat >/var/lib/docker-of-the-rehearsal.json <<'END'\n{containers}\nEND\n",
        binary = k3s(stage)?.binary,
        script = k3s(stage)?.install_script,
        data = stage.cluster().etcd.data_dir,
    );
    stage.shell(machine, &script).map(|_| ())
}

fn start_servers(stage: &Stage<'_>) -> Result<()> {
    let servers = &stage.plan.topology.source.control_plane;
    together::each(servers, |machine| start_server(stage, machine).and_then(|()| wait_for_server(stage, machine))).map(|_| ())
}

pub fn wait_for_server(stage: &Stage<'_>, machine: &str) -> Result<()> {
    stage.wait_until(&format!("the API of {machine} serves"), || {
        Ok(stage.world.run(machine, "systemctl start k3s", std::time::Duration::from_secs(30))?.succeeded())
    })
}

/// The flags of every server, wherever its data lie.
pub fn server_flags(stage: &Stage<'_>, k3s: &K3sDocument, machine: &str) -> Result<String> {
    let mut command = format!(" --https-listen-port {}", k3s.https_listen_port);
    if let Some(address) = stage.virtual_ip() {
        command.push_str(&format!(" --tls-san {address}"));
    }
    if let Some((host, _)) = super::balancer::place(stage) {
        command.push_str(&format!(" --tls-san {host}"));
    }
    Ok(command + &configure(stage, k3s, &k3s.server_config, machine)?)
}

/// As the old documents have it: flags in the unit, the datastore and the token in the environment.
fn start_server(stage: &Stage<'_>, machine: &str) -> Result<()> {
    let k3s = k3s(stage)?;
    let endpoints = stage.client_urls(&stage.plan.topology.source.etcd)?.join(",");
    let command = format!("server{}", server_flags(stage, k3s, machine)?);
    let mut exports = format!("export K3S_TOKEN={TOKEN} K3S_DATASTORE_ENDPOINT={endpoints}");
    if let Some(files) = stage.etcd_files(machine) {
        exports.push_str(&format!(
            " K3S_DATASTORE_CAFILE={} K3S_DATASTORE_CERTFILE={} K3S_DATASTORE_KEYFILE={}",
            files.ca, files.client_certificate, files.client_key
        ));
    }
    install(stage, machine, &exports, &command, "k3s")
}

fn start_agents(stage: &Stage<'_>, token: &str) -> Result<()> {
    let (k3s, exports) = (k3s(stage)?, format!("export K3S_TOKEN={token} K3S_URL={}", join_url(stage)?));
    let started = together::each(&stage.plan.topology.source.workers, |machine| {
        install(stage, machine, &exports, &format!("agent{}", configure(stage, k3s, &k3s.agent_config, machine)?), "k3s-agent")
    });
    started.map(|_| ())
}

/// Answers the settings of a node as flags, and writes those that are no plain words to its config.yaml. Those of the machine stand in place of those of
/// its role.
fn configure(stage: &Stage<'_>, k3s: &K3sDocument, role: &Settings, machine: &str) -> Result<String> {
    let mut settings = Settings::from([("node-name".to_owned(), json!(machine)), ("node-ip".to_owned(), json!(stage.address(machine)?))]);
    settings.extend((k3s.runtime == RuntimeDocument::Docker).then(|| ("docker".to_owned(), json!(true))));
    settings.extend(role.clone().into_iter().chain(k3s.machine_config.get(machine).cloned().unwrap_or_default()));
    let (mut flags, mut file) = (String::new(), String::new());
    for (key, value) in &settings {
        let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
        let words: Vec<String> = items.iter().map(|item| item.as_str().map_or_else(|| item.to_string(), str::to_owned)).collect();
        if *value == json!(true) {
            flags.push_str(&format!(" --{key}"));
        } else if words.concat().chars().all(|letter| letter.is_ascii_alphanumeric() || "-_./:=".contains(letter)) {
            flags.push_str(&format!(" --{key}={}", words.join(",")));
        } else if value.is_array() {
            file.push_str(&format!("{key}:\n{}", items.iter().map(|item| format!("  - {item}\n")).collect::<String>()));
        } else {
            file.push_str(&format!("{key}: {value}\n"));
        }
    }
    if !file.is_empty() {
        stage.world.write(machine, "/etc/rancher/k3s/config.yaml", "0600", &file)?;
    }
    Ok(flags)
}

pub fn install(stage: &Stage<'_>, machine: &str, exports: &str, command: &str, unit: &str) -> Result<()> {
    let script = format!(
        "{exports}\nexport INSTALL_K3S_SKIP_DOWNLOAD=true INSTALL_K3S_SKIP_START=true INSTALL_K3S_EXEC='{command}'\n\
         sh {} >/dev/null\nsystemctl start --no-block {unit}",
        k3s(stage)?.install_script
    );
    stage.shell(machine, &script).map(|_| ())
}
