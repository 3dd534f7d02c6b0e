//! k3s, over an external etcd or with etcd inside its servers.
//!
//! The cluster's truth goes into `config.yaml`; the install script gets four variables and nothing else, because it corrupts
//! quoted values and forgets what is not exported (k3s install.sh, read and run). Does not know etcd's or keepalived's own steps.

mod balancer;
mod embedded;
mod footprint;
mod node;
mod ocboot;
mod provided;
mod recipe;
mod scripts;

use balancer::Agents;

use serde_json::{Map, Value, json};

use super::model::{ConfigKeys, EtcdMode, K3s, Runtime};
use super::releases::{CREATES_TOKENS, READS_DROP_INS};
use crate::diag::Findings;
use crate::ir::{Action, ConfigAction, HostAction, Ledger, NodeAction, Plan};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::Moment;
use crate::lower::removal::{Footprint, Item};
use crate::lower::settings::{Settings, flag};
use crate::lower::shared::etcd::object;
use crate::lower::sheet::Sheet;
use crate::lower::{Lowering, shared};
use crate::model::{JoinAddress, Machine, MachineName, Migration, OperatingSystem, SecretReference};

/// The unit that k3s's install script makes for a server.
const SERVER_SERVICE: &str = "k3s";
const AGENT_SERVICE: &str = "k3s-agent";

impl Lowering for K3s {
    fn host(&self, moment: &Moment<'_>, action: &HostAction) -> Option<Sheet> {
        variant_step(moment, self).or_else(|| host_step(moment, self, action))
    }

    fn node(&self, moment: &Moment<'_>, action: &NodeAction) -> Option<Sheet> {
        variant_step(moment, self).or_else(|| node_step(moment, self, action))
    }

    fn config(&self, moment: &Moment<'_>, action: &ConfigAction) -> Option<Sheet> {
        matches!(action, ConfigAction::ConvertDatastore { .. }).then(|| embedded::convert(moment))
    }

    fn shared_context(&self, moment: &Moment<'_>) -> Map<String, Value> {
        shared_context(moment.migration, self)
    }

    fn settings(&self, moment: &Moment<'_>) -> Settings {
        settings(moment.migration, self)
    }

    fn footprint<'a>(&'a self, migration: &'a Migration) -> Box<dyn Footprint + 'a> {
        Box::new(footprint::K3sFootprint { migration, k3s: self })
    }

    fn validate(&self, migration: &Migration, plan: &Plan, ledger: &Ledger) -> Findings {
        self.ocboot.as_ref().map_or_else(Findings::default, |ocboot| ocboot::examine(migration, ocboot, plan, ledger))
    }

    fn verify_virtual_ip(&self, moment: &Moment<'_>, candidates: &[MachineName], below: u8) -> Sheet {
        match &self.ocboot {
            Some(ocboot) => ocboot::prove(moment, ocboot, candidates),
            None => shared::virtual_ip::prove(moment, candidates, below),
        }
    }

    fn api_unit(&self) -> Option<&'static str> {
        Some(SERVER_SERVICE)
    }

    fn advertised_address(&self, machine: &Machine) -> std::net::IpAddr {
        node::published_at(self, machine)
    }
}

/// The step, if ocboot or the embedded etcd changes it.
fn variant_step(moment: &Moment<'_>, k3s: &K3s) -> Option<Sheet> {
    k3s.ocboot.as_ref().and_then(|ocboot| ocboot::lower(moment, k3s, ocboot)).or_else(|| embedded::lower(moment, k3s))
}

fn host_step(moment: &Moment<'_>, k3s: &K3s, action: &HostAction) -> Option<Sheet> {
    Some(match action {
        HostAction::BackUpEtcd { member } => shared::etcd::back_up(moment, member),
        HostAction::PrepareWorkstation => prepare_workstation(moment, k3s),
        HostAction::RepointWorkstation { join } => shared::workstation::repoint(moment, join),
        HostAction::PrepareMachine { machine } => prepare_machine(moment, k3s, machine),
        HostAction::CleanUp { machine } if moment.migration.is_failed(machine) && !moment.migration.has_dropped_out(machine) => {
            shared::failed::keep_away(moment, machine)
        }
        HostAction::CleanUp { machine } => clean_up(moment, k3s, machine).join(shared::machine::clean_up(moment)),
        HostAction::BackUpControlPlane { machine } => back_up_control_plane(moment, k3s, machine),
        HostAction::Reinstall { machine, os } => reinstall(moment, k3s, machine, os),
        HostAction::ChangeAddress { .. } | HostAction::TakeOverAddress { .. } => return None,
    })
}

