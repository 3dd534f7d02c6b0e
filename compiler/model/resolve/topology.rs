//! Who plays which role at each end, and whether the two ends fit together.
//!
//! Does not know the virtual IP's address nor etcd's settings.

use indexmap::{IndexMap, IndexSet};

use super::context::{Context, Machines};
use super::stacked_etcd;
use crate::diag::{Code, Diagnostic};
use crate::model::{JoinAddress, MachineName, Temporary, Topology};
use crate::source::{Located, Place};
use crate::spec::v1alpha1 as spec;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    Source,
    Target,
}

impl End {
    pub fn word(self) -> &'static str {
        match self {
            End::Source => "source",
            End::Target => "target",
        }
    }
}

/// One end while it is being resolved: what could be understood of it.
pub struct Roles {
    pub end: End,
    pub control_plane: Vec<Located<MachineName>>,
    pub workers: Vec<Located<MachineName>>,
    pub etcd: Vec<Located<MachineName>>,
    pub virtual_ip: Vec<Located<MachineName>>,
    join_address: Option<Located<JoinAddress>>,
    place: Place,
    first_roles: IndexMap<MachineName, Place>,
}

impl Roles {
    /// Whether the machine has a role at this end.
    pub fn has(&self, machine: &MachineName) -> bool {
        self.first_roles.contains_key(machine)
    }

    /// Where the machine's first role is listed.
    pub fn place_of(&self, machine: &MachineName) -> Place {
        self.first_roles.get(machine).unwrap_or(&self.place).clone()
    }

    /// Where clients reach the API at this end, as far as that could be understood.
    pub fn join_address(&self) -> Option<&Located<JoinAddress>> {
        self.join_address.as_ref()
    }

    /// Where it is written that clients are given a machine's own address at this end.
    pub fn joins_by_machine(&self) -> Option<&Place> {
        let join = self.join_address.as_ref()?;
        matches!(join.value, JoinAddress::Machine(_)).then_some(&join.place)
    }

    pub fn finish(self) -> Option<Topology> {
        let Self { control_plane, workers, etcd, virtual_ip, join_address, place, .. } = self;
        Some(Topology::new([control_plane, workers, etcd, virtual_ip], join_address?, place))
    }
}

/// With an embedded datastore the control planes are the members; elsewhere nobody can know.
fn check_members_are_listed(context: &mut Context<'_>, roles: &Roles) {
    if !roles.etcd.is_empty() || context.profile.stacked_etcd.is_some() {
        return;
    }
    let place = roles.place.clone();
    let label = format!("expected machines in `{}.etcd`, found none", roles.end.word());
    let diagnostic = Diagnostic::at(Code::M114, &place, label).help("list the machines that run an etcd member");
    context.find(context.profile.other_datastores.into_iter().fold(diagnostic, Diagnostic::help));
}

pub fn resolve(context: &mut Context<'_>, end: End, machines: &Machines) -> Roles {
    let document = context.document;
    let written = match end {
        End::Source => &document.migration.spec.source,
        End::Target => &document.migration.spec.target,
    };
    let control_plane = list(context, end.word(), "controlPlane", &written.control_plane, machines);
    let workers = list(context, end.word(), "workers", &written.workers, machines);
    let listed = list(context, end.word(), "etcd", &written.etcd, machines);
    let mut roles = Roles {
        end,
        etcd: stacked_etcd::members(context, end.word(), &control_plane, listed),
        control_plane,
        workers,
        virtual_ip: list(context, end.word(), "virtualIp", &written.virtual_ip, machines),
        join_address: None,
        place: context.key(&format!("/spec/{}", end.word())),
        first_roles: IndexMap::new(),
    };
    let balancers = if super::balancer::has_own_machines(context) { roles.virtual_ip.as_slice() } else { &[] };
    for role in roles.control_plane.iter().chain(&roles.workers).chain(&roles.etcd).chain(balancers) {
        roles.first_roles.entry(role.value.clone()).or_insert_with(|| role.place.clone());
    }
    check_members_are_listed(context, &roles);
    check_one_node_role(context, &roles.control_plane, &roles.workers);
    roles.join_address = join_address(context, written, &roles, machines);
    roles
}

