//! A load balancer behind the virtual IP, in front of all API servers.
//!
//! Does not know which API servers it leads to at a moment, nor how its program is told.

use super::{AbsolutePath, Port};
use crate::source::Place;

#[derive(Debug, Clone)]
pub struct Balancer {
    pub program: &'static BalancerProgram,
    /// Where clients reach the API through it.
    pub port: Port,
    pub configuration: BalancerConfiguration,
    /// The file that the plan writes.
    pub file: AbsolutePath,
    /// Whether it runs on the candidates for the virtual IP, which have no other role, instead of on every control plane.
    pub has_own_machines: bool,
    /// Where it runs as a static pod.
    pub manifest: Option<AbsolutePath>,
    pub place: Place,
}

/// How much of its configuration is the plan's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BalancerConfiguration {
    Whole,
    /// One file that the existing configuration includes.
    Included,
}

/// A program that passes connections on. Its own commands and sentences are the macros of `templates/steps/load-balancer/_<service>.j2`.
#[derive(Debug, PartialEq, Eq)]
pub struct BalancerProgram {
    /// As people call it.
    pub name: &'static str,
    /// The unit of its packages.
    pub service: &'static str,
    /// The name of its configuration in the folder of a step and, with `.j2`, in `templates/files`; and its kind in plan.json.
    pub artifact: &'static str,
    pub artifact_kind: &'static str,
    /// Where that configuration lies unless the spec says otherwise.
    pub whole_file: &'static str,
    pub included_file: &'static str,
    /// Whether `pod_reload` of `lib/static-pod.sh` can reload it.
    pub can_run_in_a_pod: bool,
    /// Whether it asks each API server for `/readyz`, and sends nothing to one that is not ready.
    pub checks_health: bool,
}

impl BalancerProgram {
    /// Its stop is gentle for 5 s, and then it ends what is left.
    pub const NGINX: Self = Self {
        name: "nginx",
        service: "nginx",
        artifact: "nginx.conf",
        artifact_kind: "nginx-conf",
        whole_file: "/etc/nginx/nginx.conf",
        included_file: "/etc/nginx/stream.d/kube-apiserver.conf",
        can_run_in_a_pod: false,
        checks_health: false,
    };

    pub const HAPROXY: Self = Self {
        name: "HAProxy",
        service: "haproxy",
        artifact: "haproxy.cfg",
        artifact_kind: "haproxy-cfg",
        whole_file: "/etc/haproxy/haproxy.cfg",
        included_file: "/etc/haproxy/conf.d/kube-apiserver.cfg",
        // Its image starts it with `-W` (docker-library/haproxy, docker-entrypoint.sh).
        can_run_in_a_pod: true,
        checks_health: true,
    };
}
