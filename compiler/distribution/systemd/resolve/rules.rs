//! The part of binaries under systemd in resolving a spec.

use crate::distribution::systemd::model::Systemd;
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::failed::unsupported;
use crate::model::resolve::rules::{Profile, Resolved, Rules};
use crate::model::resolve::{cluster, etcd_paths};
use crate::model::{Architecture, Machine, MachineState};
use crate::spec::v1alpha1 as spec;

impl Rules for Systemd {
    type Written = spec::Systemd;

    fn profile(_context: &Context<'_>, _written: &spec::Systemd) -> Profile {
        Profile {
            allows_etcd_v2: true,
            control_plane_is_no_node: Some("list it under one of them: with `systemd` a control plane is not a node"),
            api_port_key: Some("/spec/cluster/distribution/systemd/apiServerPort"),
            ..Profile::default()
        }
    }

    fn resolve(context: &mut Context<'_>, written: &spec::Systemd, _machines: &Machines) -> Option<Self> {
        super::resolve(context, written)
    }

    fn architecture(&self) -> Architecture {
        Self::architecture(self)
    }

    fn check(&self, context: &mut Context<'_>, resolved: &Resolved<'_>) {
        let Resolved { cluster, machines, source, target, .. } = *resolved;
        let leaving = source.control_plane.iter().filter(|role| !target.has(&role.value)).filter_map(|role| machines.get(&role.value));
        for machine in leaving.filter(|machine| machine.state == MachineState::Failed) {
            refuse_only_writer(context, self, machine);
        }
        cluster::check_member_names(context, &cluster.etcd, source, target);
        etcd_paths::check_hidden(context, &cluster.etcd);
        super::check(context, cluster, self, machines, [source, target]);
    }
}

/// The hand-over could start with a machine that is off as well as with one that is stopped. But programs, flags and the list of nodes come from
/// the control plane that runs, and no controller has looked after the nodes since it failed.
fn refuse_only_writer(context: &mut Context<'_>, systemd: &Systemd, machine: &Machine) {
    let label = format!("expected the only control plane to be running, found that `{}` has failed", machine.name);
    let why = "the plan copies programs and flags from the running control plane, and checks every node with its API server. Without it nothing \
               can be compared before it is changed.";
    let port = systemd.api_server_port;
    let units = [&systemd.controller_manager, &systemd.scheduler].map(|component| component.unit.as_str()).join(" ");
    let commands = format!(
        "systemctl start {}\ncurl --fail http://127.0.0.1:{port}/healthz\nsystemctl start {units}    # when every node uses the new address",
        systemd.api_server.unit
    );
    let diagnostic = unsupported(context, machine, label).why(why).help_copy(
        "power it off permanently; install its programs and units on another machine, with `--etcd-servers` for the members that run; start them \
         there in this order, and list that machine in `source`",
        commands,
    );
    context.find(diagnostic);
}
