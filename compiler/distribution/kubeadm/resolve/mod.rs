//! kubeadm's own fields: releases, and a configuration that fits the rest of the spec.
//!
//! Does not know what stands in front of the API servers, nor when a part of the configuration changes.

mod arguments;
mod endpoint;
mod front;
mod join;
mod rules;
mod stacked;
mod workers;

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::model::{Calico, Kubeadm, Monitoring};
use crate::diag::{Code, Diagnostic};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::topology::Roles;
use crate::model::{AbsolutePath, Cluster, EtcdSettings, Label, Machine, MachineName, PodsOnControlPlanes, Port, Release, Token};
use crate::source::Located;
use crate::spec::v1alpha1 as spec;

const KUBEADM: &str = "/spec/cluster/distribution/kubeadm";
const CONFIGURATION: &str = "/spec/cluster/distribution/kubeadm/clusterConfiguration";

/// The first release whose API server answers at `/readyz`, which everything here asks (kubernetes/kubernetes#78458). Its kubeadm writes
/// `kubeadm.k8s.io/v1beta2` and has phases for all that the plan asks of it.
const OLDEST: Release = Release::new(1, 16, 0);
/// The first Calico that keeps its data in etcd's v3 API (projectcalico.org, "Upgrading from v2.x to v3.x").
const OLDEST_CALICO: Release = Release::new(3, 0, 0);
/// The schema of kubeadm's configuration, with the first release that writes it and the first that does not read it any more
/// (kubernetes/kubernetes#114540, #136016 in CHANGELOG-1.37).
const SCHEMAS: &[(&str, Release, Option<Release>)] = &[
    ("kubeadm.k8s.io/v1beta2", OLDEST, Some(Release::new(1, 27, 0))),
    ("kubeadm.k8s.io/v1beta3", Release::new(1, 22, 0), Some(Release::new(1, 37, 0))),
    ("kubeadm.k8s.io/v1beta4", Release::new(1, 31, 0), None),
];

fn resolve(context: &mut Context<'_>, written: &spec::Kubeadm, machines: &Machines) -> Option<Kubeadm> {
    let pointer = format!("{KUBEADM}/version");
    let version = context.parse(&pointer, &written.version.0, Release::parse)?;
    if version < OLDEST || version.major != 1 {
        let label = format!("expected v1.16.0 or later, found {version}");
        let why = "earlier API servers have no `/readyz`, with which load balancers, keepalived and this plan check whether an API \
                   server is running.";
        let diagnostic = Diagnostic::at(Code::M701, &context.place(&pointer), label).why(why);
        context.find(diagnostic.help("upgrade the cluster first, as a separate change"));
    }
    let port = Port::new(u64::from(written.api_server_port)).ok()?;
    let calico = match &written.calico {
        Some(calico) => Some(self::calico(context, calico)?),
        None => None,
    };
    let mut monitoring = Vec::new();
    for (index, each) in written.monitoring.iter().enumerate() {
        monitoring.extend(self::monitoring(context, &format!("{KUBEADM}/monitoring/{index}"), each, port));
    }
    let mut tainted = BTreeSet::new();
    for (index, name) in written.tainted.iter().enumerate() {
        tainted.extend(context.machine(&format!("{KUBEADM}/tainted/{index}"), &name.0, machines).map(|machine| machine.value));
    }
    let configuration = configuration(context, written, version);
    let workers_only = workers::resolve(context, written);
    let (endpoint, change) = endpoint::resolve(context, machines, port)?;
    Some(Kubeadm {
        version: Located::new(version, context.place(&pointer)),
        configuration: arguments::as_text(sorted(&configuration)),
        join: join::resolve(context, written, &configuration),
        api_server_port: port,
        takes_pods: match written.control_plane_takes_pods {
            spec::TakesPods::Never => PodsOnControlPlanes::Never,
            spec::TakesPods::Source => PodsOnControlPlanes::Source,
            spec::TakesPods::Always => PodsOnControlPlanes::Always,
        },
        tainted,
        calico,
        monitoring,
        workers_only,
        is_stacked: stacked::is_written(context),
        front: front::resolve(context, written, endpoint.as_ref(), machines)?,
        endpoint,
        change,
        cri_socket: written
            .cri_socket
            .as_ref()
            .and_then(|path| context.parse(&format!("{KUBEADM}/criSocket"), &path.0, AbsolutePath::parse)),
    })
}

