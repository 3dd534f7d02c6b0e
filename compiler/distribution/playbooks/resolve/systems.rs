//! Whether kubespray can work on the machines: their names, their Python, and their kernel.

use std::collections::BTreeSet;

use super::checks::Subject;
use crate::diag::{Code, Diagnostic};
use crate::model::resolve::context::Context;
use crate::model::resolve::operating_systems;
use crate::model::resolve::topology::End;
use crate::model::{MachineState, Release};
use crate::source::{Place, Span};

/// What ansible means by itself, and groups of kubespray's and of older ones that it still reads; it writes an underscore for each dash.
const GROUPS: &[&str] = &["all", "ungrouped", "localhost", "kube-master", "kube-node", "k8s-cluster", "calico-rr", "bastion", "vault"];

pub fn check_names(context: &mut Context<'_>, subject: &Subject<'_>) {
    for machine in subject.machines.values().filter(|machine| GROUPS.contains(&machine.name.as_str())) {
        let label = format!("expected a name that is not an Ansible group, found `{}`", machine.name);
        let diagnostic = Diagnostic::at(Code::M628, &machine.place, label).why(
            "Ansible and kubespray would read the name as a group: a run with `--limit` for this machine would run on others, or \
                  on none.",
        );
        context.find(diagnostic.help("check under which name the machine was deployed; a machine that joins can have another name"));
    }
}

/// The first system that ansible-core 2.17 cannot manage: its place, a sentence about it, and its release of Enterprise Linux.
pub fn with_older_python(context: &Context<'_>, subject: &Subject<'_>) -> Option<(Place, String, u32)> {
    let mut places: BTreeSet<Span> = BTreeSet::new();
    let mut first: Option<(Place, String, u32)> = None;
    for machine in subject.machines.values() {
        // What has failed is not asked for anything.
        let source = machine.os.source.as_ref().filter(|_| machine.state == MachineState::Running);
        for (end, os) in [(End::Source, source), (End::Target, machine.os.target.as_ref())] {
            let Some((os, release)) = os.and_then(|os| Some((os, os.enterprise_linux().filter(|release| *release <= 8)?))) else {
                continue;
            };
            let place = operating_systems::place(context, &machine.name, end);
            places.insert(place.span);
            first.get_or_insert((place, format!("`{}` runs {os}", machine.name), release));
        }
    }
    let (place, sentence, release) = first?;
    let sentence = if places.len() > 1 { format!("{sentence}, and other machines run such a system too") } else { sentence };
    Some((place, sentence, release))
}

/// Kubernetes v1.32 refuses kernels before 4.19 (kubespray's `docs/operations/kernel-requirements.md`). `remedy` is the text with which
/// kubeadm would ignore that check, unless it does already.
pub fn check_kernels(context: &mut Context<'_>, subject: &Subject<'_>, remedy: Option<&'static str>) {
    let kubernetes = subject.installation.kube_version.release;
    if kubernetes < Release::new(1, 32, 0) {
        return;
    }
    let mut reported: BTreeSet<Span> = BTreeSet::new();
    for machine in subject.machines.values().filter(|machine| subject.is_installed(machine)) {
        let Some(os) = &machine.os.target else { continue };
        let (kernel, help) = match os.enterprise_linux() {
            Some(7) => ("3.10", None),
            Some(8) if remedy.is_some() => ("4.18", remedy),
            Some(_) | None => continue,
        };
        let place = operating_systems::place(context, &machine.name, End::Target);
        if !reported.insert(place.span) {
            continue;
        }
        let label = format!("expected a kernel of 4.19 or later for Kubernetes {kubernetes}, found {os}, which has {kernel}");
        let diagnostic = Diagnostic::at(Code::M608, &place, label)
            .why("kubeadm checks the kernel before a machine joins, and from Kubernetes v1.32 on refuses an older one.")
            .help("install another operating system");
        context.find(match help {
            Some(variable) => {
                diagnostic.help_copy("or let kubeadm ignore the check, as kubespray's documentation advises for this system", variable)
            }
            None => diagnostic,
        });
    }
}
