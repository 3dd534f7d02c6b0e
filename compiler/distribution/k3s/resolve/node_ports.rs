//! The range of NodePorts, held against the ports that the cluster uses itself.
//!
//! Does not know other configuration keys of k3s.

use crate::diag::{Code, Diagnostic};
use crate::model::resolve::context::Context;

/// A NodePort takes traffic away from whatever listens on the same port of the host.
pub(super) fn check(context: &mut Context<'_>, key: &str, value: &serde_json::Value, pointer: &str) {
    let argument = |text: &str| text.strip_prefix("service-node-port-range=").and_then(range);
    let found = match (key, value) {
        ("service-node-port-range", serde_json::Value::String(text)) => range(text),
        ("kube-apiserver-arg", serde_json::Value::String(text)) => argument(text),
        ("kube-apiserver-arg", serde_json::Value::Array(items)) => items.iter().filter_map(serde_json::Value::as_str).find_map(argument),
        (_, _) => None,
    };
    let Some((low, high)) = found else { return };
    let covered: Vec<String> =
        cluster_ports(context.document).into_iter().filter(|port| (low..=high).contains(port)).map(|port| port.to_string()).collect();
    if covered.is_empty() {
        return;
    }
    let label = format!("expected a range without the cluster's own ports, found {low}-{high}, which contains {}", covered.join(", "));
    let diagnostic = Diagnostic::at(Code::M209, &context.place(pointer), label)
        .why(
            "kube-proxy sends all traffic for a NodePort to its Service, even if a program on the host listens on that port: a Service \
              that gets such a port makes the API or etcd unreachable.",
        )
        .help_copy("keep Kubernetes' default", "service-node-port-range: 30000-32767");
    context.find(diagnostic);
}

fn range(text: &str) -> Option<(u16, u16)> {
    let (low, high) = text.split_once('-')?;
    Some((low.trim().parse().ok()?, high.trim().parse().ok()?))
}

fn cluster_ports(document: &crate::spec::Document) -> Vec<u16> {
    let cluster = &document.migration.spec.cluster;
    let etcd = cluster.etcd.clone().unwrap_or_default();
    let api = cluster.distribution.k3s.as_ref().map(|k3s| k3s.https_listen_port);
    let mut ports: Vec<u16> = vec![22, etcd.client_port, etcd.peer_port, 6443, 6444, 10250, 10256, 10257, 10258, 10259];
    ports.extend(api);
    ports.sort_unstable();
    ports.dedup();
    ports
}
