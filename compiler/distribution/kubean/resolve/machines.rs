//! Whether the image can work on the machines: their Python, their kernel, and where their packages come from.
//!
//! Does not know the groups of the inventory.

use std::collections::BTreeSet;

use serde_json::Value;

use super::KUBEAN;
use super::checks::Subject;
use super::versions::Tag;
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubean::model::{Around, Kubean, PlaybookHook, PlaybookMoment};
use crate::model::resolve::context::{Context, escape};
use crate::model::resolve::operating_systems;
use crate::model::resolve::topology::End;
use crate::model::{MachineState, OperatingSystem, Release};
use crate::source::{Place, Span};

/// What ansible means by itself, and groups of kubespray's and of older ones that it still reads; it writes an underscore for each dash.
const GROUPS: &[&str] = &["all", "ungrouped", "localhost", "kube-master", "kube-node", "k8s-cluster", "calico-rr", "bastion", "vault"];

pub(super) fn check_names(context: &mut Context<'_>, subject: &Subject<'_>) {
    for machine in subject.machines.values().filter(|machine| GROUPS.contains(&machine.name.as_str())) {
        let label = format!("expected a name that is not an Ansible group, found `{}`", machine.name);
        let diagnostic = Diagnostic::at(Code::M628, &machine.place, label).why(
            "Ansible and kubespray would read the name as a group: a run with `--limit` for this machine would run on others, or \
                  on none.",
        );
        context.find(diagnostic.help("check under which name the machine was deployed; a machine that joins can have another name"));
    }
}

pub(super) fn check_etcd_hosts(context: &mut Context<'_>, subject: &Subject<'_>) {
    let kubean = subject.kubean;
    if !Tag::parse(kubean.image.tag()).looks_etcd_hosts_up(kubean.kubespray.value) {
        return;
    }
    let Some((machine, role)) = subject.machines.values().find_map(|machine| Some((machine, subject.removed_etcd_host(machine)?))) else {
        return;
    };
    let image = context.place(&format!("{KUBEAN}/image"));
    let label = format!("expected an image that can remove machines that run only etcd, found {}", kubean.image.as_str());
    let diagnostic = Diagnostic::at(Code::M627, &image, label)
        .related(role.span, format!("`{}` leaves or is rebuilt, and is not a node", machine.name))
        .why("`remove-node.yml` looks for a node of this name, finds none, and stops (kubespray issue 12685; fixed in v2.29.1).");
    context.find(diagnostic.help("use an image of kubean v0.31 or later for every operation of this cluster"));
}

/// ansible-core 2.17 needs Python 3.7; Enterprise Linux 7 has 2.7, and the package manager of 8 is bound to 3.6 (ansible issue 83357).
pub(super) fn check_python(context: &mut Context<'_>, subject: &Subject<'_>) {
    let kubean = subject.kubean;
    let tag = Tag::parse(kubean.image.tag());
    if tag.manages_older_python(kubean.kubespray.value) {
        return;
    }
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
    let Some((place, sentence, release)) = first else { return };
    let sentence = if places.len() > 1 { format!("{sentence}, and other machines run such a system too") } else { sentence };
    let image = context.place(&format!("{KUBEAN}/image"));
    let label = format!("expected an image that manages Enterprise Linux {release}, found one with kubespray {}", kubean.kubespray.value);
    let diagnostic = Diagnostic::at(Code::M607, &image, label)
        .related(place.span, sentence)
        .why("ansible-core 2.17 and later needs Python 3.7, and the package manager of this system requires an older one.");
    context.find(match kubean.image.as_str().strip_suffix("-ansible10next") {
        Some(older) => diagnostic.help_copy("use the image of the same release with the older ansible", format!("image: {older}")),
        None => {
            diagnostic.help("use an image whose tag is a kubean release from v0.27.0 on, such as v0.37.0: it contains the older Ansible")
        }
    });
}

/// Kubernetes v1.32 refuses kernels before 4.19 (kubespray's `docs/operations/kernel-requirements.md`).
pub(super) fn check_kernels(context: &mut Context<'_>, subject: &Subject<'_>) {
    let kubernetes = subject.kubean.kube_version.release;
    if kubernetes < Release::new(1, 32, 0) {
        return;
    }
    let mut reported: BTreeSet<Span> = BTreeSet::new();
    for machine in subject.machines.values().filter(|machine| subject.is_installed(machine)) {
        let Some(os) = &machine.os.target else { continue };
        let (kernel, help) = match os.enterprise_linux() {
            Some(7) => ("3.10", None),
            Some(8) if !passes_over_kernels(subject.kubean) => ("4.18", Some(PASS_OVER)),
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

const PASS_OVER: &str = "variables:\n  kubeadm_ignore_preflight_errors: [SystemVerification]\n  containerd_static_binary: true";

/// Whether kubeadm is told to pass over the kernel: by its variable, or by kubean's playbook that sets it for the rest of an operation.
fn passes_over_kernels(kubean: &Kubean) -> bool {
    let ignored = kubean.variables.get("kubeadm_ignore_preflight_errors").and_then(Value::as_array);
    let is_wide = |check: &Value| check.as_str().is_some_and(|name| ["systemverification", "all"].contains(&name.to_lowercase().as_str()));
    let sets_it = |hook: &PlaybookHook| {
        hook.playbook.value == "rh8-compat.yml" && hook.around == Around::Add && hook.moment == PlaybookMoment::Before
    };
    ignored.is_some_and(|checks| checks.iter().any(is_wide)) || kubean.hooks.iter().any(sets_it)
}

/// Machines without internet are installed from a repository that is known for their operating system.
pub(super) fn check_packages(context: &mut Context<'_>, subject: &Subject<'_>) {
    let Some(offline) = &subject.kubean.offline else { return };
    let mut needed: BTreeSet<&OperatingSystem> = BTreeSet::new();
    for machine in subject.machines.values().filter(|machine| subject.is_installed(machine)) {
        let Some(os) = &machine.os.target else {
            let label = format!("expected `os` for `{}`, which joins; found none", machine.name);
            let diagnostic = Diagnostic::at(Code::M622, &machine.place, label)
                .why("without internet access its packages come from a repository, which differs for each operating system.");
            context.find(diagnostic.help_copy("set it for the machine, or for all machines under `target`", "os: ubuntu-22.04"));
            continue;
        };
        let are_brought = os.has_kubean_folder() && offline.imports.iter().any(|(imported, _)| imported == os);
        if needed.insert(os) && !os.has_kubean_packages() && !are_brought {
            let place = operating_systems::place(context, &machine.name, End::Target);
            let label = format!("expected an operating system whose packages kubean builds, found {os}");
            let diagnostic = Diagnostic::at(Code::M621, &place, label)
                .why("without internet access its packages come from a repository, and for this system no repository path is known.");
            context.find(diagnostic.help(PACKAGED));
        }
    }
    for (os, _) in offline.imports.iter().filter(|(os, _)| !needed.contains(os)) {
        let place = context.key(&format!("{KUBEAN}/offline/imports/{}", escape(&os.to_string())));
        let label = format!("expected the operating system of a machine that joins, found {os}");
        context.find(Diagnostic::at(Code::M623, &place, label).help("remove the entry, or correct the `os` of the machines"));
    }
}

const PACKAGED: &str = "kubean builds packages for centos-7, kylin-v10-sp2, kylin-v10-sp3, openeuler-22.03, oracle 8 and 9, rhel 7 to \
                        10, rocky 8 and 9, and ubuntu 20.04, 22.04 and 24.04; for another release of these, list the packages that you \
                        have built under `offline.imports`";
