//! Whether the image can work on the machines: their Python, their kernel, and where their packages come from.
//!
//! Does not know the groups of the inventory.

use std::collections::BTreeSet;

use serde_json::Value;

use super::KUBEAN;
use super::versions::Tag;
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubean::model::{Around, Kubean, PlaybookHook, PlaybookMoment};
use crate::distribution::playbooks::resolve::checks::Subject;
use crate::distribution::playbooks::resolve::systems;
use crate::model::OperatingSystem;
use crate::model::resolve::context::{Context, escape};
use crate::model::resolve::operating_systems;
use crate::model::resolve::topology::End;

pub(super) fn check(context: &mut Context<'_>, kubean: &Kubean, subject: &Subject<'_>) {
    check_etcd_hosts(context, kubean, subject);
    check_python(context, kubean, subject);
    systems::check_kernels(context, subject, (!passes_over_kernels(kubean)).then_some(PASS_OVER));
    check_packages(context, kubean, subject);
}

fn check_etcd_hosts(context: &mut Context<'_>, kubean: &Kubean, subject: &Subject<'_>) {
    if !Tag::parse(kubean.image.tag()).looks_etcd_hosts_up(kubean.installation.release.value) {
        return;
    }
    let Some((machine, role)) = subject.removed_etcd_host() else {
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
fn check_python(context: &mut Context<'_>, kubean: &Kubean, subject: &Subject<'_>) {
    let tag = Tag::parse(kubean.image.tag());
    if tag.manages_older_python(kubean.installation.release.value) {
        return;
    }
    let Some((place, sentence, release)) = systems::with_older_python(context, subject) else { return };
    let image = context.place(&format!("{KUBEAN}/image"));
    let label = format!(
        "expected an image that manages Enterprise Linux {release}, found one with kubespray {}",
        kubean.installation.release.value
    );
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

const PASS_OVER: &str = "variables:\n  kubeadm_ignore_preflight_errors: [SystemVerification]\n  containerd_static_binary: true";

/// Whether kubeadm is told to pass over the kernel: by its variable, or by kubean's playbook that sets it for the rest of an operation.
fn passes_over_kernels(kubean: &Kubean) -> bool {
    let ignored = kubean.installation.variables.get("kubeadm_ignore_preflight_errors").and_then(Value::as_array);
    let is_wide = |check: &Value| check.as_str().is_some_and(|name| ["systemverification", "all"].contains(&name.to_lowercase().as_str()));
    let sets_it = |hook: &PlaybookHook| {
        hook.playbook.value == "rh8-compat.yml" && hook.around == Around::Add && hook.moment == PlaybookMoment::Before
    };
    ignored.is_some_and(|checks| checks.iter().any(is_wide)) || kubean.hooks.iter().any(sets_it)
}

/// Machines without internet are installed from a repository that is known for their operating system.
fn check_packages(context: &mut Context<'_>, kubean: &Kubean, subject: &Subject<'_>) {
    let Some(offline) = &kubean.offline else { return };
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

const PACKAGED: &str = "kubean builds packages for centos-7, kylin-v10-sp2, kylin-v10-sp3, kylin-v11, openeuler-22.03, oracle 8 and 9, \
                        rhel 7 to 10, rocky 8 and 9, and ubuntu 20.04, 22.04 and 24.04; for another release of these, list the packages that you \
                        have built under `offline.imports`";
