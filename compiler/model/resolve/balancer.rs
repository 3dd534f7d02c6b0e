//! A load balancer behind the virtual IP: its program, its file, and its machines.
//!
//! Does not know the endpoint that clients are given.

use super::context::{Context, Machines};
use super::endpoint_pods;
use super::rules::BalancerPlacement;
use super::topology::Roles;
use crate::diag::{Code, Diagnostic};
use crate::model::{AbsolutePath, Balancer, BalancerConfiguration, BalancerProgram, MachineName, NameError, Port};
use crate::source::Located;
use crate::spec::v1alpha1 as spec;

const BALANCER: &str = "/spec/cluster/loadBalancer";

/// None also where it is refused.
pub fn resolve(context: &mut Context<'_>) -> Option<Balancer> {
    let spec::Spec { cluster, source, target, .. } = &context.document.migration.spec;
    let written = cluster.load_balancer.as_ref()?;
    let has_own_machines = has_own_machines(context);
    let is_allowed = match context.profile.load_balancer {
        BalancerPlacement::Nowhere => false,
        BalancerPlacement::OwnMachines => has_own_machines && !(source.virtual_ip.is_empty() && target.virtual_ip.is_empty()),
        BalancerPlacement::Anywhere => true,
    };
    if !is_allowed {
        let label = "expected `loadBalancer` with `kubeadm`, or with `k3s` on machines of its own; found neither";
        let help = "remove it here; with `k3s` and `kubean`, write the address of one that you change yourself under the distribution";
        context.find(Diagnostic::at(Code::M706, &context.key(BALANCER), label).help(help));
        return None;
    }
    let program = match written.program {
        spec::BalancerProgram::Nginx => &BalancerProgram::NGINX,
        spec::BalancerProgram::Haproxy => &BalancerProgram::HAPROXY,
    };
    let (configuration, default) = match written.configuration {
        spec::BalancerConfiguration::Whole => (BalancerConfiguration::Whole, program.whole_file),
        spec::BalancerConfiguration::Included => (BalancerConfiguration::Included, program.included_file),
    };
    let file = written.file.as_ref().map_or(default, |file| file.0.as_str());
    // A wrong file is reported; the default keeps the rest of the spec from looking wrong as well.
    let file = context.parse(&format!("{BALANCER}/file"), file, |text| configuration_file(program, text));
    let manifest = manifest(context, written, program);
    Some(Balancer {
        program,
        port: Port::new(u64::from(written.port)).ok()?,
        configuration,
        file: file.or(AbsolutePath::parse(default).ok())?,
        has_own_machines,
        manifest,
        place: context.key(BALANCER),
    })
}

/// `sourceMachines`: every candidate, and besides them only machines that can have a load balancer.
pub(super) fn source_machines(context: &mut Context<'_>, machines: &Machines, ends: [&Roles; 2]) -> Option<Vec<Located<MachineName>>> {
    let (names, [source, target]) = (context.document.added.source_balancers.as_ref()?, ends);
    let pointer = format!("{BALANCER}/sourceMachines");
    let listed: Vec<_> =
        names.iter().zip(0..).filter_map(|(name, index)| context.machine(&format!("{pointer}/{index}"), name, machines)).collect();
    let has = |list: &[Located<MachineName>], entry: &Located<MachineName>| list.iter().any(|other| other.value == entry.value);
    let possible = if has_own_machines(context) { &target.virtual_ip } else { &source.control_plane };
    if let Some(entry) = listed.iter().find(|entry| !has(&source.virtual_ip, entry) && !has(possible, entry)) {
        let label = format!("expected a control plane of `source`, or a candidate of its own machines; found `{}`", entry.value);
        context.find(Diagnostic::at(Code::M706, &entry.place, label).help("stop the load balancer there, and remove the name"));
    }
    if let Some(entry) = source.virtual_ip.iter().find(|entry| !has(&listed, entry)) {
        let label = format!("expected every candidate of `source.virtualIp`, found no `{}`", entry.value);
        context.find(Diagnostic::at(Code::M706, &context.key(&pointer), label).help("start the load balancer there, and add the name"));
    }
    Some(listed)
}

fn manifest(context: &mut Context<'_>, written: &spec::Balancer, program: &BalancerProgram) -> Option<AbsolutePath> {
    let runs = written.runs.as_ref()?;
    let of_keepalived = context.document.migration.spec.cluster.virtual_ip.as_ref().and_then(|address| address.runs.as_ref());
    let obstacle = if !program.can_run_in_a_pod {
        format!("expected `program: haproxy`, found {}", program.name)
    } else if written.configuration == spec::BalancerConfiguration::Included {
        "expected `configuration: whole`, found `included`".to_owned()
    } else if of_keepalived
        .is_some_and(|other| other.static_pod.manifest.is_some() && other.static_pod.manifest == runs.static_pod.manifest)
    {
        "expected a manifest of its own, found that of keepalived".to_owned()
    } else {
        return endpoint_pods::manifest(context, BALANCER, Some(runs), program.service);
    };
    endpoint_pods::refuse(context, BALANCER, &obstacle);
    None
}

/// Whether there is a load balancer, and no candidate for the virtual IP has another role at any time.
pub fn has_own_machines(context: &Context<'_>) -> bool {
    let spec::Spec { cluster, source, target, temporary, .. } = &context.document.migration.spec;
    let candidates: std::collections::BTreeSet<_> = source.virtual_ip.iter().chain(&target.virtual_ip).collect();
    let helpers = temporary.iter().flat_map(|lists| [&lists.control_plane, &lists.workers, &lists.etcd]);
    let lists = [source, target].into_iter().flat_map(|end| [&end.control_plane, &end.workers, &end.etcd]).chain(helpers);
    cluster.load_balancer.is_some() && !lists.flatten().any(|name| candidates.contains(name))
}

/// The plan replaces the whole file: a slip must not reach a list of users, nor a manifest that a kubelet would run.
fn configuration_file(program: &BalancerProgram, text: &str) -> Result<AbsolutePath, NameError> {
    let ending = program.artifact.trim_start_matches(program.service);
    if !text.ends_with(ending) {
        return Err(NameError(format!("expected an {} configuration file, which ends in `{ending}`", program.name)));
    }
    AbsolutePath::parse(text)
}
