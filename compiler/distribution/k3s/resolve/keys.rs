//! The keys of k3s's `config.yaml`: which k3s knows, which only servers know, and which replank sets itself.
//!
//! A key is a long flag without its dashes. The lists are those of all releases, hidden flags included (k3s, pkg/cli/cmds). Does not look at values.

use crate::distribution::k3s::releases::Since;

/// Keys that only servers know.
pub(super) const SERVER: &[&str] = &[
    "cluster-init",
    "cluster-reset",
    "cluster-reset-restore-path",
    "agent-token",
    "agent-token-file",
    "datastore-endpoint",
    "datastore-cafile",
    "datastore-certfile",
    "datastore-keyfile",
    "https-listen-port",
    "advertise-address",
    "advertise-port",
    "tls-san",
    "tls-san-security",
    "cluster-cidr",
    "service-cidr",
    "service-node-port-range",
    "cluster-dns",
    "cluster-domain",
    "flannel-backend",
    "flannel-ipv6-masq",
    "flannel-external-ip",
    "egress-selector-mode",
    "servicelb-namespace",
    "write-kubeconfig",
    "write-kubeconfig-mode",
    "write-kubeconfig-group",
    "write-kubeconfig-name",
    "helm-job-image",
    "helm-controller-arg",
    "kine-tls",
    "kube-apiserver-arg",
    "kube-controller-manager-arg",
    "kube-scheduler-arg",
    "kube-cloud-controller-manager-arg",
    "etcd-arg",
    "etcd-expose-metrics",
    "etcd-disable-snapshots",
    "etcd-snapshot-name",
    "etcd-snapshot-schedule-cron",
    "etcd-snapshot-retention",
    "etcd-snapshot-reconcile-interval",
    "etcd-snapshot-dir",
    "etcd-snapshot-compress",
    "etcd-s3",
    "etcd-s3-endpoint",
    "etcd-s3-endpoint-ca",
    "etcd-s3-skip-ssl-verify",
    "etcd-s3-access-key",
    "etcd-s3-secret-key",
    "etcd-s3-session-token",
    "etcd-s3-bucket",
    "etcd-s3-bucket-lookup-type",
    "etcd-s3-region",
    "etcd-s3-folder",
    "etcd-s3-proxy",
    "etcd-s3-config-secret",
    "etcd-s3-insecure",
    "etcd-s3-timeout",
    "etcd-s3-retention",
    "default-local-storage-path",
    "disable",
    "disable-scheduler",
    "disable-cloud-controller",
    "disable-kube-proxy",
    "disable-network-policy",
    "disable-helm-controller",
    "disable-apiserver",
    "disable-controller-manager",
    "disable-etcd",
    "disable-agent",
    "embedded-registry",
    "supervisor-metrics",
    "secrets-encryption",
    "secrets-encryption-provider",
];

/// Keys that agents know, and servers as well.
pub(super) const BOTH: &[&str] = &[
    "server",
    "token",
    "token-file",
    "config",
    "data-dir",
    "node-name",
    "with-node-id",
    "node-label",
    "node-taint",
    "node-ip",
    "node-external-ip",
    "node-internal-dns",
    "node-external-dns",
    "bind-address",
    "docker",
    "container-runtime-endpoint",
    "image-service-endpoint",
    "default-runtime",
    "pause-image",
    "snapshotter",
    "private-registry",
    "system-default-registry",
    "disable-default-registry-endpoint",
    "airgap-extra-registry",
    "nonroot-devices",
    "resolv-conf",
    "flannel-iface",
    "flannel-conf",
    "flannel-cni-conf",
    "kubelet-arg",
    "kube-proxy-arg",
    "protect-kernel-defaults",
    "selinux",
    "lb-server-port",
    "prefer-bundled-bin",
    "rootless",
    "enable-pprof",
    "vpn-auth",
    "vpn-auth-file",
    "image-credential-provider-bin-dir",
    "image-credential-provider-config",
    "disable-apiserver-lb",
    "debug",
    "v",
    "vmodule",
    "log",
    "alsologtostderr",
];

/// Keys whose value is one machine's own, whatever it is.
pub(super) const OF_ONE_MACHINE: &[&str] = &["node-external-ip", "node-internal-dns", "node-external-dns"];

/// Keys that may hold an address of one machine, or one that holds for all.
pub(super) const ADDRESSES: &[&str] = &["bind-address", "advertise-address"];

/// Keys that hold the networks of the cluster.
pub(super) const NETWORKS: &[&str] = &["cluster-cidr", "service-cidr"];

/// Keys that every server must have with the same value: one that differs cannot join, or changes the cluster for all (docs.k3s.io/cli/server,
/// "Critical Configuration Values"; a component that one server disables is taken away from the cluster).
pub(super) const OF_ALL_SERVERS: &[&str] = &[
    "cluster-cidr",
    "service-cidr",
    "service-node-port-range",
    "cluster-dns",
    "cluster-domain",
    "disable",
    "disable-cloud-controller",
    "disable-helm-controller",
    "disable-kube-proxy",
    "disable-network-policy",
    "egress-selector-mode",
    "embedded-registry",
    "flannel-backend",
    "flannel-external-ip",
    "flannel-ipv6-masq",
    "secrets-encryption",
    "secrets-encryption-provider",
    "supervisor-metrics",
];

/// Also under a former name.
pub fn is_known(key: &str) -> bool {
    SERVER.contains(&key) || BOTH.contains(&key) || renamed(key).is_some() || instead(key).is_some()
}

pub fn is_of_servers(key: &str) -> bool {
    SERVER.contains(&key)
}

pub fn is_of_one_machine(key: &str) -> bool {
    OF_ONE_MACHINE.contains(&key) || key == "node-ip"
}