/// The one that is written, or what follows from the other keys.
fn configuration(context: &mut Context<'_>, written: &spec::Kubeadm, version: Release) -> Value {
    let endpoint = written.control_plane_endpoint.as_deref();
    let Some(own) = &written.cluster_configuration else {
        let known = [
            ("apiVersion", json!(schemas(version).last())),
            ("kind", json!("ClusterConfiguration")),
            ("kubernetesVersion", json!(version.to_string())),
        ];
        return known.into_iter().chain(endpoint.map(|text| ("controlPlaneEndpoint", json!(text)))).collect();
    };
    if let Some(endpoint) = endpoint.filter(|endpoint| own.get("controlPlaneEndpoint").and_then(Value::as_str) != Some(endpoint)) {
        let label = format!("expected `{}`, as the key `controlPlaneEndpoint` beside the configuration says", endpoint.escape_debug());
        contradiction(context, "controlPlaneEndpoint", label, "remove the key beside the configuration");
    }
    own.clone().into_iter().collect()
}

/// Those that a release reads, the oldest first.
fn schemas(version: Release) -> Vec<&'static str> {
    SCHEMAS.iter().filter(|(_, first, end)| version >= *first && end.is_none_or(|end| version < end)).map(|(name, _, _)| *name).collect()
}

/// By name, at every depth: the order of keys has no meaning, and must change no byte.
fn sorted(value: &Value) -> Value {
    match value {
        Value::Object(map) => {
            let mut entries: Vec<_> = map.iter().map(|(key, value)| (key.clone(), sorted(value))).collect();
            entries.sort_by(|(one, _), (other, _)| one.cmp(other));
            Value::Object(entries.into_iter().collect())
        }
        Value::Array(items) => items.iter().map(sorted).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.clone(),
    }
}

fn calico(context: &mut Context<'_>, written: &spec::Calico) -> Option<Calico> {
    let at = |field: &str| format!("{KUBEADM}/calico/{field}");
    let version = context.parse(&at("version"), &written.version.0, Release::parse)?;
    if version < OLDEST_CALICO {
        let label = format!("expected v3.0.0 or later, found {version}");
        let diagnostic = Diagnostic::at(Code::M704, &context.place(&at("version")), label)
            .why("Calico 2 stores its data in etcd's v2 API, which a snapshot does not contain and current etcd releases do not serve.");
        context.find(diagnostic.help("upgrade Calico first, as a separate change"));
    }
    Some(Calico {
        version,
        namespace: context.parse(&at("namespace"), &written.namespace.0, Label::parse)?,
        config_map: context.parse(&at("configMap"), &written.config_map.0, Label::parse)?,
        node_daemon_set: context.parse(&at("nodeDaemonSet"), &written.node_daemon_set.0, Label::parse)?,
        controllers_deployment: context.parse(&at("controllersDeployment"), &written.controllers_deployment.0, Label::parse)?,
    })
}

fn monitoring(context: &mut Context<'_>, at: &str, written: &spec::Monitoring, port: Port) -> Option<Monitoring> {
    Some(Monitoring {
        namespace: context.parse(&format!("{at}/namespace"), &written.namespace.0, Label::parse)?,
        name: context.parse(&format!("{at}/name"), &written.name.0, Label::parse)?,
        port_name: context.parse(&format!("{at}/portName"), &written.port_name.0, Label::parse)?,
        port: written.port.map_or(Some(port), |port| Port::new(u64::from(port)).ok())?,
    })
}

