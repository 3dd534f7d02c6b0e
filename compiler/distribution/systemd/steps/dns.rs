//! kube2sky and SkyDNS as ReplicationControllers that are rolled to new addresses.
//!
//! Serialized, never templated. A rolled controller needs a name and a label `version` of its own. Does not know the words of the step.

use serde_json::{Value, json};

use crate::distribution::systemd::model::{Dns, Systemd};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::{Moment, bracketed};
use crate::lower::sheet::Sheet;
use crate::model::{Label, MachineName};

pub fn roll(moment: &Moment<'_>, systemd: &Systemd, server: &MachineName, datastore: &[MachineName]) -> Sheet {
    let mut context = moment.context();
    let endpoints: Vec<String> = datastore.iter().map(|name| moment.client_url(name)).collect();
    let url = moment.api_url(server);
    context.insert("datastore".into(), json!(endpoints.join(",")));
    context.insert("server_url".into(), json!(url));
    context.insert("dns".into(), value(systemd, datastore));
    let Some(dns) = &systemd.dns else { return Sheet::new("systemd/roll-dns", context) };
    // All of them are members already, and stay.
    let first = endpoints.first().cloned().unwrap_or_default();
    Sheet::new("systemd/roll-dns", context).with(artifact("kube2sky.yaml", dns, &dns.kube2sky, kube2sky(dns, &first, &url))).with(artifact(
        "skydns.yaml",
        dns,
        &dns.skydns,
        skydns(dns, &endpoints.join(",")),
    ))
}

/// The names that commands use, and the flag in which each controller lists its etcd members.
pub fn value(systemd: &Systemd, datastore: &[MachineName]) -> Value {
    let Some(dns) = &systemd.dns else { return Value::Null };
    let first = datastore.get(..1).unwrap_or_default();
    let part = |controller: &Label, image: &str, file: &str, replicas: u16, flag: &str, members: &[MachineName]| {
        json!({
            "app": file, "old": controller, "new": dns.rolled(controller), "image": image, "file": format!("{file}.yaml"),
            "replicas": replicas, "flag": flag, "members": members,
        })
    };
    json!({
        "namespace": dns.namespace, "service": dns.service, "version": dns.version, "next": dns.next_version,
        "parts": [
            part(&dns.kube2sky, dns.kube2sky_image.as_str(), "kube2sky", 1, KUBE2SKY_FLAG, first),
            part(&dns.skydns, dns.skydns_image.as_str(), "skydns", dns.replicas, SKYDNS_FLAG, datastore),
        ],
    })
}

/// It takes one member only.
const KUBE2SKY_FLAG: &str = "--etcd-server";
const SKYDNS_FLAG: &str = "--machines";

fn kube2sky(dns: &Dns, etcd: &str, server: &str) -> Value {
    let arguments = vec![format!("{KUBE2SKY_FLAG}={etcd}"), format!("--domain={}", dns.domain), format!("--kube_master_url={server}")];
    controller(
        dns,
        &dns.kube2sky,
        "kube2sky",
        1,
        json!({ "name": "kube2sky", "image": dns.kube2sky_image.as_str(), "command": ["/kube2sky"], "args": arguments }),
    )
}

fn skydns(dns: &Dns, etcd: &str) -> Value {
    let mut arguments = vec![format!("{SKYDNS_FLAG}={etcd}"), format!("--domain={}", dns.domain), "--addr=0.0.0.0:53".to_owned()];
    let nameservers: Vec<String> = dns.nameservers.iter().map(|address| format!("{}:53", bracketed(*address))).collect();
    if !nameservers.is_empty() {
        arguments.push(format!("--nameservers={}", nameservers.join(",")));
    }
    let port = |name: &str, protocol: &str| json!({ "containerPort": 53, "name": name, "protocol": protocol });
    controller(
        dns,
        &dns.skydns,
        "skydns",
        dns.replicas,
        json!({
            "name": "skydns", "image": dns.skydns_image.as_str(), "command": ["/skydns"], "args": arguments,
            "ports": [port("dns-udp", "UDP"), port("dns-tcp", "TCP")],
        }),
    )
}

fn controller(dns: &Dns, name: &Label, app: &str, replicas: u16, container: Value) -> Value {
    let labels = json!({ "app": app, "version": dns.next_version });
    json!({
        "apiVersion": "v1", "kind": "ReplicationController",
        "metadata": { "name": dns.rolled(name), "namespace": dns.namespace, "labels": labels },
        "spec": {
            "replicas": replicas, "selector": labels,
            "template": { "metadata": { "labels": labels }, "spec": { "containers": [container] } },
        },
    })
}

fn artifact(name: &'static str, dns: &Dns, controller: &Label, object: Value) -> Artifact {
    Artifact {
        name,
        kind: ArtifactKind::KubernetesObject,
        destination: Destination::InCluster { object: format!("replicationcontrollers/{}", dns.rolled(controller)) },
        body: Body::Yaml(object),
    }
}
