//! Options that the cluster's own configuration gives to the parts of a control plane: none of them may undo what the plan decides.
//!
//! kubeadm lets `extraArgs` win over what it would write itself. Does not know what any other option means.

use std::collections::BTreeSet;
use std::net::IpAddr;

use serde_json::Value;

use super::{CONFIGURATION, contradiction};
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubeadm::model::{Front, Kubeadm};
use crate::model::MachineName;
use crate::model::resolve::context::Context;
use crate::model::resolve::topology::Roles;

/// What each API server is given for its own machine and its own moment.
const OF_THE_PLAN: &[&str] = &["advertise-address", "etcd-cafile", "etcd-certfile", "etcd-keyfile", "etcd-servers", "secure-port"];
/// The schema from which on `extraArgs` is a list of names and values (kubernetes.io, "kubeadm Configuration (v1beta4)").
const SCHEMA_OF_LISTS: &str = "kubeadm.k8s.io/v1beta4";

/// The parts whose options the configuration may name.
const PARTS: [&str; 3] = ["apiServer", "controllerManager", "scheduler"];

/// The configuration with each value of an option as text: kubeadm reads no number and no truth value there, and people write `30` for `"30"`.
pub(super) fn as_text(mut configuration: Value) -> Value {
    let quote = |value: &mut Value| {
        if value.is_number() || value.is_boolean() {
            *value = Value::String(value.to_string());
        }
    };
    for part in PARTS.into_iter().chain(["etcd/local"]) {
        match configuration.pointer_mut(&format!("/{part}/extraArgs")) {
            Some(Value::Object(map)) => map.values_mut().for_each(quote),
            Some(Value::Array(list)) => list.iter_mut().filter_map(|entry| entry.get_mut("value")).for_each(quote),
            Some(Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_)) | None => {}
        }
    }
    configuration
}

pub(super) fn check(context: &mut Context<'_>, kubeadm: &Kubeadm, ends: [&Roles; 2]) {
    check_own_addresses(context, kubeadm, ends);
    let schema = kubeadm.configuration.get("apiVersion").and_then(Value::as_str).unwrap_or_default();
    for part in PARTS {
        let Some(arguments) = kubeadm.configuration.pointer(&format!("/{part}/extraArgs")) else { continue };
        let (is_right, wanted) = if schema == SCHEMA_OF_LISTS {
            (arguments.is_array(), "a list of `name` and `value`")
        } else {
            (arguments.is_object(), "a mapping of names to values")
        };
        if !is_right {
            let label = format!("expected {wanted}, as in {}, found another form", schema.escape_debug());
            contradiction(context, &format!("{part}/extraArgs"), label, "copy the object from the cluster unchanged");
        }
    }
    for (name, value) in kubeadm.configuration.pointer("/apiServer/extraArgs").map(named).unwrap_or_default() {
        check_of_server(context, name, value);
    }
}

/// Where each part listens. Other addresses may well lead to one machine.
const LISTENS: &[&str] = &["address", "bind-address", "insecure-bind-address"];

/// An address at which a part listens is on one machine, and kubeadm gives the same options to each control plane.
fn check_own_addresses(context: &mut Context<'_>, kubeadm: &Kubeadm, ends: [&Roles; 2]) {
    let servers: BTreeSet<&MachineName> = ends.into_iter().flat_map(|end| &end.control_plane).map(|role| &role.value).collect();
    if servers.len() < 2 {
        return;
    }
    for part in PARTS {
        for (name, value) in kubeadm.configuration.pointer(&format!("/{part}/extraArgs")).map(named).unwrap_or_default() {
            let is_own = |address: IpAddr| !address.is_unspecified() && !address.is_loopback();
            if !LISTENS.contains(&name) || !value.parse().is_ok_and(is_own) {
                continue;
            }
            let anywhere = if value.contains(':') { "::" } else { "0.0.0.0" };
            let place = context.place(&format!("{CONFIGURATION}/{part}/extraArgs"));
            let label = format!(
                "expected a component that listens on all addresses of its machine, found `{name}: {value}` for {} control planes",
                servers.len()
            );
            let diagnostic = Diagnostic::at(Code::M712, &place, label).why(
                "kubeadm gives the same options to every control plane, and a component does not start on a machine that does not have \
                 the address.",
            );
            if part == "apiServer" && shares_its_port(context, kubeadm) {
                let help = "a load balancer has the same port, so keep one address for each API server: remove the flag from the cluster's own \
                            configuration, set it with a patch of kube-apiserver on each control plane, and write their directory as `patches`";
                context.find(diagnostic.help(help));
                continue;
            }
            let help = "change it in the cluster's own configuration and in the manifest of each control plane first; then copy the \
                        configuration here";
            context.find(diagnostic.help_copy(help, format!("{name}: \"{anywhere}\"")));
        }
    }
}

/// Whether the endpoint has the port of the API servers, and may be on their machines.
fn shares_its_port(context: &Context<'_>, kubeadm: &Kubeadm) -> bool {
    let has_same_port = kubeadm.endpoint.as_ref().is_some_and(|endpoint| endpoint.port == kubeadm.api_server_port);
    has_same_port && (kubeadm.front == Front::Unmanaged || context.document.has("/spec/cluster/loadBalancer"))
}

fn check_of_server(context: &mut Context<'_>, name: &str, value: &str) {
    let at = "apiServer/extraArgs";
    if OF_THE_PLAN.contains(&name) {
        let label = format!("expected no `{name}`, which differs between machines and steps, found one");
        contradiction(context, at, label, "remove it from the cluster's own configuration first: kubeadm sets it for each API server");
    }
    check_health(context, name, value);
    if name.is_empty() || name.contains(|each: char| !matches!(each, 'a'..='z' | '0'..='9' | '-')) {
        let label = format!("expected an option without its dashes: a-z, 0-9 and `-`, found `{}`", name.escape_debug());
        contradiction(context, at, label, "write it in the form that kubeadm accepts");
    }
    if name == "endpoint-reconciler-type" && value != "lease" {
        let label = format!("expected `endpoint-reconciler-type: lease`, found `{}`", value.escape_debug());
        let help = "remove it from the cluster's own configuration first: with a fixed number of API servers, addresses of running ones \
                    are dropped from the endpoints while there are more";
        contradiction(context, at, label, help);
    }
}

/// The plan, the load balancers and keepalived ask each API server for its health at its own address, and without a login.
fn check_health(context: &mut Context<'_>, name: &str, value: &str) {
    let label = match name {
        "anonymous-auth" if value == "false" => "expected no `anonymous-auth: \"false\"`, found it",
        "bind-address" if value.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback()) => {
            "expected an API server that listens on its machine's address, found a loopback `bind-address`"
        }
        _ => return,
    };
    let help = "remove it from the cluster's own configuration first: load balancers, keepalived and this plan request /readyz from \
                each API server at its own address, without credentials";
    contradiction(context, "apiServer/extraArgs", label.to_owned(), help);
}

/// Names and values, in either form.
pub(super) fn named(arguments: &Value) -> Vec<(&str, &str)> {
    match arguments {
        Value::Object(map) => map.iter().map(|(name, value)| (name.as_str(), value.as_str().unwrap_or_default())).collect(),
        Value::Array(list) => {
            list.iter().filter_map(|entry| Some((text(entry, "name")?, text(entry, "value").unwrap_or_default()))).collect()
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Vec::new(),
    }
}

fn text<'v>(entry: &'v Value, field: &str) -> Option<&'v str> {
    entry.get(field).and_then(Value::as_str)
}
