//! With which flags the parts of a control plane run: those that the cluster's configuration names, and those that kubeadm gives by itself.
//!
//! A flag that is in neither was written into a manifest by hand. Does not know what any flag means.

use serde_json::Value;

use super::files;
use crate::distribution::kubeadm::model::Kubeadm;

/// The parts, as the configuration names them.
pub const PARTS: [&str; 3] = ["apiServer", "controllerManager", "scheduler"];

/// The file for `control_plane_compare_flags`. A line `spec apiServer.extraArgs: name=value` is a flag that a component must run with, and a line
/// that begins with `kubeadm` one that kubeadm may have added. The log level, `-v`, is in neither.
pub fn expected(kubeadm: &Kubeadm) -> Vec<String> {
    let mut lines = Vec::new();
    for part in PARTS {
        let arguments: Vec<_> = arguments(kubeadm, part).into_iter().filter(|(name, _)| name.len() > 1).collect();
        lines.extend(arguments.iter().map(|(name, value)| format!("spec {part}.extraArgs: {name}={}", value.replace(['\n', '\r'], " "))));
        // What the configuration names wins over what kubeadm would give.
        let is_named = |own: &str| arguments.iter().any(|(name, _)| name == own);
        let own = of_kubeadm(kubeadm, part).into_iter().filter(|(name, _)| !is_named(name));
        lines.extend(own.map(|(name, value)| format!("kubeadm {part}.extraArgs: {name}={}", value.replace(['\n', '\r'], " "))));
    }
    lines
}

/// `extraArgs`: a map, and from v1beta4 on a list of names and values.
pub fn arguments(kubeadm: &Kubeadm, part: &str) -> Vec<(String, String)> {
    match kubeadm.configuration.pointer(&format!("/{part}/extraArgs")) {
        Some(Value::Object(map)) => map.iter().map(|(name, value)| (name.clone(), text(Some(value)))).collect(),
        Some(Value::Array(list)) => {
            let entry = |entry: &Value| Some((entry.get("name")?.as_str()?.to_owned(), text(entry.get("value"))));
            list.iter().filter_map(entry).collect()
        }
        Some(Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_)) | None => Vec::new(),
    }
}

fn text(value: Option<&Value>) -> String {
    value.and_then(Value::as_str).unwrap_or_default().to_owned()
}

/// What kubeadm gives by itself, of all releases from v1.15 to v1.38: an upgrade writes the manifests anew, a patch release may add or drop one,
/// and people take some away. From `cmd/kubeadm/app/phases/controlplane/manifests.go` of v1.15.0, v1.15.12, v1.16.10, v1.17.6, v1.18.3, v1.20.5,
/// v1.21.5, v1.22.3, v1.28, v1.31 and v1.38. What differs from machine to machine is in none of the lists.
fn of_kubeadm(kubeadm: &Kubeadm, part: &str) -> Vec<Flag> {
    let given = match part {
        "apiServer" => of_api_servers(kubeadm),
        "controllerManager" => of_controller_managers(kubeadm),
        _ => of_schedulers(),
    };
    let gates =
        kubeadm.configuration.pointer("/featureGates/IPv6DualStack").map(|is_on| ("feature-gates", format!("IPv6DualStack={is_on}")));
    given.into_iter().chain(gates).collect()
}