/// What kubeadm's settings, the rest of the cluster and both ends must agree on.
fn check(
    context: &mut Context<'_>,
    cluster: &Cluster,
    kubeadm: &Kubeadm,
    machines: &indexmap::IndexMap<MachineName, Machine>,
    source: &Roles,
    target: &Roles,
) {
    check_schema(context, kubeadm);
    check_words(context, kubeadm);
    endpoint::check(context, kubeadm, machines, [source, target]);
    if kubeadm.workers_only {
        return;
    }
    front::check(context, cluster, kubeadm, machines, [source, target]);
    if let Some(external) = kubeadm.configuration.pointer("/etcd/external") {
        check_etcd(context, external, &cluster.etcd, machines, source);
    } else {
        let serves = |name: &MachineName| source.control_plane.iter().any(|role| role.value == *name);
        let joins = |name: &MachineName| !serves(name) || machines.get(name).is_some_and(Machine::is_rebuilt);
        stacked::check(context, kubeadm, target.control_plane.iter().any(|role| joins(&role.value)));
    }
    arguments::check(context, kubeadm, [source, target]);
    // The certificates of the target are issued before any machine joins.
    if kubeadm.change.is_none() {
        // The plan writes the endpoint, and the list of an external etcd.
        let is_kept = |key: &str| key != "controlPlaneEndpoint" && (key != "etcd" || kubeadm.is_stacked);
        for (key, value) in kubeadm.configuration.as_object().into_iter().flatten().filter(|(key, _)| is_kept(key)) {
            crate::model::resolve::addresses::check_setting(context, machines, &format!("{CONFIGURATION}/{key}"), value);
        }
    }
}

/// What commands are given of the configuration must mean nothing to a shell.
fn check_words(context: &mut Context<'_>, kubeadm: &Kubeadm) {
    let is_path = |text: &str| AbsolutePath::parse(text).is_ok();
    let is_plain = |text: &str| Token::parse(text).is_ok();
    let is_repository = |text: &str| text.split(['/', ':']).all(is_plain);
    let mut word = |field: &str, wanted: &str, is_right: &dyn Fn(&str) -> bool| {
        let found = text(kubeadm, &format!("/{field}"));
        if let Some(found) = found.filter(|found| !is_right(found)) {
            let label = format!("expected {wanted}, found `{}`", found.escape_debug());
            contradiction(context, field, label, "write it in the form that kubeadm accepts");
        }
    };
    word("certificatesDir", "an absolute path", &is_path);
    word("certificatesDir", "a directory for certificates, such as /etc/kubernetes/pki", &|text| {
        !is_path(text) || holds_certificates(text)
    });
    word("clusterName", "a plain word", &is_plain);
    word("imageRepository", "a repository such as registry.k8s.io", &is_repository);
}

/// Where no certificate stays for long: the kubelet takes each file for a manifest, `kubeadm reset` empties the directory, or the next boot does.
const NOT_FOR_CERTIFICATES: &[&str] =
    &["/etc/kubernetes/manifests", "/var/lib/kubelet", "/dev", "/proc", "/run", "/sys", "/tmp", "/var/run", "/var/tmp"];

/// A directory right below `/` belongs to the whole system.
fn holds_certificates(path: &str) -> bool {
    let is_inside = |other: &&str| path.strip_prefix(*other).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    path.trim_matches('/').contains('/') && !NOT_FOR_CERTIFICATES.iter().any(is_inside)
}

/// One finding about the cluster's own configuration.
fn contradiction(context: &mut Context<'_>, field: &str, label: String, help: &str) {
    let pointer = if field.is_empty() { CONFIGURATION.to_owned() } else { format!("{CONFIGURATION}/{field}") };
    let diagnostic = Diagnostic::at(Code::M702, &context.place(&pointer), label);
    let why = "the plan passes this configuration to kubeadm with the changes of each step: it must be the cluster's own.";
    context.find(diagnostic.why(why).help(help));
}

fn text<'v>(kubeadm: &'v Kubeadm, pointer: &str) -> Option<&'v str> {
    kubeadm.configuration.pointer(pointer).and_then(Value::as_str)
}

