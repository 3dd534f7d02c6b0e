//! k3s's own fields: a release, the files of its installation, and whom nodes ask.
//!
//! Does not know roles. Releases with faults are in `version`, the keys of its configuration in `config`.

mod addresses;
mod config;
mod embedded;
pub mod keys;
mod node_ports;
mod ocboot;
mod ocboot_checks;
mod paths;
mod rules;
mod sqlite;
mod version;

use serde_json::json;

use super::model::{DataDirs, EtcdMode, K3s, K3sLoadBalancer, K3sVersion, Runtime};
use crate::diag::{Code, Diagnostic};
use crate::model::resolve::addresses::check_setting;
use crate::model::resolve::cluster::secret;
use crate::model::resolve::context::{Context, Machines};
use crate::model::{AbsolutePath, Host, HostName, Port};
use crate::source::Located;
use crate::spec::v1alpha1 as spec;

const K3S: &str = "/spec/cluster/distribution/k3s";

fn resolve(context: &mut Context<'_>, written: &spec::K3s, machines: &Machines) -> Option<K3s> {
    let version = context.parse(&format!("{K3S}/version"), &written.version.0, K3sVersion::parse);
    if let Some(version) = &version {
        version::check(context, version);
        if written.datastore == spec::Datastore::Sqlite {
            sqlite::check(context, version);
        }
    }
    let token = secret(context, &format!("{K3S}/token"), &written.token);
    let binary = context.parse(&format!("{K3S}/media/binary"), &written.media.binary.0, AbsolutePath::parse);
    let install_script = context.parse(&format!("{K3S}/media/installScript"), &written.media.install_script.0, AbsolutePath::parse);
    let mut images = Vec::new();
    for (index, image) in written.media.images.iter().enumerate() {
        images.extend(context.parse(&format!("{K3S}/media/images/{index}"), &image.0, AbsolutePath::parse));
    }
    let machine_config = config::resolve(context, written, version.as_ref(), machines);
    for (field, keys) in [("serverConfig", json!(written.server_config)), ("agentConfig", json!(written.agent_config))] {
        check_setting(context, machines, &format!("{K3S}/{field}"), &keys);
    }
    let https_listen_port = Port::new(u64::from(written.https_listen_port)).ok()?;
    let load_balancer = match &written.load_balancer {
        Some(written) => Some(load_balancer(context, written, https_listen_port, machines)?),
        None => None,
    };
    let ocboot = match &written.ocboot {
        Some(written) => Some(ocboot::resolve(context, written, machines)?),
        None => None,
    };
    let [server, agent] = [("serverConfig", &written.server_config), ("agentConfig", &written.agent_config)]
        .map(|(field, keys)| data_dir(context, field, keys));
    let data_dirs = DataDirs { server: server?, agent: agent? };
    let place = context.place(&format!("{K3S}/version"));
    Some(K3s {
        // k3s, pkg/daemons/control/deps/deps.go.
        admin_certificate: format!("{}/server/tls/client-admin", data_dirs.server),
        data_dirs,
        version: Located::new(version?, place),
        datastore: match written.datastore {
            spec::Datastore::External => EtcdMode::External,
            spec::Datastore::Sqlite if !sqlite::is_converted(context) => EtcdMode::Sqlite,
            spec::Datastore::Embedded | spec::Datastore::Sqlite => EtcdMode::Embedded,
        },
        converts_sqlite: sqlite::is_converted(context),
        runtime: match written.runtime {
            spec::Runtime::Containerd => Runtime::Containerd,
            spec::Runtime::Docker => Runtime::Docker,
        },
        https_listen_port,
        token: token?,
        binary: binary?,
        install_script: install_script?,
        images,
        server_config: config::sorted(&written.server_config),
        agent_config: config::sorted(&written.agent_config),
        machine_config,
        load_balancer,
        ocboot,
    })
}

fn data_dir(context: &mut Context<'_>, field: &str, keys: &spec::ConfigKeys) -> Option<AbsolutePath> {
    let written = keys.get("data-dir").map(|value| value.as_str().map_or_else(|| value.to_string(), str::to_owned));
    let path = written.as_deref().unwrap_or(DataDirs::DEFAULT);
    context.parse(&format!("{K3S}/{field}/data-dir"), path.strip_suffix('/').unwrap_or(path), AbsolutePath::parse)
}

/// In front of the servers: the address of one of them ends with that one.
fn load_balancer(context: &mut Context<'_>, written: &spec::K3sLoadBalancer, port: Port, machines: &Machines) -> Option<K3sLoadBalancer> {
    let pointer = format!("{K3S}/loadBalancer/address");
    let address = context.parse_address(&pointer, &written.address.0, HostName::parse)?;
    if let Some(machine) = machines.values().find(|machine| Host::of(address.as_str()).is_of(machine)) {
        let there = context.place(&format!("/spec/machines/{}/address", machine.name));
        let label = format!("expected the address of a load balancer in front of the servers, found that of `{}`", machine.name);
        let diagnostic = Diagnostic::at(Code::M616, &context.place(&pointer), label)
            .related(there.span, format!("`{}` has it", machine.name))
            .why("clients that use the address of one machine lose the API when that machine leaves.");
        context.find(diagnostic.help("remove `loadBalancer`, and set `joinAddress` to the control plane"));
    }
    let port = written.port.map_or(Some(port), |port| Port::new(u64::from(port)).ok())?;
    Some(K3sLoadBalancer { address, port })
}