/// One list of `source`, `target` or `temporary`.
pub fn list(
    context: &mut Context<'_>,
    holder: &str,
    role: &str,
    names: &[spec::word::MachineName],
    machines: &Machines,
) -> Vec<Located<MachineName>> {
    let mut seen: IndexMap<MachineName, Place> = IndexMap::new();
    for (index, name) in names.iter().enumerate() {
        let pointer = format!("/spec/{holder}/{role}/{index}");
        let Some(machine) = context.machine(&pointer, &name.0, machines) else { continue };
        if let Some(first) = seen.get(&machine.value) {
            let label = format!("expected each machine once in `{holder}.{role}`, found `{}` again", name.0);
            context.find(Diagnostic::at(Code::M102, &machine.place, label).related(first.span, "the first one is here"));
        } else {
            seen.insert(machine.value, machine.place);
        }
    }
    seen.into_iter().map(|(name, place)| Located::new(name, place)).collect()
}

pub fn check_one_node_role(context: &mut Context<'_>, control_plane: &[Located<MachineName>], workers: &[Located<MachineName>]) {
    let control_plane: IndexMap<&MachineName, &Place> = control_plane.iter().map(|role| (&role.value, &role.place)).collect();
    for worker in workers {
        if let Some(other) = control_plane.get(&worker.value) {
            let label = format!("expected `{}` in one of `controlPlane` and `workers`, found it in both", worker.value);
            let diagnostic = Diagnostic::at(Code::M103, &worker.place, label).related(other.span, "it is listed as a control plane here");
            let help =
                context.profile.control_plane_is_no_node.unwrap_or("list it only under `controlPlane`: a control plane is also a node");
            let diagnostic = diagnostic.help(help);
            context.find(diagnostic);
        }
    }
}

/// Where nodes join. What the source's agents were given is not known, so the worst is assumed: the first control plane,
/// as k3s's own documentation shows it.
fn join_address(context: &mut Context<'_>, written: &spec::End, roles: &Roles, machines: &Machines) -> Option<Located<JoinAddress>> {
    let pointer = format!("/spec/{}/joinAddress", roles.end.word());
    let Some(name) = &written.join_address else { return default_join_address(context, roles) };
    let place = context.place(&pointer);
    let is_replaced = roles.end == End::Source && context.document.added.replaced_endpoint.is_some();
    if is_replaced && (name == "loadBalancer" || roles.control_plane.iter().any(|role| role.value.as_str() == name)) {
        return Some(Located::new(JoinAddress::FormerEndpoint, place));
    }
    if name == "virtualIp" {
        if roles.virtual_ip.is_empty() {
            let label = format!("expected candidates in `{}.virtualIp`, found none", roles.end.word());
            context.find(Diagnostic::at(Code::M410, &place, label).help("list the candidates, or set a control plane here"));
        }
        return Some(Located::new(JoinAddress::VirtualIp, place));
    }
    if name == "loadBalancer" && endpoint(context, roles).is_some() {
        return Some(Located::new(JoinAddress::LoadBalancer, place));
    }
    let machine = context.machine(&pointer, name, machines)?;
    if !roles.control_plane.iter().any(|role| role.value == machine.value) {
        let label = format!("expected `virtualIp` or a machine of `{}.controlPlane`, found `{name}`", roles.end.word());
        let diagnostic = Diagnostic::at(Code::M411, &place, label);
        let names: Vec<&str> = roles.control_plane.iter().map(|role| role.value.as_str()).take(9).collect();
        context.find(diagnostic.help_copy("name one of", names.join("\n")));
    }
    Some(Located::new(JoinAddress::Machine(machine.value), machine.place))
}

/// The endpoint in the distribution's section, unless it is the virtual IP.
fn endpoint(context: &Context<'_>, roles: &Roles) -> Option<Located<JoinAddress>> {
    let endpoint = context.profile.endpoint.as_ref()?;
    if roles.end == End::Source && endpoint.is_new {
        return Some(Located::new(JoinAddress::FormerEndpoint, endpoint.place.clone()));
    }
    (!endpoint.may_be_virtual_ip || roles.virtual_ip.is_empty()).then(|| Located::new(JoinAddress::LoadBalancer, endpoint.place.clone()))
}