fn node_step(moment: &Moment<'_>, k3s: &K3s, action: &NodeAction) -> Option<Sheet> {
    Some(match action {
        NodeAction::AddControlPlane { .. } | NodeAction::RepointControlPlane { .. } if k3s.datastore == EtcdMode::Sqlite => return None,
        NodeAction::AddControlPlane { machine, datastore, .. } => {
            let sheet = server("k3s/add-control-plane", moment, k3s, machine, datastore);
            sheet.and_words_first("k3s/switched-off").and_words_first("k3s/free-name")
        }
        NodeAction::RepointControlPlane { machine, datastore } => {
            server("k3s/repoint-control-plane", moment, k3s, machine, datastore).join(shared::load_balancer::around_a_restart(moment))
        }
        NodeAction::AddWorker { machine, join } => add_worker(moment, k3s, machine, join),
        NodeAction::RepointWorker { machine, join } => agent("k3s/repoint-worker", moment, k3s, machine, join),
        NodeAction::Remove { machine, .. } if moment.migration.is_failed(machine) => shared::failed::forget(moment, machine),
        NodeAction::Remove { machine, cordoned } => remove_node(moment, k3s, machine, cordoned),
        NodeAction::DemoteControlPlane { .. }
        | NodeAction::Join { .. }
        | NodeAction::Leave { .. }
        | NodeAction::RewriteServerConfig { .. } => return None,
    })
}

fn prepare_workstation(moment: &Moment<'_>, k3s: &K3s) -> Sheet {
    let given = |machine: &MachineName| {
        recipe::node_metadata(k3s, &config_of(moment, k3s, machine), moment.migration.becomes_control_plane(machine))
    };
    let migration = moment.migration;
    let needs_client_certificate = |name: &MachineName| {
        migration.target.is_control_plane(name) && (migration.is_reinstalled(name) || migration.predecessor(name).is_some())
    };
    let sheet = shared::workstation::prepare(moment).join(shared::load_balancer::prove(moment)).join(provided::sheet(moment, k3s));
    sheet
        .join(shared::node_changes::check(moment, given, &[]))
        .join(shared::models::list_and_check(moment))
        .join(provided::installation(k3s, true).check(moment))
        .join(shared::etcd::check_signers(moment, needs_client_certificate))
}