type Flag = (&'static str, String);

fn fixed(flags: &[(&'static str, &str)]) -> Vec<Flag> {
    flags.iter().map(|(name, value)| (*name, (*value).to_owned())).collect()
}

fn certificates(kubeadm: &Kubeadm, flags: &[(&'static str, &str)]) -> Vec<Flag> {
    flags.iter().map(|(name, file)| (*name, format!("{}/{file}", files::directory(kubeadm)))).collect()
}

fn of_api_servers(kubeadm: &Kubeadm) -> Vec<Flag> {
    let mut flags = fixed(&[
        ("allow-privileged", "true"),
        ("authorization-mode", "Node,RBAC"),
        ("enable-admission-plugins", "NodeRestriction"),
        ("enable-bootstrap-token-auth", "true"),
        // Up to v1.21.
        ("insecure-port", "0"),
        ("kubelet-preferred-address-types", "InternalIP,ExternalIP,Hostname"),
        ("requestheader-allowed-names", "front-proxy-client"),
        ("requestheader-extra-headers-prefix", "X-Remote-Extra-"),
        ("requestheader-group-headers", "X-Remote-Group"),
        ("requestheader-username-headers", "X-Remote-User"),
    ]);
    flags.extend(certificates(
        kubeadm,
        &[
            ("client-ca-file", "ca.crt"),
            ("kubelet-client-certificate", "apiserver-kubelet-client.crt"),
            ("kubelet-client-key", "apiserver-kubelet-client.key"),
            ("proxy-client-cert-file", "front-proxy-client.crt"),
            ("proxy-client-key-file", "front-proxy-client.key"),
            ("requestheader-client-ca-file", "front-proxy-ca.crt"),
            ("service-account-key-file", "sa.pub"),
            // From v1.20 on, with the issuer.
            ("service-account-signing-key-file", "sa.key"),
            ("tls-cert-file", "apiserver.crt"),
            ("tls-private-key-file", "apiserver.key"),
        ],
    ));
    let domain = networking(kubeadm, "dnsDomain").unwrap_or("cluster.local");
    flags.push(("service-account-issuer", format!("https://kubernetes.default.svc.{domain}")));
    flags.push(("service-cluster-ip-range", services(kubeadm).to_owned()));
    flags
}

fn of_controller_managers(kubeadm: &Kubeadm) -> Vec<Flag> {
    let mut flags = beside_an_api_server("/etc/kubernetes/controller-manager.conf");
    flags.extend(fixed(&[("controllers", "*,bootstrapsigner,tokencleaner"), ("use-service-account-credentials", "true")]));
    let authority = [("cluster-signing-cert-file", "ca.crt"), ("cluster-signing-key-file", "ca.key")];
    flags.extend(certificates(kubeadm, &authority));
    // Where the authority's key was not on the machine when the manifest was written.
    flags.extend(authority.map(|(name, _)| (name, String::new())));
    flags.extend(certificates(
        kubeadm,
        &[
            ("client-ca-file", "ca.crt"),
            ("requestheader-client-ca-file", "front-proxy-ca.crt"),
            ("root-ca-file", "ca.crt"),
            ("service-account-private-key-file", "sa.key"),
        ],
    ));
    let name = kubeadm.configuration.get("clusterName").and_then(Value::as_str).unwrap_or("kubernetes");
    flags.push(("cluster-name", name.to_owned()));
    if let Some(pods) = networking(kubeadm, "podSubnet") {
        flags.extend([("allocate-node-cidrs", "true".to_owned()), ("cluster-cidr", pods.to_owned())]);
        flags.push(("service-cluster-ip-range", services(kubeadm).to_owned()));
        flags.extend(pods.split(',').flat_map(masks));
    }
    flags
}

fn of_schedulers() -> Vec<Flag> {
    beside_an_api_server("/etc/kubernetes/scheduler.conf")
}

/// `port` from v1.19 to v1.22, and in late patches of older releases (kubernetes/kubernetes#92720).
fn beside_an_api_server(kubeconfig: &str) -> Vec<Flag> {
    fixed(&[
        ("authentication-kubeconfig", kubeconfig),
        ("authorization-kubeconfig", kubeconfig),
        ("bind-address", "127.0.0.1"),
        ("kubeconfig", kubeconfig),
        ("leader-elect", "true"),
        ("port", "0"),
    ])
}

fn networking<'k>(kubeadm: &'k Kubeadm, field: &str) -> Option<&'k str> {
    kubeadm.configuration.pointer(&format!("/networking/{field}")).and_then(Value::as_str).filter(|text| !text.is_empty())
}

fn services(kubeadm: &Kubeadm) -> &str {
    networking(kubeadm, "serviceSubnet").unwrap_or("10.96.0.0/12")
}

/// The size of each node's part of the pods' addresses, which kubeadm gave up to v1.19: `calcNodeCidrSize`.
fn masks(subnet: &str) -> Vec<Flag> {
    let prefix = subnet.rsplit_once('/').and_then(|(_, prefix)| prefix.parse::<u32>().ok()).unwrap_or_default();
    let (size, kind) = match (subnet.contains(':'), prefix) {
        (false, _) => (24, "node-cidr-mask-size-ipv4"),
        (true, 112) => (120, "node-cidr-mask-size-ipv6"),
        (true, ..112) => (128 - ((127 - prefix) / 8 - 1) * 8, "node-cidr-mask-size-ipv6"),
        (true, _) => (prefix, "node-cidr-mask-size-ipv6"),
    };
    [kind, "node-cidr-mask-size"].map(|name| (name, size.to_string())).to_vec()
}
