//! `loadBalancer.replaces`: a cluster with an installer gets a new endpoint.

use super::context::{Context, Machines};
use crate::diag::{Code, Diagnostic};
use crate::model::{Architecture, Endpoint, EndpointChange, Host, MachineName, MachineState};
use crate::spec::added::PROXIES;

/// None without the key, and after a finding.
pub(super) fn change(context: &mut Context<'_>, machines: &Machines, architecture: &Architecture) -> Option<EndpointChange> {
    let (pointer, text) = context.document.added.replaced_endpoint.as_ref()?;
    let place = context.place(pointer);
    refuse_other_target(context);
    let former = if text == PROXIES {
        Some(server_of_workstation(context, machines, architecture)?)
    } else {
        // Without its port, a misspelled `proxies` would be a host name.
        let is_remote = |former: &Endpoint| !["localhost", "127.0.0.1"].contains(&former.host.as_str());
        Endpoint::parse(text, architecture.api_port).filter(is_remote).filter(|former| text.ends_with(&format!(":{}", former.port)))
    };
    let is_new = |former: &Endpoint| architecture.unmanaged_endpoint() != Some((Host::of(&former.host), former.port));
    let Some(former) = former.filter(is_new) else {
        let label = format!("expected `{PROXIES}`, or the host and port of another load balancer, found `{}`", text.escape_debug());
        let help =
            format!("write the `server` of /etc/kubernetes/kubelet.conf on a worker, without `https://`; for localhost, write `{PROXIES}`");
        context.find(Diagnostic::at(Code::M616, &place, label).help(help));
        return None;
    };
    Some(EndpointChange { former: Some(former), names: Vec::new(), dropped: Vec::new(), place })
}

/// All nodes are repointed to the join address of the target.
fn refuse_other_target(context: &mut Context<'_>) {
    let Some(name) = context.document.migration.spec.target.join_address.as_ref().filter(|name| *name != "loadBalancer") else { return };
    let label = format!("expected the new load balancer as the address of the target, found `{}`", name.escape_debug());
    context.find(Diagnostic::at(Code::M616, &context.place("/spec/target/joinAddress"), label).help("remove `joinAddress` here"));
}

/// Without a load balancer, the workstation uses a control plane: that of `source.joinAddress`, or the first that runs.
fn server_of_workstation(context: &Context<'_>, machines: &Machines, architecture: &Architecture) -> Option<Endpoint> {
    let source = &context.document.migration.spec.source;
    let names = source.join_address.iter().map(String::as_str).chain(source.control_plane.iter().map(|name| name.0.as_str()));
    let mut servers = names.filter_map(|name| machines.get(&MachineName::parse(name).ok()?));
    let server = servers.find(|machine| machine.state == MachineState::Running)?;
    Some(Endpoint { host: server.address.to_string(), port: architecture.api_port })
}
