//! The settings of k3s and ocboot in `plan.json`.
//!
//! The model is destructured, so that a new field does not compile until it is written or left out here.

use super::model::{EtcdMode, K3s, Runtime};
use super::ocboot::{Database, Ocboot, Runner};
use crate::format::{DatastoreDocument, K3sDocument, OcbootDocument, RuntimeDocument};

pub fn k3s(k3s: &K3s) -> K3sDocument {
    let K3s {
        version,
        datastore,
        converts_sqlite,
        runtime,
        https_listen_port,
        token,
        binary,
        install_script,
        images,
        server_config,
        agent_config,
        machine_config,
        load_balancer,
        ocboot,
        // These follow from `server_config` and `agent_config`.
        data_dirs: _,
        admin_certificate: _,
    } = k3s;
    K3sDocument {
        version: version.value.to_string(),
        datastore: match datastore {
            EtcdMode::External => DatastoreDocument::External,
            EtcdMode::Embedded => DatastoreDocument::Embedded,
            EtcdMode::Sqlite => DatastoreDocument::Sqlite,
        },
        converts_sqlite: *converts_sqlite,
        runtime: match runtime {
            Runtime::Containerd => RuntimeDocument::Containerd,
            Runtime::Docker => RuntimeDocument::Docker,
        },
        https_listen_port: https_listen_port.get(),
        token: token.into(),
        binary: binary.to_string(),
        install_script: install_script.to_string(),
        images: images.iter().map(ToString::to_string).collect(),
        server_config: server_config.clone(),
        agent_config: agent_config.clone(),
        machine_config: machine_config.iter().map(|(machine, keys)| (machine.to_string(), keys.clone())).collect(),
        load_balancer: load_balancer.as_ref().map(|balancer| format!("{}:{}", balancer.address.as_str(), balancer.port)),
        ocboot: ocboot.as_ref().map(|ocboot| Box::new(self::ocboot(ocboot))),
    }
}

fn ocboot(ocboot: &Ocboot) -> OcbootDocument {
    let Ocboot {
        release,
        directory,
        runner,
        stack,
        onecloud_version,
        image_repository,
        database: Database { host, port, user, password },
        enable_minio,
        as_controller,
        as_host,
        host_networks,
        pods,
        services,
        domain,
        region,
        zone,
        place: _,
    } = ocboot;
    OcbootDocument {
        release: release.value.to_string(),
        directory: directory.to_string(),
        runs_on: match runner {
            Runner::Workstation => None,
            Runner::Machine(machine) => Some(machine.value.to_string()),
        },
        stack: stack.word().into(),
        product_version: stack.product_version().into(),
        onecloud_version: onecloud_version.value.to_string(),
        image_repository: image_repository.as_str().into(),
        database_host: host.value.as_str().into(),
        database_port: port.get(),
        database_user: user.to_string(),
        database_password: password.into(),
        enable_minio: *enable_minio,
        as_controller: *as_controller,
        as_host: *as_host,
        host_networks: host_networks.iter().map(|(machine, interface)| (machine.to_string(), interface.to_string())).collect(),
        pods: pods.value.to_string(),
        services: services.value.to_string(),
        domain: domain.as_str().into(),
        region: region.to_string(),
        zone: zone.to_string(),
    }
}