fn config_of(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> ConfigKeys {
    if moment.migration.becomes_control_plane(machine) { k3s.config_of_server(machine) } else { k3s.config_of_agent(machine) }
}

fn prepare_machine(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Sheet {
    let (migration, common) = (moment.migration, shared::machine::prepare(moment, machine));
    let becomes_node = migration.becomes_control_plane(machine) || migration.becomes_worker(machine);
    if becomes_node && (shared::machine::has_left(moment, machine) || !migration.source.is_node(machine)) {
        let (mut context, config) = (context(moment, Role::Server), config_of(moment, k3s, machine));
        context.insert("flannel_interface".into(), json!(config.get("flannel-iface").and_then(Value::as_str)));
        context.insert("protects_kernel".into(), json!(recipe::is_on(&config, "protect-kernel-defaults")));
        context.insert("own_files".into(), json!(recipe::own_files(k3s, machine)));
        context.insert("data_dir".into(), json!(k3s.data_dirs.of(migration.becomes_control_plane(machine))));
        let sheet = Sheet::new("k3s/prepare-machine", context).join(recipe::prepare(moment, k3s, machine));
        let becomes_member = shared::machine::becomes_external_member(moment, machine);
        let is_client = k3s.datastore == EtcdMode::External && migration.becomes_control_plane(machine) && !becomes_member;
        let sheet = if is_client { sheet.join(shared::etcd::prepare_client(moment, machine)) } else { sheet };
        provided::installation(k3s, migration.becomes_control_plane(machine)).before(moment, machine, common.join(sheet))
    } else {
        common
    }
}

/// The operator installs the machine, with the files of k3s. The next step checks them.
fn reinstall(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, os: &OperatingSystem) -> Sheet {
    let migration = moment.migration;
    let files = [&k3s.binary, &k3s.install_script].into_iter().chain(&k3s.images).filter(|_| migration.target.is_node(machine));
    let needs_etcdctl = k3s.datastore == EtcdMode::Embedded && migration.becomes_control_plane(machine);
    let etcdctl = needs_etcdctl.then(|| format!("{}/etcdctl", migration.cluster.etcd.binary_directory));
    let brought: Vec<String> = files.map(ToString::to_string).chain(etcdctl).filter(|_| !migration.has_blank_machines()).collect();
    let sheet = shared::machine::reinstall(moment, machine, os, &brought);
    if k3s.datastore == EtcdMode::Sqlite { sheet } else { sheet.join(Sheet::new("machine/recent-backup", Map::new())) }
}

fn back_up_control_plane(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Sheet {
    let migration = moment.migration;
    let mut context = context(moment, Role::Server);
    // Every server must run with the options that the new ones get; with an external datastore k3s does not check that.
    let (leaving, staying): (Vec<_>, Vec<_>) = moment.step.standing.api.iter().partition(|name| !migration.target.is_control_plane(name));
    context.insert("staying".into(), moment.machines(staying));
    context.insert("leaving".into(), moment.machines(leaving));
    let Agents { machines, are_repointed } = Agents::of(moment, k3s);
    context.insert("are_repointed".into(), json!(are_repointed));
    context.insert("asks_agents".into(), json!(!machines.is_empty()));
    let sheet = if machines.is_empty() { Sheet::default() } else { Sheet::default().with(shared::workstation::machines(machines)) };
    context.insert("balancer_url".into(), json!(moment.load_balancer().map(|_| moment.join_url(&JoinAddress::LoadBalancer))));
    let models = balancer::agent_models(migration);
    context.insert("has_agent_models".into(), json!(!models.is_empty()));
    let sheet =
        if models.is_empty() { sheet } else { sheet.with(shared::workstation::list("agent-models", ArtifactKind::MachineList, &models)) };
    Sheet::new("k3s/back-up-control-plane", context).join(sheet).with(comparison(moment, k3s, machine))
}

/// The settings that `k3s_compare_settings` expects on the nodes. Later steps read the same file.
fn comparison(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Artifact {
    // Also where no agent is there that could be, so that another one changes nothing here.
    let are_repointed = moment.later.iter().any(|step| matches!(step.action, Action::Host(HostAction::RepointWorkstation { .. })));
    let node::Compared { servers, agents, machines } = node::compared(moment, k3s, machine);
    let known = [balancer::known(moment, true), balancer::known(moment, are_repointed)].map(|known| known.join(" "));
    let [for_servers, for_agents] = known;
    let prefixed = |prefix: &str, lines: Vec<String>| lines.iter().map(|line| format!("{prefix} {line}")).collect::<Vec<_>>();
    let datastore = match k3s.datastore {
        EtcdMode::External => Some("datastore external".to_owned()),
        EtcdMode::Sqlite => Some("datastore sqlite".to_owned()),
        EtcdMode::Embedded => None,
    };
    let joins = [format!("server-joins {for_servers}"), format!("agent-joins {for_agents}")].into_iter().chain(datastore).collect();
    // The settings of a single machine come first: they replace those of its role.
    let lines: Vec<String> =
        [joins, balancer::modes(moment.migration), prefixed("machine", machines), prefixed("server", servers), prefixed("agent", agents)]
            .concat();
    shared::workstation::list("k3s-settings", ArtifactKind::SettingList, &lines)
}

/// Where the API is published while a server is away, in order.
fn serving(moment: &Moment<'_>, k3s: &K3s, besides: &MachineName) -> Vec<String> {
    let others = moment.step.standing.api.iter().filter(|name| *name != besides);
    let mut addresses: Vec<String> =
        others.filter_map(|name| moment.located(name)).map(|machine| node::published_at(k3s, machine).to_string()).collect();
    addresses.sort();
    addresses
}

fn remove_node(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, cordoned: &[MachineName]) -> Sheet {
    let is_server = moment.step.standing.api.contains(machine);
    let mut context = context(moment, if is_server { Role::Server } else { Role::Agent });
    context.insert("is_server".into(), json!(is_server));
    context.insert("serving".into(), json!(serving(moment, k3s, machine)));
    context.insert("leaving".into(), json!(cordoned));
    context.insert("renews_token".into(), json!(!is_server && k3s.version.value.has(CREATES_TOKENS)));
    Sheet::new("k3s/remove-node", context).join(before_it_rejoins(moment, k3s, machine))
}

/// The installation of a machine that keeps its disk is checked before the machine leaves.
fn before_it_rejoins(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Sheet {
    let keeps_its_disk = moment.migration.rejoins(machine) && !moment.migration.is_reinstalled(machine);
    let is_promoted = moment.migration.becomes_control_plane(machine) && !moment.migration.source.is_control_plane(machine);
    let context = object(json!({ "needs_etcdctl": is_promoted && k3s.datastore != EtcdMode::External }));
    if keeps_its_disk && !moment.migration.has_blank_machines() { Sheet::new("k3s/before-it-rejoins", context) } else { Sheet::default() }
}

fn clean_up(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Sheet {
    let migration = moment.migration;
    let helped = migration.becomes_control_plane(machine) || migration.becomes_worker(machine);
    if migration.source.is_node(machine) || helped {
        let mut context = context(moment, Role::Server);
        let comes_back = migration.rejoins(machine);
        context.insert("comes_back".into(), json!(comes_back));
        context.insert("kept".into(), json!(if comes_back { needed_again(moment, k3s, machine) } else { Vec::new() }));
        Sheet::new("k3s/clean-up", context)
    } else {
        Sheet::new("machine/clean-up-title", moment.context())
    }
}

/// The files that the machine needs for its next join, and that uninstalling k3s would delete.
fn needed_again(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName) -> Vec<String> {
    let registries = node::registries(k3s, moment.migration.becomes_control_plane(machine));
    let files = registries.iter().map(ToString::to_string);
    let removed = scripts::uninstall(&k3s.data_dirs);
    files.chain(recipe::own_files(k3s, machine)).filter(|path| removed.iter().any(|item| item.touches(&Item::path(path)))).collect()
}

#[derive(Clone, Copy)]
enum Role {
    Server,
    Agent,
}

impl Role {
    fn service(self) -> &'static str {
        match self {
            Role::Server => SERVER_SERVICE,
            Role::Agent => AGENT_SERVICE,
        }
    }

    fn command(self) -> &'static str {
        match self {
            Role::Server => "server",
            Role::Agent => "agent",
        }
    }
}

fn server(words: &'static str, moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, datastore: &[MachineName]) -> Sheet {
    let mut context = context(moment, Role::Server);
    let virtual_ip = moment.migration.cluster.virtual_ip.as_ref();
    context.insert("certificate_address".into(), json!(virtual_ip.map(|vip| vip.address.value.address.to_string())));
    let endpoints: Vec<String> = datastore.iter().map(|name| moment.client_url(name)).collect();
    context.insert("datastore".into(), json!(endpoints.join(",")));
    context.insert("datastore_members".into(), datastore.iter().map(|name| moment.member(name)).collect());
    context.insert("own_url".into(), json!(moment.api_url(machine)));
    let settings = node::server_config(moment, k3s, machine, &endpoints);
    Sheet::new(words, context).and_words_first("k3s/token").with(config(machine, settings)).with(install_env(machine, Role::Server))
}

fn add_worker(moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, join: &JoinAddress) -> Sheet {
    agent("k3s/add-worker", moment, k3s, machine, join).and_words_first("k3s/free-name")
}

fn agent(words: &'static str, moment: &Moment<'_>, k3s: &K3s, machine: &MachineName, join: &JoinAddress) -> Sheet {
    let mut context = context(moment, Role::Agent);
    let url = moment.join_url(join);
    context.insert("join_url".into(), json!(url));
    context.insert("join_address".into(), json!(moment.join_host(join)));
    context.insert("is_joining".into(), json!(!matches!(moment.step.action, Action::Node(NodeAction::RepointWorker { .. }))));
    context.insert("join_port".into(), json!(moment.join_port(join)));
    let settings = node::agent_config(moment, k3s, machine, &url);
    Sheet::new(words, context).and_words_first("k3s/token").with(config(machine, settings)).with(install_env(machine, Role::Agent))
}

fn context(moment: &Moment<'_>, role: Role) -> Map<String, Value> {
    let mut context = moment.context();
    context.insert("service".into(), json!(role.service()));
    context
}

/// What is the same for every step.
fn shared_context(migration: &Migration, k3s: &K3s) -> Map<String, Value> {
    let token_file = node::token_file(k3s);
    let value = json!({
        "version": k3s.version.value.to_string(),
        "docker": matches!(k3s.runtime, Runtime::Docker),
        "binary": k3s.binary, "install_script": provided::install_script(migration, k3s), "images": k3s.images,
        "token_file": token_file, "creates_tokens": k3s.version.value.has(CREATES_TOKENS),
        "token_variable": match &k3s.token { SecretReference::File(_) => None, SecretReference::Environment(name) => Some(name.as_str()) },
        "server_token": format!("{}/server/token", k3s.data_dirs.server),
        "data_dir": k3s.data_dirs.server, "agent_data_dir": k3s.data_dirs.agent,
    });
    [("k3s".to_owned(), value), ("recipe".to_owned(), recipe::configuration(k3s).value())].into_iter().collect()
}

/// What the functions for k3s read.
fn settings(migration: &Migration, k3s: &K3s) -> Settings {
    let own = vec![
        ("PLAN_API_UNIT", SERVER_SERVICE.to_owned()),
        ("PLAN_CERTIFICATES", format!("{}/server/tls", k3s.data_dirs.server)),
        ("PLAN_K3S_DATA_DIR", k3s.data_dirs.server.to_string()),
        ("PLAN_K3S_VERSION", k3s.version.value.to_string()),
        ("PLAN_K3S_INSTALL_SCRIPT", provided::install_script(migration, k3s).to_owned()),
        ("PLAN_K3S_TOKEN_FILE", node::token_file(k3s).to_string()),
        ("PLAN_K3S_CREATES_TOKENS", flag(k3s.version.value.has(CREATES_TOKENS))),
        ("PLAN_K3S_DOCKER", flag(matches!(k3s.runtime, Runtime::Docker))),
        // ocboot writes the units of all servers again.
        ("PLAN_K3S_COPIES_SECRETS", flag(k3s.version.value.has(READS_DROP_INS) && k3s.ocboot.is_none())),
        ("PLAN_K3S_SNAPSHOT_IS_ZIP", flag(recipe::is_on(&k3s.server_config, "etcd-snapshot-compress"))),
    ];
    [own, recipe::configuration(k3s).settings(), shared::provision::settings(migration, "provision_k3s")].concat()
}

fn config(machine: &MachineName, value: Value) -> Artifact {
    Artifact {
        name: "config.yaml",
        kind: ArtifactKind::K3sConfig,
        destination: Destination::OnMachine {
            host: machine.clone(),
            path: "/etc/rancher/k3s/config.yaml".into(),
            owner: "root:root",
            mode: "0600",
        },
        body: Body::Yaml(value),
    }
}

fn install_env(machine: &MachineName, role: Role) -> Artifact {
    let context = json!({ "command": role.command() });
    Artifact {
        name: "install.env",
        kind: ArtifactKind::K3sInstallEnv,
        destination: Destination::OnMachine {
            host: machine.clone(),
            path: "/etc/rancher/k3s/install.env".into(),
            owner: "root:root",
            mode: "0600",
        },
        body: Body::Template { template: "install.env", context: object(context) },
    }
}
