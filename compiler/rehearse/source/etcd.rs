//! The source's etcd: every member from a unit as people write them by hand, or from a static pod, bootstrapped together.

use crate::format::TlsDocument;
use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;
use crate::rehearse::together;

/// Nobody waits for them here: API servers do. A static pod comes with its kubelet.
pub fn start(stage: &Stage<'_>) -> Result<()> {
    let etcd = &stage.cluster().etcd;
    let (user, data) = (&etcd.user, &etcd.data_dir);
    let started = together::each(&stage.plan.topology.source.etcd, |machine| {
        bring_programs(stage, machine)?;
        let mut script = format!(
            "getent passwd {user} >/dev/null || useradd --system --shell /usr/sbin/nologin {user}\ninstall -d -o {user} -m 0700 {data}\n"
        );
        if etcd.static_pod.is_none() {
            stage.world.write(machine, "/etc/systemd/system/etcd.service", "0644", &unit(stage, machine)?)?;
            script.push_str("systemctl enable --now --no-block etcd");
        }
        stage.shell(machine, &script)
    });
    started.map(|_| ())
}

/// This machine's own etcd and etcdctl, where the spec says that the cluster's lie. The etcd of a pod is in its image.
pub fn bring_programs(stage: &Stage<'_>, machine: &str) -> Result<()> {
    let etcd = &stage.cluster().etcd;
    let programs = if etcd.static_pod.is_some() { "etcdctl" } else { "etcd etcdctl" };
    stage.shell(machine, &format!("cd /stand-ins/programs\ninstall -D -t {} {programs}", etcd.binary_directory)).map(|_| ())
}

/// What a member is told, each as `--name=value`.
pub fn flags(stage: &Stage<'_>, machine: &str) -> Result<Vec<String>> {
    let (etcd, scheme) = (&stage.cluster().etcd, stage.etcd_scheme());
    let name = |machine: &str| etcd.member_names.get(machine).map_or(machine, String::as_str).to_owned();
    let members = stage.plan.topology.source.etcd.iter().map(|each| Ok(format!("{}={}", name(each), stage.peer_url(each)?)));
    let any = if stage.address(machine)?.is_ipv6() { "[::]" } else { "0.0.0.0" };
    let mut flags = vec![
        format!("--name={}", name(machine)),
        format!("--data-dir={}", etcd.data_dir),
        format!("--initial-advertise-peer-urls={}", stage.peer_url(machine)?),
        format!("--listen-peer-urls={scheme}://{any}:{}", etcd.peer_port),
        format!("--listen-client-urls={scheme}://{any}:{}", etcd.client_port),
        format!("--advertise-client-urls={}", stage.client_url(machine)?),
        format!("--initial-cluster-token={}", etcd.cluster_token),
        format!("--initial-cluster={}", members.collect::<Result<Vec<_>>>()?.join(",")),
        "--initial-cluster-state=new".to_owned(),
    ];
    if let Some(TlsDocument { ca, certificate, key, .. }) = stage.etcd_files(machine) {
        let files = [("trusted-ca-file", ca.as_str()), ("cert-file", &certificate), ("key-file", &key), ("client-cert-auth", "true")];
        flags.extend(["", "peer-"].iter().flat_map(|side| files.map(|(name, value)| format!("--{side}{name}={value}"))));
    }
    flags.extend(etcd.flags.iter().map(|(name, value)| format!("--{name}={value}")));
    Ok(flags)
}

fn unit(stage: &Stage<'_>, machine: &str) -> Result<String> {
    let etcd = &stage.cluster().etcd;
    // People write both forms.
    let spelled = |flag: String| if flag.starts_with("--initial-") { flag.replacen('=', " ", 1) } else { flag };
    Ok(format!(
        "[Unit]\nDescription=Etcd Server\nAfter=network-online.target\nWants=network-online.target\n\n\
         [Service]\nType=notify\nUser={}\nExecStart={}/etcd \\\n    {}\n\
         Restart=on-failure\nRestartSec=5\nLimitNOFILE=65536\n\n[Install]\nWantedBy=multi-user.target\n",
        etcd.user,
        etcd.binary_directory,
        flags(stage, machine)?.into_iter().map(spelled).collect::<Vec<_>>().join(" \\\n    "),
    ))
}