/// Whether `machineConfig` refuses the key.
pub fn is_of_whole_role(key: &str) -> bool {
    OF_ALL_SERVERS.contains(&key) || key == "data-dir"
}

/// Since when a key is known, where a line of k3s that a plan takes is older than the key. Agents got `enable-pprof` and `bind-address` later than
/// servers (k3s pull request 10019).
///
/// By the release notes of v1.25 to v1.28 (docs.k3s.io/release-notes), and by the pull requests of the lines where those do not reach: 6602 and 6599
/// (`prefer-bundled-bin`), 11200 (`nonroot-devices`), 11464 to 11466 (`node-*-dns`), 12065 to 12067 (`secrets-encryption-provider`). A line whose
/// notes were not read got the key with its release of the same month.
pub(super) fn since(key: &str, is_agent: bool) -> Option<Since> {
    let since = match key {
        "prefer-bundled-bin" => Since(&[(23, 15), (24, 9), (25, 5), (26, 0)]),
        "vpn-auth" | "vpn-auth-file" => Since(&[(25, 11), (26, 6), (27, 3)]),
        "image-service-endpoint" => Since(&[(25, 15), (26, 10), (27, 7), (28, 3)]),
        "disable-apiserver-lb" => Since(&[(25, 16), (26, 11), (27, 8), (28, 4)]),
        "default-runtime" => Since(&[(26, 12), (27, 9), (28, 5), (29, 0)]),
        "disable-default-registry-endpoint" | "embedded-registry" => Since(&[(26, 13), (27, 10), (28, 6), (29, 1)]),
        "enable-pprof" | "bind-address" if is_agent => Since(&[(27, 15), (28, 11), (29, 6), (30, 2)]),
        "supervisor-metrics" => Since(&[(27, 15), (28, 11), (29, 6), (30, 2)]),
        "nonroot-devices" => Since(&[(29, 11), (30, 7), (31, 3), (32, 0)]),
        "node-internal-dns" | "node-external-dns" => Since(&[(29, 12), (30, 8), (31, 4), (32, 0)]),
        "tls-san-security" => Since(&[(24, 17), (25, 13), (26, 8), (27, 5), (28, 1)]),
        "secrets-encryption-provider" => Since(&[(30, 12), (31, 8), (32, 4), (33, 0)]),
        _ => return None,
    };
    Some(since)
}

/// What a key is called today that older releases had under another name (k3s, pkg/cli/cmds; docs.k3s.io/cli, "Deprecated").
pub fn renamed(key: &str) -> Option<&'static str> {
    let name = match key {
        "no-deploy" => "disable",
        "kube-controller-arg" => "kube-controller-manager-arg",
        "kube-cloud-controller-arg" => "kube-cloud-controller-manager-arg",
        "no-flannel" => "flannel-backend",
        _ => return None,
    };
    Some(name)
}

/// What to do instead of setting a key that is not free.
pub(super) fn instead(key: &str) -> Option<&'static str> {
    let advice = match key {
        "node-name" => "remove it: the node name is the machine's name",
        "node-ip" => "set `address` of the machine",
        "token" | "token-file" | "cluster-secret" => "set `cluster.distribution.k3s.token`",
        "server" => {
            "set `source.joinAddress` or `target.joinAddress`; for a load balancer in front of the servers set \
             `cluster.distribution.k3s.loadBalancer`"
        }
        "https-listen-port" => "set `cluster.distribution.k3s.httpsListenPort`",
        "docker" | "container-runtime-endpoint" => "set `cluster.distribution.k3s.runtime`",
        "config" | "with-node-id" => "remove it: the plan relies on k3s's default",
        "vpn-auth" => "use `vpn-auth-file`: the value of `vpn-auth` holds a secret",
        "agent-token" | "etcd-s3-access-key" | "etcd-s3-secret-key" | "etcd-s3-session-token" => {
            "remove it: the value is a secret, which the plan copies from a running server"
        }
        "cluster-init" => "remove it: a server with this key creates a new cluster if its data is ever lost",
        "supervisor-port" | "apiserver-port" | "apiserver-bind-address" => {
            "remove it from the servers: the plan expects the API and the supervisor at `httpsListenPort`"
        }
        "disable-etcd" => "remove it: every server is an etcd member",
        _ if key.starts_with("cluster-reset") => "remove it: it removes all other members",
        _ if key.starts_with("datastore-") => "set `cluster.etcd` and the `etcd` lists of `source` and `target`",
        _ => return None,
    };
    Some(advice)
}

/// Keys of the embedded etcd, which k3s refuses or ignores over an external datastore.
pub(super) fn needs_embedded_etcd(key: &str) -> bool {
    key == "cluster-init" || key == "disable-etcd" || key.starts_with("cluster-reset") || key.starts_with("etcd-")
}

/// The component that a key takes away from a server (docs.k3s.io/installation/server-roles). A cluster may run the scheduler or the controller
/// manager outside of k3s, so these two count only where single servers differ.
pub(super) fn disabled_component(key: &str, is_of_one_machine: bool) -> Option<&'static str> {
    match key {
        "disable-apiserver" => Some("an API server"),
        "disable-agent" => Some("a kubelet"),
        "disable-controller-manager" if is_of_one_machine => Some("a controller manager"),
        "disable-scheduler" if is_of_one_machine => Some("a scheduler"),
        _ => None,
    }
}

/// The database that a `datastore-endpoint` names by its scheme (docs.k3s.io/datastore).
pub(super) fn sql_database(endpoint: &str) -> Option<&'static str> {
    match endpoint.split_once("://")?.0 {
        "postgres" | "postgresql" => Some("PostgreSQL"),
        "mysql" => Some("MySQL"),
        "sqlite" => Some("SQLite"),
        _ => None,
    }
}