fn check_schema(context: &mut Context<'_>, kubeadm: &Kubeadm) {
    if text(kubeadm, "/kind") != Some("ClusterConfiguration") {
        let found = text(kubeadm, "/kind").unwrap_or("none");
        let label = format!("expected `kind: ClusterConfiguration`, found `{}`", found.escape_debug());
        contradiction(context, "kind", label, "copy the object from the ConfigMap `kubeadm-config` of the namespace `kube-system`");
    }
    let schema = text(kubeadm, "/apiVersion").unwrap_or("none");
    let version = kubeadm.version.value;
    let known = schemas(version);
    // A release that is too old for all of them is found as that.
    if !known.is_empty() && !known.contains(&schema) {
        let label = format!("expected one of {} for {version}, found `{}`", known.join(", "), schema.escape_debug());
        contradiction(context, "apiVersion", label, "copy the object from the cluster unchanged");
    }
    let written = text(kubeadm, "/kubernetesVersion").unwrap_or("none");
    if Release::parse(written) != Ok(version) {
        let label = format!("expected `kubernetesVersion: {version}`, as `version` says, found `{}`", written.escape_debug());
        contradiction(
            context,
            "kubernetesVersion",
            label,
            "copy the object from the cluster unchanged, and set `version` to the \
                                                            release that is running",
        );
    }
}

/// The endpoints are the members of the source, and the files those that the spec gives to clients of etcd.
fn check_etcd(
    context: &mut Context<'_>,
    external: &Value,
    etcd: &EtcdSettings,
    machines: &indexmap::IndexMap<MachineName, Machine>,
    source: &Roles,
) {
    let listed = external.get("endpoints").and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default();
    let mut found: Vec<&str> = listed.iter().filter_map(Value::as_str).collect();
    found.sort_unstable();
    let url = |role: &Located<MachineName>| {
        let address = machines.get(&role.value).map(|machine| machine.address)?;
        Some(format!("{}://{}", etcd.scheme(), std::net::SocketAddr::new(address, etcd.client_port.get())))
    };
    let mut wanted: Vec<String> = source.etcd.iter().filter_map(url).collect();
    wanted.sort_unstable();
    // An earlier plan may have ended before it wrote them there.
    if found != wanted && !context.document.migration.spec.unsettled {
        let label = format!("expected the members of the source, {}, found {}", wanted.join(", "), found.join(", "));
        contradiction(
            context,
            "etcd/external/endpoints",
            label,
            "list the members under `source.etcd`, or correct the cluster's own list first",
        );
    }
    check_files(context, external, etcd, machines);
}

/// kubeadm gives every API server the same paths, on whichever machine. Where the spec has files that are called after their machines, they are
/// those of one, mostly of the first control plane.
fn check_files(context: &mut Context<'_>, external: &Value, etcd: &EtcdSettings, machines: &indexmap::IndexMap<MachineName, Machine>) {
    const FIELDS: [&str; 3] = ["caFile", "certFile", "keyFile"];
    let found = FIELDS.map(|field| external.get(field).and_then(Value::as_str).filter(|found| !found.is_empty()));
    let wanted = |machine: &MachineName| match etcd.tls.files_of(machine.as_str()) {
        Some(files) => [files.ca, files.client_certificate, files.client_key].map(|path| Some(path.to_string())),
        None => [None, None, None],
    };
    let agrees = |machine: &MachineName| wanted(machine).iter().map(Option::as_deref).eq(found);
    let Some(first) = machines.keys().next().filter(|_| !machines.keys().any(agrees)) else { return };
    for ((field, wanted), found) in FIELDS.into_iter().zip(wanted(first)).zip(found) {
        if wanted.as_deref() != found {
            let (wanted, found) = (wanted.as_deref().unwrap_or("none"), found.unwrap_or("none"));
            let label = format!("expected `{field}` to be {wanted}, as in `cluster.etcd.tls`, found {}", found.escape_debug());
            contradiction(context, "etcd/external", label, "set the files that API servers use under `cluster.etcd.tls`");
        }
    }
}