fn default_join_address(context: &Context<'_>, roles: &Roles) -> Option<Located<JoinAddress>> {
    if let Some(join) = endpoint(context, roles) {
        return Some(join);
    }
    if !roles.virtual_ip.is_empty() && (roles.end == End::Target || context.profile.nodes_use_virtual_ip) {
        return Some(Located::new(JoinAddress::VirtualIp, context.key(&format!("/spec/{}/virtualIp", roles.end.word()))));
    }
    let named = context.profile.source_server.as_deref().filter(|_| roles.end == End::Source);
    let server = roles.control_plane.iter().find(|role| Some(role.value.as_str()) == named).or(roles.control_plane.first());
    server.map(|server| Located::new(JoinAddress::Machine(server.value.clone()), server.place.clone()))
}

/// What only both ends together show: changed roles, and machines without any.
pub fn compare(context: &mut Context<'_>, source: &Roles, target: &Roles, temporary: &Temporary, machines: &Machines) {
    if !context.profile.allows_role_changes {
        // One that has both roles at an end changes nothing: which of them is meant has been asked already.
        let of_both: IndexSet<&MachineName> = [source, target].into_iter().flat_map(with_both_roles).collect();
        check_roles_stay(context, &source.control_plane, &target.workers, ["a control plane", "a worker"], &of_both);
        check_roles_stay(context, &source.workers, &target.control_plane, ["a worker", "a control plane"], &of_both);
    }
    let used: IndexSet<&MachineName> = [source, target]
        .into_iter()
        .flat_map(|roles| [&roles.control_plane, &roles.workers, &roles.etcd, &roles.virtual_ip])
        .flatten()
        .chain(temporary.roles())
        .map(|role| &role.value)
        .collect();
    let volumes = context.document.migration.spec.storage.iter().flat_map(|application| &application.volumes);
    let has_volume: IndexSet<&str> = volumes.map(|volume| volume.on.0.as_str()).collect();
    let nodes: IndexSet<&str> = source.control_plane.iter().chain(&source.workers).map(|role| role.value.as_str()).collect();
    let waiting = context.document.added.replaces.iter().filter(|(new, _)| !nodes.contains(new.as_str()));
    let replacements: IndexMap<&str, &String> = waiting.map(|(new, old)| (old.as_str(), new)).collect();
    for machine in machines.values().filter(|machine| !used.contains(&machine.name) && !has_volume.contains(machine.name.as_str())) {
        let label = format!("`{}` is in no list of `source`, `target` or `temporary`", machine.name);
        let help = match replacements.get(machine.name.as_str()) {
            Some(new) => {
                format!("if it is a node, add it to `source`; if an earlier plan has removed it, keep it until `{new}` has joined")
            }
            None => "give it a role, or remove it".to_owned(),
        };
        context.find(Diagnostic::at(Code::M105, &machine.place, label).help(help));
    }
}

/// Machines that are control plane and worker at one end.
fn with_both_roles(roles: &Roles) -> impl Iterator<Item = &MachineName> {
    let control_plane: IndexSet<&MachineName> = roles.control_plane.iter().map(|role| &role.value).collect();
    roles.workers.iter().map(|role| &role.value).filter(move |name| control_plane.contains(name))
}

fn check_roles_stay(
    context: &mut Context<'_>,
    before: &[Located<MachineName>],
    after: &[Located<MachineName>],
    [was, becomes]: [&str; 2],
    of_both: &IndexSet<&MachineName>,
) {
    let before: IndexMap<&MachineName, &Place> = before.iter().map(|role| (&role.value, &role.place)).collect();
    for role in after.iter().filter(|role| !of_both.contains(&role.value)) {
        if let Some(place) = before.get(&role.value) {
            let label = format!("expected `{}` to stay {was}, found that it becomes {becomes}", role.value);
            let diagnostic = Diagnostic::at(Code::M104, &role.place, label)
                .related(place.span, format!("it is {was} here"))
                .why(
                    "control planes and workers are installed differently: the machine must leave the cluster before it can join in \
                      the other role.",
                )
                .help("write one migration that removes it, and a second one that adds it in its new role");
            context.find(diagnostic);
        }
    }
}
