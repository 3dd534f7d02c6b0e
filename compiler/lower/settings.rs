//! The values that the functions of `templates/lib` read in every step of a plan.

use indexmap::IndexMap;

use super::moment::Moment;
use super::shared;
use crate::model::{EtcdApi, EtcdProcess, Machine, MachineName, Membership, Migration, SecretReference, StaticPod, Topology};

/// Names of bash variables, and their values. The empty string stands for false, and for a part that the cluster does not have.
pub type Settings = Vec<(&'static str, String)>;

pub fn flag(holds: bool) -> String {
    if holds { "yes" } else { "" }.to_owned()
}

pub fn optional(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

/// `moment` is that of any step. `own` are the variables of the distribution, which may replace a shared one.
pub fn of(moment: &Moment<'_>, own: Settings) -> IndexMap<String, String> {
    let (migration, architecture) = (moment.migration, moment.migration.architecture());
    let failed = migration.machines.keys().filter(|name| migration.is_failed(name)).map(ToString::to_string);
    let general = vec![
        ("PLAN_MIGRATION", migration.name.to_string()),
        ("PLAN_CLUSTER", migration.cluster.name.to_string()),
        ("PLAN_API_PORT", architecture.api_port.to_string()),
        ("PLAN_API_REFUSES_ANONYMOUS", flag(architecture.health_check_certificate().is_some())),
        ("PLAN_API_UNIT", String::new()),
        ("PLAN_CERTIFICATES", "/etc/kubernetes/pki".to_owned()),
        ("PLAN_ACCEPTED_FINDINGS", migration.accepted_findings.keys().cloned().collect::<Vec<_>>().join(" ")),
        ("PLAN_FAILED_MACHINES", failed.collect::<Vec<_>>().join(" ")),
        ("PLAN_RECORD_MACHINES", record_machines(migration)),
        ("PLAN_SSH_OPTIONS", migration.access.ssh_options()),
        ("PLAN_KUBECONFIG", optional(migration.access.kubeconfig.as_ref())),
        ("PLAN_KUBE_CONTEXT", optional(migration.access.context.as_ref())),
        ("PLAN_KUBECTL_IS_OLD", flag(!architecture.supports_current_kubectl())),
    ];
    let recipe = [shared::recipe::Recipe::default().settings(), vec![("PLAN_RECIPE_FACTS", String::new())]].concat();
    let in_place = vec![("PLAN_READDRESS", optional(shared::in_place::functions(migration)))];
    let all = [general, in_place, etcd(moment), keepalived(moment), balancer(moment), shared::edited::settings(migration), recipe, own];
    all.into_iter().flatten().map(|(name, value)| (name.to_owned(), value)).collect()
}

/// Up to three machines that keep the lock of the cluster and the progress of a run. They keep their address; best of all they are in the cluster
/// before and after, and are not reinstalled. If none is, one that leaves is among them: new machines may fail before the first of them has joined.
fn record_machines(migration: &Migration) -> String {
    const COUNT: usize = 3;
    let (source, target) = (&migration.source, &migration.target);
    let is_used = if migration.architecture().control_plane_is_described() { Topology::has_role } else { Topology::is_node };
    let is_reachable =
        |machine: &&Machine| machine.new_address.is_none() && machine.predecessor.is_none() && !migration.is_failed(&machine.name);
    let names = || migration.machines.values().filter(is_reachable).map(|machine| &machine.name);
    let mut chosen: Vec<&MachineName> = names().filter(|name| is_used(source, name) && is_used(target, name)).collect();
    chosen.sort_by_cached_key(|name| (migration.is_rebuilt(name), !target.is_control_plane(name)));
    if chosen.is_empty() {
        chosen.extend(names().find(|name| is_used(source, name) && migration.successor(name).is_none()));
    }
    chosen.extend(names().filter(|name| !is_used(source, name) && is_used(target, name)).take(COUNT));
    chosen.iter().take(COUNT).map(|name| name.as_str()).collect::<Vec<_>>().join(" ")
}

/// The shared variables that change in the course of the plan.
pub fn of_the_step(moment: &Moment<'_>) -> Settings {
    let mut settings = if moment.migration.moves_virtual_ip() { keepalived(moment) } else { Settings::new() };
    settings.extend(shared::virtual_ip::keeps_api_server(moment).then(|| ("PLAN_API_UNIT", String::new())));
    settings
}

fn etcd(moment: &Moment<'_>) -> Settings {
    let etcd = &moment.migration.cluster.etcd;
    // `etcd_file` replaces the placeholder on each machine.
    let files = etcd.tls.files_of("{machine}");
    let files = files.as_ref();
    let (runner, pod) = match &etcd.process {
        EtcdProcess::Service => ("etcd_service", None),
        EtcdProcess::StaticPod(pod) => ("etcd_pod", Some(pod)),
    };
    let client = match etcd.api {
        EtcdApi::V3 => "etcd",
        EtcdApi::V2 => "etcd2",
    };
    vec![
        ("PLAN_ETCD_BIN", etcd.binary_directory.to_string()),
        ("PLAN_ETCD_DATA_DIR", etcd.data_dir.to_string()),
        ("PLAN_ETCD_USER", etcd.user.to_string()),
        ("PLAN_ETCD_SCHEME", etcd.scheme().to_owned()),
        ("PLAN_ETCD_CLIENT_PORT", etcd.client_port.to_string()),
        ("PLAN_ETCD_PEER_PORT", etcd.peer_port.to_string()),
        ("PLAN_ETCD_CA", optional(files.map(|files| &files.ca))),
        ("PLAN_ETCD_CERT", optional(files.map(|files| &files.certificate))),
        ("PLAN_ETCD_KEY", optional(files.map(|files| &files.key))),
        ("PLAN_ETCD_CLIENT_CERT", optional(files.map(|files| &files.client_certificate))),
        ("PLAN_ETCD_CLIENT_KEY", optional(files.map(|files| &files.client_key))),
        ("PLAN_ETCD_CLIENT", client.to_owned()),
        ("PLAN_ETCD_RUNNER", runner.to_owned()),
        ("PLAN_ETCD_MANIFEST", optional(pod.map(|pod| &pod.manifest))),
        ("PLAN_ETCD_STAGED", optional(pod.map(StaticPod::staged))),
        ("PLAN_ETCD_OWN_FLAGS", shared::etcd_flags::own(etcd).join(" ")),
        ("PLAN_RECOVERY", optional(recovery(moment.migration))),
    ]
}

/// The prefix of the functions in `lib/recovery-member.sh`.
fn recovery(migration: &Migration) -> Option<&'static str> {
    let (architecture, etcd) = (migration.architecture(), &migration.cluster.etcd);
    let is_supported = architecture.reaches_etcd() && etcd.api == EtcdApi::V3 && !architecture.has_single_api_server();
    let prefix = match (architecture.membership(), &etcd.process) {
        (Membership::Inventory, _) if architecture.has_stacked_etcd() => "recovery_pod",
        (Membership::Stacked, _) if !architecture.control_planes_use_endpoint() => "recovery_k3s",
        (Membership::Stacked, _) | (Membership::Separate, EtcdProcess::StaticPod(_)) => "recovery_pod",
        (Membership::Separate, EtcdProcess::Service) | (Membership::Inventory, _) => "recovery_service",
    };
    (is_supported && migration.in_place().is_none()).then_some(prefix)
}

fn keepalived(moment: &Moment<'_>) -> Settings {
    let vip = shared::virtual_ip::virtual_ip(moment);
    let (password, manifest) = (vip.and_then(|vip| vip.password.as_ref()), vip.and_then(|vip| vip.manifest.as_ref()));
    let variable = password.and_then(|password| match password {
        SecretReference::Environment(name) => Some(name),
        SecretReference::File(_) => None,
    });
    vec![
        ("PLAN_VIP", optional(vip.map(|vip| vip.address.value.address))),
        ("PLAN_VIP_LOCAL_URL", shared::load_balancer::own_url(moment)),
        ("PLAN_KEEPALIVED_RUNNER", runner(manifest.is_some())),
        ("PLAN_KEEPALIVED_MANIFEST", optional(manifest)),
        ("PLAN_KEEPALIVED_OLDEST", shared::virtual_ip::OLDEST.to_owned()),
        ("PLAN_KEEPALIVED_INTERFACE", optional(vip.map(|vip| &vip.interface))),
        ("PLAN_KEEPALIVED_INSTANCE", optional(vip.map(|vip| &vip.instance))),
        ("PLAN_KEEPALIVED_ROUTER_ID", optional(vip.map(|vip| vip.router_id.get()))),
        ("PLAN_KEEPALIVED_PASSWORD_FILE", optional(password.map(shared::virtual_ip::password_file))),
        ("PLAN_KEEPALIVED_PASSWORD_VARIABLE", optional(variable)),
    ]
}

fn balancer(moment: &Moment<'_>) -> Settings {
    let balancer = moment.migration.cluster.balancer.as_ref();
    let manifest = balancer.and_then(|balancer| balancer.manifest.as_ref());
    vec![
        ("PLAN_BALANCER", optional(balancer.map(|balancer| balancer.program.service))),
        ("PLAN_BALANCER_RUNNER", runner(manifest.is_some())),
        ("PLAN_BALANCER_MANIFEST", optional(manifest)),
        ("PLAN_BALANCER_PORT", optional(balancer.map(|balancer| balancer.port))),
        ("PLAN_BALANCER_FILE", optional(balancer.map(|balancer| &balancer.file))),
        ("PLAN_BALANCER_IS_WHOLE", flag(balancer.is_some_and(shared::load_balancer::is_whole))),
    ]
}

/// The prefix of the functions in `lib/static-pod.sh` or `lib/service.sh`.
fn runner(is_pod: bool) -> String {
    if is_pod { "pod" } else { "service" }.to_owned()
}
